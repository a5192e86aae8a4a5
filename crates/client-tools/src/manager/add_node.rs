//! `redis-cli --cluster add-node`: adds an empty node to a cluster, as a master without slots or as a replica.
//!
//! In Redis: `clusterManagerCommandAddNode`.

use crate::cli::io::Request;
use crate::cli::replay_log::Flow;
use crate::manager::apply::meet;
use crate::manager::attempt::{Attempt, Halt, outcome};
use crate::manager::check::{NodeListing, check};
use crate::manager::cluster::ManagedCluster;
use crate::manager::join::wait_until_joined;
use crate::manager::load::{load_cluster, load_new_node};
use crate::manager::node::ManagedNode;
use crate::manager::shell::{Failure, ManagerIo};
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Millis, NodeId, Reply};

/// The pause after `CLUSTER MEET`, before polling for the join.
const MEET_DELAY: Millis = Millis(1000);

/// `--cluster add-node`.
pub fn command(io: &mut ManagerIo) -> Flow<i32> {
    let job = io.job;
    let args = job.cluster_args();
    let (entry_host, entry_port) = io.entry_address(&args[1..])?;
    let (host, port) = io.entry_address(&args[..1])?;
    io.info(format!(">>> Adding node {host}:{port} to cluster {entry_host}:{entry_port}\n"));
    let cluster = load_cluster(io, &entry_host, entry_port)?;
    if !check(io, &cluster, NodeListing::Show)?.is_healthy {
        return Ok(1);
    }
    let master = find_master(io, &cluster)?;
    let node = ManagedNode::new(cluster.free_link, &host, port, 0);
    let connect_error = format!("[ERR] Sorry, can't connect to node {host}:{port}\n");
    let node = load_new_node(io, node, &connect_error)?;
    let added = outcome(add(io, &cluster, &node, master))?;
    Ok(i32::from(added.is_none()))
}

/// The master that the new node will replicate, or `None` if it joins as a master.
fn find_master(io: &mut ManagerIo, cluster: &ManagedCluster) -> Flow<Option<usize>> {
    let job = io.job;
    let options = &job.options.cluster_options;
    if !options.slave {
        return Ok(None);
    }
    let Some(id) = &options.master_id else {
        let master = cluster.with_fewest_replicas();
        for master in master.iter().map(|&master| cluster.nodes[master].address()) {
            io.message(format!("Automatically selected master {master}\n"));
        }
        return Ok(master);
    };
    // The node is not checked for being a master.
    match cluster.find(id) {
        Some(master) => Ok(Some(master)),
        None => {
            io.error(format!("[ERR] No such master ID {id}\n"));
            io.exit(1)
        }
    }
}

fn add(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    node: &ManagedNode,
    master: Option<usize>,
) -> Attempt<()> {
    let address = node.address();
    if master.is_none() {
        copy_functions(io, &cluster.nodes[0], node)?;
    }
    io.info(format!(">>> Send CLUSTER MEET to node {address} to make it join the cluster.\n"));
    if let Err(failure) = meet(io, node, &cluster.nodes[0], "CLUSTER MEET")? {
        io.report(node, failure);
        return Err(Halt::Failed);
    }
    if let Some(master) = master {
        io.replay_log.request(Request::Sleep(MEET_DELAY))?;
        let nodes: Vec<ManagedNode> = cluster.nodes.iter().chain([node]).cloned().collect();
        wait_until_joined(io, &nodes)?;
        let master = &cluster.nodes[master];
        io.info(format!(">>> Configure node as replica of {}.\n", master.address()));
        replicate(io, node, master.id)?;
    }
    io.ok("[OK] New node added correctly.\n");
    Ok(())
}

fn replicate(io: &mut ManagerIo, node: &ManagedNode, master: NodeId) -> Attempt<()> {
    io.call_or_fail(node, format!("CLUSTER REPLICATE {master}").as_str()).map(|_| ())
}

/// Copies the functions of the cluster to a new master; a replica gets them from its master.
fn copy_functions(io: &mut ManagerIo, entry: &ManagedNode, node: &ManagedNode) -> Attempt<()> {
    let address = node.address();
    // This is redis-cli's text for a missing reply.
    let text = |failure: Failure| failure.unwrap_or_else(|| "NULL reply".to_owned());
    io.info(">>> Getting functions from cluster\n");
    let functions = match io.call(entry, "FUNCTION DUMP")? {
        Ok(Reply::Bulk(functions)) => functions,
        Ok(_) => Bytes::new(),
        Err(failure) => {
            io.info(format!(
                ">>> Failed retrieving Functions from the cluster, skip this step as Redis version \
                 do not support function command (error = '{}')\n",
                text(failure)
            ));
            return Ok(());
        }
    };
    io.info(format!(">>> Send FUNCTION LIST to {address} to verify there is no functions in it\n"));
    let error = match io.call(node, "FUNCTION LIST")? {
        Ok(Reply::Array(known)) if known.is_empty() => None,
        Ok(_) => Some(
            ">>> New node already contains functions and can not be added to the cluster. Use \
             FUNCTION FLUSH and try again.\r\n"
                .to_owned(),
        ),
        Err(failure) => {
            Some(format!(">>> Failed on CLUSTER LIST (error = '{}')\r\n", text(failure)))
        }
    };
    if let Some(error) = error {
        io.error(error);
        return Err(Halt::Failed);
    }
    io.info(format!(">>> Send FUNCTION RESTORE to {address}\n"));
    let words = [Bytes::from_static(b"FUNCTION"), Bytes::from_static(b"RESTORE"), functions];
    if let Err(failure) = io.call(node, Argv::new(words))? {
        io.error(format!(
            ">>> Failed loading functions to the new node (error = '{}')\r\n",
            text(failure)
        ));
        return Err(Halt::Failed);
    }
    Ok(())
}
