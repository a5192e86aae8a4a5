//! Two runs of one incident on a shared time axis. Positions are fractions of that axis.

use crate::view::button::Button;
use serde::{Deserialize, Serialize};

/// The comparison, which takes the place of the timeline.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ReplayView {
    /// The kinds of change that a replay can try.
    pub kinds: Vec<Button>,
    /// The values of the chosen change, unless the application panel has them.
    pub values: Vec<Button>,
    /// The fault at the start of the axis.
    pub fault: String,
    /// The original and the replay.
    pub runs: Vec<ComparedRun>,
    /// Whether the results are still being simulated.
    pub is_computing: bool,
    /// The labels of the axis.
    pub ticks: Vec<(f64, String)>,
    /// The playhead of both runs.
    pub playhead: f64,
    /// Notes on what could not be replayed or changed.
    pub notes: Vec<String>,
    /// The buttons for continuing.
    pub actions: Vec<Button>,
}

/// One of the two runs.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct ComparedRun {
    /// `This run` or `Replay`.
    pub name: String,
    /// Its value of what was changed.
    pub setting: String,
    /// Whether the stage shows it.
    pub is_staged: bool,
    /// The cluster, then the application if there is one.
    pub rows: Vec<DowntimeRow>,
}

/// The downtime of the cluster or the application.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct DowntimeRow {
    /// The label that names the cluster or the application.
    pub label: String,
    /// The start and end of each outage.
    pub outages: Vec<(f64, f64)>,
    /// When calls failed.
    pub errors: Vec<f64>,
    /// How it ended.
    pub outcome: String,
    /// Its length.
    pub downtime: String,
    /// Whether it lasts beyond the axis.
    pub is_ongoing: bool,
}
