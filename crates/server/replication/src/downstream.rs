//! The master's side of replication: the state of each replica, and the child process that produces the snapshot for a
//! full resynchronization.
//!
//! Invariants: a replica has been sent the stream up to `sent`; what comes after stays in the backlog.
//! In Redis: `server.slaves`, `replstate`, `startBgsaveForReplication`, `updateSlavesWaitingBgsave`,
//! `replicaStartCommandStream`. Spec: replication 3 to 5.

use super::{Replication, SyncContext};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::profile::RdbFormat;
use slotlab_common::model::stream::{ClientData, ReplData};
use slotlab_common::primitives::Time;
use slotlab_context::dataset::{
    SavedSnapshot, Snapshot, log_fork_cow, log_keys_saved, transfer_time,
};
use slotlab_context::io::{ConnId, Outbox};
use slotlab_context::log::Level::{Notice, Warning};
use slotlab_context::log::LogWriter;
use slotlab_context::step::StepContext;
use slotlab_keyspace::Keyspace;

/// A replica, as its master knows it.
#[derive(Clone, Debug)]
pub(super) struct Replica {
    pub(super) conn: ConnId,
    /// The address that the replica announced, or else the connection's remote address.
    pub(super) address: String,
    pub(super) port: u16,
    pub(super) state: ReplicaState,
    /// Offset of the last byte that was put on its connection.
    pub(super) sent: u64,
    /// How many of the bytes up to `sent` the socket has not accepted yet.
    pub(super) unsent: u64,
    /// Whether the last write was incomplete. The next data is then sent in smaller pieces.
    pub(super) last_write_incomplete: bool,
    /// Whether the replica has ever referenced a block of the backlog.
    pub(super) has_backlog_ref: bool,
    /// The offset that the replica last acknowledged.
    pub(super) acked: u64,
    /// When its last acknowledgement arrived.
    pub(super) acked_at: Time,
    /// The offset that the replica last reported as fsynced (`FACK`).
    pub(super) fsynced: Option<u64>,
}

/// The synchronization state of a replica.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ReplicaState {
    /// Waiting for a fork to start. In Redis: `SLAVE_STATE_WAIT_BGSAVE_START`.
    AwaitingFork { since: Time },
    /// A child process is writing its snapshot. In Redis: `SLAVE_STATE_WAIT_BGSAVE_END`.
    Receiving,
    /// The fork is done; the stream begins with its first ACK. In Redis: `repl_start_cmd_stream_on_ack`.
    AwaitingAck,
    /// Receiving the command stream.
    Streaming,
}

/// The process that writes a dataset to waiting replicas.
#[derive(Clone, Copy, Debug)]
pub(super) struct Fork {
    pub(super) ends: Time,
    /// The child's PID.
    pub(super) pid: u32,
    /// Whether the child writes directly to the replicas' sockets instead of a file.
    pub(super) diskless: bool,
}

impl ReplicaState {
    /// The state's name in `INFO` and the log. In Redis: `replstateToString`.
    pub(super) const fn as_str(self) -> &'static str {
        match self {
            ReplicaState::AwaitingFork { .. } | ReplicaState::Receiving => "wait_bgsave",
            ReplicaState::AwaitingAck | ReplicaState::Streaming => "online",
        }
    }
}

impl Replica {
    pub(super) fn is_online(&self) -> bool {
        matches!(self.state, ReplicaState::AwaitingAck | ReplicaState::Streaming)
    }
    /// The offset of the last byte that the socket accepted.
    pub(super) fn written(&self) -> u64 {
        self.sent - self.unsent
    }
    /// Whether it needs the stream from `sent` on, at once or later.
    pub(super) fn holds_backlog(&self) -> bool {
        !matches!(self.state, ReplicaState::AwaitingFork { .. })
    }
    /// `ip:port`, as log lines name it. In Redis: `replicationGetSlaveName`.
    pub(super) fn name(&self) -> String {
        let Replica { address, port, .. } = self;
        match (port, address.contains(':')) {
            (0, _) => format!("{address}:<unknown-replica-port>"),
            (_, true) => format!("[{address}]:{port}"),
            (_, false) => format!("{address}:{port}"),
        }
    }
}

