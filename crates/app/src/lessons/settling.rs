//! Lets a student's last action take effect before they hand in or leave a task.
//!
//! Invariant: time passes only if that reaches more goals, so looking at the hand-in never spoils a task.

use super::gradable;
use super::handler::LessonHandler;
use super::query::LessonState;
use crate::formats::points::PartPoints;
use crate::simulation::run::Run;
use slotlab_common::primitives::{Millis, Time};

/// The longest wait after the last action. It is well above a failover with Redis's default node timeout.
const SETTLING_TIME: Millis = Millis::from_s(60);
const CHECK_INTERVAL: Millis = Millis(250);
/// Bounds the simulation in a large or busy cluster.
const MAX_EVENTS: u64 = 200_000;

impl LessonState<'_> {
    /// Simulates a copy of the run without further actions, and returns the time from which it reaches more goals than
    /// now.
    fn settled_at(self) -> Option<Time> {
        self.current_work()?.ok()?.actions.last()?;
        let ((lesson, at), run) = (self.lessons.open_lesson()?, self.run.as_ref()?);
        // After a rewind, waiting would repeat the actions that the student went back from.
        let (last_action_at, _) =
            run.timeline().actions().last().filter(|it| it.0 <= run.world().now())?;
        let (begin, mut points) = (at.part_start()?, self.open_attempt()?.points.clone());
        let mut goal_points =
            |run: &Run| points.assess((lesson, at.part), run, begin, PartPoints::default()).goals;
        let (before, max_goals) =
            (goal_points(run), self.part().filter(|it| it.failures.is_none())?.goal_points());
        let (mut copy, mut reached, mut since) = (run.duplicate(), before, run.world().now());
        while reached < max_goals
            && copy.world().now() < *last_action_at + SETTLING_TIME
            && copy.world().events_handled() < run.world().events_handled() + MAX_EVENTS
        {
            let next = copy.world().now() + CHECK_INTERVAL;
            copy.seek_before_flood(next);
            if copy.world().now() < next || gradable::recorded_work(&copy, at).is_err() {
                break;
            }
            let count = goal_points(&copy);
            if count != reached {
                (reached, since) = (count, next);
            }
        }
        (before < reached).then_some(since)
    }
}

impl LessonHandler<'_> {
    /// Advances the run until the open task's work has taken effect. False if time did not pass.
    #[inline(never)]
    pub(crate) fn settle(&mut self) -> bool {
        let Some(moment) = self.lesson_state().settled_at() else { return false };
        let Some(run) = &mut self.cx.run else { return false };
        run.seek(moment);
        self.evaluate();
        true
    }
}
