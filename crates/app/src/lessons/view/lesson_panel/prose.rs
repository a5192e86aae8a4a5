//! Renders a lesson's paragraphs, buttons, output blocks and follow-up questions, filling in values from the run.

use crate::Session;
use crate::formats::part_view::Control;
use crate::formats::{ClientLine, ContentBlock, WhyQuestion};
use crate::lessons::ValuesAt;
use crate::lessons::input::view::submit_label;
use crate::lessons::output::matching_lines;
use crate::lessons::query::LessonState;
use crate::simulation::console::view::partial_output;
use slotlab_common::i18n::text;
use slotlab_engine::sim::{Action, EntryKind};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::view::lesson_part::BlockView;
use slotlab_ui_protocol::view::rich::Rich;
use slotlab_what_if::checks::Expression;

/// Renders lesson text with the values at one moment of the run.
pub(super) struct Prose<'a> {
    pub(super) session: &'a Session,
    pub(super) values_at: ValuesAt,
    /// Whether the text explains a finished part, whose values may have been frozen.
    pub(super) is_result: bool,
}

impl Prose<'_> {
    pub(super) fn pieces(&self, pieces: &[ContentBlock], answer: Option<usize>) -> Vec<BlockView> {
        let piece = |piece: &ContentBlock| match piece {
            ContentBlock::Text(text) => vec![BlockView::Text(self.rich(text))],
            ContentBlock::Do(lines) => self.do_block(lines),
            ContentBlock::Output(words) => vec![BlockView::Output(self.output(words))],
            ContentBlock::Why(why) => vec![self.follow_up(why, answer)],
        };
        pieces.iter().flat_map(piece).collect()
    }
    /// A list of buttons, interrupted by the code of each `settings` line.
    fn do_block(&self, lines: &[LessonLine]) -> Vec<BlockView> {
        let settings = |line: &LessonLine| match ClientLine::of(line)? {
            ClientLine::Settings(config) => Some(config),
            ClientLine::Application(_) | ClientLine::Playground(_) => None,
        };
        let pieces = |group: &[LessonLine]| match settings(&group[0]) {
            Some(config) => super::clients::settings(self.session, &config),
            None => {
                let effect =
                    self.reply(group).or_else(|| super::clients::in_use(self.session, group));
                [self.lines(group)].into_iter().chain(effect).collect()
            }
        };
        lines
            .chunk_by(|a, b| settings(a).is_none() && settings(b).is_none())
            .flat_map(pieces)
            .collect()
    }
    /// The reply to whichever of these lines was run last, in a part that has no prompt to show it.
    fn reply(&self, lines: &[LessonLine]) -> Option<BlockView> {
        let lessons = &self.session.lessons;
        let run = self.session.run.as_ref().filter(|_| !lessons.allows(Control::Prompt))?;
        let entry = run.log().get(*run.index().typed().last()?)?;
        let EntryKind::Action(Action::Type { line, .. } | Action::Shell { line, .. }) = &entry.kind
        else {
            return None;
        };
        let is_from_lines = lessons.active.as_ref()?.part_start()?.at < entry.at
            && lines.contains(&LessonLine::Type(line.clone()));
        is_from_lines.then(|| BlockView::Output(partial_output(self.session)))
    }
    pub(super) fn lines(&self, lines: &[LessonLine]) -> BlockView {
        let line = |line: &LessonLine| {
            let (description, is_clickable) = super::line(self.session.page.lang, line);
            let description = submit_label(self.session, line).unwrap_or(description);
            (
                description,
                is_clickable.then(|| Message::Lessons(LessonsMessage::RunLine(line.clone()))),
            )
        };
        BlockView::Commands(lines.iter().map(line).collect())
    }
    fn follow_up(&self, why: &WhyQuestion, answer: Option<usize>) -> BlockView {
        let selected = answer.or(self.session.lessons.screen.selected_answer);
        let choices = why.choices.iter().enumerate();
        BlockView::FollowUp {
            question: self.rich(&why.question),
            choices: choices.map(|(nth, text)| (self.rich(text), selected == Some(nth))).collect(),
            feedback: answer.map(|answer| match why.choices.get(why.correct_index) {
                Some(right) if answer != why.correct_index => {
                    let args = [("answer", right.trim_end_matches('.').into())];
                    let right = text(self.session.page.lang, "lesson-right", &args);
                    (false, self.rich(&format!("{right} {}", why.explanation)))
                }
                _ => (true, self.rich(&why.explanation)),
            }),
        }
    }

    /// The lines printed so far that contain one of `words`.
    fn output(&self, words: &[String]) -> Vec<String> {
        let Some(run) = &self.session.run else { return Vec::new() };
        matching_lines(run, words)
    }

    /// Parses a sentence's markup, after replacing its expressions in braces with values from the run.
    pub(super) fn rich(&self, text: &str) -> Rich {
        let fill =
            if self.is_result { LessonState::interpolate_result } else { LessonState::interpolate };
        Rich::from_markup(&fill(
            self.session.lesson_state(),
            self.session.page.lang,
            self.values_at,
            text,
        ))
    }
    /// How far a check is from holding.
    pub(super) fn check_progress(&self, check: &Expression) -> String {
        let lang = self.session.page.lang;
        self.session
            .with_check_context(|context| super::checks::progress(lang, check, context))
            .unwrap_or_default()
    }
}

/// Replaces the commands on buttons with the labels that the part gives them, in order.
pub(super) fn label_buttons<'a>(
    pieces: &mut [BlockView],
    labels: &mut impl Iterator<Item = &'a str>,
) {
    for piece in pieces {
        let BlockView::Commands(lines) = piece else { continue };
        let buttons = lines.iter_mut().filter(|(_, msg)| matches!(msg, Some(Message::Lessons(_))));
        buttons.zip(&mut *labels).for_each(|((text, _), label)| label.clone_into(text));
    }
}
