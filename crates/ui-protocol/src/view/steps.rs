//! The view data of the guided first steps in a lab.

use super::button::Button;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

/// The steps.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct StepsView {
    /// A description of what is on the screen, or the result of the last step.
    pub description: Rich,
    /// Whether `says` is a new result, which is shown larger.
    pub is_new_result: bool,
    /// The position, such as `Step 2 of 3`, for when there is room for only one step.
    pub position: String,
    /// The steps, in their order.
    pub steps: Vec<Step>,
    /// Whether all are done.
    pub done: bool,
    /// Whether to mention the next step while a failure's narration takes the place of the steps.
    pub mentions_next_step: bool,
}

/// A step.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Step {
    /// Its status.
    pub status: StepStatus,
    /// The instruction.
    pub title: String,
    /// More about it, while it is the current one.
    pub description: String,
    /// The button that carries out the step for the learner.
    pub button: Option<Button>,
}

/// The status of a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum StepStatus {
    /** The step is done. */
    Done,
    /** The step is the current one. */
    Current,
    /** The step has not been reached. */
    Later,
}
