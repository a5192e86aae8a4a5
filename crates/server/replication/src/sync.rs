//! The replica's side of a full resynchronization: waits for the master's snapshot, receives it and loads it.
//!
//! Transfer and loading each take one simulated millisecond per 100 kB, so small datasets arrive at once and large ones
//! make the intermediate states visible.
//! In Redis: `readSyncBulkPayload`, `replicationAttachToNewMaster`. Spec: replication 4.
//! Not simulated: the temporary file of `repl-diskless-load disabled` (the old data stays until the transfer ends, but
//! a process killed while loading leaves no partial file), and the second dataset of `swapdb`.

use super::backlog::Backlog;
use super::link::{ConnectReason, HandshakeStep, MasterLink, Transfer, Upstream};
use super::log::DISCARDED;
use super::{Replication, SyncContext};
use slotlab_common::model::profile::RdbFormat;
use slotlab_common::model::stream::Dataset;
use slotlab_common::model::{Config, ServerEvent};
use slotlab_common::primitives::{Millis, ReplId, Time};
use slotlab_context::dataset::{
    History, SavedSnapshot, Snapshot, log_keys_loaded, log_rdb_header, log_rdb_refusal,
    transfer_time, used_memory,
};
use slotlab_context::io::{ConnId, Outbox};
use slotlab_context::log::Level::{Notice, Warning};
use std::sync::Arc;

/// The least time for a transfer that ends in a refusal. Real replicas retry about ten times a second.
const REFUSED_TRANSFER: Millis = Millis(100);

/// Where a replica reads a snapshot from, as `repl-diskless-load` decides.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum LoadMode {
    /// From a file, which replaces its `dump.rdb`.
    Disk,
    /// From the socket.
    Socket,
    /// From the socket, while it keeps its old data.
    Swap,
}

impl Replication {
    /// Whether the server is sending, receiving or loading the dataset of a full resynchronization.
    pub fn is_full_syncing(&self) -> bool {
        self.fork.is_some()
            || matches!(self.upstream, Some(Upstream { link: MasterLink::Transfer { .. }, .. }))
    }

    /// Shifts the end of a transfer or load when the clock is set, so that it still takes the same time.
    pub fn shift_deadlines(&mut self, shift: impl Fn(Time) -> Time) {
        if let Some(Upstream { link: MasterLink::Transfer { transfer, .. }, .. }) =
            &mut self.upstream
        {
            match transfer {
                Transfer::Receiving { until, .. } | Transfer::Loading { until, .. } => {
                    *until = shift(*until);
                }
                Transfer::Announced { .. } => {}
            }
        }
    }

    /// Handles `+FULLRESYNC`: discards the cached master and waits for the snapshot.
    pub(super) fn transfer_announced(
        &mut self,
        conn: ConnId,
        id: ReplId,
        offset: u64,
        cx: &mut SyncContext<'_>,
    ) {
        let Some(up) = &mut self.upstream else { return };
        if let MasterLink::Handshake { step: HandshakeStep::Psync, .. } = up.link {
            let cached = std::mem::replace(&mut up.resumable, false);
            cx.out.log.write(Notice, format_args!("Full resync from master: {id}:{offset}"));
            let transfer = Transfer::Announced { id, offset, cached };
            up.link = MasterLink::Transfer { conn, last_received: cx.now, transfer };
        }
    }

    /// Starts the simulated transfer of the master's snapshot. Ignored unless `+FULLRESYNC` came first.
    pub fn dataset_arrived(&mut self, dataset: Dataset, to_memory: bool, cx: &mut SyncContext<'_>) {
        let Some(Upstream { link: MasterLink::Transfer { transfer, .. }, .. }) = &mut self.upstream
        else {
            return;
        };
        if let Transfer::Announced { id, offset, cached } = *transfer {
            let Some(file) = SavedSnapshot::from_dataset(dataset) else { return };
            let format = RdbFormat::of_sync(file.format().writer, cx.config.profile());
            let (snapshot, file) = (file.shared(), file.with_format(format));
            let min_time =
                if format.is_readable_by(cx.config) { Millis(0) } else { REFUSED_TRANSFER };
            let until = cx.now + transfer_time(&snapshot.keyspace).max(min_time);
            self.stats.input_bytes += snapshot.keyspace.approximate_bytes();
            log_receiving(&snapshot, to_memory, cached, cx.out);
            *transfer = Transfer::Receiving { id, offset, file, until };
        }
    }

    /// The snapshot that has arrived, if this version cannot load it.
    pub fn unreadable_file(&self, now: Time, config: &Config) -> Option<SavedSnapshot> {
        match &self.upstream.as_ref()?.link {
            MasterLink::Transfer { transfer: Transfer::Receiving { file, until, .. }, .. }
                if *until <= now && !file.format().is_readable_by(config) =>
            {
                Some(file.clone())
            }
            _ => None,
        }
    }

    /// Gives up on an unreadable snapshot and connects again. Returns whether the old data is flushed.
    pub fn refuse_file(
        &mut self,
        format: RdbFormat,
        mode: LoadMode,
        cx: &mut SyncContext<'_>,
    ) -> bool {
        let flushes =
            mode != LoadMode::Swap && !cx.config.profile().rules().checks_rdb_before_flush;
        if flushes {
            // The data is flushed, so no replica may resume from the old replication ID.
            self.drop_all_replicas(cx);
            self.history.renew(cx.rng);
            self.backlog = None;
            cx.out.log.write(Notice, "MASTER <-> REPLICA sync: Flushing old data");
        }
        log_refusal(format, mode, cx.out);
        if let Some(conn) = self.master_conn() {
            cx.out.close(conn);
        }
        self.connect_to_master(ConnectReason::AfterFailure, cx);
        flushes
    }

