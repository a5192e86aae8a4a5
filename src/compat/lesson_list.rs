//! The released list of lessons and the outline of the course. The page shows the Learn page instead.

pub use slotlab_protocol::view::map::{LessonCard, LessonStatus, Map, MapChapter};

use crate::app::Session;
use crate::app::learning::page::view::search::{self, asks_for_course};
use crate::app::lessons::view::course::{button, numbered, progress, time_left};
use crate::app::lessons::view::lesson_panel::{chapter, chapter_id};
use crate::i18n::{Arg, text, word};
use crate::protocol::msg::course::CourseMsg;
use crate::protocol::page::Dialog;
use crate::protocol::view::course::{CourseOutline, OutlineChapter};
use crate::protocol::view::rich::Rich;
use crate::teach::course::CourseStep;
use crate::teach::{CHAPTERS, ParsedLesson};

/// The list of lessons, while its dialog is open.
pub fn draw(session: &Session) -> Option<Map> {
    let lang = session.page.lang;
    if session.page.dialog != Some(Dialog::Lessons) {
        return None;
    }
    let class = &session.class;
    let lessons: Vec<_> = class.searchable().filter(|it| it.challenge.is_none()).collect();
    let finds_course = asks_for_course(lang, class);
    let found = if finds_course { Vec::new() } else { search::lessons(lang, class) };
    let has_results = finds_course || !found.is_empty();
    let card =
        |lesson: &ParsedLesson| card(session, lesson, found.iter().any(|own| own.id == lesson.id));
    let chapters = (0..CHAPTERS.len()).map(|nth| {
        let own = lessons.iter().copied().filter(|lesson| lesson.chapter == nth);
        let lessons: Vec<LessonCard> = own.map(card).collect();
        let done = lessons.iter().filter(|card| card.stands == LessonStatus::Done).count();
        let says = word(lang, &format!("{}.says", chapter_id(nth)));
        MapChapter { title: chapter(lang, nth), says, done, lessons }
    });
    let chapters: Vec<MapChapter> =
        chapters.filter(|chapter| !chapter.lessons.is_empty()).collect();
    let done: usize = chapters.iter().map(|chapter| chapter.done).sum();
    let says = match (class.failed, lessons.is_empty()) {
        (true, _) => "map-failed",
        (_, true) => "map-loading",
        _ if !has_results && !class.wanted.trim().is_empty() => "map-none",
        _ => "map-paste",
    };
    // The last visited lesson does not count as done if one of its exercises was skipped.
    let is_done = |lesson: &&ParsedLesson| {
        let is_last = class.progress.last() == Some(&lesson.id);
        class
            .progress
            .of(&lesson.id)
            .is_some_and(|own| own.done && (own.unsolved.is_empty() || !is_last))
    };
    let last = class.progress.last().and_then(|id| lessons.iter().position(|own| own.id == id));
    // Resume at the first unfinished lesson from the last visited one on, wrapping around.
    let after = lessons.iter().copied().cycle().skip(last.unwrap_or(0)).take(lessons.len());
    let resume = after.into_iter().find(|lesson| !is_done(lesson));
    let args = [("done", Arg::from(done)), ("of", lessons.len().into())];
    Some(Map {
        wanted: class.wanted.clone(),
        says: word(lang, says),
        failed: class.failed,
        done: text(lang, "map-done", &args),
        came: match class.came {
            Some(count) => text(lang, "map-came", &[("count", count.into())]),
            None => String::new(),
        },
        // Offer no lesson to resume below search results.
        resume: resume.or(lessons.first().copied()).filter(|_| !has_results).map(card),
        found: found.iter().map(|lesson| card(lesson)).collect(),
        chapters,
    })
}

