//! The messages of the teacher's dialog: handing out exercises, and grading hand-ins.

use serde::{Deserialize, Serialize};
use slotlab_common::model::files::Upload;

/// An action in the teacher's dialog.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ClassroomMessage {
    /// Adds a text that contains hand-ins or an exercise.
    ImportText(String),
    /// Hands out the lesson with this name or the teacher's own exercise with this digest, and grades it.
    Choose(String),
    /// Sorts by this column, or reverses the order if it is sorted by it already.
    Sort(usize),
    /// Saves this text as a table.
    Save(String),
    /// Opens a run, to watch it.
    Watch(String),
    /// Removes the hand-ins for the chosen exercise.
    Clear,
    /// Deletes the chosen exercise, which must be the teacher's own, and its hand-ins from this browser.
    Remove,
    /// Brings back what was cleared or removed last.
    Restore,
    /// Files that were chosen or dropped while the teacher's dialog is open, readable or not.
    Files(Vec<Upload>),
    /// Changes the gradebook, or opens another.
    Gradebook(GradebookMessage),
    /// Changes the assignment that is handed out.
    HandOut(HandOutMessage),
    /// Works on the file of the chosen exercise.
    Editor(ExerciseEditorMessage),
    /// Saves the change that lowers the grades in the question with this id.
    ConfirmChange(u64),
    /// Takes that change back.
    CancelChange,
    /// The teacher has finished typing a score or a roster.
    EndTyping,
}

/// An action on gradebooks.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum GradebookMessage {
    /// Starts an empty one.
    New,
    /// Opens the one with this id.
    Open(u64),
    /// Gives the open one a title.
    Rename(String),
    /// Sets its roster.
    Roster(String),
    /// Forgets the inputs that could not be read.
    DismissProblems,
    /// Downloads this CSV.
    Download(String),
    /// Downloads a backup of it.
    Backup,
    /// Deletes it.
    Delete,
    /// Restores the one that was deleted last.
    Restore,
    /// Loads, configures or exports its roster.
    RosterTable(super::roster::RosterMessage),
}

/// An action on the assignment that is handed out.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum HandOutMessage {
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
    /// Its link was copied, shown as a QR code or packaged, so students may have it.
    Shared,
    /// Starts a new assignment with the same exercises.
    Duplicate,
    /// Deletes it. Its hand-ins stay.
    Delete,
}

/// An action in the editor for the file of a teacher's own exercise.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ExerciseEditorMessage {
    /// Opens the editor.
    Open,
    /// The editor's text has changed.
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
