//! What whoever runs these tests may ask for, in the environment.

/// The seed of all that is random: `SLOTLAB_SEED`.
pub(crate) fn seed() -> u64 {
    number("SLOTLAB_SEED", 7)
}

/// The variable of this name, if it is a number.
pub(crate) fn number(name: &str, otherwise: u64) -> u64 {
    std::env::var(name).ok().and_then(|text| text.parse().ok()).unwrap_or(otherwise)
}
