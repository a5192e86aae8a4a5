//! Failure detection: collects failure reports, turns `PFAIL` into `FAIL`, and clears both flags.
//!
//! A node flags a peer `PFAIL` on its own when the peer does not answer within the node timeout (see `cron`). When a
//! majority of the masters report that at the same time, it flags the peer `FAIL` and broadcasts this.
//!
//! Invariants: a node never flags itself `PFAIL`; `FAIL` requires a quorum of unexpired reports.
//! In Redis: `markNodeAsFailingIfNeeded`, `clearNodeFailureIfNeeded`. Spec: failure 1 to 3.
//! Links are not handled here: the simulated network decides whether a packet arrives.

use super::bits::PeerBits;
use super::peer_ix::PeerIx;
use super::roster::{FailureReport, Peer};
use super::stamp::Stamp;
use super::{BusContext, Cluster};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::message::{Body, Flags};
use slotlab_common::model::server_event::FailClearedReason;
use slotlab_common::primitives::{Millis, NodeId, Time};

/// How long a failure report is valid, in node timeouts (`CLUSTER_FAIL_REPORT_VALIDITY_MULT`).
pub(super) const REPORT_VALIDITY: u64 = 2;
/// After how many node timeouts `FAIL` is cleared on a reachable master that still has its slots
/// (`CLUSTER_FAIL_UNDO_TIME_MULT`). This is longer than its replicas need to win an election.
const FAIL_UNDO_TIMEOUTS: u64 = 2;

impl Cluster {
    /// The nodes flagged `PFAIL` or `FAIL`, in the order of [`Cluster::peers`].
    pub fn failing_peers(&self) -> impl Iterator<Item = PeerIx> {
        let failing = Flags::PFAIL.with(Flags::FAIL);
        let is_any_failing = PeerBits::any(self.roster.all_bits()).flags().has(failing);
        let candidates = if is_any_failing { self.roster.order() } else { &[] };
        candidates.iter().copied().filter(move |&ix| self.peer(ix).flags().has(failing))
    }

    /// Drops reports that are too old and counts the rest.
    pub(super) fn valid_reports(&mut self, now: Time, node: PeerIx, timeout: Millis) -> usize {
        let now = Stamp::from(now);
        let is_valid = |report: &FailureReport| now.since(report.at) <= REPORT_VALIDITY * timeout.0;
        self.retain_reports(node, is_valid);
        self.reports_about(node).len()
    }
    /// The failure reports about a node, oldest first.
    pub(super) fn reports_about(&self, node: PeerIx) -> &[FailureReport] {
        self.reports.get(&node).map_or(&[], Vec::as_slice)
    }
    /// Whether there is any failure report about a node.
    #[inline]
    pub(super) fn is_reported(&self, node: PeerIx) -> bool {
        !self.reports.is_empty() && self.reports.contains_key(&node)
    }
    pub(super) fn retain_reports(&mut self, node: PeerIx, keep: impl Fn(&FailureReport) -> bool) {
        if let Some(reports) = self.reports.get_mut(&node) {
            reports.retain(keep);
            if reports.is_empty() {
                self.reports.remove(&node);
            }
        }
    }

    /// The majority of the masters that own slots.
    pub(super) fn quorum(&self) -> u32 {
        self.state.size / 2 + 1
    }

    /// Reacts to a change of a node's `FAIL` flag. With ranked elections, its replicas announce the change in their
    /// next header and run the failover logic at once.
    fn on_fail_flag_changed(&mut self, node: PeerIx) {
        if self.rules.ranked_elections && self.me().master() == Some(node) {
            self.shared_header = None;
            self.todo.failover = true;
        }
    }

    /// Whether a node's failure reports count towards `FAIL`.
    pub(super) fn may_report(&self, node: PeerIx) -> bool {
        let peer = self.peer(node);
        peer.is_master() && (peer.owns_slots() || !self.rules.only_voters_report)
    }

    /// Flags a node FAIL.
    fn set_failed(&mut self, now: Time, node: PeerIx) {
        let bits = self.roster.bits_mut(node);
        bits.remove(Flags::PFAIL);
        bits.insert(Flags::FAIL);
        self.roster.set_fail_time(node, Stamp::from(now));
        if self.rules.drops_reports_at_fail {
            self.retain_reports(node, |_| false);
        }
        self.on_fail_flag_changed(node);
        self.save_and_update_state();
    }

