//! Read-only `CLUSTER` subcommands, such as `INFO`, `NODES`, `SLOTS`, `SHARDS` and `LINKS`.
//!
//! All of it is this node's view. In Redis: cluster.c `clusterCommand`, `clusterReplyMultiBulkSlots`,
//! `addShardReplyForClusterShards`. Spec: commands 2.

use super::require_node;
use crate::node::Node;
use crate::node::cluster::{Peer, PeerIx};
use crate::node::commands::Call;
use crate::node::route::endpoint;
use bytes::Bytes;
use slotlab_common::model::config::EndpointType;
use slotlab_common::model::message::{Flags, MessageKind};
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{NodeId, SlotSet};
use slotlab_common::primitives::{Reply, Slot};
use slotlab_keyspace::arguments::int;
use slotlab_keyspace::{CommandError, CommandResult};
use std::fmt::Write;

pub(super) fn myid(node: &mut Node, _: &mut Call<'_>) -> CommandResult {
    Ok(Reply::bulk(node.cluster.myself().to_string()))
}

pub(super) fn keyslot(_: &mut Node, call: &mut Call<'_>) -> CommandResult {
    Ok(Reply::Int(i64::from(Slot::of(&call.argv[2]).number())))
}

pub(super) fn nodes(node: &mut Node, _: &mut Call<'_>) -> CommandResult {
    Ok(Reply::Verbatim(Bytes::from(node.cluster.topology().to_string())))
}

pub(super) fn countkeysinslot(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let slot = u16::try_from(int(&call.argv[2])?).ok().and_then(Slot::new);
    let slot = slot.ok_or_else(|| CommandError::text("ERR Invalid slot"))?;
    Ok(Reply::Int(if hides_keys(node, slot) {
        0
    } else {
        node.keyspace.count_in_slot(slot) as i64
    }))
}

fn hides_keys(node: &Node, slot: Slot) -> bool {
    let serving = node.cluster.me().master().unwrap_or(PeerIx::MYSELF);
    node.profile.rules().hides_foreign_keys
        && node.cluster.owner(slot) != Some(serving)
        && node.cluster.importing(slot).is_none()
}

pub(super) fn getkeysinslot(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let slot = u16::try_from(int(&call.argv[2])?).ok().and_then(Slot::new);
    let count = usize::try_from(int(&call.argv[3])?).ok();
    let (Some(slot), Some(count)) = (slot, count) else {
        return Err(CommandError::text("ERR Invalid slot or number of keys"));
    };
    let keys =
        node.keyspace.slot_keys(slot).take(if hides_keys(node, slot) { 0 } else { count }).cloned();
    Ok(Reply::Array(keys.map(Reply::Bulk).collect()))
}

pub(super) fn reports(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let peer = require_node(node, &call.argv[2])?;
    let timeout = node.config.cluster_node_timeout;
    Ok(Reply::Int(node.cluster.failure_reports(call.now, peer, timeout) as i64))
}

pub(super) fn replicas(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let master = require_node(node, &call.argv[2])?;
    let master = node.cluster.peer(master);
    if master.is_replica() {
        return Err(CommandError::text("ERR The specified node is not a master"));
    }
    let line = |replica| Reply::bulk(node.cluster.node_line(replica).to_string());
    Ok(Reply::Array(master.replicas().map(line).collect()))
}

