//! The messages of lessons and assignments, and the prefixes that identify exercise and hand-in links.

use serde::{Deserialize, Serialize};
use slotlab_common::i18n::Lang;

/// A learner's action in a lesson, or the result of fetching the lessons.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LessonsMessage {
    /// The text of the lessons in this language has been fetched; `None` if that failed.
    Fetched(Lang, Option<String>),
    /// Fetches the lessons again.
    Fetch,
    /// Looks for lessons with these words: an error message, or anything else.
    Search(String),
    /// Goes to a lesson, to the part that comes next in it.
    Enter(String),
    /// Leaves the lesson and returns to the user's own lab.
    Leave,
    /// Chooses an answer to a prediction.
    SelectPrediction(usize),
    /// Locks in the prediction, if there is one, and shows what happens.
    ConfirmPrediction,
    /// Skips to the end of what happens.
    SkipToEnd,
    /// Continues to the next part, or skips this one.
    Next,
    /// Goes to the beginning of this part.
    GoToPart(usize),
    /// Shows the next hint.
    Hint,
    /// Scrolls to the question about the cause.
    ScrollToFollowUp,
    /// Answers a question about the cause.
    AnswerFollowUp(usize),
    /// Runs a line that the lesson offers.
    RunLine(LessonLine),
    /// Presents this lesson to a class.
    Present(String),
    /// Records the vote count for a choice: its index, then the number of raised hands.
    SetVoteCount(usize, u32),
    /// Begins the exercise that was handed out, as the student with this name.
    Accept(String),
    /// Shows the student's hand-in.
    HandIn,
    /// Downloads the hand-in as a file.
    SaveHandIn,
    /// Downloads a file with the learner's progress in each lesson.
    SaveProgress,
    /// An action in the open assignment.
    Assignment(AssignmentMessage),
}

/// A student's action in an assignment.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum AssignmentMessage {
    /// Shows the list of exercises, after asking for the name if it is not known.
    List,
    /// Begins or continues the exercise with this index.
    Begin(usize),
    /// Shows the hand-in for all exercises.
    HandIn,
    /// Asks for the name again.
    ChangeName,
    /// Closes the assignment. The work stays saved.
    Leave,
}

impl LessonsMessage {
    /// Whether it changes the run in a way that can be undone.
    pub const fn is_user_action(&self) -> bool {
        matches!(self, LessonsMessage::RunLine(_))
    }
}

/// The prefix of a hand-in, in a URL or on its own.
pub const HAND_IN: &str = "handin=";

/// The prefix of an exercise in a URL.
pub const EXERCISE: &str = "#exercise=";

/// The prefix of an assignment in a URL.
pub const ASSIGNMENT: &str = "#assignment=";

/// One line of a lesson's script.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LessonLine {
    /// `$ set user:1 ada`: typed into the console.
    Type(String),
    /// `kill 7001`: a directive, as in a transcript.
    Directive(String),
    /// `wait 10 s`: advances time by this many virtual microseconds.
    Wait(u64),
    /// `again`: back to where the lesson began.
    Restart,
    /// `application`: starts an application that keeps writing.
    Application,
}
