//! The code snippets that embed a lab in an article.

use serde::{Deserialize, Serialize};
use slotlab_common::primitives::token::{self, Token};

/// The instructions and code for embedding on one publishing platform.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Snippet {
    /// The platform's name.
    #[serde(with = "token")]
    pub platform: Token,
    /// The instructions.
    pub instructions: String,
    /// The code to paste.
    pub code: String,
    /// The preparation that is needed before pasting.
    pub preparation: SnippetPreparation,
}

/// A step that must be done before a snippet can be pasted.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum SnippetPreparation {
    /// Nothing.
    Nothing,
    /// Open a CodePen that is prefilled with this JSON, in the format of its "define" API.
    CodePen(String),
    /// Save a picture, which is animated if this is true.
    Picture(bool),
}

/// The file name of a saved picture, without its extension.
pub const PICTURE_FILE_STEM: &str = "redis-cluster";
