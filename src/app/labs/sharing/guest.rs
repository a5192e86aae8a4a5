//! A run that came from somebody else.

use crate::app::simulation::ids::LabId;
use crate::words::Time;
use serde::{Deserialize, Serialize};

/// What is known of a run that came from elsewhere.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Guest {
    /// How many actions it has.
    pub actions: usize,
    /// The recorded moment.
    pub at: Time,
    /// Whether it came to the same moment here; None if nobody wrote down what that looks like.
    pub same: Option<bool>,
    /// What the learner had open before.
    pub before: Option<LabId>,
    /// Whether it is still said that this is somebody else's lab: until it was read, or something is done.
    pub greets: bool,
    /// If a student handed it in: who, and what they did.
    pub student: Option<(String, Vec<String>)>,
}
