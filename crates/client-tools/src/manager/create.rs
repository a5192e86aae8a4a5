//! `redis-cli --cluster create`: forms a cluster from empty nodes.
//!
//! In Redis: `clusterManagerCommandCreate`.

use crate::cli::io::LinkId;
use crate::cli::replay_log::Flow;
use crate::manager::apply;
use crate::manager::check::{NodeListing, check};
use crate::manager::join::wait_until_joined;
use crate::manager::load::{load_from, load_new_node, parse_address};
use crate::manager::node::ManagedNode;
use crate::manager::plan::plan;
use crate::manager::prompt::confirm;
use crate::manager::shell::ManagerIo;

/// `--cluster create`.
pub fn create(io: &mut ManagerIo) -> Flow<i32> {
    let nodes = io.run_cached(load_all)?;
    let nodes = io.run_cached(|io| plan(io, &nodes))?;
    // Any answer but yes exits with code 0.
    if !io.job.skips_prompts && !confirm(io, "Can I set the above configuration?")? {
        return Ok(0);
    }
    let nodes = io.run_cached(|io| apply::configure(io, &nodes))?;
    io.run_cached(|io| apply::meet_first_node(io, &nodes))?;
    wait_until_joined(io, &nodes)?;
    io.run_cached(|io| apply::replicate(io, &nodes))?;
    let cluster = load_from(io, nodes[0].clone())?;
    // The exit code is 0 whatever the check finds.
    check(io, &cluster, NodeListing::Show)?;
    Ok(0)
}

fn load_all(io: &mut ManagerIo) -> Flow<Vec<ManagedNode>> {
    let job = io.job;
    let mut nodes = Vec::new();
    for (address, link) in job.cluster_args().iter().zip(0..) {
        let Some((host, port)) = parse_address(address) else {
            io.replay_log.print_stderr(format!("Invalid address format: {address}\n"));
            return io.exit(1);
        };
        let node = ManagedNode::new(LinkId(link), host, port, 0);
        nodes.push(load_new_node(io, node, "")?);
    }
    Ok(nodes)
}
