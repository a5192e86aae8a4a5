//! Takes a learner through an incident: opening it, its clock, what it withholds, and its debrief.

use super::{evidence, lab};
use crate::Session;
use crate::formats::Task;
use crate::lessons::debrief::Debrief;
use crate::lessons::{PartPhase, ValuesAt};
use crate::simulation::explanation::typed_line;
use crate::simulation::run::branch_switch::RunMark;
use slotlab_common::primitives::{Millis, Seed, Time};
use slotlab_ui_protocol::effect::Effect;
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use slotlab_ui_protocol::messages::{
    ConsoleMessage, Message, PageMessage, PlaybackMessage, ShareMessage,
};
use slotlab_ui_protocol::page::{ConsoleTab, Dialog};
use slotlab_what_if::checks::CheckValue;
use slotlab_what_if::checks::application::calls_until;

/// How long time runs after an action, and at most while a command has not ended.
const AFTER_ACTION: Millis = Millis(2_000);
const WHILE_BUSY: Millis = Millis(15_000);
/// How much of the healthy cluster the replay shows, in microseconds.
const REPLAY_LEAD_US: u64 = 2_000_000;

/// Opens the incident with this number where it was left, or without one the next incident. False if there is none.
#[inline(never)]
pub(super) fn open(session: &mut Session, number: Option<u64>) -> bool {
    let is_new = number.is_none();
    let number = number.or_else(|| session.lessons.next_incident(Seed(session.labs.date())));
    let Some((number, lesson)) =
        number.and_then(|it| Some((it, session.lessons.incident_with_number(it)?)))
    else {
        return false;
    };
    let (id, name) = (lesson.id.clone(), number.to_string());
    session.update_lab_store();
    let has_number = |lab| {
        let bookmark = session.labs.get(lab).and_then(|it| it.lesson.as_ref()?.bookmark.as_ref());
        !is_new
            && bookmark.and_then(|it| it.active.values.as_ref()).is_some_and(|it| it.name == name)
    };
    let unfinished = lab::unfinished(session, &id);
    if unfinished.contains(&session.labs.open().lab) && has_number(session.labs.open().lab) {
        session.show_dialog(None);
    } else if unfinished.last().is_some_and(|it| has_number(*it)) {
        lab::open(session, &id);
    } else {
        session.lessons.requested_incident = Some(number);
        session.start_lesson(&id, None, None);
        session.lessons.requested_incident = None;
    }
    true
}

/// Whether a message would show the cluster's true state or move the cursor while the cause is hidden.
pub(crate) fn reveals_cause(session: &Session, message: &Message) -> bool {
    let reveals = match message {
        Message::Playback(it) => !matches!(it, PlaybackMessage::Hold(_)),
        Message::Console(ConsoleMessage::ShowTab(tab)) => *tab != ConsoleTab::Cli,
        Message::Undo(_)
        | Message::Topic(_)
        | Message::Why(_)
        | Message::Diagnosis(_)
        | Message::Console(ConsoleMessage::WatchBoot)
        | Message::Share(ShareMessage::OpenInWindow)
        | Message::LessonScreen(LessonScreenMessage::OpenInPlayground)
        | Message::Page(PageMessage::Dialog(Some(
            Dialog::Share | Dialog::Embed | Dialog::Author,
        ))) => true,
        _ => false,
    };
    reveals && session.lessons.hides_cause()
}

/// Brings the console to the front of a narrow window, if a command was typed since `mark`.
pub(crate) fn show_reply(session: &mut Session, mark: &RunMark) {
    let mut actions = session.run.iter().flat_map(|run| run.actions_since(mark));
    session.page.open.console |=
        session.lessons.hides_cause() && actions.any(|it| typed_line(it).is_some());
}

/// Runs after every message.
pub(crate) fn sync(session: &mut Session) {
    if session.lessons.is_in_incident() && !session.lessons.is_headless {
        sync_open(session);
    }
}

