//! The replication tasks that run once a second: reconnecting, acknowledgements, pings, timeouts, freeing the backlog
//! and starting a full resynchronization.
//!
//! In Redis: `replicationCron`. Spec: replication 3.

use super::downstream::{Replica, ReplicaState};
use super::link::{ConnectReason, MasterLink};
use super::{Replication, SyncContext};
use slotlab_common::model::Config;
use slotlab_common::model::stream::{ClientData, ReplData};
use slotlab_common::primitives::Time;
use slotlab_context::io::{ConnId, Outbox};
use slotlab_context::log::Level::{Notice, Warning};

impl Replication {
    /// The replica's tasks: connects to the master if there is no link, or acknowledges its offset.
    pub fn replica_cron(&mut self, cx: &mut SyncContext<'_>) {
        if matches!(self.upstream.as_ref().map(|up| &up.link), Some(MasterLink::Waiting)) {
            // No event is recorded, because the retries may go on for hours.
            self.open_link(ConnectReason::First, cx);
        }
        self.acknowledge(cx.out);
    }

    /// The master's tasks, which end each cron run. Returns whether to fork for the waiting replicas.
    pub fn master_cron(&mut self, cx: &mut SyncContext<'_>) -> bool {
        self.send_keepalives(cx.out);
        self.drop_silent_replicas(cx);
        self.free_unused_backlog(cx);
        self.count_good_replicas(cx.now, cx.config.min_replicas_max_lag);
        if self.idle_since.0 != self.offset() {
            self.idle_since = (self.offset(), self.cron_runs);
        }
        self.cron_runs += 1;
        self.fork_is_due(cx)
    }

    fn has_timed_out(&self, since: Time, cx: &SyncContext<'_>) -> bool {
        cx.config.repl_timeout < cx.now.unix_s().saturating_sub(since.unix_s())
    }

    /// Whether the master has been silent for longer than `repl-timeout`. Logs the timeout if so.
    pub fn master_timed_out(&mut self, cx: &mut SyncContext<'_>) -> bool {
        let Some(up) = &self.upstream else { return false };
        let is_silent = up
            .link
            .last_activity()
            .is_some_and(|last_activity_at| self.has_timed_out(last_activity_at, cx));
        if is_silent {
            cx.out.log.write(Warning, timeout_message(&up.link));
        }
        is_silent
    }

    /// Whether it is time to write a `PING` to the replication stream.
    pub fn ping_is_due(&self, config: &Config) -> bool {
        let (period, rules) = (config.repl_ping_replica_period.max(1), config.profile().rules());
        let is_time = if rules.pings_when_idle {
            let (offset, since) = self.idle_since;
            offset == self.offset() && period <= self.cron_runs - since
        } else {
            self.cron_runs.is_multiple_of(period)
        };
        let is_first = rules.pings_first_replica
            && self.offset() == 0
            && self.replicas.iter().any(|replica| replica.is_online());
        (is_time || is_first) && !self.replicas.is_empty()
    }

    fn send_keepalives(&mut self, out: &mut Outbox) {
        for replica in &self.replicas {
            if let ReplicaState::AwaitingFork { .. } = replica.state {
                out.send_client(replica.conn, ClientData::Stream(ReplData::Newline));
            }
        }
    }

    fn drop_silent_replicas(&mut self, cx: &mut SyncContext<'_>) {
        let silent = |r: &&Replica| r.is_online() && self.has_timed_out(r.acked_at, cx);
        let silent: Vec<(ConnId, String)> =
            self.replicas.iter().filter(silent).map(|r| (r.conn, r.name())).collect();
        for (conn, name) in silent {
            cx.out.log.write(
                Warning,
                format_args!("Disconnecting timedout replica (streaming sync): {name}"),
            );
            self.drop_replica(conn, cx);
        }
    }

    /// Frees the backlog after `repl-backlog-ttl` (an hour by default) without replicas. Later replicas need a full
    /// resynchronization.
    fn free_unused_backlog(&mut self, cx: &mut SyncContext<'_>) {
        let limit = cx.config.repl_backlog_ttl;
        let unused_for_s = cx.now.unix_s().saturating_sub(self.no_replicas_since.unix_s());
        let is_unused = self.upstream.is_none() && self.replicas.is_empty();
        if limit != 0 && is_unused && self.backlog.is_some() && limit < unused_for_s {
            self.history.renew(cx.rng);
            self.backlog = None;
            cx.out.log.write(
                Notice,
                format_args!(
                    "Replication backlog freed after {limit} seconds without connected replicas."
                ),
            );
        }
    }

    /// Whether no fork is running and a replica has waited out the delay that lets others share its transfer.
    fn fork_is_due(&self, cx: &SyncContext<'_>) -> bool {
        let waiting = self.replicas.iter().filter_map(|replica| match replica.state {
            ReplicaState::AwaitingFork { since } => {
                Some(cx.now.unix_s().saturating_sub(since.unix_s()))
            }
            ReplicaState::Receiving | ReplicaState::AwaitingAck | ReplicaState::Streaming => None,
        });
        let delay =
            if cx.config.repl_diskless_sync { cx.config.repl_diskless_sync_delay } else { 0 };
        self.fork.is_none() && waiting.max().is_some_and(|waited| delay <= waited)
    }
}

/// The log message for a master that timed out in this link state.
fn timeout_message(link: &MasterLink) -> &'static str {
    match link {
        MasterLink::Waiting | MasterLink::Connecting { .. } | MasterLink::Handshake { .. } => {
            "Timeout connecting to the MASTER..."
        }
        MasterLink::Transfer { .. } => {
            "Timeout receiving bulk data from MASTER... If the problem persists try to set the 'repl-timeout' parameter in redis.conf to a larger value."
        }
        MasterLink::Connected { .. } => "MASTER timeout: no data nor PING received...",
    }
}
