//! What the panel Keys shows.

pub use super::keys_message::{KeysMessage, TrafficMode};

use super::button::Button;
use crate::view::hashing::MasterTag;
use serde::{Deserialize, Serialize};

/// The panel. Finding and traffic appear with the first key.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct KeysPanelView {
    pub add: AddKeysView,
    pub find: Option<FindKeyView>,
    pub traffic: Option<TrafficView>,
    /// Opens the hashing steps.
    pub hashing: Button,
}

/// The section "Add keys".
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct AddKeysView {
    pub text: String,
    /// Add, or Cancel while keys are being written.
    pub button: Button,
    pub samples: Vec<Button>,
    /// How many writes were answered, and their total, while keys are being written.
    pub progress: Option<(u32, u32)>,
    /// Where the typed keys would go, or the result of the last writes.
    pub note: String,
    /// What is wrong with the text.
    pub error: Option<String>,
    /// The writes that failed, a sentence for each cause.
    pub failures: Vec<String>,
}

/// The section "Find a key".
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FindKeyView {
    pub text: String,
    pub key: Option<KeyView>,
    /// The title and the keys of the part of the ring that was pressed.
    pub sector: Option<(String, Vec<Button>)>,
}

/// The selected key, whether it exists or not.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct KeyView {
    pub checksum: String,
    /// Names its slot, and opens its hashing steps.
    pub slot: Button,
    /// The owner of the slot.
    pub master: MasterTag,
    /// Its state or type; empty for a string that the owner serves.
    pub note: String,
    /// The text of the field "Value", if it can be edited.
    pub value: Option<String>,
    /// Add, Save or Delete.
    pub button: Option<Button>,
}

/// The section "Traffic".
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct TrafficView {
    pub modes: Vec<Button>,
    /// Moves the hot traffic to the selected key.
    pub make_hot: Option<Button>,
    pub reads_from_replicas: bool,
    pub note: String,
}
