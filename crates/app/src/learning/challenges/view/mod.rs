//! View data for challenges: the dialogs for sharing and receiving one, and the scores and links beside an open one.

mod links;

use crate::Session;
use crate::formats::Lesson;
use crate::lessons::course_progress::ChallengeScreen;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::challenges::{ChallengesDialog, ChallengesMessage, ChallengesView};

pub(crate) fn draw(session: &Session) -> Option<ChallengesView> {
    (session.lessons.loaded_library.is_some()
        || session.learning.challenges.is_watched(session.labs.open().lab))
    .then(|| draw_loaded(session))
}

#[inline(never)]
fn draw_loaded(session: &Session) -> ChallengesView {
    let lang = session.page.lang;
    let mut view = ChallengesView { dialog: dialog(session), ..ChallengesView::default() };
    if session.learning.challenges.is_watched(session.labs.open().lab) {
        view.links.push(button(lang, "challenges-back", ChallengesMessage::ShowReceived));
    }
    let Some(lesson) = session.lessons.open_challenge() else { return view };
    view.scores.extend(links::target(session, lesson));
    let best =
        session.lessons.results().best(&lesson.id).filter(|_| session.open_attempt().is_none());
    // The score meter already has this visit's best.
    let earlier = best.filter(|it| Some(it.score) != session.lesson_state().best_score());
    view.scores.extend(earlier.map(|it| with_score(lang, "challenges-best", lesson, it.score)));
    let is_step = session.lessons.course_step().is_some();
    if !is_step || session.lesson_state().best_score().is_some() {
        view.links.push(button(lang, "share", ChallengesMessage::Share));
    }
    if session.open_attempt().is_none() && session.screen().has_site_links {
        view.links.push(all_challenges(lang));
    }
    view
}

fn dialog(session: &Session) -> Option<ChallengesDialog> {
    let state = &session.learning.challenges;
    if state.is_sharing {
        return links::share(session).map(ChallengesDialog::Share);
    }
    let received =
        state.received.as_ref().filter(|_| state.screen == Some(ChallengeScreen::Received));
    received.map(|it| ChallengesDialog::Received(links::received(session, it)))
}

fn button(lang: Lang, id: &str, message: ChallengesMessage) -> Button {
    Button::new(word(lang, id), Message::Challenges(message))
}

fn all_challenges(lang: Lang) -> Button {
    Button::new(word(lang, "challenges-all"), Message::Course(CourseMessage::Challenges))
}

/// Formats the message `id` with `$score` (including its unit) and `$par`.
pub(crate) fn with_score(lang: Lang, id: &str, challenge: &Lesson, score: u64) -> String {
    let Some(scoring) = &challenge.parts[0].score else { return String::new() };
    text(lang, id, &[("score", scoring.amount(score).into()), ("par", scoring.par.into())])
}

fn par(challenge: &Lesson) -> Option<u64> {
    Some(challenge.parts[0].score.as_ref()?.par)
}
