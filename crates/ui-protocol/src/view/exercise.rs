//! An exercise that was handed out, before it begins and when it is handed in.

use crate::msg::Msg;
use crate::view::class::Button;
use serde::{Deserialize, Serialize};

/// What is said before it begins.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ExerciseOffer {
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
    /// Whether the lessons could not be fetched, so that another try may help.
    pub can_retry: bool,
    /// The exercises of an assignment, shown instead of the name form once the name is known.
    pub list: Option<ExerciseList>,
}

#[doc(hidden)]
pub use self::ExerciseOffer as Offer;

/// The exercises of an assignment, for one student.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ExerciseList {
    /// `Student: Ada`
    pub student: String,
    /// The exercises, in the teacher's order.
    pub exercises: Vec<ExerciseRow>,
    /// Whether any of them was begun.
    pub can_hand_in: bool,
    /// That the work is not being saved.
    pub warnings: Vec<String>,
}

/// One exercise of an assignment.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ExerciseRow {
    /// The exercise's title.
    pub title: String,
    /// `not begun`, `1 of 3 parts solved`, `solved`, or why it cannot be begun.
    pub state: String,
    /// Whether nothing is left to do in it.
    pub is_solved: bool,
    /// The button that opens it.
    pub open: Option<Button>,
}

/// What is handed in.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct HandInView {
    /// Whose it is, and for what.
    pub title: String,
    /// What is done, and what is not.
    pub tasks: Vec<HandedTask>,
    /// For an assignment, its exercises instead of `tasks`.
    pub exercises: Vec<ExerciseRow>,
    /// For an assignment, how many exercises are unsolved or not begun.
    pub summary: String,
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
