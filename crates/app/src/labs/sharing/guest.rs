//! Metadata about a run that was opened from another person's link or file.

use crate::simulation::ids::LabId;
use slotlab_common::primitives::Time;
use serde::{Deserialize, Serialize};

/// The origin and state of a run that another person shared.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Guest {
    /// How many actions it has.
    pub actions: usize,
    /// The recorded moment.
    pub at: Time,
    /// Whether the replay here matched the recorded fingerprint; `None` if the recording has no fingerprint.
    pub same: Option<bool>,
    /// The lab that was open before this one.
    pub before: Option<LabId>,
    /// Whether to show the notice that this lab was shared. It stays until it is dismissed or the user acts.
    pub greets: bool,
    /// For a student's submission: the student's name and the actions they took.
    pub student: Option<(String, Vec<String>)>,
}
