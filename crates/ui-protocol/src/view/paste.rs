//! The view data of the dialog that builds a lab from the pasted output of a real cluster.

use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The dialog.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Paste {
    /// The initial text. The field itself keeps what is typed afterwards.
    pub initial_text: Rc<str>,
    /// A one-line summary of what was recognised.
    pub summary: String,
    /// Messages about the parts that could not be read.
    pub errors: Vec<String>,
    /// Messages about disagreements between the pasted nodes' views.
    pub conflicts: Vec<String>,
    /// Messages about how the lab will differ from the real cluster.
    pub differences: Vec<String>,
    /// Whether it can be opened.
    pub can_open: bool,
}
