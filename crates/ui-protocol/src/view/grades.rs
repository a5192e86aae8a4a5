//! A class as a table, and its predictions as bars.

use serde::{Deserialize, Serialize};

/// How a hand-in came out.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum GradeOutcome {
    /** The hand-in solves the exercise. */
    Solved,
    /** The hand-in was replayed, and does not solve the exercise. */
    NotYet,
    /** The hand-in could not be replayed. */
    Refused,
}

/// A hand-in.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct GradeRow {
    /// Its place among all, as they came.
    pub nth: usize,
    /// Whose.
    pub name: String,
    /// How it came out,
    pub came: GradeOutcome,
    /// in a word.
    pub result: String,
    /// What was done; why it is refused, if it is.
    pub way: String,
    /// How many hints were opened.
    pub hints: usize,
    /// How long the exercise was on the screen, in seconds,
    pub seconds: u64,
    /// as one reads it: `3:12`
    pub time: String,
    /// `1 of 2`
    pub predicted: String,
    /// The first wrong turn.
    pub wrong: String,
    /// What is for the teacher to judge: whose run it is the same as, and more.
    pub notes: Vec<String>,
    /// The run as a link, to watch it.
    pub link: Option<String>,
    /// What is checked, and whether it is so.
    pub checks: Vec<(String, bool)>,
}

impl GradeRow {
    /// What stands in each column.
    pub fn cells(&self) -> [String; 8] {
        let GradeRow { name, result, way, hints, time, predicted, wrong, notes, .. } = self;
        let hints =
            if self.came == GradeOutcome::Refused { String::new() } else { hints.to_string() };
        let own = [name, result, way, &hints, time, predicted, wrong, &notes.join(" ")];
        own.map(String::clone)
    }
}

/// What the class guessed at one question.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PredictionBars {
    /// The question.
    pub question: String,
    /// Each choice: how many guessed it, and in how many runs it is what happened.
    pub choices: Vec<(String, usize, usize)>,
}

#[doc(hidden)]
pub use self::PredictionBars as Bars;
