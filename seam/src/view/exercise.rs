//! An exercise that was handed out, before it begins and when it is handed in.

use crate::msg::Msg;
use serde::{Deserialize, Serialize};

/// What is said before it begins.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Offer {
    /// The exercise's title; what is wrong, if it cannot begin.
    pub title: String,
    /// How long it takes, and what its parts are.
    pub says: String,
    /// The name that was said last.
    pub name: String,
    /// Whether the run depends on it: not where the author has fixed a moment or a seed.
    pub is_own_run: bool,
    /// Whether it can begin.
    pub works: bool,
    /// Whether the student with that name has saved work on it.
    pub continues: bool,
}

/// What is handed in.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct HandInView {
    /// Whose it is, and for what.
    pub title: String,
    /// What is done, and what is not.
    pub tasks: Vec<HandedTask>,
    /// The address that carries it,
    pub link: String,
    /// and the letters alone.
    pub code: String,
    /// That the work cannot be graded, or is not being saved.
    pub warnings: Vec<String>,
}

/// A part that is marked.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct HandedTask {
    /// The part's title.
    pub title: String,
    /// The way back to it; None if it is solved.
    pub back: Option<Msg>,
}
