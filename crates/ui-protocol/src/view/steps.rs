//! The first steps in a lab.

use crate::msg::Msg;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

/// The steps.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct StepsView {
    /// What is on the screen, or what has just come of a step.
    pub says: Rich,
    /// Whether that is news: it is set larger.
    pub news: bool,
    /// `Step 2 of 3`, where there is room for one only.
    pub nth: String,
    /// The steps, in their order.
    pub steps: Vec<Step>,
    /// Whether all are done.
    pub done: bool,
    /// Whether the next one is worth a word while the story of a failure has the room of the steps.
    pub goes_on: bool,
}

/// A step.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Step {
    /// Where it stands.
    pub stands: StepStatus,
    /// What to do.
    pub title: String,
    /// More about it, while it is the current one.
    pub says: String,
    /// What does it for the learner.
    pub button: Option<StepButton>,
}

/// Where a step stands.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum StepStatus {
    /** The step is done. */
    Done,
    /** The step is the current one. */
    Current,
    /** The step has not been reached. */
    Later,
}

/// A button that does a step.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct StepButton {
    /// `Run`, `Kill 7001`.
    pub label: String,
    /// The command that it types, if it types one.
    pub code: String,
    /// What it does.
    pub msg: Msg,
    /// Whether it breaks something.
    pub danger: bool,
}
