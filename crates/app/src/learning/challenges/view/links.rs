//! View data for sharing a challenge as a link, and for the dialog that the link's recipient sees.

use super::{all_challenges, button, par, with_score};
use crate::Session;
use crate::formats::challenge_link::{ChallengeLink, ChallengeSource};
use crate::formats::hand_in::HandInError;
use crate::formats::{CUSTOM_ID, HandIn, Lesson};
use crate::learning::challenges::received::{LinkError, Received, Target};
use crate::links;
use crate::links::length_warning;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::view::challenges::{ChallengesMessage, ReceivedChallenge, ShareChallenge};
use slotlab_ui_protocol::view::rich::Rich;
use slotlab_ui_protocol::view::share::Share;

pub(super) fn share(session: &Session) -> Option<ShareChallenge> {
    let (lang, lessons, state) = (session.page.lang, &session.lessons, session.lesson_state());
    let lesson = lessons.open_challenge()?;
    let (score, solution) = if state.open_attempt().is_some() {
        (state.best_score(), state.best_solution().filter(|_| !state.withholds_solutions()))
    } else {
        let best = lessons.results().best(&lesson.id);
        (best.map(|it| it.score), best.and_then(|it| HandIn::read(it.solution.as_ref()?).ok()))
    };
    let includes_solution =
        solution.as_ref().map(|_| session.learning.challenges.includes_solution);
    let solution = solution.filter(|_| includes_solution == Some(true));
    let challenge = match lesson.id.as_str() {
        CUSTOM_ID => ChallengeSource::File(lesson.text.clone()),
        id => ChallengeSource::Name(id.into()),
    };
    let id =
        if solution.is_some() { "challenges-share-solution" } else { "challenges-share-score" };
    let description = score.map(|score| with_score(lang, id, lesson, score));
    Some(ShareChallenge {
        title: text(lang, "challenges-share-title", &[("title", lesson.title.as_str().into())]),
        text: description.unwrap_or_else(|| word(lang, "challenges-share-unsolved")),
        includes_solution,
        share: address(session, &ChallengeLink { challenge, score, solution }),
    })
}

fn address(session: &Session, link: &ChallengeLink) -> Share {
    let (lang, page) = (session.page.lang, links::prefix(&session.page));
    let link =
        Some(format!("{page}{}", link.to_text())).filter(|it| ChallengeLink::read(it).is_ok());
    let note = match &link {
        Some(link) => length_warning(lang, link).unwrap_or_default(),
        None => word(lang, "challenges-link-too-large"),
    };
    let link_warning = links::host_warning(&session.page);
    Share { link, note, can_save: false, link_warning }
}

/// The score to beat in the open challenge, and how the learner's try compares.
pub(super) fn target(session: &Session, lesson: &Lesson) -> Option<String> {
    let (lang, received) = (session.page.lang, session.learning.challenges.received.as_ref()?);
    received.challenge(&session.lessons).ok().filter(|it| it.digest == lesson.digest)?;
    let target = received.saved.target?;
    let (Target::Claimed(score) | Target::Verified(score)) = target;
    let id = match session.lesson_state().best_score() {
        Some(best) if best < score => "challenges-beaten",
        Some(best) if best == score => "challenges-tied",
        _ => "challenges-to-beat",
    };
    Some(target_text(lang, id, lesson, target))
}

fn target_text(lang: Lang, id: &str, lesson: &Lesson, target: Target) -> String {
    let score = match target {
        Target::Claimed(score) => with_score(lang, "challenges-claimed", lesson, score),
        Target::Verified(score) => with_score(lang, "challenges-score", lesson, score),
    };
    text(lang, id, &[("score", score.into())])
}

pub(super) fn received(session: &Session, received: &Received) -> ReceivedChallenge {
    let lang = session.page.lang;
    let lesson = match received.challenge(&session.lessons) {
        Ok(lesson) => lesson,
        Err(error) => return unreadable(lang, error),
    };
    let score = received.target().map(|it| target_text(lang, "challenges-to-beat", lesson, it));
    let best = session.lessons.results().best(&lesson.id).map(|it| ("challenges-best", it.score));
    let scores = par(lesson)
        .filter(|_| best.is_some())
        .map(|it| ("challenges-par", it))
        .into_iter()
        .chain(best);
    let mut view = ReceivedChallenge {
        title: text(lang, "challenges-received", &[("title", lesson.title.as_str().into())]),
        text: lesson.challenge.iter().map(|it| Rich::from_markup(&it.summary).to_text()).collect(),
        score: score.unwrap_or_default(),
        evidence: verification_text(lang, lesson, received).unwrap_or_default(),
        notes: scores.map(|(id, score)| with_score(lang, id, lesson, score)).collect(),
        buttons: vec![button(lang, "challenges-accept", ChallengesMessage::Accept)],
    };
    if received.run_link().is_some() {
        view.buttons.push(button(lang, "challenges-watch", ChallengesMessage::Watch));
        let marks_score = lesson.id != CUSTOM_ID && received.target().is_some();
        view.notes.extend(marks_score.then(|| word(lang, "challenges-watch-note")));
    }
    view
}

fn verification_text(lang: Lang, lesson: &Lesson, received: &Received) -> Option<String> {
    let link = received.link.as_ref().ok()?;
    let id = match (&received.replayed, link.score) {
        (None, _) if link.solution.is_some() => "challenges-replaying",
        (None, claim) => claim.map(|_| "challenges-no-solution")?,
        (Some(Err(HandInError::WrongExercise)), _) => "challenges-other-version",
        (Some(Err(_)), _) => "challenges-not-replayed",
        (Some(Ok(replayed)), _) if replayed.score.is_none() => "challenges-not-solved",
        (Some(Ok(replayed)), Some(claim)) if replayed.score != Some(claim) => {
            return Some(with_score(lang, "challenges-wrong-claim", lesson, claim));
        }
        (Some(Ok(_)), _) => "challenges-verified",
    };
    Some(word(lang, id))
}

fn unreadable(lang: Lang, error: LinkError) -> ReceivedChallenge {
    let text = match error {
        LinkError::InvalidFile(error) => error.description(lang),
        LinkError::NoChallenge => word(lang, "challenges-link-unknown"),
        LinkError::Unreadable(HandInError::NewerVersion) => word(lang, "challenges-link-newer"),
        LinkError::Unreadable(HandInError::TooLarge) => word(lang, "challenges-link-too-large"),
        LinkError::Unreadable(_) => word(lang, "challenges-link-damaged"),
    };
    let (title, buttons) = (word(lang, "challenges-link-error"), vec![all_challenges(lang)]);
    ReceivedChallenge { title, text, buttons, ..ReceivedChallenge::default() }
}
