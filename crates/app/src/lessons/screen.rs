//! The unsaved screen state of a lesson step, and queries about what the open part shows and allows.

use super::{Lessons, PartPhase};
use crate::formats::part_view::{Control, Detail, Pace, PartView};
use crate::formats::{Task, WhyQuestion};
use crate::labs::store::LabStore;
use slotlab_ui_protocol::messages::lab_store::{LabId, RunRef};
use slotlab_ui_protocol::page::StageKind;
use slotlab_ui_protocol::view::bar::ControlTab;

#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct ScreenState {
    /// Whether the learner has gone on to the follow-up question.
    pub(crate) is_follow_up_open: bool,
    /// The answer to the follow-up question that is selected but not yet submitted.
    pub(crate) selected_answer: Option<usize>,
    /// The index of the graded question that was answered last and the submitted text, whether or not it was recorded.
    pub(crate) submitted: Option<(usize, String)>,
    /// The lab that "Open in playground" made last, and the lesson's run that it is a copy of.
    pub(crate) copy: Option<(LabId, RunRef)>,
}

impl ScreenState {
    /// The lesson's run, while its copy is open.
    pub(crate) fn original(&self, lab_store: &LabStore) -> Option<RunRef> {
        let (copy, original) = self.copy?;
        (copy == lab_store.open().lab && lab_store.get(original.lab).is_some()).then_some(original)
    }
}

impl Lessons {
    /// Whether a control is available. Outside a lesson, all are.
    pub(crate) fn allows(&self, control: Control) -> bool {
        self.part_view().is_none_or(|view| view.offers(control))
    }

    /// Whether the open part comes before replicas are introduced. Generated text about failures would name them.
    pub(crate) fn hides_replicas(&self) -> bool {
        self.part_view().is_some_and(|it| it.hides(Detail::Roles) || it.hides(Detail::Replicas))
    }

    pub(crate) fn allows_all(&self) -> bool {
        self.part_view().is_none_or(PartView::offers_all)
    }

    /// Whether to omit the narration of joins and migrations. A lesson explains them itself, unless it shows the Nodes
    /// panel or the key dots.
    pub(crate) fn ignores_operations(&self) -> bool {
        let shows = |view: &PartView| view.has_data || view.tabs.contains(&ControlTab::Nodes);
        self.open_lesson().is_some_and(|(it, _)| !it.parts.iter().any(|part| shows(&part.view)))
    }

    /// How the open part plays a failure.
    pub(crate) fn pace(&self) -> Option<Pace> {
        let (at, view) = (self.active.as_ref()?, self.part_view()?);
        Some(match (at.phase, view.pace) {
            _ if self.is_in_incident() => Pace::Fast,
            (PartPhase::Solved, _) if !view.offers_all() => Pace::Fast,
            (PartPhase::Working, _) if self.has_changed_replay() => Pace::Fast,
            (_, Some(pace)) => pace,
            (PartPhase::Working, None) if !view.offers_all() => Pace::Fast,
            _ if view.kind == StageKind::Requests => Pace::Fast,
            _ => Pace::Slow,
        })
    }

    /// Whether the learner has chosen other values for a replay, and so has seen the narration.
    fn has_changed_replay(&self) -> bool {
        self.open_lesson().is_some_and(|(lesson, at)| {
            lesson.parts.get(at.part).is_some_and(|part| {
                part.input.iter().any(|it| it.is_replay()) && at.inputs.contains_key(&part.name)
            })
        })
    }

    /// Whether a prediction, a vote or a follow-up question waits for its answer.
    pub(crate) fn awaits_answer(&self) -> bool {
        self.active.iter().any(|at| matches!(at.phase, PartPhase::Predicting { .. }))
            || self.pending_follow_up().is_some() && self.shows_follow_up()
    }

    /// Whether the open part has questions whose answers are graded.
    pub(crate) fn has_graded_questions(&self) -> bool {
        self.open_lesson().is_some_and(|(lesson, at)| !lesson.questions(at.part).is_empty())
    }

    /// Whether an explanation of the run would give away what the open part asks, or has yet to introduce.
    #[inline(never)]
    pub(crate) fn withholds_explanations(&self) -> bool {
        let Some((lesson, at)) = self.open_lesson() else { return self.active.is_some() };
        self.hides_replicas()
            || self.hides_cause()
            || self.awaits_answer()
            || self.has_graded_questions()
            || lesson.parts.get(at.part).is_none_or(|it| matches!(it.task, Task::Predict(_)))
    }

    /// The open part's follow-up question, if it has not been answered.
    pub(crate) fn pending_follow_up(&self) -> Option<&WhyQuestion> {
        let (lesson, at) = self.open_lesson().filter(|(_, at)| at.follow_up_answer.is_none())?;
        lesson.parts.get(at.part)?.why_question()
    }

    /// Whether that question is on the screen. In a part without a task it is there from the start.
    pub(crate) fn shows_follow_up(&self) -> bool {
        self.active.as_ref().is_some_and(|at| match &at.presented {
            _ if at.follow_up_answer.is_some() => true,
            Some(presented) => presented.is_follow_up_asked,
            None => self.screen.is_follow_up_open || at.phase == PartPhase::Reading,
        })
    }
}
