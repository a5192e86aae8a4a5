//! Adapts the lesson panel for presenting. It shows one item at a time, so that large text fits and nothing is revealed
//! early.

use super::{Button, PanelBuilder, moments, prose};
use crate::Session;
use crate::formats::data_line::DataLine;
use crate::formats::{Exercise, Prediction, TEST_LINE, Task, design_blocks};
use crate::lessons::controls::view::command as real_commands;
use crate::lessons::design::view::board;
use crate::lessons::input::view::submit_label;
use crate::lessons::presentation::Presentation;
use crate::lessons::presentation::press::{Press, Reveal, is_wait};
use crate::lessons::presentation::saved::{Cursor, Round};
use crate::lessons::view::slides;
use crate::lessons::{PartPhase, Presented};
use slotlab_client_tools::key_set::display_name;
use slotlab_common::i18n::{Arg, Lang, text};
use slotlab_common::model::key_workload::Traffic;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::view::lesson_part::{BlockView, LessonPartView, PollChoice, TaskView};
use slotlab_ui_protocol::view::rich::{Rich, RichPiece};
use slotlab_what_if::design::Design;

/// How many moments of a run are listed at once.
const MAX_MOMENTS: usize = 3;

/// The message for a presenter remote's Next or Back button, during a presentation.
pub fn remote_message(session: &Session, forward: bool) -> Option<Message> {
    session.lessons.presented()?;
    Some(
        if forward { LessonScreenMessage::PresentNext } else { LessonScreenMessage::PresentBack }
            .into(),
    )
}

