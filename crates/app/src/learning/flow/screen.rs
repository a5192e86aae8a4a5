//! Handles the messages of a lesson's step, and keeps its prompt responsive.

use crate::effects::{Effect, HistoryUpdate};
use crate::lessons::PartPhase;
use crate::lessons::bookmark::{ClockState, SavedScreen};
use crate::simulation::ids::LabId;
use crate::simulation::narration::current_story::NarrationItem;
use crate::simulation::run::replay::played;
use crate::{Notice, Session};
use slotlab_what_if::design::Design;
use slotlab_common::i18n::text;
use slotlab_ui_protocol::msg::lesson::LessonMsg;
use slotlab_ui_protocol::msg::speed::PlaybackSpeed;
use slotlab_ui_protocol::page::Panels;

#[inline(never)]
pub(crate) fn update(session: &mut Session, msg: LessonMsg) {
    match msg {
        LessonMsg::SelectAnswer(answer) => session.class.screen.selected_answer = Some(answer),
        LessonMsg::Replay => replay(session),
        LessonMsg::OpenInPlayground if session.article.is_some() => session.open_in_new_window(),
        LessonMsg::OpenInPlayground => open_in_playground(session),
        LessonMsg::Return => return_to_lesson(session, HistoryUpdate::Step),
        LessonMsg::PresentNext => super::presentation::next(session),
        LessonMsg::PresentBack => super::presentation::back(session),
    }
}

/// Clears what the previous part left on the screen.
pub(crate) fn begin_part(session: &mut Session) {
    session.navigation.overrides_bookmark = false;
    let screen = &mut session.class.screen;
    (screen.is_follow_up_open, screen.selected_answer, screen.submitted) = (false, None, None);
    close_panels(session);
    super::controls::begin_part(session);
}

/// The screen of the open part, for its bookmark.
pub(crate) fn save(session: &Session) -> SavedScreen {
    let clock = if session.is_paused() {
        ClockState::Paused
    } else if session.waits && !session.playback.playing {
        ClockState::Waiting
    } else {
        ClockState::Running
    };
    SavedScreen {
        topic: session.navigation.topic,
        view: session.navigation.view(),
        is_text: session.navigation.is_text,
        clock,
        shows_chapter: matches!(session.side_card(), Some(NarrationItem::Chapter(..))),
        is_follow_up_open: session.class.screen.is_follow_up_open,
        selected_answer: session.class.screen.selected_answer,
        waits_for_replica: session.pins.waits_for_replica,
    }
}

/// Restores the screen of the open part as it was left. Every way of returning to a part calls this.
pub(crate) fn restore(session: &mut Session, saved: Option<SavedScreen>) -> bool {
    let state = &session.navigation;
    let requested = state.overrides_bookmark.then(|| (state.topic, state.view()));
    begin_part(session);
    let (Some(view), Some(at)) = (session.class.part_view(), &session.class.at) else {
        return false;
    };
    session.navigation.show_cluster(view.kind);
    session.navigation.requests.follow_key(view.followed_key.as_deref());
    let Some(run) = &session.run else { return false };
    let last_action = run.timeline().actions_played().last().map(|it| it.0);
    let has_acted = at.begin().map(|it| it.at) < last_action;
    let clock = match (at.stage, saved) {
        (PartPhase::Watch(_), _) => {
            session.playback.tempo = PlaybackSpeed::Auto;
            ClockState::Running
        }
        (_, Some(saved)) => saved.clock,
        (PartPhase::Work | PartPhase::Solved, None) if has_acted => ClockState::Running,
        (PartPhase::Work | PartPhase::Solved, None) => ClockState::Waiting,
        (PartPhase::Read | PartPhase::Ask { .. } | PartPhase::Seen(_), None) => ClockState::Paused,
    };
    session.playback.set_playing(clock == ClockState::Running);
    session.waits = clock == ClockState::Waiting;
    if let Some(saved) = saved {
        if saved.shows_chapter {
            session.card.again();
        }
        session.navigation.open(saved.topic);
        session.navigation.set_view(saved.view);
        session.navigation.is_text = saved.is_text;
        session.class.screen.is_follow_up_open = saved.is_follow_up_open;
        session.class.screen.selected_answer = saved.selected_answer;
        session.pins.waits_for_replica = saved.waits_for_replica;
    }
    if let Some((topic, view)) = requested {
        session.navigation.open(topic);
        session.navigation.set_view(view);
    }
    true
}

