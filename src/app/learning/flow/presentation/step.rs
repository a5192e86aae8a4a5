//! Handles Next and Back within a presented lesson step. To go back past a change of the cluster, the step is restarted
//! and repeated up to that point.

use crate::app::Session;
use crate::app::effects::Effect;
use crate::app::learning::flow::{design, input};
use crate::app::lessons::handler::{PART_START_GAP, REPLY_US};
use crate::app::lessons::presentation::press::{Press, Reveal, is_wait};
use crate::app::lessons::presentation::saved::Cursor;
use crate::app::lessons::{ClassMsg, PartPhase};
use crate::primitives::Time;
use crate::protocol::msg::PlaybackMessage;
use crate::protocol::page::Topic;
use crate::teach::LessonLine;

/// How long a solution may take to reach its goals after its last line.
const RESULT_TIMEOUT_US: u64 = 60_000_000;
/// How often the goals are checked while time is skipped.
const CHECK_INTERVAL_US: u64 = 1_000_000;

/// Advances within the step. `None` at its end.
pub(super) fn next(session: &mut Session) -> Option<()> {
    (session.menu, session.page.asked) = (None, None);
    if session.lesson_state().steps_through_events() {
        session.playback_handler().step_forward();
        return Some(());
    }
    press(session)
}

fn press(session: &mut Session) -> Option<()> {
    let (before, effects) = (session.lesson_state().cursor(), session.effects.0.len());
    match session.lesson_state().next_press()? {
        Press::Round(round) => session.class.presented_mut()?.round = round,
        Press::Run => session.run_prediction(),
        Press::SkipToEnd => session.on_lesson_message(ClassMsg::End),
        Press::Hint => session.lessons().open_hint(),
        Press::Line(_) | Press::FillAnswer => run_solution(session)?,
        Press::AwaitResult => await_result(session)?,
        Press::Reveal(_) => show_reveal(session, session.class.presented()?.shown + 1)?,
        Press::AskFollowUp => session.class.open_follow_up(),
        Press::AnswerFollowUp(right) => session.on_lesson_message(ClassMsg::Why(right)),
    }
    check(session);
    keep_focus(session, effects);
    (before != session.lesson_state().cursor()).then_some(())
}

fn check(session: &mut Session) {
    session.check_part_progress();
    input::follow(session);
    design::follow(session);
    show_outcome(session);
}

/// A prediction shows what happened as soon as its run has ended.
fn show_outcome(session: &mut Session) {
    let is_seen = session.class.at.iter().any(|at| matches!(at.stage, PartPhase::Seen(_)));
    if is_seen && session.lesson_state().cursor() == Some(Cursor::Result(0)) {
        show_reveal(session, 1);
    }
}

/// Drops the focus effects from index `from` on, so that Enter can press the same button again.
fn keep_focus(session: &mut Session, from: usize) {
    let added = session.effects.0.split_off(from).into_iter();
    session.effects.0.extend(
        added.filter(|it| !matches!(it, Effect::Read(_) | Effect::See(_) | Effect::Focus(_))),
    );
}

pub(super) fn advance_to(session: &mut Session, target: Cursor) {
    check(session);
    while session.lesson_state().cursor() < Some(target) && press(session).is_some() {}
}

/// Goes back within the step. `None` at its beginning.
pub(super) fn back(session: &mut Session) -> Option<()> {
    let (state, effects) = (session.lesson_state(), session.effects.0.len());
    match (state.cursor()?, state.previous_cursor()?) {
        (Cursor::Vote(_), Cursor::Vote(round)) | (_, Cursor::FollowUp(round)) => {
            session.class.at.as_mut()?.why = None;
            session.class.presented_mut()?.round = round;
        }
        (Cursor::FollowUp(_), _) => session.class.presented_mut()?.asked = false,
        (Cursor::Work { hints: open, .. }, Cursor::Work { hints, .. }) if hints < open => {
            session.class.at.as_mut()?.hints = hints
        }
        (_, Cursor::Result(shown))
            if !state.reveals().iter().take(shown + 1).any(|it| matches!(it, Reveal::Line(_))) =>
        {
            show_reveal(session, shown)?;
        }
        (_, target) => {
            restart(session);
            advance_to(session, target);
        }
    }
    keep_focus(session, effects);
    Some(())
}

