//! Builds the Learn page: the course's chapters with the learner's progress, and the search results.

mod ending;
mod links;
mod on_call;
pub(crate) mod search;

use crate::Session;
use crate::formats::course::CourseStep;
use crate::lessons::course_progress::ChallengeScreen;
use slotlab_common::i18n::{text, word};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::learn::{LearnChapter, LearnLink, LearnView, LinkState};

pub(crate) fn draw(session: &Session) -> Option<LearnView> {
    matches!(session.page.dialog, Some(Dialog::Lessons | Dialog::Drill)).then(|| page(session))
}

#[inline(never)]
fn page(session: &Session) -> LearnView {
    let (lang, lessons, screen) =
        (session.page.lang, &session.lessons, session.learning.challenges.screen);
    let current = lessons.next_open_step(lessons.step_to_continue());
    let chapters: Vec<_> =
        (0..lessons.course.chapters.len()).map(|index| chapter(session, index, current)).collect();
    let results =
        (!lessons.search_text.trim().is_empty()).then(|| search_results(session, current));
    let status = match (lessons.imported_count, &results) {
        _ if lessons.has_load_failed => word(lang, "map-failed"),
        _ if lessons.loaded_library.is_none() => word(lang, "map-loading"),
        _ if lessons.has_damaged_file => word(lang, "map-damaged"),
        (Some(count), _) => text(lang, "map-came", &[("count", count.into())]),
        (None, Some(results)) if results.is_empty() => word(lang, "map-none"),
        (None, Some(results)) => text(lang, "learn-found", &[("count", results.len().into())]),
        (None, None) => String::new(),
    };
    let shows_challenges = screen == Some(ChallengeScreen::List);
    LearnView {
        summary: summary(session, &chapters, shows_challenges),
        search: lessons.search_text.clone(),
        status,
        can_retry: lessons.has_load_failed,
        main: main_button(session, current),
        search_results: results,
        ending: (screen == Some(ChallengeScreen::Ending)).then(|| Box::new(ending::draw(session))),
        on_call: on_call::section(session),
        runbook: (screen == Some(ChallengeScreen::Runbook)).then(|| on_call::runbook(session)),
        shows_challenges,
        chapters,
    }
}

fn chapter(session: &Session, index: usize, current: Option<CourseStep>) -> LearnChapter {
    let library = &session.lessons;
    let course_chapter = &library.course.chapters[index];
    let steps = library.course.steps().filter(|at| at.chapter == index);
    let listed = library.listed().filter(|it| it.0 == index).map(|it| it.1);
    let (challenges, lessons): (Vec<_>, Vec<_>) = listed.partition(|it| it.challenge.is_some());
    let practice = course_chapter.practice.iter().map(|it| links::practice(session.page.lang, *it));
    LearnChapter {
        title: course_chapter.title.clone(),
        is_current: current.is_some_and(|at| at.chapter == index),
        steps: steps.filter_map(|at| links::step(session, at, current)).collect(),
        challenges: challenges.into_iter().map(|it| links::lesson(session, it)).collect(),
        lessons: lessons.into_iter().map(|it| links::lesson(session, it)).chain(practice).collect(),
    }
}

fn summary(session: &Session, chapters: &[LearnChapter], shows_challenges: bool) -> String {
    let links =
        chapters.iter().flat_map(|it| if shows_challenges { &it.challenges } else { &it.steps });
    let count = |state| links.clone().filter(|it| it.state == state).count();
    let (par, total) = (count(LinkState::Par), links.clone().count());
    let args = [
        ("done", (count(LinkState::Done) + par).into()),
        ("par", par.into()),
        ("of", total.into()),
    ];
    match (total, shows_challenges) {
        (0, _) => String::new(),
        (_, true) => text(session.page.lang, "learn-challenges-summary", &args),
        (_, false) => text(session.page.lang, "learn-summary", &args),
    }
}

fn main_button(session: &Session, current: Option<CourseStep>) -> Option<Button> {
    let (lang, lessons) = (session.page.lang, &session.lessons);
    let Some(at) = current else {
        let is_offered = session.learning.challenges.screen != Some(ChallengeScreen::Ending);
        let ending = Button::new(word(lang, "ending-open"), Message::Course(CourseMessage::Ending));
        return (is_offered && !lessons.course.chapters.is_empty()).then_some(ending);
    };
    let (lesson, part) = lessons.course.part(at)?;
    let label = match lessons.progress.course_position() {
        None => word(lang, "course-start"),
        Some(_) => {
            text(lang, "learn-continue", &[("title", lesson.parts[part].title.as_str().into())])
        }
    };
    Some(Button::new(label, Message::Course(CourseMessage::Step(at.chapter, at.step))))
}

fn search_results(session: &Session, current: Option<CourseStep>) -> Vec<LearnLink> {
    let (lang, lessons) = (session.page.lang, &session.lessons);
    if search::asks_for_course(lang, lessons) {
        return vec![links::course(session)];
    }
    let steps =
        search::steps(lessons).into_iter().filter_map(|at| links::step(session, at, current));
    (on_call::is_searched(session).then(|| links::on_call(lang)).into_iter())
        .chain(steps)
        .chain(search::lessons(lang, lessons).into_iter().map(|it| links::lesson(session, it)))
        .collect()
}
