//! Moves one slot: sets it importing and migrating, moves the keys, and announces the new owner to all masters.
//!
//! The target gets `SETSLOT NODE` first: if it died after the others got it, no node would own the slot. If the program
//! is interrupted, the slot stays open for `fix` to repair.
//!
//! In Redis: `clusterManagerMoveSlot`, `clusterManagerSetSlot`.

use super::cluster::{ManagedCluster, Move};
use super::migrate::migrate_keys;
use super::node::ManagedNode;
use super::shell::{Failure, ManagerIo};
use crate::cli::replay_log::Flow;
use slotlab_common::primitives::Slot;
use std::sync::Arc;

/// The error from a source that has just given away its last slot and become a replica.
const ONLY_WITH_MASTERS: &str = "ERR Please use SETSLOT only with masters.";
/// A source that waits for its replicas to run SETSLOT may become a replica meanwhile, or lose them to the target.
const WHILE_REPLICATING: [&str; 2] = ["UNBLOCKED", "NOREPLICAS"];

/// How a slot is moved, and what is shown of it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MoveStyle {
    /// Whether to print the line `Moving slot ...`.
    pub prints_line: bool,
    /// Whether to print a dot for each key.
    pub prints_dots: bool,
    /// Whether to move only the keys, without opening the slot or announcing an owner.
    pub cold: bool,
    /// Whether SETSLOT errors are printed at once, instead of being returned to the caller.
    pub prints_errors: bool,
}

impl MoveStyle {
    /// As `reshard` does.
    pub const RESHARD: MoveStyle =
        MoveStyle { prints_line: true, prints_dots: true, cold: false, prints_errors: false };
    /// As `rebalance` does.
    pub const REBALANCE: MoveStyle =
        MoveStyle { prints_line: false, prints_dots: false, cold: false, prints_errors: false };
    /// As `fix` does to complete an interrupted migration.
    pub const FIX: MoveStyle =
        MoveStyle { prints_line: true, prints_dots: true, cold: false, prints_errors: true };
    /// As `fix` does with keys that are in the wrong place.
    pub const COLD: MoveStyle =
        MoveStyle { prints_line: true, prints_dots: true, cold: true, prints_errors: true };
}

/// Moves a slot. On failure it returns the error of the failed step, if there is one.
pub fn move_slot(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot_move: Move,
    style: MoveStyle,
) -> Flow<Result<(), Failure>> {
    io.run_cached(|io| {
        let (source, target) = (&cluster.nodes[slot_move.source], &cluster.nodes[slot_move.target]);
        let slot = slot_move.slot;
        if style.prints_line {
            let (from, to) = (source.address(), target.address());
            io.message(format!("Moving slot {slot} from {from} to {to}: "));
        }
        if !style.cold {
            let states = [(target, "importing", source), (source, "migrating", target)];
            for (node, state, other) in states {
                if let Err(failure) = set_slot(io, node, slot, state, other, style)? {
                    return Ok(Err(failure));
                }
            }
        }
        let migrated = migrate_keys(io, cluster, slot_move, style.prints_dots)?;
        if style.prints_line {
            io.plain("\n");
        }
        match migrated {
            Ok(()) if !style.cold => announce_owner(io, cluster, slot_move, style),
            done => Ok(done),
        }
    })
}

/// Sends `SETSLOT NODE` to the target, the source, and then all other masters.
fn announce_owner(
    io: &mut ManagerIo,
    cluster: &ManagedCluster,
    slot_move: Move,
    style: MoveStyle,
) -> Flow<Result<(), Failure>> {
    let target = &cluster.nodes[slot_move.target];
    if let Err(failure) = set_slot(io, target, slot_move.slot, "node", target, style)? {
        return Ok(Err(failure));
    }
    let source = &cluster.nodes[slot_move.source];
    let is_replicated = io.replay_log.profile().rules().replicated_setslot;
    let is_ignored = |error: &str| {
        error.starts_with(ONLY_WITH_MASTERS)
            || is_replicated && WHILE_REPLICATING.iter().any(|code| error.starts_with(code))
    };
    match set_slot(io, source, slot_move.slot, "node", target, style)? {
        Ok(()) => {}
        Err(_) if style.prints_errors => {}
        Err(Some(error)) if is_ignored(&error) => {}
        Err(failure) => return Ok(Err(failure)),
    }
    for other in
        cluster.masters().filter(|node| ![slot_move.source, slot_move.target].contains(node))
    {
        let result = set_slot(io, &cluster.nodes[other], slot_move.slot, "node", target, style)?;
        if let Err(failure) = result {
            return Ok(Err(failure));
        }
    }
    Ok(Ok(()))
}

fn set_slot(
    io: &mut ManagerIo,
    node: &ManagedNode,
    slot: Slot,
    state: &str,
    other: &ManagedNode,
    style: MoveStyle,
) -> Flow<Result<(), Failure>> {
    let command = format!("CLUSTER SETSLOT {slot} {state} {}", other.id);
    match io.call(node, command.as_str())? {
        Ok(_) => Ok(Ok(())),
        Err(failure) if style.prints_errors => {
            io.report(node, failure);
            Ok(Err(None))
        }
        Err(failure) => {
            Ok(Err(Some(failure.unwrap_or_else(|| "CLUSTER SETSLOT failed to run".to_owned()))))
        }
    }
}

impl ManagedCluster {
    /// Records a moved slot. `slot_count` keeps the value that was loaded.
    pub fn record_move(&mut self, slot_move: Move) {
        Arc::make_mut(&mut self.nodes[slot_move.source].slots).remove(slot_move.slot);
        Arc::make_mut(&mut self.nodes[slot_move.target].slots).insert(slot_move.slot);
    }
}
