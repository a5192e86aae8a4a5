//! Limits of the engine that are reported when they are reached.

use crate::shapes::config::{Config, directive};
use crate::sim::World;
use crate::words::Time;

/// The most keys that one eviction samples. More would cost time and hardly change the choice.
pub const MAX_EVICTION_SAMPLES: u64 = 64;

/// An operation with this many attempts records no further failed connections, since a call may wait for ever.
pub const MAX_RECORDED_ATTEMPTS: usize = 1000;

/// Whether a server is set to sample more keys than [`MAX_EVICTION_SAMPLES`].
pub fn exceeds_eviction_samples(config: &Config) -> bool {
    let samples = directive("maxmemory-samples").and_then(|it| config.read(it).parse().ok());
    samples.is_some_and(|count: u64| MAX_EVICTION_SAMPLES < count)
}

/// Whether a line has tried to remove or move an RDB or AOF file since then. A simulated disk has no paths.
pub fn has_skipped_data_removal(world: &World, since: Time) -> bool {
    world.has_skipped_data_removal(since)
}
