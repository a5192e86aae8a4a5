//! Decides when a task is solved, and tracks its score and the learner's mistakes.
//!
//! A task without a score stays solved. A scored one can be changed further, and its lowest score counts.

use super::handler::LessonHandler;
use super::query::LessonState;
use super::{PartPhase, gradable};
use crate::controls::nodes::cluster::{self, Blocker};
use crate::formats::{HandIn, Part, PartWork};
use crate::simulation::run::operations::sample::open_transfers;
use serde::{Deserialize, Serialize};
use slotlab_engine::script::fingerprint;
use slotlab_engine::timeline::BranchId;
use slotlab_ui_protocol::effect::Effect;

/// The score and the work at a moment when a task's checks hold.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Solution {
    pub(super) score: Option<u64>,
    /// The actions that lead to the solution. `None` if they are not needed, or exceed the limits of a replay.
    pub(super) work: Option<PartWork>,
}

/// The try in which a scored task is solved.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct SolvedTry {
    score: u64,
    /// The branch and its number of actions when the task became solved.
    actions: (BranchId, usize),
}

impl<'a> LessonState<'a> {
    pub(crate) fn part(self) -> Option<&'a Part> {
        let (lesson, at) = self.lessons.open_lesson()?;
        lesson.parts.get(at.part)
    }

    pub(crate) fn is_scored(self) -> bool {
        self.part().is_some_and(|part| part.score.is_some())
    }

    /// The score at the cursor; None if the task has none or it is unknown.
    pub(crate) fn live_score(self) -> Option<u64> {
        let score = self.part()?.score.as_ref()?;
        self.with_check_context(|context| score.of(context))?
    }

    /// The score of this try, if it solves the task.
    pub(crate) fn solved_score(self) -> Option<u64> {
        let at = self.lessons.active.as_ref().filter(|at| at.phase == PartPhase::Solved)?;
        Some(at.solved_try?.score)
    }

    /// The lowest score of the open part, in this visit or in the hand-in.
    pub(crate) fn best_score(self) -> Option<u64> {
        let at = self.lessons.active.as_ref()?;
        match self.open_attempt() {
            Some(attempt) => attempt.scores.get(&at.part).copied(),
            None => at.best.get(&at.part)?.score,
        }
    }

    /// Whether the open task has a score or a saved result, from this try or an earlier one.
    pub(crate) fn has_result(self) -> bool {
        self.best_score().is_some()
            || self.lessons.active.as_ref().is_some_and(|at| at.result.is_some())
    }

    /// An anonymous hand-in that replays to the best score. Individual values cannot be drawn again without a name.
    pub(crate) fn best_solution(self) -> Option<HandIn> {
        let (lesson, at) = self.lessons.open_lesson().filter(|it| it.1.values.is_none())?;
        self.best_score()?;
        let work = match self.open_attempt() {
            Some(attempt) => attempt.hand_in.parts.iter().find(|it| it.part == at.part)?,
            None => at.best.get(&at.part)?.work.as_ref()?,
        };
        Some(HandIn {
            name: "-".into(),
            exercise: crate::formats::course::LessonRef::decode(&lesson.digest).lesson.to_owned(),
            seed: self.run.as_ref()?.world().seed().0,
            parts: vec![work.clone()],
            ..HandIn::default()
        })
    }

    /// The indexes of the `mistake` lines that are shown. A design that has not been tested may be unfinished.
    pub(crate) fn mistake_indexes(self) -> Vec<usize> {
        match &self.lessons.active {
            Some(at) if self.has_failures() => at.test_mistakes.clone(),
            _ => self.mistakes_at_cursor(),
        }
    }

    pub(super) fn has_failures(self) -> bool {
        self.part().is_some_and(|part| part.failures.is_some())
    }

    fn mistakes_at_cursor(self) -> Vec<usize> {
        let is_open =
            self.is_scored() || self.lessons.active.iter().any(|at| at.phase == PartPhase::Working);
        // In an incident they would name the cause.
        let may_tell =
            || !self.lessons.hides_cause() || self.questions().iter().all(|it| it.is_right);
        let Some(part) = self.part().filter(|it| is_open && !it.mistakes.is_empty() && may_tell())
        else {
            return Vec::new();
        };
        let indexes = 0..part.mistakes.len();
        self.with_check_context(|context| {
            indexes.filter(|it| part.mistakes[*it].check.holds(context)).collect()
        })
        .unwrap_or_default()
    }

    /// The texts of the mistakes that are shown, with their expressions in braces still unevaluated.
    pub(crate) fn mistakes(self) -> Vec<&'a str> {
        let text = |index: usize| Some(self.part()?.mistakes.get(index)?.text.as_str());
        self.mistake_indexes().into_iter().filter_map(text).collect()
    }

    /// Whether the first of those lines only says how to go on, and no rule is broken.
    pub(crate) fn shows_progress(self) -> bool {
        let first = self.mistake_indexes().first().and_then(|it| self.part()?.mistakes.get(*it));
        first.is_some_and(|it| it.is_progress)
            && self.checks().is_some_and(|it| !it.1.contains(&false))
    }

    /// Whether an unsolved task has a broken rule or a mistake, or the learner has taken it over its budget.
    pub(crate) fn has_mistake(self) -> bool {
        let Some(at) = self.lessons.active.as_ref().filter(|at| at.phase == PartPhase::Working)
        else {
            return false;
        };
        // Exploring after a solution is no mistake, but a design that fails its test has one.
        if at.result.is_some() && at.test_mistakes.is_empty() {
            return false;
        }
        !self.mistake_indexes().is_empty()
            || self.checks().is_some_and(|(_, rules)| rules.contains(&false))
            || !at.starts_over_budget && self.is_over_budget()
    }

    pub(super) fn is_over_budget(self) -> bool {
        let score = self.part().and_then(|it| it.score.as_ref());
        score.zip(self.live_score()).is_some_and(|(score, value)| !score.allows(value))
    }

    /// Whether the task is solved at the cursor, apart from its failures.
    fn is_task_met(self) -> bool {
        let Some((part, (goals, rules))) = self.part().zip(self.checks()) else { return false };
        goals.iter().chain(&rules).all(|holds| *holds)
            && self.questions().iter().all(|it| it.is_right)
            && self
                .with_check_context(|context| part.conditions().all(|it| it.holds(context, true)))
                == Some(true)
    }

    /// Whether a migration of several slots has finished one and not yet begun the next. That temporary layout does not
    /// count as a solution.
    pub(super) fn is_between_slots(self) -> bool {
        self.run.as_ref().is_some_and(|run| {
            cluster::blocker(run, self.is_moving_range) == Some(Blocker::Moving)
                && open_transfers(run.world()).is_empty()
        })
    }

    /// The solution at the cursor. If the task has failures, it counts once they pass from this moment.
    pub(crate) fn candidate(self) -> Option<Solution> {
        let (run, at) = (self.run.as_ref()?, self.lessons.active.as_ref()?);
        if !self.is_task_met() || self.is_between_slots() {
            return None;
        }
        let score = self.live_score();
        let is_needed = match score {
            Some(score) => self.best_score().is_none_or(|best| score < best),
            None => self.open_attempt().is_some_and(|attempt| !attempt.has_solved(at.part)),
        };
        let work = match is_needed.then(|| gradable::recorded_work(run, at)) {
            Some(Ok(work)) => {
                Some(PartWork { fingerprint: Some(fingerprint(run.world(), &[])), ..work })
            }
            Some(Err(_)) if self.open_attempt().is_some() => return None,
            Some(Err(_)) | None => None,
        };
        Some(Solution { score, work })
    }

    fn action_count(self) -> Option<(BranchId, usize)> {
        let timeline = self.run.as_ref()?.timeline();
        Some((timeline.current_branch(), timeline.actions().len()))
    }

    /// Whether the learner has acted or undone something since the task became solved.
    fn has_changed_solution(self) -> bool {
        let solved = self.lessons.active.as_ref().and_then(|at| at.solved_try);
        solved.is_some_and(|it| Some(it.actions) != self.action_count())
    }
}

