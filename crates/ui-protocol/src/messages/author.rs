//! The messages of the editor that turns the current moment of a run into an exercise.

use serde::{Deserialize, Serialize};

/// An action in the exercise editor.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum AuthorMessage {
    /// Starts a draft from the current moment, or continues the existing draft if it belongs to this run.
    Open,
    /// Starts a new draft from the current moment. Text that has not been handed out is kept.
    NewDraft,
    /// Sets the title.
    Title(String),
    /// Sets the task text.
    Task(String),
    /// Adds a check.
    Add(DraftCheck),
    /// Sets the description of the check with this index.
    SetDescription(usize, String),
    /// Sets the condition of the check with this index.
    SetCondition(usize, String),
    /// Removes the check with this index.
    RemoveCheck(usize),
    /// Downloads the exercise as a file.
    Save,
    /// Opens the exercise in the teacher's dialog, to hand it out.
    HandOut,
}

/// A check of an exercise draft.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct DraftCheck {
    /// The description that the student reads.
    #[serde(rename = "says")]
    pub description: String,
    /// The condition, written in the language of lesson checks.
    #[serde(rename = "ask")]
    pub condition: String,
    /// Whether the condition must stay true, rather than become true.
    #[serde(rename = "stays")]
    pub is_invariant: bool,
}
