//! The view data of the summary card for a failure that is over.

use crate::view::button::Button;
use serde::{Deserialize, Serialize};
use slotlab_common::i18n::StoryPiece;
use slotlab_common::primitives::Time;

/// The card.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct StoryCard {
    /// The index of the failure's story in the run.
    pub story: usize,
    /// The headline, such as `7004 replaced 7001`, or that of the chapter that a figure has led back to.
    pub title: String,
    /// `7001 died at 8.0 s.`
    pub began: Vec<StoryPiece>,
    /// The numbers.
    pub rows: Vec<FigureRow>,
    /// Why this replica took over rather than another.
    pub reason: String,
    /// A sentence that the failed node is back, and in which role.
    pub returned: Vec<StoryPiece>,
    /// Why no replica took over, if none did.
    pub stuck_reason: String,
    /// A button that brings back the failed node.
    pub restore_button: Option<Button>,
    /// All of it as text, to be copied.
    pub plain_text: String,
    /// A key that was in the affected slots, for checking whether it still exists.
    pub key: Option<String>,
}

/// One figure on the card.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct FigureRow {
    /// `DetectionTime by 7002`
    pub label: String,
    /// `6.3 s`
    pub value: String,
    /// The moment that a click on it goes to.
    pub at: Option<Time>,
    /// That moment as the clock shows it, such as `14.260`.
    pub moment: String,
    /// Whether the cursor is at that moment.
    pub is_current: bool,
    /// An explanation of why it took this long.
    pub explanation: String,
}
