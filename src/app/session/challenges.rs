//! Opens the list of challenges, the course's end and challenge links, and saves the learner's results.

use super::course_steps;
use crate::app::Session;
use crate::app::challenges::received::{Received, SavedLink};
use crate::app::challenges::{Revision, current_mistake};
use crate::app::effects::{Effect, Visit};
use crate::app::lessons::course_progress::{ChallengeScreen, Destination};
use crate::app::lessons::saved_progress::results::SavedChallenge;
use crate::protocol::internal::challenges::ChallengesMessage;
use crate::protocol::msg::course::CourseMsg;
use crate::protocol::page::{Dialog, StageKind};
use crate::teach::course::CourseStep;
use crate::teach::{Handout, OWN};

#[inline(never)]
pub(super) fn update(session: &mut Session, message: ChallengesMessage) {
    match message {
        ChallengesMessage::Outline => {
            session.challenges.screen = None;
            session.class.course_state.is_addressed = true;
            session.effects.push(Effect::Address(Visit::Step, session.shelf.open().lab.0));
        }
        ChallengesMessage::Leave => {
            session.effects.push(Effect::Address(Visit::Step, session.shelf.open().lab.0));
            session.show(None);
            session.dismiss();
        }
        ChallengesMessage::Review(chapter, step) => {
            course_steps::on_course(session, CourseMsg::Step(chapter, step));
            session.challenges.reviewed = Some(CourseStep { chapter, step });
        }
        ChallengesMessage::Share => {
            session.show(Some(Dialog::Lessons));
            let state = &mut session.challenges;
            (state.is_sharing, state.was_open) = (true, true);
            state.includes_solution = state.screen == Some(ChallengeScreen::Ending);
        }
        ChallengesMessage::IncludeSolution(is_on) => session.challenges.includes_solution = is_on,
        ChallengesMessage::ShowReceived => {
            course_steps::request(session, Destination::Screen(ChallengeScreen::Received));
        }
        ChallengesMessage::Accept => _ = accept(session),
        ChallengesMessage::Watch => _ = watch(session),
    }
}

#[inline(never)]
pub(super) fn open_link(session: &mut Session, text: &str) {
    let received = Received::new(SavedLink { text: text.into(), ..SavedLink::default() });
    session.effects.push(received.save());
    session.challenges.received = Some(received);
    session.challenges.screen = None;
    course_steps::wait_for_lessons(session, Destination::Screen(ChallengeScreen::Received));
}

/// Unfinished work on the challenge continues. A teacher's own opens like any exercise that is handed out.
fn accept(session: &mut Session) -> Option<()> {
    let received = session.challenges.received.as_mut()?;
    received.saved.target = received.target();
    session.effects.push(received.save());
    let lesson = received.challenge(&session.class).ok()?;
    let (id, text) = (lesson.id.clone(), lesson.text.clone());
    if id == OWN {
        session.open_handout(Handout::File(text));
    } else {
        course_steps::on_course(session, CourseMsg::Lesson(id, Some(0)));
    }
    Some(())
}

fn watch(session: &mut Session) -> Option<()> {
    let received = session.challenges.received.as_mut()?;
    let (link, lesson) =
        (received.run_link()?.to_owned(), received.challenge(&session.class).ok()?);
    let (id, title) = (lesson.id.clone(), lesson.title.clone());
    received.is_opening = true;
    if id != OWN && received.target().is_some() {
        session
            .lessons()
            .save_challenge(id, SavedChallenge { best: None, has_seen_solution: true });
    }
    session.watch_hand_in(&link);
    session.desk.watches = Some((title, Vec::new()));
    Some(())
}

/// Runs after every message.
pub(super) fn follow(session: &mut Session) {
    if session.class.book.is_some() {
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
    state.reviewed.take_if(|it| class.course_step().is_some_and(|open| open != *it));
    if !is_open {
        // Closing the link to share uncovers the course's end.
        let returns = std::mem::take(&mut state.is_sharing) && session.page.dialog.is_none();
        state.screen = state.screen.filter(|_| returns);
        if state.screen.is_some() {
            session.show(Some(Dialog::Lessons));
        }
        return;
    }
    let is_challenge =
        class.open_lesson().is_some_and(|(it, _)| it.challenge.is_some() && !it.is_excerpt());
    let asks_for_outline = class.course_state.is_addressed || class.came.is_some();
    if !was_open && is_challenge && state.screen.is_none() && !asks_for_outline {
        course_steps::on_course(session, CourseMsg::Challenges);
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
        let has_opened = session.desk.watches.take().is_none() && is_watching;
        received.saved.watched = has_opened.then_some(session.shelf.open().lab);
        session.effects.push(received.save());
        session.past.hush();
        if let Some((lab, lesson)) =
            received.saved.watched.zip(received.challenge(&session.class).ok())
        {
            session.shelf.christen(lab, lesson.title.clone());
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
    let is_review = session.challenges.reviewed.is_some();
    session.lessons().save_mistake(mistake, is_review);
}