impl LessonHandler<'_> {
    /// Records the mistakes and the solution at the cursor.
    pub(super) fn evaluate(&mut self) {
        for index in self.lesson_state().mistake_indexes() {
            if let Some(at) =
                self.lessons.active.as_mut().filter(|at| !at.mistakes.contains(&index))
            {
                at.mistakes.push(index);
            }
        }
        let state = self.lesson_state();
        // A task with failures is decided by its test alone, and watching a test result must not undo the verdict.
        if state.has_failures() {
            return;
        }
        match state.candidate() {
            Some(solution) => self.accept(solution),
            None if state.has_changed_solution() => self.reopen(),
            None => self.sync_points(),
        }
    }

    /// Marks the open task as solved, and keeps the solution if it is the best.
    pub(crate) fn accept(&mut self, solution: Solution) {
        let state = self.lesson_state();
        let is_best =
            solution.score.is_some_and(|score| state.best_score().is_none_or(|best| score < best));
        // Waiting does not make a try worse.
        let earlier = state.solved_score().filter(|_| !state.has_changed_solution());
        let score = solution.score.into_iter().chain(earlier).min();
        let actions = state.action_count();
        let Some(at) = &mut self.lessons.active else { return };
        let is_new = std::mem::replace(&mut at.phase, PartPhase::Solved) != PartPhase::Solved;
        let actions = at.solved_try.filter(|_| !is_new).map(|it| it.actions).or(actions);
        at.solved_try = score.zip(actions).map(|(score, actions)| SolvedTry { score, actions });
        let (part, hints) = (at.part, at.hints);
        match self.visit.as_mut().and_then(|visit| visit.attempt.as_mut()) {
            Some(attempt) if is_best || !attempt.has_solved(part) => {
                attempt.solve(part, hints, solution.work, solution.score)
            }
            None if is_best => _ = at.best.insert(part, solution),
            _ => {}
        }
        if is_new {
            self.cx.effects.push(Effect::ScrollToTop("checks"));
            self.note_progress(part + 1);
        }
        if is_new || is_best {
            self.freeze_result();
            self.save_attempt();
        }
    }

    /// Shows the mistakes of the design at the cursor, which has failed its test.
    pub(crate) fn reject(&mut self) {
        self.reopen();
        let mistakes = self.lesson_state().mistakes_at_cursor();
        self.lessons.active.iter_mut().for_each(|at| at.test_mistakes.clone_from(&mistakes));
        self.evaluate();
    }

    /// Withdraws the last verdict. The best solution is kept.
    pub(crate) fn reopen(&mut self) {
        self.lessons.active.iter_mut().for_each(|at| at.test_mistakes.clear());
        if let Some(at) = self.lessons.active.as_mut().filter(|at| at.phase == PartPhase::Solved) {
            (at.phase, at.solved_try) = (PartPhase::Working, None);
        }
    }
}
