//! The view data of a class's results: a table of graded hand-ins, and bar charts of the predictions.

use serde::{Deserialize, Serialize};

/// The result of grading a hand-in.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub enum GradeOutcome {
    /** The hand-in solves the exercise. */
    Solved,
    /** The hand-in was replayed, and does not solve the exercise. */
    Unsolved,
    /** The hand-in could not be replayed. */
    Refused,
}

/// A hand-in.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct GradeRow {
    /// Its index in order of arrival.
    pub index: usize,
    /// The student's name.
    pub name: String,
    /// The outcome.
    pub outcome: GradeOutcome,
    /// The outcome as text.
    pub result: String,
    /// The actions that the student took, or the reason why the hand-in was refused.
    pub actions: String,
    /// How many hints were opened.
    pub hints: usize,
    /// How long the exercise was on the screen, in seconds.
    pub seconds: u64,
    /// That duration as text, such as `3:12`.
    pub time: String,
    /// The number of correct predictions, such as `1 of 2`.
    pub predicted: String,
    /// The student's first mistake.
    pub first_mistake: String,
    /// Notes for the teacher to judge, such as that the run equals another student's.
    pub notes: Vec<String>,
    /// The run as a link, to watch it.
    pub link: Option<String>,
    /// Each check, and whether it holds.
    pub checks: Vec<(String, bool)>,
}

impl GradeRow {
    /// The text of each column.
    pub fn cells(&self) -> [String; 8] {
        let GradeRow {
            name,
            result,
            actions: actions_text,
            hints,
            time,
            predicted,
            first_mistake: mistake,
            notes,
            ..
        } = self;
        let hints =
            if self.outcome == GradeOutcome::Refused { String::new() } else { hints.to_string() };
        let columns =
            [name, result, actions_text, &hints, time, predicted, mistake, &notes.join(" ")];
        columns.map(String::clone)
    }
}

/// The class's predictions for one question.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PredictionBars {
    /// The question.
    pub question: String,
    /// Each choice: how many guessed it, and in how many runs it is what happened.
    pub choices: Vec<(String, usize, usize)>,
}
