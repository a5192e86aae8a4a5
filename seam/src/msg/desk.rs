//! What a teacher does with an exercise and its hand-ins.

use crate::shapes::files::Upload;
use serde::{Deserialize, Serialize};

/// What the teacher does there.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum DeskMsg {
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
    /// Takes all hand-ins away.
    Clear,
    /// Takes the own exercise that is chosen out of this browser, with its hand-ins.
    Remove,
    /// Brings back what was cleared or removed last.
    Restore,
    /// Files that were chosen or dropped while the desk is open, readable or not.
    Files(Vec<Upload>),
}
