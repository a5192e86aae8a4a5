//! `redis-cli --cluster set-timeout`: sets `cluster-node-timeout` on every node and rewrites its configuration file.
//!
//! In Redis: `clusterManagerCommandSetTimeout`.

use crate::cli::args::atoi;
use crate::cli::replay_log::Flow;
use crate::manager::load::load_cluster;
use crate::manager::node::ManagedNode;
use crate::manager::shell::{Failure, ManagerIo};

const MIN_TIMEOUT_MS: i32 = 100;

/// `--cluster set-timeout`.
pub fn command(io: &mut ManagerIo) -> Flow<i32> {
    let job = io.job;
    let args = job.cluster_args();
    let (host, port) = io.entry_address(&args[..1])?;
    let timeout = atoi(&args[1]);
    if timeout < MIN_TIMEOUT_MS {
        io.replay_log
            .print_stderr("Setting a node timeout of less than 100 milliseconds is a bad idea.\n");
        return Ok(1);
    }
    let cluster = load_cluster(io, &host, port)?;
    io.info(">>> Reconfiguring node timeout in every cluster node...\n");
    let (mut done, mut failed) = (0, 0);
    for node in &cluster.nodes {
        let address = node.address();
        match io.run_cached(|io| configure(io, node, timeout))? {
            Ok(()) => {
                io.warn(format!("*** New timeout set for {address}\n"));
                done += 1;
            }
            Err(failure) => {
                let error = failure.unwrap_or_default();
                io.error(format!("ERR setting node-timeout for {address}: {error}\n"));
                failed += 1;
            }
        }
    }
    io.info(format!(">>> New node timeout set. {done} OK, {failed} ERR.\n"));
    Ok(0)
}

/// Sends `CONFIG SET` and `CONFIG REWRITE`. The new timeout applies even if the rewrite fails.
fn configure(io: &mut ManagerIo, node: &ManagedNode, timeout: i32) -> Flow<Result<(), Failure>> {
    let set = format!("CONFIG SET cluster-node-timeout {timeout}");
    for command in [set.as_str(), "CONFIG REWRITE"] {
        if let Err(failure) = io.call(node, command)? {
            return Ok(Err(failure));
        }
    }
    Ok(Ok(()))
}
