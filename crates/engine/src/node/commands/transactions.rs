//! Transaction commands: `MULTI`, `EXEC`, `DISCARD`, `WATCH` and `UNWATCH`.
//!
//! A transaction's writes are propagated together, between `MULTI` and `EXEC`. The reply to `EXEC` is an array with one
//! element per command, filled with whatever is sent to the client meanwhile: a message that the client publishes to
//! itself takes up an element, and the excess follows the array. `MIGRATE` blocks the process, and so suspends its
//! transaction. In Redis: multi.c.

use super::acl_log::{Context, check_and_log};
use super::index::look_up;
use super::monitor::MonitorSource;
use super::table::node;
use super::users::Denial;
use super::{Call, Command, Outcome};
use crate::node::Node;
use crate::node::clients::{Transaction, Watched};
use crate::node::io::{ConnId, Outbox};
use bytes::Bytes;
use slotlab_common::model::Profile;
use slotlab_common::primitives::{Reply, Time};
use slotlab_keyspace::row::{CommandFlags, keys_from};
use slotlab_keyspace::{CommandError, KeyPositions, Keyspace};

const QUICK: CommandFlags = CommandFlags::NOSCRIPT
    .or(CommandFlags::LOADING)
    .or(CommandFlags::STALE)
    .or(CommandFlags::FAST)
    .or(CommandFlags::ALLOW_BUSY);
const SLOW: CommandFlags = CommandFlags::NOSCRIPT
    .or(CommandFlags::LOADING)
    .or(CommandFlags::STALE)
    .or(CommandFlags::SKIP_SLOWLOG);

pub(super) const COMMANDS: &[Command] = &[
    node("multi", 1, QUICK.or(CommandFlags::NEVER_QUEUED), KeyPositions::None, multi),
    node("exec", 1, SLOW.or(CommandFlags::NEVER_QUEUED), KeyPositions::None, exec),
    node("discard", 1, QUICK.or(CommandFlags::NEVER_QUEUED), KeyPositions::None, discard),
    node("watch", -2, QUICK.or(CommandFlags::NEVER_QUEUED), keys_from(1), watch),
    node("unwatch", 1, QUICK, KeyPositions::None, unwatch),
];

/// Whether a command may be sent inside a transaction.
pub(super) fn may_queue(profile: Profile, command: &Command) -> Result<(), String> {
    let is_refused = command.flags.has(CommandFlags::NO_MULTI);
    let is_strict = profile.rules().strict_transactions;
    if is_strict && (is_refused || ["multi", "watch", "client|reply"].contains(&command.name)) {
        Err(format!("ERR Command '{}' not allowed inside a transaction", command.name))
    } else if is_refused {
        Err("ERR Command not allowed inside a transaction".into())
    } else {
        Ok(())
    }
}

fn multi(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let Some(client) = node.clients.get_mut(call.conn) else { return Outcome::Silent };
    if client.transaction.is_some() {
        return CommandError::text("ERR MULTI calls can not be nested").into();
    }
    client.transaction = Some(Transaction::default());
    Reply::OK.into()
}

fn discard(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let Some(client) = node.clients.get_mut(call.conn) else { return Outcome::Silent };
    if client.transaction.is_none() {
        return CommandError::text("ERR DISCARD without MULTI").into();
    }
    client.discard();
    Reply::OK.into()
}

fn watch(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let Some(client) = node.clients.get_mut(call.conn) else { return Outcome::Silent };
    if client.transaction.is_some() {
        return CommandError::text("ERR WATCH inside MULTI is not allowed").into();
    }
    if client.watch_broken {
        return Reply::OK.into(); // EXEC will fail whatever else is watched.
    }
    for key in &call.argv[1..] {
        if client.watched.iter().all(|watched| watched.key != *key) {
            let had_expired = is_expired(&node.keyspace, call.now, key);
            client.watched.push(Watched { key: key.clone(), had_expired });
        }
    }
    Reply::OK.into()
}

fn unwatch(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    if let Some(client) = node.clients.get_mut(call.conn) {
        client.watched.clear();
        client.watch_broken = false;
    }
    Reply::OK.into()
}

fn exec(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let a_watch_expired = watch_expired(node, call.now, call.conn);
    let Some(client) = node.clients.get_mut(call.conn) else { return Outcome::Silent };
    let Some(transaction) = client.transaction.take() else {
        return CommandError::text("ERR EXEC without MULTI").into();
    };
    let is_key_changed = client.watch_broken || a_watch_expired;
    client.discard();
    if transaction.broken {
        return CommandError::text("EXECABORT Transaction discarded because of previous errors.")
            .into();
    }
    if is_key_changed {
        return Reply::NilArray.into();
    }
    node.clients.begin_execution(call.conn, transaction);
    node.execute(call.now, call.conn, call.out)
}

impl Node {
    /// Runs the remaining queued commands, until the transaction ends or `MIGRATE` suspends it.
    pub(super) fn execute(&mut self, now: Time, conn: ConnId, out: &mut Outbox) -> Outcome {
        while let Some(argv) = self.clients.next_queued(conn) {
            let command = look_up(self.profile, &argv).expect("it passed the gate");
            if let Err(denial) = check_and_log(self, now, conn, (command, &argv), Context::Exec) {
                self.reply(now, conn, no_longer_allowed(denial), out);
                continue;
            }
            let (may_block, monitor_source) = (false, MonitorSource::ByClient);
            let mut inner =
                Call { now, conn, argv, command, may_block, monitor_source, out: &mut *out };
            let (outcome, line) = self.run_deferring_monitor(&mut inner);
            match outcome {
                Outcome::Reply(reply) => self.reply(now, conn, reply, out),
                Outcome::Silent => {}
                Outcome::Blocked => return Outcome::Blocked,
            }
            self.in_clients(now, out, |clients, cx| clients.feed_monitors(line, cx));
            self.clients.finish_queued_command(conn);
        }
        Outcome::Silent
    }
}

fn no_longer_allowed(denial: Denial) -> Reply {
    let what = match denial {
        Denial::Command => "execute the command or subcommand",
        Denial::Key(_) => "touch the specified keys",
        Denial::Channel(_) => "access one of the channels used as arguments",
    };
    Reply::error(format!(
        "NOPERM ACLs rules changed between the moment the transaction was accumulated and the EXEC \
         call. This command is no longer allowed for the following reason: no permission to {what}"
    ))
}

/// Whether a watched key has expired since `WATCH`, which counts as a change.
fn watch_expired(node: &Node, now: Time, conn: ConnId) -> bool {
    let Some(client) = node.clients.get(conn) else { return false };
    let expired_since =
        |watched: &Watched| !watched.had_expired && is_expired(&node.keyspace, now, &watched.key);
    client.watched.iter().any(expired_since)
}

fn is_expired(keyspace: &Keyspace, now: Time, key: &Bytes) -> bool {
    let deadline = keyspace.get(key).and_then(|entry| entry.expires);
    deadline.is_some_and(|at| at < now.unix_ms())
}
