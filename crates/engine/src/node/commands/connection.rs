//! Connection commands, such as `PING`, `AUTH`, `HELLO`, `CLIENT`, `ASKING` and `READONLY`.
//!
//! In Redis: networking.c, `askingCommand` (cluster.c). Spec: redirections 4.

use super::acl_log::log_failed_login;
use super::table::node;
use super::{Call, Command, Outcome, client_list, tracking};
use crate::node::Node;
use crate::node::clients::{Client, PauseKind, PausePurpose};
use crate::node::io::ConnId;
use bytes::Bytes;
use slotlab_common::model::config::AclUser;
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Millis, Reply};
use slotlab_keyspace::arguments::{int, is_keyword, lower, text};
use slotlab_keyspace::row::{CommandFlags, group, help};
use slotlab_keyspace::{CommandError, CommandResult, KeyPositions};

const ALWAYS: CommandFlags = CommandFlags::NOSCRIPT
    .or(CommandFlags::LOADING)
    .or(CommandFlags::STALE)
    .or(CommandFlags::FAST)
    .or(CommandFlags::NO_AUTH)
    .or(CommandFlags::ALLOW_BUSY);
const CLIENT: CommandFlags =
    CommandFlags::NOSCRIPT.or(CommandFlags::LOADING).or(CommandFlags::STALE);
const ADMIN: CommandFlags = CLIENT.or(CommandFlags::ADMIN);

pub(super) const COMMANDS: &[Command] = &[
    node(
        "ping",
        -1,
        CommandFlags::FAST.or(CommandFlags::WHILE_SUBSCRIBED),
        KeyPositions::None,
        ping,
    ),
    node(
        "echo",
        2,
        CommandFlags::LOADING.or(CommandFlags::STALE).or(CommandFlags::FAST),
        KeyPositions::None,
        |_, call| Reply::Bulk(call.argv[1].clone()).into(),
    ),
    node("auth", -2, ALWAYS, KeyPositions::None, auth),
    node("hello", -1, ALWAYS, KeyPositions::None, hello),
    node(
        "reset",
        1,
        ALWAYS.or(CommandFlags::WHILE_SUBSCRIBED).or(CommandFlags::NEVER_QUEUED),
        KeyPositions::None,
        reset,
    ),
    node(
        "quit",
        -1,
        ALWAYS.or(CommandFlags::WHILE_SUBSCRIBED).or(CommandFlags::NEVER_QUEUED),
        KeyPositions::None,
        quit,
    ),
    node(
        "select",
        2,
        CommandFlags::LOADING.or(CommandFlags::STALE).or(CommandFlags::FAST),
        KeyPositions::None,
        select,
    ),
    node("asking", 1, CommandFlags::FAST, KeyPositions::None, |node, call| {
        cluster_flag(node, call, |client| client.asking = true)
    }),
    node(
        "readonly",
        1,
        CommandFlags::LOADING.or(CommandFlags::STALE).or(CommandFlags::FAST),
        KeyPositions::None,
        |node, call| cluster_flag(node, call, |client| client.readonly = true),
    ),
    node(
        "readwrite",
        1,
        CommandFlags::LOADING.or(CommandFlags::STALE).or(CommandFlags::FAST),
        KeyPositions::None,
        |node, call| cluster_flag(node, call, |client| client.readonly = false),
    ),
    group(
        "client",
        -2,
        &[
            node("client|id", 2, CLIENT, KeyPositions::None, |node, call| {
                Reply::Int(node.clients.get(call.conn).map_or(0, |client| client.id as i64)).into()
            }),
            node("client|getname", 2, CLIENT, KeyPositions::None, |node, call| {
                let name = node.clients.get(call.conn).map(|client| client.name.clone());
                name.filter(|name| !name.is_empty()).map_or(Reply::Nil, Reply::Bulk).into()
            }),
            node("client|setname", 3, CLIENT, KeyPositions::None, |node, call| {
                let name = call.argv[2].clone();
                set_name(node, call.conn, name).map(|()| Reply::OK).into()
            }),
            node("client|list", -2, ADMIN, KeyPositions::None, client_list::list),
            node("client|info", 2, CLIENT, KeyPositions::None, client_list::info),
            node("client|pause", -3, ADMIN, KeyPositions::None, pause),
            node("client|unpause", 2, ADMIN, KeyPositions::None, |node, call| {
                node.clients.unpause(PausePurpose::Command);
                call.out.availability_changed = true;
                Reply::OK.into()
            }),
            node("client|kill", -3, ADMIN, KeyPositions::None, super::kill::kill),
            node("client|no-evict", 3, ADMIN, KeyPositions::None, no_evict),
            help("client|help"),
            tracking::CACHING,
            tracking::TRACKING,
            tracking::GETREDIR,
            tracking::TRACKINGINFO,
            node("client|unblock", -3, ADMIN, KeyPositions::None, unblock),
            node("client|reply", 3, CLIENT, KeyPositions::None, client_reply),
        ],
    ),
];

