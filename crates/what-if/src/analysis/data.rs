//! Marker keys that represent the data in a cluster before a run, and the check for whether any of them is lost.

use super::node_state::running_node;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Slot, SlotSet};
use slotlab_engine::sim::World;

/// The key with this hash tag. It is named like those of the writers, so that the same ACL rules apply.
pub(super) fn key(tag: &str) -> String {
    format!("app0:data:{{{tag}}}")
}

/// A key in each of these slots.
pub(super) fn keys_in(mut slots: SlotSet) -> Vec<String> {
    let count = usize::from(slots.len());
    let tags = (0_u32..).map(|number| number.to_string());
    tags.filter(|tag| slots.remove(Slot::of(tag.as_bytes())))
        .take(count)
        .map(|tag| key(&tag))
        .collect()
}

/// Whether the node has the key. A key that was given an expiry time counts as lost.
pub(super) fn has_key(world: &World, ix: ContainerIx, key: &str) -> bool {
    world.node(ix).is_some_and(|node| {
        node.keyspace().get(key.as_bytes()).is_some_and(|it| it.expires.is_none())
    })
}

/// Whether any of these keys is known to be lost. That is not known while the master of its slot is down or `gone`.
pub(super) fn is_any_lost(world: &World, keys: &[String], gone: &[ContainerIx]) -> bool {
    let availability = world.availability();
    let is_lost = |key: &String| {
        let slot = Slot::of(key.as_bytes());
        let Some(owner) = availability.of(slot).owner else {
            return gone.is_empty() && !world.nodes().any(|(ix, _)| has_key(world, ix, key));
        };
        let Some(node) = running_node(world, owner).filter(|_| !gone.contains(&owner)) else {
            return false;
        };
        let is_migrating = || {
            node.cluster().migrating(slot).is_some()
                || world.nodes().any(|(ix, it)| {
                    it.cluster().importing(slot).is_some() && has_key(world, ix, key)
                })
        };
        !has_key(world, owner, key) && !is_migrating()
    };
    keys.iter().any(is_lost)
}
