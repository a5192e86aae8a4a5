//! Grades work outside a gradebook: a shared challenge solution, and saved work that a student continues.

use super::grading::Grading;
use crate::formats::hand_in::HandInError;
use crate::formats::{AnswerLog, ExerciseAttempt, HandIn, Lesson};
use crate::lessons::StudentAttempt;
use slotlab_common::primitives::order::Gather;

/// The replay that verifies the score of a shared solution.
#[derive(Debug)]
pub(crate) struct ScoreReplay(Box<Grading>);

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ReplayedSolution {
    /// The score; `None` if the solution does not solve the task.
    pub(crate) score: Option<u64>,
    /// A link for watching the run.
    pub(crate) link: String,
}

impl ScoreReplay {
    pub(crate) fn new(lesson: &Lesson, hand_in: HandIn) -> ScoreReplay {
        let hand_in = HandIn { seed: lesson.seed.unwrap_or(hand_in.seed), ..hand_in };
        ScoreReplay(Box::new(Grading::of(
            lesson,
            ExerciseAttempt::new(hand_in, AnswerLog::default()),
        )))
    }

    /// Replays about `events` events. Returns the result of the first task once grading is complete.
    pub(crate) fn advance(&mut self, events: u64) -> Option<Result<ReplayedSolution, HandInError>> {
        Some(self.0.advance(events)?.and_then(|grade| {
            let task = grade.tasks.into_iter().next().filter(|it| !it.link.is_empty());
            let task = task.ok_or(HandInError::Invalid)?;
            let score = self.0.take_details().scores.into_iter().find(|it| it.0 == task.part);
            Ok(ReplayedSolution { score: score.map(|it| it.1), link: task.link })
        }))
    }
}

/// An attempt with the results that a replay of its work gives.
pub(crate) fn regraded(
    exercise: &Lesson,
    saved: StudentAttempt,
) -> Result<StudentAttempt, HandInError> {
    /// Nothing waits for a frame here, so this only bounds the overshoot of the event limit.
    const EVENTS: u64 = 5_000;
    let (grade, details) = Grading::of(exercise, saved.attempt()).finish(EVENTS)?;
    let points = if saved.log.has_points { details.points } else { Default::default() };
    let scores = details.scores.into_iter().gather();
    Ok(StudentAttempt { solved: grade.solved(), scores, points, ..saved })
}
