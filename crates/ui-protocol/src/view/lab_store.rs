//! The list of labs.

use crate::messages::lab_store::{LabId, RunRef};
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::token::{self, Token};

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
    /// The built-in labs.
    pub built_in: Vec<BuiltInLabRow>,
    /// The user's own labs, newest first.
    pub own: Vec<OwnLabRow>,
    /// The deleted labs, newest first.
    pub deleted: Vec<OwnLabRow>,
    /// The state of the browser's storage, or the result of an import; may be empty.
    pub storage: String,
    /// Saved data that cannot be opened: its key, and the reason.
    pub unreadable: Vec<(String, String)>,
}

/// A built-in lab.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct BuiltInLabRow {
    /// Its name in the code.
    #[serde(with = "token")]
    pub name: Token,
    /// Its title.
    pub title: String,
    /// One line on what it teaches.
    pub description: String,
}

/// One of the user's own labs.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct OwnLabRow {
    /// Its number.
    pub id: LabId,
    /// Its name.
    pub title: String,
    /// When and how far: `5 minutes ago, 34.2 s, 3 actions`.
    pub description: String,
    /// Whether it is open.
    pub open: bool,
    /// Its earlier runs from before a restart, newest first, each with a summary like `says`.
    pub earlier_runs: Vec<(RunRef, String)>,
}
