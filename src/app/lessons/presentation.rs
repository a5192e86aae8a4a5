//! A lesson on the wall, in front of a class: hands are counted at each question, and what happened, how it came
//! about and the answers stay hidden until whoever leads shows them.
//!
//! Invariants: what a class did is no progress of the learner whose page it is; hands that were counted stay, also
//! for whoever goes back. Absent: what the next press shows (`lessons::view::lesson_panel::presentation`).

use super::{Class, PartPhase};
use crate::app::lessons::handler::LessonHandler;
use crate::app::lessons::query::LessonState;
use crate::teach::{LessonLine, Task};
use std::collections::BTreeMap;

/// What a class has seen so far, and what it thought.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Presented {
    /// Of each choice (part, place): who put up a hand.
    hands: BTreeMap<(usize, usize), u32>,
    /// So much is shown of what happened: which choice it was, how it came about, moment by moment, and what to know
    /// of it.
    pub shown: usize,
    /// Whether the question about the cause was put to the class.
    pub asked: bool,
    /// So many lines of an exercise's answer are done.
    pub lines: usize,
}

/// More hands are no class.
const MAX_HANDS: u32 = 999;

impl Presented {
    /// Who put up a hand for this choice.
    pub fn hands(&self, part: usize, choice: usize) -> u32 {
        self.hands.get(&(part, choice)).copied().unwrap_or(0)
    }
}

impl Class {
    /// What a class is shown, if the lesson is on the wall.
    pub fn presented(&self) -> Option<&Presented> {
        self.at.as_ref()?.presented.as_ref()
    }
    pub(crate) fn presented_mut(&mut self) -> Option<&mut Presented> {
        self.at.as_mut()?.presented.as_mut()
    }
}

impl<'a> LessonState<'a> {
    /// The line of the answer that nobody did yet.
    pub(crate) fn next_of_answer(self) -> Option<&'a LessonLine> {
        let (lesson, at) = self.class.open_lesson()?;
        match &lesson.parts.get(at.part)?.task {
            Task::Exercise(exercise) => exercise.solution.get(at.presented.as_ref()?.lines),
            _ => None,
        }
    }
}

impl LessonHandler<'_> {
    /// Another part is on the wall, and is there after a reload too.
    pub(super) fn note_presented(&mut self, part: usize) {
        let Some(presented) = self.class.presented_mut() else { return };
        *presented =
            Presented { hands: std::mem::take(&mut presented.hands), ..Presented::default() };
        if let Some(visit) = &mut self.visit {
            visit.presents = Some(part);
        }
    }

    pub(crate) fn count_hands(&mut self, choice: usize, hands: u32) {
        if let Some(at) =
            self.class.at.as_ref().filter(|at| matches!(at.stage, PartPhase::Ask { .. }))
        {
            self.note_hands(vec![((at.part, choice), hands.min(MAX_HANDS))]);
        }
    }

    /// These were counted, and are there after a reload too.
    pub(crate) fn note_hands(&mut self, counted: Vec<((usize, usize), u32)>) {
        let Some(presented) = self.class.presented_mut() else { return };
        presented.hands.extend(counted);
        let hands = presented.hands.clone().into_iter().collect();
        if let Some(visit) = &mut self.visit {
            visit.hands = hands;
        }
    }

    /// Opens the follow-up question. A class can be asked it again.
    pub(crate) fn ask_class(&mut self) {
        self.class.screen.is_follow_up_open = true;
        if let Some(at) = &mut self.class.at
            && let Some(presented) = &mut at.presented
        {
            (presented.asked, at.why) = (true, None);
        }
    }
}
