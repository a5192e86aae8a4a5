//! Moments as every sentence writes them: seconds since the run's zero, with three decimals, so that the same
//! moment is the same text wherever it stands. What was before zero has a minus.

use super::{Lang, text};
use crate::words::Time;

/// `7.200`, or `−3.100` before zero.
pub fn seconds(zero: Time, at: Time) -> String {
    let (sign, micros) = since(zero, at);
    format!("{sign}{}.{:03}", micros / 1_000_000, micros / 1000 % 1000)
}

/// The same with its unit: `7.200 s`, `7.200초`.
pub fn moment(lang: Lang, zero: Time, at: Time) -> String {
    text(lang, "story-seconds", &[("n", seconds(zero, at).into())])
}

/// The sign of a moment on the clock, and how far it is from zero in microseconds.
pub fn since(zero: Time, at: Time) -> (&'static str, u64) {
    if at < zero { ("−", zero.micros_since(at)) } else { ("", at.micros_since(zero)) }
}
