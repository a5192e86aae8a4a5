//! The messages of the dialog that builds a lab from the pasted output of a real cluster.

use serde::{Deserialize, Serialize};

/// An action in the paste dialog.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum PasteMessage {
    /// The pasted text has changed.
    Text(String),
    /// Opens the recognised cluster as a lab.
    Open,
}
