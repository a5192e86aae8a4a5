//! What a learner does with the keys of a node.

use serde::{Deserialize, Serialize};

/// How many keys are spread over the slots.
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

/// What a person does with keys.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum KeysMsg {
    /// The key has this name, or many begin with this.
    Name(String),
    /// The value.
    Value(String),
    /// How many.
    Count(u32),
    /// How they are spread.
    Spread(KeySpread),
    /// Writes them.
    Send,
    /// Looks at the value of a key, or at none.
    Open(Option<String>),
    /// Deletes a key.
    Delete(String),
}
