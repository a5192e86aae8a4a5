//! Executes a command: runs its handler, propagates its changes, and notifies monitors and other clients.
//!
//! Invariants: the changes of a command, transaction or script are propagated to the replicas before the client gets
//! its reply. More than one write is wrapped in `MULTI` and `EXEC`. In Redis: `call`, `propagatePendingCommands`
//! (server.c).

use super::index::look_up;
use super::monitor::{MonitorSource, monitor_line};
use super::tracking::remember_keys;
use super::{Call, Command, Outcome, help};
use crate::node::Node;
use crate::node::clients::{Client, Clients, CommandStatus};
use crate::node::io::{ConnId, Outbox};
use crate::node::journal::JournalEvent;
use bytes::Bytes;
use slotlab_common::model::config::AclUser;
use slotlab_common::primitives::{Argv, Reply, Time};
use slotlab_keyspace::db::{Effects, ExpiredKeyPolicy};
use slotlab_keyspace::row::Handler;
use slotlab_keyspace::{CommandResult, Db};

/// Hard limit on the length of a string, in bytes, whatever `proto-max-bulk-len` is. The host could not hold longer
/// ones.
const MAX_STRING_LEN: u64 = 512 << 20;

impl Node {
    /// Runs a command that passed all checks, propagates its writes, then replies.
    pub(super) fn run_for_client(
        &mut self,
        now: Time,
        conn: ConnId,
        command: &'static Command,
        argv: Argv,
        out: &mut Outbox,
    ) {
        let mut call = Call {
            now,
            conn,
            argv,
            command,
            may_block: true,
            monitor_source: MonitorSource::ByClient,
            out,
        };
        self.clients.tracked_keys.current = Some(conn);
        self.clients.limit_tracked_keys(self.config.tracking_table_max_keys, &mut self.rng);
        let result = self.run_deferring_monitor(&mut call);
        // `MIGRATE` suspends the transaction that contains it, which is finished later.
        if !self.clients.is_in_transaction() {
            self.after_run(now, conn, result, out);
        }
    }

    /// Propagates, replies and notifies after a command, transaction or script. `line` is the output for `MONITOR`
    /// clients.
    pub(super) fn after_run(
        &mut self,
        now: Time,
        conn: ConnId,
        (outcome, line): (Outcome, Option<Reply>),
        out: &mut Outbox,
    ) {
        self.propagate_write(now, conn, out);
        self.in_clients(now, out, Clients::send_invalidations);
        let offset = self.replication.offset();
        if let Some(client) = self.clients.get_mut(conn) {
            client.write_offset = offset;
        }
        match outcome {
            Outcome::Reply(reply) => self.reply(now, conn, reply, out),
            Outcome::Silent | Outcome::Blocked => {}
        }
        self.in_clients(now, out, |clients, cx| clients.send_exec_reply(conn, cx));
        let is_finished = self.clients.get(conn).is_some_and(Client::is_done);
        if is_finished {
            self.disconnect(now, conn, out);
        }
        // A monitoring client gets its reply before the `MONITOR` line for its own command.
        self.in_clients(now, out, |clients, cx| {
            clients.feed_monitors(line, cx);
            clients.send_deferred_messages(conn, cx);
        });
        self.serve_ready_keys(now, out);
        self.in_clients(now, out, |clients, cx| {
            clients.send_invalidations(cx);
            clients.send_deferred_messages(conn, cx);
        });
        self.clients.tracked_keys.current = None;
    }

    /// Runs a command's handler and shows the command to `MONITOR` clients. Its writes are collected in
    /// `clients.effects`.
    pub(super) fn run(&mut self, call: &mut Call<'_>) -> Outcome {
        let (outcome, line) = self.run_deferring_monitor(call);
        self.in_clients(call.now, call.out, |clients, cx| clients.feed_monitors(line, cx));
        outcome
    }

    /// Runs a command's handler and updates the statistics. Returns the `MONITOR` line instead of sending it.
    pub(super) fn run_deferring_monitor(
        &mut self,
        call: &mut Call<'_>,
    ) -> (Outcome, Option<Reply>) {
        let line = monitor_line(&self.clients, call);
        let effects_before = call.out.effects.len();
        let errors_before = self.clients.stats.error_replies;
        let outcome = self.handle(call);
        self.slowlog.record(call, &outcome, effects_before, &self.clients, &self.config);
        // `MIGRATE` blocks the process, and is shown and counted only when it finishes.
        if outcome == Outcome::Blocked && self.migrations.is_running() {
            return (outcome, None);
        }
        // Counting happens after the handler, so `INFO` includes neither itself nor the enclosing `EXEC`.
        if outcome != Outcome::Blocked || !self.profile.rules().counts_blocked_at_end {
            self.clients.stats.count_call(call.command.name, outcome.status());
        }
        if errors_before < self.clients.stats.error_replies && call.command.name != "exec" {
            // `CLIENT UNBLOCK` sent an error to another client. A real server counts that as a failure of this command.
            self.clients.stats.count_failed(call.command.name);
        }
        remember_keys(self, call);
        (outcome, line)
    }

    /// Runs a command's handler without updating the command statistics.
    pub(super) fn handle(&mut self, call: &mut Call<'_>) -> Outcome {
        let outcome = match call.command.handler {
            Handler::Server(handler) => handler(self, call),
            Handler::Data(handler) => self.with_db(call, handler),
            Handler::Help => help::text(self.profile, call).into(),
            Handler::Container => Outcome::Silent,
        };
        self.in_clients(call.now, call.out, Clients::publish_events);
        outcome
    }

