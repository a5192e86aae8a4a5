//! The working view of the event log and the history, and changes to a copy that are no actions.

use crate::shapes::spec::ContainerIx;
use crate::sim::World;
use crate::sim::history::History;
use crate::words::{Seed, Time};

pub use crate::sim::entry::kind::{EntryExt, EntryKind};

/// Whether writes were dropped or not recorded, so that counts of all clients' writes are lower bounds.
pub fn lacks_writes(history: &History) -> bool {
    history.is_partial()
}

/// How often a key migrated to another node in a period. None if the history has dropped a part of it.
pub fn key_moves(history: &History, after: Time, until: Time) -> Option<usize> {
    history.key_moves(after, until)
}

/// Gives servers and network other random numbers from now on. No recording reproduces such a world.
pub fn reseed(world: &mut World, seed: Seed) {
    world.reseed(seed);
}

/// Puts a key into a server's memory, where it stands for unknown data. It is neither replicated nor recorded.
pub fn insert_probe(world: &mut World, ix: ContainerIx, key: &str) {
    world.insert_probe(ix, &key.to_owned().into());
}
