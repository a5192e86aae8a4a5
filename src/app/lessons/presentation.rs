//! A lesson on the wall, in front of a class: hands are counted at each question, and what happened, how it came
//! about and the answers stay hidden until whoever leads shows them.
//!
//! Invariants: what a class did is no progress of the learner whose page it is; hands that were counted stay, also
//! for whoever goes back. Absent: what the next press shows (`view::class::present`).

use super::{Class, ClassMsg, PartPhase};
use crate::app::Session;
use crate::app::effects::Wish;
use crate::seam::msg::Msg;
use crate::teach::{LessonLine, OWN, Task};
use crate::words::Time;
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
const MOST_HANDS: u32 = 999;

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
    fn presented_mut(&mut self) -> Option<&mut Presented> {
        self.at.as_mut()?.presented.as_mut()
    }
}

impl Session {
    /// Puts a lesson on the wall, from its beginning.
    pub(crate) fn present(&mut self, id: &str) {
        if let Some(own) = self.desk.exercise.as_ref().filter(|own| own.id == OWN && id == OWN) {
            self.class.own = Some(own.clone());
        }
        self.attend_as(id, None, Some(0));
    }
    /// Another part is on the wall, and is there after a reload too.
    pub(crate) fn note_presented(&mut self, part: usize) {
        let Some(presented) = self.class.presented_mut() else { return };
        *presented =
            Presented { hands: std::mem::take(&mut presented.hands), ..Presented::default() };
        let lab = self.shelf.open().lab;
        if let Some(visit) = self.shelf.get_mut(lab).and_then(|own| own.lesson.as_mut()) {
            visit.presents = Some(part);
        }
    }
    pub(crate) fn count_hands(&mut self, choice: usize, hands: u32) {
        if let Some(at) =
            self.class.at.as_ref().filter(|at| matches!(at.stage, PartPhase::Ask { .. }))
        {
            self.note_hands(vec![((at.part, choice), hands.min(MOST_HANDS))]);
        }
    }
    /// These were counted, and are there after a reload too.
    pub(crate) fn note_hands(&mut self, counted: Vec<((usize, usize), u32)>) {
        let Some(presented) = self.class.presented_mut() else { return };
        presented.hands.extend(counted);
        let hands = presented.hands.clone().into_iter().collect();
        let lab = self.shelf.open().lab;
        if let Some(visit) = self.shelf.get_mut(lab).and_then(|own| own.lesson.as_mut()) {
            visit.hands = hands;
        }
    }
    /// Shows so much of what happened, at the moment that it speaks of.
    pub(crate) fn reveal(&mut self, shown: usize, at: Time, place: &'static str) {
        let Some(presented) = self.class.presented_mut() else { return };
        (presented.shown, presented.asked) = (shown, false);
        self.take(Msg::Seek(at));
        self.wish(Wish::See(place));
    }
    /// Puts the question about the cause to the class, also once more.
    pub(crate) fn ask_class(&mut self) {
        if let Some(at) = &mut self.class.at
            && let Some(presented) = &mut at.presented
        {
            (presented.asked, at.why) = (true, None);
        }
    }
    /// Does the next line of an exercise's answer.
    pub(crate) fn do_answer(&mut self) {
        let Some(line) = self.next_of_answer().cloned() else { return };
        self.class.presented_mut().iter_mut().for_each(|own| own.lines += 1);
        self.learn(ClassMsg::Do(line));
        self.wish(Wish::See("checks"));
    }
    /// The line of the answer that nobody did yet.
    pub fn next_of_answer(&self) -> Option<&LessonLine> {
        let (lesson, at) = self.class.lesson()?;
        match &lesson.parts.get(at.part)?.task {
            Task::Exercise(exercise) => exercise.solution.get(at.presented.as_ref()?.lines),
            _ => None,
        }
    }
}
