//! The view data that the lesson screen needs besides a [`LessonPartView`](crate::view::lesson_part::LessonPartView).

use super::button::Button;
use super::rich::Rich;
use crate::view::lesson_part::MomentLink;
use serde::{Deserialize, Serialize};

/// The header, the controls and the answers of the open part.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct LessonScreenView {
    /// `Step 2 of 3`
    pub step: String,
    /// The prediction, once it has been run.
    pub prediction: Option<AnsweredQuestion>,
    /// The graded questions.
    pub answer_fields: Vec<AnswerField>,
    /// Whether the follow-up question is on the screen.
    pub shows_follow_up: bool,
    /// The moments in the strip below the picture.
    pub moments: Vec<MomentLink>,
    /// Lets time go on in an exercise without a timeline.
    pub time_button: Option<Button>,
    /// Whether the part offers the prompt.
    pub has_prompt: bool,
    /// Whether it offers the timeline.
    pub has_timeline: bool,
    /// Whether it offers the lab's files.
    pub has_files: bool,
    /// Whether it offers other views.
    pub has_views: bool,
    /// Whether it offers the nodes' menus.
    pub has_nodes: bool,
    /// Whether its slots can be dragged.
    pub has_slots: bool,
    /// Whether the open lab is a copy from which the learner can return to a lesson.
    pub can_return: bool,
}

/// A prediction with its answers.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct AnsweredQuestion {
    /// The question.
    pub question: Rich,
    /// The answers.
    pub choices: Vec<Rich>,
    /// The index of the learner's answer.
    pub selected: Option<usize>,
    /// The index of what happened, once the run has ended.
    pub outcome: Option<usize>,
}

/// A graded question with the learner's answer.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct AnswerField {
    /// The question.
    pub question: Rich,
    /// The label and the answer of each choice; empty for a text field.
    pub choices: Vec<(String, String)>,
    /// The recorded answer, if any.
    pub answer: String,
    /// A saved answer that was not submitted.
    #[serde(default)]
    pub draft: Option<String>,
    /// The student who gave the answer; empty outside of assigned work.
    #[serde(default)]
    pub student: String,
    /// The verdict and the number of tries left.
    pub status: String,
    /// Whether it takes another answer.
    pub is_open: bool,
    /// Whether it was answered correctly.
    pub is_right: bool,
    /// Whether the last answer was wrong or of the wrong type.
    pub is_wrong: bool,
}
