//! Lessons: the lesson file format, and the checks that a lesson makes on a run.
//!
//! A lesson is one Markdown file a language (`www/lessons/en/two-masters.md`): prose, and blocks that ask, show
//! and check. `docs/LESSONS.md` is the author's guide. A file that is wrong says where, why, and what was
//! probably meant ([`LessonFlaw`]).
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
mod check_parser;
mod client_line;
pub(crate) mod course;
mod digest;
pub mod drill;
pub mod evaluated;
pub(crate) mod feedback_link;
mod fill;
mod flaw;
pub mod hand_in;
mod handout;
mod individual;
pub(crate) mod limits;
mod near;
mod operations;
pub(crate) mod part_view;
mod probe;
mod question;
mod read;
mod replies;
mod revision;
pub(crate) mod scan;
mod seen;
pub(crate) mod student_name;
mod submission;
mod table;
mod tokens;
mod topology;
pub(crate) mod values;
mod whitespace;

pub use slotlab_seam::msg::class::LessonLine;

pub use answer_log::{AnswerLog, AnswerValue, RecordedAnswer};
pub use ask::Expression;
pub use assignment::Homework;
pub use blocks::bundle;
pub(crate) use client_line::ClientLine;
pub use course::Course;
pub use digest::seed_of;
pub use evaluated::Evaluated;
pub use fill::fill;
pub use flaw::LessonFlaw;
pub use hand_in::{HandIn, Work};
pub use handout::{EXERCISE, Handout, OWN, exercise};
pub use limits::PartError;
pub(crate) use question::normalized as normalized_answer;
pub use question::{ExpectedAnswer, TypedQuestion};
pub(crate) use read::{EXPORT_LINE, what_if_tool};
pub use read::{loose_line, read};
pub use seen::Seen;
pub use submission::{ExerciseAttempt, Submission};
pub use table::{ANSWERS, DEEDS, ExpressionType, Predicate, TABLE};
pub(crate) use topology::NameKind;

use crate::timeline::Recording;

/// The chapters, in their order: what a lesson's file calls them.
pub const CHAPTERS: [&str; 5] = ["build", "keys", "failures", "data", "operate"];

/// A lesson.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Lesson {
    /// The file's name without its end.
    pub id: String,
    /// Its title.
    pub title: String,
    /// Its place in [`CHAPTERS`],
    pub chapter: usize,
    /// and its place among all lessons.
    pub order: u32,
    /// How long it takes, in minutes.
    pub minutes: u32,
    /// What somebody may look for who needs it: error messages, and words.
    pub symptoms: Vec<String>,
    /// The ready lab that it begins with.
    pub lab: String,
    /// Whether it begins when its containers are started, not when its cluster is whole.
    pub from_boot: bool,
    /// What makes its runs what they are; another seed has other luck.
    pub seed: Option<u64>,
    /// What is done before it begins.
    pub begin: Vec<LessonLine>,
    /// The moment that it begins at, if it begins in somebody's run and not in a ready lab.
    pub run: Option<Box<Recording>>,
    /// Its parts, in order.
    pub parts: Vec<Part>,
    /// What tells it from other exercises; the same in every language.
    pub digest: String,
    /// The file that it was read from.
    pub text: String,
}

impl Lesson {
    /// A value of the front matter that has no field.
    fn front_matter(&self, name: &str) -> Option<&str> {
        let lines = self.text.lines().skip(1).take_while(|line| line.trim() != "---");
        let mut fields = lines.filter_map(|line| line.split_once(':'));
        fields.find(|(own, _)| own.trim() == name).map(|(_, value)| value.trim())
    }

    /// Search terms that count less than its symptoms, such as the names of libraries.
    pub(crate) fn keywords(&self) -> impl Iterator<Item = &str> {
        self.front_matter("keywords").into_iter().flat_map(|list| list.split('|')).map(str::trim)
    }

    /// The server version that its lab starts on, if it names one.
    pub(crate) fn server(&self) -> Option<crate::shapes::Profile> {
        self.front_matter("server")?.parse().ok()
    }

    /// The files of its built-in lab.
    pub(crate) fn lab_files(&self, lang: crate::say::Lang) -> Option<crate::compose::Files> {
        let files = crate::compose::labs::find(&self.lab)?.files_in(lang);
        Some(
            self.server()
                .into_iter()
                .fold(files, |files, server| crate::compose::server_choice::switch(&files, server)),
        )
    }
    /// Whether there is something to bring about in it.
    pub fn is_exercise(&self) -> bool {
        self.parts.iter().any(|part| matches!(part.task, Task::Exercise(_)))
    }
}

/// A part of a lesson: one screen of it, and at most one thing to do.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Part {
    /// Its title.
    pub title: String,
    /// What is done before it begins.
    pub begin: Vec<LessonLine>,
    /// What is read first.
    pub before: Vec<Piece>,
    /// What there is to do.
    pub task: Task,
    /// What is read once that is done.
    pub after: Vec<Piece>,
}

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