/// Closes the panels, except in an article or a teacher's exercise, which may have chosen its own.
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
    session.playback.director.jump_to_beat(run.beats(), run.beats().len());
    session.card.again();
    session.playback.play();
    session.class.screen.is_follow_up_open = false;
    session.lessons().set_stage(PartPhase::Watch(seeing));
    session.effects.push(Effect::Focus("lesson-main"));
}

/// Opens a copy of the lesson's run as a playground lab. The lesson's lab and bookmark stay unchanged.
fn open_in_playground(session: &mut Session) {
    let Some((lesson, at)) = session.class.open_lesson() else { return };
    // The course shows the titles of its steps, not of the lessons that they come from.
    let step = lesson.parts.get(at.part).filter(|_| lesson.is_excerpt());
    let title = step.map_or(&lesson.title, |it| &it.title).clone();
    let spare_servers = spare_servers_notice(session);
    let Some(run) = session.own_recording().and_then(played) else {
        session.notice = Some(Notice::Full);
        return;
    };
    // A design is built by actions, so its lesson has no files.
    let design = Design::of(run.world()).filter(|_| session.bench.is_blank());
    let files =
        design.map_or_else(|| session.bench.files().clone(), |it| it.files(session.page.lang));
    let asked = session.asked;
    let Some(original) = session.leave_run() else { return };
    session.class.at = None;
    session.new_lab(files);
    let spot = session.shelf.open();
    session.shelf.rename(spot.lab, title);
    session.enter_run(spot, run);
    session.playback_handler().recall();
    (session.waits, session.asked) = (true, asked);
    session.navigation.requests.follow_key(None);
    session.class.screen.copy = Some((spot.lab, original));
    session.notice = session.notice.take().or(spare_servers);
    session.save_open_lab();
    session.effects.push(Effect::Address(HistoryUpdate::Step, spot.lab.0));
    session.effects.push(Effect::Focus("stage"));
}

/// Names the servers outside the cluster that the part hides, because the playground draws them all.
fn spare_servers_notice(session: &Session) -> Option<Notice> {
    let (view, run) = (session.class.part_view()?, session.run.as_ref()?);
    let spare = run.world().nodes().filter(|(_, node)| node.cluster().known() <= 1);
    let names = spare.map(|(ix, _)| run.name_of(ix)).filter(|it| !view.includes(it));
    let names = names.collect::<Vec<_>>().join(", ");
    (!names.is_empty()).then(|| {
        Notice::Miscued(text(session.page.lang, "lesson-spare-servers", &[("names", names.into())]))
    })
}

pub(crate) fn return_to_lesson(session: &mut Session, visit: HistoryUpdate) {
    let Some(spot) = session.class.screen.original(&session.shelf) else { return };
    session.go_to(spot);
    session.play_at_once();
    session.sync_lessons();
    session.effects.push(Effect::Address(visit, spot.lab.0));
    session.effects.push(Effect::Focus("lesson-title"));
}

/// Whether the open lab is a copy of this lesson's lab.
pub(crate) fn is_copy_of(session: &Session, lab: LabId) -> bool {
    session.class.screen.original(&session.shelf).is_some_and(|spot| spot.lab == lab)
}

/// Advances the run by the frame's wall-clock time while the learner's command runs, because in slow motion the command
/// would seem to hang.
pub(crate) fn hurry_command(session: &mut Session, elapsed_us: u64) {
    const MAX_STEP_US: u64 = 100_000;
    let is_acting = session.class.at.iter().any(|at| !matches!(at.stage, PartPhase::Watch(_)));
    let is_narrated = session.playback.playing && session.playback.tempo == PlaybackSpeed::Auto;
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
