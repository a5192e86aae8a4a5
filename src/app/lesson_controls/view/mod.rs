//! What a lesson's task shows for playing: panels, score, mistakes and the clock.

mod challenge;
mod command;

use crate::app::Session;
use crate::app::lessons::PartPhase;
use crate::app::run::Run;
use crate::internal::traffic::traffic;
use crate::protocol::internal::lesson_controls::LessonControlsView;
use crate::teach::part_view::{Control, PartView};

pub(crate) fn draw(session: &Session) -> Option<LessonControlsView> {
    session.class.at.as_ref().and_then(|_| of_part(session))
}

#[inline(never)]
fn of_part(session: &Session) -> Option<LessonControlsView> {
    let (class, run) = (&session.class, session.run.as_ref()?);
    let ((lesson, at), view) = (class.open_lesson()?, class.part_view()?);
    let part = lesson.parts.get(at.part)?;
    let is_exercise = matches!(at.stage, PartPhase::Work | PartPhase::Solved);
    // Graded questions and the full set of controls need the whole column.
    let has_own_controls = part.score.is_some()
        || part.design.is_some()
        || !part.view.offers_all() && lesson.questions(at.part).is_empty();
    let has_buttons = view.offers(Control::Nodes) || !view.shown_tabs().is_empty();
    let has_clock = match at.stage {
        PartPhase::Watch(_) => true,
        PartPhase::Work | PartPhase::Solved => session.is_paused() || is_timed(session, run, view),
        PartPhase::Read | PartPhase::Seen(_) => session.playback.playing,
        PartPhase::Ask { .. } => false,
    };
    Some(LessonControlsView {
        pins_task: is_exercise && has_own_controls && at.presented.is_none(),
        challenge: challenge::heading(session, lesson),
        score: part.score.as_ref().map(|it| challenge::score(session, it, at.part)),
        mistake: challenge::mistake(session, part),
        commands: if has_buttons && !view.offers(Control::Prompt) {
            command::draw(session, run)
        } else {
            Vec::new()
        },
        has_clock: has_clock && !view.offers(Control::Timeline),
    })
}

/// Whether time can change the picture. In a task that only writes keys, a clock would distract.
fn is_timed(session: &Session, run: &Run, view: &PartView) -> bool {
    view.offers(Control::Nodes)
        || view.pace.is_some()
        || !run.beats().is_empty()
        || run.world().rules().next().is_some()
        || traffic(run.world()).is_some()
        || session.is_writing()
}
