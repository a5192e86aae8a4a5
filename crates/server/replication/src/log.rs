//! The log lines that master and replica write about synchronization.
//!
//! In Redis: the calls of `serverLog` in replication.c, rdb.c and networking.c (7.0.15), in their order.

use super::downstream::{Replica, ReplicaState};
use super::link::ConnectReason;
use super::{Replication, SyncContext};
use slotlab_common::model::server_event::FullSyncReason;
use slotlab_common::primitives::ReplId;
use slotlab_context::io::Outbox;
use slotlab_context::log::Level::{Notice, Warning};

pub(super) const DISCARDED: &str = "Discarding previously cached master state.";
pub(super) const CACHED: &str = "Caching the disconnected master state.";
pub(super) const LOST: &str = "Connection with master lost.";

impl Replication {
    /// Logs the switch to a new replication ID when a replica is promoted.
    pub(super) fn log_replid_shift(&self, out: &mut Outbox) {
        let Some(former) = self.history.previous else { return };
        let text = format!(
            "Setting secondary replication ID to {}, valid up to offset: {}. New replication ID is {}",
            former.id, former.until, self.history.id
        );
        out.log.write(Warning, text);
    }

    /// Logs that a connection to the master is being opened.
    pub(super) fn log_connecting(&self, reason: ConnectReason, out: &mut Outbox) {
        let Some(master) = self.master() else { return };
        let (ip, port) = (master.host(), master.port());
        let (verb, suffix) = match reason {
            ConnectReason::First => ("Connecting", ""),
            ConnectReason::Reconnect => ("Reconnecting", ""),
            ConnectReason::AfterFailure => ("Reconnecting", " after failure"),
        };
        out.log.write(Notice, format_args!("{verb} to MASTER {ip}:{port}{suffix}"));
        out.log.write(Notice, "MASTER <-> REPLICA sync started");
    }

    /// Logs whether the replica attempts a partial resynchronization.
    pub(super) fn log_psync_attempt(&self, out: &mut Outbox) {
        let history = &self.history;
        let resumable = self.upstream.as_ref().is_some_and(|up| up.resumable);
        if resumable {
            out.log.write(
                Notice,
                format_args!(
                    "Trying a partial resynchronization (request {}:{}).",
                    history.id,
                    history.offset + 1
                ),
            )
        } else {
            out.log.write(Notice, "Partial resynchronization not possible (no cached master)")
        }
    }

    /// Logs why a replica gets a full resynchronization: it asked for one, or a partial one was refused.
    pub(super) fn log_full_sync_reason(
        &self,
        name: &str,
        asked: (&str, u64),
        why: FullSyncReason,
        out: &mut Outbox,
    ) {
        let (id, wanted) = asked;
        let history = &self.history;
        let (my_id, previous_id) =
            (history.id, history.previous.map_or(ReplId::ZERO, |former| former.id));
        let refused = "Partial resynchronization not accepted:";
        let is_my_id = id == my_id.to_string();
        let log = &mut out.log;
        if id == "?" {
            log.write(Notice, format_args!("Full resync requested by replica {name}"));
        } else if is_my_id || (id == previous_id.to_string() && why == FullSyncReason::NotInBacklog)
        {
            log.write(
                Notice,
                format_args!("Unable to partial resync with replica {name} for lack of backlog (Replica request was: {wanted})."),
            );
            if history.offset < wanted {
                log.write(
                    Warning,
                    format_args!("Warning: replica {name} tried to PSYNC with an offset that is greater than the master replication offset."),
                );
            }
        } else if let Some(former) = history.previous.filter(|_| id == previous_id.to_string()) {
            log.write(
                Notice,
                format_args!("{refused} Requested offset for second ID was {wanted}, but I can reply up to {}", former.until),
            );
        } else {
            log.write(
                Notice,
                format_args!("{refused} Replication ID mismatch (Replica asked for '{id}', my replication IDs are '{my_id}' and '{previous_id}')"),
            );
        }
    }

    /// Logs the replicas that are lagging at an orderly shutdown.
    pub fn log_lagging_replicas(&self, cx: &mut SyncContext<'_>) {
        let replicas = &self.replicas;
        let offset = self.history.offset;
        let lagging = |replica: &&Replica| replica.acked != offset;
        for replica in replicas.iter().filter(lagging) {
            let lag = match replica.state {
                ReplicaState::Streaming => {
                    cx.now.unix_s().saturating_sub(replica.acked_at.unix_s())
                }
                _ => 0,
            };
            let (name, state) = (replica.name(), replica.state.as_str());
            let behind = offset.saturating_sub(replica.acked);
            cx.out.log.write(
                Warning,
                format_args!("Lagging replica {name} reported offset {behind} behind master, lag={lag}, state={state}."),
            );
        }
        if !replicas.is_empty() {
            let (total, lagging) = (replicas.len(), replicas.iter().filter(lagging).count());
            let in_sync = total - lagging;
            let text = format!("{in_sync} of {total} replicas are in sync when shutting down.");
            cx.out.log.write(Notice, text);
        }
    }
}

/// Logs that the master link was lost and that its state is cached for a partial resynchronization.
pub(super) fn log_master_lost(out: &mut Outbox) {
    out.log.write(Warning, LOST);
    out.log.write(Notice, CACHED);
}
