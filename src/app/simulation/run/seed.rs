//! The default seed of a run.

/// The random seed of every run, so that the same files produce the same run.
pub const SEED: u64 = 0x0005_1075;
