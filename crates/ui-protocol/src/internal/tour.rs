//! The tour's step, which the playground pins below every tab. Its button is `PlaygroundView::main`.

use super::message::Message;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

/// The current step, or the tour's end.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct TourView {
    /// `2/3`; empty at the end.
    pub position: String,
    /// `Step 2 of 3`, for screen readers.
    pub spoken_position: String,
    pub title: String,
    /// What is true now.
    pub status: Rich,
    /// More about the step; may be empty.
    pub detail: String,
    /// What the main button sends, if a `Msg` cannot express it.
    pub message: Option<Message>,
    pub is_done: bool,
}
