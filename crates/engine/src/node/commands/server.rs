//! Server administration and replication commands, such as `TIME`, `ROLE`, `WAIT`, `PSYNC`, `SAVE` and `SHUTDOWN`.
//!
//! In Redis: server.c, replication.c, debug.c. Commands that Redis rejects in cluster mode are rejected here too.

use super::table::node;
use super::unsimulated::not_simulated;
use super::{Call, Command, Outcome, command_info, config, debug, info};
use crate::node::Node;
use crate::node::clients::Blocked;
use crate::node::dataset::Snapshot;
use crate::node::persistence::Persistence;
use crate::node::replication::PsyncOutcome;
use slotlab_common::primitives::{Host, HostPort, Millis, Reply};
use slotlab_keyspace::arguments::{int, is_keyword, text};
use slotlab_keyspace::row::{CommandFlags, group};
use slotlab_keyspace::{CommandError, KeyPositions};

const ADMIN: CommandFlags = CommandFlags::ADMIN
    .or(CommandFlags::NOSCRIPT)
    .or(CommandFlags::LOADING)
    .or(CommandFlags::STALE);
const OFFLINE: CommandFlags =
    CommandFlags::ADMIN.or(CommandFlags::NOSCRIPT).or(CommandFlags::NO_ASYNC_LOADING);
const LOADING_STALE: CommandFlags = CommandFlags::LOADING.or(CommandFlags::STALE);
const QUICK: CommandFlags = LOADING_STALE.or(CommandFlags::FAST);

pub(super) const COMMANDS: &[Command] = &[
    node("time", 1, QUICK, KeyPositions::None, time),
    node("lastsave", 1, QUICK, KeyPositions::None, |node, _| {
        Reply::Int(node.persistence().saved_at().unix_s() as i64).into()
    }),
    node(
        "role",
        1,
        LOADING_STALE.or(CommandFlags::NOSCRIPT).or(CommandFlags::FAST),
        KeyPositions::None,
        |node, _| node.replication.role_reply().into(),
    ),
    node("wait", 3, CommandFlags::NOSCRIPT, KeyPositions::None, wait),
    node("info", -1, LOADING_STALE, KeyPositions::None, info::info),
    node("replconf", -1, ADMIN.or(CommandFlags::ALLOW_BUSY), KeyPositions::None, replconf),
    node("psync", -3, OFFLINE.or(CommandFlags::NO_MULTI), KeyPositions::None, psync),
    node("sync", 1, OFFLINE.or(CommandFlags::NO_MULTI), KeyPositions::None, sync),
    node(
        "shutdown",
        -1,
        ADMIN.or(CommandFlags::NO_MULTI).or(CommandFlags::ALLOW_BUSY),
        KeyPositions::None,
        |node, call| optional(node.shutdown_command(call.now, call.conn, &call.argv, call.out)),
    ),
    node("replicaof", 3, OFFLINE.or(CommandFlags::STALE), KeyPositions::None, replicaof),
    node("slaveof", 3, OFFLINE.or(CommandFlags::STALE), KeyPositions::None, replicaof),
    node(
        "failover",
        -1,
        CommandFlags::ADMIN.or(CommandFlags::NOSCRIPT).or(CommandFlags::STALE),
        KeyPositions::None,
        |node, call| {
            if !node.config.cluster_enabled {
                return not_simulated(node, call);
            }
            CommandError::text(
                "ERR FAILOVER not allowed in cluster mode. Use CLUSTER FAILOVER command instead.",
            )
            .into()
        },
    ),
    node(
        "swapdb",
        3,
        CommandFlags::WRITE.or(CommandFlags::FAST),
        KeyPositions::None,
        |node, call| {
            if !node.config.cluster_enabled {
                return not_simulated(node, call);
            }
            CommandError::text("ERR SWAPDB is not allowed in cluster mode").into()
        },
    ),
    node("save", 1, OFFLINE.or(CommandFlags::NO_MULTI), KeyPositions::None, |node, call| {
        node.clients.stats.rdb_saves += 1;
        node.in_persistence(call.now, call.out, Persistence::save_and_log);
        Reply::OK.into()
    }),
    node("bgsave", -1, OFFLINE, KeyPositions::None, |node, call| {
        // The snapshot has the current dataset, and is complete before any client can observe it.
        node.in_persistence(call.now, call.out, Persistence::save_in_background);
        node.clients.stats.rdb_saves += 1;
        Reply::Simple("Background saving started".into()).into()
    }),
    node("bgrewriteaof", 1, OFFLINE, KeyPositions::None, |node, call| {
        node.in_persistence(call.now, call.out, |persistence, cx| {
            persistence.rewrite_aof(false, cx)
        });
        Reply::Simple("Background append only file rewriting started".into()).into()
    }),
    node("debug", -2, ADMIN.or(CommandFlags::PROTECTED), KeyPositions::None, debug::debug),
    group("config", -2, config::SUBCOMMANDS),
    Command {
        subcommands: command_info::SUBCOMMANDS,
        ..node("command", -1, LOADING_STALE, KeyPositions::None, command_info::all)
    },
];

