//! The messages of the topic "Hash a key".

use serde::{Deserialize, Serialize};

/// A change to the keys that are hashed, or to the key list.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum HashMessage {
    /// Opens the topic with this key alone.
    Show(String),
    /// The field with this index has a new text.
    Key(usize, String),
    /// The steps explain the field with this index.
    Select(usize),
    /// Adds a field.
    Add,
    /// Removes a field.
    Remove(usize),
    /// Opens or closes the key list.
    OpenList(bool),
    /// The list has a new text.
    List(String),
    /// Fills the list with sample keys.
    Sample,
    /// Writes the list's keys to the cluster.
    Write,
}
