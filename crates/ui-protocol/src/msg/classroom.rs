//! What a teacher does with an exercise and its hand-ins.

use crate::shapes::files::Upload;
use serde::{Deserialize, Serialize};

/// What the teacher does there.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ClassroomMsg {
    /// Puts a text on it: hand-ins, or an exercise.
    Take(String),
    /// Hands out the lesson with this name or the own exercise with this digest, and grades it.
    Choose(String),
    /// Sorts by this column; once more turns it round.
    Sort(usize),
    /// Saves this text as a table.
    Save(String),
    /// Opens a run, to watch it.
    Watch(String),
    /// Takes the hand-ins for the chosen exercise away.
    Clear,
    /// Takes the own exercise that is chosen out of this browser, with its hand-ins.
    Remove,
    /// Brings back what was cleared or removed last.
    Restore,
    /// Files that were chosen or dropped while the desk is open, readable or not.
    Files(Vec<Upload>),
    /// Changes the gradebook, or opens another.
    Gradebook(GradebookMsg),
    /// Changes the assignment that is handed out.
    HandOut(HandOutMsg),
    /// Works on the file of the chosen exercise.
    Editor(ExerciseEditorMsg),
}

/// What a teacher does with gradebooks.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum GradebookMsg {
    /// Starts an empty one.
    New,
    /// Opens the one with this id.
    Open(u64),
    /// Gives the open one a title.
    Rename(String),
    /// Sets its roster.
    Roster(String),
    /// Removes all hand-ins under these names.
    RemoveStudent(Vec<String>),
    /// Forgets the inputs that could not be read.
    DismissProblems,
    /// Downloads this CSV.
    Download(String),
    /// Deletes it.
    Delete,
    /// Restores the one that was deleted last.
    Restore,
    /// Loads, configures or exports its roster.
    RosterTable(super::roster::RosterMsg),
}

/// What a teacher does with assignments.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum HandOutMsg {
    /// Hands out one exercise.
    Single,
    /// Hands out the assignment with this index; one past the last starts a new one.
    Assignment(usize),
    /// Gives it a title.
    Title(String),
    /// Adds the exercise with this name or digest, or takes it out.
    Toggle(String),
    /// Hands out the whole course as one assignment.
    Course,
    /// Sets whether its students get no solutions.
    WithholdSolutions(bool),
}

/// What a teacher does with the file of their own exercise.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum ExerciseEditorMsg {
    /// Opens the editor.
    Open,
    /// The text in it.
    Text(String),
    /// Saves the text and grades the hand-ins again.
    Save,
    /// Closes the editor without saving.
    Cancel,
    /// Downloads the file.
    Download,
    /// Saves a copy of the chosen exercise as the teacher's own, and opens it in the editor.
    Copy,
}

#[doc(hidden)]
pub use self::ClassroomMsg as DeskMsg;
