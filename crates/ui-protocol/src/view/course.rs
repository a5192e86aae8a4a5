//! The course: its card in the playground, and its part of a lesson's header.

use super::button::Button;
use serde::{Deserialize, Serialize};

/// The view data of the course.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct CourseView {
    /// For each chapter, how many steps are done, and of how many. Empty in an assignment.
    pub progress: Vec<(usize, usize)>,
    /// The card that starts or continues it, in the playground.
    pub offer: Option<CourseLink>,
    /// The open chapter, while a step is open.
    pub header: Option<CourseLink>,
    /// `2/3`: the open step within its chapter.
    pub step: String,
}

/// A button with a short text on either side of its label.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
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
