//! What the keys of the keyboard do now.

use crate::msg::Msg;
use serde::{Deserialize, Serialize};

/// The keys that do something, as browsers name them.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Keymap(pub Vec<(String, Msg)>);

impl Keymap {
    /// What a key does; None if nothing.
    pub fn get(&self, key: &str) -> Option<Msg> {
        self.0.iter().find(|(own, _)| own == key).map(|(_, msg)| msg.clone())
    }
}
