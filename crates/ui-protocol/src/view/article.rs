//! The lines that put a lab into an article.

use crate::words::token::{self, Token};
use serde::{Deserialize, Serialize};

/// How a moment comes into an article at one place.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Snippet {
    /// The place, by its own name.
    #[serde(with = "token")]
    pub place: Token,
    /// What to do there.
    pub how: String,
    /// What to paste.
    pub code: String,
    /// The preparation that is needed before pasting.
    pub first: SnippetPreparation,
}

/// What is done before something can be pasted.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum SnippetPreparation {
    /// Nothing.
    Nothing,
    /// A pen of CodePen is opened with this in it, in the words of its "define".
    Pen(String),
    /// A picture is saved; whether it moves.
    Picture(bool),
}

#[doc(hidden)]
pub use self::SnippetPreparation as First;

/// The file name of a saved picture, without its extension.
pub const PICTURE: &str = "redis-cluster";
