//! `ACL LOG`: records failed logins and denied commands.
//!
//! Similar denials within a minute are merged into one entry. Entries are listed newest first. In Redis:
//! `addACLLogEntry`, `ACLLogMatchEntry` (acl.c).

use super::users::Denial;
use super::{Call, Command};
use crate::node::Node;
use crate::node::clients::ClientLineContext;
use crate::node::io::ConnId;
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Millis, Reply, Time};
use slotlab_keyspace::arguments::{int, is_keyword, text};
use slotlab_keyspace::number::format_float;
use slotlab_keyspace::{CommandError, CommandResult};
use std::collections::{BTreeMap, VecDeque};

/// Number of recent entries that are searched for one to merge with.
const MERGE_SEARCH_DEPTH: usize = 10;
const MERGE_WINDOW: Millis = Millis(60_000);
const DEFAULT_COUNT: i64 = 10;

#[derive(Clone, Debug, Default)]
pub(in crate::node) struct AclLog {
    /// The newest first.
    entries: VecDeque<Entry>,
    /// All denials by their reason. Neither ACL LOG RESET nor CONFIG RESETSTAT clears them.
    denials: BTreeMap<&'static str, u64>,
}

#[derive(Clone, Debug)]
struct Entry {
    count: i64,
    reason: &'static str,
    context: &'static str,
    /// The command, key or channel.
    object: Bytes,
    user: Bytes,
    at: Time,
    /// The client's `CLIENT LIST` line.
    client: String,
}

impl AclLog {
    pub(super) fn denials(&self, reason: &str) -> u64 {
        self.denials.get(reason).copied().unwrap_or(0)
    }

    fn add(&mut self, new: Entry, max_len: usize) {
        *self.denials.entry(new.reason).or_default() += 1;
        let is_similar = |old: &Entry| {
            old.reason == new.reason
                && old.context == new.context
                && old.object == new.object
                && old.user == new.user
                && new.at <= old.at + MERGE_WINDOW
        };
        let old = self.entries.iter().take(MERGE_SEARCH_DEPTH).position(is_similar);
        let count = old.and_then(|index| self.entries.remove(index)).map_or(0, |old| old.count) + 1;
        self.entries.push_front(Entry { count, ..new });
        self.entries.truncate(max_len);
    }
}

/// Where the denied command was issued: directly by a client, in `EXEC`, or in a script.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Context {
    Client,
    Exec,
    Script,
}

/// Checks a command against its client's user, and logs a denial.
#[inline]
pub(super) fn check_and_log(
    node: &mut Node,
    now: Time,
    conn: ConnId,
    (command, argv): (&Command, &Argv),
    context: Context,
) -> Result<(), Denial> {
    if !node.users.are_restricted() {
        return Ok(());
    }
    let user = node.clients.get(conn).and_then(|client| node.users.get(&client.user));
    let Some(user) = user else { return Ok(()) };
    let Err(denial) = node.users.check(user, command, argv) else { return Ok(()) };
    let user = user.name.clone();
    record_denial(node, now, (conn, argv), context, denial.subject(command, argv), user);
    Err(denial)
}

/// Logs a failed authentication.
pub(super) fn log_failed_login(node: &mut Node, call: &Call<'_>, user: &[u8]) {
    let (subject, user) = (("auth", call.argv[0].clone()), Bytes::copy_from_slice(user));
    record_denial(node, call.now, (call.conn, &call.argv), Context::Client, subject, user);
}

fn record_denial(
    node: &mut Node,
    now: Time,
    (conn, argv): (ConnId, &Argv),
    context: Context,
    (reason, object): (&'static str, Bytes),
    user: Bytes,
) {
    let Some(client) = node.clients.get(conn) else { return };
    let context = match context {
        Context::Client if client.transaction.is_none() => "toplevel",
        Context::Client | Context::Exec => "multi",
        Context::Script => "lua",
    };
    let line_cx =
        ClientLineContext { now, request: Some((conn, argv)), replicas: &node.replication };
    let client = node.clients.describe(line_cx, conn, client);
    let max_len = node.config.get("acllog-max-len").and_then(|len| len.parse().ok());
    let entry = Entry { count: 1, reason, context, object, user, at: now, client };
    node.acl_log.add(entry, max_len.unwrap_or(usize::MAX));
}

pub(super) fn log(node: &mut Node, call: &Call<'_>) -> CommandResult {
    let count = match &call.argv[2..] {
        [] => DEFAULT_COUNT,
        [word] if is_keyword(word, "reset") => {
            node.acl_log.entries.clear();
            return Ok(Reply::OK);
        }
        [count] => int(count)?.max(0),
        _ => return Err(too_many_args(call)),
    };
    let entries = node.acl_log.entries.iter().take(count as usize);
    Ok(Reply::Array(entries.map(|entry| show(entry, call.now)).collect()))
}

fn show(entry: &Entry, now: Time) -> Reply {
    let row = |name: &'static str, value| (Reply::bulk(name), value);
    let age = now.unix_ms().saturating_sub(entry.at.unix_ms()) as f64 / 1000.0;
    Reply::Map(vec![
        row("count", Reply::Int(entry.count)),
        row("reason", Reply::bulk(entry.reason)),
        row("context", Reply::bulk(entry.context)),
        row("object", Reply::Bulk(entry.object.clone())),
        row("username", Reply::Bulk(entry.user.clone())),
        row("age-seconds", Reply::Double(Bytes::from(format_float(age)))),
        row("client-info", Reply::bulk(entry.client.clone())),
    ])
}

/// The error for an `ACL` subcommand with too many arguments.
pub(super) fn too_many_args(call: &Call<'_>) -> CommandError {
    CommandError::UnknownOrArity { sub: text(&call.argv[1]), container: "ACL" }
}
