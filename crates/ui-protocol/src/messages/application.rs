//! The messages of the application panel and of incident replays.

use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

/// An action in the application panel. A client is written as `lettuce:6.8`, optionally followed by `NAME=VALUE`
/// options.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ApplicationMessage {
    /// Opens or closes the panel.
    Show(bool),
    /// Opens the panel and runs the application with this client. After a fault, the run is
    /// simulated again from before the fault, in a new branch.
    Start(String),
    /// Sets an option to a value: in the running application, or after a fault in the replay.
    SetOption(String, String),
    /// Shows the snippet with this index.
    Snippet(usize),
    /// Freezes this node and resumes it a few seconds later.
    FreezeBriefly(ContainerIx),
}

/// A replay is a second run of the same incident with one change.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ReplayMessage {
    /// Replays with `client:CLIENT`, `node-timeout:MILLISECONDS`, `server:VERSION` or `other-side`.
    Change(String),
    /// Undoes a switch of the server version, and replays the incident on that version instead.
    OnNewVersion,
    /// Puts the replay (true) or the original on the stage, at the same moment.
    ShowOnStage(bool),
    /// Moves the playhead to this position on the time axis, in thousandths.
    Seek(u32),
    /// Plays the replay from the fault.
    Watch,
    /// Continues in the replay, as a new run of the lab.
    ContinueInReplay,
    /// Opens What if's comparison of the same values.
    Compare,
    /// Discards the replay.
    Close,
}
