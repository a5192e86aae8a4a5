//! Checks whether the student's work in the open part is within the grader's limits (`formats::limits`).

use super::{ActiveLesson, PartPhase};
use crate::formats::{PartError, PartWork};
use crate::lessons::handler::LessonHandler;
use crate::lessons::query::LessonState;
use crate::simulation::run::Run;
use slotlab_engine::timeline::BranchId;
use slotlab_ui_protocol::effect::Effect;

impl LessonState<'_> {
    /// What was done in the open part up to the cursor; None unless it is an unsolved task that was handed out.
    pub(crate) fn current_work(self) -> Option<Result<PartWork, PartError>> {
        let at = self.lessons.active.as_ref().filter(|at| at.phase == PartPhase::Working)?;
        self.open_attempt().filter(|attempt| !attempt.has_solved(at.part) || self.is_scored())?;
        Some(recorded_work(self.run.as_ref()?, at))
    }
}

impl LessonHandler<'_> {
    /// Updates [`ActiveLesson::error`], and scrolls to the warning when one appears.
    pub(crate) fn check_gradable(&mut self) {
        let error = self.lesson_state().current_work().and_then(Result::err);
        let Some(at) = self.lessons.active.as_mut().filter(|at| at.error != error) else { return };
        // The checks may hold at a moment that has just become gradable.
        (at.error, at.checked_at) = (error, (BranchId(0), 0, 0));
        if error.is_some() {
            self.cx.effects.push(Effect::ScrollIntoView("work-warnings"));
        }
    }
}

pub(super) fn recorded_work(run: &Run, at: &ActiveLesson) -> Result<PartWork, PartError> {
    let now = run.world().now();
    let begin = at.part_start().filter(|begin| !at.is_rebooted && begin.at <= now);
    let begin = begin.ok_or(PartError::NotReplayable)?;
    let played = run.played_actions_since(&begin.mark, begin.at).ok_or(PartError::NotReplayable)?;
    let played = played.iter().map(|(time, action)| (time.micros_since(begin.at), action.clone()));
    let work = PartWork {
        part: at.part,
        actions: played.collect(),
        at: now.micros_since(begin.at),
        ..PartWork::default()
    };
    let events = run.world().events_handled().saturating_sub(at.events_before);
    work.validate(run.world().spec(), events)?;
    Ok(work)
}
