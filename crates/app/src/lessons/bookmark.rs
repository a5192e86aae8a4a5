//! The learner's position in a lesson, saved with the lesson's run so that a reload loses nothing of a part.
//!
//! Invariant: like an undo step, a bookmark is only valid for the run and the checks that it was made with. Otherwise
//! the part starts again (`learning::flow::lessons`). A presentation saves its own position.

use super::{ActiveLesson, LessonVisit, PartPhase};
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_protocol::messages::lab_store::RunRef;
use slotlab_ui_protocol::page::{StageKind, Topic};

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Bookmark {
    /// The digest of the lesson, which detects that the page has a newer version of it.
    pub(crate) digest: String,
    #[serde(rename = "at")]
    pub(crate) active: ActiveLesson,
    /// The node that the prompt sends commands to while no terminal is open.
    #[serde(rename = "asked")]
    pub(crate) console_node: Option<ContainerIx>,
    /// Absent in what earlier builds saved.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) screen: Option<SavedScreen>,
}

/// The display state of a part, apart from its run and its phase.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct SavedScreen {
    pub(crate) topic: Topic,
    pub(crate) view: StageKind,
    pub(crate) is_text: bool,
    pub(crate) clock: ClockState,
    /// Whether a chapter of a failure is being narrated.
    pub(crate) shows_chapter: bool,
    pub(crate) is_follow_up_open: bool,
    pub(crate) selected_answer: Option<usize>,
    /// Whether Write sends `WAIT`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) waits_for_replica: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) enum ClockState {
    /// Time starts with the learner's first action.
    Waiting,
    /// Time is running, or only suspended by an open menu.
    Running,
    Paused,
}

impl LessonVisit {
    /// Whether the learner studies alone. An assigned exercise is saved as an attempt instead, and a presentation only
    /// by its position.
    pub(crate) fn is_self_study(&self) -> bool {
        self.attempt.is_none() && self.presented_part.is_none()
    }

    /// The part whose work makes the lab worth saving: an unsolved exercise, a result that is kept, a solution whose
    /// score can still be improved or shared, or a prediction that was run and not left.
    pub(crate) fn unfinished_part(&self) -> Option<usize> {
        let at = &self.bookmark.as_ref().filter(|_| self.is_self_study())?.active;
        let is_unfinished = match at.phase {
            PartPhase::Working => true,
            PartPhase::Watching(_) | PartPhase::Watched(_) => at.parts_passed <= at.part,
            PartPhase::Solved => !at.best.is_empty(),
            PartPhase::Reading | PartPhase::Predicting { .. } => false,
        };
        (is_unfinished || at.result.is_some()).then_some(at.part)
    }

    /// Whether the lab was saved in an exercise that is not solved.
    pub(crate) fn is_unsolved(&self) -> bool {
        self.bookmark.as_ref().is_some_and(|it| it.active.phase == PartPhase::Working)
    }

    /// Sets the lab that opens when the lesson is left.
    pub(crate) fn set_return_to(&mut self, run_ref: Option<RunRef>) {
        self.return_to = run_ref;
        self.bookmark.iter_mut().for_each(|it| it.active.return_to = run_ref);
    }
}
