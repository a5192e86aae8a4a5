//! The limits within which one part of an exercise can be graded.
//!
//! They bound the time and memory of a replay. The student's page and the grader call the same function, and only the
//! part that exceeds a limit is rejected.

use super::hand_in::{MAX_PART_US, PartWork};
use serde::{Deserialize, Serialize};
use slotlab_common::model::Spec;
use slotlab_common::model::action::ActionCategory;
use slotlab_engine::sim::Action;

/// The most events that are simulated in one part.
pub(crate) const MAX_PART_EVENTS: u64 = 6_000_000;
/// The most actions in one part.
pub(crate) const MAX_PART_ACTIONS: usize = 2_000;
/// The most bytes of typed text in one part; this much fits into a hand-in even if it does not compress.
pub(crate) const MAX_PART_TEXT: usize = 140_000;
/// The most bytes that the commands of one part may allocate from a number, as SETBIT does from its offset.
pub(crate) const MAX_PART_DATA: u64 = 64_000_000;

/// Why a part of a hand-in cannot be graded.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum PartError {
    /// It takes more simulated time than [`MAX_PART_US`].
    TooLong,
    /// Replaying it takes too many events.
    TooManyEvents,
    /// It has too many actions, or too much typed text.
    TooLarge,
    /// Its commands would allocate too much memory.
    TooMuchData,
    /// Its actions cannot be replayed from the start of the part.
    #[serde(rename = "Impossible")]
    NotReplayable,
    /// Its work did not fit into the data that a learning management system stores.
    Omitted,
}

impl PartWork {
    /// Checks everything that needs no replay. `events` is the number of events that its run has handled, as far as
    /// that is known.
    pub(crate) fn validate(&self, spec: &Spec, events: u64) -> Result<(), PartError> {
        self.check_limits(events)?;
        self.check(spec).map_err(|_| PartError::NotReplayable)
    }

    /// The checks that need no cluster.
    pub(crate) fn check_limits(&self, events: u64) -> Result<(), PartError> {
        let texts = || self.actions.iter().map(|(_, action)| typed_text(action));
        if MAX_PART_US < self.at {
            return Err(PartError::TooLong);
        }
        if MAX_PART_EVENTS < events {
            return Err(PartError::TooManyEvents);
        }
        if MAX_PART_ACTIONS < self.actions.len()
            || MAX_PART_TEXT < texts().map(|text| text.len()).sum()
        {
            return Err(PartError::TooLarge);
        }
        let key_sets = self.actions.iter().map(|(_, action)| key_set_bytes(action));
        let allocated = texts().map(|text| allocated_bytes(&text)).chain(key_sets);
        if MAX_PART_DATA < allocated.fold(0, u64::saturating_add) {
            return Err(PartError::TooMuchData);
        }
        Ok(())
    }
}

/// The commands that an action carries; empty for a fault.
fn typed_text(action: &Action) -> String {
    match action {
        Action::Shell { line, .. } | Action::Type { line, .. } | Action::Script { line, .. } => {
            line.clone()
        }
        Action::OpenClient { argv, .. } | Action::Command { argv, .. } => argv.join(" "),
        Action::RunJob { argv, stdin, .. } => {
            format!("{}\n{}", argv.join(" "), stdin.as_deref().unwrap_or_default())
        }
        // A file can be run as a script.
        Action::CopyFiles { files, .. } => {
            let words = files
                .iter()
                .flat_map(|(path, text)| [path.as_str(), text.as_deref().unwrap_or_default()]);
            words.collect::<Vec<_>>().join(" ")
        }
        Action::Bytes { bytes, .. } => String::from_utf8_lossy(bytes).into(),
        // Its keys and credentials count towards the size.
        other if other.category() == ActionCategory::Workload => {
            serde_json::to_string(action).unwrap_or_default()
        }
        _ => String::new(),
    }
}

/// An estimate of the memory of the keys that an action adds, on a master and its replica.
fn key_set_bytes(action: &Action) -> u64 {
    const KEY_BYTES: u64 = 400;
    let Action::AddKeys { spec, .. } = action else { return 0 };
    let longest = spec.keys.split(' ').map(str::len).max().unwrap_or(0);
    u64::from(spec.count) * (KEY_BYTES + longest as u64)
}

