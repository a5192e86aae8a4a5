//! The part of `--cluster fix` that repairs open slots: those left in the migrating or importing state.
//!
//! It first determines the slot's owner, and then handles one of four cases:
//!
//! 1. One node migrates and one imports: the migration is completed.
//! 2. Only importers remain: their keys move to the owner.
//! 3. One node migrates and several import: the intended target gets the slot.
//! 4. Only the migrating node remains: the slot is set stable.
//!
//! In Redis: `clusterManagerFixOpenSlot`.

use super::attempt::{Attempt, Halt, outcome};
use super::cluster::{ManagedCluster, Move};
use super::move_slot::{MoveStyle, move_slot};
use super::shell::ManagerIo;
use crate::cli::replay_log::Flow;
use slotlab_common::primitives::{NodeId, Slot};
use std::sync::Arc;

/// Repairs the slots one by one, stopping at the first failure. Returns whether all were repaired.
pub fn fix_all(io: &mut ManagerIo, cluster: &mut ManagedCluster, slots: &[Slot]) -> Flow<bool> {
    for &slot in slots {
        let (fixed, updated) = io.run_cached(|io| {
            let mut updated = cluster.clone();
            let fixed = outcome(fix_open_slot(io, &mut updated, slot))?.is_some();
            Ok((fixed, updated))
        })?;
        *cluster = updated;
        if !fixed {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Exits if any master is unreachable, unless `--cluster-fix-with-unreachable-masters` is given.
pub fn refuse_if_unreachable(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot_move: &str,
) -> Flow<()> {
    let count = cluster.unreachable_masters;
    if count == 0 || io.job.options.cluster_options.fix_with_unreachable_masters {
        return Ok(());
    }
    io.warn(format!(
        "*** Fixing {slot_move} with {count} unreachable masters is dangerous: redis-cli will assume that \
         slots about masters that are not reachable are not covered, and will try to reassign them \
         to the reachable nodes. This can cause data loss and is rarely what you want to do. If you \
         really want to proceed use the --cluster-fix-with-unreachable-masters option.\n"
    ));
    io.exit(1)
}

/// The nodes involved in an open slot, by their indices in the cluster.
#[derive(Debug, Default)]
struct OpenSlot {
    /// Nodes that own it or have keys of it.
    owners: Vec<usize>,
    migrating: Vec<usize>,
    importing: Vec<usize>,
    /// The addresses in `migrating` and `importing` as first found, for messages.
    migrating_text: String,
    importing_text: String,
}

fn fix_open_slot(io: &mut ManagerIo, cluster: &mut ManagedCluster, slot: Slot) -> Attempt<()> {
    refuse_if_unreachable(io, cluster, "open slots")?;
    io.info(format!(">>> Fixing open slot {slot}\n"));
    let owners = find_owners(io, cluster, slot)?;
    let owner = if let [owner] = owners[..] { Some(owner) } else { None };
    let mut open = find_states(io, cluster, slot, owner)?;
    open.owners = owners;
    let owner = match owner {
        Some(owner) => owner,
        None => choose_owner(io, cluster, slot, &mut open)?,
    };
    demote_other_owners(io, cluster, slot, owner, &mut open)?;
    match (&open.migrating[..], &open.importing[..]) {
        ([source], [target]) => {
            finish_migration(io, cluster, Move { slot, source: *source, target: *target })
        }
        ([], [_, ..]) => move_keys_to_owner(io, cluster, slot, owner, &open.importing),
        ([source], [_, _, ..]) => choose_target(io, cluster, slot, owner, *source, &open),
        ([node], []) => close(io, cluster, slot, owner, *node, &open),
        _ => give_up(io, cluster, slot, owner, &open),
    }
}

/// The masters that own the slot or have keys of it.
fn find_owners(io: &mut ManagerIo, cluster: &ManagedCluster, slot: Slot) -> Attempt<Vec<usize>> {
    let mut owners = Vec::new();
    for at in cluster.masters() {
        let node = &cluster.nodes[at];
        if node.slots.contains(slot) {
            owners.push(at);
        } else if io.count_keys(node, slot)? > 0 {
            let address = node.address();
            io.warn(format!("*** Found keys about slot {slot} in non-owner node {address}!\n"));
            owners.push(at);
        }
    }
    Ok(owners)
}

/// The masters that have the slot open; one that has not, but has keys and is not the owner, counts as
/// importing.
fn find_states(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot: Slot,
    owner: Option<usize>,
) -> Attempt<OpenSlot> {
    let mut open = OpenSlot::default();
    let has = |slots: &[(Slot, NodeId)]| slots.iter().any(|(open, _)| *open == slot);
    for at in cluster.masters() {
        let node = &cluster.nodes[at];
        if has(&node.migrating) {
            open.migrating.push(at);
        } else if has(&node.importing) {
            open.importing.push(at);
        } else if owner != Some(at) && io.count_keys(node, slot)? > 0 {
            let address = node.address();
            io.warn(format!("*** Found keys about slot {slot} in node {address}!\n"));
            open.importing.push(at);
        }
    }
    open.migrating_text = cluster.addresses(&open.migrating);
    open.importing_text = cluster.addresses(&open.importing);
    let states = [("migrating", &open.migrating_text), ("importing", &open.importing_text)];
    for (state, nodes) in states.into_iter().filter(|(_, nodes)| !nodes.is_empty()) {
        io.plain(format!("Set as {state} in: {nodes}\n"));
    }
    Ok(open)
}

/// Makes the master with the most keys the owner, since there is none or there are several.
fn choose_owner(
    io: &mut ManagerIo,
    cluster: &mut ManagedCluster,
    slot: Slot,
    open: &mut OpenSlot,
) -> Attempt<usize> {
    io.info(">>> No single clear owner for the slot, selecting an owner by # of keys...\n");
    let all: Vec<usize> = (0..cluster.nodes.len()).collect();
    let Some(owner) = io.with_most_keys(cluster, &all, slot)? else {
        io.error("[ERR] Can't select a slot owner. Impossible to fix.\n");
        return Err(Halt::Failed);
    };
    let address = cluster.nodes[owner].address();
    io.warn(format!("*** Configuring {address} as the slot owner\n"));
    io.set_stable(&cluster.nodes[owner], slot)?;
    io.set_owner(cluster, owner, slot, false)?;
    Arc::make_mut(&mut cluster.nodes[owner].slots).insert(slot);
    open.migrating.retain(|&node| node != owner);
    open.importing.retain(|&node| node != owner);
    Ok(owner)
}

/// If there are several owners, turns all but `owner` into importers.
fn demote_other_owners(
    io: &mut ManagerIo,
    cluster: &mut ManagedCluster,
    slot: Slot,
    owner: usize,
    open: &mut OpenSlot,
) -> Attempt<()> {
    if open.owners.len() < 2 {
        return Ok(());
    }
    for at in std::mem::take(&mut open.owners).into_iter().filter(|&at| at != owner) {
        io.delete_slot(cluster, &cluster.nodes[at], slot)?;
        Arc::make_mut(&mut cluster.nodes[at].slots).remove(slot);
        for state in ["node", "importing"] {
            io.set_slot(&cluster.nodes[at], slot, state, &cluster.nodes[owner])?;
        }
        open.importing.retain(|&node| node != at);
        open.importing.push(at);
        open.migrating.retain(|&node| node != at);
    }
    Ok(())
}

/// Case 1: one node migrates the slot and one imports it, so the migration is completed.
fn finish_migration(
    io: &mut ManagerIo,
    cluster: &mut ManagedCluster,
    slot_move: Move,
) -> Attempt<()> {
    let (slot, source, target) = (slot_move.slot, slot_move.source, slot_move.target);
    let (from, to) = (cluster.nodes[source].address(), cluster.nodes[target].address());
    io.info(format!(">>> Case 1: Moving slot {slot} from {from} to {to}\n"));
    try_move_slot(io, cluster, slot_move, MoveStyle::FIX)?;
    cluster.record_move(slot_move);
    Ok(())
}

/// Case 2: no node migrates the slot, so the importers' keys move to the owner.
fn move_keys_to_owner(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot: Slot,
    owner: usize,
    importing: &[usize],
) -> Attempt<()> {
    let to = &cluster.nodes[owner];
    let address = to.address();
    io.info(format!(">>> Case 2: Moving all the {slot} slot keys to its owner {address}\n"));
    for &at in importing.iter().filter(|&&at| at != owner) {
        try_move_slot(io, cluster, Move { slot, source: at, target: owner }, MoveStyle::COLD)?;
        let address = cluster.nodes[at].address();
        io.info(format!(">>> Setting {slot} as STABLE in {address}\n"));
        io.set_stable(&cluster.nodes[at], slot)?;
    }
    // A cold move does not announce the owner, so do it here.
    for at in cluster.masters().filter(|&at| at != owner) {
        io.set_slot(&cluster.nodes[at], slot, "NODE", to)?;
    }
    Ok(())
}

/// Case 3: one node migrates the slot, and several import it but have no keys. The intended target gets the slot, or
/// else it is set stable everywhere.
fn choose_target(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot: Slot,
    owner: usize,
    source: usize,
    open: &OpenSlot,
) -> Attempt<()> {
    let from = &cluster.nodes[source];
    let intended = from.migrating.iter().find(|(open, _)| *open == slot).map(|(_, id)| *id);
    let mut target = None;
    for &at in &open.importing {
        // A node that fails to answer counts as empty.
        if outcome(io.count_keys(&cluster.nodes[at], slot))?.is_some_and(|keys| keys > 0) {
            return give_up(io, cluster, slot, owner, open);
        }
        target = if intended == Some(cluster.nodes[at].id) { Some(at) } else { target };
    }
    if let Some(target) = target {
        let (from, to) = (from.address(), cluster.nodes[target].address());
        io.info(format!(
            ">>> Case 3: Moving slot {slot} from {from} to {to} and closing it on all the other \
             importing nodes.\n"
        ));
        try_move_slot(io, cluster, Move { slot, source, target }, MoveStyle::FIX)?;
    } else {
        io.info(format!(
            ">>> Case 3: Closing slot {slot} on both migrating and importing nodes.\n"
        ));
        io.set_stable(from, slot)?;
    }
    for &at in open.importing.iter().filter(|&&at| target != Some(at)) {
        io.set_stable(&cluster.nodes[at], slot)?;
    }
    Ok(())
}

/// Case 4: no node imports the slot, and the migrating node owns it or has no keys, as after an interrupted reshard.
/// The slot is set stable.
fn close(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot: Slot,
    owner: usize,
    at: usize,
    open: &OpenSlot,
) -> Attempt<()> {
    let node = &cluster.nodes[at];
    let command = format!("CLUSTER GETKEYSINSLOT {slot} 10");
    if at != owner
        && io.call_or_fail(node, command.as_str())?
            != slotlab_common::primitives::Reply::Array(Vec::new())
    {
        return give_up(io, cluster, slot, owner, open);
    }
    io.info(format!(">>> Case 4: Closing slot {slot} on {}\n", node.address()));
    io.set_stable(node, slot)
}

fn give_up(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    _slot: Slot,
    owner: usize,
    open: &OpenSlot,
) -> Attempt<()> {
    io.error(format!(
        "[ERR] Sorry, redis-cli can't fix this slot yet (work in progress). Slot is set as migrating \
         in {}, as importing in {}, owner is {}\n",
        open.migrating_text,
        open.importing_text,
        cluster.nodes[owner].address()
    ));
    Err(Halt::Failed)
}

/// Moves a slot or its keys. A failure has already been printed and fails the attempt.
pub fn try_move_slot(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot_move: Move,
    style: MoveStyle,
) -> Attempt<()> {
    move_slot(io, cluster, slot_move, style)?.map_err(|_| Halt::Failed)
}
