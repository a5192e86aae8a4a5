//! The list of labs.

use crate::msg::lab_store::{LabId, Spot};
use crate::words::token::{self, Token};
use serde::{Deserialize, Serialize};

/// The lab button and its list.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct LabMenu {
    /// The name of the open lab.
    pub name: String,
    /// The list, if it is open.
    pub list: Option<LabListing>,
    /// Whether the browser has refused to save something.
    pub unsaved: bool,
}

/// All labs.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct LabListing {
    /// Ready labs.
    pub ready: Vec<Ready>,
    /// The learner's own, the last one first.
    pub mine: Vec<Mine>,
    /// Those that were deleted, in the same order.
    pub gone: Vec<Mine>,
    /// The state of the browser's storage, or the result of an import; may be empty.
    pub storage: String,
    /// Saved data that cannot be opened: its key, and the reason.
    pub unreadable: Vec<(String, String)>,
}

/// A ready lab.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Ready {
    /// Its name in the code.
    #[serde(with = "token")]
    pub name: Token,
    /// Its title.
    pub title: String,
    /// What one learns there, in a line.
    pub learn: String,
}

/// A lab of the learner's.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Mine {
    /// Its number.
    pub id: LabId,
    /// Its name.
    pub title: String,
    /// When and how far: `5 minutes ago, 34.2 s, 3 actions`.
    pub says: String,
    /// Whether it is open.
    pub open: bool,
    /// Runs of it that were booted over, the last one first, in the same words.
    pub earlier: Vec<(Spot, String)>,
}

#[doc(hidden)]
pub use self::LabMenu as ShelfMenu;
