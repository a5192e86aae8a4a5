//! Undo messages.

use serde::{Deserialize, Serialize};

/// Undo and Redo.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum UndoMessage {
    /// Undo the last action.
    Undo,
    /// Redo the last undone action.
    Redo,
    /// Undoes the last change of the lab, even if the topic or the view has changed since.
    UndoAction,
}