    /// Records or refreshes the failure report of master `by` about `node`, then checks for a quorum.
    pub(super) fn add_failure_report(&mut self, node: PeerIx, by: PeerIx, cx: &mut BusContext<'_>) {
        if self.rules.drops_reports_at_fail && self.peer(node).has_failed() {
            return;
        }
        let at = Stamp::from(cx.now);
        let (peer_id, by_id) = (self.peer(node).id(), self.peer(by).id());
        let reports = self.reports.entry(node).or_default();
        match reports.iter_mut().find(|report| report.by == by) {
            Some(report) => report.at = at,
            None => {
                reports.push(FailureReport { by, at });
                cx.out.record_event(ServerEvent::FailureReported { peer: peer_id, by: by_id });
            }
        }
        self.mark_failed_if_agreed(node, cx);
    }

    /// Removes the failure report of master `by`, whose gossip shows `node` as healthy.
    pub(super) fn drop_report(&mut self, node: PeerIx, by: PeerIx, cx: &BusContext<'_>) {
        if self.reports_about(node).iter().any(|report| report.by == by) {
            self.retain_reports(node, |report| report.by != by);
            self.valid_reports(cx.now, node, cx.config.cluster_node_timeout);
        }
    }

    /// Turns `PFAIL` into `FAIL` and broadcasts it if a quorum of masters reports the node. A replica does this too,
    /// but does not count its own opinion.
    pub(super) fn mark_failed_if_agreed(&mut self, node: PeerIx, cx: &mut BusContext<'_>) {
        if !self.peer(node).flags().has(Flags::PFAIL) {
            return;
        }
        let others_reports =
            self.valid_reports(cx.now, node, cx.config.cluster_node_timeout) as u32;
        let reports = others_reports + u32::from(self.may_report(PeerIx::MYSELF));
        let needed = self.quorum();
        if reports < needed {
            return;
        }
        self.set_failed(cx.now, node);
        let peer = self.peer(node).id();
        cx.out.record_event(ServerEvent::Fail { peer, reports, needed });
        self.broadcast(Body::Fail(peer), cx);
    }

    /// Handles a FAIL message: flags the node `FAIL` without counting reports.
    pub(super) fn on_fail_message(&mut self, from: PeerIx, id: NodeId, cx: &mut BusContext<'_>) {
        let Some(node) = self.find(&id) else { return };
        if self.peer(node).flags().has(Flags::FAIL.with(Flags::MYSELF)) {
            return;
        }
        self.set_failed(cx.now, node);
        cx.out.record_event(ServerEvent::FailReceived { peer: id, from: self.peer(from).id() });
    }

    /// Handles a pong from a failing node on the outbound link: clears `PFAIL`, or `FAIL` if that is allowed.
    pub(super) fn clear_failure_if_allowed(&mut self, node: PeerIx, cx: &mut BusContext<'_>) {
        let peer = self.peer(node);
        let id = peer.id();
        if peer.flags().has(Flags::PFAIL) {
            self.roster.bits_mut(node).remove(Flags::PFAIL);
            cx.out.record_event(ServerEvent::PfailCleared { peer: id });
        } else if let Some(why) =
            may_be_cleared(peer, Stamp::from(cx.now), cx.config.cluster_node_timeout)
        {
            self.roster.bits_mut(node).remove(Flags::FAIL);
            self.on_fail_flag_changed(node);
            cx.out.record_event(ServerEvent::FailCleared { peer: id, why });
        } else {
            return;
        }
        self.save_and_update_state();
    }
}

/// The reason why `FAIL` may be cleared on a node that answers, or `None` if it must stay.
fn may_be_cleared(peer: Peer<'_>, now: Stamp, timeout: Millis) -> Option<FailClearedReason> {
    if peer.is_replica() {
        Some(FailClearedReason::ReplicaReachable)
    } else if !peer.owns_slots() {
        Some(FailClearedReason::MasterWithoutSlots)
    } else if now.since(peer.fail_time()) > FAIL_UNDO_TIMEOUTS * timeout.0 {
        Some(FailClearedReason::NobodyServesItsSlots)
    } else {
        None
    }
}