pub(super) fn info(node: &mut Node, call: &mut Call<'_>) -> CommandResult {
    let cluster = &node.cluster;
    let slots_of = |flags: Flags| {
        let failed = cluster.peers().filter(|(_, peer)| peer.flags().has(flags));
        failed.map(|(_, peer)| u32::from(peer.slots().len())).sum::<u32>()
    };
    let (pfail, fail) = (slots_of(Flags::PFAIL), slots_of(Flags::FAIL));
    let assigned = u32::from(cluster.assigned_count());
    let mut text = String::new();
    let mut line = |name: &str, value: &dyn std::fmt::Display| {
        let _ = write!(text, "{name}:{value}\r\n");
    };
    line("cluster_state", &if cluster.state_ok() { "ok" } else { "fail" });
    line("cluster_slots_assigned", &assigned);
    line("cluster_slots_ok", &(assigned - pfail - fail));
    line("cluster_slots_pfail", &pfail);
    line("cluster_slots_fail", &fail);
    line("cluster_known_nodes", &cluster.known_count());
    line("cluster_size", &cluster.size());
    line("cluster_current_epoch", &cluster.current_epoch());
    line("cluster_my_epoch", &cluster.shown_epoch(PeerIx::MYSELF));
    let counters = cluster.counters();
    let directions = [("sent", false), ("received", true)];
    for (direction, received) in directions {
        let count = |kind| if received { counters.received(kind) } else { counters.sent(kind) };
        for (kind, word) in MessageKind::ALL {
            if count(kind) != 0 {
                line(&format!("cluster_stats_messages_{word}_{direction}"), &count(kind));
            }
        }
        let total = if received { counters.total_received() } else { counters.total_sent() };
        line(&format!("cluster_stats_messages_{direction}"), &total);
    }
    line("total_cluster_links_buffer_limit_exceeded", &cluster.links_over_limit());
    Ok(Reply::Verbatim(Bytes::from(crate::node::commands::info_versions::adapt(
        node, call.now, text,
    ))))
}

/// Whether `CLUSTER SLOTS` lists a replica. It omits failed replicas and those with a replication offset of 0.
fn is_listed(node: &Node, ix: PeerIx, peer: Peer<'_>) -> bool {
    offset_of(node, ix, peer) != 0 && !peer.has_failed()
}

fn offset_of(node: &Node, ix: PeerIx, peer: Peer<'_>) -> u64 {
    if ix == PeerIx::MYSELF { node.replication.bus_offset() } else { peer.offset() }
}

pub(super) fn slots(node: &mut Node, _: &mut Call<'_>) -> CommandResult {
    let mut rows: Vec<(Slot, Reply)> = Vec::new();
    for (ix, peer) in node.cluster.peers() {
        for (first, last) in peer.slots().ranges() {
            let mut row = vec![number(first.number()), number(last.number()), node_entry(node, ix)];
            for replica in peer.replicas() {
                if is_listed(node, replica, node.cluster.peer(replica)) {
                    row.push(node_entry(node, replica));
                }
            }
            rows.push((first, Reply::Array(row)));
        }
    }
    rows.arrange_by(|(first, _)| *first);
    Ok(Reply::Array(rows.into_iter().map(|(_, row)| row).collect()))
}

fn number(number: u16) -> Reply {
    Reply::Int(i64::from(number))
}

/// A node's entry in `CLUSTER SLOTS`: endpoint, port, ID, and a map of its other addresses.
fn node_entry(node: &Node, ix: PeerIx) -> Reply {
    let peer = node.cluster.peer(ix);
    let kind = node.config.preferred_endpoint_type;
    let preferred = endpoint(&node.cluster, &node.config, ix);
    let host = match kind {
        EndpointType::UnknownEndpoint => Reply::Nil,
        EndpointType::Ip | EndpointType::Hostname => Reply::bulk(preferred.host),
    };
    let mut other_addresses = Vec::new();
    if kind != EndpointType::Ip {
        other_addresses.push((Reply::bulk("ip"), ip(peer)));
    }
    if let Some(name) = peer.hostname().filter(|_| kind != EndpointType::Hostname) {
        other_addresses.push((Reply::bulk("hostname"), Reply::bulk(name.to_string())));
    }
    Reply::Array(vec![
        host,
        number(peer.port()),
        Reply::bulk(peer.id().to_string()),
        Reply::Map(other_addresses),
    ])
}

fn ip(peer: Peer<'_>) -> Reply {
    Reply::bulk(peer.ip().map(|ip| ip.to_string()).unwrap_or_default())
}