impl Replication {
    /// Records that the socket has not yet accepted the last `bytes` bytes sent to a replica.
    pub fn record_unsent(&mut self, conn: ConnId, bytes: u64) {
        for replica in self.replicas.iter_mut().filter(|replica| replica.conn == conn) {
            replica.unsent = bytes;
            replica.last_write_incomplete |= bytes != 0;
        }
    }

    /// The number of backlog blocks that a replica holds, and their size in bytes.
    pub fn unsent_blocks(&self, conn: ConnId) -> (u64, u64) {
        let Some(backlog) = &self.backlog else { return (0, 0) };
        let replica =
            self.replicas.iter().find(|replica| replica.conn == conn && replica.has_backlog_ref);
        replica.map_or((0, 0), |replica| backlog.held_from(replica.written()))
    }

    /// In Redis: `refreshGoodSlavesCount`.
    pub(super) fn count_good_replicas(&mut self, now: Time, max_lag_s: u64) {
        let is_good = |replica: &&Replica| {
            replica.is_online()
                && now.unix_s().saturating_sub(replica.acked_at.unix_s()) <= max_lag_s
        };
        self.good_replicas = self.replicas.iter().filter(is_good).count() as u32;
    }

    /// Handles the exit of the child once its time is up: its replicas go online. In Redis: `checkChildrenDone`, for a
    /// child that wrote to sockets.
    pub fn end_fork(&mut self, cx: &mut SyncContext<'_>) {
        let Some(fork) = self.fork.filter(|fork| fork.ends <= cx.now) else { return };
        log_fork_done(fork, &self.replicas, cx.out);
        self.fork = None;
        for replica in &mut self.replicas {
            if replica.state == ReplicaState::Receiving {
                replica.state = ReplicaState::AwaitingAck;
                replica.acked_at = cx.now;
            }
        }
    }

    /// Snapshots the dataset for all replicas that wait for one. In Redis: `rdbSaveToSlavesSockets`.
    pub fn begin_fork(&mut self, pid: u32, keyspace: &Keyspace, cx: &mut SyncContext<'_>) {
        let diskless = cx.config.repl_diskless_sync;

        let waiting =
            self.replicas.iter().filter(|it| matches!(it.state, ReplicaState::AwaitingFork { .. }));
        let on_channel: Vec<String> =
            waiting.filter(|_| cx.config.uses_rdb_channel()).map(Replica::name).collect();
        log_fork_started(pid, diskless, &on_channel, cx.out);
        log_keys_saved(&mut cx.out.log, LogWriter::Child(pid), || {
            Snapshot::new(cx.now, keyspace, self.history)
        });
        let snapshot = Snapshot::new(cx.now, keyspace, self.history);
        let file = SavedSnapshot::new(Snapshot { from_file: !diskless, ..snapshot });
        let dataset = file.with_format(RdbFormat::of(cx.config.profile())).into_dataset();
        let (replid, offset) = (self.history.id, self.history.offset);
        for replica in &mut self.replicas {
            if let ReplicaState::AwaitingFork { .. } = replica.state {
                let announcement = ReplData::FullResync { replid, offset };
                cx.out.send_client(replica.conn, ClientData::Stream(announcement));
                let payload = ReplData::Dataset(dataset.clone());
                cx.out.send_client(replica.conn, ClientData::Stream(payload));
                replica.state = ReplicaState::Receiving;
                replica.sent = offset;
                self.stats.output_bytes += keyspace.approximate_bytes();
            }
        }
        self.selected = false;
        self.fork = Some(Fork { ends: cx.now + transfer_time(keyspace), pid, diskless });
    }

