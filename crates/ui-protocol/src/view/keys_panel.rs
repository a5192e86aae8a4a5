//! The view data of the Keys panel, which adds and finds keys and controls the traffic.

pub use crate::messages::keys_panel::{KeysMessage, TrafficMode};

use super::button::Button;
use serde::{Deserialize, Serialize};

/// The panel.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct KeysPanelView {
    /// The field that adds and finds keys, with its buttons.
    pub add: AddKeysView,
    /// The title and the keys of the part of the ring that was pressed.
    pub sector: Option<(String, Vec<Button>)>,
    /// The menu that controls the client's requests.
    pub traffic: TrafficView,
}

/// The field that adds and finds keys.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct AddKeysView {
    /// The key or pattern that the user has typed.
    pub text: String,
    /// Add, Pin, or Cancel while keys are being written.
    pub button: Button,
    /// The suggested sets of keys, one button each.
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
    /// The choices of no, even and hot-key traffic. The current one is on.
    pub modes: Vec<Button>,
    /// Moves the hot traffic to the selected key.
    pub make_hot: Option<Button>,
    /// The switch that sends reads to replicas; `None` where it is not offered.
    pub replica_reads: Option<Button>,
    /// The switch that makes the application write continuously; `None` where it is not offered.
    pub keep_writing: Option<Button>,
    /// The switch that adds `WAIT` to a pinned key's Write; `None` without a pinned key or where it is not offered.
    pub wait: Option<Button>,
    /// The switch for the periodic refresh of the client's slot map; `None` where it is not offered.
    pub topology_refresh: Option<Button>,
    /// Opens the client settings; `None` where links to other topics are not offered.
    pub client_settings: Option<Button>,
}