fn restart(session: &mut Session) -> Option<()> {
    let (lesson, part) =
        session.class.open_lesson().map(|(lesson, at)| (lesson.clone(), at.part))?;
    session.class.at.as_mut()?.inputs.clear();
    session.enter_part(&lesson, part);
    check(session);
    Some(())
}

/// Shows reveal number `shown` (from 1) of the step's result.
#[inline(never)]
fn show_reveal(session: &mut Session, shown: usize) -> Option<()> {
    skip_to_next_line(session);
    let presented = session.class.presented_mut()?;
    (presented.shown, presented.asked) = (shown, false);
    let mut reveals = session.lesson_state().reveals();
    reveals.truncate(shown);
    let has_run_lines = reveals.iter().any(|it| matches!(it, Reveal::Line(_)));
    session.navigation.open(Topic::Failover);
    session.playback.pause();
    match (reveals.pop(), session.class.at.as_ref()?.stage) {
        (Some(Reveal::Line(line)), _) => session.on_lesson_message(ClassMsg::Do(line)),
        (Some(Reveal::Moment(at)), _) => session.route(PlaybackMessage::Seek(at).into()),
        (_, PartPhase::Seen(seeing)) if !has_run_lines => {
            session.route(PlaybackMessage::Seek(seeing.end).into())
        }
        _ => {}
    }
    Some(())
}

/// Runs the solution's next line. After the last line, it reveals the answer to the next graded question.
#[inline(never)]
fn run_solution(session: &mut Session) -> Option<()> {
    let Some(line) = session.next_solution_line().cloned() else {
        session.lessons().reveal_answer();
        return Some(());
    };
    let at = session.class.at.as_ref()?;
    // A solution starts from the task's own cluster, whatever the class has tried.
    if session.class.presented()?.lines == 0
        && (at.begin()?.at + PART_START_GAP < now(session)? || !at.inputs.is_empty())
    {
        let (hints, answers) = (at.hints, at.answers.clone());
        restart(session);
        let at = session.class.at.as_mut()?;
        (at.hints, at.answers) = (hints, answers);
    }
    let has_waited = skip_to_next_line(session).is_some();
    session.class.presented_mut()?.lines += 1;
    session.waits = false;
    session.playback.pause();
    if has_waited && is_wait(&line) {
        session.playback.play();
    } else {
        session.on_lesson_message(ClassMsg::Do(line));
    }
    let wait =
        if let Some(LessonLine::Wait(span)) = session.next_solution_line() { *span } else { 0 };
    session.class.presented_mut()?.next_line_at =
        Some(now(session)?.plus_micros(wait.max(REPLY_US)));
    Some(())
}

fn now(session: &Session) -> Option<Time> {
    Some(session.run.as_ref()?.world().now())
}

fn skip_to_next_line(session: &mut Session) -> Option<()> {
    let due = session.class.presented_mut()?.next_line_at.take()?;
    skip_while_unsolved(session, due);
    seek(session, due)
}

fn await_result(session: &mut Session) -> Option<()> {
    session.class.presented_mut()?.lines += 1;
    skip_while_unsolved(session, now(session)?.plus_micros(RESULT_TIMEOUT_US));
    Some(())
}

fn skip_while_unsolved(session: &mut Session, end: Time) -> Option<()> {
    while session.class.at.as_ref()?.stage == PartPhase::Work {
        seek(
            session,
            end.min(now(session).filter(|it| *it < end)?.plus_micros(CHECK_INTERVAL_US)),
        )?;
    }
    Some(())
}

/// Seeks forwards to `to`, never backwards. `None` if the run cannot get there.
fn seek(session: &mut Session, to: Time) -> Option<()> {
    if now(session)? < to {
        session.run.as_mut()?.seek(to);
        session.playback_handler().follow_cursor();
        check(session);
    }
    (to <= now(session)?).then_some(())
}

/// Ends a wait that has elapsed, and pauses when the solution's next command is due.
pub(super) fn follow(session: &mut Session) -> Option<()> {
    show_outcome(session);
    session.class.presented()?.next_line_at.filter(|due| Some(*due) <= now(session))?;
    if is_wait(session.next_solution_line()?) {
        return run_solution(session);
    }
    session.class.presented_mut()?.next_line_at = None;
    session.playback.pause();
    Some(())
}
