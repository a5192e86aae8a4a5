//! The table of the console's shell commands, used for `help`, for hints while typing, and for Tab completion.

use slotlab_client_tools::cli::help;
use slotlab_common::i18n::{self, Lang};

/// The usage of one shell command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Usage {
    /// The command's name, such as `docker exec`.
    pub name: &'static str,
    /// Its arguments, such as `[-it] CONTAINER COMMAND`.
    pub arguments: &'static str,
    /// The message id of its description. Rows without one are not listed in the help.
    pub description: Option<&'static str>,
}

const fn row(name: &'static str, arguments: &'static str, description: &'static str) -> Usage {
    Usage { name, arguments, description: Some(description) }
}
const fn unlisted_row(name: &'static str, arguments: &'static str) -> Usage {
    Usage { name, arguments, description: None }
}

/// All commands, in the order of the help.
pub const TABLE: &[Usage] = &[
    row("redis-cli", "[-h HOST] [-p PORT] [-c] [COMMAND]", "shell-does-cli"),
    row("redis-cli --cluster create", "ADDRESS... [--cluster-replicas N]", "shell-does-create"),
    row("redis-cli --cluster check", "ADDRESS", "shell-does-check"),
    row("redis-cli --cluster reshard", "ADDRESS", "shell-does-reshard"),
    unlisted_row("redis-cli --cluster info", "ADDRESS"),
    unlisted_row("redis-cli --cluster fix", "ADDRESS"),
    unlisted_row("redis-cli --cluster rebalance", "ADDRESS [--cluster-use-empty-masters]"),
    unlisted_row("redis-cli --cluster add-node", "NEW-ADDRESS ADDRESS [--cluster-slave]"),
    unlisted_row("redis-cli --cluster del-node", "ADDRESS NODE-ID"),
    unlisted_row("redis-cli --cluster call", "ADDRESS COMMAND"),
    unlisted_row("redis-cli --cluster help", ""),
    row("docker ps", "[-a]", "shell-does-ps"),
    row("docker exec", "[-it] CONTAINER COMMAND", "shell-does-exec"),
    row("docker kill", "CONTAINER...", "shell-does-kill"),
    unlisted_row("docker stop", "CONTAINER..."),
    unlisted_row("docker start", "CONTAINER..."),
    unlisted_row("docker restart", "CONTAINER..."),
    row("docker pause", "CONTAINER...", "shell-does-pause"),
    unlisted_row("docker unpause", "CONTAINER..."),
    unlisted_row("docker logs", "[-f] [--tail N] CONTAINER"),
    row("docker inspect", "[-f FORMAT] CONTAINER...", "shell-does-inspect"),
    row("docker run", "[-d] [--name NAME] [--network NETWORK] IMAGE [COMMAND]", "shell-does-run"),
    unlisted_row("docker rm", "[-f] CONTAINER..."),
    unlisted_row("docker port", "CONTAINER"),
    row(
        "docker network",
        "ls | create | inspect | rm | connect | disconnect",
        "shell-does-network",
    ),
    row("docker compose ps", "[-a]", "shell-does-compose-ps"),
    row("docker compose stop", "[SERVICE...]", "shell-does-stop"),
    row("docker compose up", "-d [SERVICE...]", "shell-does-up"),
    row("docker compose down", "[-v]", "shell-does-down"),
    unlisted_row("docker compose start", "[SERVICE...]"),
    unlisted_row("docker compose restart", "[SERVICE...]"),
    unlisted_row("docker compose kill", "[SERVICE...]"),
    unlisted_row("docker compose pause", "[SERVICE...]"),
    unlisted_row("docker compose unpause", "[SERVICE...]"),
    row("docker compose logs", "[-f] [--tail N] [SERVICE...]", "shell-does-logs"),
    unlisted_row("docker compose exec", "SERVICE COMMAND"),
    unlisted_row("docker compose run", "[--rm] SERVICE [COMMAND]"),
    row("exit", "", "shell-does-exit"),
    unlisted_row("clear", ""),
    unlisted_row("help", ""),
];

/// The arguments that are still to be typed after `line`, shown in grey behind it. `is_redis` is true at a `redis-cli`
/// prompt.
pub fn hint(line: &str, is_redis: bool) -> Option<String> {
    if line.trim().is_empty() {
        return None;
    }
    if is_redis {
        return help::hint(line);
    }
    let usage = find_usage(line)?;
    let typed_args = line.split_whitespace().count() - usage.name.split(' ').count();
    let gap = if line.ends_with(' ') { "" } else { " " };
    (typed_args == 0 && !usage.arguments.is_empty()).then(|| format!("{gap}{}", usage.arguments))
}

/// A sentence that describes the command in `line`; empty until its name has been typed.
pub fn describe(lang: Lang, line: &str, is_redis: bool) -> String {
    if !is_redis {
        let description = find_usage(line).and_then(|usage| usage.description);
        return description.map(|description| i18n::word(lang, description)).unwrap_or_default();
    }
    // `cluster` alone is no command yet, but has a sentence of its own.
    let name = help::command(line).map(|it| it.name).or(line.split_whitespace().next());
    name.map(|name| i18n::command_summary(lang, name).to_owned()).unwrap_or_default()
}

/// The usage of the shell command that `line` begins with.
fn find_usage(line: &str) -> Option<&'static Usage> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let begins_line = |usage: &&Usage| {
        let mut name = usage.name.split(' ');
        name.clone().count() <= words.len()
            && words.iter().all(|w| name.next().is_none_or(|n| n == *w))
    };
    TABLE.iter().filter(begins_line).max_by_key(|usage| usage.name.len())
}

#[cfg(test)]
mod tests {
    use super::{describe, hint};
    use slotlab_common::i18n::{self, Lang};

    #[test]
    fn a_hint_shows_the_arguments_until_the_first_is_there() {
        assert_eq!(hint("docker exec", false).as_deref(), Some(" [-it] CONTAINER COMMAND"));
        assert_eq!(hint("docker exec ", false).as_deref(), Some("[-it] CONTAINER COMMAND"));
        assert_eq!(hint("docker exec -it", false), None);
        assert_eq!(hint("get", true).as_deref(), Some(" key"));
    }

    #[test]
    fn a_commands_description_appears_once_it_is_typed() {
        let summary = |line, redis| describe(Lang::En, line, redis);
        assert_eq!(
            summary("cluster", true),
            "Inspect and change this node's cluster configuration"
        );
        assert_eq!(summary("CLUSTER keyslot score", true), "Show the slot that a key hashes to");
        assert_eq!(summary("clust", true), "");
        assert_eq!(describe(Lang::Ko, "get score", true), i18n::command_summary(Lang::Ko, "get"));
        assert_eq!(summary("docker", false), "");
    }
}
