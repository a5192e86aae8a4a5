//! The messages for viewing and deleting the keys of a node.

use serde::{Deserialize, Serialize};

/// An action on a node's keys.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum NodeKeysMessage {
    /// Shows the value of this key; `None` closes it.
    Open(Option<String>),
    /// Deletes a key.
    Delete(String),
}
