//! A question to practise with.

use crate::msg::Msg;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

/// The question.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct DrillView {
    /// What can be practised, and whether it is.
    pub topics: Vec<(String, Msg, bool)>,
    /// `3 of 4 right`; empty before the first answer.
    pub score: String,
    /// The question.
    pub question: Rich,
    /// What is to be read first.
    pub shown: String,
    /// What can be answered.
    pub choices: Vec<DrillChoice>,
    /// Whether the answer was right; empty before it.
    pub verdict: String,
    /// Why it is so.
    pub why: Rich,
}

/// An answer.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct DrillChoice {
    /// What it says.
    pub text: String,
    /// Whether it is right, once something was answered,
    pub is_right: Option<bool>,
    /// and whether it was this.
    pub is_chosen: bool,
    /// What choosing it does.
    pub msg: Msg,
}
