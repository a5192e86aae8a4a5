//! The limit on the keys that one eviction samples.

use slotlab_common::model::config::{Config, directive};

/// The most keys that one eviction samples. More would cost time and hardly change the choice.
pub const MAX_EVICTION_SAMPLES: u64 = 64;

/// Whether a server is set to sample more keys than [`MAX_EVICTION_SAMPLES`].
pub fn exceeds_eviction_samples(config: &Config) -> bool {
    let samples = directive("maxmemory-samples").and_then(|it| config.read(it).parse().ok());
    samples.is_some_and(|count: u64| MAX_EVICTION_SAMPLES < count)
}
