//! Opening slots, moving their keys one at a time, and closing them.
//!
//! Each step reads what is left to do from the nodes, so it also works after a reload, an Undo or typed commands.
//! A step returns None if a command did not take effect. No slot is assigned while its source still has keys in it.

use super::cluster_commands::{self, in_shell, is_running, wait_until};
use crate::app::context::Context;
use crate::app::simulation::run::operations::sample::{Transfer, open_transfers};
use crate::model::spec::ContainerIx;
use crate::node::Node;
use crate::primitives::{Slot, SlotSet};
use crate::sim::World;

/// Marks the slots as IMPORTING and MIGRATING, where they are not yet.
pub(crate) fn open(cx: &mut Context<'_>, Transfer { from, to, slots }: &Transfer) -> Option<()> {
    let world = cx.run.as_ref()?.world();
    let (source, target) = (world.node_id(*from)?, world.node_id(*to)?);
    // A node ignores new owners of a slot that it imports, so a failover of the source leaves the slot unassigned there.
    let mut unassigned = slots.clone();
    for (_, peer) in world.node(*to)?.cluster().peers() {
        unassigned = unassigned.without(peer.slots());
    }
    set_slots(cx, *to, &unassigned, &format!("node {source}"))?;
    let importing = select(cx, *to, slots, |node, slot| {
        !owns(node, slot) && node.cluster().importing(slot).is_none()
    })?;
    set_slots(cx, *to, &importing, &format!("importing {source}"))?;
    let migrating = select(cx, *from, slots, |node, slot| {
        owns(node, slot) && node.cluster().migrating(slot).is_none()
    })?;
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

pub(crate) fn move_next_key(cx: &mut Context<'_>, transfer: &Transfer) -> Option<()> {
    open(cx, transfer)?;
    let (key, command) = next_key(cx.run.as_ref()?.world(), transfer)?;
    let key = key.to_vec();
    send(cx, transfer.from, &[command])?;
    cx.run.as_ref()?.world().node(transfer.from)?.keyspace().get(&key).is_none().then_some(())
}

/// Moves the remaining keys, and assigns the slots to their target.
pub(crate) fn finish(cx: &mut Context<'_>, transfer: &Transfer) -> Option<()> {
    let Transfer { from, to, slots } = transfer;
    open(cx, transfer)?;
    let world = cx.run.as_ref()?.world();
    let assignment = format!("node {}", world.node_id(*to)?);
    let commands = cluster_commands::migrate(world, (*from, *to), slots.iter(), usize::MAX)?;
    send(cx, *from, &commands)?;
    let empty = select(cx, *from, slots, |node, slot| !node.keyspace().has_keys_in(slot))?;
    set_slots(cx, *to, &empty, &assignment)?;
    // A source that has lost its last slot is a replica by now.
    let on_master = select(cx, *from, &empty, |node, _| !node.cluster().is_replica())?;
    set_slots(cx, *from, &on_master, &assignment)?;
    (select(cx, *to, slots, owns)? == *slots).then_some(())
}

/// Closes every open slot. One whose keys have begun to move is finished; the others stay with their source.
pub(crate) fn close_all(cx: &mut Context<'_>) -> Option<()> {
    for Transfer { from, to, slots } in open_transfers(cx.run.as_ref()?.world()) {
        let mut untouched = slots.clone();
        // Until the source stops replying ASK, a client can still create a key on the target.
        for node in [from, to] {
            untouched = select(cx, to, &untouched, |node, slot| {
                !owns(node, slot) && !node.keyspace().has_keys_in(slot)
            })?;
            set_slots(cx, node, &untouched, "stable")?;
        }
        finish(cx, &Transfer { from, to, slots: slots.without(&untouched) })?;
    }
    open_transfers(cx.run.as_ref()?.world()).is_empty().then_some(())
}

fn owns(node: &Node, slot: Slot) -> bool {
    node.cluster().me().slots().contains(slot)
}

fn select(
    cx: &Context<'_>,
    node: ContainerIx,
    slots: &SlotSet,
    holds: fn(&Node, Slot) -> bool,
) -> Option<SlotSet> {
    let node = cx.run.as_ref()?.world().node(node)?;
    Some(slots.iter().filter(|slot| holds(node, *slot)).collect())
}

fn set_slots(cx: &mut Context<'_>, node: ContainerIx, slots: &SlotSet, state: &str) -> Option<()> {
    if let Some(line) =
        cluster_commands::set_many_slots(cx.run.as_ref()?.world(), node, slots, state)
    {
        let client = cluster_commands::start(cx, line)?;
        return wait_until(cx, |world| !is_running(world, client));
    }
    let lines: Vec<String> =
        slots.iter().map(|slot| format!("cluster setslot {slot} {state}")).collect();
    send(cx, node, &lines)
}

/// Runs commands on a node, and waits for their replies.
fn send(cx: &mut Context<'_>, node: ContainerIx, lines: &[String]) -> Option<()> {
    let client = match lines {
        [] => return Some(()),
        [line] => {
            let line = in_shell(cx.run.as_ref()?.world(), node, line);
            cluster_commands::start(cx, line)?
        }
        _ => cx.pipe(node, lines.join("\n") + "\n")?,
    };
    wait_until(cx, |world| !is_running(world, client))
}
