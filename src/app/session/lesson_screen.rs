//! Handles the lesson screen's messages, and keeps its prompt responsive.

use crate::app::effects::{Visit, Wish};
use crate::app::labs::ids::LabId;
use crate::app::lessons::PartPhase;
use crate::app::run::replay::played;
use crate::app::{Notice, Session};
use crate::seam::msg::lesson::LessonMsg;
use crate::seam::msg::speed::Tempo;
use crate::seam::page::{Panels, StageKind, Topic};

#[inline(never)]
pub(super) fn update(session: &mut Session, msg: LessonMsg) {
    match msg {
        LessonMsg::SelectAnswer(answer) => session.class.screen.selected_answer = Some(answer),
        LessonMsg::Replay => replay(session),
        LessonMsg::OpenInPlayground if session.article.is_some() => session.open_whole(),
        LessonMsg::OpenInPlayground => open_in_playground(session),
        LessonMsg::Return => return_to_lesson(session, Visit::Step),
        _ => {}
    }
}

/// Clears what the previous part left on the screen.
pub(super) fn begin_part(session: &mut Session) {
    let screen = &mut session.class.screen;
    (screen.is_follow_up_open, screen.selected_answer, screen.submitted) = (false, None, None);
    close_panels(session);
}

/// An article and a teacher's exercise may have chosen their panels.
fn close_panels(session: &mut Session) {
    if session.article.is_none() && !session.class.allows_all() {
        session.page.open = Panels::default();
    }
}

fn replay(session: &mut Session) {
    let Some(at) = &session.class.at else { return };
    let (PartPhase::Seen(seeing), Some(begin), Some(run)) =
        (at.stage, at.begin(), &mut session.run)
    else {
        return;
    };
    run.switch(seeing.lane);
    run.seek(begin.at);
    session.playback.director.cut(run.beats(), run.beats().len());
    session.card.again();
    session.playback.play();
    session.class.screen.is_follow_up_open = false;
    session.lessons().set_stage(PartPhase::Watch(seeing));
    session.effects.push(Wish::Focus("lesson-main"));
}

/// The lesson's lab stays as it is, with its bookmark.
fn open_in_playground(session: &mut Session) {
    let Some(title) = session.class.open_lesson().map(|(lesson, _)| lesson.title.clone()) else {
        return;
    };
    let Some(run) = session.recording().and_then(played) else {
        session.notice = Some(Notice::Full);
        return;
    };
    let (files, asked) = (session.bench.files().clone(), session.asked);
    let Some(original) = session.leave() else { return };
    session.class.at = None;
    session.new_lab(files);
    let spot = session.shelf.open();
    session.shelf.christen(spot.lab, title);
    session.enter(spot, run);
    session.transport().recall();
    (session.waits, session.asked) = (true, asked);
    session.navigation.requests.follow_key(None);
    session.class.screen.copy = Some((spot.lab, original));
    session.keep_open();
    session.effects.push(Wish::Address(Visit::Step, spot.lab.0));
    session.effects.push(Wish::Focus("stage"));
}

pub(super) fn return_to_lesson(session: &mut Session, visit: Visit) {
    let Some(spot) = session.class.screen.original(&session.shelf) else { return };
    session.go_to(spot);
    session.play_at_once();
    session.navigation.open(Topic::Failover);
    session.look_at_class();
    if let Some(kind) = session.class.part_view().map(|view| view.kind) {
        session.navigation.set_view(kind);
    }
    close_panels(session);
    session.effects.push(Wish::Address(visit, spot.lab.0));
    session.effects.push(Wish::Focus("lesson-title"));
}

/// Whether the open lab is a copy of this lesson's lab.
pub(super) fn is_copy_of(session: &Session, lab: LabId) -> bool {
    session.class.screen.original(&session.shelf).is_some_and(|spot| spot.lab == lab)
}

/// Adds real time to a frame while the learner's command runs: in slow motion it would seem to hang.
pub(super) fn hurry_command(session: &mut Session, elapsed_us: u64) {
    const MAX_STEP_US: u64 = 100_000;
    let is_acting = session.class.at.iter().any(|at| !matches!(at.stage, PartPhase::Watch(_)));
    let is_narrated = session.playback.playing && session.playback.tempo == Tempo::Auto;
    if is_acting
        && is_narrated
        && session.is_busy()
        && let Some(run) = &mut session.run
    {
        let until = run.world().now().plus_micros(elapsed_us.min(MAX_STEP_US));
        run.advance(until, session.playback.wall);
        session.playback.director.follow(0, run.beats());
    }
}

/// Whether an exercise follows an application's calls, so that the failover's chapters need no reading time.
pub(super) fn is_about_client(session: &Session) -> bool {
    session.class.at.as_ref().is_some_and(|at| at.stage == PartPhase::Work)
        && session.stage_kind() == StageKind::Requests
        && session.is_writing()
}
