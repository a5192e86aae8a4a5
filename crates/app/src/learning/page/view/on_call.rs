//! The Learn page's section about incidents, and the runbook.

use crate::Session;
use crate::formats::incident::RUNBOOK_FIELDS;
use crate::lessons::course_progress::ChallengeScreen;
use slotlab_common::i18n::{text, word};
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::incident::{OnCallView, RunbookView};
use slotlab_ui_protocol::view::rich::Rich;

pub(super) fn section(session: &Session) -> Option<OnCallView> {
    let (lang, lessons) = (session.page.lang, &session.lessons);
    lessons.incidents().next()?;
    let screen = session.learning.challenges.screen;
    let solved = lessons.incidents().filter(|it| lessons.has_solved(&it.id)).count();
    let args = [("count", solved.into()), ("of", lessons.incidents().count().into())];
    let resume = unfinished(session).map(|id| {
        Button::new(word(lang, "incident-continue"), CourseMessage::Lesson(id.into(), None))
    });
    let runbook = (0 < solved && screen != Some(ChallengeScreen::Runbook))
        .then(|| Button::new(word(lang, "incident-runbook"), CourseMessage::Runbook));
    let is_first = lessons.incidents().all(|it| lessons.progress.of(&it.id).is_none());
    let next = word(lang, if is_first { "incident-first" } else { "incident-next" });
    let next = Button::new(next, CourseMessage::NextIncident);
    let is_course_over = screen == Some(ChallengeScreen::Ending)
        || lessons.course.steps().all(|at| lessons.progress.is_step_done(at));
    Some(OnCallView {
        comes_first: is_course_over || !is_first,
        title: word(lang, "incident-on-call"),
        text: text(
            lang,
            if solved == 0 { "incident-offer" } else { "incident-solved-count" },
            &args,
        ),
        buttons: resume.into_iter().chain([next]).chain(runbook).collect(),
    })
}

/// The name of the incident that was opened last, if it can be continued.
fn unfinished(session: &Session) -> Option<&str> {
    let lessons = &session.lessons;
    let (_, id) = lessons
        .incidents()
        .filter_map(|it| Some((lessons.progress.of(&it.id)?.date, &it.id)))
        .max()?;
    let is_hidden = match lessons.active.as_ref().filter(|at| at.id == *id) {
        Some(_) => lessons.hides_cause() && session.open_attempt().is_none(),
        None => {
            let lab = session.labs.get(session.labs.unfinished(id).pop()?)?;
            lab.lesson.as_ref()?.bookmark.as_ref()?.active.debrief.is_none()
        }
    };
    is_hidden.then_some(id)
}

pub(super) fn runbook(session: &Session) -> RunbookView {
    let (lang, lessons) = (session.page.lang, &session.lessons);
    let keyed = |id, key: &str| text(lang, id, &[("key", key.into())]);
    let solved = lessons.incidents().filter(|it| lessons.has_solved(&it.id)).map(|it| &it.parts[0]);
    let rows = solved.filter_map(|part| {
        let cells =
            [&[keyed("incident-cause", part.cause()?)], &part.runbook.as_ref()?[..]].concat();
        Some(cells.iter().map(|it| Rich::from_markup(it)).collect())
    });
    let columns =
        ["cause"].into_iter().chain(RUNBOOK_FIELDS).map(|it| keyed("incident-column", it));
    RunbookView { columns: columns.collect(), rows: rows.collect() }
}

/// Whether the search asks for incidents.
pub(super) fn is_searched(session: &Session) -> bool {
    let query = session.lessons.search_text.to_lowercase().replace("on call", "on-call");
    word(session.page.lang, "incident-keywords").split_whitespace().any(|it| query.contains(it))
}
