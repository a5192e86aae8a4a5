//! The file formats of lessons, the course, assignments and hand-ins.
//!
//! A lesson is one Markdown file per language (`www/lessons/en/two-masters.md`): prose, and blocks that ask questions,
//! show output and check goals. `docs/reference/lessons.md` is the author's guide. A parse error gives the line, the
//! reason and the likely intent (`LessonError`).
//!
//! Invariants: a check tests the cluster's state and history, never what was typed (`slotlab_what_if::checks`); and the answer to a
//! prediction is not in the file, but is read from the run. `learning::flow` runs lessons, and
//! `lessons::view` displays them.

pub(crate) mod answer_log;
pub mod assignment;
mod blocks;
pub(crate) mod challenge;
pub(crate) mod challenge_link;
mod client_line;
pub(crate) mod condition;
pub mod course;
pub(crate) mod data_line;
pub(crate) mod design_blocks;
mod digest;
pub mod drill;
pub(crate) mod editions;
pub(crate) mod feedback_link;
mod fill;
pub mod hand_in;
pub mod handout;
pub(crate) mod incident;
mod individual;
pub(crate) mod input;
mod labs;
pub mod lesson;
pub mod library;
pub(crate) mod limits;
mod lines;
pub(crate) mod node_line;
pub(crate) mod omitted;
pub(crate) mod part_view;
pub(crate) mod points;
pub(crate) mod question;
mod read;
mod revision;
pub(crate) mod scan;
pub(crate) mod score;
pub(crate) mod student_name;
pub(crate) mod submission;
mod tasks;
pub(crate) mod values;
pub(crate) mod whitespace;

pub use answer_log::{AnswerLog, AnswerValue, RecordedAnswer};
pub use assignment::Assignment;
pub use blocks::bundle;
pub(crate) use blocks::bundled_files;
pub(crate) use client_line::ClientLine;
pub use course::Course;
pub use digest::seed_of;
pub use fill::fill;
pub use hand_in::{HandIn, PartWork};
pub use handout::parse_exercise;
pub use handout::{CUSTOM_ID, Handout};
pub use lesson::{Lesson, Part};
pub use limits::PartError;
pub use lines::parse_article_line;
pub(crate) use lines::{EXPORT_LINE, TEST_LINE, what_if_tool};
use part_view::PartView;
pub(crate) use question::normalized_answer;
pub use question::{ExpectedAnswer, TypedQuestion};
use slotlab_ui_protocol::messages::lessons::LessonLine;
use slotlab_what_if::checks::Expression;
pub use submission::{ExerciseAttempt, Submission};

/// The chapter names that a lesson file can use, in order.
pub(crate) const CHAPTERS: [&str; 5] = ["build", "keys", "failures", "data", "operate"];

/// The task of a lesson's part.
#[derive(Clone, PartialEq, Debug, Default)]
pub enum Task {
    /// Only reading.
    #[default]
    Read,
    /// Predicting an outcome and then watching it.
    Predict(Prediction),
    /// Reaching goals by acting on the cluster.
    Exercise(Exercise),
}

/// A piece of a part's content.
#[derive(Clone, PartialEq, Debug)]
pub enum ContentBlock {
    /// A paragraph, with marks as in a locale file and values of the run in braces.
    Text(String),
    /// Commands or actions, each with a button that runs it.
    Do(Vec<LessonLine>),
    /// The output lines printed so far that contain one of these texts.
    Output(Vec<String>),
    /// A multiple-choice question about the cause, whose right answer the author states.
    Why(WhyQuestion),
}

/// A prediction: a question whose answer is read from the run.
#[derive(Clone, PartialEq, Debug)]
pub struct Prediction {
    /// The question.
    pub question: String,
    /// The choices, each with the condition under which it is right.
    pub choices: Vec<(String, Expression)>,
    /// The actions that run after the guess.
    pub run: Vec<LessonLine>,
}

/// An exercise: goals to reach without breaking the rules.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Exercise {
    /// The conditions that must become true, each with its description.
    pub goals: Vec<(String, Expression)>,
    /// The conditions that must stay true, each with its description.
    pub rules: Vec<(String, Expression)>,
    /// The hints: the idea first, then the method.
    pub hints: Vec<String>,
    /// One solution, shown as the last hint.
    pub solution: Vec<LessonLine>,
    /// A plausible but wrong solution. Tests run it, and learners never see it.
    pub wrong_solution: Vec<LessonLine>,
}

/// A multiple-choice question about the cause.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct WhyQuestion {
    /// The question.
    pub question: String,
    /// The possible answers.
    pub choices: Vec<String>,
    /// The index of the right answer.
    pub correct_index: usize,
    /// The explanation, shown whichever answer was chosen.
    pub explanation: String,
}
