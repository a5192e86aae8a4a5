//! Navigation between lesson steps: the open step's number and URL, and the Next and Back actions.

use crate::Session;
use crate::address::query;
use crate::formats::editions;
use crate::lessons::course_progress::{ChallengeScreen, Destination};
use slotlab_common::i18n::{text, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::view::button::Button;

/// In the course: the step's number in its chapter, from 1, and how many steps that has.
pub(crate) fn position(session: &Session) -> Option<(usize, usize)> {
    let at = session.lessons.course_step()?;
    Some((at.step + 1, session.lessons.course.chapters[at.chapter].steps.len()))
}

/// The button that leads on from a step of the course, or from the end of a lesson of the library.
pub(crate) fn next(session: &Session) -> Option<Button> {
    let Some(at) = session.lessons.course_step() else { return next_lesson(session) };
    let (lang, course) = (session.page.lang, &session.lessons.course);
    let with_title = |id: &str, title: &str| text(lang, id, &[("title", title.into())]);
    let label = match session.lesson_state().adjacent_steps().1 {
        Some(next) if next.chapter != at.chapter => {
            with_title("course-next-chapter", &course.chapters[next.chapter].title)
        }
        Some(next) => {
            course.part(next).map(|(it, part)| with_title("lesson-next", &it.parts[part].title))?
        }
        // An assignment of an earlier edition goes on with exercises that have left the course.
        None if session.assigned_position() < session.next_assigned().map(|it| it.0) => {
            return super::assignment::next(session, true);
        }
        None if session.open_attempt().is_some() => word(lang, "hand-in"),
        None => word(lang, "course-finish"),
    };
    Some(Button::new(label, Message::Lessons(LessonsMessage::Next)))
}

fn next_lesson(session: &Session) -> Option<Button> {
    session
        .lesson_visit()
        .filter(|visit| visit.is_self_study() && session.screen().has_site_links)?;
    let (lesson, _) =
        session.lessons.open_lesson().filter(|(it, at)| at.part + 1 == it.parts.len())?;
    let title = session.lessons.lesson_after(&lesson.id)?.title.as_str();
    let id = if lesson.challenge.is_some() { "challenges-next" } else { "course-next-lesson" };
    let label = text(session.page.lang, id, &[("title", title.into())]);
    Some(Button::new(label, CourseMessage::NextLesson))
}

/// The message that opens the previous step.
pub(crate) fn back(session: &Session) -> Option<Message> {
    if session.lessons.course_step().is_none() {
        return Some(Message::Lessons(LessonsMessage::GoToPart(
            session.lessons.active.as_ref()?.part.checked_sub(1)?,
        )));
    }
    let previous = session.lesson_state().adjacent_steps().0?;
    Some(CourseMessage::Step(previous.chapter, previous.step).into())
}

/// The URL destination of the open step. An assigned step has none, since work opened from a URL would not count.
///
/// A step is identified by its number if that is unchanged since the first edition, and otherwise by its name.
fn open_step(session: &Session) -> Option<Destination> {
    if session.lesson_visit()?.presentation.as_ref().is_some_and(|it| it.should_save()) {
        return Some(Destination::Presentation);
    }
    session.lesson_visit().filter(|visit| visit.is_self_study())?;
    if let Some(at) = session.lessons.course_step() {
        let name = session.lessons.course.name_of(at)?;
        let has_moved = editions::first_step_at(at).as_ref() != Some(&name);
        let numbers = format!("{}.{}", at.chapter + 1, at.step + 1);
        return Some(Destination::CourseAddress(if has_moved { name } else { numbers }));
    }
    let (lesson, at) = session.lessons.open_lesson()?;
    if let Some(values) = at.values.as_ref().filter(|_| lesson.is_incident()) {
        return Some(Destination::IncidentAddress(values.name.clone()));
    }
    let (id, name) = (lesson.source_id(), &lesson.parts.get(at.part)?.name);
    let has_moved = editions::first_part_at(id, at.part) != Some(name);
    let step = if has_moved { name.clone() } else { (at.part + 1).to_string() };
    Some(Destination::LessonAddress(
        id.into(),
        (lesson.challenge.is_none() || 1 < lesson.parts.len()).then_some(step),
    ))
}

/// The address of the outline or of the open step, from its `?` on.
pub(crate) fn address(session: &Session) -> Option<String> {
    let state = session.screen().has_site_links.then_some(&session.lessons.course_state)?;
    if state.is_opened_by_address {
        return Some("?course".into());
    }
    let pending = state.pending.clone().filter(|it| !matches!(it, Destination::Button(_)));
    // A shared solution gets its entry in the history only once it has opened.
    let is_opening = session.learning.challenges.received.iter().any(|it| it.is_opening);
    let screen = is_opening
        .then_some(ChallengeScreen::Received)
        .or(session.learning.challenges.screen)
        .map(Destination::Screen);
    let pairs = match pending.or(screen).or_else(|| open_step(session))? {
        Destination::CourseAddress(step) => vec![("course", step)],
        Destination::LessonAddress(id, Some(step)) => vec![("lesson", id), ("step", step)],
        Destination::LessonAddress(id, None) => vec![("lesson", id)],
        Destination::IncidentAddress(number) => vec![("incident", number)],
        Destination::Screen(screen) => return Some(screen.address().into()),
        Destination::Presentation => return Some("?present".into()),
        Destination::Button(_) => return None,
    };
    Some(format!("?{}", query(&pairs)))
}
