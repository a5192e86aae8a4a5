//! Builds the Learn page: the course's chapters with the learner's progress, and the search results.

mod ending;
mod links;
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
    let (lang, class, screen) =
        (session.page.lang, &session.lessons, session.learning.challenges.screen);
    let current = class.next_open_step(class.step_to_continue());
    let chapters: Vec<_> =
        (0..class.course.chapters.len()).map(|index| chapter(session, index, current)).collect();
    let found = (!class.search_text.trim().is_empty()).then(|| search_results(session, current));
    let status = match (class.imported_count, &found) {
        _ if class.has_load_failed => word(lang, "map-failed"),
        _ if class.loaded_library.is_none() => word(lang, "map-loading"),
        _ if class.has_damaged_file => word(lang, "map-damaged"),
        (Some(count), _) => text(lang, "map-came", &[("count", count.into())]),
        (None, Some(found)) if found.is_empty() => word(lang, "map-none"),
        (None, Some(found)) => text(lang, "learn-found", &[("count", found.len().into())]),
        (None, None) => String::new(),
    };
    let shows_challenges = screen == Some(ChallengeScreen::List);
    LearnView {
        summary: summary(session, &chapters, shows_challenges),
        search: class.search_text.clone(),
        status,
        can_retry: class.has_load_failed,
        main: main_button(session, current),
        search_results: found,
        ending: (screen == Some(ChallengeScreen::Ending)).then(|| Box::new(ending::draw(session))),
        shows_challenges,
        chapters,
    }
}

fn chapter(session: &Session, index: usize, current: Option<CourseStep>) -> LearnChapter {
    let class = &session.lessons;
    let own = &class.course.chapters[index];
    let steps = class.course.steps().filter(|at| at.chapter == index);
    let listed = class.listed().filter(|it| it.0 == index).map(|it| it.1);
    let (challenges, lessons): (Vec<_>, Vec<_>) = listed.partition(|it| it.challenge.is_some());
    let practice = own.practice.iter().map(|it| links::practice(session.page.lang, *it));
    LearnChapter {
        title: own.title.clone(),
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
    let (par, of) = (count(LinkState::Par), links.clone().count());
    let args =
        [("done", (count(LinkState::Done) + par).into()), ("par", par.into()), ("of", of.into())];
    match (of, shows_challenges) {
        (0, _) => String::new(),
        (_, true) => text(session.page.lang, "learn-challenges-summary", &args),
        (_, false) => text(session.page.lang, "learn-summary", &args),
    }
}

fn main_button(session: &Session, current: Option<CourseStep>) -> Option<Button> {
    let (lang, class) = (session.page.lang, &session.lessons);
    let Some(at) = current else {
        let is_offered = session.learning.challenges.screen != Some(ChallengeScreen::Ending);
        let ending = Button::new(word(lang, "ending-open"), Message::Course(CourseMessage::Ending));
        return (is_offered && !class.course.chapters.is_empty()).then_some(ending);
    };
    let (lesson, part) = class.course.part(at)?;
    let label = match class.progress.course_position() {
        None => word(lang, "course-start"),
        Some(_) => {
            text(lang, "learn-continue", &[("title", lesson.parts[part].title.as_str().into())])
        }
    };
    Some(Button::new(label, Message::Course(CourseMessage::Step(at.chapter, at.step))))
}

fn search_results(session: &Session, current: Option<CourseStep>) -> Vec<LearnLink> {
    let (lang, class) = (session.page.lang, &session.lessons);
    if search::asks_for_course(lang, class) {
        return vec![links::course(session)];
    }
    let steps = search::steps(class).into_iter().filter_map(|at| links::step(session, at, current));
    steps
        .chain(search::lessons(lang, class).into_iter().map(|it| links::lesson(session, it)))
        .collect()
}