/// Converts a handler's optional reply to an outcome. `None` means that nothing more is sent.
fn optional(reply: Option<Reply>) -> Outcome {
    reply.map_or(Outcome::Silent, Outcome::Reply)
}

fn time(_: &mut Node, call: &mut Call<'_>) -> Outcome {
    let micros = call.now.0;
    let parts = [micros / 1_000_000, micros % 1_000_000];
    Reply::Array(parts.map(|part| Reply::bulk(part.to_string())).to_vec()).into()
}

fn replicaof(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    if node.config.cluster_enabled {
        return CommandError::text("ERR REPLICAOF not allowed in cluster mode.").into();
    }
    let (host, port) = (Host::read(&text(&call.argv[1])), text(&call.argv[2]).parse::<u16>());
    if is_keyword(&call.argv[1], "no") && is_keyword(&call.argv[2], "one") {
        node.replicate(call.now, None, call.out);
    } else if let (Some(host), Ok(port)) = (host, port) {
        node.replicate(call.now, Some(HostPort::new(host, port)), call.out);
    } else {
        return CommandError::text("ERR Invalid master port").into();
    }
    Reply::OK.into()
}

fn replconf(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    let option =
        call.argv[1..].as_chunks::<2>().0.iter().rfind(|pair| is_keyword(&pair[0], "rdb-only"));
    if let (Some(pair), Some(client)) = (option, node.clients.get_mut(call.conn)) {
        client.rdb_only = pair[1] == "1";
    }
    optional(node.in_replication(call.now, call.out, |replication, cx| {
        replication.replconf(call.conn, &call.argv, cx)
    }))
}

/// The simulated replication stream is not serialized to bytes, so only a simulated replica can follow it.
const EXTERNAL_REPLICA: &str = "ERR replication to a server outside of Slotlab is not simulated";

fn psync(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    if node.clients.get(call.conn).is_some_and(|client| client.is_external) {
        return CommandError::text(EXTERNAL_REPLICA).into();
    }
    let peer = node.clients.peer(call.conn);
    let outcome = node.in_replication(call.now, call.out, |replication, cx| {
        replication.psync(call.conn, peer, &call.argv, cx)
    });
    match outcome {
        Err(error) => return error.into(),
        Ok(PsyncOutcome::NeedsFork) => node.fork_for_replicas(call.now, call.out),
        Ok(PsyncOutcome::Continue | PsyncOutcome::WaitForFork) => {}
    }
    Outcome::Silent
}

/// `SYNC`: replies at once with an RDB snapshot of the dataset. It serves clients; replicas use `PSYNC`.
fn sync(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    if node.clients.get(call.conn).is_some_and(|client| client.is_external && !client.rdb_only) {
        return CommandError::text(EXTERNAL_REPLICA).into();
    }
    if !node.replication.can_serve_sync() {
        return CommandError::text("NOMASTERLINK Can't SYNC while not connected with my master")
            .into();
    }
    let snapshot = Snapshot::new(call.now, &node.keyspace, *node.replication.history());
    Reply::Bulk(snapshot.rdb()).into()
}

fn wait(node: &mut Node, call: &mut Call<'_>) -> Outcome {
    if node.replication.master().is_some() {
        return CommandError::text(
            "ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 \
             if a replica is configured to be writable (which is not the default) writes to \
             replicas are just local and are not propagated.",
        )
        .into();
    }
    let wanted = match int(&call.argv[1]) {
        Ok(wanted) => wanted,
        Err(error) => return error.into(),
    };
    let timeout = match int(&call.argv[2]) {
        Ok(ms) if ms < 0 => return CommandError::text("ERR timeout is negative").into(),
        Ok(ms) => ms as u64,
        Err(_) => {
            return CommandError::text("ERR timeout is not an integer or out of range").into();
        }
    };
    let offset = node.clients.get(call.conn).map_or(0, |client| client.write_offset);
    let count = i64::from(node.replication.acked_count(offset));
    if wanted <= count || !call.may_block {
        return Reply::Int(count).into();
    }
    let until = (timeout != 0).then(|| call.now + Millis(timeout));
    node.clients.block(call.conn, Blocked::Replicas { wanted, offset, until });
    node.replication.want_acks();
    Outcome::Blocked
}
