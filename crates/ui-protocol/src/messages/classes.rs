//! The messages of the teacher's tab Teach.

use crate::messages::classroom::ExerciseEditorMessage;
use serde::{Deserialize, Serialize};

/// What a teacher does with classes. Each string is the id of a class.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum ClassesMessage {
    /// Shows a plan, or the list again.
    Plan(Option<String>),
    /// Hands out its homework.
    Homework(String),
    /// Passes a message to the editor of the class's file.
    Editor(String, ExerciseEditorMessage),
    /// Filters the steps that the editor lists.
    FindSteps(String),
    /// Deletes the class. `Restore` undoes this.
    Delete(String),
    /// Undoes the last deletion.
    Restore,
}
