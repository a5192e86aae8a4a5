//! Saving and resuming an exercise through its hand-in alone, for a page that stores it: a SCORM package, an article.
//!
//! A hand-in holds no results, so it is graded to find the solved parts. The student goes on in the furthest part that
//! has work, or after the last prediction.

use super::{ClassMsg, Given};
use crate::app::Session;
use crate::app::classroom::grading::Grading;
use crate::seam::msg::Msg;
use crate::teach::hand_in::Trouble;
use crate::teach::{HandIn, Lesson};
use crate::timeline::LaneId;

/// Grading does not pause for frames here, so the size of its pieces only bounds the overshoot of its limit.
const GRADING_EVENTS: u64 = 5_000;

/// Changes with each step of the student's, and not when time merely passes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct WorkRevision {
    attempt: (String, String),
    part: usize,
    hints: usize,
    guesses: usize,
    solved: usize,
    actions: (LaneId, usize),
}

/// The parts that a hand-in solves.
pub(crate) fn solved_parts(exercise: &Lesson, hand: &HandIn) -> Result<Vec<usize>, Trouble> {
    let grade = Grading::new(exercise, hand.clone()).finish(GRADING_EVENTS)?;
    Ok(grade.tasks.iter().filter(|task| task.is_solved()).map(|task| task.part).collect())
}

impl Session {
    /// The revision of the work on the open exercise, if there is one.
    pub(crate) fn work_revision(&self) -> Option<WorkRevision> {
        let (given, at) = (self.given()?, self.class.at.as_ref()?);
        let timeline = self.run.as_ref()?.timeline();
        Some(WorkRevision {
            attempt: (given.hand.name.clone(), given.hand.exercise.clone()),
            part: at.part,
            hints: at.hints,
            guesses: given.hand.guesses.len(),
            solved: given.solved.len(),
            actions: (timeline.current_lane(), timeline.actions().len()),
        })
    }

    /// Adds the unfinished work in the open part to the hand-in.
    pub(crate) fn update_hand_in(&mut self) {
        self.note_work(false);
    }

    /// Begins the offered `exercise` where the hand-in in `text` stopped. An error leaves the session unchanged.
    pub(crate) fn resume_hand_in(&mut self, exercise: &Lesson, text: &str) -> Result<(), Trouble> {
        let hand = HandIn::read(text)?;
        let solved = solved_parts(exercise, &hand)?;
        let worked = hand.works.iter().map(|work| work.part);
        let predicted = hand.guesses.iter().map(|(part, _)| part.saturating_add(1));
        let part = worked.chain(predicted).max().unwrap_or(0).min(exercise.parts.len() - 1);
        let work = hand.works.iter().find(|work| work.part == part).cloned();

        self.update(Msg::Class(ClassMsg::Accept(hand.name.clone())));
        let begun = self.given().cloned().ok_or(Trouble::Impossible)?;
        let micros = hand.seconds.saturating_mul(1_000_000).min(u64::MAX / 2);
        let given = Given { hand, part, solved, micros, ..begun };
        self.attend_as(&exercise.id, Some(given), None);
        if let Some(work) = work {
            self.resume_part(&work);
        }
        self.look_at_class();
        Ok(())
    }
}
