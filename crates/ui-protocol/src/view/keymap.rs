//! The table of keyboard shortcuts that are active in the current state.

use crate::messages::Message;
use serde::{Deserialize, Serialize};

/// The active shortcuts: each key, as `KeyboardEvent.key` names it, with its message.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Keymap(pub Vec<(String, Message)>);

impl Keymap {
    /// The message for a key; `None` if it is not bound.
    pub fn get(&self, key: &str) -> Option<Message> {
        self.0.iter().find(|(own, _)| own == key).map(|(_, msg)| msg.clone())
    }
}
