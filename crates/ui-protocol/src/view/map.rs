//! All lessons, by chapter.

use serde::{Deserialize, Serialize};

/// The map.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Map {
    /// What is looked for.
    pub wanted: String,
    /// The lessons that fit best, the best one first.
    pub found: Vec<LessonCard>,
    /// What is said while there are no lessons, or none that fits.
    pub says: String,
    /// Whether they could not be fetched.
    pub failed: bool,
    /// `3 of 12 lessons done`
    pub done: String,
    /// What came of a file with progress; empty without one.
    pub came: String,
    /// The lesson to go on with.
    pub resume: Option<LessonCard>,
    /// The chapters.
    pub chapters: Vec<MapChapter>,
}

/// A chapter.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct MapChapter {
    /// Its name.
    pub title: String,
    /// What it is about.
    pub says: String,
    /// So many of its lessons are done.
    pub done: usize,
    /// Its lessons.
    pub lessons: Vec<LessonCard>,
}

/// A lesson on the map.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct LessonCard {
    /// Its name in the code.
    pub id: String,
    /// Its title.
    pub title: String,
    /// `8 min, 2 of 4`
    pub says: String,
    /// How far one is.
    pub stands: LessonStatus,
    /// Whether it is among those that were looked for.
    pub is_found: bool,
}

/// How far one is in a lesson.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LessonStatus {
    /** Not begun. */
    New,
    /** Begun. */
    Open,
    /** Finished. */
    Done,
    /** Finished, except for a skipped exercise. */
    Skipped,
}
