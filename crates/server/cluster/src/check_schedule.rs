//! Schedules the cron's peer checks, so that a tick can skip peers that cannot need anything yet.
//!
//! Checking every peer ten times a second would be ten million mostly useless checks a second with a thousand nodes.
//! Instead, a node periodically lists the peers that may soon be due, each with its earliest due time, and a tick reads
//! only that list.
//!
//! Invariant: a due time may be too early, but never too late. A list lasts at most half a node timeout, so a ping sent
//! in the meantime is picked up in time by the next list. Anything else that could make a peer due earlier rebuilds the
//! list: a new link, a new address, a completed handshake, or a change of the node timeout or the hash order. After the
//! clock is set back, the list is rebuilt at every tick until the clock has caught up.
//!
//! The schedule also records whether the cron may skip its scan for missing links (`settled`).
//! Redis has no equivalent: `clusterCron` checks every node.

use super::directory::RawPeerIx;
use super::peer_ix::PeerIx;
use super::prefetch::prefetch;
use super::roster::{Peer, Roster};
use super::row_mask::RowMask;
use super::stamp::Stamp;
use slotlab_common::model::message::Flags;
use slotlab_common::primitives::Millis;

/// With fewer nodes than this, the list looks ahead a full half node timeout, which includes every peer.
const SMALL_CLUSTER_NODES: usize = 32;
/// With more nodes, the list looks ahead half a node timeout divided by this. Gossip refreshes the pong times of most
/// other peers before they are due.
const LOOKAHEAD_DIVISOR: u64 = 8;

/// A peer with any of these flags is neither pinged nor flagged `PFAIL`.
pub(super) const PASSIVE: Flags = Flags::MYSELF.with(Flags::NOADDR).with(Flags::HANDSHAKE);

/// A peer and the earliest time at which the cron must check it.
#[derive(Clone, Copy, Debug)]
pub(super) struct PeerCheck {
    pub(super) ix: PeerIx,
    /// In Unix milliseconds.
    due: u64,
}

/// The schedule of the cron's peer checks.
#[derive(Clone, Debug, Default)]
pub(super) struct PeerCheckSchedule {
    /// The peers that may be due before `until`, in hash order.
    due_soon: Vec<PeerCheck>,
    /// The earliest due time in `due_soon`, in Unix milliseconds.
    earliest: u64,
    /// When the list expires. No unlisted peer is due before this time.
    until: Stamp,
    timeout: Millis,
    /// The latest time that the clock showed before it was set. Until then the list is rebuilt at every tick.
    clock_replay_until: Stamp,
    /// Whether every peer has a link and none is in handshake or flagged `PFAIL`.
    pub(super) settled: bool,
}

impl PeerCheckSchedule {
    /// Takes the list of peers to check at this tick, or returns `None` if none is due. `forced_peer` is always due.
    /// The caller must hand the list back to `end`.
    #[inline]
    pub(super) fn begin(
        &mut self,
        now: Stamp,
        timeout: Millis,
        roster: &Roster,
        forced_peer: Option<PeerIx>,
    ) -> Option<Vec<PeerCheck>> {
        if self.until <= now
            || now < self.clock_replay_until
            || self.timeout != timeout
            || forced_peer.is_some()
        {
            self.timeout = timeout;
            self.list(now, roster, forced_peer);
        }
        (self.earliest <= now.ms()).then(|| std::mem::take(&mut self.due_soon))
    }
    /// Takes back the list from `begin`, with its updated due times.
    #[inline]
    pub(super) fn end(&mut self, soon: Vec<PeerCheck>) {
        self.earliest = soon.iter().map(|check| check.due).min().unwrap_or(u64::MAX);
        self.due_soon = soon;
    }
    /// Makes the next tick rebuild the list.
    pub(super) fn invalidate(&mut self) {
        self.until = Stamp::NEVER;
    }
    /// Handles a change of the machine's clock. `latest` is the latest time that it has shown.
    pub(super) fn on_clock_jump(&mut self, latest: Stamp) {
        self.clock_replay_until = self.clock_replay_until.max(latest);
        self.invalidate();
    }