impl PanelBuilder<'_> {
    /// Reduces a learner's screen to what the class sees now.
    #[inline(never)]
    pub(super) fn present(&self, presentation: &Presentation, view: &mut LessonPartView) {
        let state = self.session.lesson_state();
        let Some(cursor) = state.cursor() else {
            return;
        };
        let (index, is_step) = (presentation.saved.slide, presentation.is_at_step());
        let next = match presentation.deck.slides.get(index + 1) {
            Some(slide) => text(
                self.lang,
                "lesson-next",
                &[("title", slides::title(self.lang, &presentation.deck, slide).into())],
            ),
            None => self.translate("lesson-over"),
        };
        let press = state.next_press().filter(|_| is_step).and_then(|it| self.press_label(&it));
        view.secondary_buttons = Vec::from_iter(
            press
                .as_ref()
                .map(|_| self.button("present-skip", Message::Lessons(LessonsMessage::Next))),
        );
        view.main_button = (is_step || index + 1 < presentation.deck.slides.len())
            .then(|| Button::new(press.unwrap_or(next), LessonScreenMessage::PresentNext));
        view.back_button = (0 < index || is_step && state.previous_cursor().is_some())
            .then(|| self.button("present-back", LessonScreenMessage::PresentBack.into()));
        view.after = self.explanation().unwrap_or_default();
        if !matches!(cursor, Cursor::Vote(_) | Cursor::Work { hints: 0, .. }) {
            view.before.clear();
        }
        if let (TaskView::Exercise { hints, .. }, Task::Exercise(exercise)) =
            (&mut view.body, &self.part.task)
        {
            hints
                .iter_mut()
                .take(self.active.hints.saturating_sub(1))
                .for_each(|it| it.content = None);
            if let Some(solution) =
                hints.get_mut(exercise.hints_before_solution()).and_then(|it| it.content.as_mut())
            {
                *solution = Vec::from_iter(self.solution_line(exercise));
            }
        }
    }

    fn explanation(&self) -> Option<Vec<BlockView>> {
        let range = self.session.lesson_state().shown_text()?;
        let pieces = [&self.part.above_task[..], &self.part.after_task].concat();
        let prose = self.result_prose();
        let mut labels = self.session.lessons.part_view()?.buttons.iter().map(String::as_str);
        prose::label_buttons(&mut prose.pieces(&pieces[..range.start], None), &mut labels);
        let mut shown = prose.pieces(&pieces[range], None);
        prose::label_buttons(&mut shown, &mut labels);
        shown.retain(|it| !matches!(it, BlockView::FollowUp { .. }));
        Some(shown)
    }

    /// The command that Next runs, or the one that is taking effect.
    fn solution_line(&self, exercise: &Exercise) -> Option<BlockView> {
        let current = exercise
            .solution
            .iter()
            .take(self.active.presented.as_ref()?.lines_run + 1)
            .rfind(|it| !is_wait(it))?;
        if let LessonLine::Directive(it) = current
            && let Some(Some(design)) =
                design_blocks::design_of_line(it, self.session.run.as_ref()?.world())
        {
            return Some(self.design_summary(&design));
        }
        Some(match (submit_label(self.session, current), current) {
            (None, LessonLine::Directive(it)) if it == TEST_LINE => {
                BlockView::Text(Rich::from_markup(&self.translate("present-test")))
            }
            (Some(label), _) => BlockView::Text(Rich(vec![RichPiece::Text(label)])),
            (None, _) => match real_commands::of_line(self.session, current) {
                Some(commands) => BlockView::Output(commands),
                None => BlockView::Text(Rich::from_markup(&description(
                    self.session.page.lang,
                    current,
                ))),
            },
        })
    }

    /// A line for each node, with its host and role.
    fn design_summary(&self, design: &Design) -> BlockView {
        let board = board::of(self.lang, design);
        let lines = board
            .nodes
            .iter()
            .map(|it| format!("{}  {}  {}", board.hosts[it.host].name, it.name, it.role));
        BlockView::Output(lines.collect())
    }

    fn press_label(&self, press: &Press) -> Option<String> {
        let state = self.session.lesson_state();
        Some(self.translate(match press {
            _ if state.steps_through_events() => "lesson-skip-ahead",
            Press::Round(Round::Second) => "present-vote-again",
            Press::Round(_) => "present-discuss",
            Press::Line(LessonLine::Wait(_))
            | Press::Reveal(Reveal::Line(LessonLine::Wait(_)))
            | Press::AwaitResult => "present-wait",
            Press::Run | Press::Line(_) | Press::Reveal(Reveal::Line(_)) => "present-run",
            Press::SkipToEnd => "lesson-to-end",
            Press::FillAnswer => "typed-fill-in",
            Press::Reveal(Reveal::Outcome) => "present-happened",
            Press::Reveal(Reveal::Text(_)) if state.shown_text().is_some() => "present-continue",
            Press::Reveal(Reveal::Text(_)) => "present-after",
            Press::AskFollowUp => "present-ask",
            Press::AnswerFollowUp(_) => "present-answer",
            Press::Reveal(Reveal::Moment(_)) => {
                let total =
                    state.reveals().iter().filter(|it| matches!(it, Reveal::Moment(_))).count();
                let args = [
                    ("nth", Arg::from(self.active.presented.as_ref()?.reveals_shown)),
                    ("of", total.into()),
                ];
                return Some(text(self.lang, "present-how", &args));
            }
            Press::Hint => {
                let Task::Exercise(exercise) = &self.part.task else { return None };
                let hint = self.hints(exercise).into_iter().find(|it| it.is_next)?;
                return Some(text(self.lang, "present-hint", &[("hint", hint.title.into())]));
            }
        }))
    }

    /// A prediction with its first vote, and what is shown of its run.
    #[inline(never)]
    pub(super) fn prediction_with_votes(
        &self,
        presented: &Presented,
        predict: &Prediction,
    ) -> TaskView {
        let watched = match self.active.phase {
            PartPhase::Watched(prediction) if 0 < presented.reveals_shown => Some(prediction),
            _ => None,
        };
        let choices = predict.choices.iter().enumerate().map(|(nth, (text, _))| PollChoice {
            text: self.rich(text),
            votes: presented.votes(self.active.part, nth),
            is_outcome: watched.map(|watched| watched.outcome == Some(nth)),
        });
        let reveals = self.session.lesson_state().reveals();
        let (mut shown_moments, mut cause) = (Vec::new(), String::new());
        if let Some(watched) = watched.filter(|_| !presented.is_follow_up_asked)
            && let Some(Reveal::Moment(at)) = reveals.get(presented.reveals_shown - 1)
        {
            (shown_moments, cause) = moments::last(self.session, &watched, *at, MAX_MOMENTS);
        }
        TaskView::Poll {
            question: self.rich(&predict.question),
            choices: choices.collect(),
            can_count: matches!(self.active.phase, PartPhase::Predicting { .. }),
            is_other_outcome: watched.is_some_and(|watched| watched.outcome.is_none()),
            moments: shown_moments,
            // A step that explains its result needs no diagnosis.
            cause: if presented.reveals_shown == reveals.len() { cause } else { String::new() },
        }
    }
}

/// Describes a line that has no equivalent real command.
fn description(lang: Lang, line: &LessonLine) -> String {
    match DataLine::of(line) {
        Some(DataLine::Traffic(Some(Traffic { hot_key: Some(key), .. }))) => {
            text(lang, "traffic-make-hot", &[("key", display_name(&key).into())])
        }
        _ => super::line(lang, line).0,
    }
}
