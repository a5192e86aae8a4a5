//! Serves blocked clients after a key that they wait for has changed, longest waiting first.
//!
//! A client that waits for several keys is served only from the key that changed. Only clients that wait for the key's
//! current type are served. Deleting a stream unblocks the consumers of its groups with an error. In Redis:
//! `handleClientsBlockedOnKeys` and related functions (blocked.c 7.0).

use super::index::look_up;
use super::monitor::MonitorSource;
use super::{Call, Outcome};
use crate::node::Node;
use crate::node::clients::Blocked;
use crate::node::io::{ConnId, Outbox};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply, Time};
use slotlab_keyspace::CommandError;
use slotlab_keyspace::arguments::lower;
use slotlab_keyspace::row::CommandFlags;
use slotlab_keyspace::wait::BlockedOperation;

const STREAM_DELETED: &str = "UNBLOCKED the stream key no longer exists";

impl Node {
    /// Serves the clients that wait for keys which changed.
    pub(super) fn serve_ready_keys(&mut self, now: Time, out: &mut Outbox) {
        while !self.clients.ready.is_empty() {
            for key in std::mem::take(&mut self.clients.ready) {
                self.serve_key(now, &key, out);
            }
        }
    }

    fn serve_key(&mut self, now: Time, key: &Bytes, out: &mut Outbox) {
        let value_type = self.with_keyspace(now, |db| db.value(key).map(|value| value.type_name()));
        self.propagate_effects(now, out);
        for (queued_seq, conn) in self.clients.waiting_for(key) {
            let blocked = self.clients.get(conn).and_then(|client| client.blocked.clone());
            match blocked {
                Some(Blocked::Keys { operation, keys, seq: current_seq, .. })
                    if current_seq == queued_seq =>
                {
                    self.serve_one(now, conn, (operation, &keys), (key, value_type), out);
                }
                // Serving an earlier client has already ended this wait.
                _ => {}
            }
        }
    }

    fn serve_one(
        &mut self,
        now: Time,
        conn: ConnId,
        (operation, keys): (BlockedOperation, &[Bytes]),
        (key, value_type): (&Bytes, Option<&'static str>),
        out: &mut Outbox,
    ) {
        match operation {
            BlockedOperation::Pop(argv) if value_type == Some(popped_type(&argv)) => {
                self.retry_pop(now, conn, with_only_key(&argv, key), out);
            }
            BlockedOperation::Pop(_) => {}
            BlockedOperation::Read(reader) if value_type == Some("stream") => {
                let answer = self.with_keyspace(now, |db| reader.serve(db, keys, key));
                self.propagate_write(now, conn, out);
                match answer {
                    Ok(None) => {}
                    Ok(Some(reply)) => self.serve(now, conn, reader.command(), reply, out),
                    Err(failure) => self.serve(now, conn, reader.command(), error(&failure), out),
                }
            }
            BlockedOperation::Read(reader) if reader.group.is_some() => {
                self.serve(now, conn, reader.command(), Reply::error(STREAM_DELETED), out);
            }
            BlockedOperation::Read(_) => {}
        }
    }

    fn retry_pop(&mut self, now: Time, conn: ConnId, argv: Argv, out: &mut Outbox) {
        let Ok(command) = look_up(self.profile, &argv) else { return };
        // `may_block` is false so that a client that must keep waiting keeps its place in the queue.
        let mut call = Call {
            now,
            conn,
            argv,
            command,
            may_block: false,
            monitor_source: MonitorSource::AlreadyShown,
            out,
        };
        // The command was counted when it blocked.
        let changes = self.persistence.changes();
        let outcome = self.handle(&mut call);
        if command.flags.has(CommandFlags::SERVED_UNCOUNTED) {
            self.persistence.forget_changes_since(changes);
        }
        self.propagate_write(now, conn, out);
        match outcome {
            Outcome::Reply(Reply::NilArray | Reply::Nil) => {}
            Outcome::Reply(reply) => self.serve(now, conn, command.name, reply, out),
            Outcome::Silent | Outcome::Blocked => {}
        }
    }

    /// Unblocks a client with the reply that it waited for.
    fn serve(
        &mut self,
        now: Time,
        conn: ConnId,
        command: &'static str,
        reply: Reply,
        out: &mut Outbox,
    ) {
        if !self.profile.rules().counts_blocked_at_end {
            self.clients.stats.count_served(command, &reply);
        }
        self.unblock(now, conn, reply, out);
    }
}

fn error(failure: &CommandError) -> Reply {
    Reply::error(failure.to_string())
}

/// The type of value that a blocking pop command takes from.
fn popped_type(argv: &Argv) -> &'static str {
    if lower(&argv[0]).starts_with("bz") { "zset" } else { "list" }
}

/// Rewrites a blocking pop command so that `key` is its only key.
fn with_only_key(argv: &Argv, key: &Bytes) -> Argv {
    let words: &[Bytes] = argv;
    let one = Bytes::from_static(b"1");
    match (lower(&words[0]).as_str(), words) {
        ("blpop" | "brpop" | "bzpopmin" | "bzpopmax", [name, .., timeout]) => {
            Argv::new([name.clone(), key.clone(), timeout.clone()])
        }
        ("blmpop" | "bzmpop", [name, timeout, count, rest @ ..]) => {
            let keys = std::str::from_utf8(count).ok().and_then(|n| n.parse().ok()).unwrap_or(0);
            let begin = [name.clone(), timeout.clone(), one, key.clone()];
            Argv::new(begin.into_iter().chain(rest.iter().skip(keys).cloned()))
        }
        _ => argv.clone(),
    }
}