    /// Rebuilds `due_soon` with the peers that may become due before the new `until`.
    fn list(&mut self, now: Stamp, roster: &Roster, forced_peer: Option<PeerIx>) {
        let half_timeout = self.timeout.0 / 2;
        let lookahead_ms = if roster.len() < SMALL_CLUSTER_NODES {
            half_timeout
        } else {
            half_timeout / LOOKAHEAD_DIVISOR
        };
        self.until = Stamp::new(now.ms().saturating_add(lookahead_ms));
        let recent = Stamp::new(now.ms().saturating_sub(half_timeout - lookahead_ms));
        let recent = roster.bits_table().compact_threshold(recent);
        self.due_soon.clear();
        self.earliest = 0;
        prefetch(roster.all_bits());
        for chunk in roster.directory().hash_order().chunks(RowMask::MAX) {
            let is_listed = |&raw_ix: &u16| {
                let index = RawPeerIx(raw_ix).index();
                !roster.all_bits()[index].has_answered_since(recent)
                    | (index == PeerIx::index_or_none(forced_peer))
            };
            for ix in RowMask::of(chunk, is_listed).map(|at| RawPeerIx(chunk[at]).ix()) {
                let check = PeerCheck::at(ix, roster.get(ix), self.timeout);
                self.due_soon.push(if Some(ix) == forced_peer {
                    PeerCheck { ix, due: 0 }
                } else {
                    check
                });
            }
        }
    }
}

impl PeerCheck {
    /// Schedules a peer's check for half a node timeout after its pending ping or, without one, its last pong.
    #[inline]
    pub(super) fn at(ix: PeerIx, peer: Peer<'_>, timeout: Millis) -> PeerCheck {
        let silent_since =
            if peer.is_ping_pending() { peer.ping_sent() } else { peer.pong_received() };
        let is_never_due =
            peer.flags().has(PASSIVE) || !(peer.is_ping_pending() || peer.is_linked());
        PeerCheck {
            ix,
            due: if is_never_due { u64::MAX } else { silent_since.ms() + timeout.0 / 2 + 1 },
        }
    }
    #[inline]
    pub(super) fn is_due(&self, now: Stamp) -> bool {
        self.due <= now.ms()
    }
}

#[cfg(test)]
mod tests {
    use crate::{Cluster, ClusterEffect, DataSide};
    use slotlab_common::model::Config;
    use slotlab_common::primitives::{Millis, NodeId, Rng, Seed, Slot, Time};
    use slotlab_context::io::{ConnId, Outbox};
    use slotlab_context::step::StepContext;

    /// A `DataSide` stub without data.
    struct Empty;

    impl DataSide for Empty {
        fn offset(&self) -> u64 {
            0
        }
        fn data_age_ms(&self, _: Time) -> u64 {
            0
        }
        fn is_replicating(&self) -> bool {
            false
        }
        fn has_keys_in(&self, _: Slot) -> bool {
            false
        }
        fn draw(&mut self, _: ClusterEffect<'_>, _: &mut StepContext<'_>) {}
    }

    const NODES_CONF: &str = "\
aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa 127.0.0.1:7000@17000 myself,master - 0 0 1 connected 0-8191
bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb 127.0.0.1:7001@17001 master - 0 0 2 connected 8192-16383
";

    #[test]
    fn a_link_stalls_in_time_though_gossip_told_of_a_pong_in_the_future() {
        let config = Config {
            cluster_enabled: true,
            cluster_node_timeout: Millis(2000),
            ..Config::default()
        };
        let now = Time::from_unix_s(1_700_000_000);
        let (rng, out) = (&mut Rng::new(Seed(1), 0), &mut Outbox::default());
        let identity = crate::Identity { preset: None, pins: None };
        let mut cluster = Cluster::boot(now, &config, Some(NODES_CONF), None, identity, rng, out);
        let others: &mut dyn DataSide = &mut Empty;
        let cx = &mut StepContext { now, config: &config, rng, out, others };
        let other =
            cluster.find(&"b".repeat(40).parse::<NodeId>().expect("an id")).expect("it is known");
        cluster.cron(cx);
        cluster.connected(ConnId(0), cx);

        cx.now = now + Millis(5000);
        cluster.roster.set_ping_sent(other, super::Stamp::NEVER);
        cluster.roster.set_pong_received(other, (cx.now + Millis(500)).into());
        cluster.check_schedule.invalidate();
        cluster.cron(cx);
        cluster.send_ping(other, cx);

        let link = cluster.peer(other).link();
        let ticks = (1..20).find(|_| {
            cx.now += Millis(100);
            cluster.cron(cx);
            cluster.peer(other).link() != link
        });
        assert_eq!(ticks, Some(11), "half a timeout and a tick");
    }
}
