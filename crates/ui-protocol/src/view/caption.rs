//! The sentence about what happened last.

use serde::{Deserialize, Serialize};

/// The caption.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Caption {
    /// `7.200 s`
    pub at: String,
    /// The sentence.
    pub text: String,
    /// What interrupts a screen reader.
    pub urgent: String,
}
