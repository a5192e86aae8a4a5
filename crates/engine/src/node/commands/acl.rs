//! The `ACL` command: creates, lists and deletes users.
//!
//! Users are local to a node; neither replication nor the bus carries them. In Redis: `aclCommand` (acl.c). Not
//! simulated: selectors, and writing the ACL file.

use super::acl_log::too_many_args;
use super::index::look_up;
use super::table::node;
use super::unsimulated::not_simulated;
use super::users::{Denial, Users};
use super::{Call, Command, acl_log};
use crate::node::Node;
use crate::node::clients::ChannelKind;
use crate::node::commands::metadata::MetadataTable;
use crate::node::io::ConnId;
use slotlab_common::model::config::{AclError, AclUser};
use slotlab_common::primitives::Reply;
use slotlab_keyspace::arguments::{int, lower, text};
use slotlab_keyspace::row::{CommandFlags, help};
use slotlab_keyspace::{CommandError, CommandResult, KeyPositions};

const USER: CommandFlags = CommandFlags::NOSCRIPT.or(CommandFlags::LOADING).or(CommandFlags::STALE);
const ADMIN: CommandFlags = USER.or(CommandFlags::ADMIN);

const NO_FILE: &str = "ERR This Redis instance is not configured to use an ACL file. You may want to \
    specify users via the ACL SETUSER command and then issue a CONFIG REWRITE (assuming you have a \
    Redis configuration file set) in order to store users in the Redis configuration.";

pub(super) const SUBCOMMANDS: &[Command] = &[
    node("acl|cat", -2, USER, KeyPositions::None, |_, call| cat(call).into()),
    node("acl|deluser", -3, ADMIN, KeyPositions::None, |node, call| deluser(node, call).into()),
    node("acl|dryrun", -4, ADMIN, KeyPositions::None, |node, call| dryrun(node, call).into()),
    node("acl|genpass", -2, USER, KeyPositions::None, |node, call| genpass(node, call).into()),
    node("acl|getuser", 3, ADMIN, KeyPositions::None, |node, call| {
        node.users.get(&call.argv[2]).map_or(Reply::Nil, |user| getuser(node, user)).into()
    }),
    help("acl|help"),
    node("acl|list", 2, ADMIN, KeyPositions::None, |node, _| {
        let line = |user: &AclUser| {
            let rules = node.users.rules(user, node.profile.rules().acl_databases);
            Reply::bulk(format!("user {} {}", text(&user.name), rules.join(" ")))
        };
        Reply::Array(node.users.sorted().into_iter().map(line).collect()).into()
    }),
    node("acl|load", 2, ADMIN, KeyPositions::None, |node, call| load(node, call).into()),
    node("acl|log", -2, ADMIN, KeyPositions::None, |node, call| acl_log::log(node, call).into()),
    node("acl|save", 2, ADMIN, KeyPositions::None, |node, call| {
        if has_file(node) { not_simulated(node, call) } else { CommandError::text(NO_FILE).into() }
    }),
    node("acl|setuser", -3, ADMIN, KeyPositions::None, |node, call| setuser(node, call).into()),
    node("acl|users", 2, ADMIN, KeyPositions::None, |node, _| {
        let names = node.users.sorted().into_iter().map(|user| Reply::Bulk(user.name.clone()));
        Reply::Array(names.collect()).into()
    }),
    node("acl|whoami", 2, USER, KeyPositions::None, |node, call| {
        let client = node.clients.get(call.conn);
        client.map_or(Reply::Nil, |client| Reply::Bulk(client.user.clone())).into()
    }),
];

impl Node {
    pub(crate) fn sorted_users(&self) -> Vec<&AclUser> {
        self.users.sorted()
    }
}

fn cat(call: &Call<'_>) -> CommandResult {
    let name = match &call.argv[2..] {
        [] => return Ok(Reply::Array(AclUser::CATEGORIES.map(Reply::bulk).to_vec())),
        [name] => name,
        _ => return Err(too_many_args(call)),
    };
    let category = lower(name);
    if !AclUser::CATEGORIES.contains(&category.as_str()) {
        return Err(CommandError::text(format!("ERR Unknown category '{}'", text(name))));
    }
    let metadata = MetadataTable::read();
    let rows = metadata.in_category(&category);
    Ok(Reply::Array(rows.map(|row| Reply::bulk(row.name)).collect()))
}

