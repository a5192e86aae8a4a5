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
    shell: &mut ManagerIo,
    cluster: &ManagedCluster,
    fix: Fix,
    findings: &mut CheckFindings,
) -> Flow<()> {
    shell.info(">>> Check for multiple slot owners...\n");
    let slots: Vec<Slot> = Slot::all().collect();
    let found =
        shell.for_each_cached(&slots, |shell, slot| search_slot(shell, cluster, *slot, fix))?;
    let mut unsettled = slots.len() - found.len();
    for found in found.iter().filter(|found| **found != OwnerCount::Single) {
        findings.is_healthy = *found == OwnerCount::Repaired;
        unsettled += usize::from(*found == OwnerCount::Several);
    }
    match unsettled {
        0 => shell.ok("[OK] No multiple owners found.\n"),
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
    shell: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot: Slot,
    fix: Fix,
) -> Flow<Option<OwnerCount>> {
    let mut owners = Vec::new();
    for at in cluster.masters() {
        let node = &cluster.nodes[at];
        // A node that fails to answer counts as having no keys.
        let owns = node.slots.contains(slot)
            || outcome(shell.count_keys(node, slot))?.is_some_and(|keys| keys > 0);
        owners.extend(owns.then_some(at));
    }
    if owners.len() < 2 {
        return Ok(Some(OwnerCount::Single));
    }
    shell.error(format!("[WARNING] Slot {slot} has {} owners:\n", owners.len()));
    for &owner in &owners {
        shell.error(format!("    {}\n", cluster.nodes[owner].address()));
    }
    if fix == Fix::No {
        return Ok(Some(OwnerCount::Several));
    }
    let settled = outcome(pick_single_owner(shell, cluster, slot, &owners))?;
    if settled.is_none() {
        shell.error(format!("Failed to fix multiple owners for slot {slot}\n"));
    }
    Ok(settled.map(|()| OwnerCount::Repaired))
}

/// Makes the one with the most keys the owner and moves the keys of the others to it.
fn pick_single_owner(
    shell: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot: Slot,
    owners: &[usize],
) -> Attempt<()> {
    shell.info(format!(">>> Fixing multiple owners for slot {slot}...\n"));
    let owner = shell.with_most_keys(cluster, owners, slot)?.unwrap_or(owners[0]);
    let address = cluster.nodes[owner].address();
    shell.info(format!(">>> Setting slot {slot} owner: {address}\n"));
    shell.set_owner(cluster, owner, slot, false)?;
    for at in cluster.masters().filter(|&at| at != owner) {
        let node = &cluster.nodes[at];
        let keys = shell.count_keys(node, slot)?;
        // Ignore a failure: the node may not have the slot.
        outcome(shell.delete_slot(cluster, node, slot))?;
        shell.set_slot(node, slot, "node", &cluster.nodes[owner])?;
        if keys > 0 {
            let what = Move { slot, source: at, target: owner };
            move_slot(shell, cluster, what, MoveStyle::COLD)?.map_err(|_| Halt::Failed)?;
        }
    }
    Ok(())
}
