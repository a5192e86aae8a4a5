//! A student's submission (a "hand-in"): the name, the exercise and the recorded actions. It has no score; the grader
//! replays it.
//!
//! Its text is `#handin=1.` and then JSON, compressed with zlib and encoded as base64url, like a run link. zlib's
//! checksum detects a lost or changed character. Invariant: parsing handles any input, and its result is bounded in
//! size.

use serde::{Deserialize, Serialize};
use slotlab_common::model::Spec;
use slotlab_common::primitives::Seed;
use slotlab_engine::sim::Action;
use slotlab_engine::timeline::link::{pack_version, unpack_version};
use slotlab_engine::timeline::{self, Recording};
use slotlab_ui_protocol::messages::lessons::HAND_IN;

/// The version of a hand-in for one exercise.
const VERSION: u32 = 1;
/// The maximum length of a hand-in's text, in bytes.
pub const MAX_TEXT_BYTES: usize = 200_000;

/// The maximum size of its unpacked JSON, in bytes.
const MAX_JSON_BYTES: usize = 2 << 20;
/// The maximum length of a student's name, in characters.
pub(crate) const MAX_NAME_CHARS: usize = 80;

/// The maximum duration of a part, in simulated microseconds: six hours.
pub const MAX_PART_US: u64 = 6 * 3_600_000_000;

/// A student's submission for one exercise.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct HandIn {
    /// The student's name.
    pub name: String,
    /// The exercise's [`Lesson::digest`](super::Lesson::digest).
    pub exercise: String,
    /// The run's random seed.
    pub seed: u64,
    /// The predictions, each as the index of a part and of the guessed choice.
    #[serde(default)]
    pub guesses: Vec<(usize, usize)>,
    /// The recorded work for each part that has a task.
    #[serde(default)]
    #[serde(rename = "works")]
    pub parts: Vec<PartWork>,
    /// How long the exercise was on the screen, in seconds.
    #[serde(default)]
    pub seconds: u64,
}

/// A student's recorded work in one part.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct PartWork {
    /// The index of the part.
    pub part: usize,
    /// The number of hints that were opened.
    #[serde(default)]
    pub hints: usize,
    /// The actions, each with its time in microseconds since the part began.
    #[serde(rename = "acts")]
    pub actions: Vec<(u64, Action)>,
    /// The time at which the task was solved or given up, in microseconds since the part began.
    pub at: u64,
    /// A fingerprint of the run at that time. Another version of Slotlab may replay it to a different state.
    #[serde(default)]
    #[serde(rename = "seen")]
    pub fingerprint: Option<u64>,
}

/// The reason why a text is not a usable hand-in.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum HandInError {
    /// The text contains no hand-in.
    #[serde(rename = "None")]
    NotFound,
    /// Characters are missing or were changed.
    Damaged,
    /// It was made by a version of Slotlab that uses another format.
    #[serde(rename = "OtherForm")]
    NewerVersion,
    /// It exceeds the size limits.
    #[serde(rename = "TooMuch")]
    TooLarge,
    /// Its content is invalid, or cannot be replayed.
    #[serde(rename = "Impossible")]
    Invalid,
    /// It is for another exercise.
    #[serde(rename = "OtherExercise")]
    WrongExercise,
}

impl HandIn {
    /// The hand-in as text to copy. After the `#` of the page's URL it is a link.
    pub fn to_text(&self) -> String {
        format!(
            "{HAND_IN}{}",
            pack_version(VERSION, &serde_json::to_string(self).unwrap_or_default())
        )
    }

    /// Normalises the name, and rejects an empty one. Grading checks the limits of each part (`limits`).
    pub(super) fn checked(self) -> Result<HandIn, HandInError> {
        let mut normalized = self;
        normalized.name = name(&normalized.name);
        if normalized.name.is_empty() {
            return Err(HandInError::Invalid);
        }
        Ok(normalized)
    }

