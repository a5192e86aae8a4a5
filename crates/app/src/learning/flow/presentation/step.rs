//! Handles Next and Back within a presented lesson step. To go back past a change of the cluster, the step is restarted
//! and repeated up to that point.

use crate::Session;
use crate::learning::flow::{design, input};
use crate::lessons::PartPhase;
use crate::lessons::handler::{PART_START_GAP, REPLY_US};
use crate::lessons::presentation::press::{Press, Reveal, is_wait};
use crate::lessons::presentation::saved::Cursor;
use slotlab_common::primitives::Time;
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::PlaybackMessage;
use slotlab_ui_protocol::messages::lessons::{LessonLine, LessonsMessage};
use slotlab_ui_protocol::page::Topic;

/// How long a solution may take to reach its goals after its last line.
const RESULT_TIMEOUT_US: u64 = 60_000_000;
/// How often the goals are checked while time is skipped.
const CHECK_INTERVAL_US: u64 = 1_000_000;

/// Advances within the step. False at its end.
pub(super) fn next(session: &mut Session) -> bool {
    (session.controls.menu, session.page.open_term) = (None, None);
    if session.lesson_state().steps_through_events() {
        session.playback_handler().step_forward();
        return true;
    }
    press(session)
}

/// Does what Next does at this point of the step. Returns whether the cursor moved.
fn press(session: &mut Session) -> bool {
    let (before, effects) = (session.lesson_state().cursor(), session.effects.0.len());
    let Some(press) = session.lesson_state().next_press() else { return false };
    match press {
        Press::Round(round) => {
            let Some(presented) = session.lessons.presented_mut() else { return false };
            presented.round = round;
        }
        Press::Run => session.run_prediction(),
        Press::SkipToEnd => session.on_lesson_message(LessonsMessage::SkipToEnd),
        Press::Hint => session.lesson_handler().open_hint(),
        Press::Line(_) | Press::FillAnswer => {
            if !run_solution(session) {
                return false;
            }
        }
        Press::AwaitResult => {
            if !await_result(session) {
                return false;
            }
        }
        Press::Reveal(_) => {
            let Some(shown) = session.lessons.presented().map(|it| it.reveals_shown) else {
                return false;
            };
            if !show_reveal(session, shown + 1) {
                return false;
            }
        }
        Press::AskFollowUp => session.lessons.open_follow_up(),
        Press::AnswerFollowUp(right) => {
            session.on_lesson_message(LessonsMessage::AnswerFollowUp(right))
        }
    }
    check(session);
    keep_focus(session, effects);
    before != session.lesson_state().cursor()
}

fn check(session: &mut Session) {
    session.check_part_progress();
    input::sync(session);
    design::sync(session);
    show_outcome(session);
}

/// A prediction shows what happened as soon as its run has ended.
fn show_outcome(session: &mut Session) {
    let is_watched =
        session.lessons.active.iter().any(|at| matches!(at.phase, PartPhase::Watched(_)));
    if is_watched && session.lesson_state().cursor() == Some(Cursor::Result(0)) {
        show_reveal(session, 1);
    }
}

/// Drops the focus effects from index `from` on, so that Enter can press the same button again.
fn keep_focus(session: &mut Session, from: usize) {
    let added = session.effects.0.split_off(from).into_iter();
    session.effects.0.extend(added.filter(|it| {
        !matches!(it, Effect::ScrollToTop(_) | Effect::ScrollIntoView(_) | Effect::Focus(_))
    }));
}

pub(super) fn advance_to(session: &mut Session, target: Cursor) {
    check(session);
    while session.lesson_state().cursor() < Some(target) && press(session) {}
}

/// Goes back within the step. False at its beginning.
pub(super) fn back(session: &mut Session) -> bool {
    let (state, effects) = (session.lesson_state(), session.effects.0.len());
    let (Some(cursor), Some(previous)) = (state.cursor(), state.previous_cursor()) else {
        return false;
    };
    match (cursor, previous) {
        (Cursor::Vote(_), Cursor::Vote(round)) | (_, Cursor::FollowUp(round)) => {
            let Some(at) = &mut session.lessons.active else { return false };
            at.follow_up_answer = None;
            let Some(presented) = session.lessons.presented_mut() else { return false };
            presented.round = round;
        }
        (Cursor::FollowUp(_), _) => {
            let Some(presented) = session.lessons.presented_mut() else { return false };
            presented.is_follow_up_asked = false;
        }
        (Cursor::Work { hints: open, .. }, Cursor::Work { hints, .. }) if hints < open => {
            let Some(at) = &mut session.lessons.active else { return false };
            at.hints = hints;
        }
        (_, Cursor::Result(shown))
            if !state.reveals().iter().take(shown + 1).any(|it| matches!(it, Reveal::Line(_))) =>
        {
            if !show_reveal(session, shown) {
                return false;
            }
        }
        (_, target) => {
            restart(session);
            advance_to(session, target);
        }
    }
    keep_focus(session, effects);
    true
}

