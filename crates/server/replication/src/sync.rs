//! A full resynchronisation on the replica's side: wait, receive, load.
//!
//! How long a dataset travels and loads is not Redis's to say; here both take a millisecond for each
//! 100 kB, so that the datasets of a classroom arrive at once and large ones show their states.
//! In Redis: `readSyncBulkPayload`, `replicationAttachToNewMaster`. Spec: replication 4.
//! Absent: the temporary file (`repl-diskless-load disabled`): the old data stay until all is there,
//! but a process killed while loading has no partial file; a dataset beside the old one (`swapdb`).

use super::backlog::Backlog;
use super::link::{HandshakeStep, MasterLink, Transfer, Upstream};
use super::log::DISCARDED;
use super::{Replication, SyncTurn};
use crate::hall::dataset::{
    History, Snapshot, tell_of_keys, tell_of_rdb, travel_time, used_memory,
};
use crate::hall::io::{ConnId, Outbox};
use crate::hall::log::Level::Notice;
use crate::shapes::Fact;
use crate::shapes::stream::Dataset;
use crate::words::{ReplId, Time};
use std::sync::Arc;

impl Replication {
    /// Whether the server is sending, receiving or loading the dataset of a full resynchronization.
    pub fn moves_a_dataset(&self) -> bool {
        self.fork.is_some()
            || matches!(self.upstream, Some(Upstream { link: MasterLink::Transfer { .. }, .. }))
    }

    /// A dataset travels and loads as long as it takes, whatever a clock says.
    #[doc(hidden)]
    pub fn move_work(&mut self, moved: impl Fn(Time) -> Time) {
        if let Some(Upstream { link: MasterLink::Transfer { transfer, .. }, .. }) =
            &mut self.upstream
        {
            match transfer {
                Transfer::Receiving { until, .. } | Transfer::Loading { until, .. } => {
                    *until = moved(*until);
                }
                Transfer::Announced { .. } => {}
            }
        }
    }

    /// `+FULLRESYNC`: what this node followed so far cannot be resumed any more.
    pub(super) fn transfer_announced(
        &mut self,
        conn: ConnId,
        id: ReplId,
        offset: u64,
        turn: &mut SyncTurn<'_>,
    ) {
        let Some(up) = &mut self.upstream else { return };
        if let MasterLink::Handshake { asked: HandshakeStep::Psync, .. } = up.link {
            let cached = std::mem::replace(&mut up.resumable, false);
            turn.out.log.write(Notice, format_args!("Full resync from master: {id}:{offset}"));
            let transfer = Transfer::Announced { id, offset, cached };
            up.link = MasterLink::Transfer { conn, heard: turn.now, transfer };
        }
    }

    /// The master's dataset is here, whole. It counts only if it was announced.
    #[doc(hidden)]
    pub fn dataset_arrived(&mut self, dataset: Dataset, to_memory: bool, turn: &mut SyncTurn<'_>) {
        let Some(Upstream { link: MasterLink::Transfer { transfer, .. }, .. }) = &mut self.upstream
        else {
            return;
        };
        if let Transfer::Announced { id, offset, cached } = *transfer {
            let Some(snapshot) = Snapshot::from_dataset(dataset) else { return };
            let until = turn.now + travel_time(&snapshot.keyspace);
            self.stats.input_bytes += snapshot.keyspace.approximate_bytes();
            tell_of_receiving(&snapshot, to_memory, cached, turn.out);
            *transfer = Transfer::Receiving { id, offset, snapshot, until };
        }
    }

    /// Goes on when the time has come. Says whether the dataset is loaded by now.
    #[doc(hidden)]
    pub fn advance_transfer(&mut self, turn: &mut SyncTurn<'_>) -> bool {
        let Some(Upstream { link: MasterLink::Transfer { transfer, .. }, .. }) = &mut self.upstream
        else {
            return false;
        };
        match transfer {
            Transfer::Receiving { id, offset, snapshot, until } if *until <= turn.now => {
                let (id, offset, snapshot) = (*id, *offset, snapshot.clone());
                let until = turn.now + travel_time(&snapshot.keyspace);
                *transfer = Transfer::Loading { id, offset, snapshot: snapshot.clone(), until };
                // The old dataset goes, and with it the own replicas, who followed it.
                self.drop_all_replicas(turn);
                tell_of_loading(turn.now, &snapshot, turn.out);
                until <= turn.now
            }
            Transfer::Loading { until, .. } => *until <= turn.now,
            Transfer::Announced { .. } | Transfer::Receiving { .. } => false,
        }
    }

    /// The master's snapshot and its replication position, while this replica is loading it.
    pub fn loading(&self) -> Option<(Arc<Snapshot>, History)> {
        let MasterLink::Transfer { transfer, .. } = &self.upstream.as_ref()?.link else {
            return None;
        };
        let Transfer::Loading { id, offset, snapshot, .. } = transfer else { return None };
        Some((snapshot.clone(), History { id: *id, offset: *offset, former: None }))
    }

    /// The dataset is the own one now, and the stream is followed from there.
    #[doc(hidden)]
    pub fn attach(&mut self, snapshot: &Snapshot, history: History, turn: &mut SyncTurn<'_>) {
        self.history = history;
        self.backlog = Some(Backlog::begin(history.offset));
        let Some(up) = &mut self.upstream else { return };
        let Some(conn) = up.link.conn() else { return };
        up.link = MasterLink::Connected { conn, heard: turn.now };
        up.resumable = true;
        up.down_since = None;
        self.up_since = Some(turn.now);
        self.stats.link_up(turn.now);
        tell_of_loaded(snapshot, turn.out);
    }

    /// Tells the master so, who begins to send its stream.
    #[doc(hidden)]
    pub fn confirm_sync(&mut self, turn: &mut SyncTurn<'_>) {
        let History { id, offset, .. } = self.history;
        self.acknowledge(turn.out);
        turn.out.note(Fact::SyncDone {
            master: turn.beside.master,
            replid: id,
            offset,
            full: true,
        });
    }
}

/// The dataset comes in.
fn tell_of_receiving(snapshot: &Snapshot, to_memory: bool, cached: bool, out: &mut Outbox) {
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

/// All is there and is read.
fn tell_of_loading(now: Time, snapshot: &Snapshot, out: &mut Outbox) {
    out.log.write(Notice, "MASTER <-> REPLICA sync: Flushing old data");
    out.log.write(Notice, "MASTER <-> REPLICA sync: Loading DB in memory");
    let used = used_memory(snapshot.keyspace.approximate_bytes());
    tell_of_rdb(&mut out.log, now, snapshot.made, used);
}

/// It was read, and the stream is followed.
fn tell_of_loaded(snapshot: &Snapshot, out: &mut Outbox) {
    tell_of_keys(&mut out.log, snapshot.keyspace.len() as u64, 0);
    out.log.write(Notice, "MASTER <-> REPLICA sync: Finished with success");
}
