//! Plans `--cluster create`: chooses the masters, their slots and their replicas.
//!
//! In Redis: the middle of `clusterManagerCommandCreate`.

use crate::cli::replay_log::Flow;
use crate::manager::affinity::{self, Placement};
use crate::manager::allocate::{group_by_host, interleave, slot_ranges};
use crate::manager::assign::{Pair, assign};
use crate::manager::node::ManagedNode;
use crate::manager::shell::ManagerIo;

const MIN_MASTERS: i64 = 3;
/// The exit of a process that divided by zero.
const SIGFPE: i32 = -8;

/// Computes and prints the plan. Returns the nodes with their planned roles and slots.
pub fn plan(io: &mut ManagerIo, nodes: &[ManagedNode]) -> Flow<Vec<ManagedNode>> {
    let replicas = i64::from(io.job.options.cluster_options.replicas);
    let masters_count = count_masters(io, nodes.len(), replicas)?;
    let mut nodes = nodes.to_vec();
    io.info(format!(">>> Performing hash slots allocation on {} nodes...\n", nodes.len()));
    let hosts: Vec<_> = nodes.iter().map(|node| node.host.clone()).collect();
    let hosts: Vec<&str> = hosts.iter().map(|host| &**host).collect();
    let order = interleave(&group_by_host(&hosts));
    let (masters, rest) = order.split_at(masters_count);
    for (i, (&master, (first, last))) in masters.iter().zip(slot_ranges(masters_count)).enumerate()
    {
        io.message(format!("Master[{i}] -> Slots {first} - {last}\n"));
        nodes[master].plan_slots(first, last);
    }
    let draft = assign(&hosts, masters, rest, usize::try_from(replicas).unwrap_or(0));
    assign_replicas(io, &mut nodes, &draft.pairs);
    if let Some(extra) = &draft.extra {
        io.plain("Adding extra replicas...\n");
        assign_replicas(io, &mut nodes, extra);
    }
    optimise(io, &mut nodes, &hosts);
    io.show_nodes(&nodes);
    Ok(nodes)
}

fn count_masters(io: &mut ManagerIo, nodes: usize, replicas: i64) -> Flow<usize> {
    // redis-cli does not reject `--cluster-replicas -1`, and divides by zero.
    let Some(masters) = (nodes as i64).checked_div(replicas + 1) else {
        return io.exit(SIGFPE);
    };
    if (1..MIN_MASTERS).contains(&masters) && io.replay_log.profile().rules().cli_small_clusters {
        io.plain(format!("Requested to create a cluster with {masters} primaries and {replicas} replicas per primary.\n"));
        let question = "Valkey cluster requires at least 3 primary nodes for automatic failover. Are you sure?";
        if !io.job.skips_prompts && !super::prompt::confirm(io, question)? {
            return io.exit(1);
        }
    } else if masters < MIN_MASTERS {
        io.error(format!(
            "*** ERROR: Invalid configuration for cluster creation.\n\
             *** Redis Cluster requires at least 3 master nodes.\n\
             *** This is not possible with {nodes} nodes and {replicas} replicas per node."
        ));
        let needed = MIN_MASTERS * (replicas + 1);
        io.error(format!("\n*** At least {needed} nodes are required.\n"));
        return io.exit(1);
    }
    Ok(masters as usize)
}

fn assign_replicas(io: &mut ManagerIo, nodes: &mut [ManagedNode], pairs: &[Pair]) {
    for &(replica, master) in pairs {
        nodes[replica].replicates = Some(nodes[master].id);
        nodes[replica].dirty = true;
        let (replica, master) = (nodes[replica].address(), nodes[master].address());
        io.plain(format!("Adding replica {replica} to {master}\n"));
    }
}

fn optimise(io: &mut ManagerIo, nodes: &mut [ManagedNode], hosts: &[&str]) {
    let ids: Vec<_> = nodes.iter().map(|node| node.id).collect();
    let masters: Vec<_> = nodes.iter().map(|node| node.replicates).collect();
    let mut placement = Placement::new(hosts, &ids, &masters);
    if placement.score() == 0 {
        return;
    }
    io.info(">>> Trying to optimize slaves allocation for anti-affinity\n");
    let score = if let Some(pinned) = io.replay_log.pins.masters(&ids, &masters) {
        placement = Placement::new(hosts, &ids, &pinned);
        placement.score()
    } else {
        let best =
            affinity::optimise(&mut placement, io.replay_log.pins.swap_seed(io.replay_log.now()));
        let shown = io.replay_log.pins.follow_transcript(&ids, Vec::from_iter(placement.masters()));
        let shown = Placement::new(hosts, &ids, &shown);
        // Use the transcript's placement only if it scores no worse than the search's result.
        if shown.score() <= best {
            placement = shown;
        }
        placement.score()
    };
    for (node, master) in nodes.iter_mut().zip(placement.masters()) {
        node.replicates = master;
    }
    match score {
        0 => io.ok("[OK] Perfect anti-affinity obtained!\n"),
        affinity::SAME_HOST_AS_MASTER.. => {
            io.warn("[WARNING] Some slaves are in the same host as their master\n");
        }
        _ => io.warn("[WARNING] Some slaves of the same master are in the same host\n"),
    }
}
