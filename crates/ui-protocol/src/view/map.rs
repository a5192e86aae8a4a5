//! The view data of the lesson map: a searchable list of all lessons, by chapter.

use serde::{Deserialize, Serialize};

/// The map.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Map {
    /// The search text.
    pub wanted: String,
    /// The lessons that fit best, the best one first.
    pub found: Vec<LessonCard>,
    /// The message shown while there are no lessons, or none matches.
    pub says: String,
    /// Whether they could not be fetched.
    pub failed: bool,
    /// `3 of 12 lessons done`
    pub done: String,
    /// The result of importing a progress file; empty if none was imported.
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
    /// Its description.
    pub says: String,
    /// The number of its lessons that are done.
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
    /// The learner's progress in it.
    pub stands: LessonStatus,
    /// Whether it matches the search.
    pub is_found: bool,
}

/// The learner's progress in a lesson.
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
