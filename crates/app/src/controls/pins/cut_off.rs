//! Choosing a key to write on a master that is cut off.

use super::Pins;
use crate::simulation::client_side;
use crate::simulation::run::Run;
use slotlab_client_tools::key_set::MAX_KEY_BYTES;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_engine::node::keyspace::Value;
use slotlab_engine::sim::availability::SlotStatus;

/// The maximum number of names tried when looking for a new key in the master's slots.
const MAX_NAMES: u32 = 10_000;

/// The first master behind the latest partition that still accepts writes.
pub(crate) fn master(run: &Run) -> Option<ContainerIx> {
    let world = run.world();
    client_side::partition(run)?.cut_off.into_iter().find(|&ix| {
        world.local_slot_status(ix) == SlotStatus::Served
            && world.node(ix).is_some_and(|it| !it.cluster().me().slots().is_empty())
    })
}

/// A key in that master's slots: a pinned one, else one of its strings, else a new name.
pub(crate) fn key(run: &Run, pins: &Pins) -> Option<Vec<u8>> {
    let node = run.world().node(master(run)?)?;
    let pinned = pins.selected().map(<[u8]>::to_vec).into_iter().chain(pins.keys.clone());
    let strings = node.keyspace().entries().filter(|(_, it)| matches!(it.value, Value::Text(_)));
    let new = (1..MAX_NAMES).map(|n| format!("order:{n}").into_bytes());
    pinned
        .chain(strings.map(|(key, _)| key.to_vec()))
        .chain(new.filter(|key| node.keyspace().get(key).is_none()))
        .find(|key| {
            key.len() <= MAX_KEY_BYTES && node.cluster().me().slots().contains(Slot::of(key))
        })
}
