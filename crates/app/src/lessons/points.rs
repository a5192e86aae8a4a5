//! Computes partial credit for unfinished work. The student's page and the grader both use `assess`.
//!
//! Invariant: a goal that also holds without any action earns nothing until all goals are reached.

use super::handler::LessonHandler;
use super::query::LessonState;
use super::{PartPhase, PartStart, StudentAttempt, with_check_context};
use crate::formats::points::{AttemptPoints, PartPoints, Points, exercise_score};
use crate::formats::{Lesson, Part, PartWork, Task};
use crate::simulation::run::Run;
use slotlab_what_if::checks::CheckContext;

/// The seconds after the start of a part at which its untouched cluster is checked.
const UNAIDED_SECONDS: [u64; 8] = [0, 1, 2, 4, 8, 16, 32, 64];
/// The limit on events simulated for those checks, which bounds the cost in a large or busy cluster.
const MAX_UNAIDED_EVENTS: u64 = 200_000;

/// Whether each goal holds, followed by the same for each condition.
fn goals_reached(part: &Part, context: &CheckContext<'_>, survives: bool) -> Vec<bool> {
    let Task::Exercise(exercise) = &part.task else { return Vec::new() };
    let goals = exercise.goals.iter().map(|(_, check)| check.holds(context));
    goals.chain(part.conditions().map(|it| it.holds(context, survives))).collect()
}

/// Whether each goal and condition holds without any action, at the start of the part or after merely waiting.
fn goals_reached_unaided(part: &Part, run: &Run, begin: PartStart) -> Vec<bool> {
    let (mut run, mut event_budget) = (run.duplicate(), MAX_UNAIDED_EVENTS);
    run.rewind_to_mark(&begin.mark);
    run.refresh_derived_state();
    let samples = UNAIDED_SECONDS.into_iter().map(|seconds| {
        run.timeline.advance_towards(begin.at.plus_micros(seconds * 1_000_000), &mut event_budget);
        with_check_context(&run, begin, |context| goals_reached(part, context, false))
    });
    samples.reduce(|a, b| a.iter().zip(b).map(|(a, b)| *a || b).collect()).unwrap_or_default()
}

impl AttemptPoints {
    /// The points of a part at the run's cursor. `known` has its right answers and the verdict of its failure test.
    #[inline(never)]
    pub(crate) fn assess(
        &mut self,
        (lesson, index): (&Lesson, usize),
        run: &Run,
        begin: PartStart,
        known: PartPoints,
    ) -> PartPoints {
        let part = &lesson.parts[index];
        let Task::Exercise(exercise) = &part.task else { return known };
        let (holds, breaks_rule) = with_check_context(run, begin, |context| {
            let breaks_rule = exercise.rules.iter().any(|(_, check)| !check.holds(context));
            (goals_reached(part, context, known.survives), breaks_rule)
        });
        let (goals, conditions) = holds.split_at(exercise.goals.len());
        let is_complete = !holds.contains(&false);
        let is_partial = goals.contains(&true) && !conditions.contains(&false);
        let has_acted =
            run.played_actions_since(&begin.mark, begin.at).is_some_and(|it| !it.is_empty());
        if breaks_rule || !has_acted || !(is_complete || is_partial) {
            return PartPoints { goals: 0, breaks_rule, ..known };
        }
        let unaided = self
            .initially_met
            .entry(index)
            .or_insert_with(|| goals_reached_unaided(part, run, begin));
        let earned =
            |list: &[bool]| list.iter().zip(&*unaided).filter(|it| *it.0 && !*it.1).count();
        let goals =
            if is_complete && 0 < earned(&holds) { part.goal_points() } else { earned(goals) };
        PartPoints { goals, breaks_rule, ..known }
    }
}

impl StudentAttempt {
    /// The points of this attempt, or its solved tasks if its assignment gives none.
    pub(crate) fn score(&self, lesson: &Lesson) -> Points {
        exercise_score(lesson, &self.solved, self.log.has_points.then_some(&self.points))
    }
}

impl LessonState<'_> {
    /// Whether the open part's goals can still earn points.
    pub(crate) fn has_open_goals(self) -> bool {
        let attempt = self.open_attempt().filter(|it| it.log.has_points);
        let open = attempt.zip(self.lessons.active.as_ref()).zip(self.part());
        open.is_some_and(|((attempt, at), part)| {
            attempt.points.of(at.part).goals < part.goal_points()
        })
    }
}

impl LessonHandler<'_> {
    /// Updates the open part's points, and returns the work to hand in for it: None to keep what the hand-in has.
    pub(super) fn record_points(&mut self, work: Option<PartWork>) -> Option<PartWork> {
        let Some((part, points, is_current)) = self.points_with(work.as_ref()) else { return work };
        self.attempt_mut()?.points.parts.insert(part, points);
        work.filter(|_| is_current)
    }

    /// Saves the work if its points have changed.
    pub(super) fn sync_points(&mut self) {
        if !self.attempt_mut().is_some_and(|it| it.log.has_points) {
            return;
        }
        let Some(work) = self.lesson_state().current_work().map(Result::ok) else { return };
        let Some((part, points, _)) = self.points_with(work.as_ref()) else { return };
        if self.attempt_mut().is_some_and(|it| it.points.of(part) != points) {
            self.save_attempt();
        }
    }

    /// Notes that the work has passed its failure test, although it does not solve the task.
    pub(crate) fn record_passed_test(&mut self) {
        self.record_work();
        let Some(part) = self.lessons.active.as_ref().map(|it| it.part) else { return };
        let Some(points) = self.attempt_mut().and_then(|it| it.points.parts.get_mut(&part)) else {
            return;
        };
        points.survives = true;
        self.sync_points();
    }

    /// The open part, its points, and whether they are those of `work`. Restarting a part keeps a better earlier try.
    fn points_with(&mut self, work: Option<&PartWork>) -> Option<(usize, PartPoints, bool)> {
        self.attempt_mut().filter(|it| it.log.has_points)?;
        let answers = self.lesson_state().questions().iter().filter(|it| it.is_right).count();
        let (lesson, at) =
            self.lessons.open_lesson().filter(|it| it.1.phase == PartPhase::Working)?;
        let attempt =
            self.visit.as_mut()?.attempt.as_deref_mut().filter(|it| !it.has_solved(at.part))?;
        let saved = PartPoints { answers, ..attempt.points.of(at.part) };
        let Some(work) = work else { return Some((at.part, saved, false)) };
        let earlier = attempt.hand_in.parts.iter().find(|it| it.part == at.part);
        let continues = !attempt.log.omitted.actions.contains(&at.part)
            && earlier.is_none_or(|it| work.actions.starts_with(&it.actions) && it.at <= work.at);
        let survives = saved.survives && earlier.is_some_and(|it| it.actions == work.actions);
        let (run, known) = (self.cx.run.as_ref()?, PartPoints { survives, ..saved });
        let current = attempt.points.assess((lesson, at.part), run, at.part_start()?, known);
        let is_current = continues || saved.goals <= current.goals;
        Some((at.part, if is_current { current } else { saved }, is_current))
    }
}
