//! Handles the messages of a lesson's step, and keeps its prompt responsive.

use crate::lessons::PartPhase;
use crate::lessons::bookmark::{ClockState, SavedScreen};
use crate::simulation::narration::current_story::NarrationItem;
use crate::simulation::run::replay::replay_at_once;
use crate::{Notice, Session};
use slotlab_common::i18n::text;
use slotlab_ui_protocol::effect::{Effect, HistoryUpdate};
use slotlab_ui_protocol::messages::lab_store::LabId;
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::messages::speed::PlaybackSpeed;
use slotlab_ui_protocol::page::Panels;
use slotlab_what_if::design::Design;

#[inline(never)]
pub(crate) fn update(session: &mut Session, msg: LessonScreenMessage) {
    match msg {
        LessonScreenMessage::SelectAnswer(answer) => {
            session.lessons.screen.selected_answer = Some(answer)
        }
        LessonScreenMessage::Replay if session.lessons.is_in_incident() => {
            super::incident::replay(session)
        }
        LessonScreenMessage::Replay => replay(session),
        LessonScreenMessage::GiveUp => super::incident::give_up(session),
        LessonScreenMessage::OpenInPlayground if session.embed.article.is_some() => {
            session.open_in_new_window()
        }
        LessonScreenMessage::OpenInPlayground => open_in_playground(session),
        LessonScreenMessage::Return => return_to_lesson(session, HistoryUpdate::Push),
        LessonScreenMessage::PresentNext => super::presentation::next(session),
        LessonScreenMessage::PresentBack => super::presentation::back(session),
    }
}

/// Clears what the previous part left on the screen.
pub(crate) fn begin_part(session: &mut Session) {
    session.navigation.overrides_bookmark = false;
    let screen = &mut session.lessons.screen;
    (screen.is_follow_up_open, screen.selected_answer, screen.submitted) = (false, None, None);
    close_panels(session);
    super::controls::begin_part(session);
}

/// The screen of the open part, for its bookmark.
pub(crate) fn save(session: &Session) -> SavedScreen {
    let clock = if session.is_paused() {
        ClockState::Paused
    } else if session.simulation.awaits_first_action && !session.playback.playing {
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
        is_follow_up_open: session.lessons.screen.is_follow_up_open,
        selected_answer: session.lessons.screen.selected_answer,
        waits_for_replica: session.controls.pins.waits_for_replica,
    }
}

/// Restores the screen of the open part as it was left. Every way of returning to a part calls this.
pub(crate) fn restore(session: &mut Session, saved: Option<SavedScreen>) -> bool {
    let state = &session.navigation;
    let requested = state.overrides_bookmark.then(|| (state.topic, state.view()));
    begin_part(session);
    let (Some(view), Some(at)) = (session.lessons.part_view(), &session.lessons.active) else {
        return false;
    };
    session.navigation.show_cluster(view.kind);
    session.navigation.requests.follow_key(view.followed_key.as_deref());
    let Some(run) = &session.run else { return false };
    let last_action = run.timeline().applied_actions().last().map(|it| it.0);
    let has_acted = at.part_start().map(|it| it.at) < last_action;
    let clock = match (at.phase, saved) {
        (PartPhase::Watching(_), _) => {
            session.playback.speed = PlaybackSpeed::Auto;
            ClockState::Running
        }
        (_, Some(saved)) => saved.clock,
        (PartPhase::Working | PartPhase::Solved, None) if has_acted => ClockState::Running,
        (PartPhase::Working | PartPhase::Solved, None) => ClockState::Waiting,
        (PartPhase::Reading | PartPhase::Predicting { .. } | PartPhase::Watched(_), None) => {
            ClockState::Paused
        }
    };
    session.playback.set_playing(clock == ClockState::Running);
    session.simulation.awaits_first_action = clock == ClockState::Waiting;
    if let Some(saved) = saved {
        if saved.shows_chapter {
            session.simulation.narration.restart();
        }
        session.navigation.open(saved.topic);
        session.navigation.set_view(saved.view);
        session.navigation.is_text = saved.is_text;
        session.lessons.screen.is_follow_up_open = saved.is_follow_up_open;
        session.lessons.screen.selected_answer = saved.selected_answer;
        session.controls.pins.waits_for_replica = saved.waits_for_replica;
    }
    if let Some((topic, view)) = requested {
        session.navigation.open(topic);
        session.navigation.set_view(view);
    }
    true
}

/// Closes the panels, except in an article or a teacher's exercise, which may have chosen its own.
fn close_panels(session: &mut Session) {
    if session.embed.article.is_none() && !session.lessons.allows_all() {
        session.page.open = Panels::default();
    }
}

