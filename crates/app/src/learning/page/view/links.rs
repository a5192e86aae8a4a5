//! Builds the entries of the Learn page (steps, lessons, challenges and drills), each with the learner's progress.

use crate::Session;
use crate::formats::challenge::Challenge;
use crate::formats::course::CourseStep;
use crate::formats::{Lesson, Task, editions};
use crate::learning::challenges::view::with_score;
use crate::lessons::ActiveLesson;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::drill::{DrillMessage, Topic};
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::view::learn::{LearnLink, LinkState};
use slotlab_ui_protocol::view::rich::Rich;

fn link(label: &str, state: LinkState, note: String, open: Message) -> LearnLink {
    LearnLink { label: Rich::from_markup(label), state, note, summary: String::new(), open }
}

pub(super) fn course(session: &Session) -> LearnLink {
    let note = word(session.page.lang, "course-offer-detail");
    link(
        &session.lessons.course.title,
        LinkState::New,
        note,
        Message::Course(CourseMessage::Continue),
    )
}

pub(super) fn on_call(lang: Lang) -> LearnLink {
    let (label, note) = (word(lang, "incident-on-call"), word(lang, "incident-offer"));
    link(&label, LinkState::New, note, Message::Course(CourseMessage::NextIncident))
}

pub(super) fn practice(lang: Lang, topic: Topic) -> LearnLink {
    let label = text(lang, "drill-exercise", &[("topic", word(lang, topic.id()).into())]);
    link(&label, LinkState::New, String::new(), Message::Drill(DrillMessage::Begin(Some(topic))))
}

/// The entry for a course step. An unfinished step shows its title instead of its rule, which would give the answer
/// away.
pub(super) fn step(
    session: &Session,
    at: CourseStep,
    current: Option<CourseStep>,
) -> Option<LearnLink> {
    let (lang, lessons) = (session.page.lang, &session.lessons);
    let (lesson, part) = lessons.course.part(at)?;
    let (part, is_done) = (&lesson.parts[part], lessons.progress.is_step_done(at));
    let state = match current {
        _ if is_done => LinkState::Done,
        Some(current) if current == at => LinkState::Current,
        _ => LinkState::New,
    };
    // Earlier releases also saved the mistakes of tasks.
    let is_question = matches!(part.task, Task::Predict(_)) || part.why_question().is_some();
    let saved = lessons.results().mistake(&lessons.course.name_of(at)?).filter(|_| is_question);
    let note = saved.and_then(|it| {
        let text = it.text.clone()?;
        Some(if it.lang == lang.tag() { text } else { word(lang, "ending-mistake") })
    });
    let label = part.rule.as_ref().filter(|_| is_done).unwrap_or(&part.title);
    let open = Message::Course(CourseMessage::Step(at.chapter, at.step));
    Some(link(label, state, note.unwrap_or_default(), open))
}

pub(super) fn lesson(session: &Session, lesson: &Lesson) -> LearnLink {
    if let Some(it) = &lesson.challenge {
        return challenge(session, lesson, it);
    }
    let saved = session.lessons.progress.of(&lesson.id);
    let (state, id) = match saved {
        None => (LinkState::New, "map-new"),
        Some(it) if !it.done => (LinkState::Current, "map-open"),
        Some(it) if !it.unsolved.is_empty() => (LinkState::Current, "map-skipped"),
        Some(_) => (LinkState::Done, "map-over"),
    };
    let args = [
        ("minutes", u64::from(lesson.minutes).into()),
        ("part", saved.map_or(0, |it| it.part + 1).into()),
        ("of", lesson.parts.len().into()),
    ];
    let open = Message::Lessons(LessonsMessage::Enter(lesson.id.clone()));
    link(&lesson.title, state, text(session.page.lang, id, &args), open)
}

fn challenge(session: &Session, lesson: &Lesson, challenge: &Challenge) -> LearnLink {
    let (lang, results) = (session.page.lang, session.lessons.results());
    let par = lesson.parts[0].score.as_ref().map_or(0, |it| it.par);
    let best = results.best(&lesson.id);
    // The score of a replaced version cannot be compared with this one's.
    let earlier = editions::replaced().filter(|it| it.1 == lesson.id);
    let earlier =
        earlier.filter_map(|(old, _)| session.lessons.named(old).zip(results.best(old))).last();
    let (scored_lesson, score) = match (best, earlier) {
        (Some(best), _) => (lesson, best.score),
        (None, Some((old, best))) => (old, best.score),
        (None, None) => (lesson, par),
    };
    let (state, id) = match best {
        None if is_started(session, &lesson.id) => (LinkState::Current, Some("challenges-begun")),
        None if earlier.is_some() => (LinkState::Done, Some("challenges-solved-earlier")),
        // Par can give the solution away, so it waits for the first success.
        None => (LinkState::New, None),
        Some(best) if best.is_assisted => (LinkState::Done, Some("challenges-assisted")),
        Some(best) if best.score < par => (LinkState::Par, Some("challenges-under-par")),
        Some(best) if best.score == par => (LinkState::Par, Some("challenges-at-par")),
        Some(_) => (LinkState::Done, Some("challenges-over-par")),
    };
    let mut note = vec![
        text(lang, "play-kind", &[("key", challenge.kind.key().into())]),
        text(lang, "play-level", &[("key", challenge.level.key().into())]),
    ];
    note.extend(id.map(|id| with_score(lang, id, scored_lesson, score)));
    let open = Message::Course(CourseMessage::Lesson(lesson.id.clone(), Some(0)));
    let summary = Rich::from_markup(&challenge.summary).to_text();
    LearnLink { summary, ..link(&lesson.title, state, note.join(" · "), open) }
}

/// Whether opening the challenge resumes something that the learner did in it.
fn is_started(session: &Session, id: &str) -> bool {
    let is_after_begin = |at: &ActiveLesson, actions| {
        at.part_start().is_some_and(|it| it.mark.user_actions() < actions)
    };
    let is_open = session.lesson_visit().is_some_and(|it| it.id == id && it.is_self_study());
    if is_open && let (Some(at), Some(run)) = (&session.lessons.active, &session.run) {
        return is_after_begin(at, run.user_actions());
    }
    let saved = session.labs.unfinished(id).pop().and_then(|lab| {
        let lab = session.labs.get(lab)?;
        Some((&lab.lesson.as_ref()?.bookmark.as_ref()?.active, lab.runs.last()?.action_count))
    });
    saved.is_some_and(|(at, actions)| is_after_begin(at, actions))
}
