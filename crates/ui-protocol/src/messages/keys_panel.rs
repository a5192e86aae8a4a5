//! The messages of the panel Keys.

use serde::{Deserialize, Serialize};

/// Adding and finding keys, and the traffic to them.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum KeysMessage {
    /// The text of the field has changed.
    Type(String),
    /// Adds the keys of that field, and pins a single one.
    Add,
    /// Puts this text into the field, and adds its keys.
    AddPattern(String),
    /// Stops adding. The keys that were written stay.
    Cancel,
    /// Opens the panel, with the focus in its field.
    FocusFind,
    /// Pins this key.
    Select(Vec<u8>),
    /// Opens the panel with a list of the keys from the first slot to the last.
    Sector(u16, u16),
    /// Starts, changes or stops the traffic.
    Traffic(TrafficMode),
    /// Whether the traffic also reads from replicas.
    ReplicaReads(bool),
    /// Whether a pinned key's Write waits for a replica.
    Wait(bool),
    /// Whether the application of a lesson reloads its slot map periodically.
    TopologyRefresh(bool),
}

/// How requests are spread over the keys.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum TrafficMode {
    /// No requests are sent.
    Off,
    /// No key gets more requests than the others.
    Even,
    /// The selected key gets half of them.
    Hot,
}
