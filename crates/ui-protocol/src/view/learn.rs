//! The Learn page: the course's rules, with the challenges, lessons and practice of each chapter.

use super::button::Button;
use super::design::SavedDesignView;
use crate::messages::Message;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct LearnView {
    /// How many rules were found, or how many challenges are solved.
    pub summary: String,
    pub search: String,
    /// A status line: that the lessons are loading or failed to load, or the result of a search or an import.
    pub status: String,
    pub can_retry: bool,
    /// Starts or continues the course.
    pub main: Option<Button>,
    /// The search results; `None` if there is no search.
    pub search_results: Option<Vec<LearnLink>>,
    /// Present at the course's end.
    pub ending: Option<Box<CourseEnding>>,
    /// Whether the chapters have only their challenges, each with its summary and score.
    pub shows_challenges: bool,
    pub chapters: Vec<LearnChapter>,
}

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct LearnChapter {
    pub title: String,
    pub is_current: bool,
    pub steps: Vec<LearnLink>,
    pub challenges: Vec<LearnLink>,
    /// The lessons that go deeper, then the exercises and the practice.
    pub lessons: Vec<LearnLink>,
}

/// A step, a challenge, a lesson or a topic to practise.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct LearnLink {
    /// A finished step's rule, and otherwise a title.
    pub label: Rich,
    pub state: LinkState,
    /// A step's wrong prediction, a challenge's kind and score, or a lesson's minutes.
    pub note: String,
    /// What a challenge asks for.
    pub summary: String,
    pub open: Message,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LinkState {
    New,
    /// The step at which the course continues, or something that was begun.
    Current,
    Done,
    /// A challenge that is solved at par or under it.
    Par,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CourseEnding {
    pub title: String,
    pub text: String,
    pub design: Option<SavedDesignView>,
    pub main: Button,
}
