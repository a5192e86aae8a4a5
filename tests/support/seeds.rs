//! How many seeds a randomised test plays.

use std::env;

/// `SLOTLAB_ALL=1`, which `cargo xtask test --exhaustive` sets, multiplies the usual count by this.
const EXHAUSTIVE_FACTOR: u64 = 3;

/// The usual count, unless `SLOTLAB_SEEDS` gives another or `SLOTLAB_ALL` asks for more.
pub(crate) fn count(usual: u64) -> u64 {
    match env::var("SLOTLAB_SEEDS") {
        Ok(count) => count.parse().expect("SLOTLAB_SEEDS is a number"),
        Err(_) if are_extended() => EXHAUSTIVE_FACTOR * usual,
        Err(_) => usual,
    }
}

/// Whether either variable is set. A test that usually plays a sample of its cases then plays all of them.
pub(crate) fn are_extended() -> bool {
    env::var_os("SLOTLAB_SEEDS").is_some() || env::var("SLOTLAB_ALL").is_ok_and(|it| it != "0")
}
