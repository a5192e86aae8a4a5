//! Builds the controls around a lesson's task: the score, mistakes, equivalent commands, summary and clock.

pub(crate) mod challenge;
pub(crate) mod command;

use crate::Session;
use crate::formats::part_view::{Control, Pace, PartView};
use crate::formats::{Lesson, Part};
use crate::lessons::PartPhase;
use crate::lessons::view::lesson_panel::interpolate_result;
use crate::simulation::run::Run;
use slotlab_engine::sim::client::application::traffic::traffic;
use slotlab_ui_protocol::view::lesson_controls::{LessonControlsView, StepSummary};
use slotlab_ui_protocol::view::rich::Rich;

pub(crate) fn draw(session: &Session) -> Option<LessonControlsView> {
    session.lessons.active.as_ref().and_then(|_| of_part(session))
}

#[inline(never)]
fn of_part(session: &Session) -> Option<LessonControlsView> {
    let (lessons, run) = (&session.lessons, session.run.as_ref()?);
    let ((lesson, at), view) = (lessons.open_lesson()?, lessons.part_view()?);
    let part = lesson.parts.get(at.part)?;
    let is_exercise = matches!(at.phase, PartPhase::Working | PartPhase::Solved);
    // Graded questions and the full set of controls need the whole column.
    let has_own_controls = part.score.is_some()
        || part.design.is_some()
        || !part.view.offers_all() && lesson.questions(at.part).is_empty();
    let has_buttons = view.offers(Control::Nodes) || !view.shown_tabs().is_empty();
    let has_clock = match at.phase {
        PartPhase::Watching(_) => true,
        PartPhase::Working | PartPhase::Solved => {
            session.is_paused() || is_timed(session, run, view)
        }
        PartPhase::Reading | PartPhase::Watched(_) => session.playback.playing,
        PartPhase::Predicting { .. } => false,
    };
    let is_explained = match at.presented {
        Some(_) => session.lesson_state().shown_text().is_some(),
        None => at.phase.is_finished() || at.result.is_some() && at.phase == PartPhase::Working,
    };
    Some(LessonControlsView {
        pins_task: is_exercise && has_own_controls && at.presented.is_none(),
        next_skips_task: at.phase == PartPhase::Working && !session.lesson_state().has_result(),
        challenge: challenge::heading(session, lesson),
        score: part.score.as_ref().map(|it| challenge::score(session, it, at.part)),
        mistake: challenge::mistake(session, part),
        is_progress: session.lesson_state().shows_progress(),
        commands: if is_explained && !part.commands.is_empty() {
            part.commands.clone()
        } else if has_buttons && !view.offers(Control::Prompt) && part.rule.is_none() {
            command::draw(session, run)
        } else {
            Vec::new()
        },
        summary: is_explained.then(|| summary(session, lesson, part)).flatten(),
        awaits_play: awaits_play(session),
        has_clock: has_clock && !view.offers(Control::Timeline),
    })
}

fn summary(session: &Session, lesson: &Lesson, part: &Part) -> Option<StepSummary> {
    Some(StepSummary {
        rule: Rich::from_markup(part.rule.as_ref()?),
        details: part.details.iter().map(|it| interpolate_result(session, it)).collect(),
        manual: lesson.manual.map(|it| it.key().to_owned()),
    })
}

/// Whether a fault has stopped time in a task that is not solved yet.
fn awaits_play(session: &Session) -> bool {
    let is_working = session
        .lessons
        .active
        .iter()
        .any(|at| at.phase == PartPhase::Working && at.presented.is_none());
    is_working && session.lessons.pace() == Some(Pace::Wait) && session.is_paused()
}

/// Whether time can change the picture. In a task that only writes keys, a clock would distract.
fn is_timed(session: &Session, run: &Run, view: &PartView) -> bool {
    view.offers(Control::Nodes)
        || view.pace.is_some()
        || !run.narration_steps().is_empty()
        || run.world().rules().next().is_some()
        || traffic(run.world()).is_some()
        || session.is_writing()
}
