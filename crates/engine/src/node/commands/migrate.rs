//! The `MIGRATE` command, which moves keys to another node.
//!
//! The source sends a `RESTORE` for each key and deletes the keys that the target acknowledges. Meanwhile the process
//! handles nothing else (see `Node::handle_input`), so an unresponsive target makes the source appear to have failed.
//!
//! In Redis: `migrateCommand` (cluster.c). Spec: commands 4.

use super::index::look_up;
use super::monitor::MonitorSource;
use super::table::node;
use super::{Call, Command, Outcome};
use crate::node::Node;
use crate::node::clients::{Blocked, Clients};
use crate::node::io::{ConnId, Outbox};
use crate::node::journal::JournalEvent;
use crate::node::migrate::{MigrateRequest, Migrated};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Millis, Reply, Time};
use slotlab_keyspace::arguments::{int, is_keyword, text};
use slotlab_keyspace::row::CommandFlags;
use slotlab_keyspace::{CommandError, Db, KeyPositions};
use std::net::{IpAddr, SocketAddr};

pub(super) const COMMANDS: &[Command] = &[node(
    "migrate",
    -6,
    CommandFlags::WRITE.or(CommandFlags::MOVABLE),
    KeyPositions::Migrate,
    migrate,
)];

/// The timeout in milliseconds if the request gives 0 or less.
const DEFAULT_TIMEOUT: i64 = 1000;

fn migrate(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let request = match parse(&call.argv) {
        Ok(request) => request,
        Err(error) => return error.into(),
    };
    let expiry_policy = node.expired_key_policy(call.now);
    let mut db = Db::new(&mut node.keyspace, call.now, &mut node.rng, expiry_policy, true);
    db.enabled_events = node.config.notify_keyspace_events;
    let keys: Vec<Bytes> = request.keys.iter().filter(|key| db.look_up(key)).cloned().collect();
    let effects = db.finish(&call.argv);
    node.note_effects(effects, Some(call.conn));
    if keys.is_empty() {
        return Reply::Simple("NOKEY".into()).into();
    }
    let target = text(&call.argv[1]).parse::<IpAddr>().ok();
    let port = int(&call.argv[2]).ok().and_then(|port| u16::try_from(port).ok());
    let (Some(ip), Some(port)) = (target, port) else {
        return CommandError::text("IOERR error or timeout connecting to the client").into();
    };
    if call.monitor_source == MonitorSource::ByScript {
        return CommandError::text("ERR MIGRATE inside a script is not simulated").into();
    }
    node.clients.block(call.conn, Blocked::Migration);
    let request = MigrateRequest { keys, ..request };
    let (requester, target) = ((call.conn, call.argv.clone()), SocketAddr::new(ip, port));
    node.in_migrations(call.now, call.out, |migrations, cx| {
        migrations.begin(requester, target, request, cx)
    });
    Outcome::Blocked
}

fn parse(argv: &[Bytes]) -> Result<MigrateRequest, CommandError> {
    let mut request = MigrateRequest {
        db: 0,
        copy: false,
        replace: false,
        auth: Vec::new(),
        keys: vec![argv[3].clone()],
        timeout: Millis(0),
    };
    let mut words = argv[6..].iter();
    while let Some(word) = words.next() {
        if is_keyword(word, "copy") {
            request.copy = true;
        } else if is_keyword(word, "replace") {
            request.replace = true;
        } else if is_keyword(word, "auth") {
            request.auth = vec![words.next().ok_or(CommandError::Syntax)?.clone()];
        } else if is_keyword(word, "auth2") {
            let user = words.next().ok_or(CommandError::Syntax)?.clone();
            request.auth = vec![user, words.next().ok_or(CommandError::Syntax)?.clone()];
        } else if is_keyword(word, "keys") {
            if !argv[3].is_empty() {
                return Err(CommandError::text(
                    "ERR When using MIGRATE KEYS option, the key argument must be set to the empty \
                     string",
                ));
            }
            request.keys = words.by_ref().cloned().collect();
        } else {
            return Err(CommandError::Syntax);
        }
    }
    let timeout = int(&argv[5])?;
    request.db = int(&argv[4])?;
    request.timeout = Millis(if timeout <= 0 { DEFAULT_TIMEOUT } else { timeout } as u64);
    Ok(request)
}

impl Node {
    fn delete_migrated(&mut self, now: Time, keys: &[Bytes], out: &mut Outbox) {
        if keys.is_empty() {
            return;
        }
        self.journal.push(JournalEvent::KeysMigrated { keys: keys.to_vec() });
        let changes = self.key_changes().take();
        for key in keys {
            self.keyspace.remove(key);
            self.clients.touch(key);
            if self.config.notify_keyspace_events.is_enabled_for("del") {
                self.clients.events.push(("del", key.clone()));
            }
        }
        *self.key_changes() = changes;
        self.in_clients(now, out, Clients::publish_events);
        let words = std::iter::once(Bytes::from("DEL")).chain(keys.iter().cloned());
        self.clients.effects.push(Argv::new(words));
        self.persistence.add_changes(keys.len() as u64);
        if !self.clients.is_in_transaction() {
            self.propagate_effects(now, out);
        }
    }

    /// Finishes `MIGRATE`: deletes the moved keys, replies to its client, and resumes the other clients.
    pub(in crate::node) fn end_migration(
        &mut self,
        now: Time,
        migrated: Migrated,
        out: &mut Outbox,
    ) {
        let Migrated { client, argv, moved_keys, reply } = migrated;
        self.delete_migrated(now, &moved_keys, out);
        self.record_finished_command(now, client, &argv, &reply, out);
        if self.clients.is_in_transaction() {
            self.resume_exec(now, client, reply, out);
        } else {
            let offset = self.replication.offset();
            if let Some(client) = self.clients.get_mut(client) {
                client.write_offset = offset;
            }
            self.unblock(now, client, reply, out);
        }
        if self.migrations.is_running() {
            return;
        }
        // Process the requests that other clients sent while the process was blocked.
        let waiting: Vec<ConnId> = self.clients.iter().map(|(conn, _)| conn).collect();
        for conn in waiting {
            self.process_waiting(now, conn, out);
        }
    }

    /// Shows a command that blocked the process to monitors, and counts it, once it has finished.
    fn record_finished_command(
        &mut self,
        now: Time,
        conn: ConnId,
        argv: &Argv,
        reply: &Reply,
        out: &mut Outbox,
    ) {
        self.show_command_of(now, conn, argv, out);
        if let Ok(command) = look_up(self.profile, argv) {
            self.clients.stats.count_call(command.name, Outcome::Reply(reply.clone()).status());
        }
    }

    /// Sends the reply of `MIGRATE` and runs the rest of the transaction that contains it.
    fn resume_exec(&mut self, now: Time, conn: ConnId, reply: Reply, out: &mut Outbox) {
        if let Some(client) = self.clients.get_mut(conn) {
            client.blocked = None;
        }
        self.reply(now, conn, reply, out);
        if self.execute(now, conn, out) == Outcome::Blocked {
            return;
        }
        self.record_finished_command(now, conn, &Argv::from("EXEC"), &Reply::OK, out);
        self.after_run(now, conn, (Outcome::Silent, None), out);
        if let Some(client) = self.clients.get_mut(conn) {
            client.reply_mode.next();
        }
        self.process_waiting(now, conn, out);
    }
}