fn replay(session: &mut Session) {
    let Some(at) = &session.lessons.active else { return };
    let (PartPhase::Watched(prediction), Some(begin), Some(run)) =
        (at.phase, at.part_start(), &mut session.run)
    else {
        return;
    };
    run.switch(prediction.branch);
    run.seek(begin.at);
    session.playback.auto_speed.jump_to_step(run.narration_steps(), run.narration_steps().len());
    session.simulation.narration.restart();
    session.playback.play();
    session.lessons.screen.is_follow_up_open = false;
    session.lesson_handler().set_stage(PartPhase::Watching(prediction));
    session.effects.push(Effect::Focus("lesson-main"));
}

/// Opens a copy of the lesson's run as a playground lab. The lesson's lab and bookmark stay unchanged.
fn open_in_playground(session: &mut Session) {
    let Some((lesson, at)) = session.lessons.open_lesson() else { return };
    // The course shows the titles of its steps, not of the lessons that they come from.
    let step = lesson.parts.get(at.part).filter(|_| lesson.is_excerpt());
    let title = step.map_or(&lesson.title, |it| &it.title).clone();
    let spare_servers = spare_servers_notice(session);
    let Some(run) = session.own_recording().and_then(replay_at_once) else {
        session.notice = Some(Notice::RunFull);
        return;
    };
    // A design is built by actions, so its lesson has no files.
    let design = Design::of(run.world()).filter(|_| session.editor.is_blank());
    let files =
        design.map_or_else(|| session.editor.files().clone(), |it| it.files(session.page.lang));
    let console_node = session.console.node;
    let Some(original) = session.leave_run() else { return };
    session.lessons.active = None;
    session.new_lab(files);
    let run_ref = session.labs.open();
    session.labs.rename(run_ref.lab, title);
    session.enter_run(run_ref, run);
    session.playback_handler().restore_narration();
    (session.simulation.awaits_first_action, session.console.node) = (true, console_node);
    session.navigation.requests.follow_key(None);
    session.lessons.screen.copy = Some((run_ref.lab, original));
    session.notice = session.notice.take().or(spare_servers);
    session.save_open_lab();
    session.effects.push(Effect::UpdateHistory(HistoryUpdate::Push, run_ref.lab.0));
    session.effects.push(Effect::Focus("stage"));
}

/// Names the servers outside the cluster that the part hides, because the playground draws them all.
fn spare_servers_notice(session: &Session) -> Option<Notice> {
    let (view, run) = (session.lessons.part_view()?, session.run.as_ref()?);
    let spare = run.world().nodes().filter(|(_, node)| node.cluster().known_count() <= 1);
    let names = spare.map(|(ix, _)| run.name_of(ix)).filter(|it| !view.includes(it));
    let names = names.collect::<Vec<_>>().join(", ");
    (!names.is_empty()).then(|| {
        Notice::InvalidOption(text(
            session.page.lang,
            "lesson-spare-servers",
            &[("names", names.into())],
        ))
    })
}

pub(crate) fn return_to_lesson(session: &mut Session, history_update: HistoryUpdate) {
    let Some(run_ref) = session.lessons.screen.original(&session.labs) else { return };
    session.go_to(run_ref);
    session.replay_immediately();
    session.sync_lessons();
    session.effects.push(Effect::UpdateHistory(history_update, run_ref.lab.0));
    session.effects.push(Effect::Focus("lesson-title"));
}

/// Whether the open lab is a copy of this lesson's lab.
pub(crate) fn is_copy_of(session: &Session, lab: LabId) -> bool {
    session.lessons.screen.original(&session.labs).is_some_and(|run_ref| run_ref.lab == lab)
}

/// Advances the run by the frame's wall-clock time while the learner's command runs, because in slow motion the command
/// would seem to hang.
pub(crate) fn advance_for_command(session: &mut Session, elapsed_us: u64) {
    const MAX_STEP_US: u64 = 100_000;
    let is_acting =
        session.lessons.active.iter().any(|at| !matches!(at.phase, PartPhase::Watching(_)));
    let is_narrated = session.playback.playing && session.playback.speed == PlaybackSpeed::Auto;
    if is_acting
        && is_narrated
        && session.is_busy()
        && let Some(run) = &mut session.run
    {
        let until = run.world().now().plus_micros(elapsed_us.min(MAX_STEP_US));
        run.advance(until, session.playback.wall_us);
        session.playback.auto_speed.mark_all_shown(0, run.narration_steps());
    }
}
