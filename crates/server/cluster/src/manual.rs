//! Manual failover: an operator asks a replica to take its master's place.
//!
//! By default no writes are lost: the master pauses writes and sends its replication offset, and the replica asks for
//! votes only after it has reached that offset. `FORCE` skips the exchange with the master, and `TAKEOVER` also skips
//! the election.
//!
//! Invariant: writers are paused only while a manual failover is pending on this master.
//! In Redis: `clusterHandleManualFailover`, `manualFailoverCheckTimeout`, MFSTART. Spec: failover 6.

use super::peer_ix::PeerIx;
use super::stamp::Stamp;
use super::{BusContext, Cluster};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::message::{Body, Header, MessageKind};
use slotlab_common::model::server_event::ManualMode;
use slotlab_common::primitives::{Millis, Time};
use slotlab_context::io::{ConnId, Outbox};

/// The default time after which master and replica abort a manual failover (`CLUSTER_MF_TIMEOUT`).
const TIMEOUT: Millis = Millis(5000);
/// The longest pause of writes, in multiples of the timeout (`CLUSTER_MF_PAUSE_MULT`).
const PAUSE_TIMEOUTS: u64 = 2;

fn timeout(cx: &BusContext<'_>) -> Millis {
    cx.config
        .number("cluster-manual-failover-timeout")
        .map_or(TIMEOUT, |ms| Millis(ms.unsigned_abs()))
}

/// The state of a manual failover. All fields are unset if none is in progress.
#[derive(Clone, Debug, Default)]
pub(super) struct ManualFailover {
    /// The time at which the failover is aborted.
    end: Stamp,
    /// On the master: the replica that asked.
    replica: Option<PeerIx>,
    /// On the master: the latest time at which the pause of writes ends.
    paused_until: Stamp,
    /// On the replica: the master's offset when it had paused, in bytes.
    master_offset: Option<u64>,
    /// On the replica: the election may begin.
    can_start: bool,
}

impl ManualFailover {
    pub(super) fn reset(&mut self) {
        *self = ManualFailover::default();
    }
    /// Clears the requesting replica if it is the node being removed.
    pub(super) fn forget(&mut self, removed: PeerIx) {
        if self.replica == Some(removed) {
            self.replica = None;
        }
    }
    pub(super) fn is_pending(&self) -> bool {
        self.end.is_set()
    }
    pub(super) fn can_start(&self) -> bool {
        self.is_pending() && self.can_start
    }
    pub(super) fn writes_paused(&self, now: Time) -> bool {
        Stamp::from(now) < self.paused_until
    }
    pub(super) fn pause_end_ms(&self) -> u64 {
        self.paused_until.ms()
    }
    /// The replica that this paused master pings at every tick.
    pub(super) fn waiting_replica(&self) -> Option<PeerIx> {
        self.replica.filter(|_| self.is_pending())
    }
}

impl Cluster {
    /// CLUSTER FAILOVER, after its checks.
    pub fn begin_manual_failover(&mut self, mode: ManualMode, cx: &mut BusContext<'_>) {
        self.manual.reset();
        self.manual.end = Stamp::from(cx.now + timeout(cx));
        cx.out.record_event(ServerEvent::ManualRequested { mode });
        self.reset_election();
        match mode {
            ManualMode::Default => {
                if let Some(master) = self.me().master() {
                    self.send_plain(master, Body::MfStart, cx);
                }
            }
            ManualMode::Force => {
                self.manual.can_start = true;
                self.todo.failover |= self.rules.ranked_elections;
            }
            ManualMode::Takeover => {
                self.bump_epoch(cx.out);
                self.replace_master(cx);
            }
        }
    }

    /// On the master: handles a replica's MFSTART by pausing writes and replying with a PING.
    pub(super) fn on_mf_start(&mut self, conn: ConnId, replica: PeerIx, cx: &mut BusContext<'_>) {
        if self.peer(replica).master() != Some(PeerIx::MYSELF) {
            return;
        }
        self.manual.reset();
        self.manual.end = Stamp::from(cx.now + timeout(cx));
        self.manual.replica = Some(replica);
        self.manual.paused_until = Stamp::from(cx.now + Millis(PAUSE_TIMEOUTS * timeout(cx).0));
        cx.out.record_event(ServerEvent::ManualPaused { replica: self.peer(replica).id() });
        self.reply(conn, MessageKind::Ping, cx);
    }

    /// On the replica: stores the replication offset from the first packet of the paused master.
    pub(super) fn capture_paused_offset(
        &mut self,
        sender: PeerIx,
        header: &Header,
        out: &mut Outbox,
    ) {
        let me = self.me();
        let from_master = me.is_replica() && me.master() == Some(sender);
        let manual = &mut self.manual;
        if from_master && manual.is_pending() && manual.master_offset.is_none() {
            manual.master_offset = Some(header.offset);
            self.todo.manual_failover = true;
            out.record_event(ServerEvent::ManualOffset { offset: header.offset });
        }
    }

    /// On the replica: allows the election to start once it has reached the paused master's offset.
    pub(super) fn manual_failover_step(&mut self, cx: &mut BusContext<'_>) {
        let manual = &mut self.manual;
        let (true, false, Some(offset)) =
            (manual.is_pending(), manual.can_start, manual.master_offset)
        else {
            return;
        };
        if cx.others.offset() == offset {
            manual.can_start = true;
            self.todo.failover = true;
            cx.out.record_event(ServerEvent::ManualCaughtUp);
        } else {
            self.todo.manual_failover = true;
        }
    }

    pub(super) fn manual_failover_timeout(&mut self, cx: &mut BusContext<'_>) {
        let manual = &mut self.manual;
        if manual.is_pending() && manual.end < Stamp::from(cx.now) {
            manual.reset();
            cx.out.record_event(ServerEvent::ManualTimedOut);
        }
    }
}
