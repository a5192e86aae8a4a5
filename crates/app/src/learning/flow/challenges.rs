//! Opens the list of challenges, the course's end and challenge links, and saves the learner's results.

use super::course_steps;
use crate::Session;
use crate::effects::{Effect, HistoryUpdate};
use crate::learning::challenges::received::{Received, SavedLink};
use crate::learning::challenges::{Revision, current_mistake};
use crate::lessons::course_progress::{ChallengeScreen, Destination};
use crate::lessons::saved_progress::results::SavedChallenge;
use slotlab_ui_protocol::msg::course::CourseMsg;
use slotlab_ui_protocol::page::{Dialog, StageKind};
use slotlab_ui_protocol::view::challenges::ChallengesMessage;
use crate::formats::{Handout, OWN};

#[inline(never)]
pub(crate) fn update(session: &mut Session, message: ChallengesMessage) {
    match message {
        ChallengesMessage::Outline => {
            session.show_dialog(Some(Dialog::Lessons));
            session.challenges.screen = None;
            session.class.course_state.is_addressed = true;
            session.effects.push(Effect::Address(HistoryUpdate::Step, session.shelf.open().lab.0));
        }
        ChallengesMessage::Leave => {
            session.effects.push(Effect::Address(HistoryUpdate::Step, session.shelf.open().lab.0));
            session.show_dialog(None);
            session.leave_lesson();
        }
        ChallengesMessage::Share => {
            session.show_dialog(Some(Dialog::Lessons));
            let state = &mut session.challenges;
            (state.is_sharing, state.was_open) = (true, true);
            (state.includes_solution, state.screen) = (false, None);
        }
        ChallengesMessage::IncludeSolution(is_on) => session.challenges.includes_solution = is_on,
        ChallengesMessage::ShowReceived => {
            course_steps::request(session, Destination::Screen(ChallengeScreen::Received));
        }
        ChallengesMessage::Accept => accept(session),
        ChallengesMessage::Watch => watch(session),
    }
}

#[inline(never)]
pub(crate) fn open_link(session: &mut Session, text: &str) {
    let received = Received::new(SavedLink { text: text.into(), ..SavedLink::default() });
    session.effects.push(received.save());
    session.challenges.received = Some(received);
    session.challenges.screen = None;
    course_steps::wait_for_lessons(session, Destination::Screen(ChallengeScreen::Received));
}

/// Opens the received challenge and continues any unfinished work on it. A challenge that a teacher wrote opens like
/// any other handed-out exercise.
fn accept(session: &mut Session) {
    let Some(received) = &mut session.challenges.received else { return };
    received.saved.target = received.target();
    session.effects.push(received.save());
    let Ok(lesson) = received.challenge(&session.class) else { return };
    let (id, text) = (lesson.id.clone(), lesson.text.clone());
    if id == OWN {
        session.open_handout(Handout::File(text));
    } else {
        course_steps::on_course(session, CourseMsg::Lesson(id, Some(0)));
    }
}

/// Plays the solution in the received challenge link, and records that the learner has seen it.
fn watch(session: &mut Session) {
    let Some(received) = &mut session.challenges.received else { return };
    let (Some(link), Ok(lesson)) =
        (received.run_link().map(str::to_owned), received.challenge(&session.class))
    else {
        return;
    };
    let (id, title) = (lesson.id.clone(), lesson.title.clone());
    received.is_opening = true;
    if id != OWN && received.target().is_some() {
        session
            .lessons()
            .save_challenge(id, SavedChallenge { best: None, has_seen_solution: true });
    }
    session.watch_hand_in(&link);
    session.desk.watched_student = Some((title, Vec::new()));
}

/// Runs after every message. Updates the challenge screens and saves new results.
pub(crate) fn follow(session: &mut Session) {
    if session.class.loaded_library.is_some() {
        follow_dialog(session);
        follow_received(session);
        save_results(session);
    }
}

#[inline(never)]
fn follow_dialog(session: &mut Session) {
    let (state, class) = (&mut session.challenges, &session.class);
    let is_open = session.page.dialog == Some(Dialog::Lessons);
    let was_open = std::mem::replace(&mut state.was_open, is_open);
    if !is_open {
        (state.is_sharing, state.screen) = (false, None);
        return;
    }
    let is_challenge =
        class.open_lesson().is_some_and(|(it, _)| it.challenge.is_some() && !it.is_excerpt());
    let asks_for_outline =
        class.course_state.is_addressed || class.came.is_some() || class.has_damaged_file;
    if !was_open && is_challenge && state.screen.is_none() && !asks_for_outline {
        course_steps::on_course(session, CourseMsg::Challenges);
    } else if !was_open && state.screen.is_none() && !asks_for_outline {
        course_steps::add_history_entry(session);
    }
}

#[inline(never)]
fn follow_received(session: &mut Session) {
    let is_watching = session.shows_hand_in();
    let Some(received) = &mut session.challenges.received else { return };
    if session.challenges.screen == Some(ChallengeScreen::Received) {
        received.advance(&session.class);
    }
    if session.opening.is_none() && std::mem::take(&mut received.is_opening) {
        let has_opened = session.desk.watched_student.take().is_none() && is_watching;
        received.saved.watched = has_opened.then_some(session.shelf.open().lab);
        session.effects.push(received.save());
        session.past.hide_toast();
        if let Some((lab, lesson)) =
            received.saved.watched.zip(received.challenge(&session.class).ok())
        {
            session.shelf.rename(lab, lesson.title.clone());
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
    let previous = std::mem::replace(&mut session.challenges.recorded, revision);
    if revision.is_none() || revision == previous {
        return;
    }
    if let Some((id, result)) = session.lesson_state().challenge_result() {
        session.lessons().save_challenge(id, result);
    }
    let mistake = current_mistake(session.lesson_state(), session.page.lang);
    session.lessons().save_mistake(mistake);
}
