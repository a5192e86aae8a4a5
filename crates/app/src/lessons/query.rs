//! Read-only queries about the open lesson: its checks, its parts and the student's attempt.

use crate::formats::Task;
use crate::labs::storage::Storage;
use crate::lessons::{
    LessonVisit, Lessons, PartPhase, StudentAttempt, ValuesAt, with_check_context,
};
use crate::simulation::run::Run;
use slotlab_what_if::checks::CheckContext;

/// Read-only access to the lesson state and the run.
#[derive(Clone, Copy)]
pub(crate) struct LessonState<'a> {
    pub(crate) lessons: &'a Lessons,
    /// Present if the open lab belongs to a lesson.
    pub(crate) visit: Option<&'a LessonVisit>,
    pub(crate) run: &'a Option<Run>,
    pub(crate) storage: &'a Storage,
    /// Whether the commands that move a range of slots have not all been sent.
    pub(crate) is_moving_range: bool,
}

impl<'a> LessonState<'a> {
    /// The student's attempt, if the open lesson is an exercise that was handed out.
    pub(crate) fn open_attempt(self) -> Option<&'a StudentAttempt> {
        self.visit?.attempt.as_deref()
    }

    /// Whether a prediction's pre-simulated run is being played, during which nothing may reveal its outcome.
    pub(crate) fn is_watching_prediction(self) -> bool {
        self.lessons.active.as_ref().is_some_and(|at| matches!(at.phase, PartPhase::Watching(_)))
    }

    /// Calls `inspect` with the run at the cursor, as this part's checks see it.
    pub(crate) fn with_check_context<T>(
        self,
        inspect: impl FnOnce(&CheckContext<'_>) -> T,
    ) -> Option<T> {
        let (run, at) = (self.run.as_ref()?, self.lessons.active.as_ref()?);
        Some(with_check_context(run, at.part_start()?, inspect))
    }

    /// Like `with_check_context`, but for the moment `when`, wherever the cursor is.
    pub(crate) fn with_check_context_at<T>(
        self,
        when: ValuesAt,
        inspect: impl FnOnce(&CheckContext<'_>) -> T,
    ) -> Option<T> {
        let prediction = match when {
            ValuesAt::Now => return self.with_check_context(inspect),
            ValuesAt::PartStart => {
                return self.with_check_context(|context| {
                    inspect(&CheckContext { now: context.since, log: &[], ..*context })
                });
            }
            ValuesAt::End(prediction) => prediction,
        };
        let run = self.run.as_ref()?;
        let (log, service_history) = (
            run.timeline().log_of(prediction.branch),
            run.timeline().availability_of(prediction.branch),
        );
        let end = log.partition_point(|entry| entry.at <= prediction.end);
        self.with_check_context(|context| {
            let begin = (run.log().len() - context.log.len()).min(end);
            let log = &log[begin..end];
            let world = &context.world.with_history(run.timeline().history_of(prediction.branch));
            inspect(&CheckContext { world, log, service_history, now: prediction.end, ..*context })
        })
    }

    /// Evaluates the part's goals (which must become true) and rules (which must stay true) at the cursor.
    pub(crate) fn checks(self) -> Option<(Vec<bool>, Vec<bool>)> {
        let (lesson, at) = self.lessons.open_lesson()?;
        let Task::Exercise(exercise) = &lesson.parts.get(at.part)?.task else { return None };
        self.with_check_context(|context| {
            let evaluate_all = |list: &[(String, slotlab_what_if::checks::Expression)]| {
                list.iter().map(|(_, check)| check.holds(context)).collect()
            };
            (evaluate_all(&exercise.goals), evaluate_all(&exercise.rules))
        })
    }

    /// Whether a goal or rule has exceeded its time limit. `None` if the open part is not an exercise.
    pub(super) fn took_too_long(self) -> Option<bool> {
        let (lesson, at) = self.lessons.open_lesson()?;
        let Task::Exercise(exercise) = &lesson.parts.get(at.part)?.task else { return None };
        let mut checks = exercise.goals.iter().chain(&exercise.rules);
        self.with_check_context(|context| {
            checks.any(|(_, check)| matches!(check.failing_comparison(context), Some((.., true))))
        })
    }

    /// The number of parts passed. A student who has reached the hand-in has passed all of them.
    pub(crate) fn parts_passed(self) -> usize {
        let Some((lesson, at)) = self.lessons.open_lesson() else { return 0 };
        match self.open_attempt() {
            Some(attempt) if attempt.was_at_end => lesson.parts.len(),
            _ if at.presented.is_some() => at.part,
            _ => at.parts_passed.max(at.part),
        }
    }

    /// In a replay without a viewer, the index of the part that follows a running prediction. No action can come after
    /// the prediction there, so that part starts from its end.
    pub(crate) fn part_after_prediction(self) -> Option<usize> {
        let at = self.lessons.active.as_ref().filter(|_| self.lessons.is_headless)?;
        matches!(at.phase, PartPhase::Watching(_)).then_some(at.part + 1)
    }
}
