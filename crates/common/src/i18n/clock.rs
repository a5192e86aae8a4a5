//! Formats simulated times for messages, as seconds since the run's zero with three decimals, so that a time looks the
//! same everywhere. Times before zero have a minus sign.

use super::{Lang, text};
use crate::primitives::Time;

/// The seconds from `zero` to `at`, such as `7.200`, or `−3.100` before zero.
pub fn seconds(zero: Time, at: Time) -> String {
    let (sign, micros) = signed_offset(zero, at);
    format!("{sign}{}.{:03}", micros / 1_000_000, micros / 1000 % 1000)
}

/// The seconds from `zero` to `at` with their localized unit, such as `7.200 s` or `7.200초`.
pub fn moment(lang: Lang, zero: Time, at: Time) -> String {
    text(lang, "story-seconds", &[("n", seconds(zero, at).into())])
}

/// The sign of `at` relative to `zero`, and its distance from `zero` in microseconds.
pub fn signed_offset(zero: Time, at: Time) -> (&'static str, u64) {
    if at < zero { ("−", zero.micros_since(at)) } else { ("", at.micros_since(zero)) }
}
