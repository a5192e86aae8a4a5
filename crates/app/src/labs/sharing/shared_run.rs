//! Metadata about a run that was opened from another person's link or file.

use serde::{Deserialize, Serialize};
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::messages::lab_store::LabId;

/// The origin and state of a run that another person shared.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct SharedRun {
    /// How many actions it has.
    #[serde(rename = "actions")]
    pub action_count: usize,
    /// The recorded moment.
    pub at: Time,
    /// Whether the replay here matched the recorded fingerprint; `None` if the recording has no fingerprint.
    #[serde(rename = "same")]
    pub matches_fingerprint: Option<bool>,
    /// The lab that was open before this one.
    #[serde(rename = "before")]
    pub previous_lab: Option<LabId>,
    /// Whether to show the notice that this lab was shared. It stays until it is dismissed or the user acts.
    #[serde(rename = "greets")]
    pub shows_notice: bool,
    /// For a student's submission: the student's name and the actions they took.
    pub student: Option<(String, Vec<String>)>,
}
