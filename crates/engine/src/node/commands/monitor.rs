//! The `MONITOR` command, which streams every executed command to a client.
//!
//! A command is shown after it has run, but `EVAL` is shown before the commands of its script. Administrative commands
//! are hidden and passwords redacted. Rejected, redirected and queued commands are not shown. The server treats a
//! monitor like a replica: it may not access keys, and is never paused.
//!
//! In Redis: `monitorCommand`, `call` (server.c), `replicationFeedMonitors` (replication.c),
//! `redactClientCommandArgument` (networking.c).

use super::index::look_up;
use super::table::node;
use super::{Call, Command, Outcome};
use crate::node::Node;
use crate::node::clients::Clients;
use crate::node::io::{ConnId, Outbox};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Reply, Time, quote};
use slotlab_keyspace::arguments::{int, is_keyword};
use slotlab_keyspace::row::CommandFlags;
use slotlab_keyspace::{CommandError, KeyPositions};

pub(super) const COMMANDS: &[Command] = &[node(
    "monitor",
    1,
    CommandFlags::ADMIN
        .or(CommandFlags::NOSCRIPT)
        .or(CommandFlags::LOADING)
        .or(CommandFlags::STALE),
    KeyPositions::None,
    monitor,
)];

/// What is shown in place of a password.
pub(super) const REDACTED: &[u8] = b"(redacted)";

/// How `MONITOR` attributes a command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::node) enum MonitorSource {
    /// With the client's address.
    ByClient,
    /// With `lua` in place of an address.
    ByScript,
    /// Not at all: it was already shown when its client blocked.
    AlreadyShown,
}

fn monitor(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    if !call.may_block {
        return CommandError::text("ERR MONITOR isn't allowed for DENY BLOCKING client").into();
    }
    if node.clients.is_monitor(call.conn) || node.replication.is_replica_link(call.conn) {
        return Outcome::Silent;
    }
    node.clients.monitors.push(call.conn);
    Reply::OK.into()
}

/// Flags of commands that `MONITOR` hides, or that their handler shows itself at the right moment.
const HIDDEN: CommandFlags = CommandFlags::SKIP_MONITOR.or(CommandFlags::ADMIN);

impl Node {
    /// Shows a command to monitors immediately, so that `EVAL` appears before the commands of its script.
    pub(super) fn show_now(&mut self, call: &mut Call<'_>) {
        if !self.clients.monitors.is_empty() {
            let line = whole_line(&self.clients, call);
            self.in_clients(call.now, call.out, |clients, cx| clients.feed_monitors(line, cx));
        }
    }

    /// Shows a client's command to monitors after it has finished.
    pub(super) fn show_command_of(
        &mut self,
        now: Time,
        conn: ConnId,
        argv: &Argv,
        out: &mut Outbox,
    ) {
        let (Some(source), Ok(command)) = (self.clients.peer(conn), look_up(self.profile, argv))
        else {
            return;
        };
        if !self.clients.monitors.is_empty() {
            self.in_clients(now, out, |clients, cx| {
                clients.feed_monitors(Some(line(now, &source.to_string(), command, argv)), cx)
            });
        }
    }

    /// Shows a command that came from the master.
    pub(in crate::node) fn show_command_of_master(
        &mut self,
        now: Time,
        argv: &Argv,
        out: &mut Outbox,
    ) {
        if self.clients.monitors.is_empty() {
            return;
        }
        let Some((_, master)) = self.replication.master_link() else { return };
        let command = look_up(self.profile, argv).ok();
        let command = command.filter(|command| !command.flags.has(HIDDEN));
        self.in_clients(now, out, |clients, cx| {
            clients.feed_monitors(
                command.map(|command| line(now, &master.to_string(), command, argv)),
                cx,
            )
        });
    }
}

/// The `MONITOR` line for a command that is about to run. `None` if it is hidden or there are no monitors.
pub(super) fn monitor_line(clients: &Clients, call: &Call<'_>) -> Option<Reply> {
    let hidden =
        call.command.flags.has(HIDDEN) || call.monitor_source == MonitorSource::AlreadyShown;
    if hidden || clients.monitors.is_empty() {
        return None;
    }
    whole_line(clients, call)
}

fn whole_line(clients: &Clients, call: &Call<'_>) -> Option<Reply> {
    let source = match call.monitor_source {
        MonitorSource::ByScript => "lua".to_owned(),
        MonitorSource::ByClient | MonitorSource::AlreadyShown => {
            clients.peer(call.conn)?.to_string()
        }
    };
    Some(line(call.now, &source, call.command, &call.argv))
}

/// Formats a line such as `1700000000.000000 [0 127.0.0.1:50000] "get" "key"`.
fn line(now: Time, source: &str, command: &Command, argv: &Argv) -> Reply {
    let mut text =
        format!("{}.{:06} [0 {source}]", now.0 / 1_000_000, now.0 % 1_000_000).into_bytes();
    let redacted = secret_indices(command, argv);
    for (index, word) in argv.iter().enumerate() {
        text.push(b' ');
        quote::quoted(if redacted.contains(&index) { REDACTED } else { word }, &mut text);
    }
    Reply::Simple(Bytes::from(text))
}

/// A command option: its name, its number of values, and whether they are secret.
type OptionSpec = (&'static str, usize, bool);

const HELLO_OPTIONS: &[OptionSpec] = &[("auth", 2, true), ("setname", 1, false)];
const MIGRATE_OPTIONS: &[OptionSpec] =
    &[("copy", 0, false), ("replace", 0, false), ("auth", 1, true), ("auth2", 2, true)];

/// The indexes of the arguments to redact. The search stops where the command's own parsing would.
pub(super) fn secret_indices(command: &Command, argv: &Argv) -> Vec<usize> {
    match command.name {
        "auth" if argv.len() <= 3 => (1..argv.len()).collect(),
        "hello" if argv.get(1).is_some_and(|word| matches!(int(word), Ok(2 | 3))) => {
            secret_values(argv, 2, HELLO_OPTIONS)
        }
        "acl|setuser" => (2..argv.len()).collect(),
        "migrate" => secret_values(argv, 6, MIGRATE_OPTIONS),
        _ => Vec::new(),
    }
}

fn secret_values(argv: &Argv, mut at: usize, options: &[OptionSpec]) -> Vec<usize> {
    let mut indices = Vec::new();
    while let Some(word) = argv.get(at) {
        let known = options.iter().find(|(name, ..)| is_keyword(word, name));
        let Some((_, values, is_secret)) = known.filter(|(_, values, _)| at + values < argv.len())
        else {
            break;
        };
        if *is_secret {
            indices.extend(at + 1..=at + values);
        }
        at += 1 + values;
    }
    indices
}
