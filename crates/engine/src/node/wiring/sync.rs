//! Full synchronization: copies a master's dataset to its replica, and runs the periodic work on the replication link.
//!
//! In Redis: `replicationCron`, `readSyncBulkPayload`, `startBgsaveForReplication`. Spec: replication 3 and 4.

use crate::node::Node;
use crate::node::dataset::SavedSnapshot;
use crate::node::io::{ConnId, Outbox};
use crate::node::replication::{FromMaster, LoadMode, Replication};
use slotlab_common::model::stream::ClientData;
use slotlab_common::primitives::Time;
use slotlab_keyspace::Keyspace;

impl Node {
    /// Runs once a second, starting with the process's first cron tick.
    pub(in crate::node) fn replication_cron(&mut self, now: Time, out: &mut Outbox) {
        if self.in_replication(now, out, Replication::master_timed_out) {
            self.drop_master_link(now, out);
        }
        self.in_replication(now, out, Replication::replica_cron);
        // A manual failover waits for equal offsets, which a PING would move.
        let failing_over = self.cluster.in_manual_failover() && self.writes_are_paused(now);
        if self.replication.ping_is_due(&self.config) && !failing_over {
            self.append_control_command(now, "PING", out);
        }
        if self.in_replication(now, out, Replication::master_cron) {
            self.fork_for_replicas(now, out);
        }
    }

    /// Forks a child process that sends the current dataset to all replicas waiting for a full synchronization.
    pub(in crate::node) fn fork_for_replicas(&mut self, now: Time, out: &mut Outbox) {
        let (pid, keyspace) = (self.persistence.fork(), self.keyspace.clone());
        self.in_replication(now, out, |replication, cx| replication.begin_fork(pid, &keyspace, cx));
        self.persistence.time_children(now, true);
        self.clients.stats.rdb_saves += u64::from(!self.config.repl_diskless_sync);
    }

    pub(in crate::node) fn master_link_data(
        &mut self,
        now: Time,
        conn: ConnId,
        data: ClientData,
        out: &mut Outbox,
    ) {
        match self.in_replication(now, out, |replication, cx| replication.link_data(conn, data, cx))
        {
            None => {}
            Some(FromMaster::Commands(commands)) => {
                self.apply_master_stream(now, conn, &commands, out)
            }
            Some(FromMaster::Dataset(dataset)) => {
                let to_memory = self.loads_from_socket();
                self.in_replication(now, out, |replication, cx| {
                    replication.dataset_arrived(dataset, to_memory, cx)
                });
                self.advance_sync(now, out);
            }
        }
    }

    /// Closes the connection to the master and abandons any transfer on it.
    pub(in crate::node) fn drop_master_link(&mut self, now: Time, out: &mut Outbox) {
        if let Some(conn) = self.replication.master_conn() {
            out.close(conn);
            self.master_link_closed(now, out);
        }
    }

    /// Handles the loss of the link to the master. Redis notices it only after it has finished loading, so a load in
    /// progress is completed first.
    pub(in crate::node) fn master_link_closed(&mut self, now: Time, out: &mut Outbox) {
        self.take_dataset(now, out);
        self.in_replication(now, out, Replication::link_closed);
    }

    /// Whether a dataset is loaded directly from the socket, without an RDB file. In Redis: `useDisklessLoad`.
    fn loads_from_socket(&self) -> bool {
        let setting = self.config.get("repl-diskless-load");
        setting.as_deref() == Some("on-empty-db") && self.keyspace.is_empty()
    }

    /// Whether a dataset is still being read into memory. In Redis: `processEventsWhileBlocked`, which runs
    /// neither `serverCron` nor `clusterBeforeSleep`.
    pub(in crate::node) fn is_loading_from_master(&mut self, now: Time, out: &mut Outbox) -> bool {
        if self.replication.is_loading() {
            self.advance_sync(now, out);
        }
        self.replication.is_loading()
    }

    pub(super) fn advance_sync(&mut self, now: Time, out: &mut Outbox) {
        if let Some(file) = self.replication.unreadable_file(now, &self.config) {
            self.refuse_dataset(now, file, out);
        } else if self.in_replication(now, out, Replication::advance_transfer) {
            self.take_dataset(now, out);
        }
    }

    /// Rejects an unreadable RDB from the master. With disk-based loading it has already replaced `dump.rdb`.
    #[inline(never)]
    fn refuse_dataset(&mut self, now: Time, file: SavedSnapshot, out: &mut Outbox) {
        let format = file.format();
        let mode = if self.config.get("repl-diskless-load").as_deref() == Some("swapdb") {
            LoadMode::Swap
        } else if self.loads_from_socket() {
            LoadMode::Socket
        } else {
            self.persistence.replace_rdb(file);
            LoadMode::Disk
        };
        if self
            .in_replication(now, out, |replication, cx| replication.refuse_file(format, mode, cx))
        {
            self.replace_keyspace(now, Keyspace::default());
            self.clients.touch_all();
        }
    }

    /// Replaces this node's dataset with the one that is being loaded from the master, if any.
    fn take_dataset(&mut self, now: Time, out: &mut Outbox) {
        let Some((file, history)) = self.replication.loading_file() else { return };
        let snapshot = file.shared();
        // A dataset that is not in any file counts as an unsaved change.
        if self.loads_from_socket() {
            self.persistence.add_changes(1);
        } else {
            self.persistence.replace_rdb(file);
        }
        self.replace_keyspace(now, snapshot.keyspace.clone());
        self.persistence.count_loaded(self.keyspace.len() as u64, 0);
        self.clients.touch_all();
        self.in_replication(now, out, |replication, cx| replication.attach(&snapshot, history, cx));
        if self.config.appendonly {
            self.in_persistence(now, out, |persistence, cx| persistence.restart_aof(cx));
        }
        self.in_replication(now, out, Replication::confirm_sync);
    }
}
