//! The buttons below a lesson's text. There is always a main button, so that it never moves.

use super::{Button, PanelBuilder, checks};
use crate::formats::{ContentBlock, Exercise, Task};
use crate::lessons::PartPhase;
use crate::lessons::view::{assignment, steps};
use slotlab_common::i18n::text;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;

impl PanelBuilder<'_> {
    pub(super) fn button(&self, id: &str, msg: Message) -> Button {
        Button::new(self.translate(id), msg)
    }
    fn step_button(&self, id: &str, message: LessonsMessage) -> Button {
        self.button(id, Message::Lessons(message))
    }
    /// The button after an assigned exercise, which opens the next exercise of the assignment or the hand-in.
    fn hand_in(&self, is_main: bool) -> Button {
        // Skipping only leads forward, or a student with two unsolved exercises would never reach the hand-in.
        let next = self.session.next_assigned().map(|(nth, _)| nth);
        assignment::next(self.session, is_main)
            .filter(|_| is_main || self.session.assigned_position() < next)
            .unwrap_or_else(|| self.step_button("hand-in", LessonsMessage::HandIn))
    }
    fn is_last(&self) -> bool {
        self.active.part + 1 == self.lesson.parts.len() && !self.is_in_course()
    }
    fn has_seen_hand_in(&self) -> bool {
        self.session.open_attempt().is_some_and(|attempt| attempt.was_at_end)
            && !self.is_in_course()
    }

    fn next(&self) -> Button {
        if let Some(next) = steps::next(self.session) {
            return next;
        }
        match self.lesson.parts.get(self.active.part + 1) {
            Some(part) => Button::new(
                text(self.lang, "lesson-next", &[("title", part.title.as_str().into())]),
                Message::Lessons(LessonsMessage::Next),
            ),
            None if self.session.open_attempt().is_some() => self.hand_in(true),
            None => self.step_button("lesson-over", LessonsMessage::Next),
        }
    }

    pub(super) fn back(&self) -> Option<Button> {
        Some(self.button("lesson-previous", steps::back(self.session)?))
    }

    /// The main button, and the others.
    pub(super) fn buttons(&self) -> (Button, Vec<Button>) {
        match (self.active.phase, &self.part.task) {
            (PartPhase::Predicting { guess }, _) => {
                let id = if guess.is_some() { "lesson-run" } else { "lesson-just-watch" };
                let mut main = self.step_button(id, LessonsMessage::ConfirmPrediction);
                if let Some(action) =
                    guess.and(self.session.lessons.part_view()).and_then(|it| it.action.as_deref())
                {
                    main.label = action.to_owned();
                }
                (main, Vec::from_iter(self.has_seen_hand_in().then(|| self.hand_in(false))))
            }
            (PartPhase::Watching(_), _) => {
                (self.step_button("lesson-to-end", LessonsMessage::SkipToEnd), Vec::new())
            }
            (PartPhase::Working, Task::Exercise(exercise)) => self.during_exercise(exercise),
            _ if self.has_open_follow_up() => self.during_follow_up(),
            _ => self.after_task(),
        }
    }

    fn during_exercise(&self, exercise: &Exercise) -> (Button, Vec<Button>) {
        let restart =
            self.step_button("lesson-part-again", LessonsMessage::GoToPart(self.active.part));
        let leave =
            if self.has_seen_hand_in() || self.session.open_attempt().is_some() && self.is_last() {
                self.hand_in(false)
            } else if self.session.lesson_state().has_result() {
                Button { label: self.translate("pace-next"), ..self.next() }
            } else {
                self.step_button("lesson-skip", LessonsMessage::Next)
            };
        let hint = self.hints(exercise).iter().position(|hint| hint.is_next).map(|index| {
            let id = match index {
                _ if exercise.hints_before_solution() <= index => "lesson-show-solution",
                0 => "lesson-show-hint",
                _ => "lesson-show-steps",
            };
            self.step_button(id, LessonsMessage::Hint)
        });
        let mut goals_and_rules = exercise.goals.iter().chain(&exercise.rules);
        let has_failed = self.session.with_check_context(|context| {
            goals_and_rules.any(|(_, it)| checks::needs_restart(it, context))
        });
        // A mistake has its own button, which undoes only that.
        if has_failed == Some(true) && !self.session.lesson_state().has_mistake()
            || self.active.error.is_some()
        {
            return (restart, hint.into_iter().chain([leave]).collect());
        }
        // Restarting gives no tries back.
        let state = self.session.lesson_state();
        let has_missed = state.questions().iter().any(|it| !it.is_open() && !it.is_right);
        if has_missed && !state.has_open_goals() {
            return (leave, Vec::from_iter(hint));
        }
        let mentions_restart = |it: &ContentBlock| matches!(it, ContentBlock::Text(text) if text.contains(&restart.label));
        let may_help = 0 < self.active.hints
            || self.part.above_task.iter().any(mentions_restart)
            || self.session.checks().is_some_and(|(_, rules)| rules.contains(&false));
        match hint {
            Some(hint) => (hint, may_help.then_some(restart).into_iter().chain([leave]).collect()),
            None => (leave, vec![restart]),
        }
    }

    fn during_follow_up(&self) -> (Button, Vec<Button>) {
        if !self.session.lessons.shows_follow_up() {
            let skip = self.step_button("lesson-skip", LessonsMessage::Next);
            return (
                self.step_button("lesson-question", LessonsMessage::ScrollToFollowUp),
                vec![skip],
            );
        }
        let main = match self.session.lessons.screen.selected_answer {
            Some(answer) => {
                self.step_button("lesson-check-answer", LessonsMessage::AnswerFollowUp(answer))
            }
            None => Button { label: self.translate("lesson-choose"), ..Button::default() },
        };
        (main, Vec::new())
    }

    pub(super) fn after_task(&self) -> (Button, Vec<Button>) {
        if self.is_in_course() {
            return (self.next(), Vec::new());
        }
        let has_returned = self.active.phase == PartPhase::Solved && !self.is_last();
        // A student finds skipped exercises in the hand-in.
        match self
            .skipped_part()
            .filter(|_| self.is_at_end() && self.session.open_attempt().is_none())
        {
            Some(part) => (
                self.step_button("lesson-to-skipped", LessonsMessage::GoToPart(part)),
                vec![self.next()],
            ),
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
