//! Reads the history of operations, and changes a copy of a world without recording an action.

use crate::sim::World;
use crate::sim::history::History;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Seed, Time};

/// Whether writes were dropped or not recorded, so that counts of all clients' writes are lower bounds.
pub fn lacks_writes(history: &History) -> bool {
    history.is_partial()
}

/// How often a key migrated to another node in a period. None if the history has dropped a part of it.
pub fn key_moves(history: &History, after: Time, until: Time) -> Option<usize> {
    history.key_moves(after, until)
}

/// Reseeds the randomness of the servers and the network. No recording can reproduce the world afterwards.
pub fn reseed(world: &mut World, seed: Seed) {
    world.reseed(seed);
}

/// Puts a key into a server's memory, where it stands for unknown data. It is neither replicated nor recorded.
pub fn insert_probe(world: &mut World, ix: ContainerIx, key: &str) {
    world.insert_probe(ix, &key.to_owned().into());
}

/// An operation with this many attempts records no further failed connections, since a call may wait for ever.
pub const MAX_RECORDED_ATTEMPTS: usize = 1000;

/// Whether a shell command has tried to remove or move an RDB or AOF file since `since`. That is skipped, because a
/// simulated disk has no paths.
pub fn has_skipped_data_removal(world: &World, since: Time) -> bool {
    world.has_skipped_data_removal(since)
}
