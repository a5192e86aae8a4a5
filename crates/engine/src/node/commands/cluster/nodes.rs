//! `CLUSTER` subcommands that change membership, roles and epochs, such as `MEET`, `FORGET`, `REPLICATE`, `FAILOVER`
//! and `RESET`.
//!
//! This file validates the arguments and produces the error replies; the cluster subsystem makes the changes. In Redis:
//! `clusterCommand`. Spec: commands 3, failover 6.

use super::require_node;
use crate::node::Node;
use crate::node::cluster::PeerIx;
use crate::node::commands::Call;
use crate::node::log::Level::Notice;
use bytes::Bytes;
use slotlab_common::model::Epoch;
use slotlab_common::model::server_event::ManualMode;
use slotlab_common::primitives::Reply;
use slotlab_keyspace::arguments::{int, is_keyword, text};
use slotlab_keyspace::{CommandError, CommandResult};
use std::net::IpAddr;

pub(super) fn meet(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    if 5 < call.argv.len() {
        return Err(too_many_args(call));
    }
    let (host, port) = (&call.argv[2], &call.argv[3]);
    let bad_port = |port_kind: &str, word: &Bytes| {
        CommandError::text(format!("ERR Invalid TCP {port_kind} port specified: {}", text(word)))
    };
    let base = int(port).map_err(|_| bad_port("base", port))?;
    let bus = match call.argv.get(4) {
        Some(word) => int(word).map_err(|_| bad_port("bus", word))?,
        None => base.saturating_add(10_000),
    };
    let in_range = |port: i64| u16::try_from(port).ok().filter(|port| *port != 0);
    for (port, name) in [(base, "Port"), (bus, "Cluster bus port")] {
        if in_range(port).is_none() && node.profile.rules().checks_port_range {
            return Err(CommandError::text(format!("ERR {name} number is out of range")));
        }
    }
    let ip: Option<IpAddr> = text(host).parse().ok();
    let (Some(ip), Some(base), Some(bus)) = (ip, in_range(base), in_range(bus)) else {
        let address = format!("{}:{}", text(host), text(port));
        return Err(CommandError::text(format!("ERR Invalid node address specified: {address}")));
    };
    log_request(node, call, format_args!("Cluster meet {ip}:{base}"));
    node.in_cluster(call.now, call.out, |cluster, cx| cluster.meet(ip.into(), base, bus, cx));
    Ok(Reply::OK)
}

fn log_request(node: &Node, call: &mut Call<'_>, request: std::fmt::Arguments<'_>) {
    if node.profile.rules().logs_requests {
        call.out.log.write(Notice, format_args!("{request} (user request from '')."));
    }
}

/// The error for too many arguments. `FAILOVER`, `MEET` and `RESET` check this themselves, since their arity is only a
/// minimum.
fn too_many_args(call: &Call<'_>) -> CommandError {
    CommandError::UnknownOrArity { sub: text(&call.argv[1]), container: "CLUSTER" }
}

pub(super) fn forget(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let peer = match require_node(node, &call.argv[2]) {
        Err(_)
            if slotlab_common::primitives::NodeId::from_hex(&call.argv[2])
                .is_some_and(|id| node.cluster.was_forgotten(&id)) =>
        {
            return Ok(Reply::OK);
        }
        peer => peer?,
    };
    if peer == PeerIx::MYSELF {
        return Err(CommandError::text("ERR I tried hard but I can't forget myself..."));
    }
    if node.cluster.is_replica() && node.cluster.me().master() == Some(peer) {
        return Err(CommandError::text("ERR Can't forget my master!"));
    }
    log_request(node, call, format_args!("Cluster forget {}", node.cluster.peer(peer).id()));
    node.in_cluster(call.now, call.out, |cluster, cx| cluster.forget(peer, cx));
    Ok(Reply::OK)
}

