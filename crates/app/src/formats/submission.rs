//! Encodes and parses every version of a `handin=` link: the hand-in for one exercise (version 1), those for an
//! assignment (version 2), or either with recorded answers (version 3). Version 4 is for an assignment with points.

use super::answer_log::AnswerLog;
use super::assignment::max_exercises;
use super::hand_in::{HandIn, HandInError, unpack_json};
use serde::{Deserialize, Serialize};
use slotlab_engine::timeline::link::pack_version;
use slotlab_ui_protocol::messages::lessons::HAND_IN;
use std::collections::BTreeMap;

/// The version of a hand-in for an assignment.
const SET_VERSION: u32 = 2;
/// The version that adds answer logs to [`SET_VERSION`].
const LOG_VERSION: u32 = 3;
/// The version for an assignment with points, which an older grader would score differently.
const POINTS_VERSION: u32 = 4;
/// The version of SCORM's saved state. It may omit work, and adds results that only the student's page reads.
const STATE_VERSION: u32 = 5;
/// The version for values that were drawn for one SCORM attempt. An older grader would draw others.
pub(crate) const DRAW_VERSION: u32 = 6;

/// A student's actions and answers in one exercise.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct ExerciseAttempt {
    /// The student, the exercise and the actions.
    #[serde(rename = "hand")]
    pub hand_in: HandIn,
    /// The answers.
    pub log: AnswerLog,
}

impl ExerciseAttempt {
    /// A hand-in with its answers.
    pub fn new(hand_in: HandIn, log: AnswerLog) -> ExerciseAttempt {
        ExerciseAttempt { hand_in, log }
    }
    /// Text that can be copied, in the oldest version that holds it.
    pub fn to_text(&self) -> String {
        if self.log.is_empty() {
            return self.hand_in.to_text();
        }
        Submission::of_attempts("", vec![self.clone()]).to_text()
    }
    /// Reads the first hand-in link in a text, if it is for one exercise.
    pub fn read(text: &str) -> Result<ExerciseAttempt, HandInError> {
        let attempts = Submission::read(text)?.attempts();
        <[_; 1]>::try_from(attempts).map(|[one]| one).map_err(|_| HandInError::NewerVersion)
    }
}

impl From<HandIn> for ExerciseAttempt {
    fn from(hand: HandIn) -> ExerciseAttempt {
        ExerciseAttempt::new(hand, AnswerLog::default())
    }
}

impl HandIn {
    /// Parses a link, or its packed text alone, ignoring any words around it. [`ExerciseAttempt::read`] also keeps the
    /// recorded answers, which grading needs.
    pub fn read(text: &str) -> Result<HandIn, HandInError> {
        ExerciseAttempt::read(text).map(|attempt| attempt.hand_in)
    }
}

/// The hand-ins that a student submits in one link.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Submission {
    /// The title of the assignment; empty if it has none, or for a single exercise.
    pub assignment: String,
    /// One for each exercise that the student began; never empty.
    pub hand_ins: Vec<HandIn>,
    /// The answer logs, by the exercise's digest. Empty logs are left out.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    logs: BTreeMap<String, AnswerLog>,
}

impl Submission {
    /// The hand-ins for the assignment with this title.
    pub fn new(assignment: impl Into<String>, hand_ins: Vec<HandIn>) -> Submission {
        Submission { assignment: assignment.into(), hand_ins, logs: BTreeMap::new() }
    }
    /// Like `new`, with answers, for one attempt at each exercise.
    pub fn of_attempts(
        assignment: impl Into<String>,
        attempts: Vec<ExerciseAttempt>,
    ) -> Submission {
        let mut submission = Submission::new(assignment, Vec::new());
        for ExerciseAttempt { hand_in, log } in attempts {
            if !log.is_empty() {
                submission.logs.insert(hand_in.exercise.clone(), log);
            }
            submission.hand_ins.push(hand_in);
        }
        submission
    }
    /// Each hand-in with its answers.
    pub fn attempts(&self) -> Vec<ExerciseAttempt> {
        let log = |hand: &HandIn| self.logs.get(&hand.exercise).cloned().unwrap_or_default();
        self.hand_ins.iter().map(|hand| ExerciseAttempt::new(hand.clone(), log(hand))).collect()
    }
    /// The submission as text to copy. After the `#` of the page's URL it is a link.
    pub fn to_text(&self) -> String {
        let json = serde_json::to_string(self).unwrap_or_default();
        let version = match self.logs.values().any(|log| log.has_points) {
            _ if self
                .logs
                .values()
                .any(|log| !log.omitted.is_empty() || !log.attempt_id.is_empty()) =>
            {
                self.state_version()
            }
            true => POINTS_VERSION,
            false if self.logs.is_empty() => SET_VERSION,
            false => LOG_VERSION,
        };
        format!("{HAND_IN}{}", pack_version(version, &json))
    }
    /// The oldest version of SCORM's saved state that holds it.
    pub(crate) fn state_version(&self) -> u32 {
        if self.logs.values().all(|log| log.attempt_id.is_empty()) {
            STATE_VERSION
        } else {
            DRAW_VERSION
        }
    }
    /// Reads the first hand-in link of any version in a text.
    pub fn read(text: &str) -> Result<Submission, HandInError> {
        let (version, json) = unpack_json(text, HAND_IN, DRAW_VERSION)?;
        let read = match version {
            SET_VERSION..=DRAW_VERSION => serde_json::from_slice(&json),
            _ => serde_json::from_slice(&json).map(|one| Submission::new("", vec![one])),
        };
        let Submission { assignment, hand_ins, logs } = read.map_err(|_| HandInError::Invalid)?;
        match hand_ins.len() {
            _ if !logs.values().all(AnswerLog::is_valid) => Err(HandInError::Invalid),
            0 => Err(HandInError::Invalid),
            count if count <= max_exercises(POINTS_VERSION <= version) => {
                let checked = hand_ins.into_iter().map(HandIn::checked);
                Ok(Submission { assignment, hand_ins: checked.collect::<Result<_, _>>()?, logs })
            }
            _ => Err(HandInError::TooLarge),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{HandIn, HandInError, Submission};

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
        assert_eq!(Submission::read("handin=9.abc"), Err(HandInError::NewerVersion));
    }
}