    /// Moves from receiving to loading when the transfer time is over. Returns whether loading has finished.
    pub fn advance_transfer(&mut self, cx: &mut SyncContext<'_>) -> bool {
        let Some(Upstream { link: MasterLink::Transfer { transfer, .. }, .. }) = &mut self.upstream
        else {
            return false;
        };
        match transfer {
            Transfer::Receiving { id, offset, file, until } if *until <= cx.now => {
                let (id, offset, file) = (*id, *offset, file.clone());
                let until = cx.now + transfer_time(&file.snapshot().keyspace);
                *transfer = Transfer::Loading { id, offset, file: file.clone(), until };
                // The old dataset is discarded, so this node's own replicas must resynchronize.
                self.drop_all_replicas(cx);
                log_loading(cx.now, &file, cx.out);
                until <= cx.now
            }
            Transfer::Loading { until, .. } => *until <= cx.now,
            Transfer::Announced { .. } | Transfer::Receiving { .. } => false,
        }
    }

    /// The master's snapshot and its replication position, while this replica is loading it.
    pub fn loading(&self) -> Option<(Arc<Snapshot>, History)> {
        self.loading_file().map(|(file, history)| (file.shared(), history))
    }

    /// Like [`Replication::loading`], with the snapshot's format.
    pub fn loading_file(&self) -> Option<(SavedSnapshot, History)> {
        let MasterLink::Transfer { transfer, .. } = &self.upstream.as_ref()?.link else {
            return None;
        };
        let Transfer::Loading { id, offset, file, .. } = transfer else { return None };
        Some((file.clone(), History { id: *id, offset: *offset, previous: None }))
    }

    /// Completes a full resynchronization: adopts the master's replication ID and offset, and marks the link as up.
    pub fn attach(&mut self, snapshot: &Snapshot, history: History, cx: &mut SyncContext<'_>) {
        self.history = history;
        self.backlog = Some(Backlog::begin(history.offset));
        let Some(up) = &mut self.upstream else { return };
        let Some(conn) = up.link.conn() else { return };
        up.link = MasterLink::Connected { conn, last_received: cx.now };
        up.resumable = true;
        up.down_since = None;
        self.up_since = Some(cx.now);
        self.stats.link_up(cx.now);
        log_loaded(snapshot, cx.out);
    }

    /// Sends the first ACK after loading, which makes the master start the command stream.
    pub fn confirm_sync(&mut self, cx: &mut SyncContext<'_>) {
        let History { id, offset, .. } = self.history;
        self.acknowledge(cx.out);
        cx.out.record_event(ServerEvent::SyncDone {
            master: cx.others.master,
            replid: id,
            offset,
            full: true,
        });
    }
}

/// Logs that the snapshot is being received.
fn log_receiving(snapshot: &Snapshot, to_memory: bool, cached: bool, out: &mut Outbox) {
    let form = if snapshot.from_file {
        format!("{} bytes from master", snapshot.rdb().len())
    } else {
        "streamed RDB from master with EOF".into()
    };
    let to = if to_memory { "parser" } else { "disk" };
    out.log.write(Notice, format_args!("MASTER <-> REPLICA sync: receiving {form} to {to}"));
    if cached {
        out.log.write(Notice, DISCARDED);
    }
}

/// Logs that the old data is flushed and the snapshot is being loaded.
fn log_loading(now: Time, file: &SavedSnapshot, out: &mut Outbox) {
    let snapshot = file.snapshot();
    out.log.write(Notice, "MASTER <-> REPLICA sync: Flushing old data");
    out.log.write(Notice, "MASTER <-> REPLICA sync: Loading DB in memory");
    let used = used_memory(snapshot.keyspace.approximate_bytes());
    log_rdb_header(&mut out.log, file.format(), now, snapshot.created_at, used);
}

fn log_refusal(format: RdbFormat, mode: LoadMode, out: &mut Outbox) {
    let log = &mut out.log;
    let checks_first = log.profile().rules().checks_rdb_before_flush;
    // Written verbatim, because the version's text catalog would add the lines of a successful check.
    let master = if checks_first { "PRIMARY" } else { "MASTER" };
    log.write_verbatim(Notice, format_args!("{master} <-> REPLICA sync: Loading DB in memory"));
    log_rdb_refusal(log, format, false);
    let (source, outcome) = match mode {
        LoadMode::Disk => ("disk", "Skipping flush, no new data was loaded."),
        LoadMode::Socket => ("socket", "RDB version or signature incompatible, old data preserved"),
        LoadMode::Swap => ("socket", "Discarding temporary DB in background"),
    };
    let failed = "Failed trying to load the MASTER synchronization DB";
    log.write(Warning, format_args!("{failed} from {source}: Invalid argument"));
    if checks_first {
        log.write_verbatim(Notice, format_args!("{master} <-> REPLICA sync: {outcome}"));
        log.write_verbatim(Warning, "Failed to load RDB");
    }
}

/// Logs that the snapshot was loaded.
fn log_loaded(snapshot: &Snapshot, out: &mut Outbox) {
    log_keys_loaded(&mut out.log, snapshot.keyspace.len() as u64, 0);
    out.log.write(Notice, "MASTER <-> REPLICA sync: Finished with success");
}
