//! The questions and lists of the teacher's dialog.

pub use crate::messages::teacher_tab::TeacherTab;

use super::button::Button;
use crate::messages::Message;
use serde::{Deserialize, Serialize};

/// The question whether to save a change that lowers grades.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct GradeChangesView {
    /// Says how many students would get a lower grade.
    pub summary: String,
    /// The title, which may be empty, and the lower grades of each gradebook that has some.
    pub gradebooks: Vec<(String, Vec<GradeChangeRow>)>,
    /// The message that saves the change anyway.
    pub confirm: Message,
}

/// A grade that would be lower.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct GradeChangeRow {
    /// The name of the student whose grade it is.
    pub student: String,
    /// The exercise, the assignment or the average.
    pub grade: String,
    /// The current grade, formatted for display.
    pub before: String,
    /// The grade after the change, or a word that says that there would be none.
    pub after: String,
}

/// Exercises that the teacher's dialog lists under one heading.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ExerciseGroup {
    /// The heading above the exercises.
    pub title: String,
    /// Each exercise's key, its title, and whether the open assignment has it.
    pub exercises: Vec<(String, String, bool)>,
}

/// Something about the hand-ins that the teacher should decide or know.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Prompt {
    /// The question or the notice, in full sentences.
    pub text: String,
    /// The label of a drop-down list of the choices. If it is empty, they are buttons.
    pub select_label: String,
    /// The possible answers; empty if the prompt only informs.
    pub choices: Vec<Button>,
    /// Whether the teacher has answered it. The answer can still be changed.
    pub is_settled: bool,
}
