//! The caption that describes the latest event.

use serde::{Deserialize, Serialize};

/// The caption.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Caption {
    /// The event's time, such as `7.200 s`.
    pub at: String,
    /// The sentence.
    pub text: String,
    /// Text that a screen reader announces at once, interrupting other speech.
    pub urgent: String,
}
