//! The view data of the row of boxes that shows the phases (chapters) of a failure.

use crate::view::part::StoryPart;
use serde::{Deserialize, Serialize};

/// The row.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Chapters {
    /// Its boxes; none before the first failure.
    pub boxes: Vec<ChapterBox>,
    /// The name of the phase on the screen, for a row that is too narrow to name every box.
    pub current: String,
    /// The number of boxes if the failover takes its usual course. `None` once it deviates, because a total that keeps
    /// changing would not help.
    pub usual: Option<usize>,
}

/// One phase of the failure.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ChapterBox {
    /// The kind of phase.
    pub part: StoryPart,
    /// Its label.
    pub name: String,
    /// `16.099 s`; empty if it is yet to come.
    pub time: String,
    /// Whether it is the one on the screen.
    pub is_current: bool,
    /// The story index and chapter index of its first chapter; `None` if it is yet to come.
    pub of: Option<(usize, usize)>,
    /// Its text for a screen reader.
    pub spoken: String,
}
