//! The view data of a student's dialogs for starting an exercise that was handed out, and for handing it in.

use crate::messages::Message;
use crate::view::button::Button;
use serde::{Deserialize, Serialize};

/// The dialog shown before an exercise begins.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ExerciseOffer {
    /// The exercise's title; what is wrong, if it cannot begin.
    pub title: String,
    /// How long it takes, and what its parts are.
    pub description: String,
    /// The student name that was entered last.
    pub name: String,
    /// Whether the run depends on the student's name. It does not if the author has fixed a moment or a seed.
    pub is_own_run: bool,
    /// Whether it can begin.
    pub can_begin: bool,
    /// Whether the student with that name has saved work on it.
    pub has_saved_work: bool,
    /// Whether the lessons could not be fetched, so that another try may help.
    pub can_retry: bool,
    /// The exercises of an assignment, shown instead of the name form once the name is known.
    pub list: Option<ExerciseList>,
}

/// The exercises of an assignment, for one student.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct ExerciseList {
    /// `Student: Ada`
    pub student: String,
    /// The exercises, in the teacher's order.
    pub exercises: Vec<ExerciseRow>,
    /// Whether any of them was begun.
    pub can_hand_in: bool,
    /// Warnings that the work is not being saved.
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

/// The dialog with the student's hand-in.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct HandInView {
    /// A title with the student's name and the exercise.
    pub title: String,
    /// The graded parts, solved or not.
    pub tasks: Vec<HandInTask>,
    /// For an assignment, its exercises instead of `tasks`.
    pub exercises: Vec<ExerciseRow>,
    /// For an assignment, how many exercises are unsolved or not begun.
    pub summary: String,
    /// The link that contains the hand-in.
    pub link: String,
    /// The encoded hand-in alone, without the page's address.
    pub code: String,
    /// Warnings that the work cannot be graded, or is not being saved.
    pub warnings: Vec<String>,
}

/// A graded part of an exercise.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct HandInTask {
    /// The part's title.
    pub title: String,
    /// The message that returns to it; `None` if it is solved.
    pub return_message: Option<Message>,
}