/// Valkey's REPLICATE, which also takes NO ONE.
pub(super) fn replicate_or_leave(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    match &call.argv[2..] {
        [_] => return replicate(node, call),
        [no, one] if is_keyword(no, "no") && is_keyword(one, "one") => {}
        _ => return Err(too_many_args(call)),
    }
    if node.cluster.is_replica() {
        call.out.log.write(
            Notice,
            "Stop replication and turning myself into empty primary (request from '').",
        );
        node.in_cluster(call.now, call.out, |cluster, cx| cluster.leave_shard(cx));
    }
    Ok(Reply::OK)
}

pub(super) fn replicate(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let master = require_node(node, &call.argv[2])?;
    if master == PeerIx::MYSELF {
        return Err(CommandError::text("ERR Can't replicate myself"));
    }
    if node.cluster.peer(master).is_replica() {
        return Err(CommandError::text("ERR I can only replicate a master, not a replica."));
    }
    let me = node.cluster.me();
    let is_empty = me.slots().is_empty() && node.keyspace.is_empty();
    if !me.is_replica() && !is_empty {
        return Err(CommandError::text(
            "ERR To set a master the node must be empty and without assigned slots.",
        ));
    }
    node.in_cluster(call.now, call.out, |cluster, cx| cluster.replicate(master, cx));
    Ok(Reply::OK)
}

pub(super) fn failover(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let mode = match &call.argv[2..] {
        [] => ManualMode::Default,
        [word] if is_keyword(word, "force") => ManualMode::Force,
        [word] if is_keyword(word, "takeover") => ManualMode::Takeover,
        [_] => return Err(CommandError::Syntax),
        _ => return Err(too_many_args(call)),
    };
    let me = node.cluster.me();
    if !me.is_replica() {
        return Err(CommandError::text("ERR You should send CLUSTER FAILOVER to a replica"));
    }
    let Some(master) = me.master().map(|master| node.cluster.peer(master)) else {
        return Err(CommandError::text("ERR I'm a replica but my master is unknown to me"));
    };
    let reachable = !master.has_failed() && master.is_linked();
    if mode == ManualMode::Default && !reachable {
        return Err(CommandError::text(
            "ERR Master is down or failed, please use CLUSTER FAILOVER FORCE",
        ));
    }
    node.in_cluster(call.now, call.out, |cluster, cx| cluster.begin_manual_failover(mode, cx));
    Ok(Reply::OK)
}

pub(super) fn reset(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let hard = match &call.argv[2..] {
        [] => false,
        [word] if is_keyword(word, "hard") => true,
        [word] if is_keyword(word, "soft") => false,
        [_] => return Err(CommandError::Syntax),
        _ => return Err(too_many_args(call)),
    };
    if !node.cluster.is_replica() && !node.keyspace.is_empty() {
        return Err(CommandError::text(
            "ERR CLUSTER RESET can't be called with master nodes containing keys",
        ));
    }
    log_request(node, call, format_args!("Cluster reset"));
    node.in_cluster(call.now, call.out, |cluster, cx| cluster.reset(hard, cx));
    Ok(Reply::OK)
}

pub(super) fn set_epoch(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let number = int(&call.argv[2])?;
    let Ok(epoch) = u64::try_from(number) else {
        return Err(CommandError::text(format!("ERR Invalid config epoch specified: {number}")));
    };
    if 1 < node.cluster.known_count() {
        return Err(CommandError::text(
            "ERR The user can assign a config epoch only when the node does not know any other \
             node.",
        ));
    }
    if node.cluster.me().config_epoch() != Epoch(0) {
        return Err(CommandError::text("ERR Node config epoch is already non-zero"));
    }
    node.cluster.set_config_epoch(Epoch(epoch), call.out);
    Ok(Reply::OK)
}

pub(super) fn bumpepoch(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let (word, epoch) = match node.cluster.bump_epoch_and_save(call.out) {
        Some(epoch) => ("BUMPED", epoch),
        None => ("STILL", node.cluster.me().config_epoch()),
    };
    Ok(Reply::Simple(Bytes::from(format!("{word} {epoch}"))))
}

pub(super) fn saveconfig(node: &mut Node, _: &mut Call<'_>) -> CommandResult {
    node.cluster.save_config();
    Ok(Reply::OK)
}
