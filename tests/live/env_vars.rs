//! Reads the environment variables that configure the live tests.

/// The seed for all random choices, from `SLOTLAB_SEED`.
pub(crate) fn seed() -> u64 {
    number("SLOTLAB_SEED", 7)
}

/// The numeric value of an environment variable, or `otherwise`.
pub(crate) fn number(name: &str, otherwise: u64) -> u64 {
    std::env::var(name).ok().and_then(|text| text.parse().ok()).unwrap_or(otherwise)
}
