//! Runs a figure: prepares it, handles its controls, and lets time pass only while there is something to show.
//!
//! A press runs its whole script at once. Playback then shows that stretch of the run, so a second press or a slow
//! machine cannot change the result.

mod press;

pub(super) use press::place_client;

use super::keys;
use crate::controls::keys::actions;
use crate::labs::sharing::article_script::{self, REPLAY};
use crate::labs::sharing::figure::{Figure, Start, Timing, parse_buttons};
use crate::simulation::playback::scrubber::Scrubber;
use crate::simulation::run::Run;
use crate::{Notice, Session, address};
use slotlab_common::i18n::word;
use slotlab_common::primitives::{Millis, Time};
use slotlab_ui_protocol::messages::figure::FigureMessage;
use slotlab_ui_protocol::page::{NarrationPace, Panels};

/// How long a replay shows its first moment, in wall microseconds.
const FIRST_MOMENT_US: u64 = 1_200_000;
/// The time that traffic needs until its streams can be drawn.
const TRAFFIC_WARM_UP: Millis = Millis(1500);
/// How long time runs after a request of the article's script, even if nothing seems to happen.
const AFTER_REQUEST: Millis = Millis::from_s(3);

/// The options that bring a figure back to an earlier state. See [`press_options`].
const PRESSED_OPTION: &str = "pressed";
const POSITION_OPTION: &str = "position";

pub(super) fn is_requested(pairs: &[(String, String)]) -> bool {
    address::value(pairs, "figure").is_some_and(|it| !["no", "false"].contains(&it))
}

/// Whether the script has to run again, because it ran before the address was read and a figure places its client.
pub(super) fn repeats_script(session: &Session, pairs: &[(String, String)]) -> bool {
    let script =
        session.embed.article.as_ref().filter(|_| is_requested(pairs)).map(|it| &it.script);
    let lines = script.and_then(|it| article_script::lines(it, session.page.lang).ok());
    lines.iter().flatten().any(press::cuts_off)
}

/// Reads the options `figure` and `buttons`.
pub(super) fn apply_address(session: &mut Session, pairs: &[(String, String)]) {
    let value = |name: &str| address::value(pairs, name).filter(|it| !it.is_empty());
    let lang = session.page.lang;
    let error = if !is_requested(pairs) {
        value("buttons").map(|_| word(lang, "figure-missing"))
    } else if value("lesson").or(value("topic").filter(|it| *it != "failover")).is_some() {
        Some(word(lang, "figure-not-a-view"))
    } else {
        let buttons = parse_buttons(value("buttons").unwrap_or_default(), lang);
        session.embed.figure = Some(Figure {
            buttons: buttons.clone().unwrap_or_default(),
            is_replay: value("at") == Some(REPLAY),
            awaits_source: address::value(pairs, "src").is_some(),
            ..Figure::default()
        });
        // The pace of an exported animation.
        session.playback.pace = NarrationPace::Quick;
        buttons.err()
    };
    session.notice = session.notice.take().or(error.map(Notice::InvalidOption));
}

/// Runs when the file in `src` has replaced the initial lab.
pub(super) fn on_source_loaded(session: &mut Session, is_replay: bool) {
    if let Some(figure) = &mut session.embed.figure {
        *figure = Figure { buttons: figure.buttons.clone(), is_replay, ..Figure::default() };
    }
}

/// Runs when a lab that requests had changed before a reload replaces the initial one.
pub(super) fn sync_saved_lab(session: &mut Session) {
    if let Some(figure) = &mut session.embed.figure {
        *figure =
            Figure { buttons: figure.buttons.clone(), is_script_driven: true, ..Figure::default() };
    }
}

pub(super) fn is_preparing(session: &Session) -> bool {
    let is_unstarted = |it: &Figure| it.start.is_none() && !it.awaits_source;
    session.embed.figure.iter().any(is_unstarted) && session.run.is_some()
}

