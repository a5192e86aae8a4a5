//! Helpers for parsing and building command arguments, which this crate calls words.

use super::{CommandError, number};
use bytes::Bytes;
use slotlab_common::model::config::strict_integer;
use slotlab_common::primitives::{Argv, Millis, Time};

/// Whether an argument equals `name`, ignoring ASCII case.
pub fn is_keyword(word: &[u8], name: &str) -> bool {
    word.eq_ignore_ascii_case(name.as_bytes())
}

/// A word as text, for an error message.
pub fn text(word: &[u8]) -> String {
    String::from_utf8_lossy(word).into_owned()
}

/// A word in lower case, for a match.
pub fn lower(word: &[u8]) -> String {
    text(word).to_ascii_lowercase()
}

/// Parses an integer argument.
pub fn int(word: &[u8]) -> Result<i64, CommandError> {
    strict_integer(word).ok_or(CommandError::NotInteger)
}

/// The number at the start of a word, 0 if there is none: C's `atoi`.
pub fn atoi(word: &[u8]) -> i32 {
    let text = String::from_utf8_lossy(word);
    let text = text.trim_start();
    let sign = usize::from(text.starts_with(['-', '+']));
    let digits = text[sign..].bytes().take_while(u8::is_ascii_digit).count();
    let number = text[..sign + digits].parse::<i128>().unwrap_or(0);
    number.clamp(i64::MIN.into(), i64::MAX.into()) as i32
}

/// Parses a floating-point argument.
pub fn float(word: &[u8]) -> Result<f64, CommandError> {
    number::float(word).ok_or(CommandError::NotFloat)
}

/// Parses a blocking timeout in seconds into a deadline. A timeout of 0 gives `None`: block forever.
pub fn deadline(now: Time, word: &[u8]) -> Result<Option<Time>, CommandError> {
    let seconds = number::float(word).ok_or(CommandError::NotInTime)?;
    if seconds < 0.0 {
        return Err(CommandError::text("ERR timeout is negative"));
    }
    let ms = (seconds * 1000.0).ceil() as u64;
    Ok(if ms == 0 { None } else { Some(now + Millis(ms)) })
}

/// Converts inclusive indices, where negative ones count from the end, into a range within `len`. `None` if it is
/// empty.
pub fn clamp_range(start: i64, end: i64, len: usize) -> Option<std::ops::Range<usize>> {
    let len = len as i64;
    let from_end = |index: i64| if index < 0 { (len + index).max(0) } else { index };
    let end = if end < 0 { len + end } else { end.min(len - 1) };
    let start = from_end(start);
    if end < 0 || end < start || len <= start {
        None
    } else {
        Some(start as usize..end as usize + 1)
    }
}

/// Like [`clamp_range`], for the bytes of a string: an `end` that lies before the beginning of the string selects the first
/// byte.
pub fn clamp_byte_range(start: i64, end: i64, len: usize) -> Option<std::ops::Range<usize>> {
    if start < 0 && end < start {
        return None;
    }
    let from_end = |index: i64| if index < 0 { (len as i64 + index).max(0) } else { index };
    clamp_range(from_end(start), from_end(end), len)
}

/// Builds a command from its arguments.
pub fn command<const N: usize>(words: [&[u8]; N]) -> Argv {
    Argv::new(words.map(Bytes::copy_from_slice))
}

/// Formats a number as an argument.
pub fn number_word(number: impl std::fmt::Display) -> Bytes {
    Bytes::from(number.to_string())
}
