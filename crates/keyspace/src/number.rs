//! Parses and formats numbers as Redis does: `double` scores, and the `long double` of `INCRBYFLOAT`.
//!
//! In Redis: `getDoubleFromObject`, `addReplyDouble`, `ld2string` (util.c, object.c).

/// A float as ZADD reads it: C's syntax, infinities too, no spaces, not NaN.
pub fn float(text: &[u8]) -> Option<f64> {
    let text = std::str::from_utf8(text).ok()?;
    let number = match text.to_ascii_lowercase().as_str() {
        "inf" | "+inf" | "infinity" | "+infinity" => f64::INFINITY,
        "-inf" | "-infinity" => f64::NEG_INFINITY,
        plain if plain.starts_with(|c: char| c.is_ascii_digit() || "+-.".contains(c)) => {
            plain.parse().ok()?
        }
        _ => return None,
    };
    if number.is_nan() { None } else { Some(number) }
}

/// A score as a reply shows it: C's `%.17g`.
pub fn format_float(number: f64) -> String {
    const DIGITS: i32 = 17;
    if number.is_infinite() {
        return if number < 0.0 { "-inf" } else { "inf" }.into();
    }
    let scientific = format!("{number:.*e}", DIGITS as usize - 1);
    let (mantissa, exponent) = scientific.split_once('e').expect("the form of `{:e}`");
    let exponent: i32 = exponent.parse().expect("the form of `{:e}`");
    if (-4..DIGITS).contains(&exponent) {
        let places = (DIGITS - 1 - exponent) as usize;
        return without_zeros(&format!("{number:.places$}")).into();
    }
    let sign = if exponent < 0 { '-' } else { '+' };
    format!("{}e{sign}{:02}", without_zeros(mantissa), exponent.abs())
}

fn without_zeros(text: &str) -> &str {
    if text.contains('.') { text.trim_end_matches('0').trim_end_matches('.') } else { text }
}

/// Decimal places that INCRBYFLOAT shows.
const DECIMAL_PLACES: u32 = 17;
const ONE: u128 = 10u128.pow(DECIMAL_PLACES);
/// Bits of a mantissa.
const MANTISSA_BITS: u32 = 64;

/// Emulates C's x86 `long double`, in which `INCRBYFLOAT` computes: a 64-bit mantissa times a power of two.
/// So `1.5 + 0.1` is `1.6`, and `3000 + 0.1` is `3000.10000000000000009`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LongDouble {
    /// The magnitude is below 2^64.
    mantissa: i128,
    exponent: i32,
}

impl LongDouble {
    /// Reads a decimal number, with an exponent or without.
    pub fn parse(text: &[u8]) -> Option<LongDouble> {
        let text = std::str::from_utf8(text).ok()?.to_ascii_lowercase();
        let (number, power) = match text.split_once('e') {
            Some((number, power)) => (number, power.parse::<i32>().ok()?),
            None => (text.as_str(), 0),
        };
        let (sign, digits) = match number.strip_prefix('-') {
            Some(digits) => (-1, digits),
            None => (1, number.strip_prefix('+').unwrap_or(number)),
        };
        let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
        if !whole.bytes().chain(fraction.bytes()).all(|c| c.is_ascii_digit()) {
            return None;
        }
        let fraction = &fraction[..fraction.len().min(18)];
        let all_digits = format!("{whole}{fraction}").parse().ok()?;
        let value = LongDouble::ratio(all_digits, (fraction.len() as i32).checked_sub(power)?)?;
        Some(LongDouble { mantissa: sign * value.mantissa, ..value })
    }

    /// `digits / 10^places`, rounded to 64 bits.
    fn ratio(digits: u128, places: i32) -> Option<LongDouble> {
        if digits == 0 {
            return Some(LongDouble { mantissa: 0, exponent: 0 });
        }
        if places < 0 {
            let digits = digits.checked_mul(10u128.checked_pow(places.unsigned_abs())?)?;
            return LongDouble::ratio(digits, 0);
        }
        let divisor = 10u128.checked_pow(places as u32)?;
        // Scale by the largest power of two that keeps the quotient within 64 bits.
        let mut shift = (divisor.ilog2() + MANTISSA_BITS) as i32 - digits.ilog2() as i32;
        loop {
            let (numerator, denominator) = if shift < 0 {
                (digits, divisor.checked_shl(shift.unsigned_abs())?)
            } else {
                (digits.checked_mul(1u128.checked_shl(shift as u32)?)?, divisor)
            };
            let quotient = round(numerator, denominator);
            if quotient < 1 << MANTISSA_BITS {
                return Some(LongDouble { mantissa: quotient as i128, exponent: -shift });
            }
            shift -= 1;
        }
    }

    /// The same number with the smallest mantissa.
    fn without_zeros(self) -> LongDouble {
        let zeros = if self.mantissa == 0 { 0 } else { self.mantissa.trailing_zeros() };
        LongDouble { mantissa: self.mantissa >> zeros, exponent: self.exponent + zeros as i32 }
    }

    /// The sum, rounded to 64 bits.
    pub fn plus(self, other: LongDouble) -> LongDouble {
        let ordered = |one: LongDouble, other: LongDouble| {
            if one.exponent < other.exponent { (other, one) } else { (one, other) }
        };
        let (high, low) = ordered(self, other);
        let is_far_apart = i64::from(MANTISSA_BITS) - 2 < i64::from(high.exponent - low.exponent);
        let (high, low) = ordered(high, if is_far_apart { low.without_zeros() } else { low });
        let exponent_gap = (high.exponent - low.exponent) as u32;
        if high.mantissa == 0 || MANTISSA_BITS - 2 < exponent_gap && low.mantissa != 0 {
            return if high.mantissa == 0 { low } else { high };
        }
        let sum = if low.mantissa == 0 {
            high.mantissa
        } else {
            (high.mantissa << exponent_gap) + low.mantissa
        };
        let exponent = if low.mantissa == 0 { high.exponent } else { low.exponent };
        let excess_bits =
            (u128::BITS - sum.unsigned_abs().leading_zeros()).saturating_sub(MANTISSA_BITS);
        let magnitude = round(sum.unsigned_abs(), 1 << excess_bits) as i128;
        LongDouble { mantissa: sum.signum() * magnitude, exponent: exponent + excess_bits as i32 }
    }
}

/// Divides `numerator` by `denominator`, rounding to the nearest integer and ties to even.
fn round(numerator: u128, denominator: u128) -> u128 {
    let (quotient, remainder) = (numerator / denominator, numerator % denominator);
    let distance_up = denominator - remainder;
    quotient + u128::from(distance_up < remainder || distance_up == remainder && quotient % 2 == 1)
}

impl std::fmt::Display for LongDouble {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let magnitude = self.mantissa.unsigned_abs();
        let right_shift = (-self.exponent).clamp(0, 127) as u32;
        let left_shift = self.exponent.clamp(0, 63) as u32;
        let (whole, rest) =
            ((magnitude << left_shift) >> right_shift, magnitude & ((1 << right_shift) - 1));
        let places = match rest.checked_mul(ONE) {
            Some(places) if left_shift == 0 => round(places, 1 << right_shift),
            _ => 0,
        };
        let (whole, places) = if places == ONE { (whole + 1, 0) } else { (whole, places) };
        let sign = if self.mantissa < 0 { "-" } else { "" };
        f.write_str(without_zeros(&format!("{sign}{whole}.{places:017}")))
    }
}
