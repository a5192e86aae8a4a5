//! Processes the gossip section of a received packet: failure reports, pong times, changed addresses and unknown nodes.
//!
//! A packet describes a few random nodes and all that its sender flags `PFAIL` (see `gossip_section`). Information
//! thus reaches every node without a broadcast.
//!
//! Invariant: gossip carries times in whole seconds. In Redis: `clusterProcessGossipSection`. Spec: bus 7.

use super::bits::PeerBits;
use super::bits_table::CompactRange;
use super::directory::{CardIndex, FileOrderIndex};
use super::peer_ix::PeerIx;
use super::record::PeerRecord;
use super::stamp::Stamp;
use super::{BusContext, Cluster};
use slotlab_common::model::message::{Flags, Gossip};
use slotlab_common::model::{Card, ServerEvent};
use slotlab_common::primitives::{Millis, Time};
use slotlab_context::io::Outbox;

/// How far in the future a gossiped pong time may be and still be accepted, since clocks differ slightly.
const FUTURE_TOLERANCE: Millis = Millis(500);
/// `PFAIL` or `FAIL`.
const FAILING: Flags = Flags::PFAIL.with(Flags::FAIL);

impl Cluster {
    /// Applies a packet's gossip section. `sender` is `None` for a MEET from an unknown node, whose failure reports and
    /// unknown nodes are then ignored.
    #[inline]
    pub(super) fn process_gossip(
        &mut self,
        sender: Option<PeerIx>,
        section: &[Gossip],
        cx: &mut BusContext<'_>,
    ) {
        let rest = self.apply_healthy_gossip(section, cx.now);
        if !rest.is_empty() {
            self.apply_gossip_entries(sender, rest, cx);
        }
    }

    /// The slow path: applies entries one by one, and returns to the fast path after each.
    #[inline(never)]
    fn apply_gossip_entries(
        &mut self,
        sender: Option<PeerIx>,
        mut rest: &[Gossip],
        cx: &mut BusContext<'_>,
    ) {
        let reporter = sender.filter(|&ix| self.may_report(ix));
        while let [entry, tail @ ..] = rest {
            rest = tail;
            let roster = &mut self.roster;
            let known_peer = roster.peer_by_card(entry.card);
            let known_peer =
                known_peer.or_else(|| roster.look_up(entry.card, cx.out.cards.get(entry.card)));
            match (known_peer, sender) {
                (Some(node), _) => self.apply_gossip_entry(reporter, node, entry, cx),
                (None, Some(_)) => self.add_gossiped_node(cx.now, entry, cx.out),
                (None, None) => {}
            }
            rest = self.apply_healthy_gossip(rest, cx.now);
        }
    }

    /// The fast path for nearly all entries: if both sides consider a node healthy, only its pong time is updated.
    /// Returns the rest of the section, from the first entry that needs more.
    #[inline(always)]
    fn apply_healthy_gossip<'a>(&mut self, section: &'a [Gossip], now: Time) -> &'a [Gossip] {
        if !self.reports.is_empty() {
            return section;
        }
        let latest_s = max_accepted_pong_s(now);
        let (directory, table) = self.roster.gossip_tables_mut();
        let (range, rows) = (table.compact_range(latest_s), table.rows_mut());
        let left_count = match directory.file_order_index() {
            Some(file_order) => update_pong_times_outlined(section, file_order, rows, range),
            None => {
                // The peer rows need no prefetch: they were read to build the packet that this one answers, or the
                // reply to this one.
                directory.table_index().prefetch_for_receiving();
                update_pong_times(section, directory.table_index(), rows, range)
            }
        };
        &section[section.len() - left_count..]
    }

    /// Applies one entry about a known node. `reporter` is the sender, if its failure reports count.
    fn apply_gossip_entry(
        &mut self,
        reporter: Option<PeerIx>,
        node: PeerIx,
        entry: &Gossip,
        cx: &mut BusContext<'_>,
    ) {
        let is_failing = entry.flags.has(FAILING);
        if let Some(reporter) = reporter.filter(|_| node != PeerIx::MYSELF) {
            if is_failing {
                self.add_failure_report(node, reporter, cx);
            } else if self.is_reported(node) {
                self.drop_report(node, reporter, cx);
            }
        }
        if !is_failing {
            let timeout = cx.config.cluster_node_timeout;
            let is_unreported =
                !self.is_reported(node) || self.valid_reports(cx.now, node, timeout) == 0;
            if is_unreported && entry.pong_received_s <= max_accepted_pong_s(cx.now) {
                self.roster.apply_gossiped_pong(node, entry.pong_received_s);
            }
            self.apply_gossiped_address(node, entry, cx);
        }
    }

    /// Adopts the gossiped address of a node that is failing here but healthy for the sender at another address.
    #[inline]
    fn apply_gossiped_address(&mut self, node: PeerIx, entry: &Gossip, cx: &mut BusContext<'_>) {
        let out = &mut *cx.out;
        let peer = self.roster.get(node);
        if !peer.flags().has(FAILING) || entry.flags.has(Flags::NOADDR) {
            return;
        }
        let Card { ip, port, bus_port, .. } = **out.cards.get(entry.card);
        if (peer.ip(), peer.port(), peer.bus_port()) == (ip, port, bus_port) {
            return;
        }
        self.free_link(node, out);
        self.set_address(node, ip, port, bus_port, out);
        if let Some(ip) = ip.filter(|_| cx.config.profile().rules().follows_gossiped_address) {
            self.follow_if_master(node, ip, port, cx);
        }
    }

    /// Adds an unknown node that a known sender gossips about, with the gossiped flags and without a handshake.
    fn add_gossiped_node(&mut self, now: Time, entry: &Gossip, out: &mut Outbox) {
        if entry.flags.has(Flags::NOADDR) || self.is_banned(now, &out.cards.get(entry.card).node) {
            return;
        }
        if self.roster.is_full() {
            return;
        }
        let card = out.cards.get(entry.card).clone();
        let peer = card.node;
        self.add_peer(entry.flags, PeerRecord::new(card, Stamp::from(now)));
        out.record_event(ServerEvent::NodeJoined { peer });
    }
}

/// `update_pong_times` as a separate function, so that a browser's compiler keeps its inputs in registers and does not
/// recompute them for each entry.
#[inline(never)]
fn update_pong_times_outlined(
    section: &[Gossip],
    cards: FileOrderIndex,
    rows: &mut [PeerBits],
    range: CompactRange,
) -> usize {
    update_pong_times(section, cards, rows, range)
}

/// Updates pong times up to the first entry that needs the slow path. Returns the number of entries left, including
/// that one.
#[inline(always)]
fn update_pong_times(
    section: &[Gossip],
    cards: impl CardIndex,
    rows: &mut [PeerBits],
    range: CompactRange,
) -> usize {
    let mut rest = section.iter();
    while let Some(entry) = rest.next() {
        match (rows.get_mut(cards.index(entry.card)), range.to_compact(entry.pong_received_s)) {
            (Some(bits), Some(second)) if !bits.flags().with(entry.flags).has(FAILING) => {
                bits.merge_gossip_pong(second);
            }
            _ => return rest.len() + 1,
        }
    }
    0
}

/// The latest gossiped pong time that is accepted, in Unix seconds.
#[inline]
fn max_accepted_pong_s(now: Time) -> u32 {
    u32::try_from((now + FUTURE_TOLERANCE).unix_s()).unwrap_or(u32::MAX)
}
