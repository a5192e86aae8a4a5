//! Loads node information for `redis-cli --cluster`: a new node from its address, or a whole cluster from one entry
//! node.
//!
//! In Redis: `clusterManagerLoadInfoFromNode`, `clusterManagerNodeLoadInfo`,
//! `clusterManagerNodeIsCluster`, `clusterManagerNodeIsEmpty`.

use crate::cli::KnownError;
use crate::cli::args::atoi;
use crate::cli::io::LinkId;
use crate::cli::pins::OTHER_NODES;
use crate::cli::replay_log::Flow;
use crate::manager::cluster::ManagedCluster;
use crate::manager::node::ManagedNode;
use crate::manager::shell::{Failure, ManagerIo, info_number};
use slotlab_common::model::topology::{NodeLine, Topology};
use slotlab_common::primitives::order::Arrange;

const NOT_EMPTY: &str = "is not empty. Either the node already knows other nodes (check with \
                         CLUSTER NODES) or contains some key in database 0.";

/// Host and port of `host:port[@bus port]`, split at the last colon; `None` without one.
pub fn parse_address(text: &str) -> Option<(&str, i32)> {
    let text = text.rsplit_once('@').map_or(text, |(address, _)| address);
    let (host, port) = text.rsplit_once(':')?;
    Some((host, atoi(port)))
}

/// Connects to a node that will join a cluster, and checks that it is in cluster mode and empty. `refusal_reason` is an
/// additional error to print if the connection fails.
pub fn load_new_node(
    io: &mut ManagerIo,
    node: ManagedNode,
    refusal_reason: &str,
) -> Flow<ManagedNode> {
    io.run_cached(|io| {
        let mut node = node;
        if !io.connect(&node)? {
            if !refusal_reason.is_empty() {
                io.error(refusal_reason);
            }
            return io.exit(1);
        }
        require_cluster_node(io, &node)?;
        match own_line(io, &node)? {
            Ok(line) => node.read_own_line(&line),
            Err(failure) => {
                io.report(&node, failure);
                return io.exit(1);
            }
        }
        require_empty(io, &node)?;
        Ok(node)
    })
}

fn require_cluster_node(io: &mut ManagerIo, node: &ManagedNode) -> Flow<()> {
    let (reason, known) = match io.call_for_text(node, "INFO")? {
        Ok(info) if info_number(&info, "cluster_enabled").unwrap_or(0) != 0 => return Ok(()),
        Err(Some(error)) => (error, None),
        Ok(_) | Err(None) => {
            ("is not configured as a cluster node.".to_owned(), Some(KnownError::ClusterDisabled))
        }
    };
    io.error(format!("[ERR] Node {} {reason}\n", node.address()));
    io.replay_log.mark_last(known);
    io.exit(1)
}

/// Exits unless the node knows no other node and has no key in database 0. Slots and epochs are not checked.
fn require_empty(io: &mut ManagerIo, node: &ManagedNode) -> Flow<()> {
    let reason = match is_empty(io, node)? {
        Ok(true) => return Ok(()),
        Err(Some(error)) => error,
        Ok(false) | Err(None) => NOT_EMPTY.to_owned(),
    };
    io.error(format!("[ERR] Node {} {reason}\n", node.address()));
    io.exit(1)
}

fn is_empty(io: &mut ManagerIo, node: &ManagedNode) -> Flow<Result<bool, Failure>> {
    match io.call_for_text(node, "INFO")? {
        Ok(info) if info.contains("db0:") => return Ok(Ok(false)),
        Ok(_) => {}
        Err(failure) => return Ok(Err(failure)),
    }
    let info = io.call_for_text(node, "CLUSTER INFO")?;
    Ok(info.map(|info| info_number(&info, "cluster_known_nodes") == Some(1)))
}

/// The line of `CLUSTER NODES` that a node writes about itself.
fn own_line(io: &mut ManagerIo, node: &ManagedNode) -> Flow<Result<NodeLine, Failure>> {
    let nodes = match io.call_for_text(node, "CLUSTER NODES")? {
        Ok(nodes) => nodes,
        Err(failure) => return Ok(Err(failure)),
    };
    let own =
        nodes.lines().find(|line| line.split(' ').nth(2).is_some_and(|f| f.contains("myself")));
    match own.map(str::parse) {
        Some(Ok(line)) => Ok(Ok(line)),
        _ => Ok(invalid_reply(io)),
    }
}

fn invalid_reply<T>(io: &mut ManagerIo) -> Result<T, Failure> {
    io.replay_log.print_stderr("Error: invalid CLUSTER NODES reply\n");
    Err(None)
}

