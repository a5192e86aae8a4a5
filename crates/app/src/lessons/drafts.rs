//! Checks the answers that a student has typed or selected without pressing Check.
//!
//! The result is computed apart from the attempt, so that a page which stores the work can have it ready for the moment
//! when the student leaves.

use super::query::LessonState;
use super::scoring::Solution;
use super::{LessonVisit, PartPhase, StudentAttempt};
use crate::formats::omitted::AnswerVerdict;
use crate::formats::{AnswerValue, RecordedAnswer};

/// What pressing Check for each draft of a part would add to the attempt.
#[derive(Clone, Debug)]
pub(crate) struct CheckedDrafts {
    part: usize,
    hints: usize,
    answers: Vec<RecordedAnswer>,
    /// The questions whose drafts cannot be read. They use no try, and stay.
    unreadable: Vec<usize>,
    verdicts: Vec<AnswerVerdict>,
    /// How many of the part's questions are then answered correctly.
    right_count: usize,
    solution: Option<Solution>,
}

impl StudentAttempt {
    /// The unsolved parts that have a draft.
    pub(crate) fn parts_with_drafts(&self, steps: std::ops::Range<usize>) -> Vec<usize> {
        let has_draft = |part: &usize| {
            self.drafts
                .iter()
                .any(|((draft_part, _), draft)| draft_part == part && !draft.trim().is_empty())
        };
        steps.filter(|part| has_draft(part) && !self.has_solved(*part)).collect()
    }

    pub(crate) fn add_checked(&mut self, checked: CheckedDrafts) {
        let CheckedDrafts { part, hints, answers, unreadable, verdicts, right_count, solution } =
            checked;
        answers.into_iter().for_each(|answer| self.log.record(answer));
        self.add_verdicts(verdicts);
        for ((draft_part, question), draft) in &mut self.drafts {
            if *draft_part == part && !unreadable.contains(question) {
                draft.clear();
            }
        }
        if self.log.has_points {
            self.points.parts.entry(part).or_default().answers = right_count;
        }
        if let Some(Solution { score, work }) = solution {
            self.solve(part, hints, work, score);
        }
    }
}

impl LessonState<'_> {
    /// Checks the drafts of the open part, without changing anything.
    pub(crate) fn check_drafts(self) -> Option<CheckedDrafts> {
        let at = self.lessons.active.as_ref().filter(|at| at.phase == PartPhase::Working)?;
        let (mut answers, mut unreadable) = (Vec::new(), Vec::new());
        for (index, question) in self.questions().iter().enumerate().filter(|it| it.1.is_open()) {
            let text = super::answers::normalize(question.draft.unwrap_or_default());
            match question.is_new(&text) {
                Some(true) => answers.extend(self.recorded_answer(AnswerValue::Typed(index, text))),
                Some(false) => {}
                None => unreadable.push(index),
            }
        }
        let mut updated = self.open_attempt()?.clone();
        answers.iter().for_each(|answer| updated.log.record(answer.clone()));
        let visit = LessonVisit { attempt: Some(Box::new(updated)), ..LessonVisit::default() };
        let after = LessonState { visit: Some(&visit), ..self };
        let has_passed = !self.has_failures() || self.open_attempt()?.points.of(at.part).survives;
        Some(CheckedDrafts {
            part: at.part,
            hints: at.hints,
            answers,
            unreadable,
            verdicts: after.verdicts(at.part),
            right_count: after.questions().iter().filter(|it| it.is_right).count(),
            solution: after.candidate().filter(|_| has_passed),
        })
    }
}