pub(super) fn shards(node: &mut Node, _: &mut Call<'_>) -> CommandResult {
    let (cluster, rules) = (&node.cluster, node.profile.rules());
    // With shard ids a replaced master stays in its shard.
    let mut shards: Vec<(NodeId, SlotSet, Vec<Reply>)> = Vec::new();
    for (ix, master) in cluster.peers().filter(|(_, peer)| peer.is_master()) {
        let id = cluster.shard(ix);
        let existing_ix =
            rules.shard_ids.then(|| shards.iter().position(|shard| shard.0 == id)).flatten();
        let at = existing_ix.unwrap_or_else(|| {
            shards.push((id, SlotSet::EMPTY, Vec::new()));
            shards.len() - 1
        });
        let has_failed =
            || master.has_failed() && master.replicas().all(|ix| cluster.peer(ix).has_failed());
        if master.owns_slots() && !(rules.hides_failed_shards && has_failed()) {
            shards[at].1 = SlotSet::clone(master.slots());
        }
        shards[at].2.extend(
            std::iter::once(ix).chain(master.replicas()).map(|ix| shard_node_entry(node, ix)),
        );
    }
    let reply = |(id, slots, members): (NodeId, SlotSet, Vec<Reply>)| {
        let bounds = slots.ranges().into_iter().flat_map(|(first, last)| [first, last]);
        let slots = Reply::Array(bounds.map(|slot| number(slot.number())).collect());
        let mut fields =
            vec![(Reply::bulk("slots"), slots), (Reply::bulk("nodes"), Reply::Array(members))];
        fields.extend(
            rules.shards_have_ids.then(|| (Reply::bulk("id"), Reply::bulk(id.to_string()))),
        );
        Reply::Map(fields)
    };
    Ok(Reply::Array(shards.into_iter().map(reply).collect()))
}

/// A node in CLUSTER SHARDS.
fn shard_node_entry(node: &Node, ix: PeerIx) -> Reply {
    let peer = node.cluster.peer(ix);
    let offset = offset_of(node, ix, peer);
    let health = if peer.has_failed() {
        "fail"
    } else if peer.is_replica() && offset == 0 {
        "loading"
    } else {
        "online"
    };
    let role = if peer.is_replica() { "replica" } else { "master" };
    let preferred = endpoint(&node.cluster, &node.config, ix);
    let mut rows = vec![("id", Reply::bulk(peer.id().to_string()))];
    // A node without an address has no port either.
    if peer.port() != 0 {
        rows.push(("port", number(peer.port())));
    }
    rows.extend([("ip", ip(peer)), ("endpoint", Reply::bulk(preferred.host))]);
    if let Some(name) = &peer.hostname() {
        rows.push(("hostname", Reply::bulk(name.to_string())));
    }
    rows.push(("role", Reply::bulk(role)));
    rows.push(("replication-offset", Reply::Int(offset as i64)));
    rows.push(("health", Reply::bulk(health)));
    Reply::Map(rows.into_iter().map(|(name, value)| (Reply::bulk(name), value)).collect())
}

pub(super) fn links(node: &mut Node, _: &mut Call<'_>) -> CommandResult {
    let row = |row: crate::node::cluster::LinkRow| {
        let direction = if row.outbound { "to" } else { "from" };
        let (used, allocated) = node.cluster.send_buffer(row.link);
        let reads = if row.link.up { "r" } else { "" };
        let writes = if used == 0 { "" } else { "w" };
        let fields = [
            ("direction", Reply::bulk(direction)),
            ("node", Reply::bulk(node.cluster.peer(row.peer).id().to_string())),
            ("create-time", Reply::Int(row.link.created.ms() as i64)),
            ("events", Reply::bulk(format!("{reads}{writes}"))),
            ("send-buffer-allocated", Reply::Int(allocated as i64)),
            ("send-buffer-used", Reply::Int(used as i64)),
        ];
        Reply::Map(fields.map(|(name, value)| (Reply::bulk(name), value)).to_vec())
    };
    Ok(Reply::Array(node.cluster.links().map(row).collect()))
}
