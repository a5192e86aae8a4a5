//! `redis-cli --cluster info`: prints the number of keys, slots and replicas of each master.
//!
//! In Redis: `clusterManagerCommandInfo`, `clusterManagerShowClusterInfo`.

use crate::cli::replay_log::Flow;
use crate::manager::cluster::ManagedCluster;
use crate::manager::load::load_cluster;
use crate::manager::node::ManagedNode;
use crate::manager::shell::ManagerIo;
use slotlab_common::primitives::{Reply, Slot};

/// `--cluster info`.
pub fn command(io: &mut ManagerIo) -> Flow<i32> {
    let (host, port) = io.entry_address(io.job.cluster_args())?;
    let cluster = load_cluster(io, &host, port)?;
    show_masters(io, &cluster)?;
    Ok(0)
}

/// Prints the masters and their total number of keys. Stops at a master that fails to answer.
pub fn show_masters(io: &mut ManagerIo, cluster: &ManagedCluster) -> Flow<()> {
    io.run_cached(|io| {
        let (mut masters, mut keys) = (0, 0);
        for node in cluster.masters() {
            let node = &cluster.nodes[node];
            let Some(key_count) = io.run_cached(|io| count_keys(io, node))? else {
                return Ok(());
            };
            let id = node.id.to_string();
            let replicas = cluster.nodes.iter().filter(|n| n.replicates == Some(node.id)).count();
            io.message(format!(
                "{} ({}...) -> {key_count} keys | {} slots | {replicas} slaves.\n",
                node.address(),
                &id[..8],
                node.slot_count,
            ));
            masters += 1;
            keys += key_count;
        }
        io.ok(format!("[OK] {keys} keys in {masters} masters.\n"));
        // A C float, printed with two digits.
        let average = keys as f32 / f32::from(Slot::COUNT);
        io.plain(format!("{average:.2} keys per slot on average.\n"));
        Ok(())
    })
}

fn count_keys(io: &mut ManagerIo, node: &ManagedNode) -> Flow<Option<i64>> {
    match io.call(node, "DBSIZE")? {
        Ok(Reply::Int(keys)) => return Ok(Some(keys)),
        Ok(_) | Err(None) => io.node_error(node, ""),
        Err(Some(error)) => io.node_error(node, &error),
    }
    Ok(None)
}
