//! The periodic cluster tasks that a node runs ten times a second: it opens missing links, pings peers, flags silent
//! peers `PFAIL`, and advances failovers and replica migration.
//!
//! In Redis: `clusterCron`. Spec: bus 5. The step numbers in the comments below refer to that section.

use super::check_schedule::{PASSIVE, PeerCheck};
use super::peer_ix::PeerIx;
use super::record::BusLink;
use super::row_mask::RowMask;
use super::stamp::Stamp;
use super::{BusContext, Cluster, ClusterEffect, Peer};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::message::Flags;
use slotlab_common::primitives::Millis;
use slotlab_context::io::Outbox;

/// How many nodes are drawn for the random ping.
const SAMPLE: usize = 5;
/// The random ping is sent at every tenth tick: once a second.
const RANDOM_PING_TICKS: u64 = 10;
/// The shortest time that a handshake may take.
const MIN_HANDSHAKE_TIME: Millis = Millis(1000);

/// The action that the cron must take for one peer.
#[derive(PartialEq, Eq)]
enum PeerAction {
    Nothing,
    Ping,
    Suspect,
}

impl Cluster {
    /// Runs one cron tick.
    pub fn cron(&mut self, cx: &mut BusContext<'_>) {
        self.ticks += 1;
        if self.rules.forget_spreads && !self.blacklist.is_empty() {
            self.expire_bans(cx.now);
        }
        self.roster.complete_directory();
        self.trim_send_buffers(Stamp::from(cx.now), cx.config.link_sendbuf_limit, cx.out);
        self.reconnect(cx);
        if self.ticks.is_multiple_of(RANDOM_PING_TICKS) {
            self.ping_at_random(cx);
        }
        let has_new_suspect = self.check_peers(cx);
        self.ensure_replication(cx);
        self.manual_failover_timeout(cx);
        if self.me().is_replica() {
            let replica_counts = match self.orphans {
                Some(replica_counts) => replica_counts,
                None => self.count_orphans(),
            };
            self.orphans = Some(replica_counts);
            self.manual_failover_step(cx);
            self.failover_step(cx);
            if self.me().is_replica() {
                self.migration_step(replica_counts, cx);
            }
        }
        if has_new_suspect || !self.state.ok {
            self.update_state(cx);
        }
    }

    /// Step 2: counts the `PFAIL` peers, drops handshakes that timed out, and opens missing links.
    fn reconnect(&mut self, cx: &mut BusContext<'_>) {
        self.pfail_count = 0;
        if self.check_schedule.settled {
            return;
        }
        let now = Stamp::from(cx.now);
        let timeout = cx.config.cluster_node_timeout.max(MIN_HANDSHAKE_TIME);
        let mut missing = Vec::new();
        for (ix, peer) in self.roster.iter() {
            if peer.flags().has(Flags::MYSELF.with(Flags::NOADDR)) {
                continue;
            }
            self.pfail_count += usize::from(peer.flags().has(Flags::PFAIL));
            if !peer.is_linked() || peer.in_handshake() {
                missing.push(ix);
            }
        }
        self.check_schedule.settled = missing.is_empty() && self.pfail_count == 0;
        for ix in missing {
            let peer = self.peer(ix);
            if peer.in_handshake() && now.since(peer.created()) > timeout.0 {
                if let Some(ip) = peer.ip() {
                    cx.out.record_event(ServerEvent::HandshakeExpired { ip, port: peer.port() });
                }
                self.remove_peer(ix, cx.out);
            } else if !peer.is_linked() {
                self.connect(now, ix, cx.out);
            }
        }
    }

    /// Step 3: draws five random nodes and pings the one with the oldest pong.
    fn ping_at_random(&mut self, cx: &mut BusContext<'_>) {
        let mut chosen: Option<PeerIx> = None;
        for _ in 0..SAMPLE {
            let ix = self.roster.directory().sampler().draw(cx.rng).ix();
            let peer = self.peer(ix);
            if !peer.is_linked()
                || peer.is_ping_pending()
                || peer.flags().has(Flags::MYSELF.with(Flags::HANDSHAKE))
            {
                continue;
            }
            let has_newer_pong =
                |other: PeerIx| self.peer(other).pong_received() > peer.pong_received();
            if chosen.is_none_or(has_newer_pong) {
                chosen = Some(ix);
            }
        }
        if let Some(chosen) = chosen {
            self.send_ping(chosen, cx);
        }
    }

