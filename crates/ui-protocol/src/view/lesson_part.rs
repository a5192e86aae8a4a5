//! The view data of one part of a lesson: its text, its question or task, and the outcome.

use super::button::Button;
use crate::messages::Message;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::Time;

/// A part of a lesson on the screen.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct LessonPartView {
    /// `Failures, lesson 4 of 12, about 8 minutes`
    pub position: String,
    /// The lesson's title.
    pub lesson: String,
    /// The part's title.
    pub title: String,
    /// All parts of the lesson.
    pub parts: Vec<PartMark>,
    /// The content before the task.
    pub before: Vec<BlockView>,
    /// The task.
    pub body: TaskView,
    /// The content after the task.
    pub after: Vec<BlockView>,
    /// The main button, which continues.
    pub main_button: Option<Button>,
    /// The secondary buttons.
    pub secondary_buttons: Vec<Button>,
    /// During a presentation, the button that hides what was revealed last.
    pub back_button: Option<Button>,
    /// The latest result, for a screen reader.
    pub status: String,
    /// Warnings that the student's work cannot be graded, or is not being saved.
    pub warnings: Vec<String>,
    /// The navigation to the other exercises, if this one belongs to an assignment.
    pub assignment: Option<AssignmentNav>,
}

/// Where an exercise stands in its assignment.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct AssignmentNav {
    /// `Exercise 2 of 3`
    pub position: String,
    /// Opens the list of exercises.
    pub list: Button,
    /// Opens the next unfinished exercise; the hand-in if there is none.
    pub next: Button,
}

/// A part in the row of all parts.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PartMark {
    /// Its title.
    pub title: String,
    /// Whether it is on the screen.
    pub is_current: bool,
    /// Whether the learner has been through it.
    pub is_visited: bool,
    /// Whether the learner moved on without solving its exercise.
    pub is_skipped: bool,
    /// The message that goes to its beginning, if the learner has reached it.
    pub message: Option<Message>,
}

/// The task of a lesson part, in its current phase.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum TaskView {
    /// There is only text to read.
    Read,
    /// The learner predicts what will happen.
    Predict {
        /** The question. */
        question: Rich,
        /** Each possible prediction, and whether it is selected. */
        choices: Vec<(Rich, bool)>,
    },
    /// The learner watches the run after predicting.
    Watch {
        /** The question. */
        question: Rich,
        /** The learner's prediction. */
        prediction: Rich,
    },
    /// The prediction is compared with what happened.
    Outcome {
        /** The learner's prediction. */
        prediction: Rich,
        /** The actual outcome. */
        outcome: Rich,
        /** Links to the events that led to the outcome. */
        moments: Vec<MomentLink>,
        /** Why no replica was promoted, if none was. */
        cause: String,
    },
    /// A class votes by show of hands, and the counts are compared with what happened.
    Poll {
        /** The question. */
        question: Rich,
        /** The possible predictions, with their votes. */
        choices: Vec<PollChoice>,
        /** Whether hands can be counted now. */
        can_count: bool,
        /** Whether the outcome is none of the choices. */
        is_other_outcome: bool,
        /** Links to the events that have been shown so far. */
        moments: Vec<MomentLink>,
        /** Why no replica was promoted, if none was. */
        cause: String,
    },
    /// An exercise in which the learner has to reach a goal.
    Exercise {
        /** The conditions that must become true. */
        goals: Vec<CheckView>,
        /** The conditions that must stay true. */
        rules: Vec<CheckView>,
        /** The hints. Only opened ones have their text. */
        hints: Vec<Hint>,
        /** Whether the exercise is solved. */
        solved: bool,
    },
}

/// A goal or rule of an exercise.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CheckView {
    /// Its description.
    pub text: Rich,
    /// Whether it currently holds.
    pub holds: bool,
    /// Its status, such as `reached` or `so far`.
    pub status: String,
    /// The current value if it does not hold, such as `Now: 1`.
    pub current_value: String,
}

/// A hint.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Hint {
    /// `Idea`
    pub title: String,
    /// Its content, if it is open.
    pub content: Option<Vec<BlockView>>,
    /// Whether it is the next to open.
    pub is_next: bool,
}

/// A link to a moment of the run.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MomentLink {
    /// The simulated time.
    pub at: Time,
    /// `5.204 s`
    pub time: String,
    /// What happened.
    pub text: String,
    /// Whether the text is a typed command or program output.
    pub is_code: bool,
    /// The message that goes to that moment.
    pub msg: Message,
    /// Whether the cursor is there.
    pub is_current: bool,
}

/// A choice in a class vote.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PollChoice {
    /// The choice's text.
    pub text: Rich,
    /// How many hands were up for it.
    pub votes: u32,
    /// Whether it is what happened; None while that is not shown.
    pub is_outcome: Option<bool>,
}

/// A block of lesson content.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum BlockView {
    /// A paragraph.
    Text(Rich),
    /// Lines that can be run, each with its message, and the waits between them.
    Commands(Vec<(String, Option<Message>)>),
    /// Program output.
    Output(Vec<String>),
    /// Program output, in which the lines with `true` are marked.
    MarkedOutput(Vec<(String, bool)>),
    /// A question about the cause.
    FollowUp {
        /** The question. */
        question: Rich,
        /** The answers, and whether one is chosen. */
        choices: Vec<(Rich, bool)>,
        /** Whether the chosen answer is right, and its explanation. */
        feedback: Option<(bool, Rich)>,
    },
}
