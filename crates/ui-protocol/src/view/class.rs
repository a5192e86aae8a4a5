//! A part of a lesson: what is read, what is asked, what came of it.

use crate::msg::Msg;
use crate::view::rich::Rich;
use crate::words::Time;
use serde::{Deserialize, Serialize};

/// A part of a lesson on the screen.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ClassView {
    /// `Failures, lesson 4 of 12, about 8 minutes`
    pub place: String,
    /// The lesson's title.
    pub lesson: String,
    /// The part's.
    pub title: String,
    /// All parts of the lesson.
    pub parts: Vec<PartMark>,
    /// What is read first.
    pub before: Vec<PieceView>,
    /// What there is to do.
    pub body: TaskView,
    /// What is read afterwards.
    pub after: Vec<PieceView>,
    /// The way on.
    pub main: Option<Button>,
    /// Other ways.
    pub side: Vec<Button>,
    /// What takes back what was shown last, if it is on the wall.
    pub back: Option<Button>,
    /// What has just come of it, for a screen reader.
    pub status: String,
    /// That the student's work cannot be graded, or is not being saved.
    pub warnings: Vec<String>,
    /// The way to the other exercises, if this one belongs to an assignment.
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
    /// Whether one has been through it.
    pub is_behind: bool,
    /// Whether it lies behind with its exercise unsolved.
    pub is_skipped: bool,
    /// Leads to its beginning, if one was there.
    pub to: Option<Msg>,
}

/// A button.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Button {
    /// What it says.
    pub label: String,
    /// What it does.
    pub msg: Msg,
    /// Whether it works now.
    pub works: bool,
}

/// What there is to do.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum TaskView {
    /// Nothing but to read.
    Read,
    /// To guess.
    Ask {
        /** The question. */
        question: Rich,
        /** Each possible prediction, and whether it is selected. */
        choices: Vec<(Rich, bool)>,
    },
    /// To watch.
    Watch {
        /** The question. */
        question: Rich,
        /** The learner's prediction. */
        guess: Rich,
    },
    /// To compare.
    Seen {
        /** The learner's prediction. */
        guess: Rich,
        /** The actual outcome. */
        happened: Rich,
        /** Links to the events that led to the outcome. */
        moments: Vec<MomentLink>,
        /** Why no replica was promoted, if none was. */
        cause: String,
    },
    /// To put up a hand for, in a class, and to compare.
    Counted {
        /** The question. */
        question: Rich,
        /** The possible predictions, with their votes. */
        choices: Vec<CountedChoice>,
        /** Whether hands can be counted now. */
        counts: bool,
        /** Whether the outcome is none of the choices. */
        other: bool,
        /** Links to the events that have been shown so far. */
        moments: Vec<MomentLink>,
        /** Why no replica was promoted, if none was. */
        cause: String,
    },
    /// To bring something about.
    Work {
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

/// Something that is checked.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CheckView {
    /// What it says.
    pub text: Rich,
    /// Whether it is so.
    pub holds: bool,
    /// `reached`, `so far`
    pub says: String,
    /// How far it is from holding, if that can be said: `Now: 1`
    pub miss: String,
}

/// A hint.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Hint {
    /// `Idea`
    pub title: String,
    /// What it says, if it is open.
    pub says: Option<Vec<PieceView>>,
    /// Whether it is the next to open.
    pub is_next: bool,
}

/// A moment.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MomentLink {
    /// When.
    pub at: Time,
    /// `5.204 s`
    pub time: String,
    /// What happened.
    pub text: String,
    /// Whether somebody typed it, or a program answered so.
    pub is_code: bool,
    /// Goes there.
    pub msg: Msg,
    /// Whether the cursor is there.
    pub is_current: bool,
}

/// A choice on the wall.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CountedChoice {
    /// The choice's text.
    pub text: Rich,
    /// How many hands were up for it.
    pub hands: u32,
    /// Whether it is what happened; None while that is not shown.
    pub happened: Option<bool>,
}

#[doc(hidden)]
pub use self::CountedChoice as Counted;

/// A block of lesson content.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum PieceView {
    /// A paragraph.
    Text(Rich),
    /// Lines that can be run, and what one waits for between them.
    Do(Vec<(String, Option<Msg>)>),
    /// What programs printed.
    Output(Vec<String>),
    /// A question about the cause.
    Why {
        /** The question. */
        question: Rich,
        /** The answers, and whether one is chosen. */
        choices: Vec<(Rich, bool)>,
        /** Whether the chosen answer is right, and its explanation. */
        says: Option<(bool, Rich)>,
    },
}
