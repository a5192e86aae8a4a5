//! What a student hands in: who, which exercise, and what was done in it. No result: whoever reads it plays it again.
//!
//! `#handin=1.` and then JSON, packed by zlib, in the letters of base64url, as a run travels; zlib's checksum finds a
//! text that lost or changed a letter. Invariant: reading is total, and what comes of it is bounded.

pub use slotlab_protocol::msg::class::HAND_IN;

use crate::shapes::Spec;
use crate::sim::Action;
use crate::timeline::link::{pack_version, unpack_version};
use crate::timeline::{self, Recording};
use crate::words::Seed;
use serde::{Deserialize, Serialize};

/// The version of a hand-in for one exercise.
const VERSION: u32 = 1;
/// The maximum length of a hand-in's text, in bytes.
pub const MAX_TEXT_BYTES: usize = 200_000;

#[doc(hidden)]
pub use self::MAX_TEXT_BYTES as LONGEST;
/// The maximum size of its unpacked JSON, in bytes.
const MAX_JSON: usize = 2 << 20;
/// The maximum length of a student's name, in characters.
pub const MAX_NAME_CHARS: usize = 80;

#[doc(hidden)]
pub use self::MAX_NAME_CHARS as LONGEST_NAME;
/// The maximum duration of a part, in simulated microseconds: six hours.
pub const MAX_PART_US: u64 = 6 * 3_600_000_000;

#[doc(hidden)]
pub use self::MAX_PART_US as LONGEST_PART;

/// A student's submission for one exercise.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct HandIn {
    /// Whose.
    pub name: String,
    /// Which exercise: [`Lesson::digest`](super::Lesson::digest).
    pub exercise: String,
    /// The randomness of the run.
    pub seed: u64,
    /// In which part which choice was guessed.
    #[serde(default)]
    pub guesses: Vec<(usize, usize)>,
    /// What was done in each part that has something to do.
    #[serde(default)]
    pub works: Vec<Work>,
    /// How long the exercise was on the screen, in seconds.
    #[serde(default)]
    pub seconds: u64,
}

/// What was done in a part.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Work {
    /// Which.
    pub part: usize,
    /// So many hints were opened.
    #[serde(default)]
    pub hints: usize,
    /// What was done, and when: microseconds since the part began.
    pub acts: Vec<(u64, Action)>,
    /// When it was there, or given up.
    pub at: u64,
    /// What that moment looked like: another Slotlab may come to another one.
    #[serde(default)]
    pub seen: Option<u64>,
}

/// Why a text is no hand-in.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum HandInError {
    /// The text contains no hand-in.
    None,
    /// Letters are missing, or were changed.
    Damaged,
    /// It was made by a Slotlab that writes them in another way.
    OtherForm,
    /// It is larger than any real one.
    TooMuch,
    /// It says something that cannot have been done.
    Impossible,
    /// It is for another exercise.
    OtherExercise,
}

#[doc(hidden)]
pub use self::HandInError as Trouble;

impl HandIn {
    /// Letters that can be copied; behind the `#` of the page's address they are a link.
    pub fn to_text(&self) -> String {
        format!(
            "{HAND_IN}{}",
            pack_version(VERSION, &serde_json::to_string(self).unwrap_or_default())
        )
    }

    /// Normalises the name, and rejects an empty one. Grading checks the limits of each part (`limits`).
    pub(super) fn checked(self) -> Result<HandIn, HandInError> {
        let mut own = self;
        own.name = name(&own.name);
        if own.name.is_empty() {
            return Err(HandInError::Impossible);
        }
        Ok(own)
    }

    /// What was done in a part, for whoever does more there.
    pub fn work_mut(&mut self, part: usize) -> &mut Work {
        let at = self.works.iter().position(|work| work.part == part).unwrap_or_else(|| {
            self.works.push(Work { part, ..Work::default() });
            self.works.len() - 1
        });
        &mut self.works[at]
    }
    /// What was guessed in a part. The first guess counts: what happened is known afterwards.
    pub fn guess(&mut self, part: usize, choice: usize) {
        if self.guesses.iter().all(|(own, _)| *own != part) {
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
    let (_, text) = text.split_once(mark).ok_or(HandInError::None)?;
    if MAX_TEXT_BYTES < text.len() {
        return Err(HandInError::TooMuch);
    }
    match unpack_version(text, newest) {
        Ok((_, json)) if MAX_JSON < json.len() => Err(HandInError::TooMuch),
        Ok(read) => Ok(read),
        Err(timeline::RecordingError::OtherForm { .. }) => Err(HandInError::OtherForm),
        Err(timeline::RecordingError::TooLarge { .. }) => Err(HandInError::TooMuch),
        Err(_) => Err(HandInError::Damaged),
    }
}

impl Work {
    /// Checks that the actions can be replayed on these servers, as far as that is possible without replaying them.
    pub fn check(&self, spec: &Spec) -> Result<(), HandInError> {
        let recording = Recording {
            actions: self.acts.clone(),
            at: self.at,
            ..Recording::new(spec.clone(), Seed(0))
        };
        recording.check().map_err(|_| HandInError::Impossible)
    }
}

/// A name as it is shown: in one line, and not too long.
pub fn name(text: &str) -> String {
    let plain: String = text.chars().map(|c| if c.is_control() { ' ' } else { c }).collect();
    let words: Vec<&str> = plain.split_whitespace().collect();
    words.join(" ").chars().take(MAX_NAME_CHARS).collect::<String>().trim_end().to_owned()
}

/// The hand-ins in a text, each with its place: a list of links, a mail, a chat.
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
        assert_eq!(HandIn::read("I did it, really"), Err(HandInError::None));
        assert_eq!(HandIn::read("handin=7.abc"), Err(HandInError::OtherForm));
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
