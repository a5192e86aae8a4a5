//! Computes `cluster_state`, which decides whether this node serves clients.
//!
//! The state changes to `fail` at once. A master delays the change to `ok`: for two seconds after it starts, so that it
//! learns of a failover first, and for the rejoin delay after it was in a minority partition.
//!
//! In Redis: `clusterUpdateState`. Spec: failure 4.

use super::peer_ix::PeerIx;
use super::stamp::Stamp;
use super::{BusContext, Cluster};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::message::Flags;
use slotlab_common::model::server_event::DownReason;
use slotlab_common::primitives::{Millis, Slot};

/// How long a master waits after startup before its state may become `ok` (`CLUSTER_WRITABLE_DELAY`).
const WRITABLE_DELAY: Millis = Millis(2000);
/// The lower bound of the rejoin delay, in ms. A master that was in a minority waits a node timeout, within these
/// bounds.
const MIN_REJOIN_DELAY: u64 = 500;
/// The upper bound of the rejoin delay, in ms.
const MAX_REJOIN_DELAY: u64 = 5000;

/// The cluster state, and the timestamps from which its delays are measured.
#[derive(Clone, Copy, Debug)]
pub(super) struct ClusterState {
    pub(super) ok: bool,
    /// The number of masters with slots (`cluster_size`).
    pub(super) size: u32,
    first_computed: Stamp,
    last_minority: Stamp,
    /// Whether the reason last logged for a down state was a minority; None while the state is ok.
    pub(super) logged_minority: Option<bool>,
}

impl ClusterState {
    /// The state before it is first computed: `fail` with a size of 1, as Redis shows it.
    pub(super) const AT_START: ClusterState = ClusterState {
        ok: false,
        size: 1,
        first_computed: Stamp::NEVER,
        last_minority: Stamp::NEVER,
        logged_minority: None,
    };
}

/// The number of masters with slots, and how many of them are neither `PFAIL` nor `FAIL`.
struct MasterCounts {
    size: u32,
    reachable: u32,
}

impl Cluster {
    pub(super) fn update_state(&mut self, cx: &mut BusContext<'_>) {
        let now = Stamp::from(cx.now);
        self.todo.state = false;
        if !self.state.first_computed.is_set() {
            self.state.first_computed = now;
        }
        let (i_am_master, state) = (self.me().is_master(), self.state);
        if i_am_master && !state.ok && now.since(state.first_computed) < WRITABLE_DELAY.0 {
            return;
        }
        let down = self.down_reason(now, cx.config.require_full_coverage);
        let rejoin_delay =
            cx.config.cluster_node_timeout.0.clamp(MIN_REJOIN_DELAY, MAX_REJOIN_DELAY);
        match (state.ok, down) {
            (true, Some(why)) => {
                self.state.ok = false;
                cx.out.record_event(ServerEvent::StateFail { why });
            }
            (false, None) => {
                let is_in_delay = now.since(self.state.last_minority) < rejoin_delay;
                if !(i_am_master && is_in_delay) {
                    self.state.ok = true;
                    cx.out.record_event(ServerEvent::StateOk);
                }
            }
            (true, None) | (false, Some(_)) => {}
        }
        if self.rules.logs_topology && (down.is_some() || self.state.ok) {
            self.log_down_reason(down.map(|_| self.state.last_minority == now), cx.out);
        }
    }

    /// The reason why the cluster is down in this node's view, if it is. Also updates the cluster size and
    /// `last_minority`.
    fn down_reason(&mut self, now: Stamp, require_full_coverage: bool) -> Option<DownReason> {
        let uncovered = if require_full_coverage { self.first_uncovered_slot() } else { None };
        let MasterCounts { size, reachable } = self.count_masters();
        self.state.size = size;
        let needed = self.quorum();
        if reachable < needed {
            self.state.last_minority = now;
            return uncovered.or(Some(DownReason::Minority { reachable, needed }));
        }
        uncovered
    }

    fn count_masters(&self) -> MasterCounts {
        let mut counts = MasterCounts { size: 0, reachable: 0 };
        for (_, peer) in self.peers() {
            if peer.is_master() && peer.owns_slots() {
                counts.size += 1;
                counts.reachable += u32::from(!peer.flags().has(Flags::PFAIL.with(Flags::FAIL)));
            }
        }
        counts
    }

    /// The first slot that is unassigned or whose owner is flagged `FAIL`.
    fn first_uncovered_slot(&self) -> Option<DownReason> {
        let serves_its_slots =
            |(_, peer): (PeerIx, super::Peer<'_>)| !peer.has_failed() || !peer.owns_slots();
        if self.assigned_count() == Slot::COUNT && self.peers().all(serves_its_slots) {
            return None;
        }
        self.slots.runs().find_map(|(slot, owner)| match owner {
            None => Some(DownReason::SlotUnassigned { slot }),
            Some(owner) if self.peer(owner).has_failed() => {
                Some(DownReason::SlotOwnerFailed { slot, owner: self.peer(owner).id() })
            }
            Some(_) => None,
        })
    }
}
