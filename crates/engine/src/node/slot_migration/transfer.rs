//! Steps that Redis's and Valkey's atomic slot migration share: connecting, snapshotting keys, and taking over slots.

use super::job::{MigrationJob, send_commands};
use crate::node::Node;
use crate::node::cluster::PeerIx;
use crate::node::io::{ConnId, Outbox, Port};
use crate::node::journal::JournalEvent;
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Millis, NodeId, SlotSet, Time};
use slotlab_keyspace::dump::dump;
use std::sync::Arc;

impl Node {
    /// Opens a connection to the other node of a job; None if its address is not known.
    pub(super) fn connect_job(&self, job: &MigrationJob, out: &mut Outbox) -> Option<ConnId> {
        let address = self.cluster.peer(self.cluster.find(&job.peer())?).client_addr()?;
        Some(out.connect(address, Port::Client))
    }

    /// Closes a job's connections, drops its buffered data, and ends its write pause.
    pub(super) fn release_job(&mut self, job: &mut MigrationJob, now: Time, out: &mut Outbox) {
        for conn in [job.conn.take(), job.rdb_conn.take()].into_iter().flatten() {
            out.close(conn);
            self.clients.closed(conn);
        }
        (job.snapshot, job.stream, job.snapshot_ends) = (Arc::default(), Vec::new(), None);
        if let Some(since) = job.paused_since.take() {
            job.paused_ms = now.micros_since(since) / 1000;
        }
    }

    /// Forks the child process that snapshots the slots' keys, and returns its process ID.
    pub(super) fn begin_snapshot(&mut self, job: &mut MigrationJob, now: Time) -> u32 {
        let keys = job.slots.iter().flat_map(|slot| self.keyspace.slot_keys(slot));
        let restore = |key: &Bytes| {
            let entry = self.keyspace.get(key)?;
            let deadline = entry.expires.unwrap_or(0).to_string().into();
            Some(Argv::new([
                "RESTORE".into(),
                key.clone(),
                deadline,
                dump(&entry.value),
                "REPLACE".into(),
                "ABSTTL".into(),
            ]))
        };
        job.snapshot = Arc::new(keys.filter_map(restore).collect());
        job.keys = job.snapshot.len();
        // As fast as a full synchronization, unless `rdb-key-save-delay` slows it down.
        let bytes: u64 = job.snapshot.iter().map(Argv::encoded_len).sum();
        let delay_us = self.config.number("rdb-key-save-delay").map_or(0, |us| us.max(0) as u64);
        job.snapshot_ends =
            Some((now + Millis(bytes / 100_000)).plus_micros(delay_us * job.keys as u64));
        self.persistence.fork()
    }

    pub(super) fn count_keys(&self, slots: &SlotSet) -> usize {
        slots.iter().map(|slot| self.keyspace.count_in_slot(slot)).sum()
    }

    /// The node that owns all of these slots, if there is one.
    pub(super) fn sole_owner(&self, slots: &SlotSet) -> Option<PeerIx> {
        let owner = self.cluster.owner(slots.iter().next()?)?;
        slots.without(self.cluster.peer(owner).slots()).is_empty().then_some(owner)
    }

    pub(super) fn is_owned_by(&self, slots: &SlotSet, id: NodeId) -> bool {
        self.sole_owner(slots).is_some_and(|owner| self.cluster.peer(owner).id() == id)
    }

    pub(super) fn has_open_slots(&self) -> bool {
        self.cluster.all_migrating().chain(self.cluster.all_importing()).next().is_some()
    }

    /// The target stores what it has received, passes it on to its replicas, and claims the slots.
    pub(super) fn take_over(&mut self, job: &mut MigrationJob, now: Time, out: &mut Outbox) {
        let (snapshot, stream) =
            (std::mem::take(&mut job.snapshot), std::mem::take(&mut job.stream));
        let stale = job.slots.iter().flat_map(|slot| self.keyspace.slot_keys(slot));
        let stale: Vec<Argv> = stale.map(|key| Argv::new(["DEL".into(), key.clone()])).collect();
        let id = self.new_write_id();
        for mut command in stale.into_iter().chain(snapshot.iter().cloned()).chain(stream) {
            command.set_write_id(id);
            self.apply_from_master(now, &command, out);
            self.propagate(now, &command, out);
        }
        if let Some(id) = id {
            self.journal.push(JournalEvent::SlotsImported { slots: (*job.slots).clone(), id });
        }
        job.keys = self.count_keys(&job.slots);
        self.in_cluster(now, out, |cluster, cx| cluster.take_over_slots(&job.slots, cx));
    }
}

impl MigrationJob {
    /// Sends the snapshot and the writes since, if the child process has finished. Returns whether it had.
    pub(super) fn finish_snapshot(&mut self, node: &mut Node, now: Time, out: &mut Outbox) -> bool {
        let Some(conn) = self.conn.filter(|_| self.snapshot_ends.is_some_and(|end| end <= now))
        else {
            return false;
        };
        let commands = self.snapshot.iter().chain(&self.stream);
        node.clients.stats.slot_export_bytes += commands.map(Argv::encoded_len).sum::<u64>();
        let channel = self.rdb_conn.unwrap_or(conn);
        send_commands(channel, Arc::unwrap_or_clone(std::mem::take(&mut self.snapshot)), out);
        self.send_on(Some(channel), now, "SNAPSHOT-EOF", out);
        send_commands(conn, std::mem::take(&mut self.stream), out);
        self.snapshot_ends = None;
        true
    }
}
