//! What the lesson screen shows besides a [`ClassView`](super::class::ClassView).

use super::class::{Button, MomentLink};
use super::rich::Rich;
use serde::{Deserialize, Serialize};

/// The header, the controls and the answers of the open part.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct LessonScreenView {
    /// `Step 2 of 3`
    pub step: String,
    /// The prediction, once it has been run.
    pub prediction: Option<AnsweredQuestion>,
    /// Whether the follow-up question is on the screen.
    pub shows_follow_up: bool,
    /// The moments in the strip below the picture.
    pub moments: Vec<MomentLink>,
    /// Lets time go on in an exercise without a timeline.
    pub time_button: Option<Button>,
    /// Whether some slots cannot be written, which the caption then says.
    pub has_outage: bool,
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
    /// Whether it offers partitions.
    pub has_partition: bool,
    /// Whether it offers every control, as an exercise does that declares none.
    pub has_all_controls: bool,
    /// Whether the open lab is a copy from which the learner can return to a lesson.
    pub can_return: bool,
}

/// A prediction with its answers.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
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
