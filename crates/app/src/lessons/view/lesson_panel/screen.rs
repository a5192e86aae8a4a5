//! Decides which controls and keyboard shortcuts a lesson step offers: only those that its part declares.

use super::{Button, PanelBuilder};
use crate::Session;
use crate::formats::Task;
use crate::formats::part_view::Control;
use crate::lessons::PartPhase;
use crate::lessons::view::steps;
use crate::simulation::narration::current_story::NarrationItem;
use crate::simulation::narration::view::chapter_text;
use slotlab_common::i18n::text;
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{
    Message, Navigation, OperationMessage, PageMessage, PlaybackMessage,
};
use slotlab_ui_protocol::page::Panel;
use slotlab_ui_protocol::view::lesson::{AnsweredQuestion, LessonScreenView};
use slotlab_ui_protocol::view::lesson_part::{LessonPartView, MomentLink, TaskView};

/// The number of moments that fit below the picture.
const MAX_MOMENTS: usize = 4;

/// `has_views` says whether the lab has other views than the ring.
pub(crate) fn draw(
    session: &Session,
    part_panel: Option<&LessonPartView>,
    has_views: bool,
) -> LessonScreenView {
    if let Some(part_panel) = part_panel {
        return PanelBuilder::new(session)
            .map(|it| it.screen(part_panel, has_views))
            .unwrap_or_default();
    }
    let can_return = session.lessons.screen.original(&session.labs).is_some();
    LessonScreenView { can_return, ..LessonScreenView::default() }
}

/// Whether the narration is left out: it is about the part's setup, or about replicas that the part hides.
pub(crate) fn omits_narration(session: &Session) -> bool {
    let Some(begin) = session.lessons.active.as_ref().and_then(|at| at.part_start()) else {
        return false;
    };
    let (Some(NarrationItem::Chapter(story, nth)), Some(run)) = (session.side_card(), &session.run)
    else {
        return false;
    };
    let chapter = run.stories().all().nth(story).and_then(|it| it.chapters.get(nth));
    // The Nodes panel and the key dots show an operation, which has no chapter here.
    chapter.is_none_or(|it| it.at <= begin.at) || session.lessons.hides_replicas()
}

/// Whether a shortcut may send this message in the open part.
pub(crate) fn allows(session: &Session, msg: &Message) -> bool {
    let Some(at) = &session.lessons.active else { return true };
    session.lessons.allows(match msg {
        Message::Operation(OperationMessage::AddServer) => Control::Add,
        Message::Operation(OperationMessage::Application(_)) => Control::Application,
        Message::Partition(_) => Control::Partition,
        Message::Navigate(Navigation::View(_)) => Control::Views,
        Message::Page(PageMessage::TogglePanel(panel)) if session.page.open.has(*panel) => {
            return true;
        }
        Message::Page(PageMessage::TogglePanel(Panel::Files)) => Control::Files,
        Message::Page(PageMessage::TogglePanel(Panel::Node)) => Control::Nodes,
        Message::Playback(PlaybackMessage::Start | PlaybackMessage::Now)
        | Message::Playback(
            PlaybackMessage::Event(_)
            | PlaybackMessage::SwitchBranch(_)
            | PlaybackMessage::StepSpeed(_),
        ) => Control::Timeline,
        // Moving through time would reveal the answer to a prediction.
        Message::Playback(
            PlaybackMessage::TogglePlay | PlaybackMessage::Next | PlaybackMessage::Back,
        ) => {
            return !matches!(at.phase, PartPhase::Predicting { .. });
        }
        _ => return true,
    })
}

/// Selects the answer with this index, if a question is open and has one.
pub(crate) fn select_answer(session: &Session, index: usize) -> Option<Message> {
    let (lesson, at) = session.lessons.open_lesson().filter(|(_, at)| at.presented.is_none())?;
    if let (Task::Predict(predict), PartPhase::Predicting { .. }) =
        (&lesson.parts.get(at.part)?.task, at.phase)
    {
        return (index < predict.choices.len())
            .then_some(Message::Lessons(LessonsMessage::SelectPrediction(index)));
    }
    let why = session.lessons.pending_follow_up().filter(|_| session.lessons.shows_follow_up())?;
    (index < why.choices.len()).then(|| LessonScreenMessage::SelectAnswer(index).into())
}

impl PanelBuilder<'_> {
    #[inline(never)]
    fn screen(&self, part_panel: &LessonPartView, has_views: bool) -> LessonScreenView {
        let state = &self.session.lessons;
        let part = state.part_view().unwrap_or(&self.part.view);
        let (nth, total) = steps::position(self.session)
            .unwrap_or((self.active.part + 1, self.lesson.parts.len()));
        LessonScreenView {
            step: if state.hides_cause() {
                self.translate("incident-alert-label")
            } else if state.is_in_incident() {
                self.translate("incident-debrief")
            } else {
                text(self.lang, "lesson-step", &[("nth", nth.into()), ("of", total.into())])
            },
            prediction: self.prediction(),
            answer_fields: self.answer_fields(),
            shows_follow_up: state.shows_follow_up(),
            moments: sample_moments(&part_panel.body),
            time_button: self.time_button().filter(|_| !part.offers(Control::Timeline)),
            has_prompt: part.offers(Control::Prompt),
            has_timeline: part.offers(Control::Timeline),
            has_files: part.offers(Control::Files),
            has_views: part.offers(Control::Views) && has_views,
            has_nodes: part.offers(Control::Nodes),
            has_slots: part.offers(Control::Slots),
            ..LessonScreenView::default()
        }
    }

    fn prediction(&self) -> Option<AnsweredQuestion> {
        let (
            Task::Predict(predict),
            PartPhase::Watching(prediction_run) | PartPhase::Watched(prediction_run),
        ) = (&self.part.task, self.active.phase)
        else {
            return None;
        };
        let mut choices: Vec<_> = predict.choices.iter().map(|(text, _)| self.rich(text)).collect();
        let is_over = matches!(self.active.phase, PartPhase::Watched(_));
        let outcome = is_over.then(|| prediction_run.outcome.unwrap_or(choices.len()));
        if outcome == Some(choices.len()) {
            choices.push(self.choice(None, "lesson-other"));
        }
        let question = self.rich(&predict.question);
        Some(AnsweredQuestion { question, choices, selected: prediction_run.guess, outcome })
    }

    fn time_button(&self) -> Option<Button> {
        let is_narrating =
            || chapter_text::current(self.session).is_some() && !omits_narration(self.session);
        match self.active.phase {
            PartPhase::Working | PartPhase::Solved if self.session.is_paused() => {
                Some(self.button("go-play", Message::Playback(PlaybackMessage::TogglePlay)))
            }
            PartPhase::Working if self.session.playback.playing && is_narrating() => {
                Some(self.button("lesson-skip-ahead", Message::Playback(PlaybackMessage::Continue)))
            }
            _ => None,
        }
    }
}

/// The first and the last moment of a run, and some evenly between them.
fn sample_moments(task: &TaskView) -> Vec<MomentLink> {
    let TaskView::Outcome { moments, .. } = task else { return Vec::new() };
    if moments.len() <= MAX_MOMENTS {
        return moments.clone();
    }
    let index = |nth: usize| (nth * (moments.len() - 1)).div_ceil(MAX_MOMENTS - 1);
    (0..MAX_MOMENTS).map(|nth| moments[index(nth)].clone()).collect()
}
