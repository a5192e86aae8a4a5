//! A challenge's heading, its score against par, and the explanation of a mistake.

use crate::Session;
use crate::formats::score::Score;
use crate::formats::{Lesson, Part, Task};
use crate::lessons::view::lesson_panel::interpolate;
use crate::lessons::view::steps;
use crate::numbers::with_separators;
use slotlab_common::i18n::{text, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::view::lesson_controls::{ChallengeHeading, ScoreView};
use slotlab_ui_protocol::view::rich::Rich;
use std::cmp::Ordering;

pub(super) fn heading(session: &Session, lesson: &Lesson) -> Option<ChallengeHeading> {
    let (lang, challenge) = (session.page.lang, lesson.challenge.as_ref()?);
    let challenges = session.lessons.challenges();
    let position = match challenges.iter().position(|it| it.id == lesson.source_id()) {
        Some(index) => text(
            lang,
            "play-position",
            &[("nth", (index + 1).into()), ("of", challenges.len().into())],
        ),
        None => word(lang, "play-challenge"),
    };
    let name = |id, key: &str| text(lang, id, &[("key", key.into())]);
    let step = steps::position(session).map(|(nth, total)| {
        text(lang, "lesson-step", &[("nth", nth.into()), ("of", total.into())])
    });
    let kind = [name("play-kind", challenge.kind.key()), name("play-level", challenge.level.key())];
    let listed = session.lessons.listed().find(|it| it.1.id == lesson.source_id());
    let mechanism = listed.map_or_else(
        || name("play-mechanism", challenge.mechanism.key()),
        |it| session.lessons.course.chapters[it.0].title.clone(),
    );
    Some(ChallengeHeading {
        position,
        mechanism,
        kind: [step.as_slice(), &kind[..]].concat().join(" · "),
    })
}

/// Whether the open task has been solved before. Until then par is hidden, because it can give the solution away.
pub(crate) fn knows_par(session: &Session) -> bool {
    let (lessons, state) = (&session.lessons, session.lesson_state());
    let earlier_best =
        lessons.open_lesson().and_then(|it| lessons.results().best(it.0.source_id()));
    earlier_best.is_some() || state.solved_score().or(state.best_score()).is_some()
}

pub(super) fn score(session: &Session, score: &Score, part: usize) -> ScoreView {
    let (lang, state) = (session.page.lang, session.lesson_state());
    let with_count = |id, n: u64| text(lang, id, &[("n", with_separators(n as usize).into())]);
    let solved = state.solved_score();
    let value = solved.or_else(|| state.live_score());
    let par = knows_par(session).then(|| with_count("play-par", score.par));
    let limits: Vec<_> =
        par.into_iter().chain(score.budget.map(|it| with_count("play-budget", it))).collect();
    let result = solved.map(|value| match value.cmp(&score.par) {
        Ordering::Less => with_count("play-under-par", score.par - value),
        Ordering::Equal => word(lang, "play-at-par"),
        Ordering::Greater => with_count("play-over-par", value - score.par),
    });
    let unit_has_label = score.amount(2).to_lowercase().contains(&score.label.to_lowercase());
    ScoreView {
        label: if unit_has_label { word(lang, "play-lower-wins") } else { score.label.clone() },
        value,
        amount: value.map_or_else(|| word(lang, "play-no-score"), |it| score.amount(it)),
        par: score.par,
        budget: score.budget,
        limits: limits.join(" · "),
        result: result.unwrap_or_default(),
        retry: (Some(score.par) < solved)
            .then_some(Message::Lessons(LessonsMessage::GoToPart(part))),
    }
}

/// Explains the learner's mistake with the part's own text, or else by the broken rule or the exceeded budget.
pub(super) fn mistake(session: &Session, part: &Part) -> Option<Rich> {
    let (lang, state) = (session.page.lang, session.lesson_state());
    let Task::Exercise(exercise) = &part.task else { return None };
    if !state.has_mistake() {
        return None;
    }
    let broken_rule = || {
        let index = state.checks()?.1.iter().position(|holds| !holds)?;
        Some(text(lang, "play-broken-rule", &[("rule", exercise.rules[index].0.as_str().into())]))
    };
    let part_text = state.mistakes().first().map(|it| (*it).to_owned());
    Some(interpolate(
        session,
        &part_text.or_else(broken_rule).unwrap_or_else(|| word(lang, "play-over-budget")),
    ))
}
