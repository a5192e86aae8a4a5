//! The test tiers, which set how much `cargo xtask test` runs.

/// Each tier includes the ones before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Tier {
    /// The transcripts, the recordings and the quick session tests. They need only Rust.
    Quick,
    /// Every test and lint.
    All,
    /// Every test with more seeds and all its configurations, and the newer servers.
    Exhaustive,
}

impl Tier {
    /// The environment variables that pass the tier to the tests.
    pub(super) fn variables(self) -> Vec<(&'static str, &'static str)> {
        match self {
            Tier::Quick | Tier::All => Vec::new(),
            Tier::Exhaustive => {
                vec![("SLOTLAB_ALL", "1"), ("SLOTLAB_LESSONS", "all"), ("SLOTLAB_MATRIX", "full")]
            }
        }
    }
}