/// An estimate of what the commands in a text allocate in a single event, which the event budget cannot bound.
///
/// The text may be for redis-cli, a shell or a socket, so arguments are not parsed by position: every number after a
/// command's name counts, and with a shell variable every number in the text.
fn allocated_bytes(text: &str) -> u64 {
    /// The bytes that `DEBUG POPULATE` needs for a key besides its value.
    const KEY_BYTES: u64 = 64;
    let text = unquote(text).to_ascii_lowercase();
    let estimate = |command: &str| {
        let (_, after) = text.split_once(command)?;
        let args = if after.contains('$') { &text } else { after };
        let mut numbers = numbers(args);
        Some(match command {
            "populate" => {
                let count = numbers.next()?;
                count.saturating_mul(numbers.max().unwrap_or(0).saturating_add(KEY_BYTES))
            }
            "setrange" => numbers.max()?,
            _ => numbers.max()? / 8,
        })
    };
    let commands = ["populate", "setrange", "setbit", "bitfield"];
    commands.into_iter().filter_map(estimate).fold(0, u64::saturating_add)
}

/// The words that are numbers. BITFIELD's `#n` counts fields of up to 64 bits.
fn numbers(text: &str) -> impl Iterator<Item = u64> {
    let words = text.split(|c: char| !c.is_alphanumeric() && !":._-#{}".contains(c));
    words.filter_map(|word| {
        let (digits, scale) = word.strip_prefix('#').map_or((word, 1), |digits| (digits, 64));
        let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
        is_number.then(|| digits.parse().unwrap_or(u64::MAX).saturating_mul(scale))
    })
}

/// The text without quotes and with `\xNN` decoded, since either can hide a command's name.
fn unquote(text: &str) -> String {
    let mut pieces = text.split("\\x");
    let mut plain = pieces.next().unwrap_or_default().to_owned();
    for piece in pieces {
        let byte = piece.get(..2).and_then(|hex| u8::from_str_radix(hex, 16).ok());
        plain.extend(byte.map(char::from));
        plain += if byte.is_some() { &piece[2..] } else { piece };
    }
    plain.replace("\\n", " ").replace(['"', '\'', '\\'], "")
}

#[cfg(test)]
mod tests {
    use super::{PartError, PartWork};
    use slotlab_engine::sim::{Action, Place};

    fn check(line: &str, times: usize) -> Result<(), PartError> {
        let action = Action::Shell { at: Place::Host, line: line.into() };
        PartWork { actions: vec![(0, action); times], ..PartWork::default() }.check_limits(0)
    }

    #[test]
    fn commands_that_allocate_little_are_graded() {
        for line in [
            "SETBIT k 1000000 1",
            "setrange log:1700000000 0 x",
            "redis-cli -p 7001 debug populate 200000",
            r#"set "\xea\xb0\x92" 99999999999"#,
            "bitfield k incrby u8 #1000 1",
        ] {
            assert_eq!(check(line, 1), Ok(()), "{line}");
        }
    }

    #[test]
    fn commands_that_fill_memory_are_refused_however_they_are_quoted() {
        for line in [
            "redis-cli -p 7001 DEBUG POPULATE 900000000",
            "debug populate 100000 key 100000",
            "setrange a 99999999999999999999999 x",
            r#""set\x62it" k 4000000000 1"#,
            "redis-cli set'bit' k 4000'000000' 1",
            "n=4000000000; redis-cli setbit k $n 1",
            "bitfield k set i64 #60000000 1",
        ] {
            assert_eq!(check(line, 1), Err(PartError::TooMuchData), "{line}");
        }
    }

    #[test]
    fn limits_count_the_whole_part() {
        assert_eq!(check("setrange k 1000000 x", 100), Err(PartError::TooMuchData));
        assert_eq!(check("ping", 2_000), Ok(()));
        assert_eq!(check("ping", 2_001), Err(PartError::TooLarge));
        assert_eq!(check(&"a".repeat(1_000), 141), Err(PartError::TooLarge));
    }
}