fn ping(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    if 2 < call.argv.len() {
        return CommandError::WrongArity("ping".into()).into();
    }
    let message = call.argv.get(1).cloned();
    let client = node.clients.get(call.conn);
    let is_resp2 = client.is_some_and(|client| client.protocol == Protocol::Resp2);
    if is_resp2 && node.clients.subscriptions.count(call.conn) != 0 {
        let message = Reply::Bulk(message.unwrap_or_default());
        return Reply::Array(vec![Reply::bulk("pong"), message]).into();
    }
    message.map_or(Reply::Simple("PONG".into()), Reply::Bulk).into()
}

/// Checks a password. In Redis: `ACLAuthenticateUser`.
fn authenticate(
    node: &mut Node,
    call: &Call<'_>,
    user: &[u8],
    password: &[u8],
) -> Result<(), CommandError> {
    if !node.users.get(user).is_some_and(|user| user.accepts(password)) {
        log_failed_login(node, call, user);
        return Err(CommandError::text(
            "WRONGPASS invalid username-password pair or user is disabled.",
        ));
    }
    if let Some(client) = node.clients.get_mut(call.conn) {
        client.authenticated = true;
        client.user = Bytes::copy_from_slice(user);
    }
    Ok(())
}

fn auth(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let argv = call.argv.clone();
    let (user, password): (&[u8], &Bytes) = match &argv[1..] {
        [_] if node.users.default_user().nopass => {
            return CommandError::text(
                "ERR AUTH <password> called without any password configured for the default user. \
                 Are you sure your configuration is correct?",
            )
            .into();
        }
        [password] => (b"default", password),
        [user, password] => (user, password),
        _ => return CommandError::Syntax.into(),
    };
    authenticate(node, call, user, password).map(|()| Reply::OK).into()
}

fn set_name(node: &mut Node, conn: ConnId, name: Bytes) -> Result<(), CommandError> {
    if !name.iter().all(|c| (b'!'..=b'~').contains(c)) {
        return Err(CommandError::text(
            "ERR Client names cannot contain spaces, newlines or special characters.",
        ));
    }
    if let Some(client) = node.clients.get_mut(conn) {
        client.name = name;
    }
    Ok(())
}

fn hello(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    answer_hello(node, call).into()
}

fn answer_hello(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let argv = call.argv.clone();
    let version = match argv.get(1).map(|word| (int(word), word)) {
        None => None,
        Some((Ok(2), _)) => Some(Protocol::Resp2),
        Some((Ok(3), _)) => Some(Protocol::Resp3),
        Some((Ok(_), _)) => {
            return Err(CommandError::text("NOPROTO unsupported protocol version"));
        }
        Some((Err(_), _)) => {
            return Err(CommandError::text(
                "ERR Protocol version is not an integer or out of range",
            ));
        }
    };
    let mut words = argv.iter().skip(2);
    while let Some(word) = words.next() {
        let syntax =
            || CommandError::text(format!("ERR Syntax error in HELLO option '{}'", text(word)));
        if is_keyword(word, "auth") {
            let user = words.next().ok_or_else(syntax)?;
            let password = words.next().ok_or_else(syntax)?;
            authenticate(node, call, user, password)?;
        } else if is_keyword(word, "setname") {
            set_name(node, call.conn, words.next().ok_or_else(syntax)?.clone())?;
        } else {
            return Err(syntax());
        }
    }
    let is_replica = node.replication.master().is_some();
    let (in_cluster, profile) = (node.config.cluster_enabled, node.profile);
    let Some(client) = node.clients.get_mut(call.conn) else { return Ok(Reply::Nil) };
    if !client.authenticated {
        return Err(CommandError::text(
            "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO \
             AUTH <user> <pass> option can be used to authenticate the client and select \
             the RESP protocol version at the same time",
        ));
    }
    client.protocol = version.unwrap_or(client.protocol);
    let proto = if client.protocol == Protocol::Resp3 { 3 } else { 2 };
    let row = |name: &'static str, value: Reply| (Reply::bulk(name), value);
    Ok(Reply::Map(vec![
        row("server", Reply::bulk(profile.product().to_ascii_lowercase())),
        row("version", Reply::bulk(profile.version())),
        row("proto", Reply::Int(proto)),
        row("id", Reply::Int(client.id as i64)),
        row("mode", Reply::bulk(if in_cluster { "cluster" } else { "standalone" })),
        row("role", Reply::bulk(if is_replica { "replica" } else { "master" })),
        row("modules", super::containers::modules(profile)),
    ]))
}

