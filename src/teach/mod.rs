//! Lessons: the lesson file format, and the checks that a lesson makes on a run.
//!
//! A lesson is one Markdown file a language (`www/lessons/en/two-masters.md`): prose, and blocks that ask, show
//! and check. `docs/reference/lessons.md` is the author's guide. A file that is wrong says where, why, and what was
//! probably meant ([`LessonError`]).
//!
//! Invariants: a check asks what is true of the cluster and what happened, never what was typed ([`ask`]);
//! nobody writes the answer to a prediction down: it is looked up in the run. Absent: running anything
//! (`app::lessons`), and how it looks (`app::lessons::view`).

pub(crate) mod answer_log;
mod application;
mod arithmetic;
pub mod ask;
pub mod assignment;
mod blocks;
pub(crate) mod challenge;
pub(crate) mod challenge_link;
mod check_parser;
mod client_line;
mod compat;
pub(crate) mod condition;
pub(crate) mod course;
pub(crate) mod data_line;
pub(crate) mod design_blocks;
mod digest;
pub mod drill;
pub(crate) mod editions;
mod error;
pub mod evaluated;
pub(crate) mod feedback_link;
mod fill;
pub mod hand_in;
pub(crate) mod handout;
mod individual;
pub(crate) mod input;
mod key_checks;
mod labs;
pub(crate) mod lesson;
pub(crate) mod library;
pub(crate) mod limits;
mod lines;
pub(crate) mod node_line;
pub(crate) mod omitted;
mod operations;
pub(crate) mod part_view;
pub(crate) mod points;
mod probe;
pub(crate) mod question;
mod read;
mod replies;
mod revision;
pub(crate) mod scan;
pub(crate) mod score;
mod seen;
pub(crate) mod student_name;
pub(crate) mod submission;
mod suggestion;
pub(crate) mod table;
mod tasks;
mod tokens;
mod topology;
pub(crate) mod values;
pub(crate) mod whitespace;

pub use slotlab_protocol::msg::class::LessonLine;

pub use answer_log::{AnswerLog, AnswerValue, RecordedAnswer};
pub use ask::Expression;
pub use assignment::Homework;
pub use blocks::bundle;
pub(crate) use blocks::bundled_files;
pub(crate) use client_line::ClientLine;
pub(crate) use compat::Cached;
pub use compat::{Lesson, Part, exercise, read};
pub use course::Course;
pub use digest::seed_of;
pub use error::LessonError;
pub use evaluated::Evaluated;
pub use fill::fill;
pub use hand_in::{HandIn, Work};
pub(crate) use handout::parse_exercise;
pub use handout::{EXERCISE, Handout, OWN};
pub(crate) use lesson::{ParsedLesson, ParsedPart};
pub use limits::PartError;
pub use lines::loose_line;
pub(crate) use lines::{EXPORT_LINE, TEST_LINE, what_if_tool};
use part_view::PartView;
pub(crate) use question::normalized as normalized_answer;
pub use question::{ExpectedAnswer, TypedQuestion};
pub use seen::CheckContext;
#[doc(hidden)]
pub use seen::Seen;
pub use submission::{ExerciseAttempt, Submission};
pub use table::{ACTION_NAMES, ANSWERS, ExpressionType, Predicate, TABLE};
pub(crate) use topology::NameKind;

/// The chapters, in their order: what a lesson's file calls them.
pub const CHAPTERS: [&str; 5] = ["build", "keys", "failures", "data", "operate"];

/// What there is to do in a part.
#[derive(Clone, PartialEq, Debug, Default)]
pub enum Task {
    /// To read.
    #[default]
    Read,
    /// To guess what will happen, and then to see it.
    Predict(Predict),
    /// To bring something about.
    Exercise(Exercise),
}

/// A piece of what is read.
#[derive(Clone, PartialEq, Debug)]
pub enum Piece {
    /// A paragraph, with marks as in a locale file and values of the run in braces.
    Text(String),
    /// Something to run, a button each.
    Do(Vec<LessonLine>),
    /// Lines with this text that programs printed so far.
    Output(Vec<String>),
    /// A question about the cause: the right answer is known to the author.
    Why(Why),
}

/// A question whose answer the run gives.
#[derive(Clone, PartialEq, Debug)]
pub struct Predict {
    /// The question.
    pub question: String,
    /// What can be guessed, and when it was right.
    pub choices: Vec<(String, Expression)>,
    /// What happens then.
    pub run: Vec<LessonLine>,
}

/// Something to bring about.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Exercise {
    /// What must become true.
    pub goals: Vec<(String, Expression)>,
    /// What must stay true.
    pub rules: Vec<(String, Expression)>,
    /// Hints: the idea first, then the way.
    pub hints: Vec<String>,
    /// One way to do it; the last hint.
    pub solution: Vec<LessonLine>,
    /// What one may think would do it, and does not. Tests play it; nobody is shown it.
    pub wrong: Vec<LessonLine>,
}

/// A question about the cause.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Why {
    /// The question.
    pub question: String,
    /// What can be answered,
    pub choices: Vec<String>,
    /// and which of it is right.
    pub right: usize,
    /// What to know whichever was chosen.
    pub says: String,
}

#[doc(hidden)]
pub use self::{ACTION_NAMES as DEEDS, LessonError as LessonFlaw};
