//! The class's wrong answers, a student's feedback, and the task of a run that is being watched.

use super::button::Button;
use super::rich::Rich;
use serde::{Deserialize, Serialize};

/// The view data of feedback.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct FeedbackView {
    /// The section of the teacher's dialog, while that is open.
    pub class: Option<ClassFeedback>,
    /// The dialog with one student's feedback, while it is open.
    pub report: Option<FeedbackReport>,
    /// The task of the run on the stage.
    pub watched: Option<TaskFeedback>,
}

/// The wrong answers of the whole class.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ClassFeedback {
    /// The index and title of each assignment with hand-ins.
    pub assignments: Vec<(usize, String)>,
    /// The chosen one; None for all exercises.
    pub assignment: Option<usize>,
    /// The most common wrong answers.
    pub wrong_answers: Vec<WrongAnswerRow>,
    /// How many there are in all, or why there are none.
    pub summary: String,
    /// Why the links cannot be saved yet.
    pub export_error: Option<String>,
}

/// A wrong answer and the students who gave it.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct WrongAnswerRow {
    /// Their names.
    pub students: Vec<String>,
    /// How many students handed in the exercise.
    pub handed_in: usize,
    /// The exercise's title.
    pub exercise: String,
    /// The part's number and title.
    pub part: String,
    /// The question or the task.
    pub question: String,
    /// What they answered or did.
    pub answer: String,
    /// Presents the part.
    pub present: Option<Button>,
}

/// One student's feedback.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct FeedbackReport {
    /// `Feedback for Ada`
    pub title: String,
    /// The average score, or why the link cannot be read.
    pub summary: String,
    /// The teacher's comment.
    pub comment: String,
    /// The exercises.
    pub exercises: Vec<ExerciseFeedback>,
    /// Present for the teacher.
    pub editor: Option<FeedbackEditor>,
}

/// The teacher's controls in a report.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct FeedbackEditor {
    /// The student's link; None while a score is unknown.
    pub link: Option<String>,
    /// Notes that the teacher should read before sending the link.
    pub notes: Vec<String>,
    /// Lead to the gradebook and to the neighbouring students.
    pub buttons: Vec<Button>,
}

/// An exercise in a report.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ExerciseFeedback {
    /// Its title.
    pub title: String,
    /// The score that counts, or why there is none.
    pub score: String,
    /// The text of the teacher's override field.
    pub override_text: String,
    /// Why that text is not a score.
    pub override_error: Option<String>,
    /// Diagnostics on the score and the replay.
    pub notes: Vec<String>,
    /// The parts that are scored.
    pub tasks: Vec<TaskFeedback>,
    /// Each unscored question that was answered wrongly, and the answer.
    pub questions: Vec<(String, String)>,
}

/// A task and the student's result.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct TaskFeedback {
    /// The part's number and title.
    pub title: String,
    /// The task with the student's values.
    pub paragraphs: Vec<Rich>,
    /// Each check, and whether it held at the end.
    pub checks: Vec<(Rich, bool)>,
    /// The first mistake and its time.
    pub mistake: Option<String>,
    /// Whether the solution was opened, or why the part was not graded.
    pub notes: Vec<String>,
    /// Lead to the run, or back from it.
    pub buttons: Vec<Button>,
}
