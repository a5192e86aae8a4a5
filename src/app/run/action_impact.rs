//! Whether what a person did changed anything: the cluster, its data, or its network.
//!
//! Only that is an action for undo. Who reads, lists, or opens a terminal has changed nothing. What is not
//! known to be harmless counts as a change. Absent: whether a command worked.

use super::log_importance::{Weight, weight};
use crate::cli::args;
use crate::internal::action::{ActionCategory, SimAction};
use crate::internal::sim::EntryExt;
use crate::node::commands::find;
use crate::node::commands::table::CommandFlags;
use crate::sim::{Action, Entry};

/// Commands that neither read nor write keys, and change nothing that another client sees.
const HARMLESS: [&str; 38] = [
    "acl",
    "asking",
    "auth",
    "client",
    "cluster",
    "command",
    "config",
    "discard",
    "echo",
    "hello",
    "info",
    "lastsave",
    "latency",
    "lolwut",
    "memory",
    "module",
    "monitor",
    "multi",
    "ping",
    "psubscribe",
    "publish",
    "pubsub",
    "punsubscribe",
    "quit",
    "readonly",
    "readwrite",
    "reset",
    "role",
    "select",
    "slowlog",
    "spublish",
    "ssubscribe",
    "subscribe",
    "sunsubscribe",
    "time",
    "unsubscribe",
    "unwatch",
    "watch",
];
/// What such a command changes after all.
const HARMFUL: [&str; 22] = [
    "acl deluser",
    "acl setuser",
    "client kill",
    "client pause",
    "client unblock",
    "client unpause",
    "cluster addslots",
    "cluster addslotsrange",
    "cluster bumpepoch",
    "cluster delslots",
    "cluster delslotsrange",
    "cluster failover",
    "cluster flushslots",
    "cluster forget",
    "cluster meet",
    "cluster replicate",
    "cluster reset",
    "cluster set-config-epoch",
    "cluster setslot",
    "config resetstat",
    "config rewrite",
    "config set",
];
/// What `redis-cli --cluster` does without changing anything.
const LOOKS: [&str; 4] = ["backup", "check", "help", "info"];

/// Whether an action changes anything.
pub(crate) fn changes(action: &SimAction) -> bool {
    has_effect(action, writes)
}

/// Whether an action changes more than keys: a node, a setting or the network.
pub(crate) fn changes_cluster(action: &Action) -> bool {
    const ADMINISTRATIVE: [&str; 5] = ["acl", "cluster", "config", "debug", "shutdown"];
    let administers = |words: &[String]| {
        writes(words) && ADMINISTRATIVE.iter().any(|name| words[0].eq_ignore_ascii_case(name))
    };
    let action = &SimAction::decode(action);
    action.category() != ActionCategory::Workload && has_effect(action, administers)
}

/// Decides whether a Redis command counts as a change.
type CommandFilter = fn(&[String]) -> bool;

fn has_effect(action: &SimAction, counts: CommandFilter) -> bool {
    match action {
        SimAction::Script { line, .. } => !only_looks(line, counts),
        // What a shell's line does are actions of their own.
        SimAction::Shell { .. } => false,
        SimAction::CloseClient(_) => true,
        SimAction::Type { line, .. } => typed(line, counts),
        SimAction::Command { argv, .. } => counts(argv),
        SimAction::OpenClient { argv, .. } => starts(argv, counts),
        SimAction::RunJob { argv, stdin, .. } => {
            starts(argv, counts)
                || stdin.iter().flat_map(|lines| lines.lines()).any(|it| typed(it, counts))
        }
        _ => match action.category() {
            ActionCategory::Connection | ActionCategory::Terminal => false,
            ActionCategory::Container
            | ActionCategory::NetworkRule
            | ActionCategory::Delivery
            | ActionCategory::Command
            | ActionCategory::Workload => true,
        },
    }
}

/// Whether a shell's line is a pipeline of programs that change nothing.
fn only_looks(line: &str, counts: CommandFilter) -> bool {
    const READERS: [&str; 13] = [
        "cat", "ls", "echo", "pwd", "grep", "awk", "cut", "sort", "uniq", "head", "tail", "wc",
        "ps",
    ];
    let looks = |words: &Vec<String>| match words.iter().position(|word| word == "redis-cli") {
        Some(at) => {
            !starts(&words[at + 1..], counts)
                && !args::reads_commands(&words[at + 1..])
                && (at == 0 || words[1] == "exec")
        }
        None if words.first().is_some_and(|first| first.starts_with("docker")) => words
            .iter()
            .take(3)
            .any(|word| ["ps", "ls", "logs", "inspect", "port"].contains(&word.as_str())),
        None => words.first().is_none_or(|first| READERS.contains(&first.as_str())),
    };
    !line.contains(['>', '`'])
        && !line.contains("$(")
        && crate::compose::pipelines(line).iter().flatten().all(looks)
}

fn typed(line: &str, counts: CommandFilter) -> bool {
    let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
    // `5 incr hits` does it five times.
    let repeats = words.first().is_some_and(|word| word.parse::<u32>().is_ok());
    counts(&words[usize::from(repeats)..])
}

/// Whether a `redis-cli` with these words does more than look.
fn starts(argv: &[String], counts: CommandFilter) -> bool {
    if let Some(at) = argv.iter().position(|word| word == "--cluster") {
        return argv.get(at + 1).is_some_and(|does| !LOOKS.contains(&does.as_str()));
    }
    args::parse(argv).is_ok_and(|options| counts(&options.command))
}

fn writes(words: &[String]) -> bool {
    let Some(name) = words.first().map(|word| word.trim_matches('"').to_lowercase()) else {
        return false;
    };
    // A word that Redis does not know is answered with an error.
    let Some(command) = find(name.as_bytes()) else { return false };
    if command.flags.has(CommandFlags::READONLY) {
        return false;
    }
    let sub = words.get(1).map(|word| word.to_lowercase()).unwrap_or_default();
    !HARMLESS.contains(&name.as_str()) || HARMFUL.contains(&format!("{name} {sub}").as_str())
}

/// The one of several actions that says best what was done.
pub(crate) fn main_one<'a>(acts: &[&'a Entry]) -> Option<&'a Entry> {
    let is = |wanted: fn(&SimAction) -> bool| {
        let mut acts = acts.iter();
        acts.find(|entry| entry.action().is_some_and(wanted)).copied()
    };
    let loud = acts.iter().filter(|entry| weight(entry) == Weight::Major).count();
    // A server that dies, loses its files and starts lost its files; a line that stops two says so.
    is(|action| matches!(action, SimAction::LoseDisk(_)))
        .or_else(|| is(|action| matches!(action, SimAction::Shell { .. })).filter(|_| loud != 1))
        .or_else(|| acts.iter().max_by_key(|entry| weight(entry)).copied())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn who_only_looks_changes_nothing() {
        for line in ["get user:7", "INFO", "cluster nodes", "config get *", "gte x", "", "2 ping"] {
            assert!(!typed(line, writes), "{line}");
        }
        for line in ["set a 1", "cluster failover", "CONFIG SET x y", "shutdown", "3 incr a"] {
            assert!(typed(line, writes), "{line}");
        }
        let cli =
            |line: &str| starts(&line.split(' ').map(str::to_owned).collect::<Vec<_>>(), writes);
        assert!(!cli("-p 7001") && !cli("--cluster check 127.0.0.1:7001") && !cli("-p 7001 get a"));
        assert!(cli("--cluster fix 127.0.0.1:7001") && cli("-p 7001 set a 1"));
    }
}