    /// The work in a part, which is added if there is none yet.
    pub fn work_mut(&mut self, part: usize) -> &mut PartWork {
        let at = self.parts.iter().position(|work| work.part == part).unwrap_or_else(|| {
            self.parts.push(PartWork { part, ..PartWork::default() });
            self.parts.len() - 1
        });
        &mut self.parts[at]
    }
    /// Records a prediction. Only the first guess counts, because the outcome is known afterwards.
    pub fn guess(&mut self, part: usize, choice: usize) {
        if self.guesses.iter().all(|(guessed_part, _)| *guessed_part != part) {
            self.guesses.push((part, choice));
        }
    }
}

/// The version and the JSON after the first `mark` in a text.
pub(crate) fn unpack_json(
    text: &str,
    mark: &str,
    newest: u32,
) -> Result<(u32, Vec<u8>), HandInError> {
    let (_, text) = text.split_once(mark).ok_or(HandInError::NotFound)?;
    if MAX_TEXT_BYTES < text.len() {
        return Err(HandInError::TooLarge);
    }
    match unpack_version(text, newest) {
        Ok((_, json)) if MAX_JSON_BYTES < json.len() => Err(HandInError::TooLarge),
        Ok(read) => Ok(read),
        Err(timeline::RecordingError::NewerVersion { .. }) => Err(HandInError::NewerVersion),
        Err(timeline::RecordingError::TooLarge { .. }) => Err(HandInError::TooLarge),
        Err(_) => Err(HandInError::Damaged),
    }
}

impl PartWork {
    /// Checks that the actions can be replayed on these servers, as far as that is possible without replaying them.
    pub fn check(&self, spec: &Spec) -> Result<(), HandInError> {
        let recording = Recording {
            actions: self.actions.clone(),
            at: self.at,
            ..Recording::new(spec.clone(), Seed(0))
        };
        recording.check().map_err(|_| HandInError::Invalid)
    }
}

/// Normalises a name for display: one line, single spaces, and at most `MAX_NAME_CHARS` characters.
pub fn name(text: &str) -> String {
    let plain: String = text.chars().map(|c| if c.is_control() { ' ' } else { c }).collect();
    let words: Vec<&str> = plain.split_whitespace().collect();
    words.join(" ").chars().take(MAX_NAME_CHARS).collect::<String>().trim_end().to_owned()
}

/// Splits a text, such as a list of links, an email or a chat, into one slice per hand-in.
pub fn all(text: &str) -> impl Iterator<Item = &str> {
    let starts: Vec<usize> = text.match_indices(HAND_IN).map(|(at, _)| at).collect();
    let ends = starts.iter().skip(1).copied().chain([text.len()]).collect::<Vec<_>>();
    starts.into_iter().zip(ends).map(|(from, to)| &text[from..to])
}

#[cfg(test)]
mod tests {
    use super::{HandIn, HandInError, all, name};

    fn ada() -> HandIn {
        HandIn { name: "Ada".into(), exercise: "aa".into(), ..HandIn::default() }
    }

    #[test]
    fn it_survives_mail_and_a_lost_letter_is_found() {
        let text = ada().to_text();
        assert_eq!(HandIn::read(&format!("Hello! https://x.org/#{text} , Ada")), Ok(ada()));
        let (start, end) = text.split_at(text.len() / 2);
        assert_eq!(HandIn::read(&format!("{start}\n{end}")), Ok(ada()));
        assert_eq!(HandIn::read(&text[..text.len() - 3]), Err(HandInError::Damaged));
        assert_eq!(HandIn::read("I did it, really"), Err(HandInError::NotFound));
        assert_eq!(HandIn::read("handin=7.abc"), Err(HandInError::NewerVersion));
    }

    #[test]
    fn one_text_can_hold_a_whole_class() {
        let two = format!("Ada: {}\nGrace: {}", ada().to_text(), ada().to_text());
        assert_eq!(all(&two).map(HandIn::read).filter(Result::is_ok).count(), 2);
    }

    #[test]
    fn a_name_is_one_line() {
        assert_eq!(name("  Ada\n\tLovelace "), "Ada Lovelace");
        assert_eq!(name(&"a".repeat(500)).len(), 80);
    }
}
