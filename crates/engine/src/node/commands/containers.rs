//! `LATENCY`, `MEMORY` and `MODULE`, and the table entries of `ACL`, `FUNCTION` and `SLOWLOG`. All of them are
//! containers of subcommands.
//!
//! In the simulation only `DEBUG SLEEP` takes time, memory is estimated and no module can be loaded. Subcommands whose
//! reply follows from that are answered; the others reply that they are not simulated. In Redis: latency.c, module.c,
//! object.c.

use super::table::node;
use super::unsimulated::{not_simulated, unsimulated};
use super::{Call, Command, Outcome, acl, functions, slowlog};
use crate::node::Node;
use slotlab_common::primitives::Reply;
use slotlab_keyspace::arguments::{int, is_keyword, lower, text};
use slotlab_keyspace::dump::memory_usage as memory_usage_of;
use slotlab_keyspace::row::{CommandFlags, READ, group, help, key};
use slotlab_keyspace::{CommandError, KeyPositions};

const LOADING_STALE: CommandFlags = CommandFlags::LOADING.or(CommandFlags::STALE);
const ADMIN: CommandFlags = LOADING_STALE.or(CommandFlags::NOSCRIPT).or(CommandFlags::ADMIN);
const LOAD: CommandFlags = CommandFlags::ADMIN
    .or(CommandFlags::NOSCRIPT)
    .or(CommandFlags::NO_ASYNC_LOADING)
    .or(CommandFlags::PROTECTED);

pub(super) const COMMANDS: &[Command] = &[
    group("acl", -2, acl::SUBCOMMANDS),
    group("function", -2, functions::SUBCOMMANDS),
    group("latency", -2, LATENCY),
    group("memory", -2, MEMORY),
    group("module", -2, MODULE),
    group("slowlog", -2, slowlog::SUBCOMMANDS),
];

const NO_MONITOR: &str = "I'm sorry, Dave, I can't do that. Latency monitoring is disabled in this \
    Redis instance. You may use \"CONFIG SET latency-monitor-threshold <milliseconds>.\" in order to \
    enable it. If we weren't in a deep space mission I'd suggest to take a look at \
    https://redis.io/topics/latency-monitor.\n";
const LITTLE_MEMORY: &str = "Hi Sam, this instance is empty or is using very little memory, my issues \
    detector can't be used in these conditions. Please, leave for your mission on Earth and fill it \
    with some data. The new Sam and I will be back to our programming as soon as I finished \
    rebooting.\n";

const LATENCY: &[Command] = &[
    node("latency|doctor", 2, ADMIN, KeyPositions::None, |node, call| {
        unless_monitoring(node, call, Reply::Verbatim(NO_MONITOR.into()))
    }),
    node("latency|graph", 3, ADMIN, KeyPositions::None, |node, call| {
        let error = format!("ERR No samples available for event '{}'", text(&call.argv[2]));
        unless_monitoring(node, call, Reply::error(error))
    }),
    help("latency|help"),
    node("latency|histogram", -2, ADMIN, KeyPositions::None, histogram),
    node("latency|history", 3, ADMIN, KeyPositions::None, no_samples),
    node("latency|latest", 2, ADMIN, KeyPositions::None, no_samples),
    node("latency|reset", -2, ADMIN, KeyPositions::None, |_, _| Reply::Int(0).into()),
];

const MEMORY: &[Command] = &[
    node("memory|doctor", 2, CommandFlags::NONE, KeyPositions::None, |node, call| {
        /// Below this memory usage, Redis's `MEMORY DOCTOR` gives no diagnosis.
        const LITTLE_BYTES: u64 = 5 << 20;
        let report = node.memory_report();
        if LITTLE_BYTES <= report.empty + report.dataset {
            return not_simulated(node, call);
        }
        Reply::Verbatim(LITTLE_MEMORY.into()).into()
    }),
    help("memory|help"),
    unsimulated("memory|malloc-stats", 2, CommandFlags::NONE, KeyPositions::None),
    node("memory|purge", 2, CommandFlags::NONE, KeyPositions::None, |_, _| Reply::OK.into()),
    unsimulated("memory|stats", 2, CommandFlags::NONE, KeyPositions::None),
    node("memory|usage", -3, READ, key(2), memory_usage),
];

