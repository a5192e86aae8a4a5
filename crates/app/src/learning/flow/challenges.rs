//! Opens the list of challenges, the course's end and challenge links, and saves the learner's results.

use super::course_steps;
use crate::Session;
use crate::formats::{CUSTOM_ID, Handout};
use crate::learning::challenges::received::{Received, SavedLink};
use crate::learning::challenges::{Revision, current_mistake};
use crate::lessons::course_progress::{ChallengeScreen, Destination};
use crate::lessons::saved_progress::results::SavedChallenge;
use slotlab_ui_protocol::effect::{Effect, HistoryUpdate};
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::page::{Dialog, StageKind};
use slotlab_ui_protocol::view::challenges::ChallengesMessage;

#[inline(never)]
pub(crate) fn update(session: &mut Session, message: ChallengesMessage) {
    match message {
        ChallengesMessage::Outline => {
            session.show_dialog(Some(Dialog::Lessons));
            session.learning.challenges.screen = None;
            session.lessons.course_state.is_opened_by_address = true;
            session
                .effects
                .push(Effect::UpdateHistory(HistoryUpdate::Push, session.labs.open().lab.0));
        }
        ChallengesMessage::Leave => {
            session
                .effects
                .push(Effect::UpdateHistory(HistoryUpdate::Push, session.labs.open().lab.0));
            session.show_dialog(None);
            session.leave_lesson();
        }
        ChallengesMessage::Share => {
            session.show_dialog(Some(Dialog::Lessons));
            let state = &mut session.learning.challenges;
            (state.is_sharing, state.was_open) = (true, true);
            (state.includes_solution, state.screen) = (false, None);
        }
        ChallengesMessage::IncludeSolution(is_on) => {
            session.learning.challenges.includes_solution = is_on
        }
        ChallengesMessage::ShowReceived => {
            course_steps::navigate_when_loaded(
                session,
                Destination::Screen(ChallengeScreen::Received),
            );
        }
        ChallengesMessage::Accept => accept(session),
        ChallengesMessage::Watch => watch(session),
    }
}

pub(crate) fn open_link(session: &mut Session, text: &str) {
    let received = Received::new(SavedLink { text: text.into(), ..SavedLink::default() });
    session.effects.push(received.save());
    session.learning.challenges.received = Some(received);
    session.learning.challenges.screen = None;
    course_steps::wait_for_lessons(session, Destination::Screen(ChallengeScreen::Received));
}

/// Opens the received challenge and continues any unfinished work on it. A challenge that a teacher wrote opens like
/// any other handed-out exercise.
fn accept(session: &mut Session) {
    let Some(received) = &mut session.learning.challenges.received else { return };
    received.saved.target = received.target();
    session.effects.push(received.save());
    let Ok(lesson) = received.challenge(&session.lessons) else { return };
    let (id, text) = (lesson.id.clone(), lesson.text.clone());
    if id == CUSTOM_ID {
        session.open_handout(Handout::File(text));
    } else {
        course_steps::on_course(session, CourseMessage::Lesson(id, Some(0)));
    }
}

/// Plays the solution in the received challenge link, and records that the learner has seen it.
fn watch(session: &mut Session) {
    let Some(received) = &mut session.learning.challenges.received else { return };
    let (Some(link), Ok(lesson)) =
        (received.run_link().map(str::to_owned), received.challenge(&session.lessons))
    else {
        return;
    };
    let (id, title) = (lesson.id.clone(), lesson.title.clone());
    received.is_opening = true;
    if id != CUSTOM_ID && received.target().is_some() {
        session
            .lesson_handler()
            .save_challenge(id, SavedChallenge { best: None, has_seen_solution: true });
    }
    session.watch_hand_in(&link);
    session.classroom.watched_student = Some((title, Vec::new()));
}

/// Runs after every message. Updates the challenge screens and saves new results.
pub(crate) fn sync(session: &mut Session) {
    if session.lessons.loaded_library.is_some() {
        sync_dialog(session);
        sync_received(session);
        save_results(session);
    }
}

#[inline(never)]
fn sync_dialog(session: &mut Session) {
    let (state, lessons) = (&mut session.learning.challenges, &session.lessons);
    let is_open = session.page.dialog == Some(Dialog::Lessons);
    let was_open = std::mem::replace(&mut state.was_open, is_open);
    if !is_open {
        (state.is_sharing, state.screen) = (false, None);
        return;
    }
    let is_challenge =
        lessons.open_lesson().is_some_and(|(it, _)| it.challenge.is_some() && !it.is_excerpt());
    let asks_for_outline = lessons.course_state.is_opened_by_address
        || lessons.imported_count.is_some()
        || lessons.has_damaged_file;
    if !was_open && is_challenge && state.screen.is_none() && !asks_for_outline {
        course_steps::on_course(session, CourseMessage::Challenges);
    } else if !was_open && state.screen.is_none() && !asks_for_outline {
        course_steps::add_history_entry(session);
    }
}

#[inline(never)]
fn sync_received(session: &mut Session) {
    let is_watching = session.shows_hand_in();
    let Some(received) = &mut session.learning.challenges.received else { return };
    if session.learning.challenges.screen == Some(ChallengeScreen::Received) {
        received.advance(&session.lessons);
    }
    if session.opening.is_none() && std::mem::take(&mut received.is_opening) {
        let has_opened = session.classroom.watched_student.take().is_none() && is_watching;
        received.saved.solution_lab = has_opened.then_some(session.labs.open().lab);
        session.effects.push(received.save());
        session.undo.history.hide_toast();
        if let Some((lab, lesson)) =
            received.saved.solution_lab.zip(received.challenge(&session.lessons).ok())
        {
            session.labs.rename(lab, lesson.title.clone());
            let has_hosts = lesson.parts[0].design.is_some();
            session.navigation.show_cluster(if has_hosts {
                StageKind::Hosts
            } else {
                StageKind::Ring
            });
        }
    }
}

#[inline(never)]
fn save_results(session: &mut Session) {
    let revision = Revision::of(session.lesson_state());
    let previous = std::mem::replace(&mut session.learning.challenges.saved_revision, revision);
    if revision.is_none() || revision == previous {
        return;
    }
    if let Some((id, result)) = session.lesson_state().challenge_result() {
        session.lesson_handler().save_challenge(id, result);
    }
    let mistake = current_mistake(session.lesson_state(), session.page.lang);
    session.lesson_handler().save_mistake(mistake);
}
