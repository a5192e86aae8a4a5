//! `CONFIG GET`, `SET`, `RESETSTAT` and `REWRITE`, based on the table of configuration directives.
//!
//! `CONFIG SET` applies all changes or none. In Redis: `configGetCommand`, `configSetCommand` (config.c).

use super::acl::has_file;
use super::table::node;
use super::{Call, Command, Outcome};
use crate::node::Node;
use crate::node::log::Level;
use bytes::Bytes;
use slotlab_common::model::config::{ConfigDirective, ConfigFile};
use slotlab_common::primitives::Reply;
use slotlab_common::primitives::glob::matches;
use slotlab_keyspace::arguments::{is_keyword, text};
use slotlab_keyspace::row::{CommandFlags, help};
use slotlab_keyspace::{CommandError, KeyPositions};

const ADMIN: CommandFlags = CommandFlags::ADMIN
    .or(CommandFlags::NOSCRIPT)
    .or(CommandFlags::LOADING)
    .or(CommandFlags::STALE);

pub(super) const SUBCOMMANDS: &[Command] = &[
    node("config|get", -3, ADMIN, KeyPositions::None, get),
    node("config|set", -4, ADMIN, KeyPositions::None, set),
    node("config|resetstat", 2, ADMIN, KeyPositions::None, |node, _| {
        node.clients.stats.reset();
        node.replication.reset_syncs();
        node.persistence.reset_stats();
        node.slowlog.totals = Default::default();
        Reply::OK.into()
    }),
    help("config|help"),
    node("config|rewrite", 2, ADMIN, KeyPositions::None, rewrite),
];

fn get(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let is_wanted = |name: &str| {
        let is_hidden = node.profile.hides_directive(name);
        let is_match = |pattern: &Bytes| {
            if is_hidden {
                is_keyword(pattern, name)
            } else {
                matches(&pattern.to_ascii_lowercase(), name.as_bytes())
            }
        };
        call.argv[2..].iter().any(is_match)
    };
    let mut rows: Vec<(Reply, Reply)> = Vec::new();
    for directive in node.profile.directives() {
        for name in std::iter::once(directive.name).chain(directive.alias) {
            if is_wanted(name) {
                let value = Reply::bulk(node.config.read(directive));
                rows.push((Reply::bulk(name), value));
            }
        }
    }
    Reply::Map(rows).into()
}

fn set(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let words = &call.argv[2..];
    if !words.len().is_multiple_of(2) {
        let is_syntax = node.profile.rules().config_set_syntax_error;
        return if is_syntax {
            CommandError::Syntax
        } else {
            CommandError::WrongArity("config|set".into())
        }
        .into();
    }
    match apply_changes(node, words) {
        Ok(config) => {
            let restarts_aof = config.appendonly && !node.config.appendonly;
            if node.config.appendonly && !config.appendonly {
                node.in_persistence(call.now, call.out, |persistence, cx| persistence.stop_aof(cx));
            }
            node.config = config;
            let is_set = |name| words.iter().step_by(2).any(|word| is_keyword(word, name));
            if is_set("requirepass") {
                node.users.require_password(node.config.requirepass.as_deref());
            }
            node.configure_memory(call.now);
            if is_set("maxmemory") {
                apply_maxmemory(node, call);
            }
            node.cluster.configure(&node.config);
            node.renew_log_filter(call.out);
            if restarts_aof {
                node.in_persistence(call.now, call.out, |persistence, cx| {
                    persistence.rewrite_aof(true, cx)
                });
            }
            Reply::OK.into()
        }
        Err(error) => error.into(),
    }
}

fn apply_maxmemory(node: &mut Node, call: &mut Call<'_>) {
    let limit = node.config.get("maxmemory").and_then(|bytes| bytes.parse().ok()).unwrap_or(0);
    let report = node.memory_report();
    let used = report.empty + report.dataset;
    if (1..used).contains(&limit) {
        let warning = format!(
            "WARNING: the new maxmemory value set via CONFIG SET ({limit}) is smaller than the \
             current memory usage ({used}). This will result in key eviction and/or the inability \
             to accept new write commands depending on the maxmemory-policy."
        );
        call.out.log.write(Level::Warning, warning);
    }
    // Nothing is evicted in the middle of a transaction.
    if call.may_block {
        node.enforce_maxmemory(call.now, call.out);
    }
}

/// Writes the ACL users into the configuration, unless an ACL file is in use.
fn write_users(node: &mut Node) {
    let is_declared = node.config.others.iter().any(|(name, _)| name == "user");
    if has_file(node) || !(node.users.edited || is_declared) {
        return;
    }
    node.config.clear_users();
    for user in node.users.sorted() {
        let rules = node.users.rules(user, node.profile.rules().acl_databases);
        let rules: Vec<&str> = rules.iter().map(String::as_str).collect();
        let _valid_as_described = node.config.declare_user(&text(&user.name), &rules);
    }
}

fn rewrite(node: &mut Node, _call: &mut Call<'_>) -> Outcome {
    match node.config.file {
        ConfigFile::None => {
            CommandError::text("ERR The server is running without a config file").into()
        }
        ConfigFile::ReadOnly => {
            CommandError::text("ERR Rewriting config file: Permission denied").into()
        }
        ConfigFile::Writable => {
            write_users(node);
            node.persistence.rewrite_config(&node.config);
            Reply::OK.into()
        }
    }
}

/// Returns a copy of the configuration with these changes, or the error for the first invalid one.
fn apply_changes(
    node: &Node,
    words: &[Bytes],
) -> Result<slotlab_common::model::Config, CommandError> {
    let mut changes: Vec<(&'static ConfigDirective, String, String)> = Vec::new();
    for pair in words.as_chunks::<2>().0 {
        let name = text(&pair[0]);
        let Some(directive) = node.profile.directive(&name) else {
            return Err(CommandError::text(format!(
                "ERR Unknown option or number of arguments for CONFIG SET - '{name}'"
            )));
        };
        if changes.iter().any(|(other, ..)| other.name == directive.name) {
            return Err(set_error(&name, "duplicate parameter"));
        }
        changes.push((directive, name, text(&pair[1])));
    }
    let mut config = node.config.clone();
    for (directive, name, value) in changes {
        config.set(directive, &value).map_err(|error| set_error(&name, &error.to_string()))?;
        let is_new = config.read(directive) != node.config.read(directive);
        // `protected-mode` is not simulated: no client is refused for being remote.
        let protects = directive.name == "protected-mode" && value.eq_ignore_ascii_case("yes");
        if protects || is_new && config.unsimulated().any(|absent| absent == directive.name) {
            return Err(CommandError::text(format!(
                "ERR CONFIG SET {name} {value} is not simulated"
            )));
        }
    }
    Ok(config)
}

fn set_error(name: &str, reason: &str) -> CommandError {
    CommandError::text(format!(
        "ERR CONFIG SET failed (possibly related to argument '{name}') - {reason}"
    ))
}
