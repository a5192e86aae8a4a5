//! The view data of the dialog that builds a lab from the pasted output of a real cluster.

use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The dialog.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Paste {
    /// The initial text. The field itself keeps what is typed afterwards.
    pub given: Rc<str>,
    /// A one-line summary of what was recognised.
    pub says: String,
    /// Messages about the parts that could not be read.
    pub flaws: Vec<String>,
    /// Messages about disagreements between the pasted nodes' views.
    pub quarrels: Vec<String>,
    /// Messages about how the lab will differ from the real cluster.
    pub differs: Vec<String>,
    /// Whether it can be opened.
    pub opens: bool,
}
