//! Matches shell glob patterns: `*`, `?` and `[a-z]`, with backslash escapes.

use super::budget::{MAX_TEXT_BYTES, MAX_WORK, TOO_MUCH_WORK};
use crate::shell::replay_log::ShellFlow;
use std::cell::Cell;

/// The number of character comparisons that count as one step of a script.
const COMPARISONS_PER_STEP: usize = 512;

/// A glob pattern that counts its character comparisons. Matching costs up to the product of both lengths, and
/// replacing tries every substring. Once the work limit is exceeded nothing matches, and `steps_used` returns an error
/// that ends the script.
pub(super) struct Glob {
    chars: Vec<char>,
    comparisons: Cell<usize>,
}

impl Glob {
    pub(super) fn new(pattern: &str) -> Glob {
        Glob { chars: pattern.chars().collect(), comparisons: Cell::new(0) }
    }
    /// The number of steps used so far, or an error if the work limit is exceeded.
    pub(super) fn steps_used(&self) -> ShellFlow<usize> {
        if self.charge(0) {
            Ok(self.comparisons.get() / COMPARISONS_PER_STEP)
        } else {
            Err(TOO_MUCH_WORK)
        }
    }
    /// Adds to the comparison count, and returns whether it is still within the limit.
    fn charge(&self, count: usize) -> bool {
        self.comparisons.set(self.comparisons.get().saturating_add(count));
        self.comparisons.get() / COMPARISONS_PER_STEP < MAX_WORK as usize
    }

    /// Whether the whole text matches. It backtracks only to the last star.
    pub(super) fn matches(&self, text: &str) -> bool {
        let (mut pattern, mut rest) = (&self.chars[..], text.chars());
        let mut last_star = None;
        while let Some(letter) = rest.clone().next() {
            // A set may be read to the pattern's end.
            if !self.charge(if pattern.first() == Some(&'[') { pattern.len() } else { 1 }) {
                return false;
            }
            if let ['*', after @ ..] = pattern {
                (pattern, last_star) = (after, Some((after, rest.clone())));
            } else if let Some(len) = match_element(pattern, letter) {
                pattern = &pattern[len..];
                rest.next();
            } else if let Some((after, from)) = &mut last_star {
                from.next();
                (pattern, rest) = (after, from.clone());
            } else {
                return false;
            }
        }
        let stars = pattern.iter().take_while(|symbol| **symbol == '*').count();
        self.charge(stars) && stars == pattern.len()
    }

    /// Removes a matching prefix of `text`, or a suffix if `is_suffix`. `is_longest` picks the longest match instead of
    /// the shortest.
    pub(super) fn strip_affix<'a>(
        &self,
        text: &'a str,
        is_suffix: bool,
        is_longest: bool,
    ) -> &'a str {
        let mut boundaries: Vec<usize> =
            text.char_indices().map(|(at, _)| at).chain([text.len()]).collect();
        // The shortest part to cut comes first, or the longest.
        if is_suffix != is_longest {
            boundaries.reverse();
        }
        let fits =
            |at: &&usize| self.matches(if is_suffix { &text[**at..] } else { &text[..**at] });
        match boundaries.iter().find(fits) {
            Some(&at) if is_suffix => &text[..at],
            Some(&at) => &text[at..],
            None => text,
        }
    }

    /// `text` with the first part that matches replaced, or with all.
    pub(super) fn replace(&self, text: &str, to: &str, all: bool) -> String {
        let mut out = String::new();
        let mut at = 0;
        let ends: Vec<usize> = text.char_indices().map(|(at, _)| at).chain([text.len()]).collect();
        while at < text.len() && self.charge(ends.len() / 8) {
            let longest = ends.iter().rev().find(|&&end| at < end && self.matches(&text[at..end]));
            match longest {
                Some(&end) => {
                    out += to;
                    at = end;
                    if !all || MAX_TEXT_BYTES < out.len() {
                        break;
                    }
                }
                None => {
                    let letter = text[at..].chars().next().unwrap_or_default();
                    out.push(letter);
                    at += letter.len_utf8();
                }
            }
        }
        out + text.get(at..).unwrap_or_default()
    }
}

/// If the first element of the pattern matches this character, returns that element's length.
fn match_element(pattern: &[char], letter: char) -> Option<usize> {
    match pattern {
        ['?', ..] => Some(1),
        ['\\', next, ..] => (*next == letter).then_some(2),
        ['[', ..] => match match_bracket(pattern, letter) {
            Some((len, is_member)) => is_member.then_some(len),
            None => (letter == '[').then_some(1),
        },
        [next, ..] => (*next == letter).then_some(1),
        [] => None,
    }
}

/// Matches a bracket expression such as `[a-z]`, `[!0-9]` or `[[:digit:]]`. Returns its length and whether the
/// character is in it.
pub(super) fn match_bracket(pattern: &[char], letter: char) -> Option<(usize, bool)> {
    let negated = matches!(pattern.get(1), Some('!' | '^'));
    let mut at = 1 + usize::from(negated);
    let (first, mut is_member) = (at, false);
    loop {
        match *pattern.get(at)? {
            ']' if first < at => return Some((at + 1, is_member != negated)),
            '[' if pattern.get(at + 1) == Some(&':') => {
                let end = (at + 2..pattern.len()).find(|&end| pattern[end] == ':')?;
                let class: String = pattern[at + 2..end].iter().collect();
                is_member |= match class.as_str() {
                    "digit" => letter.is_ascii_digit(),
                    "alpha" => letter.is_alphabetic(),
                    "alnum" => letter.is_alphanumeric(),
                    "space" | "blank" => letter.is_whitespace(),
                    "upper" => letter.is_uppercase(),
                    "lower" => letter.is_lowercase(),
                    "xdigit" => letter.is_ascii_hexdigit(),
                    "punct" => letter.is_ascii_punctuation(),
                    _ => false,
                };
                at = end + 2;
            }
            from => {
                let from = if from == '\\' {
                    at += 1;
                    *pattern.get(at)?
                } else {
                    from
                };
                let is_range =
                    pattern.get(at + 1) == Some(&'-') && pattern.get(at + 2) != Some(&']');
                let to = if is_range {
                    at += 2;
                    *pattern.get(at)?
                } else {
                    from
                };
                is_member |= (from..=to).contains(&letter);
                at += 1;
            }
        }
    }
}

/// Appends `text` to a pattern, escaped so that it matches only itself.
pub(super) fn literal(text: &str, into: &mut String) {
    for letter in text.chars() {
        if "*?[]\\".contains(letter) {
            into.push('\\');
        }
        into.push(letter);
    }
}
