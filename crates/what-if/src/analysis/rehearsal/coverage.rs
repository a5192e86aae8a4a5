//! Lists the changes whose effect a rehearsal can judge. A script that makes any other change cannot pass.

use slotlab_common::model::Config;
use slotlab_common::model::config::{AclUser, AppendFsync};
use slotlab_common::primitives::glob::matches;
use slotlab_common::primitives::{Millis, Reply, Time};
use slotlab_engine::sim::World;
use slotlab_engine::sim::history::{ClientKind, Operation};
use std::collections::BTreeSet;

/// Patterns of the directives whose effect on service and data is simulated.
const SIMULATED: &str = "appendonly save shutdown-* requirepass masterauth masteruser min-replicas-* \
    cluster-allow-* cluster-replica-* cluster-migration-barrier \
    cluster-manual-failover-timeout cluster-preferred-endpoint-type cluster-require-full-coverage \
    repl-diskless-sync repl-diskless-sync-delay replica-serve-stale-data";
/// Patterns of the directives that do not affect service or data: logs, statistics, background work, and settings that
/// a cluster ignores.
const HARMLESS: &str = "loglevel slowlog-* commandlog-* acllog-max-len latency-tracking* crash-* \
    hide-user-data-from-log always-show-logo *proc-title* hz dynamic-hz lazyfree-* replica-lazy-flush \
    activerehashing tcp-keepalive databases replica-priority replica-announced";
/// Limits that only do harm if they are lowered.
const LIMITS: &str = "maxclients repl-timeout repl-backlog-size tcp-backlog";
const MEMORY: &str = "*maxmemory* *buf*-limit repl-backlog-size";
/// The directives, besides those in `MEMORY`, whose return to the default can lose data or lock clients out.
const RISKY_DEFAULTS: &str = "appendonly save requirepass masterauth maxclients";
/// The ACL rules that remove permissions.
const RESTRICTIONS: &str = "off reset* nocommands -*";
/// Below this, the forks and slow commands of a real server cause failovers.
const MIN_NODE_TIMEOUT: Millis = Millis(1000);

fn is_listed(patterns: &str, name: &str) -> bool {
    patterns.split(' ').any(|it| matches(it.as_bytes(), name.as_bytes()))
}

/// Whether the effect of a changed directive is simulated, or known to be harmless.
pub(super) fn is_covered(name: &str, old: &Config, new: &Config) -> bool {
    match name {
        _ if new.unsimulated().any(|it| it == name) => false,
        "cluster-node-timeout" => {
            old.cluster_node_timeout.min(MIN_NODE_TIMEOUT) <= new.cluster_node_timeout
        }
        // Otherwise the link to an idle master times out, and a rehearsal's masters are never idle.
        "repl-ping-replica-period" => new.repl_ping_replica_period < new.repl_timeout,
        "protected-mode" => new.get(name).is_some_and(|it| it == "no"),
        // A simulated disk loses no data in a power loss, so a weaker setting cannot be judged.
        "appendfsync" => {
            old.appendfsync == AppendFsync::No || new.appendfsync == AppendFsync::Always
        }
        "repl-backlog-size" if new.number("maxmemory") != Some(0) => false,
        _ if is_listed(LIMITS, name) => old.number(name) <= new.number(name),
        _ => is_listed(SIMULATED, name) || is_listed(HARMLESS, name),
    }
}

pub(super) fn depends_on_memory(name: &str) -> bool {
    is_listed(MEMORY, name)
}

/// Whether a user can still do all that it could. Which commands and keys an application needs is unknown.
pub(super) fn keeps_permissions(old: &AclUser, new: &AclUser) -> bool {
    let has_all = |old: Vec<String>, new: Vec<String>| old.iter().all(|it| new.contains(it));
    let added = new.commands.strip_prefix(&old.commands[..]);
    new.enabled
        && (new.is_unrestricted()
            || old.all_commands == new.all_commands
                && added.is_some_and(|rules| rules.iter().all(|(allows, _)| *allows))
                && has_all(old.key_rules(), new.key_rules())
                && has_all(old.channel_rules(), new.channel_rules()))
}

