//! What an author does while a moment becomes an exercise.

use serde::{Deserialize, Serialize};

/// What the author does.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum AuthorMsg {
    /// Starts a draft from the current moment, or continues the existing draft if it belongs to this run.
    Open,
    /// Begins anew with the moment that is shown; words that were not handed out stay.
    Anew,
    /// Another title.
    Title(String),
    /// Another task.
    Task(String),
    /// One more check.
    Add(DraftCheck),
    /// Another sentence for a check.
    Says(usize, String),
    /// Another question for it.
    Asks(usize, String),
    /// One check less.
    Drop(usize),
    /// Gives it to the author as a file.
    Save,
    /// Puts it on the desk, to hand it out.
    HandOut,
}

#[doc(hidden)]
pub use self::AuthorMsg as Draw;

/// A check of an exercise draft.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct DraftCheck {
    /// What the student reads.
    pub says: String,
    /// What is asked: words of the table.
    pub ask: String,
    /// Whether it must stay true, not become so.
    pub stays: bool,
}
