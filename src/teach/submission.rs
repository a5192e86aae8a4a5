//! Everything behind one `handin=`: the hand-in for one exercise (version 1) or those for an assignment (version 2).

use super::assignment::MAX_EXERCISES;
use super::hand_in::{HAND_IN, HandIn, Trouble, unpack_json};
use crate::timeline::link::pack_version;
use serde::{Deserialize, Serialize};

/// The version of a hand-in for an assignment.
const SET_VERSION: u32 = 2;

/// What a student sends back.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Submission {
    /// The title of the assignment; empty if it has none, or for a single exercise.
    pub assignment: String,
    /// One for each exercise that the student began; never empty.
    pub hand_ins: Vec<HandIn>,
}

impl Submission {
    /// The hand-ins for the assignment with this title.
    pub fn new(assignment: impl Into<String>, hand_ins: Vec<HandIn>) -> Submission {
        Submission { assignment: assignment.into(), hand_ins }
    }
    /// Text that can be copied; behind the `#` of the page's address it is a link.
    pub fn to_text(&self) -> String {
        let json = serde_json::to_string(self).unwrap_or_default();
        format!("{HAND_IN}{}", pack_version(SET_VERSION, &json))
    }
    /// Reads the first hand-in link of either version in a text.
    pub fn read(text: &str) -> Result<Submission, Trouble> {
        let (version, json) = unpack_json(text, SET_VERSION)?;
        let read = match version {
            SET_VERSION => serde_json::from_slice(&json),
            _ => serde_json::from_slice(&json).map(|one| Submission::new("", vec![one])),
        };
        let Submission { assignment, hand_ins } = read.map_err(|_| Trouble::Impossible)?;
        match hand_ins.len() {
            0 => Err(Trouble::Impossible),
            1..=MAX_EXERCISES => {
                let checked = hand_ins.into_iter().map(HandIn::checked);
                Ok(Submission { assignment, hand_ins: checked.collect::<Result<_, _>>()? })
            }
            _ => Err(Trouble::TooMuch),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{HandIn, Submission, Trouble};

    #[test]
    fn both_versions_are_read_and_a_newer_one_says_so() {
        let hand = |exercise: &str| HandIn {
            name: "Ada".into(),
            exercise: exercise.into(),
            ..HandIn::default()
        };
        let set = Submission::new("Week 1", vec![hand("aa"), hand("bb")]);
        assert_eq!(Submission::read(&set.to_text()), Ok(set));
        assert_eq!(
            Submission::read(&hand("aa").to_text()),
            Ok(Submission::new("", vec![hand("aa")]))
        );
        assert_eq!(Submission::read("handin=3.abc"), Err(Trouble::OtherForm));
    }
}
