//! The grid of challenges, with the learner's best scores.

use super::{par, with_score};
use crate::app::Session;
use crate::app::lessons::Attended;
use crate::protocol::internal::Message;
use crate::protocol::internal::challenges::{
    ChallengeCard, ChallengeGroup, ChallengeList, ChallengeStatus, CourseEnding,
};
use crate::protocol::msg::course::CourseMsg;
use crate::protocol::view::rich::Rich;
use crate::say::{text, word};
use crate::teach::ParsedLesson;
use crate::teach::challenge::Mechanism;

pub(super) fn draw(session: &Session, ending: Option<Box<CourseEnding>>) -> ChallengeList {
    let (lang, all) = (session.page.lang, session.class.challenges());
    let next = all.iter().find(|it| session.class.results().best(&it.id).is_none());
    let group = |mechanism: Mechanism| {
        let own = all.iter().filter(|it| it.challenge.iter().any(|it| it.mechanism == mechanism));
        let cards =
            own.filter_map(|it| card(session, it, next.is_some_and(|next| next.id == it.id)));
        let title = text(lang, "play-mechanism", &[("key", mechanism.key().into())]);
        ChallengeGroup { title, cards: cards.collect() }
    };
    let groups = Vec::from(Mechanism::ALL.map(group));
    let count =
        |status| groups.iter().flat_map(|it| &it.cards).filter(|it| it.status == status).count();
    let at_par = count(ChallengeStatus::Par);
    let args =
        [("solved", (at_par + count(ChallengeStatus::Solved)).into()), ("par", at_par.into())];
    ChallengeList {
        title: text(lang, "challenges-count", &[("count", all.len().into())]),
        summary: text(lang, "challenges-summary", &args),
        groups,
        ending,
    }
}

fn card(session: &Session, lesson: &ParsedLesson, is_next: bool) -> Option<ChallengeCard> {
    use ChallengeStatus::{Next, Par, Solved, Unsolved};
    let (lang, challenge, par) = (session.page.lang, lesson.challenge.as_ref()?, par(lesson)?);
    let best = session.class.results().best(&lesson.id);
    let verb =
        if is_started(session, &lesson.id) { "challenges-continue" } else { "challenges-start" };
    let (status, verdict, score) = match best {
        None => (if is_next { Next } else { Unsolved }, Some(verb), "challenges-par"),
        Some(best) if best.is_assisted => (Solved, None, "challenges-assisted"),
        Some(best) if best.score < par => (Par, Some("challenges-under-par"), "challenges-score"),
        Some(best) if best.score == par => (Par, Some("challenges-at-par"), "challenges-score"),
        Some(_) => (Solved, None, "challenges-over-par"),
    };
    let kind = text(lang, "play-kind", &[("key", challenge.kind.key().into())]);
    let level = text(lang, "play-level", &[("key", challenge.level.key().into())]);
    Some(ChallengeCard {
        label: format!("{} · {kind} · {level}", lesson.order),
        title: lesson.title.clone(),
        summary: Rich::marked(&challenge.summary).to_text(),
        status,
        verdict: verdict.map(|id| word(lang, id)).unwrap_or_default(),
        score: with_score(lang, score, lesson, best.map_or(par, |it| it.score)),
        open: Message::Course(CourseMsg::Lesson(lesson.id.clone(), Some(0))),
    })
}

/// Whether opening the challenge resumes something that the learner did in it.
fn is_started(session: &Session, id: &str) -> bool {
    let is_after_begin =
        |at: &Attended, actions| at.begin().is_some_and(|it| it.mark.user_actions() < actions);
    let is_open = session.visit().is_some_and(|it| it.id == id && it.is_self_study());
    if is_open && let (Some(at), Some(run)) = (&session.class.at, &session.run) {
        return is_after_begin(at, run.user_actions());
    }
    let saved = session.shelf.unfinished(id).pop().and_then(|lab| {
        let lab = session.shelf.get(lab)?;
        Some((&lab.lesson.as_ref()?.bookmark.as_ref()?.at, lab.runs.last()?.acts))
    });
    saved.is_some_and(|(at, actions)| is_after_begin(at, actions))
}
