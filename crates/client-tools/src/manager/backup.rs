//! `redis-cli --cluster backup`: saves an RDB file from each master, and the topology as `nodes.json`.
//!
//! In Redis: `clusterManagerCommandBackup`, `clusterManagerNodeGetJSON`, `getRDB`, `sendSync`.

use crate::cli::io::{CliAnswer, Request};
use crate::cli::replay_log::Flow;
use crate::manager::check::{NodeListing, check};
use crate::manager::load::load_cluster;
use crate::manager::node::{ManagedNode, bracketed};
use crate::manager::shell::ManagerIo;
use slotlab_common::model::message::Flags;
use slotlab_common::primitives::{NodeId, Reply, Slot};
use std::fmt::Write as _;

/// `--cluster backup`.
pub fn command(io: &mut ManagerIo) -> Flow<i32> {
    let job = io.job;
    let args = job.cluster_args();
    let (host, port) = io.entry_address(&args[..1])?;
    let cluster = load_cluster(io, &host, port)?;
    let findings = check(io, &cluster, NodeListing::Show)?;
    let errors = if findings.is_healthy { 0 } else { findings.errors };
    let folder = &args[1];
    for node in cluster.nodes.iter().filter(|node| node.replicates.is_none()) {
        io.info(format!(">>> Node {} -> Saving RDB...\n", node.address()));
        io.run_cached(|io| save_rdb(io, node, folder))?;
    }
    let nodes: Vec<String> = cluster.nodes.iter().map(|node| json(node, errors)).collect();
    let path = in_folder(folder, "nodes.json");
    io.info(format!("Saving cluster configuration to: {path}\n"));
    let bytes = format!("[\n{}\n]", nodes.join(",\n")).into();
    if let CliAnswer::NotWritten(_) =
        io.replay_log.request(Request::WriteFile { path: path.clone(), bytes })?
    {
        io.error(format!("Could not save nodes to: {path}\n"));
        // redis-cli prints this error in the success colour too.
        io.ok("[ERR] Failed to back cluster!\n");
        return Ok(1);
    }
    if !findings.is_healthy {
        io.warn(
            "*** Cluster seems to have some problems, please be aware of it if you're going to \
             restore this backup.\n",
        );
    }
    io.ok(format!("[OK] Backup created into: {folder}\n"));
    Ok(0)
}

fn in_folder(folder: &str, file: &str) -> String {
    let slash = if folder.ends_with('/') { "" } else { "/" };
    format!("{folder}{slash}{file}")
}

/// Downloads a master's dataset with `SYNC`, as a new replica would, and writes it to a file.
fn save_rdb(io: &mut ManagerIo, node: &ManagedNode, folder: &str) -> Flow<()> {
    let file = format!("redis-node-{}-{}-{}.rdb", node.host, node.port, node.id);
    let path = in_folder(folder, &file);
    let bytes = match io.call(node, "SYNC")? {
        Ok(Reply::Bulk(bytes)) => bytes,
        Ok(_) | Err(None) => {
            io.replay_log.print_stderr("Error reading bulk length while SYNCing\n");
            return io.exit(1);
        }
        Err(Some(error)) => {
            io.replay_log.print_stderr(format!("SYNC with master failed: -{error}\n"));
            return io.exit(1);
        }
    };
    io.replay_log
        .print_stderr(format!("SYNC sent to master, writing {} bytes to '{path}'\n", bytes.len()));
    if let CliAnswer::NotWritten(why) =
        io.replay_log.request(Request::WriteFile { path: path.clone(), bytes })?
    {
        io.replay_log.print_stderr(format!("Error opening '{path}': {why}\n"));
        return io.exit(1);
    }
    io.replay_log.print_stderr("Transfer finished with success.\n");
    Ok(())
}

/// A node as an object of `nodes.json`.
fn json(node: &ManagedNode, errors: usize) -> String {
    let master = node.replicates.map_or("null".to_owned(), |id| format!("\"{id}\""));
    let slots = bracketed(&node.slots).replace('-', ",");
    let mut text = format!(
        "  {{\n    \"name\": \"{}\",\n    \"host\": \"{}\",\n    \"port\": {},\n    \
         \"replicate\": {master},\n    \"slots\": [{slots}],\n    \"slots_count\": {},\n    \
         \"flags\": \"{}\",\n    \"current_epoch\": {}",
        node.id,
        node.host,
        node.port,
        node.slot_count,
        node.flags.without(Flags::MYSELF),
        node.epoch,
    );
    if errors > 0 {
        _ = write!(text, ",\n    \"cluster_errors\": {errors}");
    }
    for (state, slots) in [("migrating", &node.migrating), ("importing", &node.importing)] {
        if !slots.is_empty() {
            _ = write!(text, ",\n    \"{state}\": {{{}}}", open(slots));
        }
    }
    text + "\n  }"
}

/// Formats open slots as JSON members, such as `"5": "<id>"`.
fn open(slots: &[(Slot, NodeId)]) -> String {
    let pairs = slots.iter().map(|(slot, other)| format!("\"{slot}\": \"{other}\""));
    pairs.collect::<Vec<_>>().join(",")
}
