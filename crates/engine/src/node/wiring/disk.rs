//! Connects persistence to the other subsystems: loading at startup, periodic saving, and the files left after a crash.
//!
//! In Redis: `main`, `serverCron` (server.c). Spec: replication 9, bus 9.

use crate::node::Node;
use crate::node::cluster::Cluster;
use crate::node::io::Outbox;
use crate::node::log::Level::Notice;
use crate::node::persistence::{Disk, InMemory, Persistence, READY};
use crate::node::replication::Replication;
use slotlab_common::model::ServerEvent;
use slotlab_common::model::server_event::Role;
use slotlab_common::primitives::Time;

impl Node {
    /// The files that would remain if the process were killed now. Pass them to [`Node::boot`] to
    /// restart it.
    pub fn disk(&self) -> Disk {
        let memory = InMemory { keys: &self.keyspace, history: self.replication.history() };
        Disk {
            nodes_conf: self.cluster.saved_conf(),
            ..self.persistence.disk(&self.config, memory)
        }
    }

    /// Reads the dataset at start.
    pub(in crate::node) fn load(&mut self, now: Time, disk: &Disk, out: &mut Outbox) {
        let is_replica = self.cluster.is_replica();
        let restored =
            self.in_persistence(now, out, |persistence, cx| persistence.load(disk, is_replica, cx));
        self.replace_keyspace(now, restored.keyspace);
        if let Some(history) = restored.history {
            self.replication.restore(history, is_replica);
        }
        if !is_replica && !self.keyspace.is_empty() {
            self.in_cluster(now, out, Cluster::verify_config_with_data);
        }
        out.record_event(ServerEvent::Started {
            role: if is_replica { Role::Replica } else { Role::Master },
        });
        if !self.persistence.is_starting(now) {
            out.log.write(Notice, READY);
        }
        if self.users.is_open() {
            out.log.warn_of_open_access(&self.config);
        }
    }

    /// Runs on each `serverCron`: advances loading, full synchronization and shutdown, and takes snapshots that are
    /// due.
    #[inline]
    pub(in crate::node) fn persistence_cron(&mut self, now: Time, out: &mut Outbox) {
        self.persistence.finish_loading(out);
        if self.replication.is_full_syncing() {
            self.advance_sync(now, out);
            self.in_replication(now, out, Replication::end_fork);
        }
        self.advance_shutdown(now, out);
        let saved = self.in_persistence(now, out, Persistence::cron);
        self.clients.stats.rdb_saves += u64::from(saved);
        self.persistence.time_children(now, self.replication.has_fork());
    }
}
