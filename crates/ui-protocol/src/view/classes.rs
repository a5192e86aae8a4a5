//! The teacher's tab Teach: the list of classes, a class's plan, and its editor.

pub use crate::messages::classes::ClassesMessage;

use super::button::Button;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

/// What the Teach tab shows of the teacher's classes.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum ClassesView {
    /// All classes, one card each.
    List(Box<ClassList>),
    /// The printable plan of one class.
    Plan(Box<ClassPlan>),
    /// The editor of one class's file.
    Editor(Box<ClassEditor>),
}

/// The classes that a teacher can choose from.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ClassList {
    /// One for each class.
    pub cards: Vec<ClassCard>,
    /// The result of the last action.
    pub status: String,
    /// Undoes the last deletion; `None` if nothing was deleted.
    pub restore: Option<Button>,
    /// The label of the file chooser.
    pub open_label: String,
}

/// One class in the teacher's list.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ClassCard {
    /// Identifies the class in a `ClassesMessage`.
    pub id: String,
    /// The class's name, as the card's heading.
    pub title: String,
    /// Its duration and contents, or what is wrong with its file.
    pub summary: Result<String, String>,
    /// The class's introduction; empty if its file has an error.
    pub intro: Rich,
    /// The first is the main one.
    pub buttons: Vec<Button>,
}

/// A teacher's printable plan of one class.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ClassPlan {
    /// The class's name, as the plan's heading.
    pub title: String,
    /// The class's duration and contents, in one line.
    pub summary: String,
    /// The introduction from the class's file.
    pub intro: Rich,
    /// What the students should learn.
    pub goals: PlanList,
    /// The sections of the class, in the order in which they are taught.
    pub chapters: Vec<PlanChapter>,
    /// What the students do after the class.
    pub homework: PlanList,
    /// The label of the button that prints it.
    pub print_label: String,
    /// The plan's actions other than printing.
    pub buttons: Vec<Button>,
}

/// One timed section of a class plan.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PlanChapter {
    /// From the start of the class: `12–20 min`.
    pub time: String,
    /// The chapter's heading, from the class's file.
    pub title: String,
    /// The question that the teacher puts to the class; may be empty.
    pub question: Rich,
    /// The screens that are presented in this chapter, in order.
    pub screens: Vec<PlanScreen>,
    /// The notes for the teacher.
    pub notes: PlanList,
    /// The mistakes to expect from students.
    pub mistakes: PlanList,
}

/// One presented screen, as a class plan describes it.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PlanScreen {
    /// `Vote: Two masters at once`
    pub title: String,
    /// The paragraphs above the screen's task, except those that need values from a run.
    pub paragraphs: Vec<Rich>,
    /// Each with its choices, which are lettered in this order.
    pub questions: Vec<PlanList>,
}

/// A list with a heading. An empty one is not shown.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PlanList {
    /// The heading, or the question if the items are its choices.
    pub title: Rich,
    /// The entries below the heading, in order.
    pub items: Vec<Rich>,
}

/// The editor of a class's file, with a searchable list of the names that the file can use.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ClassEditor {
    /// Identifies the edited class in a `ClassesMessage`.
    pub id: String,
    /// The label of the text area.
    pub label: String,
    /// The file as edited so far.
    pub text: String,
    /// The class's duration and contents, or what is wrong with the text.
    pub summary: Result<String, String>,
    /// The label of the button that selects the line with the error, and its start and end in UTF-16 units.
    pub error_line: Option<(String, u32, u32)>,
    /// Explains the file's format and its limits.
    pub help: String,
    /// The buttons that save, download and discard the text.
    pub buttons: Vec<Button>,
    /// The label of the field that filters `names`.
    pub search_label: String,
    /// The text typed into the field that filters `names`.
    pub search: String,
    /// How many names match.
    pub match_count: String,
    /// The names that a file can use, each with a description.
    pub names: Vec<(String, String)>,
}
