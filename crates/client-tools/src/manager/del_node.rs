//! `redis-cli --cluster del-node`: makes all other nodes forget a node, and resets that node.
//!
//! In Redis: `clusterManagerCommandDeleteNode`.

use super::node::ManagedNode;
use crate::cli::replay_log::Flow;
use crate::manager::attempt::{Attempt, outcome};
use crate::manager::cluster::ManagedCluster;
use crate::manager::load::load_cluster;
use crate::manager::shell::ManagerIo;
use slotlab_common::model::NodeLine;

/// `--cluster del-node`.
pub fn command(io: &mut ManagerIo) -> Flow<i32> {
    let job = io.job;
    let args = job.cluster_args();
    let (host, port) = io.entry_address(&args[..1])?;
    let id = &args[1];
    io.info(format!(">>> Removing node {id} from cluster {host}:{port}\n"));
    let cluster = load_cluster(io, &host, port)?;
    let removes_dead = io.replay_log.profile().rules().cli_removes_dead_nodes;
    let removed_ix = cluster.find(id);
    let node = match removed_ix {
        Some(removed_ix) => Some(cluster.nodes[removed_ix].clone()),
        None if removes_dead => as_listed(io, &cluster, id)?,
        None => None,
    };
    let Some(node) = node else {
        io.error(format!("[ERR] No such node ID {id}\n"));
        return Ok(1);
    };
    if node.slot_count != 0 {
        let address = node.address();
        io.error(format!("[ERR] Node {address} is not empty! Reshard data away and try again.\n"));
        return Ok(1);
    }
    let done = outcome(forget(io, &cluster, (removed_ix, &node), id))?;
    if removes_dead && done.is_some() {
        io.ok(format!("[OK] Node {id} removed from the cluster.\n"));
    }
    Ok(i32::from(done.is_none()))
}

/// Builds an unreachable node from its line in the entry node's `CLUSTER NODES`.
fn as_listed(io: &mut ManagerIo, cluster: &ManagedCluster, id: &str) -> Flow<Option<ManagedNode>> {
    let listing = io.call_for_text(&cluster.nodes[0], "CLUSTER NODES")?.unwrap_or_default();
    let line = listing
        .lines()
        .filter_map(|line| line.parse::<NodeLine>().ok())
        .find(|line| line.id.to_string().eq_ignore_ascii_case(id));
    Ok(line.map(|line| ManagedNode {
        slot_count: line.slots.len().into(),
        ..ManagedNode::friend(cluster.free_link, &line)
    }))
}

fn forget(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    (removed_ix, removed): (Option<usize>, &ManagedNode),
    id: &str,
) -> Attempt<()> {
    io.info(">>> Sending CLUSTER FORGET messages to the cluster...\n");
    let others = cluster.nodes.iter().enumerate().filter(|(at, _)| Some(*at) != removed_ix);
    for (_, node) in others {
        if node.replicates == Some(removed.id)
            && let Some(master) = cluster.with_fewest_replicas()
        {
            // The chosen master may be the node that is being removed; nothing excludes it.
            let master = &cluster.nodes[master];
            let (replica, address) = (node.address(), master.address());
            io.info(format!(">>> {replica} as replica of {address}\n"));
            io.call_or_fail(node, format!("CLUSTER REPLICATE {}", master.id).as_str())?;
        }
        io.call_or_fail(node, format!("CLUSTER FORGET {id}").as_str())?;
    }
    if removed_ix.is_none() {
        io.warn(format!(
            ">>> WARNING: Could not connect to node {}, unable to send CLUSTER RESET.\n",
            removed.address()
        ));
        return Ok(());
    }
    io.info(">>> Sending CLUSTER RESET SOFT to the deleted node.\n");
    io.call_or_fail(removed, "CLUSTER RESET SOFT").map(|_| ())
}