    /// `REPLCONF ACK <offset>` from a replica.
    pub(super) fn acknowledged(&mut self, conn: ConnId, offset: u64, cx: &mut SyncContext<'_>) {
        // The ACK may arrive before the cron has noticed the child's exit.
        self.end_fork(cx);
        let lag = cx.config.min_replicas_max_lag;
        let Some(replica) = self.replicas.iter_mut().find(|r| r.conn == conn) else {
            return;
        };
        replica.acked = replica.acked.max(offset);
        replica.acked_at = cx.now;
        if replica.state == ReplicaState::AwaitingAck {
            replica.state = ReplicaState::Streaming;
            let text = format!("Synchronization with replica {} succeeded", replica.name());
            cx.out.log.write(Notice, text);
            self.count_good_replicas(cx.now, lag);
        }
    }

    /// Removes the state of a closed connection, if it was a replica's.
    pub fn replica_closed<Beside>(&mut self, conn: ConnId, cx: &mut StepContext<'_, Beside>) {
        self.announced.remove(&conn);
        let Some(at) = self.replicas.iter().position(|r| r.conn == conn) else { return };
        let replica = self.replicas.remove(at);
        if self.replicas.is_empty() {
            self.no_replicas_since = cx.now;
        }
        if !self.replicas.iter().any(|r| r.state == ReplicaState::Receiving) {
            self.fork = None;
        }
        self.count_good_replicas(cx.now, cx.config.min_replicas_max_lag);
        cx.out.record_event(ServerEvent::ReplicaLost { replica: replica.name() });
    }

    /// Closes the connection of one replica.
    pub(super) fn drop_replica(&mut self, conn: ConnId, cx: &mut SyncContext<'_>) {
        cx.out.close(conn);
        self.replica_closed(conn, cx);
        cx.others.dropped.push(conn);
    }

    /// In Redis: `disconnectSlaves`.
    pub(super) fn drop_all_replicas(&mut self, cx: &mut SyncContext<'_>) {
        while let Some(conn) = self.replicas.first().map(|replica| replica.conn) {
            self.drop_replica(conn, cx);
        }
    }
}

/// Logs the start of the child that writes a snapshot for the waiting replicas.
fn log_fork_started(pid: u32, diskless: bool, on_channel: &[String], out: &mut Outbox) {
    let target = if diskless { "replicas sockets" } else { "disk" };
    out.log.write(Notice, format_args!("Starting BGSAVE for SYNC with target: {target}"));
    for name in on_channel {
        out.log.write(
            Notice,
            format_args!("Starting to deliver RDB and replication stream to replica: {name}"),
        );
    }
    let what = if diskless { "RDB transfer" } else { "saving" };
    out.log.write(Notice, format_args!("Background {what} started by pid {pid}"));
}

/// Logs the exit of that child, and the replicas that it served.
fn log_fork_done(fork: Fork, replicas: &[Replica], out: &mut Outbox) {
    let Fork { pid, diskless, .. } = fork;
    let replicas = replicas.iter().filter(|replica| replica.state == ReplicaState::Receiving);
    let names: Vec<String> = replicas.map(Replica::name).collect();
    if !diskless {
        let child = LogWriter::Child(pid);
        out.log.write_as(child, Notice, "DB saved on disk");
        log_fork_cow(&mut out.log, pid, "RDB");
        return out.log.write(Notice, "Background saving terminated with success");
    }
    log_fork_cow(&mut out.log, pid, "RDB");
    let count = names.len();
    out.log.write(
        Warning,
        format_args!("Diskless rdb transfer, done reading from pipe, {count} replicas still up."),
    );
    out.log.write(Notice, "Background RDB transfer terminated with success");
    for name in names {
        out.log.write(
                Notice,
                format_args!("Streamed RDB transfer with replica {name} succeeded (socket). Waiting for REPLCONF ACK from slave to enable streaming"),
            );
    }
}