const MODULE: &[Command] = &[
    help("module|help"),
    node(
        "module|list",
        2,
        CommandFlags::ADMIN.or(CommandFlags::NOSCRIPT),
        KeyPositions::None,
        |node, _| modules(node.profile).into(),
    ),
    unsimulated("module|load", -3, LOAD, KeyPositions::None),
    unsimulated("module|loadex", -3, LOAD, KeyPositions::None),
    unsimulated("module|unload", 3, LOAD, KeyPositions::None),
];

/// Returns `reply` if the latency monitor is off. Otherwise the command is not simulated, since a real server would
/// have samples.
fn unless_monitoring(node: &mut Node, call: &mut Call<'_>, reply: Reply) -> Outcome {
    let is_off = node.config.get("latency-monitor-threshold").is_none_or(|ms| ms == "0");
    if is_off { reply.into() } else { not_simulated(node, call) }
}

fn no_samples(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    unless_monitoring(node, call, Reply::Array(Vec::new()))
}

/// `LATENCY HISTOGRAM`: cumulative call counts per duration in microseconds. Commands take no time here, so there is
/// one bucket. A container's name selects all its subcommands.
fn histogram(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let row = |(name, calls): (&'static str, u64)| {
        let buckets = Reply::Map(vec![(Reply::Int(1), Reply::Int(calls as i64))]);
        let rows = [("calls", Reply::Int(calls as i64)), ("histogram_usec", buckets)];
        let rows = rows.map(|(name, value)| (Reply::bulk(name), value));
        (Reply::bulk(name), Reply::Map(rows.into()))
    };
    let timed = || node.clients.stats.timed();
    let rows: Vec<(Reply, Reply)> = match &call.argv[2..] {
        [] => timed().map(row).collect(),
        names => {
            let names = names.iter().map(|name| lower(name));
            let selects = |wanted: &str, name: &str| {
                name.strip_prefix(wanted)
                    .is_some_and(|rest| rest.is_empty() || rest.starts_with('|'))
            };
            names
                .flat_map(|name| {
                    timed().filter(move |(command_name, _)| selects(&name, command_name)).map(row)
                })
                .collect()
        }
    };
    Reply::Map(rows).into()
}

/// `MEMORY USAGE`. An expired key that has not been deleted yet still counts.
fn memory_usage(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let mut samples = 5;
    for option in call.argv[3..].chunks(2) {
        match option {
            [name, count] if is_keyword(name, "samples") => match int(count) {
                Ok(0) => samples = usize::MAX,
                Ok(count) if 0 < count => samples = usize::try_from(count).unwrap_or(usize::MAX),
                Ok(_) => return CommandError::Syntax.into(),
                Err(error) => return error.into(),
            },
            _ => return CommandError::Syntax.into(),
        }
    }
    let key = &call.argv[2];
    let in_cluster = node.config.cluster_enabled;
    let entry = node.keyspace.get(key);
    let usage = entry.map(|entry| memory_usage_of(key, &entry.value, samples, in_cluster));
    usage.map_or(Reply::Nil, |bytes| Reply::Int(bytes as i64)).into()
}

/// The module that a version has built in, as HELLO and MODULE LIST show it.
pub(super) fn modules(profile: slotlab_common::model::Profile) -> Reply {
    let describe = |(name, path)| {
        let fields = [
            ("name", Reply::bulk(name)),
            ("ver", Reply::Int(1)),
            ("path", Reply::bulk(path)),
            ("args", Reply::Array(Vec::new())),
        ];
        Reply::Map(fields.map(|(field, value)| (Reply::bulk(field), value)).into())
    };
    Reply::Array(profile.rules().module.map(describe).into_iter().collect())
}
