//! The messages for writing, viewing and deleting the keys of a node.

use serde::{Deserialize, Serialize};

/// How the keys to write are distributed over the slots.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum KeySpread {
    /// One key.
    #[default]
    One,
    /// Many keys; their names spread them evenly.
    Even,
    /// One key that is written again and again: a hot key.
    Hot,
    /// Many keys with one hash tag: all in one slot.
    Tag,
}

impl KeySpread {
    /// All of them.
    pub const ALL: [KeySpread; 4] =
        [KeySpread::One, KeySpread::Even, KeySpread::Hot, KeySpread::Tag];
}

/// An action in the form for a node's keys.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum KeysMsg {
    /// Sets the key's name, or the prefix for several keys.
    Name(String),
    /// Sets the value to write.
    Value(String),
    /// Sets the number of keys.
    Count(u32),
    /// Sets how the keys are distributed.
    Spread(KeySpread),
    /// Writes the keys.
    Send,
    /// Shows the value of this key; `None` closes it.
    Open(Option<String>),
    /// Deletes a key.
    Delete(String),
}
