//! The view data of the Keys panel, which adds and finds keys and controls the traffic.

pub use crate::messages::keys_panel::{KeysMessage, TrafficMode};

use super::button::Button;
use serde::{Deserialize, Serialize};

/// The panel.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct KeysPanelView {
    pub add: AddKeysView,
    /// The title and the keys of the part of the ring that was pressed.
    pub sector: Option<(String, Vec<Button>)>,
    pub traffic: TrafficView,
}

/// The field that adds and finds keys.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct AddKeysView {
    pub text: String,
    /// Add, Pin, or Cancel while keys are being written.
    pub button: Button,
    pub samples: Vec<Button>,
    /// How many writes were answered, and their total, while keys are being written.
    pub progress: Option<(u32, u32)>,
    /// Where the typed keys would go, or the result of the last writes if no card has it.
    pub note: String,
    /// What is wrong with the text.
    pub error: Option<String>,
    /// The writes that failed, a sentence for each cause.
    pub failures: Vec<String>,
}

/// The menu "Traffic".
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct TrafficView {
    /// Names what is running.
    pub label: String,
    pub modes: Vec<Button>,
    /// Moves the hot traffic to the selected key.
    pub make_hot: Option<Button>,
    pub replica_reads: Option<Button>,
    pub keep_writing: Option<Button>,
    pub wait: Option<Button>,
    pub topology_refresh: Option<Button>,
    pub client_settings: Option<Button>,
}
