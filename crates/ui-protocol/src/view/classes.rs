//! The teacher's tab Teach: the list of classes, a class's plan, and its editor.

pub use crate::messages::classes::ClassesMessage;

use super::button::Button;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum ClassesView {
    List(Box<ClassList>),
    Plan(Box<ClassPlan>),
    Editor(Box<ClassEditor>),
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ClassList {
    pub cards: Vec<ClassCard>,
    /// The result of the last action.
    pub status: String,
    pub restore: Option<Button>,
    /// The label of the file chooser.
    pub open_label: String,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ClassCard {
    pub id: String,
    pub title: String,
    /// Its duration and contents, or what is wrong with its file.
    pub summary: Result<String, String>,
    pub intro: Rich,
    /// The first is the main one.
    pub buttons: Vec<Button>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ClassPlan {
    pub title: String,
    pub summary: String,
    pub intro: Rich,
    pub goals: PlanList,
    pub chapters: Vec<PlanChapter>,
    pub homework: PlanList,
    /// The label of the button that prints it.
    pub print_label: String,
    pub buttons: Vec<Button>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PlanChapter {
    /// From the start of the class: `12–20 min`.
    pub time: String,
    pub title: String,
    pub question: Rich,
    pub screens: Vec<PlanScreen>,
    pub notes: PlanList,
    pub mistakes: PlanList,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PlanScreen {
    /// `Vote: Two masters at once`
    pub title: String,
    pub paragraphs: Vec<Rich>,
    /// Each with its choices, which are lettered in this order.
    pub questions: Vec<PlanList>,
}

/// A list with a heading. An empty one is not shown.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct PlanList {
    pub title: Rich,
    pub items: Vec<Rich>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ClassEditor {
    pub id: String,
    pub label: String,
    pub text: String,
    /// The class's duration and contents, or what is wrong with the text.
    pub summary: Result<String, String>,
    /// The label of the button that selects the line with the error, and its start and end in UTF-16 units.
    pub error_line: Option<(String, u32, u32)>,
    pub help: String,
    pub buttons: Vec<Button>,
    pub search_label: String,
    pub search: String,
    /// How many names match.
    pub match_count: String,
    /// The names that a file can use, each with a description.
    pub names: Vec<(String, String)>,
}
