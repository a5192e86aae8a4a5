//! Grading outside a gradebook: a shared solution, and work that a student continues.

use super::grading::Grading;
use crate::teach::hand_in::Trouble;
use crate::teach::{AnswerLog, ExerciseAttempt, HandIn, ParsedLesson};
use crate::words::order::Gather;
use std::collections::BTreeMap;

/// A shared solution that is scored again.
#[derive(Debug)]
pub(crate) struct ScoreReplay(Box<Grading>);

#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ReplayedSolution {
    /// None if it does not solve the task.
    pub(crate) score: Option<u64>,
    /// The run, to watch it.
    pub(crate) link: String,
}

impl ScoreReplay {
    pub(crate) fn new(lesson: &ParsedLesson, hand: HandIn) -> ScoreReplay {
        let hand = HandIn { seed: lesson.seed.unwrap_or(hand.seed), ..hand };
        ScoreReplay(Box::new(Grading::of(lesson, ExerciseAttempt::new(hand, AnswerLog::default()))))
    }

    /// Replays about so many events. The result is that of the first task.
    pub(crate) fn advance(&mut self, events: u64) -> Option<Result<ReplayedSolution, Trouble>> {
        Some(self.0.go_on(events)?.and_then(|grade| {
            let task = grade.tasks.into_iter().next().filter(|it| !it.link.is_empty());
            let task = task.ok_or(Trouble::Impossible)?;
            let score = self.0.take_details().scores.into_iter().find(|it| it.0 == task.part);
            Ok(ReplayedSolution { score: score.map(|it| it.1), link: task.link })
        }))
    }
}

/// The parts that a hand-in solves, and the scores of those that have one.
pub(crate) fn solved_parts(
    exercise: &ParsedLesson,
    attempt: ExerciseAttempt,
) -> Result<(Vec<usize>, BTreeMap<usize, u64>), Trouble> {
    /// Nothing waits for a frame here, so this only bounds the overshoot of the event limit.
    const EVENTS: u64 = 5_000;
    let (grade, details) = Grading::of(exercise, attempt).finish_with_details(EVENTS)?;
    let solved = grade.tasks.iter().filter(|task| task.is_solved()).map(|task| task.part);
    Ok((solved.collect(), details.scores.into_iter().gather()))
}
