//! A key name with one range of numbers, such as `user:001..100:name`.

use super::{KeySetErrorKind, MAX_KEY_BYTES, is_plain, quoted};
use slotlab_common::primitives::quote::for_shell;
use std::fmt;

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Pattern {
    prefix: String,
    first: u64,
    last: u64,
    /// Numbers are padded with zeros to the length of the first.
    width: usize,
    suffix: String,
}

impl Pattern {
    /// Reads the text on both sides of `..`.
    pub(super) fn parse(before: &str, after: &str) -> Result<Pattern, KeySetErrorKind> {
        let (prefix, suffix) =
            (before.trim_end_matches(is_digit), after.trim_start_matches(is_digit));
        let first = number(&before[prefix.len()..])?;
        let last = number(&after[..after.len() - suffix.len()])?;
        let width = before.len() - prefix.len();
        if suffix.contains("..") {
            Err(KeySetErrorKind::SeveralRanges)
        } else if last < first {
            Err(KeySetErrorKind::ReversedRange)
        } else if MAX_KEY_BYTES < width {
            Err(KeySetErrorKind::NameTooLong)
        } else {
            Ok(Pattern { prefix: prefix.into(), first, last, width, suffix: suffix.into() })
        }
    }

    pub(super) fn count(&self) -> u64 {
        (self.last - self.first).saturating_add(1)
    }

    pub(super) fn key(&self, index: u64) -> String {
        let Pattern { prefix, first, width, suffix, .. } = self;
        format!("{prefix}{:0width$}{suffix}", first + index)
    }

    /// The ranges of the keys that `keep` accepts.
    pub(super) fn filter(&self, mut keep: impl FnMut(String) -> bool) -> Vec<Pattern> {
        let mut parts: Vec<Pattern> = Vec::new();
        for number in (self.first..=self.last).filter(|it| keep(self.key(it - self.first))) {
            match parts.last_mut().filter(|part| part.last + 1 == number) {
                Some(part) => part.last = number,
                None => parts.push(Pattern { first: number, last: number, ..self.clone() }),
            }
        }
        parts
    }

    /// Words that bash expands to the keys, each quoted for redis-cli.
    pub(super) fn brace_expansion(&self) -> String {
        let Pattern { first, last, width, .. } = *self;
        let (mut prefix, mut suffix) = (self.prefix.clone(), self.suffix.clone());
        if !(is_plain(&prefix) && is_plain(&suffix)) {
            (prefix, suffix) = (quoted(prefix.as_bytes()), quoted(suffix.as_bytes()).split_off(1));
            prefix.pop();
        }
        let [prefix, suffix] =
            [prefix, suffix].map(|it| if it.is_empty() { it } else { for_shell(&it) });
        let word = |from: u64, to: u64| format!("{prefix}{{{from:0width$}..{to}}}{suffix}");
        // Bash pads to the longer of the two numbers.
        let is_padded = first.to_string().len() < width;
        match 10_u64.checked_pow(width as u32).filter(|longer| is_padded && *longer <= last) {
            Some(longer) => format!("{} {}", word(first, longer - 1), word(longer, last)),
            None => word(first, last),
        }
    }
}

impl fmt::Display for Pattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Pattern { prefix, first, last, width, suffix } = self;
        write!(f, "{prefix}{first:0width$}..{last:0width$}{suffix}")
    }
}

/// Whether a line has `..` beside a digit.
pub(super) fn has_range(line: &str) -> bool {
    line.match_indices("..")
        .any(|(at, _)| line[..at].ends_with(is_digit) || line[at + 2..].starts_with(is_digit))
}

fn is_digit(letter: char) -> bool {
    letter.is_ascii_digit()
}

fn number(digits: &str) -> Result<u64, KeySetErrorKind> {
    if digits.is_empty() {
        return Err(KeySetErrorKind::IncompleteRange);
    }
    digits.parse().map_err(|_| KeySetErrorKind::NumberTooLarge)
}
