//! Builds the gossip section of an outgoing PING, PONG or MEET.
//!
//! It describes a random tenth of the known nodes, plus every node that the sender flags `PFAIL`.
//!
//! Invariant: a section never lists its sender, a node in handshake, or any node twice.
//! In Redis: `clusterSendPing`. Spec: bus 7. The receiving side is in `gossip`.

use super::bits::PeerBits;
use super::directory::{CardIndex, RawPeerIx};
use super::peer_ix::PeerIx;
use super::prefetch::{needs_prefetch, prefetch};
use super::roster::Roster;
use super::{BusContext, Cluster};
use slotlab_common::model::message::{Flags, Gossip};
use slotlab_common::model::{CardNo, Cards};
use slotlab_context::io::Outbox;
use slotlab_context::scratch::IncludedPeers;
use std::hint::select_unpredictable;

/// The minimum number of random entries, so that failure reports also spread in a small cluster.
const MIN_ENTRIES: usize = 3;
/// The maximum number of random draws per wanted entry.
const DRAWS_PER_ENTRY: usize = 3;
/// Nodes excluded from the random entries: the header already describes the sender, and `PFAIL` nodes are appended
/// separately.
const NEVER_DRAWN: Flags = Flags::MYSELF.with(Flags::PFAIL);
/// Nodes that are never gossiped about, because their real ID or their address is unknown.
const NEVER_GOSSIPED: Flags = Flags::HANDSHAKE.with(Flags::NOADDR);
/// A placeholder for an entry that is not filled in yet.
const BLANK: Gossip =
    Gossip { card: CardNo::FIRST, ping_sent_s: 0, pong_received_s: 0, flags: Flags(0) };

impl Cluster {
    /// Overwrites `section` with the gossip entries for the next packet.
    #[inline(always)]
    pub(super) fn build_gossip(&mut self, section: &mut Vec<Gossip>, cx: &mut BusContext<'_>) {
        let (Outbox { scratch, cards, .. }, roster) = (&mut *cx.out, &mut self.roster);
        // Each drawn node that turns out to be unusable lowers the number of possible entries by one.
        let mut max_entries = roster.len().saturating_sub(2);
        let wanted = (roster.len() / 10).max(MIN_ENTRIES).min(max_entries);
        if section.len() != wanted {
            section.resize(wanted, BLANK);
        }
        if needs_prefetch(roster.all_bits()) && scratch.switch_source_table(roster.all_bits()) {
            roster.directory().prefetch_for_sending();
            prefetch(roster.all_bits());
        }
        let (mut sample, drawn) = scratch.sample(roster.row_count());
        let (mut filled, mut draws_left) = (0, wanted * DRAWS_PER_ENTRY);
        while filled < wanted.min(max_entries) && draws_left > 0 {
            let drawn = &mut drawn[..(wanted - filled).min(draws_left)];
            draws_left -= drawn.len();
            roster.directory().sampler().draw_all(cx.rng, drawn);
            let mut rest = &*drawn;
            loop {
                let capacity = wanted.min(max_entries);
                let left;
                let entries = &mut section[..capacity];
                let directory = roster.directory();
                (filled, left) = match directory.file_order_index() {
                    Some(file_order) => {
                        fill_entries(roster, file_order, rest, &mut sample, entries, filled)
                    }
                    None => fill_entries(
                        roster,
                        directory.table_index(),
                        rest,
                        &mut sample,
                        entries,
                        filled,
                    ),
                };
                let ([peer, tail @ ..], true) = (&rest[rest.len() - left..], filled < capacity)
                else {
                    break;
                };
                let ix = RawPeerIx(*peer).ix();
                rest = tail;
                if !is_gossip_candidate(roster.bits(ix)) {
                    max_entries -= usize::from(!roster.bits(ix).flags().has(NEVER_DRAWN));
                } else if sample.insert(ix.index()) {
                    section[filled] = entry(roster, ix, cards);
                    filled += 1;
                }
            }
        }
        section.truncate(filled);
        if self.pfail_count != 0 {
            self.append_suspects(section, cards);
        }
    }

    /// Appends all `PFAIL` nodes. They are in every packet so that a majority of failure reports can form.
    #[inline(never)]
    fn append_suspects(&mut self, section: &mut Vec<Gossip>, cards: &mut Cards) {
        let suspects = self.roster.iter().filter(|(_, peer)| {
            peer.flags().has(Flags::PFAIL) && !peer.flags().has(NEVER_GOSSIPED)
        });
        let suspects: Vec<PeerIx> = suspects.map(|(ix, _)| ix).take(self.pfail_count).collect();
        section.extend(suspects.into_iter().map(|ix| entry(&mut self.roster, ix, cards)));
    }
}

/// Calls the variant of `fill_entries_fast` that fits whether any ping is pending.
#[inline(always)]
fn fill_entries(
    roster: &Roster,
    cards: impl CardIndex,
    drawn: &[u16],
    sample: &mut IncludedPeers<'_>,
    section: &mut [Gossip],
    filled: usize,
) -> (usize, usize) {
    if roster.has_pending_ping() {
        fill_entries_fast::<true>(roster, cards, drawn, sample, section, filled)
    } else {
        fill_entries_fast::<false>(roster, cards, drawn, sample, section, filled)
    }
}

/// The fast path: writes entries for the `drawn` peers after the first `filled` entries of `section`. It stops at the
/// first peer that is unlinked, `PFAIL`, long silent or without a card number; few are. Returns the new entry count and
/// the number of drawn peers left.
///
/// It does not branch on duplicates or pending pings, which are unpredictable. `AWAITS` is whether any ping is pending.
#[inline(never)]
fn fill_entries_fast<const AWAITS: bool>(
    roster: &Roster,
    cards: impl CardIndex,
    drawn: &[u16],
    sample: &mut IncludedPeers<'_>,
    section: &mut [Gossip],
    mut filled: usize,
) -> (usize, usize) {
    let (all_bits, origin_s) = (roster.all_bits(), roster.bits_table().origin_s());
    let (activities, mut sample) =
        (&roster.all_activities()[..all_bits.len()], sample.of(all_bits.len()));
    let mut rest = drawn.iter();
    while let Some(peer) = rest.next().copied().map(RawPeerIx) {
        let bits = all_bits[peer.index()];
        let second = bits.pong().second;
        let fits_fast_path =
            bits.is_linked_without(NEVER_DRAWN.with(NEVER_GOSSIPED)) && second != 0;
        let (true, Some(card), Some(entry)) =
            (fits_fast_path, cards.number(peer), section.get_mut(filled))
        else {
            return (filled, rest.len() + 1);
        };
        let ping_sent_s = select_unpredictable(
            AWAITS && bits.is_ping_pending(),
            &activities[peer.index()].ping_sent_s,
            &0,
        );
        let pong_received_s = origin_s.wrapping_add(second);
        *entry = Gossip { card, ping_sent_s: *ping_sent_s, pong_received_s, flags: bits.flags() };
        filled += usize::from(sample.insert(peer.index()));
    }
    (filled, 0)
}

#[cold]
fn entry(roster: &mut Roster, ix: PeerIx, cards: &mut Cards) -> Gossip {
    Gossip {
        card: roster.number(ix, cards),
        ping_sent_s: roster.activity(ix).ping_sent_s,
        pong_received_s: (roster.get(ix).pong_received().ms() / 1000) as u32,
        flags: roster.bits(ix).flags(),
    }
}

fn is_gossip_candidate(bits: PeerBits) -> bool {
    !bits.flags().has(NEVER_DRAWN.with(NEVER_GOSSIPED)) && (bits.is_linked() || bits.owns_slots())
}