fn card(session: &Session, lesson: &ParsedLesson, is_found: bool) -> LessonCard {
    let lang = session.page.lang;
    let known = session.class.progress.of(&lesson.id);
    let stands = match known {
        None => LessonStatus::New,
        Some(done) if done.done && !done.unsolved.is_empty() => LessonStatus::Skipped,
        Some(done) if done.done => LessonStatus::Done,
        Some(_) => LessonStatus::Open,
    };
    let id = match stands {
        LessonStatus::New => "map-new",
        LessonStatus::Open => "map-open",
        LessonStatus::Done => "map-over",
        LessonStatus::Skipped => "map-skipped",
    };
    let args = [
        ("minutes", Arg::from(u64::from(lesson.minutes))),
        ("part", known.map_or(0, |done| done.part + 1).into()),
        ("of", lesson.parts.len().into()),
    ];
    LessonCard {
        id: lesson.id.clone(),
        title: lesson.title.clone(),
        says: text(lang, id, &args),
        stands,
        is_found,
    }
}

/// The outline, while the dialog is open and the course is loaded.
pub(super) fn outline(session: &Session) -> Option<CourseOutline> {
    let is_open = session.page.dialog == Some(Dialog::Lessons);
    (is_open && !session.class.course.chapters.is_empty())
        .then(|| open_outline(session, &progress(&session.class)))
}

fn open_outline(session: &Session, progress: &[(usize, usize)]) -> CourseOutline {
    let (lang, class, course) = (session.page.lang, &session.class, &session.class.course);
    let open_steps: usize = progress.iter().map(|(done, of)| of - done).sum();
    let done = progress.iter().filter(|(done, of)| done == of).count();
    let current = (0 < open_steps).then(|| class.step_to_continue());
    let mut outline = CourseOutline::default();
    outline.title = current.map_or_else(|| word(lang, "course-complete"), |_| course.title.clone());
    outline.text = Rich::marked(&match open_steps {
        0 => word(lang, "course-ending"),
        _ => course.intro.clone(),
    })
    .to_text();
    outline.done =
        text(lang, "course-done", &[("done", done.into()), ("of", progress.len().into())]);
    outline.time_left = time_left(session, progress);
    outline.chapters =
        (0..progress.len()).map(|nth| outline_chapter(session, nth, current)).collect();
    let resume = |label| button(label, CourseMsg::Continue.into());
    let ending = button(word(lang, "ending-open"), CourseMsg::Ending.into());
    outline.ending = (current.is_some() && class.has_reached_end()).then(|| ending.clone());
    outline.main = Some(match (current, class.progress.course_position()) {
        (None, _) => ending,
        (_, None) => resume(word(lang, "course-start")),
        (Some(at), _) => resume(numbered(lang, "course-continue", at.chapter, progress.len())),
    });
    outline.found = asks_for_course(lang, class).then(|| resume(course.title.clone()));
    outline
}

fn outline_chapter(session: &Session, nth: usize, current: Option<CourseStep>) -> OutlineChapter {
    let (lang, class) = (session.page.lang, &session.class);
    let (chapter, is_here) = (&class.course.chapters[nth], |at: &CourseStep| at.chapter == nth);
    let current = current.filter(is_here);
    let open = class.next_open_step(CourseStep { chapter: nth, step: 0 }).filter(is_here);
    let mut row = OutlineChapter::default();
    row.title.clone_from(&chapter.title);
    (row.is_current, row.is_done) = (current.is_some(), open.is_none());
    row.step = current.or(open).map_or(0, |at| at.step);
    let begun = class.progress.chapter(nth).and(current).and_then(|at| class.course.part(at));
    row.detail = Rich::marked(&match begun {
        Some((lesson, part)) => {
            let step = numbered(lang, "course-step", row.step, chapter.steps.len());
            format!("{step} · {}", lesson.parts[part].title)
        }
        None => chapter.question.clone(),
    })
    .to_text();
    let status = if row.is_done { "course-chapter-done" } else { "map-new" };
    row.status = text(lang, status, &[("minutes", chapter.minutes.into())]);
    let lessons =
        chapter.library.iter().filter_map(|id| class.named(id)).filter(|it| it.challenge.is_none());
    row.library = lessons.map(|lesson| card(session, lesson, false)).collect();
    row
}
