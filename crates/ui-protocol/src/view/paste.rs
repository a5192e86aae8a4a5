//! The dialog of a cluster that is pasted.

use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The dialog.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Paste {
    /// The text that it began with; what is typed is the field's own.
    pub given: Rc<str>,
    /// What was recognised, in a line.
    pub says: String,
    /// What could not be read.
    pub flaws: Vec<String>,
    /// Where several views disagree.
    pub quarrels: Vec<String>,
    /// What is otherwise in the lab.
    pub differs: Vec<String>,
    /// Whether it can be opened.
    pub opens: bool,
}
