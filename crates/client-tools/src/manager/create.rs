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
pub fn create(shell: &mut ManagerIo) -> Flow<i32> {
    let nodes = shell.run_cached(load_all)?;
    let nodes = shell.run_cached(|shell| plan(shell, &nodes))?;
    // Any answer but yes exits with code 0.
    if !shell.job.skips_prompts && !confirm(shell, "Can I set the above configuration?")? {
        return Ok(0);
    }
    let nodes = shell.run_cached(|shell| apply::configure(shell, &nodes))?;
    shell.run_cached(|shell| apply::meet_first_node(shell, &nodes))?;
    wait_until_joined(shell, &nodes)?;
    shell.run_cached(|shell| apply::replicate(shell, &nodes))?;
    let cluster = load_from(shell, nodes[0].clone())?;
    // The exit code is 0 whatever the check finds.
    check(shell, &cluster, NodeListing::Show)?;
    Ok(0)
}

fn load_all(shell: &mut ManagerIo) -> Flow<Vec<ManagedNode>> {
    let job = shell.job;
    let mut nodes = Vec::new();
    for (address, link) in job.cluster_args().iter().zip(0..) {
        let Some((host, port)) = parse_address(address) else {
            shell.replay_log.print_stderr(format!("Invalid address format: {address}\n"));
            return shell.exit(1);
        };
        let node = ManagedNode::new(LinkId(link), host, port, 0);
        nodes.push(load_new_node(shell, node, "")?);
    }
    Ok(nodes)
}
