//! Logs the progress of a replica's election, and why it is blocked. Nothing here affects the outcome.
//!
//! In Redis: `clusterLogCantFailover`, and the log calls of `clusterHandleSlaveFailover`.

use super::Election;
use crate::peer_ix::PeerIx;
use crate::stamp::Stamp;
use crate::{BusContext, Cluster};
use slotlab_common::model::server_event::NoFailoverReason;
use slotlab_common::model::{Epoch, ServerEvent};
use slotlab_context::io::Outbox;
use slotlab_context::log::Level;

/// The reason why an election is blocked is logged only once the master has been failed for the node timeout plus this,
/// so a normal failover logs none.
const QUIET_PERIOD_MS: u64 = 5000;

pub(super) fn config_epoch_set(epoch: Epoch, out: &mut Outbox) {
    out.log.write(
        Level::Warning,
        format_args!("configEpoch set to {epoch} after successful failover"),
    );
}

impl Cluster {
    pub(super) fn note_scheduled(&self, delay: u64, offset: u64, out: &mut Outbox) {
        let Election { rank, master_rank, .. } = self.election;
        self.note_with_text(ServerEvent::ElectionScheduled { delay, rank, offset }, out, |_| {
            format!("Start of election delayed for {delay} milliseconds (rank #{rank}, primary rank #{master_rank}, offset {offset}).")
        });
    }

    pub(super) fn note_started(&self, out: &mut Outbox) {
        let epoch = self.election.epoch;
        self.note_with_text(
            ServerEvent::ElectionStarted { epoch, needed: self.quorum() },
            out,
            |it| {
                let config_epoch = it.shown_epoch(PeerIx::MYSELF);
                format!(
                    "Starting a failover election for epoch {epoch}, node config epoch is {config_epoch}"
                )
            },
        );
    }

    /// Reports why the election cannot proceed, without repeating it at every tick.
    pub(super) fn note_obstacle(
        &mut self,
        master: PeerIx,
        why: NoFailoverReason,
        cx: &mut BusContext<'_>,
    ) {
        let now = Stamp::from(cx.now);
        let failed_for = now.since(self.peer(master).fail_time());
        let quiet_ms = cx.config.cluster_node_timeout.0 + QUIET_PERIOD_MS;
        let election = &mut self.election;
        let is_repeat = election.obstacle == Some(why)
            && now.since(election.obstacle_reported) < self.rules.obstacle_log_period;
        if is_repeat {
            return;
        }
        election.obstacle = Some(why);
        if self.peer(master).has_failed()
            && failed_for < quiet_ms
            && !self.rules.logs_obstacles_at_once
        {
            return;
        }
        self.election.obstacle_reported = now;
        cx.out.record_event(ServerEvent::CannotFailOver { why });
        if self.rules.logs_quorum
            && matches!(why, NoFailoverReason::WaitingVotes | NoFailoverReason::Expired)
        {
            let (needed, votes) = (self.quorum(), self.election.votes);
            cx.out.log.write(
                Level::Notice,
                format_args!("Needed quorum: {needed}. Number of votes received so far: {votes}"),
            );
        }
    }
}