fn reset(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    node.clients.subscriptions.remove_all(call.conn);
    node.clients.monitors.retain(|conn| *conn != call.conn);
    node.clients.stop_tracking(call.conn);
    if let Some(client) = node.clients.get_mut(call.conn) {
        client.discard();
        client.asking = false;
        client.readonly = false;
        client.reply_mode.off = false;
        client.reply_mode.skip_next = false;
        client.protocol = Protocol::Resp2;
        client.authenticated = node.users.is_open();
        client.user = Bytes::from(AclUser::DEFAULT);
        client.name = Bytes::new();
        client.details.no_touch = false;
    }
    Reply::Simple("RESET".into()).into()
}

fn quit(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    if let Some(client) = node.clients.get_mut(call.conn) {
        client.close_after_reply = true;
    }
    Reply::OK.into()
}

fn select(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    match int(&call.argv[1]) {
        Err(parse_error) => parse_error.into(),
        Ok(0) => Reply::OK.into(),
        Ok(index) if (1..node.config.number("cluster-databases").unwrap_or(1)).contains(&index) => {
            CommandError::text("ERR other databases are not simulated").into()
        }
        Ok(_) if node.config.cluster_enabled => {
            CommandError::text("ERR SELECT is not allowed in cluster mode").into()
        }
        Ok(index) if (1..databases(node)).contains(&index) => {
            CommandError::text("ERR other databases are not simulated").into()
        }
        Ok(_) => CommandError::text("ERR DB index is out of range").into(),
    }
}

fn databases(node: &Node) -> i64 {
    node.config.get("databases").and_then(|count| count.parse().ok()).unwrap_or(1)
}

fn cluster_flag(node: &mut Node, call: &mut Call<'_>, set: fn(&mut Client)) -> Outcome {
    let works_anywhere =
        node.profile.rules().cluster_commands_anywhere && call.command.name != "asking";
    if !node.config.cluster_enabled && !works_anywhere {
        return CommandError::ClusterOff.into();
    }
    if let Some(client) = node.clients.get_mut(call.conn) {
        set(client);
    }
    Reply::OK.into()
}

fn no_evict(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let never_evicted = match lower(&call.argv[2]).as_str() {
        "on" => true,
        "off" => false,
        _ => return CommandError::Syntax.into(),
    };
    if let Some(client) = node.clients.get_mut(call.conn) {
        client.never_evicted = never_evicted;
    }
    Reply::OK.into()
}

/// `CLIENT UNBLOCK`: ends another client's wait, either as a timeout or with an error.
fn unblock(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let with_error = match &call.argv[3..] {
        [] => false,
        [reason] if is_keyword(reason, "timeout") => false,
        [reason] if is_keyword(reason, "error") => true,
        [_] => {
            return CommandError::text("ERR CLIENT UNBLOCK reason should be TIMEOUT or ERROR")
                .into();
        }
        _ => {
            return CommandError::UnknownOrArity { sub: text(&call.argv[1]), container: "CLIENT" }
                .into();
        }
    };
    let id = match int(&call.argv[2]) {
        Ok(id) => id,
        Err(parse_error) => return parse_error.into(),
    };
    let is_target = |client: &Client| client.id as i64 == id && client.may_be_unblocked();
    let Some(conn) =
        node.clients.iter().find(|(_, client)| is_target(client)).map(|(conn, _)| conn)
    else {
        return Reply::Int(0).into();
    };
    let command = node.clients.get(conn).map_or("", |client| client.last_command);
    if with_error {
        let error_reply = Reply::error("UNBLOCKED client unblocked via CLIENT UNBLOCK");
        node.unblock(call.now, conn, error_reply, call.out);
    } else {
        node.end_of_wait(call.now, conn, call.out);
    }
    // The unblocked command counts as failed, whichever reply it got.
    node.clients.stats.count_served(command, &Reply::error("UNBLOCKED"));
    Reply::Int(1).into()
}

fn client_reply(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let Some(client) = node.clients.get_mut(call.conn) else { return Outcome::Silent };
    match lower(&call.argv[2]).as_str() {
        "on" => {
            client.reply_mode.off = false;
            client.reply_mode.skip = false;
            return Reply::OK.into();
        }
        "off" => client.reply_mode.off = true,
        "skip" => client.reply_mode.skip_next = !client.reply_mode.off,
        _ => return CommandError::Syntax.into(),
    }
    Outcome::Silent
}

fn pause(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let kind = match call.argv.get(3) {
        None => PauseKind::Everything,
        Some(word) if is_keyword(word, "all") => PauseKind::Everything,
        Some(word) if is_keyword(word, "write") => PauseKind::Writes,
        Some(_) => return CommandError::text("ERR CLIENT PAUSE mode must be WRITE or ALL").into(),
    };
    let invalid = || CommandError::text("ERR timeout is not an integer or out of range");
    let ms = match int(&call.argv[2]) {
        Ok(ms) => ms,
        Err(_) => return invalid().into(),
    };
    let Ok(ms) = u64::try_from(ms) else {
        return CommandError::text("ERR timeout is negative").into();
    };
    node.clients.pause(PausePurpose::Command, kind, call.now + Millis(ms));
    call.out.availability_changed = true;
    Reply::OK.into()
}
