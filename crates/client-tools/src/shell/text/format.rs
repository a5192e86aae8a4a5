//! Numbers as C reads and prints them, for `awk`, `seq` and `sort`.

use crate::shell::budget::MAX_PADDING;

/// The decimal number that a text starts with, and the rest.
pub(in crate::shell) fn number_prefix(text: &str) -> Option<(f64, &str)> {
    let bytes = text.as_bytes();
    let after_sign = |at: usize| at + usize::from(matches!(bytes.get(at), Some(b'+' | b'-')));
    let after_digits =
        |at: usize| at + bytes[at..].iter().take_while(|it| it.is_ascii_digit()).count();
    let mut end = after_digits(after_sign(0));
    if bytes.get(end) == Some(&b'.') {
        end = after_digits(end + 1);
    }
    if matches!(bytes.get(end), Some(b'e' | b'E'))
        && after_sign(end + 1) < after_digits(after_sign(end + 1))
    {
        end = after_digits(after_sign(end + 1));
    }
    Some((text[..end].parse().ok()?, &text[end..]))
}

/// One conversion of `printf`, such as `%-8.2f`.
#[derive(Clone, Copy)]
pub(in crate::shell) struct Conversion<'a> {
    flags: &'a str,
    width: usize,
    precision: Option<usize>,
    pub(in crate::shell) letter: char,
}

impl<'a> Conversion<'a> {
    /// Reads what follows a `%`; returns the rest as well.
    pub(in crate::shell) fn parse(text: &'a str) -> Option<(Conversion<'a>, &'a str)> {
        let number = |text: &'a str| {
            let (digits, rest) = text.split_at(text.bytes().take_while(u8::is_ascii_digit).count());
            let number = if digits.is_empty() { 0 } else { digits.parse().ok()? };
            (number <= MAX_PADDING).then_some((number, rest))
        };
        // The flag `'` groups digits, but not in the C locale.
        let rest = text.trim_start_matches(['-', '+', ' ', '0', '\'']);
        let flags = &text[..text.len() - rest.len()];
        let (width, rest) = number(rest)?;
        let (precision, rest) = match rest.strip_prefix('.') {
            Some(rest) => number(rest).map(|(precision, rest)| (Some(precision), rest))?,
            None => (None, rest),
        };
        let mut rest = rest.trim_start_matches('l').chars();
        Some((Conversion { flags, width, precision, letter: rest.next()? }, rest.as_str()))
    }

    pub(in crate::shell) fn text(&self, text: &str) -> String {
        let precision = self.precision.filter(|_| self.letter == 's');
        self.pad("", &text.chars().take(precision.unwrap_or(usize::MAX)).collect::<String>(), false)
    }

    /// `None` if the conversion is not simulated for this number.
    pub(in crate::shell) fn number(&self, number: f64) -> Option<String> {
        let is_integer = "diuxXo".contains(self.letter);
        let number = if is_integer { number.trunc() + 0.0 } else { number };
        let (magnitude, precision) = (number.abs(), self.precision.unwrap_or(6));
        let unsigned = (0.0..1e19).contains(&number).then_some(magnitude as u64);
        let digits = match self.letter {
            _ if !number.is_finite() => return None,
            'd' | 'i' | 'f' => format!("{magnitude:.*}", if is_integer { 0 } else { precision }),
            'u' => unsigned?.to_string(),
            'o' => format!("{:o}", unsigned?),
            'x' | 'X' => format!("{:x}", unsigned?),
            'e' | 'E' => exponential(magnitude, precision, false)?.0,
            'g' | 'G' => general(magnitude, precision.max(1))?,
            _ => return None,
        };
        let digits = match self.precision.filter(|_| is_integer) {
            Some(0) if magnitude == 0.0 => String::new(),
            Some(width) => format!("{digits:0>width$}"),
            None => digits,
        };
        let digits = if self.letter.is_uppercase() { digits.to_ascii_uppercase() } else { digits };
        let is_wanted = |sign: &&str| self.flags.contains(sign) && !"uxXo".contains(self.letter);
        let plus = ["+", " "].into_iter().find(is_wanted).unwrap_or("");
        let zeros = self.flags.contains('0') && !(is_integer && self.precision.is_some());
        Some(self.pad(if number.is_sign_negative() { "-" } else { plus }, &digits, zeros))
    }

    fn pad(&self, sign: &str, body: &str, zeros: bool) -> String {
        let missing = self.width.saturating_sub(sign.len() + body.chars().count());
        match (self.flags.contains('-'), zeros) {
            (true, _) => [sign, body, &" ".repeat(missing)].concat(),
            (false, true) => [sign, &"0".repeat(missing), body].concat(),
            (false, false) => [&" ".repeat(missing), sign, body].concat(),
        }
    }
}

fn without_trailing_zeros(text: &str) -> &str {
    if text.contains('.') { text.trim_end_matches('0').trim_end_matches('.') } else { text }
}

/// `%e`, and the exponent.
fn exponential(magnitude: f64, precision: usize, trims: bool) -> Option<(String, i32)> {
    let text = format!("{magnitude:.precision$e}");
    let (mantissa, exponent) = text.split_once('e')?;
    let mantissa = if trims { without_trailing_zeros(mantissa) } else { mantissa };
    let exponent = exponent.parse().ok()?;
    Some((format!("{mantissa}e{exponent:+03}"), exponent))
}

/// `%g`
fn general(magnitude: f64, digits: usize) -> Option<String> {
    let (text, exponent) = exponential(magnitude, digits - 1, true)?;
    if !(-4..digits as i32).contains(&exponent) {
        return Some(text);
    }
    let decimals = (digits as i32 - 1 - exponent) as usize;
    Some(without_trailing_zeros(&format!("{magnitude:.decimals$}")).to_owned())
}
