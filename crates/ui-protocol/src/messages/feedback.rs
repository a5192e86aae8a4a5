//! Messages for the class's wrong answers and for a student's feedback.

use serde::{Deserialize, Serialize};

/// The prefix of feedback in a URL.
pub const FEEDBACK: &str = "#feedback=";
/// The longest comment, in characters.
pub const MAX_COMMENT_CHARS: usize = 2_000;

/// A teacher's or student's action on feedback.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum FeedbackMessage {
    /// Limits wrong answers and feedback to the assignment with this index.
    Assignment(Option<usize>),
    /// Downloads all wrong answers as CSV.
    SaveWrongAnswers,
    /// Downloads every student's link as CSV.
    SaveLinks,
    /// Presents a part of the exercise with this name or digest.
    Present(String, usize),
    /// Opens the feedback of the student in this row of the gradebook.
    Edit(usize),
    /// Sets that student's comment.
    Comment(String),
    /// Overrides their score in the report's exercise with this index. An empty text removes the override.
    Score(usize, String),
    /// Plays a part of the report's exercise with this index from its start.
    Watch(usize, usize),
    /// Shows the same run at its first mistake.
    ShowMistake(usize, usize),
    /// Returns from the run to the report.
    Return,
}
