//! A gradebook: a row for each student, a column for each exercise, and an account of what was added.

use serde::{Deserialize, Serialize};

/// The open gradebook.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct GradebookView {
    /// All gradebooks in this browser: id, name, and whether it is the open one.
    pub books: Vec<(u64, String, bool)>,
    /// Its title as the teacher typed it.
    pub title: String,
    /// Its roster as the teacher pasted it.
    pub roster: String,
    /// `5 students, 1 with nothing handed in`
    pub summary: String,
    /// Warnings on why it is incomplete or cannot be saved.
    pub warnings: Vec<String>,
    /// `31 files: 29 graded, 1 duplicate, 1 unreadable`; empty if nothing was added.
    pub input_summary: String,
    /// Each input that was not graded, with the reason.
    pub problems: Vec<String>,
    /// Its exercises.
    pub columns: Vec<ScoreColumn>,
    /// Its students.
    pub rows: Vec<StudentRow>,
    /// The table for a spreadsheet; empty while scores are missing.
    pub csv: String,
    /// Says which gradebook was deleted and can be restored.
    pub deleted: Option<String>,
}

/// An exercise in a gradebook.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ScoreColumn {
    /// Its title.
    pub title: String,
    /// Its name or digest; None if the exercise is not here.
    pub key: Option<String>,
    /// Whether its details are shown.
    pub is_chosen: bool,
}

/// A student in a gradebook.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct StudentRow {
    /// Their name on the roster, or else on their first hand-in.
    pub name: String,
    /// Their student number on the roster, or empty.
    pub id: String,
    /// The names on their hand-ins; none if they handed in nothing.
    pub handed_in_as: Vec<String>,
    /// For each column: a score from 0 to 100, or why there is none.
    pub scores: Vec<Result<usize, String>>,
    /// For each column: the points behind a partial score, such as `3 of 4 points`.
    pub points: Vec<Option<String>>,
    /// The mean, from 0 to 100.
    pub total: Option<usize>,
    /// Notes for the teacher to check.
    pub notes: String,
}
