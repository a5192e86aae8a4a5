//! The view data of a practice drill: one multiple-choice question and its result.

use crate::messages::Message;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

/// The question.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct DrillView {
    /// The topics: each one's label, the message that chooses it, and whether it is chosen.
    pub topics: Vec<(String, Message, bool)>,
    /// `3 of 4 right`; empty before the first answer.
    pub score: String,
    /// The question.
    pub question: Rich,
    /// The material that the question refers to.
    pub material: String,
    /// The possible answers.
    pub choices: Vec<DrillChoice>,
    /// Whether the answer was right; empty before it.
    pub verdict: String,
    /// The explanation of the right answer.
    pub explanation: Rich,
}

/// An answer.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct DrillChoice {
    /// The answer's text.
    pub text: String,
    /// Whether it is right; `None` until the question has been answered.
    pub is_right: Option<bool>,
    /// Whether the learner chose it.
    pub is_chosen: bool,
    /// The message that chooses it.
    pub msg: Message,
}
