//! The view data of the dialog that turns the current moment of a run into an exercise.

use crate::messages::author::DraftCheck;
use serde::{Deserialize, Serialize};

/// The draft of an exercise.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct AuthorView {
    /// Its title.
    pub title: String,
    /// The task text.
    pub task: String,
    /// Its checks, each with a text on its current status.
    pub checks: Vec<(DraftCheck, String)>,
    /// A sentence on the moment at which the exercise begins.
    pub start_text: String,
    /// Suggestions for further checks.
    pub suggestions: Vec<DraftCheck>,
    /// Validation results, each a pass flag and an explanation: the goal is unmet at the start, and the author's own
    /// run meets it.
    pub validations: Vec<(bool, String)>,
    /// Whether it can be handed out.
    pub can_hand_out: bool,
}
