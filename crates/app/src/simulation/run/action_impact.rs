//! Decides whether a user action changes the cluster, its data or its network.
//!
//! Only such actions become undo steps. Reading, listing and opening a terminal change nothing. Anything that is not
//! known to be harmless counts as a change, whether or not the command succeeded.

use super::log_importance::{Importance, importance};
use slotlab_client_tools::cli::args;
use slotlab_common::model::action::ActionCategory;
use slotlab_engine::node::commands::find;
use slotlab_engine::node::commands::table::CommandFlags;
use slotlab_engine::sim::{Action, Entry};

/// Commands that neither read nor write keys, and change nothing that another client sees.
const HARMLESS_COMMANDS: [&str; 38] = [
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
/// The subcommands of `HARMLESS_COMMANDS` that do change something.
const MUTATING_SUBCOMMANDS: [&str; 22] = [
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
/// The read-only subcommands of `redis-cli --cluster`.
const READ_ONLY_CLUSTER_SUBCOMMANDS: [&str; 4] = ["backup", "check", "help", "info"];

/// Whether an action changes anything.
pub(crate) fn changes(action: &Action) -> bool {
    has_effect(action, writes)
}

/// Whether an action changes more than keys: a node, a setting or the network.
pub(crate) fn changes_cluster(action: &Action) -> bool {
    const ADMINISTRATIVE: [&str; 5] = ["acl", "cluster", "config", "debug", "shutdown"];
    let administers = |words: &[String]| {
        writes(words) && ADMINISTRATIVE.iter().any(|name| words[0].eq_ignore_ascii_case(name))
    };
    action.category() != ActionCategory::Workload && has_effect(action, administers)
}

/// Decides whether a Redis command counts as a change.
type CommandFilter = fn(&[String]) -> bool;

fn has_effect(action: &Action, is_change: CommandFilter) -> bool {
    match action {
        Action::Script { line, .. } => !is_read_only_line(line, is_change),
        // The effects of a shell line are recorded as separate actions.
        Action::Shell { .. } => false,
        Action::CloseClient(_) => true,
        Action::Type { line, .. } => typed_line_has_effect(line, is_change),
        Action::Command { argv, .. } => is_change(argv),
        Action::OpenClient { argv, .. } => redis_cli_has_effect(argv, is_change),
        Action::RunJob { argv, stdin, .. } => {
            redis_cli_has_effect(argv, is_change)
                || stdin
                    .iter()
                    .flat_map(|lines| lines.lines())
                    .any(|it| typed_line_has_effect(it, is_change))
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

/// Whether a shell line consists only of programs that change nothing.
fn is_read_only_line(line: &str, is_change: CommandFilter) -> bool {
    const READERS: [&str; 13] = [
        "cat", "ls", "echo", "pwd", "grep", "awk", "cut", "sort", "uniq", "head", "tail", "wc",
        "ps",
    ];
    let only_reads = |words: &Vec<String>| match words.iter().position(|word| word == "redis-cli") {
        Some(at) => {
            !redis_cli_has_effect(&words[at + 1..], is_change)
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
        && !line.contains("<(")
        && slotlab_client_tools::shell::pipelines(line).iter().flatten().all(only_reads)
}

/// Whether a line typed at a redis-cli prompt counts as a change.
fn typed_line_has_effect(line: &str, is_change: CommandFilter) -> bool {
    let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
    // A leading number is a repeat count, as in `5 incr hits`.
    let has_count = words.first().is_some_and(|word| word.parse::<u32>().is_ok());
    is_change(&words[usize::from(has_count)..])
}

/// Whether running `redis-cli` with these arguments counts as a change.
fn redis_cli_has_effect(argv: &[String], is_change: CommandFilter) -> bool {
    if let Some(at) = argv.iter().position(|word| word == "--cluster") {
        return argv.get(at + 1).is_some_and(|subcommand| {
            !READ_ONLY_CLUSTER_SUBCOMMANDS.contains(&subcommand.as_str())
        });
    }
    args::parse(argv).is_ok_and(|options| is_change(&options.command))
}

/// Whether a Redis command may change keys or server state.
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
    !HARMLESS_COMMANDS.contains(&name.as_str())
        || MUTATING_SUBCOMMANDS.contains(&format!("{name} {sub}").as_str())
}

/// Picks the action that best describes a group of actions.
pub(crate) fn most_significant_action<'a>(entries: &[&'a Entry]) -> Option<&'a Entry> {
    let find_first = |predicate: fn(&Action) -> bool| {
        let mut entries = entries.iter();
        entries.find(|entry| entry.action().is_some_and(predicate)).copied()
    };
    let major_count = entries.iter().filter(|entry| importance(entry) == Importance::Major).count();
    // A kill, disk loss and restart is described by the disk loss; a shell line that stops two servers, by the line.
    find_first(|action| matches!(action, Action::LoseDisk(_)))
        .or_else(|| {
            find_first(|action| matches!(action, Action::Shell { .. })).filter(|_| major_count != 1)
        })
        .or_else(|| entries.iter().max_by_key(|entry| importance(entry)).copied())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn read_only_commands_are_not_changes() {
        for line in ["get user:7", "INFO", "cluster nodes", "config get *", "gte x", "", "2 ping"] {
            assert!(!typed_line_has_effect(line, writes), "{line}");
        }
        for line in ["set a 1", "cluster failover", "CONFIG SET x y", "shutdown", "3 incr a"] {
            assert!(typed_line_has_effect(line, writes), "{line}");
        }
        let cli = |line: &str| {
            redis_cli_has_effect(&line.split(' ').map(str::to_owned).collect::<Vec<_>>(), writes)
        };
        assert!(!cli("-p 7001") && !cli("--cluster check 127.0.0.1:7001") && !cli("-p 7001 get a"));
        assert!(cli("--cluster fix 127.0.0.1:7001") && cli("-p 7001 set a 1"));
    }
}
