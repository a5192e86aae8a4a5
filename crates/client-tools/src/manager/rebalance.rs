//! `redis-cli --cluster rebalance`: redistributes the slots among the masters by weight.
//!
//! In Redis: `clusterManagerCommandRebalance`.

use super::balance::{SlotShare, compute_balances, distribute_remainder, transfers};
use super::check::{NodeListing, check};
use super::cluster::{ManagedCluster, Move};
use super::load::load_cluster;
use super::move_slot::{MoveStyle, move_slot};
use super::reshard_plan::plan;
use super::shell::ManagerIo;
use crate::cli::args::atof;
use crate::cli::replay_log::Flow;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Arrange;
use std::sync::Arc;

/// `--cluster rebalance`.
pub fn command(io: &mut ManagerIo) -> Flow<i32> {
    let (host, port) = io.entry_address(io.job.cluster_args())?;
    let mut cluster = load_cluster(io, &host, port)?;
    let mut shares = participating_masters(io, &cluster)?;
    let total_weight = shares.iter().map(|share| share.weight).sum();
    if check(io, &cluster, NodeListing::Hide)?.errors > 0 {
        io.error("*** Please fix your cluster problems before rebalancing\n");
        return Ok(1);
    }
    let threshold = io.job.options.cluster_options.threshold;
    if !compute_balances(&mut shares, total_weight, threshold) {
        io.warn(format!(
            "*** No rebalancing needed! All nodes are within the {threshold:.2}% threshold.\n"
        ));
        return Ok(0);
    }
    distribute_remainder(&mut shares);
    shares.arrange_by(|share| share.balance);
    let count = shares.len();
    io.info(format!(">>> Rebalancing across {count} nodes. Total weight = {total_weight:.2}\n"));
    if io.job.options.verbose {
        for share in &shares {
            let address = cluster.nodes[share.node].address();
            io.plain(format!("{address} balance is {} slots\n", share.balance));
        }
    }
    apply_transfers(io, &mut cluster, shares)?;
    Ok(0)
}

/// The masters that take part, with their weights.
fn participating_masters(io: &mut ManagerIo, cluster: &ManagedCluster) -> Flow<Vec<SlotShare>> {
    let mut weights = vec![1.0; cluster.nodes.len()];
    let options = Arc::clone(&io.job.options);
    for word in &options.cluster_options.weights {
        let Some((name, weight)) = word.split_once('=') else {
            io.error(format!("*** invalid input {word}\n"));
            return io.exit(1);
        };
        let prefix = name.to_ascii_lowercase();
        let node = cluster.nodes.iter().position(|node| node.id.to_string().starts_with(&prefix));
        let Some(node) = node else {
            io.error(format!("*** No such master node {name}\n"));
            return io.exit(1);
        };
        weights[node] = atof(weight) as f32;
    }
    let share = |node: usize| {
        let slots = cluster.nodes[node].slot_count;
        SlotShare { node, slots, weight: weights[node], balance: 0 }
    };
    let takes_part =
        |share: &SlotShare| options.cluster_options.use_empty_masters || share.slots > 0;
    Ok(cluster.masters().map(share).filter(takes_part).collect())
}

/// Carries out the transfers.
fn apply_transfers(
    io: &mut ManagerIo,
    cluster: &mut ManagedCluster,
    shares: Vec<SlotShare>,
) -> Flow<()> {
    for (giver, taker, count) in transfers(shares) {
        // The procedure is replayed after every reply, so the new slots are remembered instead of each move.
        [cluster.nodes[giver].slots, cluster.nodes[taker].slots] = io.run_cached(|io| {
            let moves = transfer_slots(io, cluster, giver, taker, count)?;
            if !io.job.options.cluster_options.simulate {
                moves.iter().for_each(|&slot_move| cluster.record_move(slot_move));
            }
            Ok([giver, taker].map(|node| Arc::clone(&cluster.nodes[node].slots)))
        })?;
    }
    Ok(())
}

/// Moves the source's lowest slots, printing `#` for each, and returns the moves.
fn transfer_slots(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    source: usize,
    target: usize,
    count: i32,
) -> Flow<Arc<[Move]>> {
    let (from, to) = (cluster.nodes[source].address(), cluster.nodes[target].address());
    io.plain(format!("Moving {count} slots from {from} to {to}\n"));
    let moves = io.run_cached(|_| {
        let slots = plan(cluster, &[source], count).into_iter();
        let moves = slots.map(|(slot, source): (Slot, usize)| Move { slot, source, target });
        Ok(moves.collect::<Arc<[Move]>>())
    })?;
    if i32::try_from(moves.len()) != Ok(count) {
        io.error("*** Assertion failed: Reshard table != number of slots");
        return io.exit(1);
    }
    if io.job.options.cluster_options.simulate {
        io.plain("#".repeat(moves.len()));
    } else if io.job.options.cluster_options.use_atomic_slot_migration {
        let (ends, slots) = (
            [&cluster.nodes[source], &cluster.nodes[target]],
            moves.iter().map(|slot_move| slot_move.slot).collect(),
        );
        if let Err(failure) = super::atomic::move_slots(io, ends, &slots, false)? {
            io.error(format!("*** clusterManagerMoveSlot: {}\n", failure.unwrap_or_default()));
            return io.exit(1);
        }
    } else {
        io.for_each_cached(&moves, |io, &slot_move| {
            if let Err(failure) = move_slot(io, cluster, slot_move, MoveStyle::REBALANCE)? {
                // C's `printf` prints a null string this way.
                let error = failure.unwrap_or_else(|| "(null)".to_owned());
                io.error(format!("*** clusterManagerMoveSlot: {error}\n"));
                return io.exit(1);
            }
            io.plain("#");
            Ok(Some(()))
        })?;
    }
    io.plain("\n");
    Ok(moves)
}
