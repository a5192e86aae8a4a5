//! The Learn page: the course's rules, with the challenges, lessons and practice of each chapter.

use super::button::Button;
use super::design::SavedDesignView;
use super::incident::{OnCallView, RunbookView};
use crate::messages::Message;
use crate::view::rich::Rich;
use serde::{Deserialize, Serialize};

/// The Learn page: the course's chapters, the learner's progress and the search.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct LearnView {
    /// How many rules were found, or how many challenges are solved.
    pub summary: String,
    /// The text typed into the search field.
    pub search: String,
    /// A status line: that the lessons are loading or failed to load, or the result of a search or an import.
    pub status: String,
    /// Whether loading the lessons has failed, so that a button tries again.
    pub can_retry: bool,
    /// Starts or continues the course.
    pub main: Option<Button>,
    /// The search results; `None` if there is no search.
    pub search_results: Option<Vec<LearnLink>>,
    /// Present at the course's end.
    pub ending: Option<Box<CourseEnding>>,
    /// The section about incidents, once the lessons are loaded.
    pub on_call: Option<OnCallView>,
    /// The runbook, while it takes the place of the chapters.
    pub runbook: Option<RunbookView>,
    /// Whether the chapters have only their challenges, each with its summary and score.
    pub shows_challenges: bool,
    /// The chapters to list, in the course's order.
    pub chapters: Vec<LearnChapter>,
}

/// One chapter on the Learn page, with its links.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct LearnChapter {
    /// The chapter's heading.
    pub title: String,
    /// Whether the course continues in this chapter.
    pub is_current: bool,
    /// The chapter's steps of the course, in order.
    pub steps: Vec<LearnLink>,
    /// The links to the challenges that belong to the chapter.
    pub challenges: Vec<LearnLink>,
    /// The lessons that go deeper, then the exercises and the practice.
    pub lessons: Vec<LearnLink>,
}

/// A step, a challenge, a lesson or a topic to practise.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct LearnLink {
    /// A finished step's rule, and otherwise a title.
    pub label: Rich,
    /// How far the learner has got with it.
    pub state: LinkState,
    /// A step's wrong prediction, a challenge's kind and score, or a lesson's minutes.
    pub note: String,
    /// What a challenge asks for.
    pub summary: String,
    /// The message that a click on the link sends.
    pub open: Message,
}

/// The learner's progress with an entry of the Learn page.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum LinkState {
    /// Not begun yet.
    New,
    /// The step at which the course continues, or something that was begun.
    Current,
    /// Finished. A challenge that meets par is `Par` instead.
    Done,
    /// A challenge that is solved at par or under it.
    Par,
}

/// What the Learn page shows after the course's last step.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct CourseEnding {
    /// The heading of the closing message.
    pub title: String,
    /// The paragraph below the heading.
    pub text: String,
    /// The cluster that the learner designed in the course, if it is saved.
    pub design: Option<SavedDesignView>,
    /// The suggested next action.
    pub main: Button,
}
