//! The card of an incident: its alert while the cause is hidden, and then its debrief.

use super::PanelBuilder;
use crate::formats::Task;
use crate::formats::question::key::{AnswerKind, OR};
use crate::lessons::debrief::Debrief;
use crate::lessons::output::shown;
use crate::lessons::view::incident::{error_percent, link_button, time_of_day};
use crate::lessons::{PartPhase, ValuesAt};
use slotlab_common::i18n::{Arg, text};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::view::lesson_part::{BlockView, LessonPartView, TaskView};
use slotlab_ui_protocol::view::rich::Rich;
use slotlab_what_if::checks::CheckValue;
use slotlab_what_if::checks::application::calls_until;

/// How many of the application's errors the alert shows.
const ERROR_COUNT: usize = 3;

impl PanelBuilder<'_> {
    /// Changes the panel of an ordinary exercise into that of an incident.
    #[inline(never)]
    pub(super) fn incident(&self, view: &mut LessonPartView) {
        if self.session.open_attempt().is_none() {
            // The file's title would tell a returning learner the cause.
            (view.lesson, view.position) = (self.translate("incident-on-call"), String::new());
        }
        match &self.active.debrief {
            Some(debrief) => self.debrief(debrief, view),
            None => self.alert(view),
        }
    }

    fn paragraph(&self, id: &str, args: &[(&str, Arg)]) -> BlockView {
        BlockView::Text(Rich::from_markup(&text(self.lang, id, args)))
    }

    fn alert(&self, view: &mut LessonPartView) {
        let (Some(run), Some(begin)) = (&self.session.run, self.active.part_start()) else {
            return;
        };
        let failures = || calls_until(run.world(), run.world().now()).filter(|it| it.has_failed);
        view.title = match error_percent(run.world(), begin.at) {
            Some(percent @ 1..) => {
                // The title would otherwise contradict the live rate beside it.
                let has_recovered = error_percent(run.world(), run.world().now()) == Some(0);
                let percent = if has_recovered { 0 } else { percent };
                text(self.lang, "incident-alert", &[("percent", percent.into())])
            }
            _ => self.translate("incident-alert-none"),
        };
        view.before = self.prose(ValuesAt::PartStart).pieces(&self.part.above_task, None);
        super::prose::label_buttons(
            &mut view.before,
            &mut self.part.view.buttons.iter().map(String::as_str),
        );
        // The diagnosis comes before the buttons that repair.
        view.after =
            view.before.extract_if(.., |it| matches!(it, BlockView::Commands(_))).collect();
        if let Some((first, client)) = failures().next().zip(run.world().applications().last()) {
            let no_reply = self.translate("incident-no-reply");
            let latest = failures().rev().take(ERROR_COUNT);
            let mut errors: Vec<_> = latest
                .map(|it| format!("{} {}", time_of_day(it.ended_at), it.error.unwrap_or(&no_reply)))
                .collect();
            errors.reverse();
            let args = [
                ("at", time_of_day(first.ended_at).into()),
                ("client", client.config.preset().title().into()),
            ];
            view.before.insert(0, BlockView::Output(errors));
            view.before.insert(0, self.paragraph("incident-first-failure", &args));
        }
        let buttons = view.main_button.iter_mut().chain(&mut view.secondary_buttons);
        for button in buttons.filter(|_| self.session.open_attempt().is_none()) {
            if matches!(button.message, Some(Message::Lessons(LessonsMessage::Next))) {
                *button = self.button("incident-give-up", LessonScreenMessage::GiveUp.into());
            }
        }
    }

    fn debrief(&self, debrief: &Debrief, view: &mut LessonPartView) {
        let is_solved = self.active.phase == PartPhase::Solved;
        view.status =
            self.translate(if is_solved { "incident-solved" } else { "incident-unsolved" });
        if let Some(cause) = self.part.cause() {
            view.title = text(self.lang, "incident-cause", &[("key", cause.into())]);
        }
        let keys = self.session.lessons.answer_keys();
        let nodes = keys.iter().find(|it| matches!(it.kind, AnswerKind::Name(_)));
        let nodes = nodes.map(|it| [("nodes", it.expected.to_string().replace(OR, ", ").into())]);
        let nodes = nodes.map(|args| text(self.lang, "incident-nodes", &args)).unwrap_or_default();
        let mut blocks =
            vec![BlockView::Text(Rich::from_markup(&format!("{} {nodes}", view.status)))];
        blocks.extend(self.result_prose().pieces(&self.part.after_task, None));
        blocks.extend(
            (!self.part.evidence.is_empty()).then(|| self.paragraph("incident-evidence", &[])),
        );
        for (evidence, output) in self.part.evidence.iter().zip(&debrief.outputs) {
            let command = (format!("$ {}", evidence.command), false);
            blocks.push(BlockView::MarkedOutput([&[command], &output[..]].concat()));
        }
        blocks.extend(self.reference_repair());
        blocks.push(self.cost(debrief));
        (view.before, view.after, view.body) = (blocks, Vec::new(), TaskView::Read);
        self.debrief_buttons(view);
    }

    fn cost(&self, debrief: &Debrief) -> BlockView {
        let [before, after] = [debrief.outage_before_us, debrief.outage_after_us].map(|micros| {
            Arg::from(shown(self.lang, &CheckValue::Duration(micros.next_multiple_of(1_000_000))))
        });
        let failed = Arg::from(debrief.failed_writes.to_string());
        let keys = Arg::from(debrief.damaged_keys.map_or_else(|| "?".into(), |it| it.to_string()));
        let outage = text(self.lang, "incident-outage", &[("before", before), ("after", after)]);
        let cost = text(self.lang, "incident-cost", &[("failed", failed), ("keys", keys)]);
        BlockView::Text(Rich::from_markup(&format!("{outage} {cost}")))
    }

    /// The commands of the solution, unless the assignment withholds it.
    fn reference_repair(&self) -> Vec<BlockView> {
        let Task::Exercise(exercise) = &self.part.task else { return Vec::new() };
        let typed = exercise.solution.iter().filter_map(|line| match line {
            LessonLine::Type(command) => Some(format!("$ {command}")),
            _ => None,
        });
        let commands: Vec<_> = typed.collect();
        if commands.is_empty() || self.session.lesson_state().withholds_solutions() {
            return Vec::new();
        }
        vec![self.paragraph("incident-repair", &[]), BlockView::Output(commands)]
    }

    fn debrief_buttons(&self, view: &mut LessonPartView) {
        let replay = self.button("replay-replay", LessonScreenMessage::Replay.into());
        let again = self
            .button("incident-again", Message::Lessons(LessonsMessage::GoToPart(self.active.part)));
        let is_last = self.active.part + 1 == self.lesson.parts.len();
        if self.session.open_attempt().is_some() || !is_last {
            view.main_button = Some(self.after_task().0);
            view.secondary_buttons = vec![replay];
        } else if self.session.screen().has_site_links {
            view.main_button =
                Some(self.button("incident-next", CourseMessage::NextIncident.into()));
            let runbook = self.button("incident-runbook", CourseMessage::Runbook.into());
            let runbook = (self.active.phase == PartPhase::Solved).then_some(runbook);
            let others = link_button(self.session).into_iter().chain(runbook);
            view.secondary_buttons = [replay, again].into_iter().chain(others).collect();
        } else {
            (view.main_button, view.secondary_buttons) = (Some(again), vec![replay]);
        }
    }
}