/// `ACL SETUSER`: applies all rules, or none if one is invalid.
fn setuser(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let name = &call.argv[2];
    let new = || AclUser::new(name, &node.config);
    let mut user = (node.users.get(name).cloned().map_or_else(new, Ok))
        .map_err(|_| CommandError::text("ERR Usernames can't contain spaces or null characters"))?;
    for rule in &call.argv[3..] {
        user.apply(rule, &node.config).map_err(|error| match error {
            AclError::Selector => CommandError::text(format!("ERR {error}")),
            _ => CommandError::text(format!(
                "ERR Error in ACL SETUSER modifier '{}': {error}",
                text(rule)
            )),
        })?;
    }
    let mut subscribers = Vec::new();
    for kind in [ChannelKind::Channel, ChannelKind::Pattern, ChannelKind::Shard] {
        for (channel, listeners) in node.clients.subscriptions.of(kind) {
            if !user.may_use_channel(channel, kind == ChannelKind::Pattern) {
                subscribers.extend_from_slice(listeners);
            }
        }
    }
    let name = user.name.clone();
    node.users.put(user);
    close_clients(node, call, &|conn, user| user == name && subscribers.contains(&conn));
    Ok(Reply::OK)
}

fn deluser(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let names = call.argv[2..].to_vec();
    if names.iter().any(|name| name == AclUser::DEFAULT) {
        return Err(CommandError::text("ERR The 'default' user cannot be removed"));
    }
    let removed = names.iter().filter(|name| node.users.remove(name)).count();
    close_clients(node, call, &|_, user| names.iter().any(|name| name == user));
    Ok(Reply::Int(removed as i64))
}

pub(super) fn has_file(node: &Node) -> bool {
    node.config.get("aclfile").is_some_and(|file| !file.is_empty())
}

/// `ACL LOAD`: restores the users that the ACL file had at startup. All users are recreated, so only the default user's
/// clients stay connected.
fn load(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    if !has_file(node) {
        return Err(CommandError::text(NO_FILE));
    }
    node.users = Users::new(&node.config);
    close_clients(node, call, &|_, user| user != AclUser::DEFAULT.as_bytes());
    Ok(Reply::OK)
}

/// Closes the connections that `selects` picks by their user's name. The caller still gets its reply.
fn close_clients(node: &mut Node, call: &mut Call<'_>, selects: &dyn Fn(ConnId, &[u8]) -> bool) {
    let selected = node.clients.iter().filter(|(conn, client)| selects(*conn, &client.user));
    for conn in selected.map(|(conn, _)| conn).collect::<Vec<_>>() {
        match node.clients.get_mut(conn) {
            Some(client) if conn == call.conn => client.close_after_reply = true,
            _ => node.close_at_once(call.now, conn, call.out),
        }
    }
}

fn dryrun(node: &Node, call: &Call<'_>) -> CommandResult {
    let (name, words) = (&call.argv[2], &call.argv[3..]);
    let Some(user) = node.users.get(name) else {
        return Err(CommandError::text(format!("ERR User '{}' not found", text(name))));
    };
    let Ok(command) = look_up(node.profile, words) else {
        return Err(CommandError::text(format!("ERR Command '{}' not found", text(&words[0]))));
    };
    if !command.accepts_arg_count(words.len()) {
        return Err(CommandError::WrongArity(command.name.into()));
    }
    let Err(denial) = node.users.check(user, command, words) else { return Ok(Reply::OK) };
    let verb = if denial == Denial::Command { "run" } else { "access" };
    let (kind, name) = denial.subject(command, words);
    let user_label = if node.profile.rules().names_acl_user {
        format!("User {}", text(&user.name))
    } else {
        "This user".into()
    };
    Ok(Reply::bulk(format!(
        "{user_label} has no permissions to {verb} the '{}' {kind}",
        text(&name)
    )))
}

fn genpass(node: &mut Node, call: &Call<'_>) -> CommandResult {
    const MAX_BITS: i64 = 4096;
    let bits = match &call.argv[2..] {
        [] => 256,
        [bits] => int(bits)?,
        _ => return Err(too_many_args(call)),
    };
    if !(1..=MAX_BITS).contains(&bits) {
        return Err(CommandError::text(
            "ERR ACL GENPASS argument must be the number of bits for the output password, a \
             positive number up to 4096",
        ));
    }
    let digit = |_| char::from(b"0123456789abcdef"[node.rng.below(16) as usize]);
    Ok(Reply::bulk((0..(bits + 3) / 4).map(digit).collect::<String>()))
}

fn getuser(node: &Node, user: &AclUser) -> Reply {
    let row = |name: &'static str, value| (Reply::bulk(name), value);
    let mut channels = user.channel_rules();
    channels.retain(|rule| rule.starts_with('&'));
    let mut fields = vec![
        row("flags", Reply::Set(user.flags().map(Reply::bulk).collect())),
        row("passwords", Reply::Array(user.passwords.iter().cloned().map(Reply::bulk).collect())),
        row("commands", Reply::bulk(node.users.command_rules(user).join(" "))),
        row("keys", Reply::bulk(user.key_rules().join(" "))),
        row("channels", Reply::bulk(channels.join(" "))),
    ];
    fields.extend(
        node.profile.rules().acl_databases.then(|| row("databases", Reply::bulk("alldbs"))),
    );
    fields.push(row("selectors", Reply::Array(Vec::new())));
    Reply::Map(fields)
}