    /// Step 4: pings peers that were silent for half the node timeout, closes stalled links, and flags `PFAIL` the
    /// peers that did not answer for the whole timeout. Returns whether any peer was newly flagged.
    fn check_peers(&mut self, cx: &mut BusContext<'_>) -> bool {
        let now = Stamp::from(cx.now);
        let timeout = cx.config.cluster_node_timeout.0;
        let failover_replica = self.manual.waiting_replica().filter(|_| self.me().is_master());
        let mut suspected = false;
        let soon = self.check_schedule.begin(now, Millis(timeout), &self.roster, failover_replica);
        debug_assert!(
            self.lists_all_due_peers(soon.as_deref().unwrap_or_default(), now, timeout),
            "every due peer is listed"
        );
        let Some(mut soon) = soon else { return false };
        for checks in soon.chunks_mut(RowMask::MAX) {
            let due = RowMask::of(checks, |check| check.is_due(now));
            for at in due.clone() {
                self.prefetch_rows_of(checks[at].ix);
            }
            for at in due {
                let ix = checks[at].ix;
                if self.peer(ix).is_link_stalled(now, timeout) {
                    self.free_link(ix, cx.out);
                }
                match self.peer(ix).required_action(now, timeout, failover_replica == Some(ix)) {
                    PeerAction::Nothing => {}
                    PeerAction::Ping => self.send_ping(ix, cx),
                    PeerAction::Suspect => {
                        suspected = true;
                        self.suspect(ix, cx);
                    }
                }
                checks[at] = PeerCheck::at(ix, self.peer(ix), Millis(timeout));
            }
        }
        self.check_schedule.end(soon);
        suspected
    }

    /// Debug check that every peer that needs an action is due in `soon`. It is skipped above 64 nodes, where it is too
    /// slow even for tests.
    fn lists_all_due_peers(&self, soon: &[PeerCheck], now: Stamp, timeout: u64) -> bool {
        let is_due = |ix| soon.iter().any(|check| check.ix == ix && check.is_due(now));
        let is_fine = |peer: Peer<'_>| {
            !peer.is_link_stalled(now, timeout)
                && peer.required_action(now, timeout, false) == PeerAction::Nothing
        };
        64 < self.roster.len() || self.roster.iter().all(|(ix, peer)| is_fine(peer) || is_due(ix))
    }

    /// Step 5: a replica that is not replicating starts to, as soon as its master's address is known.
    fn ensure_replication(&mut self, cx: &mut BusContext<'_>) {
        let me = self.me();
        if !me.is_replica() || cx.others.is_replicating() {
            return;
        }
        let Some(master) = me.master().map(|ix| self.peer(ix)) else { return };
        if let Some(addr) = master.client_addr().filter(|_| !master.flags().has(Flags::NOADDR)) {
            ClusterEffect::Replicate { master: master.id(), at: addr }.apply(cx);
        }
    }

    fn connect(&mut self, now: Stamp, ix: PeerIx, out: &mut Outbox) {
        match self.peer(ix).ip() {
            Some(ip) => self.open_link(ix, ip, now, out),
            // Without an address no link can be opened, but `ping_sent` must still be set so that the peer times out.
            None if self.peer(ix).is_ping_pending() => {}
            None => self.roster.set_ping_sent(ix, now),
        }
    }

    fn suspect(&mut self, ix: PeerIx, cx: &mut BusContext<'_>) {
        debug_assert!(ix != PeerIx::MYSELF, "a node never suspects itself");
        let saves = self.file.saves();
        self.suspected.insert(ix, saves);
        self.check_schedule.settled = false;
        self.roster.bits_mut(ix).insert(Flags::PFAIL);
        let event = ServerEvent::Pfail { peer: self.peer(ix).id() };
        if self.rules.only_voters_report && self.may_report(PeerIx::MYSELF) {
            cx.out.events.push(event);
            self.mark_failed_if_agreed(ix, cx);
        } else {
            self.note_with_text(event, cx.out, |it| {
                format!("NODE {} possibly failing.", it.label(ix))
            });
        }
    }
}

impl Peer<'_> {
    /// Whether the link is older than the node timeout and a ping has gone without any data for half of it.
    /// Reconnecting may then help.
    #[inline]
    fn is_link_stalled(self, now: Stamp, timeout: u64) -> bool {
        if !self.is_ping_pending() || self.flags().has(Flags::NOADDR.with(Flags::HANDSHAKE)) {
            return false;
        }
        let is_old = |link: BusLink| now.since(link.created) > timeout;
        now.since(self.ping_sent()) > timeout / 2
            && now.since(self.data_received()) > timeout / 2
            && self.link().is_some_and(is_old)
    }

    /// The action that this peer needs now. `paused_for` is true if this master has paused writes for the peer's manual
    /// failover, and so pings it at every tick.
    #[inline]
    fn required_action(self, now: Stamp, timeout: u64, paused_for: bool) -> PeerAction {
        if self.flags().has(PASSIVE) {
            return PeerAction::Nothing;
        }
        let is_silent = !self.is_ping_pending() && now.since(self.pong_received()) > timeout / 2;
        if self.is_linked() && (is_silent || paused_for) {
            return PeerAction::Ping;
        }
        if !self.is_ping_pending() || self.flags().has(Flags::PFAIL.with(Flags::FAIL)) {
            return PeerAction::Nothing;
        }
        let silence = now.since(self.ping_sent()).min(now.since(self.data_received()));
        if silence > timeout { PeerAction::Suspect } else { PeerAction::Nothing }
    }
}
