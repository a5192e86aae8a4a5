//! The questions and lists of the teacher's dialog.

pub use crate::messages::teacher_tab::TeacherTab;

use super::button::Button;
use crate::messages::Message;
use serde::{Deserialize, Serialize};

/// The question whether to save a change that lowers grades.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct GradeChangesView {
    pub summary: String,
    /// The title, which may be empty, and the lower grades of each gradebook that has some.
    pub gradebooks: Vec<(String, Vec<GradeChangeRow>)>,
    pub confirm: Message,
}

/// A grade that would be lower.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct GradeChangeRow {
    pub student: String,
    /// The exercise, the assignment or the average.
    pub grade: String,
    pub before: String,
    pub after: String,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ExerciseGroup {
    pub title: String,
    /// Each exercise's key, its title, and whether the open assignment has it.
    pub exercises: Vec<(String, String, bool)>,
}

/// Something about the hand-ins that the teacher should decide or know.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Prompt {
    pub text: String,
    /// The label of a drop-down list of the choices. If it is empty, they are buttons.
    pub select_label: String,
    pub choices: Vec<Button>,
    /// Whether the teacher has answered it. The answer can still be changed.
    pub is_settled: bool,
}
