//! The row with the chapters of a failure.

use crate::view::part::StoryPart;
use serde::{Deserialize, Serialize};

/// The row.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Chapters {
    /// Its boxes; none before the first failure.
    pub boxes: Vec<ChapterBox>,
    /// The name of the part on the screen, for a row that has no room for names.
    pub current: String,
    /// How many boxes it has if all goes on as usual; None once it does not. A number that changed under the
    /// reader's eyes would say nothing.
    pub usual: Option<usize>,
}

/// A part of the failure.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ChapterBox {
    /// Which.
    pub part: StoryPart,
    /// Its word.
    pub name: String,
    /// `16.099 s`; empty if it is yet to come.
    pub time: String,
    /// Whether it is the one on the screen.
    pub is_current: bool,
    /// Its first chapter: the story and the place in it; None if it is yet to come.
    pub of: Option<(usize, usize)>,
    /// All of it for a screen reader.
    pub spoken: String,
}
