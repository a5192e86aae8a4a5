//! Opening slots, moving their keys one at a time, and closing them.
//!
//! Each step reads what is left to do from the nodes, so it also works after a reload, an Undo or typed commands.
//! A step returns false if a command did not take effect. No slot is assigned while its source still has keys in it.

use super::cluster_commands::{self, in_shell, is_running, wait_until};
use crate::simulation::context::Context;
use crate::simulation::run::Run;
use crate::simulation::run::operations::sample::{Transfer, open_transfers};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Slot, SlotSet};
use slotlab_engine::node::Node;
use slotlab_engine::sim::World;

/// Marks the slots as IMPORTING and MIGRATING, where they are not yet.
pub(crate) fn open(cx: &mut Context<'_>, Transfer { from, to, slots }: &Transfer) -> bool {
    let Some(world) = cx.run.as_ref().map(|run| run.world()) else { return false };
    let (Some(source), Some(target), Some(node)) =
        (world.node_id(*from), world.node_id(*to), world.node(*to))
    else {
        return false;
    };
    // A node ignores new owners of a slot that it imports, so a failover of the source leaves the slot unassigned there.
    let mut unassigned = slots.clone();
    for (_, peer) in node.cluster().peers() {
        unassigned = unassigned.without(peer.slots());
    }
    if !set_slots(cx, *to, &unassigned, &format!("node {source}")) {
        return false;
    }
    let Some(importing) = select(cx, *to, slots, |node, slot| {
        !owns(node, slot) && node.cluster().importing(slot).is_none()
    }) else {
        return false;
    };
    if !set_slots(cx, *to, &importing, &format!("importing {source}")) {
        return false;
    }
    let Some(migrating) = select(cx, *from, slots, |node, slot| {
        owns(node, slot) && node.cluster().migrating(slot).is_none()
    }) else {
        return false;
    };
    set_slots(cx, *from, &migrating, &format!("migrating {target}"))
}

/// The key that moves next, and its MIGRATE command.
pub(crate) fn next_key<'a>(world: &'a World, transfer: &Transfer) -> Option<(&'a [u8], String)> {
    let keyspace = world.node(transfer.from)?.keyspace();
    let slot = transfer.slots.iter().find(|slot| keyspace.has_keys_in(*slot))?;
    let ends = (transfer.from, transfer.to);
    let command = cluster_commands::migrate(world, ends, [slot].into_iter(), 1)?.pop()?;
    Some((keyspace.slot_keys(slot).next()?, command))
}

pub(crate) fn move_next_key(cx: &mut Context<'_>, transfer: &Transfer) -> bool {
    if !open(cx, transfer) {
        return false;
    }
    let Some((key, command)) = cx.run.as_ref().and_then(|run| next_key(run.world(), transfer))
    else {
        return false;
    };
    let key = key.to_vec();
    let has_moved = |run: &Run| {
        run.world().node(transfer.from).is_some_and(|it| it.keyspace().get(&key).is_none())
    };
    send(cx, transfer.from, &[command]) && cx.run.as_ref().is_some_and(has_moved)
}

/// Moves the remaining keys, and assigns the slots to their target.
pub(crate) fn finish(cx: &mut Context<'_>, transfer: &Transfer) -> bool {
    let Transfer { from, to, slots } = transfer;
    if !open(cx, transfer) {
        return false;
    }
    let Some(world) = cx.run.as_ref().map(|run| run.world()) else { return false };
    let Some(assignment) = world.node_id(*to).map(|id| format!("node {id}")) else { return false };
    let Some(commands) = cluster_commands::migrate(world, (*from, *to), slots.iter(), usize::MAX)
    else {
        return false;
    };
    if !send(cx, *from, &commands) {
        return false;
    }
    let Some(empty) = select(cx, *from, slots, |node, slot| !node.keyspace().has_keys_in(slot))
    else {
        return false;
    };
    if !set_slots(cx, *to, &empty, &assignment) {
        return false;
    }
    // A source that has lost its last slot is a replica by now.
    let Some(on_master) = select(cx, *from, &empty, |node, _| !node.cluster().is_replica()) else {
        return false;
    };
    set_slots(cx, *from, &on_master, &assignment)
        && select(cx, *to, slots, owns).as_ref() == Some(slots)
}

/// Closes every open slot. One whose keys have begun to move is finished; the others stay with their source.
pub(crate) fn close_all(cx: &mut Context<'_>) -> bool {
    let Some(run) = &cx.run else { return false };
    for Transfer { from, to, slots } in open_transfers(run.world()) {
        let mut untouched = slots.clone();
        // Until the source stops replying ASK, a client can still create a key on the target.
        for node in [from, to] {
            let Some(empty) = select(cx, to, &untouched, |node, slot| {
                !owns(node, slot) && !node.keyspace().has_keys_in(slot)
            }) else {
                return false;
            };
            untouched = empty;
            if !set_slots(cx, node, &untouched, "stable") {
                return false;
            }
        }
        if !finish(cx, &Transfer { from, to, slots: slots.without(&untouched) }) {
            return false;
        }
    }
    cx.run.as_ref().is_some_and(|run| open_transfers(run.world()).is_empty())
}

fn owns(node: &Node, slot: Slot) -> bool {
    node.cluster().me().slots().contains(slot)
}

/// The slots for which the predicate holds on this node. `None` if the node is not running.
fn select(
    cx: &Context<'_>,
    node: ContainerIx,
    slots: &SlotSet,
    predicate: fn(&Node, Slot) -> bool,
) -> Option<SlotSet> {
    let node = cx.run.as_ref()?.world().node(node)?;
    Some(slots.iter().filter(|slot| predicate(node, *slot)).collect())
}

fn set_slots(cx: &mut Context<'_>, node: ContainerIx, slots: &SlotSet, state: &str) -> bool {
    let Some(run) = &cx.run else { return false };
    if let Some(line) = cluster_commands::set_many_slots(run.world(), node, slots, state) {
        return cluster_commands::finish(cx, line);
    }
    let lines: Vec<String> =
        slots.iter().map(|slot| format!("cluster setslot {slot} {state}")).collect();
    send(cx, node, &lines)
}

/// Runs commands on a node, and waits for their replies.
fn send(cx: &mut Context<'_>, node: ContainerIx, lines: &[String]) -> bool {
    let client = match lines {
        [] => return true,
        [line] => {
            let Some(run) = &cx.run else { return false };
            let line = in_shell(run.world(), node, line);
            cluster_commands::start(cx, line)
        }
        _ => cx.pipe(node, lines.join("\n") + "\n"),
    };
    client.is_some_and(|client| wait_until(cx, |world| !is_running(world, client)))
}