    /// Runs a data command's handler on the keyspace. Its writes are collected in `clients.effects`.
    fn with_db(
        &mut self,
        call: &Call<'_>,
        handler: fn(&mut Db<'_>, &Argv) -> CommandResult,
    ) -> Outcome {
        let expiry_policy = self.expired_key_policy(call.now);
        let in_cluster = self.config.cluster_enabled;
        let user = || self.users.get(&self.clients.get(call.conn)?.user);
        let may_read_all_keys =
            !self.users.are_restricted() || user().is_none_or(AclUser::may_read_all_keys);
        let mut db =
            Db::new(&mut self.keyspace, call.now, &mut self.rng, expiry_policy, in_cluster);
        db.counts_lookups = call.command.reads_values();
        db.enabled_events = self.config.notify_keyspace_events;
        db.max_string_len = self.config.max_bulk_len.min(MAX_STRING_LEN);
        db.in_script = call.monitor_source == MonitorSource::ByScript;
        db.may_read_all_keys = may_read_all_keys;
        db.reads_any_rdb_version = self.config.reads_any_rdb_version();
        db.rules = self.profile.rules();
        let mut answer = handler(&mut db, &call.argv);
        let wait = db.wait.take().filter(|_| call.may_block);
        let effects = db.finish(&call.argv);
        let no_touch = self.memory.is_some()
            && call.command.name != "touch"
            && self.clients.get(call.conn).is_some_and(|it| it.details.no_touch);
        let touched_keys =
            if no_touch { slotlab_keyspace::KeyPositions::None } else { call.command.keys };
        self.track_command(call.now, (call.command.name, touched_keys), &call.argv, &mut answer);
        // A real server runs a script as a separate client.
        let writer = (call.monitor_source != MonitorSource::ByScript).then_some(call.conn);
        self.note_effects(effects, writer);
        let Some(wait) = wait else { return answer.into() };
        self.clients.wait_for_keys(call.conn, wait);
        Outcome::Blocked
    }

    /// Accesses the keyspace outside of a command. Resulting writes are collected in `clients.effects`.
    pub(super) fn with_keyspace<T>(
        &mut self,
        now: Time,
        operation: impl FnOnce(&mut Db<'_>) -> T,
    ) -> T {
        let expiry_policy = self.expired_key_policy(now);
        let in_cluster = self.config.cluster_enabled;
        let mut db = Db::new(&mut self.keyspace, now, &mut self.rng, expiry_policy, in_cluster);
        db.prevent_propagation();
        db.enabled_events = self.config.notify_keyspace_events;
        let result = operation(&mut db);
        let effects = db.finish(&Argv::new([Bytes::new()]));
        self.note_effects(effects, None);
        result
    }

    /// Counts the changes for persistence, and records them for client notifications. `by` is the client that made
    /// them.
    pub(super) fn note_effects(&mut self, effects: Effects, by: Option<ConnId>) {
        self.persistence.add_changes(effects.changes);
        self.clients.note_effects(effects, by);
    }

    /// Hands the effective writes over to replication.
    pub(super) fn propagate_effects(&mut self, now: Time, out: &mut Outbox) {
        self.in_clients(now, out, Clients::publish_events);
        let effects = std::mem::take(&mut self.clients.effects);
        self.propagate_all(now, &effects, out);
    }

    /// Propagates the effects of a client's request as one write with a new write ID, and records it in the journal.
    pub(super) fn propagate_write(&mut self, now: Time, conn: ConnId, out: &mut Outbox) {
        self.in_clients(now, out, Clients::publish_events);
        let mut commands = std::mem::take(&mut self.clients.effects);
        let id = if commands.is_empty() { None } else { self.new_write_id() };
        commands.iter_mut().for_each(|command| command.set_write_id(id));
        self.propagate_all(now, &commands, out);
        if let Some(id) = id {
            self.journal.push(JournalEvent::Applied { conn, id, commands });
        }
    }

    /// How expired keys are treated: hidden on a replica or while writes are paused, otherwise deleted.
    pub(in crate::node) fn expired_key_policy(&self, now: Time) -> ExpiredKeyPolicy {
        let may_not_delete = self.replication.master().is_some() || self.writes_are_paused(now);
        if may_not_delete { ExpiredKeyPolicy::Hide } else { ExpiredKeyPolicy::Delete }
    }

    /// Executes a command from the master's stream or the append-only file. It skips the request checks, expires no
    /// keys, sends no reply and propagates nothing, because the stream is forwarded unchanged.
    pub(in crate::node) fn apply_from_master(&mut self, now: Time, argv: &Argv, out: &mut Outbox) {
        let Ok(command) = look_up(self.profile, argv) else { return };
        let Handler::Data(handler) = command.handler else { return };
        self.enforce_maxmemory(now, out);
        let changes = self.key_changes().take();
        let mut db = Db::new(&mut self.keyspace, now, &mut self.rng, ExpiredKeyPolicy::Keep, true);
        db.counts_lookups = command.reads_values();
        db.enabled_events = self.config.notify_keyspace_events;
        db.rules = self.profile.rules();
        let mut answer = handler(&mut db, argv);
        let effects = db.finish(argv);
        *self.key_changes() = changes;
        self.track_command(now, (command.name, command.keys), argv, &mut answer);
        self.note_effects(effects, None);
        self.in_clients(now, out, Clients::publish_events);
        self.clients.effects.clear();
        // On a replica, clients can block only to read (`XREAD`), never to pop.
        self.serve_ready_keys(now, out);
    }

    /// Counts a command from the master's stream in `INFO`, as if a client had sent it.
    pub(in crate::node) fn count_from_master(&mut self, argv: &Argv) {
        if let Ok(command) = look_up(self.profile, argv) {
            self.clients.stats.count_call(command.name, CommandStatus::Done);
        }
    }
}
