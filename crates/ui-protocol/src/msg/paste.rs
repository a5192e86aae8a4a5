//! What is done with a cluster that is pasted.

use serde::{Deserialize, Serialize};

/// What somebody does in the dialog.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum PasteMsg {
    /// The text is this now.
    Text(String),
    /// What was recognised becomes a lab.
    Open,
}
