//! Propagates writes: a master appends them to the AOF and the replication stream, and a replica applies the stream to
//! its keys.
//!
//! In Redis: `propagateNow` (server.c), `replicationFeedSlaves`, `replicationFeedStreamFromMasterStream`.
//! Spec: replication 2 and 5.

use crate::node::Node;
use crate::node::io::{ConnId, Outbox};
use crate::node::replication::GETACK;
use slotlab_common::primitives::{Argv, Time};

impl Node {
    /// Appends an effective write to the stream and the append-only file.
    pub(in crate::node) fn propagate(&mut self, now: Time, command: &Argv, out: &mut Outbox) {
        self.persistence.record_propagated(command);
        self.waits.note_write();
        if self.slot_migrations.is_active {
            self.migrate_write(now, command, out);
        }
        if self.replication.master().is_some() {
            return;
        }
        if self.replication.take_select_needed() {
            self.append(now, Argv::from("SELECT 0"), out);
        }
        self.append(now, command.clone(), out);
    }

    /// Appends the effects of one transaction: bare if it is one command, else between MULTI and EXEC.
    pub(in crate::node) fn propagate_all(&mut self, now: Time, effects: &[Argv], out: &mut Outbox) {
        let needs_multi = 1 < effects.len();
        if needs_multi {
            self.propagate(now, &Argv::from("MULTI"), out);
        }
        effects.iter().for_each(|command| self.propagate(now, command, out));
        if needs_multi {
            self.propagate(now, &Argv::from("EXEC"), out);
        }
    }

    /// Appends a command that is not a write (`PING`, `REPLCONF GETACK`). It advances the offset, but needs no `SELECT`
    /// before it.
    pub(in crate::node) fn append_control_command(
        &mut self,
        now: Time,
        line: &str,
        out: &mut Outbox,
    ) {
        if self.replication.master().is_none() {
            self.append(now, Argv::from(line), out);
        }
    }

    /// Appends a command that only replicas execute.
    pub(in crate::node) fn append_to_stream(&mut self, now: Time, command: Argv, out: &mut Outbox) {
        self.append(now, command, out);
    }

    /// A replica applies what its master sent, and passes it on.
    pub(super) fn apply_master_stream(
        &mut self,
        now: Time,
        conn: ConnId,
        commands: &[Argv],
        out: &mut Outbox,
    ) {
        for command in commands {
            // A command may close the link that it arrived on (a role change). The remaining commands are then dropped.
            if self.replication.master_link().is_none_or(|(link, _)| link != conn) {
                return;
            }
            match command.name().as_str() {
                "replconf" => self.replication.acknowledge(out),
                "cluster" if command[1] == "SYNCSLOTS" => self.follow_import(now, command, out),
                "cluster" => self.follow_setslot(now, command, out),
                "ping" | "select" | "multi" | "exec" => {}
                _ => self.apply_from_master(now, command, out),
            }
            if let Some(id) = command.write_id() {
                self.keyspace.include_write(id);
            }
            self.count_from_master(command);
            self.show_command_of_master(now, command, out);
            self.replication.begin_backlog();
            self.append(now, command.clone(), out);
        }
    }

    /// Appends a command to the replication stream, and closes replicas that then exceed their output buffer limit.
    fn append(&mut self, now: Time, command: Argv, out: &mut Outbox) {
        for conn in self.replication.append(command, self.config.repl_backlog_size) {
            self.in_clients(now, out, |clients, cx| clients.check_output(conn, cx));
        }
    }

    pub(in crate::node) fn replication_before_sleep(&mut self, now: Time, out: &mut Outbox) {
        if self.replication.wants_acks() && !self.writes_are_paused(now) {
            self.replication.mark_getack_sent();
            self.append_control_command(now, GETACK, out);
        }
        self.replication.send_stream(self.config.repl_backlog_size, out);
    }
}
