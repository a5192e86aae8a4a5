//! The default seed of a run.

/// The seed of a run unless its address or its lesson sets one. It is fixed, so that the same files produce
/// the same run.
pub(crate) const SEED: u64 = 0x0005_1075;