fn restart(session: &mut Session) {
    let Some((lesson, part)) =
        session.lessons.open_lesson().map(|(lesson, at)| (lesson.clone(), at.part))
    else {
        return;
    };
    let Some(at) = &mut session.lessons.active else { return };
    at.inputs.clear();
    session.enter_part(&lesson, part);
    check(session);
}

/// Shows reveal number `shown` (from 1) of the step's result.
fn show_reveal(session: &mut Session, shown: usize) -> bool {
    skip_to_next_line(session);
    let Some(presented) = session.lessons.presented_mut() else { return false };
    (presented.reveals_shown, presented.is_follow_up_asked) = (shown, false);
    let mut reveals = session.lesson_state().reveals();
    reveals.truncate(shown);
    let has_run_lines = reveals.iter().any(|it| matches!(it, Reveal::Line(_)));
    session.navigation.open(Topic::Failover);
    session.playback.pause();
    let Some(at) = &session.lessons.active else { return false };
    match (reveals.pop(), at.phase) {
        (Some(Reveal::Line(line)), _) => session.on_lesson_message(LessonsMessage::RunLine(line)),
        (Some(Reveal::Moment(at)), _) => session.route(PlaybackMessage::Seek(at).into()),
        (_, PartPhase::Watched(prediction)) if !has_run_lines => {
            session.route(PlaybackMessage::Seek(prediction.end).into())
        }
        _ => {}
    }
    true
}

/// Runs the solution's next line. After the last line, it reveals the answer to the next graded question.
fn run_solution(session: &mut Session) -> bool {
    let Some(line) = session.next_solution_line().cloned() else {
        session.lesson_handler().reveal_answer();
        return true;
    };
    let Some(at) = &session.lessons.active else { return false };
    // A solution starts from the task's own cluster, whatever the class has tried.
    let Some(presented) = session.lessons.presented() else { return false };
    if presented.lines_run == 0 {
        let (Some(begin), Some(now)) = (at.part_start(), now(session)) else { return false };
        if begin.at + PART_START_GAP < now || !at.inputs.is_empty() {
            let (hints, answers) = (at.hints, at.answers.clone());
            restart(session);
            let Some(at) = &mut session.lessons.active else { return false };
            (at.hints, at.answers) = (hints, answers);
        }
    }
    let has_waited = skip_to_next_line(session);
    let Some(presented) = session.lessons.presented_mut() else { return false };
    presented.lines_run += 1;
    session.simulation.awaits_first_action = false;
    session.playback.pause();
    if has_waited && is_wait(&line) {
        session.playback.play();
    } else {
        session.on_lesson_message(LessonsMessage::RunLine(line));
    }
    let wait =
        if let Some(LessonLine::Wait(span)) = session.next_solution_line() { *span } else { 0 };
    let (Some(now), Some(presented)) = (now(session), session.lessons.presented_mut()) else {
        return false;
    };
    presented.next_line_at = Some(now.plus_micros(wait.max(REPLY_US)));
    true
}

fn now(session: &Session) -> Option<Time> {
    Some(session.run.as_ref()?.world().now())
}

/// Skips to when the solution's next line is due. False if none is due or the run cannot get there.
fn skip_to_next_line(session: &mut Session) -> bool {
    let Some(due) = session.lessons.presented_mut().and_then(|it| it.next_line_at.take()) else {
        return false;
    };
    skip_while_unsolved(session, due);
    seek(session, due)
}

fn await_result(session: &mut Session) -> bool {
    let Some(presented) = session.lessons.presented_mut() else { return false };
    presented.lines_run += 1;
    let Some(now) = now(session) else { return false };
    skip_while_unsolved(session, now.plus_micros(RESULT_TIMEOUT_US));
    true
}

fn skip_while_unsolved(session: &mut Session, end: Time) {
    while session.lessons.active.as_ref().is_some_and(|at| at.phase == PartPhase::Working)
        && let Some(now) = now(session).filter(|it| *it < end)
        && seek(session, end.min(now.plus_micros(CHECK_INTERVAL_US)))
    {}
}

/// Seeks forwards to `to`, never backwards. False if the run cannot get there.
fn seek(session: &mut Session, to: Time) -> bool {
    if now(session).is_some_and(|now| now < to)
        && let Some(run) = &mut session.run
    {
        run.seek(to);
        session.playback_handler().follow_cursor();
        check(session);
    }
    Some(to) <= now(session)
}

/// Ends a wait that has elapsed, and pauses when the solution's next command is due.
pub(super) fn sync(session: &mut Session) {
    show_outcome(session);
    let due = session.lessons.presented().and_then(|it| it.next_line_at);
    if due.is_none() || now(session) < due {
        return;
    }
    let Some(line) = session.next_solution_line() else { return };
    if is_wait(line) {
        run_solution(session);
        return;
    }
    let Some(presented) = session.lessons.presented_mut() else { return };
    presented.next_line_at = None;
    session.playback.pause();
}
