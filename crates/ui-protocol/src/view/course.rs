//! The course: its card in the playground, its part of a lesson's header, and its outline.

use super::class::Button;
use super::map::LessonCard;
use serde::{Deserialize, Serialize};

/// The view data of the course.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CourseView {
    /// For each chapter, how many steps are done, and of how many. Empty in an assignment.
    pub progress: Vec<(usize, usize)>,
    /// The card that starts or continues it, in the playground.
    pub offer: Option<CourseLink>,
    /// The open chapter, while a step is open.
    pub header: Option<CourseLink>,
    /// `2/3`: the open step within its chapter.
    pub step: String,
    /// The outline, while the list of lessons is open.
    pub outline: Option<CourseOutline>,
}

/// A button with a short text on either side of its label.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CourseLink {
    /// What precedes the label: `Chapter 4 of 8`.
    pub prefix: String,
    /// The label and the action.
    pub button: Button,
    /// What follows it: `about 39 min left`.
    pub detail: String,
}

impl CourseLink {
    /// A link from its parts.
    pub fn new(prefix: String, button: Button, detail: String) -> CourseLink {
        CourseLink { prefix, button, detail }
    }
}

/// All chapters, with the learner's progress.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct CourseOutline {
    /// The course's title, or that it is complete.
    pub title: String,
    /// Its introduction, or its closing words.
    pub text: String,
    /// `3 of 8 chapters done`
    pub done: String,
    /// `about 39 min left`; empty at the end.
    pub time_left: String,
    /// The chapters.
    pub chapters: Vec<OutlineChapter>,
    /// Starts or continues the course, or shows its end once it is complete.
    pub main: Option<Button>,
    /// The course as a search result, if it matches.
    pub found: Option<Button>,
    /// Opens the course's end, if it was reached with steps left open.
    #[serde(default)]
    pub ending: Option<Button>,
}

/// A chapter in the outline.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct OutlineChapter {
    /// Its title.
    pub title: String,
    /// Its question, or the step at which it continues.
    pub detail: String,
    /// `8 min`, or `Done`.
    pub status: String,
    /// The step that it opens at, from 0.
    pub step: usize,
    /// Whether all its steps are done.
    pub is_done: bool,
    /// Whether the course continues in it.
    pub is_current: bool,
    /// The lessons that go deeper.
    pub library: Vec<LessonCard>,
}
