//! The `SLOWLOG` command, which lists slow commands, newest first.
//!
//! Only `DEBUG SLEEP` takes simulated time, so other commands appear only if `slowlog-log-slower-than` is 0. Passwords
//! are redacted, and long arguments and argument lists are truncated. In Redis: slowlog.c, `call` (server.c). Not
//! simulated: blocked commands, which a real server logs when they are served.

use super::monitor::{MonitorSource, REDACTED, secret_indices};
use super::table::node;
use super::{Call, Command, Outcome};
use crate::node::Node;
use crate::node::clients::Clients;
use crate::node::io::Effect;
use bytes::Bytes;
use slotlab_common::model::Config;
use slotlab_common::primitives::{Reply, Time};
use slotlab_keyspace::arguments::{int, text};
use slotlab_keyspace::row::{CommandFlags, help};
use slotlab_keyspace::{CommandError, KeyPositions};
use std::collections::VecDeque;

/// Maximum number of arguments in an entry.
const MAX_WORDS: usize = 32;
/// Maximum length of an argument in an entry, in bytes.
const MAX_WORD_LEN: usize = 128;

const SLOW: CommandFlags = CommandFlags::LOADING.or(CommandFlags::STALE).or(CommandFlags::ADMIN);

pub(super) const SUBCOMMANDS: &[Command] = &[
    node("slowlog|get", -2, SLOW, KeyPositions::None, get),
    help("slowlog|help"),
    node("slowlog|len", 2, SLOW, KeyPositions::None, |node, _| {
        Reply::Int(node.slowlog.entries.len() as i64).into()
    }),
    node("slowlog|reset", 2, SLOW, KeyPositions::None, |node, _| {
        node.slowlog.entries.clear();
        Reply::OK.into()
    }),
];

/// The slow log.
#[derive(Clone, Debug, Default)]
pub(in crate::node) struct SlowLog {
    /// The newest first.
    entries: VecDeque<Entry>,
    next_id: i64,
    pub(super) totals: Totals,
}

/// Totals over all commands logged since `CONFIG RESETSTAT`.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Totals {
    pub(super) count: u64,
    pub(super) sum_us: u64,
    pub(super) max_us: u64,
}

#[derive(Clone, Debug)]
struct Entry {
    id: i64,
    at: Time,
    took_us: u64,
    words: Vec<Bytes>,
    peer: String,
    name: Bytes,
}

impl SlowLog {
    /// Logs a finished command if it was slow. `before` is the number of effects in the outbox when it started.
    pub(super) fn record(
        &mut self,
        call: &Call<'_>,
        outcome: &Outcome,
        before: usize,
        clients: &Clients,
        config: &Config,
    ) {
        let limit = config.slowlog_slower_than;
        let is_skipped =
            call.command.flags.has(CommandFlags::SKIP_SLOWLOG) || *outcome == Outcome::Blocked;
        let new_effects = call.out.effects.get(before..).unwrap_or_default();
        let took_us: u64 = new_effects.iter().map(slept_us).sum();

        if !is_skipped && u64::try_from(limit).is_ok_and(|limit| limit <= took_us) {
            // A script runs as a separate client, which has no address or name.
            let client = clients.get(call.conn);
            let client = client.filter(|_| call.monitor_source != MonitorSource::ByScript);
            self.entries.push_front(Entry {
                id: self.next_id,
                at: call.now,
                took_us,
                words: logged_args(call),
                peer: client.map_or_else(|| "?:0".to_owned(), |client| client.peer.to_string()),
                name: client.map(|client| client.name.clone()).unwrap_or_default(),
            });
            self.next_id += 1;
            self.totals.count += 1;
            self.totals.sum_us = self.totals.sum_us.saturating_add(took_us);
            self.totals.max_us = self.totals.max_us.max(took_us);
        }
        self.entries.truncate(usize::try_from(config.slowlog_max_len).unwrap_or(usize::MAX));
    }
}

fn slept_us(effect: &Effect) -> u64 {
    if let Effect::Sleep(span) = effect { span.micros() } else { 0 }
}

/// A request's arguments as they are logged: redacted and truncated.
fn logged_args(call: &Call<'_>) -> Vec<Bytes> {
    let secret = secret_indices(call.command, &call.argv);
    let logged_arg = |(index, word): (usize, &Bytes)| match word.len() {
        _ if secret.contains(&index) => Bytes::from_static(REDACTED),
        0..=MAX_WORD_LEN => word.clone(),
        len => {
            let more = format!("... ({} more bytes)", len - MAX_WORD_LEN);
            [&word[..MAX_WORD_LEN], more.as_bytes()].concat().into()
        }
    };
    let mut words: Vec<Bytes> =
        call.argv.iter().take(MAX_WORDS).enumerate().map(logged_arg).collect();
    if MAX_WORDS < call.argv.len()
        && let Some(last) = words.last_mut()
    {
        let more = call.argv.len() - MAX_WORDS + 1;
        *last = format!("... ({more} more arguments)").into();
    }
    words
}

fn get(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let invalid = || CommandError::text("ERR count should be greater than or equal to -1");
    let count = match &call.argv[2..] {
        [] => 10,
        [count] => match int(count) {
            Ok(-1) => usize::MAX,
            Ok(count) if 0 <= count => usize::try_from(count).unwrap_or(usize::MAX),
            Ok(_) | Err(_) => return invalid().into(),
        },
        _ => {
            return CommandError::UnknownOrArity { sub: text(&call.argv[1]), container: "SLOWLOG" }
                .into();
        }
    };
    let row = |entry: &Entry| {
        Reply::Array(vec![
            Reply::Int(entry.id),
            Reply::Int(entry.at.unix_s() as i64),
            Reply::Int(entry.took_us as i64),
            Reply::Array(entry.words.iter().cloned().map(Reply::Bulk).collect()),
            Reply::bulk(entry.peer.clone()),
            Reply::Bulk(entry.name.clone()),
        ])
    };
    Reply::Array(node.slowlog.entries.iter().take(count).map(row).collect()).into()
}
