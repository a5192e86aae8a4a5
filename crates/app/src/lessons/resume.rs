//! Detects when a page that stores the hand-in, such as a SCORM package or an article, has to save it again.

pub(crate) mod state;

use crate::formats::omitted::AnswerVerdict;
use crate::formats::points::PartPoints;
use crate::lessons::handler::LessonHandler;
use crate::lessons::query::LessonState;
use slotlab_engine::timeline::BranchId;

/// The length in bytes from which an answer may be replaced by its verdict. A shorter one takes no more room than that.
const LONG_ANSWER: usize = 16;

/// A summary of the student's work that changes with each of their steps, but not when time merely passes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct WorkRevision {
    attempt: (String, String),
    part: usize,
    hints: usize,
    guesses: usize,
    answers: usize,
    /// The answers in all exercises of the assignment, to which handing in may add.
    assigned_answers: usize,
    solved: usize,
    points: PartPoints,
    was_at_end: bool,
    best_score: Option<u64>,
    actions: (BranchId, usize),
}

impl LessonState<'_> {
    /// The revision of the work on the open exercise, if there is one.
    pub(crate) fn work_revision(self) -> Option<WorkRevision> {
        let (attempt, at) = (self.open_attempt()?, self.lessons.active.as_ref()?);
        let timeline = self.run.as_ref()?.timeline();
        let assigned = self.lessons.assignment.iter().flat_map(|it| &it.exercises);
        Some(WorkRevision {
            attempt: (attempt.hand_in.name.clone(), attempt.hand_in.exercise.clone()),
            part: at.part,
            hints: at.hints,
            guesses: attempt.hand_in.guesses.len(),
            answers: attempt.log.answers.len(),
            assigned_answers: assigned
                .flat_map(|it| &it.attempt)
                .map(|it| it.log.answers.len())
                .sum(),
            solved: attempt.solved.len(),
            points: attempt.points.of(at.part),
            was_at_end: attempt.was_at_end,
            best_score: self.best_score(),
            actions: (timeline.current_branch(), timeline.actions().len()),
        })
    }

    /// Which long answers and last tries in the open part are right. That is unknown once the part is left.
    pub(super) fn verdicts(self, part: usize) -> Vec<AnswerVerdict> {
        let mut verdicts = Vec::new();
        for (index, question) in self.questions().iter().enumerate() {
            let is_last_try = question.tries_left == Some(0);
            let answer = question.answer.filter(|it| is_last_try || LONG_ANSWER <= it.len());
            verdicts
                .extend(answer.map(|it| AnswerVerdict::new(part, index, it, question.is_right)));
        }
        verdicts
    }
}

impl LessonHandler<'_> {
    /// Notes the open part's [verdicts](LessonState::verdicts) in the attempt.
    pub(crate) fn record_verdicts(&mut self) {
        let Some(at) = &self.lessons.active else { return };
        let verdicts = self.lesson_state().verdicts(at.part);
        let Some(attempt) = self.attempt_mut() else { return };
        attempt.add_verdicts(verdicts);
    }
}
