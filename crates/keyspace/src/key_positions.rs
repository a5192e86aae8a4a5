//! Finds the key arguments of a command, which determine its slot and so the node that may run it.
//!
//! In Redis: `getKeysFromCommand` and the `*GetKeys` functions (db.c).

use super::arguments::{atoi, is_keyword};
use bytes::Bytes;

/// The positions of a command's key arguments. The command name is at position 0.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum KeyPositions {
    /// The command has no keys.
    None,
    /// Every `step`th argument from `first` to `last`, which counts from the end if negative.
    Range {
        /** The position of the first key. */
        first: usize,
        /** The position of the last key, or 0 if the argument before the first key gives their number. */
        last: i32,
        /** The distance from one key to the next. */
        step: usize,
    },
    /// The argument at `count` gives the number of keys that follow it. `store` is the position of
    /// a destination key, or 0.
    Counted {
        /** The position of the number of keys. */
        count: usize,
        /** The position of the destination key, or 0. */
        store: usize,
    },
    /// `SORT`: argument 1, and the one after `STORE`.
    Sort,
    /// `GEORADIUS`: argument 1, and the one after `STORE` or `STOREDIST`.
    Radius,
    /// `MIGRATE`: argument 3, or those after `KEYS`.
    Migrate,
    /// `XREAD`: the first half of the arguments after `STREAMS`.
    Streams,
}

/// The indices of every `step`th argument from `first`; the argument before `first` says how many.
fn counted_steps(words: &[Bytes], first: usize, step: usize) -> Vec<usize> {
    let count = first.checked_sub(1).and_then(|at| words.get(at)).map_or(0, |word| atoi(word));
    (first..words.len()).step_by(step).take(usize::try_from(count).unwrap_or(0)).collect()
}

impl KeyPositions {
    /// The indices of the keys in the command `words`. Empty if they cannot be determined.
    pub fn indices(self, words: &[Bytes]) -> Vec<usize> {
        match self {
            KeyPositions::None => Vec::new(),
            KeyPositions::Range { first, last: 0, step } => counted_steps(words, first, step),
            KeyPositions::Range { first, last, step } => {
                let end = if last < 0 { words.len() as i32 + last } else { last };
                let end = (end + 1).clamp(0, words.len() as i32) as usize;
                (first..end).step_by(step).collect()
            }
            KeyPositions::Counted { count, store } => counted(words, count, store),
            KeyPositions::Sort => [Some(1), sort_target(words)].into_iter().flatten().collect(),
            KeyPositions::Radius => [Some(1), radius_target(words)].into_iter().flatten().collect(),
            KeyPositions::Migrate => migrated(words),
            KeyPositions::Streams => streams(words),
        }
    }
}

fn counted(words: &[Bytes], count_at: usize, store_at: usize) -> Vec<usize> {
    let remaining = words.len().saturating_sub(count_at + 1);
    let key_count = words.get(count_at).map_or(0, |word| atoi(word));
    let key_count = usize::try_from(key_count).unwrap_or(0);
    if key_count == 0 || remaining < key_count {
        return Vec::new();
    }
    (count_at + 1..count_at + 1 + key_count).chain((store_at != 0).then_some(store_at)).collect()
}

/// Skips options from index `at` and returns the index of the first other argument. `values` gives an option's number
/// of values, or `None` if the argument is not an option.
fn skip_options(words: &[Bytes], mut at: usize, values: impl Fn(&Bytes) -> Option<usize>) -> usize {
    while let Some(skipped) = words.get(at).and_then(&values) {
        at += 1 + skipped;
    }
    at
}

fn sort_target(words: &[Bytes]) -> Option<usize> {
    let mut target = None;
    let mut at = 2;
    while at < words.len() {
        let word = &words[at];
        if is_keyword(word, "limit") {
            at += 2;
        } else if is_keyword(word, "get") || is_keyword(word, "by") {
            at += 1;
        } else if is_keyword(word, "store") && at + 1 < words.len() {
            // The destination is not skipped, so one that is named like an option is also parsed as that option.
            target = Some(at + 1);
        }
        at += 1;
    }
    target
}

fn radius_target(words: &[Bytes]) -> Option<usize> {
    let mut target = None;
    let mut at = 5;
    while at + 1 < words.len() {
        if is_keyword(&words[at], "store") || is_keyword(&words[at], "storedist") {
            at += 1;
            target = Some(at);
        }
        at += 1;
    }
    target
}

/// The indices of the keys of `MIGRATE`, whose options start at index 6.
fn migrated(words: &[Bytes]) -> Vec<usize> {
    let value_count = |word: &Bytes| {
        if is_keyword(word, "keys") {
            None
        } else if is_keyword(word, "auth") {
            Some(1)
        } else if is_keyword(word, "auth2") {
            Some(2)
        } else {
            Some(0)
        }
    };
    let keys_at = skip_options(words, 6, value_count);
    match words.get(3) {
        Some(_) if words.len() <= keys_at => vec![3],
        // Giving both a key and `KEYS` is an error, which the command itself reports.
        Some(key) if !key.is_empty() => Vec::new(),
        Some(_) => (keys_at + 1..words.len()).collect(),
        None => Vec::new(),
    }
}

/// A group or a consumer may be called STREAMS, so the options are read one by one.
fn streams(words: &[Bytes]) -> Vec<usize> {
    let value_count = |word: &Bytes| {
        if is_keyword(word, "block") || is_keyword(word, "count") {
            Some(1)
        } else if is_keyword(word, "group") {
            Some(2)
        } else if is_keyword(word, "noack") {
            Some(0)
        } else {
            None
        }
    };
    let at = skip_options(words, 1, value_count);
    if !words.get(at).is_some_and(|word| is_keyword(word, "streams")) {
        return Vec::new();
    }
    let remaining = words.len() - (at + 1);
    if remaining.is_multiple_of(2) {
        (at + 1..at + 1 + remaining / 2).collect()
    } else {
        Vec::new()
    }
}
