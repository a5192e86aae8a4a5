//! Limits of the engine that the page reports when they are reached.

/// The most keys that one eviction samples. More would cost time and hardly change the choice.
pub const MAX_EVICTION_SAMPLES: u64 = 64;

/// An operation with this many attempts records no further failed connections, since a call may wait for ever.
pub const MAX_RECORDED_ATTEMPTS: usize = 1000;
