//! The syntax of durations in Slotlab's own flags, options, directives and lessons.
//!
//! Compose, `sleep` and redis-cli keep their own syntaxes.

use crate::primitives::Millis;

/// Each unit in microseconds.
const UNITS: [(&str, u64); 7] = [
    ("us", 1),
    ("ms", 1000),
    ("s", 1_000_000),
    ("sec", 1_000_000),
    ("m", 60_000_000),
    ("min", 60_000_000),
    ("h", 3_600_000_000),
];
/// Keeps the arithmetic within `u128`.
const MAX_DECIMALS: usize = 18;

/// Reads `250ms`, `1.5 s` or `1min` as microseconds, rounded down.
///
/// A number without a unit is in `default_unit`, and is refused if there is none.
pub fn parse_micros(text: &str, default_unit: Option<Millis>) -> Option<u64> {
    let compact = text.split_whitespace().collect::<String>().to_ascii_lowercase();
    let number = compact.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    match &compact[number.len()..] {
        // Spaces are kept, because `2 5` is more likely a list than 25.
        "" => multiply(text.trim(), default_unit?.micros()),
        unit => multiply(number, UNITS.iter().find(|(name, _)| *name == unit)?.1),
    }
}

/// Multiplies a decimal number without floats, which would read `4.1s` as 4,099,999 µs.
fn multiply(number: &str, factor: u64) -> Option<u64> {
    let number = number.strip_prefix('+').unwrap_or(number);
    let (mantissa, exponent) = number.split_once(['e', 'E']).unwrap_or((number, "0"));
    let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
    if !whole.bytes().chain(fraction.bytes()).all(|it| it.is_ascii_digit()) {
        return None;
    }
    let fraction = fraction.get(..MAX_DECIMALS).unwrap_or(fraction);
    let product = [whole, fraction].concat().parse::<u128>().ok()?.checked_mul(factor.into())?;
    let exponent = exponent.parse::<i32>().ok()?.checked_sub(fraction.len().try_into().ok()?)?;
    let scale = 10_u128.saturating_pow(exponent.unsigned_abs());
    if exponent < 0 { product / scale } else { product.checked_mul(scale)? }.try_into().ok()
}
