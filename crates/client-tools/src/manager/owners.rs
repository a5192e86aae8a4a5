//! Finds slots with several owners for `--cluster-search-multiple-owners`, and repairs them during `fix`.
//!
//! A master with keys of a slot counts as an owner. In Redis: the last part of
//! `clusterManagerCheckCluster`, `clusterManagerFixMultipleSlotOwners`.

use super::attempt::{Attempt, Halt, outcome};
use super::cluster::{ManagedCluster, Move};
use super::findings::{CheckFindings, Fix};
use super::move_slot::{MoveStyle, move_slot};
use super::shell::ManagerIo;
use crate::cli::replay_log::Flow;
use slotlab_common::primitives::Slot;

/// Searches for slots with several owners, stopping at the first that cannot be repaired.
pub fn search(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    fix: Fix,
    findings: &mut CheckFindings,
) -> Flow<()> {
    io.info(">>> Check for multiple slot owners...\n");
    let slots: Vec<Slot> = Slot::all().collect();
    let found = io.for_each_cached(&slots, |io, slot| search_slot(io, cluster, *slot, fix))?;
    let mut unsettled = slots.len() - found.len();
    for found in found.iter().filter(|found| **found != OwnerCount::Single) {
        findings.is_healthy = *found == OwnerCount::Repaired;
        unsettled += usize::from(*found == OwnerCount::Several);
    }
    match unsettled {
        0 => io.ok("[OK] No multiple owners found.\n"),
        _ => findings.is_healthy = false,
    }
    Ok(())
}

/// The result for one slot.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum OwnerCount {
    /// One owner at most.
    Single,
    /// Several owners.
    Several,
    /// Several owners, of which one was made the only owner.
    Repaired,
}

fn search_slot(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot: Slot,
    fix: Fix,
) -> Flow<Option<OwnerCount>> {
    let mut owners = Vec::new();
    for at in cluster.masters() {
        let node = &cluster.nodes[at];
        // A node that fails to answer counts as having no keys.
        let owns = node.slots.contains(slot)
            || outcome(io.count_keys(node, slot))?.is_some_and(|keys| keys > 0);
        owners.extend(owns.then_some(at));
    }
    if owners.len() < 2 {
        return Ok(Some(OwnerCount::Single));
    }
    io.error(format!("[WARNING] Slot {slot} has {} owners:\n", owners.len()));
    for &owner in &owners {
        io.error(format!("    {}\n", cluster.nodes[owner].address()));
    }
    if fix == Fix::No {
        return Ok(Some(OwnerCount::Several));
    }
    let settled = outcome(pick_single_owner(io, cluster, slot, &owners))?;
    if settled.is_none() {
        io.error(format!("Failed to fix multiple owners for slot {slot}\n"));
    }
    Ok(settled.map(|()| OwnerCount::Repaired))
}

/// Makes the one with the most keys the owner and moves the keys of the others to it.
fn pick_single_owner(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot: Slot,
    owners: &[usize],
) -> Attempt<()> {
    io.info(format!(">>> Fixing multiple owners for slot {slot}...\n"));
    let owner = io.with_most_keys(cluster, owners, slot)?.unwrap_or(owners[0]);
    let address = cluster.nodes[owner].address();
    io.info(format!(">>> Setting slot {slot} owner: {address}\n"));
    io.set_owner(cluster, owner, slot, false)?;
    for at in cluster.masters().filter(|&at| at != owner) {
        let node = &cluster.nodes[at];
        let keys = io.count_keys(node, slot)?;
        // Ignore a failure: the node may not have the slot.
        outcome(io.delete_slot(cluster, node, slot))?;
        io.set_slot(node, slot, "node", &cluster.nodes[owner])?;
        if keys > 0 {
            let slot_move = Move { slot, source: at, target: owner };
            move_slot(io, cluster, slot_move, MoveStyle::COLD)?.map_err(|_| Halt::Failed)?;
        }
    }
    Ok(())
}