#[inline(never)]
fn sync_open(session: &mut Session) {
    let (Some(at), Some(run)) = (&session.lessons.active, &session.run) else { return };
    let Some(begin) = at.part_start().filter(|_| at.debrief.is_none()) else { return };
    if at.phase == PartPhase::Solved {
        return finish(session);
    }
    let last_of_setup = begin.log_len.checked_sub(1).and_then(|it| run.log().get(it));
    session.console.cleared_until =
        session.console.cleared_until.max(last_of_setup.map(|it| it.id));
    session.page.console = ConsoleTab::Cli;
    // Reading costs no time.
    let acted_at =
        run.timeline().applied_actions().last().map(|it| it.0).filter(|it| begin.at < *it);
    let span = if session.is_busy() { WHILE_BUSY } else { AFTER_ACTION };
    let is_running = acted_at.is_some_and(|it| run.world().now() < it + span);
    session.playback.set_playing(is_running);
    session.simulation.awaits_first_action = !is_running;
    if is_missed(session) {
        session.lesson_handler().save_incident_result(true);
    }
}

/// Whether the learner has given a wrong answer or opened the solution.
fn is_missed(session: &Session) -> bool {
    let (state, hints) =
        (session.lesson_state(), session.lessons.active.as_ref().map_or(0, |at| at.hints));
    let task = state.part().map(|it| &it.task);
    matches!(task, Some(Task::Exercise(it)) if it.hints_before_solution() < hints)
        || state.questions().iter().any(|it| it.answer.is_some() && !it.is_right)
}

/// Ends the incident unsolved. Assigned work cannot be given up, because the debrief has its answers.
pub(super) fn give_up(session: &mut Session) {
    if session.lessons.hides_cause() && session.open_attempt().is_none() {
        session.lesson_handler().freeze_result();
        finish(session);
    }
}

/// Opens the debrief, and begins its replay.
#[inline(never)]
fn finish(session: &mut Session) {
    let debrief = debrief(session);
    let Some(at) = &mut session.lessons.active else { return };
    at.debrief = debrief.map(Box::new);
    let is_missed = at.phase != PartPhase::Solved;
    session.lesson_handler().save_incident_result(is_missed);
    session.console.queue = Default::default();
    session.page.open.console = false;
    replay(session);
    session.labs.schedule_save();
    session.effects.push(Effect::ResetTextScroll);
    session.effects.push(Effect::Focus("lesson-title"));
}

/// Plays the incident again from shortly before its fault, if its debrief is open.
pub(super) fn replay(session: &mut Session) {
    let Some(debrief) = session.lessons.active.as_ref().and_then(|at| at.debrief.as_ref()) else {
        return;
    };
    let from = debrief.replay_from;
    session.playback_handler().seek(from);
    session.simulation.awaits_first_action = false;
    session.playback.play();
}

fn debrief(session: &Session) -> Option<Debrief> {
    let (state, run) = (session.lesson_state(), session.run.as_ref()?);
    let alert_at = session.lessons.active.as_ref()?.part_start()?.at;
    let failures = || calls_until(run.world(), run.world().now()).filter(|it| it.has_failed);
    let onset = failures().next().map_or(alert_at, |it| it.ended_at);
    let end = failures().next_back().map_or(alert_at, |it| it.ended_at);
    let setup = run.timeline().applied_actions().iter().map(|it| it.0);
    let fault_at = setup.take_while(|it| *it <= onset).last().unwrap_or(onset);
    // As a check, the count is unknown whenever the rule that uses it is.
    let damaged_keys = match state.evaluate(ValuesAt::Now, "keys_damaged(\"\")").flatten() {
        Some(CheckValue::Number(count)) => Some(count),
        _ => None,
    };
    Some(Debrief {
        replay_from: Time(fault_at.0.saturating_sub(REPLAY_LEAD_US)).max(run.start()),
        outage_before_us: alert_at.micros_since(onset),
        outage_after_us: end.micros_since(alert_at),
        failed_writes: failures().filter(|it| alert_at < it.ended_at).count(),
        damaged_keys,
        outputs: evidence::outputs(session),
    })
}
