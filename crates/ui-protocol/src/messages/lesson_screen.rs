//! The lesson screen's own messages.

use serde::{Deserialize, Serialize};

/// An action on the lesson screen, other than moving through the lesson.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LessonScreenMessage {
    /// Selects an answer to the follow-up question without submitting it.
    SelectAnswer(usize),
    /// Plays the prediction's run again.
    Replay,
    /// Ends the open incident unsolved, and shows its debrief.
    GiveUp,
    /// Copies this moment into a new lab and opens it.
    OpenInPlayground,
    /// Returns from that lab to the lesson.
    Return,
    /// A remote's Next during a presentation. No part of the API.
    PresentNext,
    /// Its Back. No part of the API.
    PresentBack,
}