/// Connects to the entry node and loads the cluster from it.
pub fn load_cluster(io: &mut ManagerIo, host: &str, port: i32) -> Flow<ManagedCluster> {
    io.run_cached(|io| {
        let entry = ManagedNode::new(LinkId(0), host, port, 0);
        if !io.connect(&entry)? {
            return io.exit(1);
        }
        load_from(io, entry)
    })
}

/// Loads the cluster from a node whose connection is open.
pub fn load_from(io: &mut ManagerIo, entry: ManagedNode) -> Flow<ManagedCluster> {
    io.run_cached(|io| {
        require_cluster_node(io, &entry)?;
        let topology = match io.call_for_text(&entry, "CLUSTER NODES")? {
            Ok(text) => text.parse::<Topology>().or_else(|_| invalid_reply(io)),
            Err(failure) => Err(failure),
        };
        let topology = match topology {
            Ok(topology) => topology,
            Err(failure) => {
                io.report(&entry, failure);
                return io.exit(1);
            }
        };
        load_friends(io, entry, topology)
    })
}

fn load_friends(
    io: &mut ManagerIo,
    entry: ManagedNode,
    topology: Topology,
) -> Flow<ManagedCluster> {
    let mut entry = ManagedNode { replicates: None, replica_count: 0, ..entry };
    if let Some(line) = topology.myself() {
        entry.read_own_line(line);
    }
    let own_id = topology.myself().map(|line| line.id);
    let mut cluster =
        ManagedCluster { nodes: vec![entry], unreachable_masters: 0, free_link: LinkId(1) };
    for line in topology.nodes.iter().filter(|line| Some(line.id) != own_id) {
        let link = cluster.free_link;
        let friend = io.run_cached(|io| load_friend(io, link, line))?;
        cluster.free_link = LinkId(link.0 + 1);
        match friend {
            Ok(friend) => cluster.nodes.push(friend),
            Err(lost) => cluster.unreachable_masters += usize::from(!lost.is_slave),
        }
    }
    if !io.replay_log.pins.order.is_empty() {
        reorder(&mut cluster.nodes[1..], &io.replay_log.pins.order);
    }
    count_replicas(io, &mut cluster.nodes);
    Ok(cluster)
}

/// Sorts the nodes by a pinned order, because a server lists its peers in random order. Nodes that `order` does not
/// cover keep their positions.
#[inline(never)]
fn reorder(nodes: &mut [ManagedNode], order: &[String]) {
    let position = |name: &str| order.iter().position(|it| it == name);
    let rank = |node: &ManagedNode| position(&node.address()).or(position(OTHER_NODES));
    let mut sorted: Vec<_> = nodes.iter().filter_map(|it| Some((rank(it)?, it.clone()))).collect();
    sorted.arrange_by(|it| it.0);
    for (place, (_, node)) in nodes.iter_mut().filter(|it| rank(it).is_some()).zip(sorted) {
        *place = node;
    }
}

/// Loads a peer ("friend" in redis-cli) from its own `CLUSTER NODES`. Returns `Err` if it is unreachable or failed.
fn load_friend(
    io: &mut ManagerIo,
    link: LinkId,
    line: &NodeLine,
) -> Flow<Result<ManagedNode, ManagedNode>> {
    let mut friend = ManagedNode::friend(link, line);
    let is_loaded = load_own_view(io, &mut friend)?;
    Ok(if is_loaded && !friend.is_failed { Ok(friend) } else { Err(friend) })
}

fn load_own_view(io: &mut ManagerIo, friend: &mut ManagedNode) -> Flow<bool> {
    if friend.host.is_empty() || friend.port == 0 || !io.connect(friend)? {
        return Ok(false);
    }
    match own_line(io, friend)? {
        Ok(line) => {
            friend.read_own_line(&line);
            Ok(true)
        }
        Err(_) => {
            io.error(format!("[ERR] Unable to load info for node {}\n", friend.address()));
            Ok(false)
        }
    }
}

fn count_replicas(io: &mut ManagerIo, nodes: &mut [ManagedNode]) {
    for i in 0..nodes.len() {
        let Some(master) = nodes[i].replicates else { continue };
        match nodes.iter_mut().find(|node| node.id == master) {
            Some(node) => node.replica_count += 1,
            None => io.warn(format!(
                "*** WARNING: {} claims to be slave of unknown node ID {master}.\n",
                nodes[i].address()
            )),
        }
    }
}