/// Runs after every message. Starts the figure once its lab, keys and script are ready.
pub(super) fn prepare(session: &mut Session) {
    if is_preparing(session) && session.opening.is_none() && session.embed.pending_article.is_none()
    {
        begin(session);
    }
}

#[inline(never)]
fn begin(session: &mut Session) {
    let is_adding = |run: &Run| actions::progress(run).is_some_and(|it| it.is_running());
    // A replay's keys were written before its script, and its cursor may be back among them.
    let Some(is_replay) = session.embed.figure.as_ref().map(|it| it.is_replay) else { return };
    if let Some(run) = session.run.as_ref().filter(|run| !is_replay && is_adding(run)) {
        let before = run.world().now();
        keys::write_awaited(session);
        let Some(run) = &session.run else { return };
        if is_adding(run) && before < run.world().now() {
            session.playback.play();
            return;
        }
    }
    let Some(run) = &mut session.run else { return };
    let (mut at, mut end) = (run.world().now(), run.timeline().horizon());
    if is_replay {
        let first = run.all_narration_steps().first().map(|it| Time(it.at.0.saturating_sub(1)));
        at = first.unwrap_or(at).max(run.zero());
    } else {
        if actions::traffic(run).is_some() && run.narration_steps().is_empty() {
            at += TRAFFIC_WARM_UP;
        }
        end = at;
    }
    run.seek(end);
    let Some(figure) = &mut session.embed.figure else { return };
    figure.start = Some(Start { at, end, mark: run.mark() });
    (session.simulation.awaits_first_action, session.learning.tour.is_shown, session.page.open) =
        (false, false, Panels::default());
    let notice = session.notice.take();
    press::rewind(session);
    restore(session);
    session.notice = notice;
}

/// Repeats the presses and the position that the address names, or else starts a replay.
fn restore(session: &mut Session) {
    let options = session.navigation.embed_address.clone();
    let pressed = address::value(&options, PRESSED_OPTION).unwrap_or_default().split(',');
    for index in pressed.filter_map(|it| it.parse().ok()).take(press::MAX_PRESSES) {
        press::press(session, index);
    }
    skip_to_end(session);
    match address::value(&options, POSITION_OPTION).and_then(|it| it.parse().ok()) {
        Some(position) => seek(session, position),
        None if session.page.prefers_reduced_motion => {}
        None => play_from_start(session),
    }
}

/// The options that repeat the reader's presses. `None` if this is no figure, or if a request has changed its run.
pub(crate) fn press_options(session: &Session) -> Option<String> {
    let figure = session.embed.figure.as_ref().filter(|it| !it.is_script_driven)?;
    let presses: Vec<String> = figure.presses.iter().map(usize::to_string).collect();
    let mut pairs = vec![(PRESSED_OPTION, presses.join(","))];
    // A replay that is left while it plays has not been seen, and begins again.
    let stopped = scrubber(session).filter(|_| !session.playback.playing);
    if let Some((scrubber, run)) = stopped.zip(session.run.as_ref()) {
        pairs.push((POSITION_OPTION, scrubber.position(run.world().now()).to_string()));
    }
    Some(address::query(&pairs))
}

#[inline(never)]
pub(super) fn update(session: &mut Session, message: FigureMessage) {
    if session.embed.figure.iter().all(|it| it.start.is_none()) {
        return;
    }
    session.notice = None;
    session.navigation.requests.finish_drawing();
    let is_at_end = session
        .embed
        .figure
        .as_ref()
        .zip(session.run.as_ref())
        .is_some_and(|(it, run)| it.end().is_some_and(|end| end <= run.world().now()));
    match message {
        FigureMessage::Press(index) => press::press(session, index),
        FigureMessage::Restart => {
            press::rewind(session);
            play_from_start(session);
        }
        FigureMessage::TogglePlay if session.playback.playing => session.playback.pause(),
        FigureMessage::TogglePlay if is_at_end => play_from_start(session),
        FigureMessage::TogglePlay => session.playback.play(),
        FigureMessage::Seek(position) => seek(session, position),
    }
}

