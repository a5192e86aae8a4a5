//! The buttons below a lesson's text. There is always a main button, so that it never moves.

use super::{Button, PanelBuilder, checks};
use crate::lessons::view::{assignment, steps};
use crate::lessons::{ClassMsg, PartPhase};
use slotlab_common::i18n::text;
use slotlab_ui_protocol::msg::{Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;
use crate::formats::{Exercise, Piece, Task};

impl PanelBuilder<'_> {
    pub(super) fn button(&self, id: &str, msg: Message) -> Button {
        Button::new(self.say(id), msg)
    }
    fn step_button(&self, id: &str, step: ClassMsg) -> Button {
        self.button(id, Message::Class(step))
    }
    /// The button after an assigned exercise, which opens the next exercise of the assignment or the hand-in.
    fn hand_in(&self, is_main: bool) -> Button {
        // Skipping only leads forward, or a student with two unsolved exercises would never reach the hand-in.
        let next = self.session.next_assigned().map(|(nth, _)| nth);
        assignment::next(self.session, is_main)
            .filter(|_| is_main || self.session.assigned_position() < next)
            .unwrap_or_else(|| self.step_button("hand-in", ClassMsg::HandIn))
    }
    fn is_last(&self) -> bool {
        self.at.part + 1 == self.lesson.parts.len() && !self.is_in_course()
    }
    fn has_seen_hand_in(&self) -> bool {
        self.session.open_attempt().is_some_and(|given| given.was_at_end) && !self.is_in_course()
    }

    fn next(&self) -> Button {
        if let Some(next) = steps::next(self.session) {
            return next;
        }
        match self.lesson.parts.get(self.at.part + 1) {
            Some(part) => Button::new(
                text(self.lang, "lesson-next", &[("title", part.title.as_str().into())]),
                Message::Class(ClassMsg::Next),
            ),
            None if self.session.open_attempt().is_some() => self.hand_in(true),
            None => self.step_button("lesson-over", ClassMsg::Next),
        }
    }

    pub(super) fn back(&self) -> Option<Button> {
        Some(self.button("lesson-previous", steps::back(self.session)?))
    }

    /// The main button, and the others.
    pub(super) fn buttons(&self) -> (Button, Vec<Button>) {
        match (self.at.stage, &self.part.task) {
            (PartPhase::Ask { guess }, _) => {
                let id = if guess.is_some() { "lesson-run" } else { "lesson-just-watch" };
                let mut main = self.step_button(id, ClassMsg::Lock);
                if let Some(action) =
                    guess.and(self.session.class.part_view()).and_then(|it| it.action.as_deref())
                {
                    main.label = action.to_owned();
                }
                (main, Vec::from_iter(self.has_seen_hand_in().then(|| self.hand_in(false))))
            }
            (PartPhase::Watch(_), _) => {
                (self.step_button("lesson-to-end", ClassMsg::End), Vec::new())
            }
            (PartPhase::Work, Task::Exercise(exercise)) => self.during_exercise(exercise),
            _ if self.asks_why() => self.during_follow_up(),
            _ => self.after_task(),
        }
    }

    fn during_exercise(&self, exercise: &Exercise) -> (Button, Vec<Button>) {
        let again = self.step_button("lesson-part-again", ClassMsg::Part(self.at.part));
        let leave =
            if self.has_seen_hand_in() || self.session.open_attempt().is_some() && self.is_last() {
                self.hand_in(false)
            } else if self.session.lesson_state().has_result() {
                Button { label: self.say("pace-next"), ..self.next() }
            } else {
                self.step_button("lesson-skip", ClassMsg::Next)
            };
        let hint = self.hints(exercise).iter().position(|hint| hint.is_next).map(|index| {
            let id = match index {
                _ if exercise.hints_before_solution() <= index => "lesson-show-solution",
                0 => "lesson-show-hint",
                _ => "lesson-show-steps",
            };
            self.step_button(id, ClassMsg::Hint)
        });
        let mut all = exercise.goals.iter().chain(&exercise.rules);
        let has_failed =
            self.session.with_seen(|seen| all.any(|(_, it)| checks::needs_restart(it, seen)));
        // A mistake has its own button, which undoes only that.
        if has_failed == Some(true) && !self.session.lesson_state().has_mistake()
            || self.at.error.is_some()
        {
            return (again, hint.into_iter().chain([leave]).collect());
        }
        // Restarting gives no tries back.
        let state = self.session.lesson_state();
        let has_missed = state.questions().iter().any(|it| !it.is_open() && !it.is_right);
        if has_missed && !state.has_open_goals() {
            return (leave, Vec::from_iter(hint));
        }
        let is_named = |it: &Piece| matches!(it, Piece::Text(text) if text.contains(&again.label));
        let may_help = 0 < self.at.hints
            || self.part.before.iter().any(is_named)
            || self.session.checks().is_some_and(|(_, rules)| rules.contains(&false));
        match hint {
            Some(hint) => (hint, may_help.then_some(again).into_iter().chain([leave]).collect()),
            None => (leave, vec![again]),
        }
    }

    fn during_follow_up(&self) -> (Button, Vec<Button>) {
        if !self.session.class.shows_follow_up() {
            let skip = self.step_button("lesson-skip", ClassMsg::Next);
            return (self.step_button("lesson-question", ClassMsg::ToWhy), vec![skip]);
        }
        let main = match self.session.class.screen.selected_answer {
            Some(answer) => self.step_button("lesson-check-answer", ClassMsg::Why(answer)),
            None => Button { label: self.say("lesson-choose"), ..Button::default() },
        };
        (main, Vec::new())
    }

    fn after_task(&self) -> (Button, Vec<Button>) {
        if self.is_in_course() {
            return (self.next(), Vec::new());
        }
        let has_returned = self.at.stage == PartPhase::Solved && !self.is_last();
        // A student finds skipped exercises in the hand-in.
        match self.skipped().filter(|_| self.is_at_end() && self.session.open_attempt().is_none()) {
            Some(part) => {
                (self.step_button("lesson-to-skipped", ClassMsg::Part(part)), vec![self.next()])
            }
            None if has_returned && self.has_seen_hand_in() => {
                (self.hand_in(true), vec![self.next()])
            }
            None if has_returned && self.is_at_end() => (
                self.button(
                    "lesson-over",
                    Message::Page(PageMessage::Dialog(Some(Dialog::Lessons))),
                ),
                Vec::new(),
            ),
            None => (self.next(), Vec::new()),
        }
    }
}
