//! The answers that a student gave in an exercise. Field and variant names are part of the hand-in format.

use super::omitted::OmittedWork;
use serde::{Deserialize, Serialize};

/// The longest typed answer, in characters.
pub(crate) const MAX_ANSWER_CHARS: usize = 500;
/// The most answers in one exercise.
const MAX_ANSWERS: usize = 2_000;

/// The part of a student's submission that records answers and opened solutions. It does not say which answers are
/// right.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct AnswerLog {
    /// The tag that separates work in an assignment from other work on the same lesson, and seeds the exercise's
    /// individual values. It is the assignment's id if the assignment gives points or the exercise has such values.
    /// Otherwise it is empty.
    pub variant: String,
    /// The attempt in a learning system, which also seeds the individual values. Otherwise it is empty.
    #[serde(skip_serializing_if = "String::is_empty")]
    #[serde(rename = "draw")]
    pub(crate) attempt_id: String,
    /// The distinct answers in order, except for each part's first prediction, which is in `HandIn::guesses`.
    pub answers: Vec<RecordedAnswer>,
    /// The parts whose solution was opened.
    pub solutions: Vec<usize>,
    /// The actions and typed answers that were left out to fit the submission into SCORM's `suspend_data`.
    #[serde(skip_serializing_if = "OmittedWork::is_empty")]
    pub(crate) omitted: OmittedWork,
    /// Whether that assignment gives points. A grader uses its own copy of the assignment; this only signals that it
    /// needs one.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub has_points: bool,
}

/// One answer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct RecordedAnswer {
    /// The index of its part.
    pub part: usize,
    /// The answer.
    pub response: AnswerValue,
    /// The simulated microseconds since the part began.
    pub at: u64,
}

/// An answer to one of the three kinds of question.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum AnswerValue {
    /// The index of a choice in a `predict` block.
    Prediction(usize),
    /// The index of a choice in a `why` block.
    Why(usize),
    /// The index of a graded question in its part, and the answer's text.
    Typed(usize, String),
}

impl RecordedAnswer {
    /// An answer that was given at the start of a part.
    pub fn new(part: usize, response: AnswerValue) -> RecordedAnswer {
        RecordedAnswer { part, response, at: 0 }
    }
}

/// What seeds an exercise's individual values besides the student's name. It is part of the hand-in format.
pub(crate) fn value_seed(variant: &str, attempt: &str) -> String {
    if attempt.is_empty() { variant.to_owned() } else { format!("{variant}\n{attempt}") }
}

impl AnswerLog {
    /// See [`value_seed`].
    pub(crate) fn value_seed(&self) -> String {
        value_seed(&self.variant, &self.attempt_id)
    }

    pub(crate) fn is_empty(&self) -> bool {
        *self == AnswerLog::default()
    }

    /// Adds an answer unless it was given before, so that a double click costs no try.
    pub(crate) fn record(&mut self, answer: RecordedAnswer) {
        let is_same =
            |it: &RecordedAnswer| it.part == answer.part && it.response == answer.response;
        if self.answers.len() < MAX_ANSWERS && !self.answers.iter().any(is_same) {
            self.answers.push(answer);
        }
    }

    pub(crate) fn record_solution(&mut self, part: usize) {
        if !self.solutions.contains(&part) {
            self.solutions.push(part);
        }
    }

    /// Adds a copy that was saved earlier, whose answers therefore come first.
    pub(crate) fn merge(&mut self, earlier: AnswerLog) {
        let later = std::mem::replace(&mut self.answers, earlier.answers);
        later.into_iter().for_each(|answer| self.record(answer));
        self.has_points |= earlier.has_points;
        earlier.solutions.into_iter().for_each(|part| self.record_solution(part));
    }

    /// The answers to a graded question, in order.
    pub(crate) fn typed(&self, part: usize, question: usize) -> impl Iterator<Item = &str> {
        self.answers.iter().filter_map(move |it| match &it.response {
            AnswerValue::Typed(index, text) if (it.part, *index) == (part, question) => {
                Some(&**text)
            }
            _ => None,
        })
    }

    /// Whether the page could have written this log. That matters because its texts are printed in terminals and
    /// tables.
    pub(super) fn is_valid(&self) -> bool {
        let is_plain = |text: &str| {
            text.chars().count() <= MAX_ANSWER_CHARS && !text.contains(char::is_control)
        };
        self.answers.len().max(self.solutions.len()) <= MAX_ANSWERS
            && is_plain(&self.variant)
            && is_plain(&self.attempt_id)
            && self.answers.iter().all(|it| match &it.response {
                AnswerValue::Typed(_, text) => is_plain(text),
                AnswerValue::Prediction(_) | AnswerValue::Why(_) => true,
            })
    }
}

impl super::Part {
    /// Its `why` question.
    pub(crate) fn why_question(&self) -> Option<&super::WhyQuestion> {
        self.above_task.iter().chain(&self.after_task).find_map(|piece| match piece {
            super::ContentBlock::Why(why) => Some(why),
            _ => None,
        })
    }
}

impl super::Exercise {
    /// How many hints are shown before the solution.
    pub(crate) fn hints_before_solution(&self) -> usize {
        self.hints.len().min(2)
    }
}