/// The scale of a replay's scrubber.
pub(crate) fn scrubber(session: &Session) -> Option<Scrubber> {
    let figure = session.embed.figure.as_ref().filter(|it| it.is_replay)?;
    let run = session.run.as_ref()?;
    Some(Scrubber::new(run, figure.start?.at..figure.end().unwrap_or(run.timeline().horizon())))
}

fn seek(session: &mut Session, position: u32) {
    if let Some(scrubber) = scrubber(session) {
        session.playback_handler().seek(scrubber.moment(position));
    }
}

/// Plays a replay from its first moment. Other figures stay as they are.
fn play_from_start(session: &mut Session) {
    let Some(scrubber) = scrubber(session) else { return };
    session.playback_handler().seek(scrubber.moment(0));
    let Some(figure) = &mut session.embed.figure else { return };
    figure.paused_until = session.playback.wall_us + FIRST_MOMENT_US;
    session.simulation.narration.restart();
    session.playback.play();
}

/// Shows the end of what is playing at once.
pub fn skip_to_end(session: &mut Session) {
    let Some(figure) = &mut session.embed.figure else { return };
    figure.paused_until = 0;
    let Some(run) = &session.run else { return };
    let end = figure.end().unwrap_or(run.world().now());
    end_brief_refusal(session);
    session.playback_handler().seek(end);
}

/// Runs before and after a request of the article's script that changes the run.
pub(crate) fn sync_request(session: &mut Session) {
    if session.embed.figure.iter().any(|it| it.end().is_some()) {
        skip_to_end(session);
    }
    let (Some(figure), Some(run)) = (&mut session.embed.figure, &session.run) else { return };
    (figure.is_script_driven, figure.last_press) = (true, None);
    if figure.timing != Timing::Free {
        figure.timing = Timing::WhileEventful(run.world().now() + AFTER_REQUEST);
        session.playback.play();
    }
    session.playback.limit = None;
}

/// Leaves time to the article's script, which has asked to play or to seek.
pub(crate) fn release_time(session: &mut Session) {
    if let Some(figure) = &mut session.embed.figure {
        (figure.timing, figure.is_script_driven, session.playback.limit) =
            (Timing::Free, true, None);
    }
}

/// Runs after every message. Sets how far time may run, and pauses when everything has been shown.
pub(super) fn limit_time(session: &mut Session) {
    end_brief_refusal(session);
    let (Some(figure), Some(run)) = (&session.embed.figure, &session.run) else { return };
    let (now, playback) = (run.world().now(), &session.playback);
    let is_showing = playback.auto_speed.steps_shown() < run.narration_steps().len()
        || session.navigation.requests.position().is_some_and(|(_, is_playing)| is_playing);
    let (limit, is_over) = match figure.timing {
        _ if figure.start.is_none() || playback.wall_us < figure.paused_until => (Some(now), false),
        Timing::Until(end) => (Some(end), end <= now),
        Timing::WhileEventful(earliest_end) => {
            (None, earliest_end <= now && !is_eventful(session, run))
        }
        Timing::Free => (None, false),
    };
    session.playback.limit = limit;
    if is_over && !is_showing {
        session.playback.pause();
    }
}

/// Gives the caption back to the press that a refusal has interrupted, once playback no longer waits.
fn end_brief_refusal(session: &mut Session) {
    let waits_no_more = |it: &&mut Figure| it.paused_until <= session.playback.wall_us;
    if let Some(figure) = session.embed.figure.as_mut().filter(waits_no_more)
        && std::mem::take(&mut figure.is_refusal_brief)
    {
        session.notice = None;
    }
}

fn is_eventful(session: &Session, run: &Run) -> bool {
    run.has_open_failure() || run.operations().is_active() || session.is_busy()
}