/// Whether every login of `old` still works with `new`. A client that sends a password is also refused by a server that
/// has none.
pub(super) fn has_logins(old: &AclUser, new: &AclUser) -> bool {
    new.enabled
        && (&old.name, old.nopass) == (&new.name, new.nopass)
        && old.passwords.iter().all(|it| new.passwords.contains(it))
}

/// When a script first read keys or sizes. Real servers answer differently, so it may take another branch.
pub(super) fn first_read_of_data(world: &World) -> Option<Time> {
    let mut sent = world.history().operations().filter(|it| it.kind != ClientKind::Application);
    let first_read = sent.find(|&it| {
        let is_size = has_word(it, 0, "dbsize")
            || has_word(it, 0, "info")
                && (has_word(it, 1, "memory") || has_word(it, 1, "keyspace"));
        it.kind != ClientKind::Direct
            && !it.is_auxiliary
            && (is_size || !it.is_write() && !it.keys().is_empty())
    });
    first_read.map(|it| it.started_at)
}

/// When a script first relied on data that a copy lacks: it searched the keys, ran or removed scripts or functions,
/// wrote to a missing key, or reassigned a slot that it had not found empty.
pub(super) fn first_use_of_data(world: &World) -> Option<Time> {
    let mut empty_slots = BTreeSet::new();
    let mut sent = world.history().operations().filter(|it| it.kind != ClientKind::Application);
    let first_use = sent.find(|&it| {
        let arg_is_one_of =
            |index, words: &str| words.split(' ').any(|word| has_word(it, index, word));
        let is_empty =
            it.reply().is_some_and(|it| [Reply::Int(0), Reply::Array(Vec::new())].contains(it));
        if is_empty && arg_is_one_of(1, "getkeysinslot countkeysinslot") {
            empty_slots.insert(it.command.get(2));
        }
        arg_is_one_of(0, "scan keys randomkey eval evalsha")
            || arg_is_one_of(0, "function script")
                && !arg_is_one_of(1, "list stats dump exists load")
            || it.is_write()
                && it.times_applied() == 0
                && it.error_code().is_none()
                && !arg_is_one_of(0, "migrate flushall flushdb")
            || arg_is_one_of(1, "setslot")
                && arg_is_one_of(3, "node")
                && !empty_slots.contains(&it.command.get(2))
    });
    first_use.map(|it| it.started_at)
}

/// Finds the first command that changes something that a listing does not show, so that comparing the copy's nodes
/// cannot detect it. Returns its time, a message id, and the user or directive. `is_assumed` tells whether a directive
/// had its default throughout.
pub(super) fn first_unlisted_change(
    world: &World,
    mut users: Vec<String>,
    is_assumed: &dyn Fn(&str) -> bool,
) -> Option<(Time, &'static str, String)> {
    let sent = world.history().operations().filter(|it| it.kind != ClientKind::Application);
    sent.filter(|it| it.reply().is_some() && it.error_code().is_none()).find_map(|it| {
        let is_command = |name: &str, sub: &str| has_word(it, 0, name) && has_word(it, 1, sub);
        let mut args = it.command.iter().skip(2).map(|it| String::from_utf8_lossy(it).into_owned());
        if is_command("config", "set") {
            let is_risky = |name: &str| depends_on_memory(name) || is_listed(RISKY_DEFAULTS, name);
            let mut names = args.step_by(2).map(|name| name.to_ascii_lowercase());
            let name = names.find(|name| is_risky(name.as_str()) && is_assumed(name.as_str()))?;
            return Some((it.started_at, "what-if-untried.default", name));
        }
        let user = if is_command("acl", "setuser") {
            let user = args.next().filter(|name| !users.contains(name))?;
            let rules: Vec<String> = args.map(|rule| rule.to_ascii_lowercase()).collect();
            if rules.iter().any(|rule| rule == "on") {
                users.push(user);
                return None;
            }
            rules.iter().any(|rule| is_listed(RESTRICTIONS, rule)).then_some(user)?
        } else {
            args.find(|name| is_command("acl", "deluser") && !users.contains(name))?
        };
        Some((it.started_at, "what-if-untried.unlisted-user", user))
    })
}

fn has_word(operation: &Operation, index: usize, word: &str) -> bool {
    operation.command.get(index).is_some_and(|it| it.eq_ignore_ascii_case(word.as_bytes()))
}
