//! When a page that stores the hand-in (a SCORM package, an article) has to save it again.

use crate::app::lessons::query::LessonState;
use crate::timeline::BranchId;

/// Changes with each step of the student's, and not when time merely passes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct WorkRevision {
    attempt: (String, String),
    part: usize,
    hints: usize,
    guesses: usize,
    answers: usize,
    solved: usize,
    best_score: Option<u64>,
    actions: (BranchId, usize),
}

impl LessonState<'_> {
    /// The revision of the work on the open exercise, if there is one.
    pub(crate) fn work_revision(self) -> Option<WorkRevision> {
        let (given, at) = (self.given()?, self.class.at.as_ref()?);
        let timeline = self.run.as_ref()?.timeline();
        Some(WorkRevision {
            attempt: (given.hand.name.clone(), given.hand.exercise.clone()),
            part: at.part,
            hints: at.hints,
            guesses: given.hand.guesses.len(),
            answers: given.log.answers.len(),
            solved: given.solved.len(),
            best_score: self.best_score(),
            actions: (timeline.current_branch(), timeline.actions().len()),
        })
    }
}
