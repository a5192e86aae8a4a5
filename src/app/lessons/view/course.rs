//! The course's card, header and outline. The card needs only the saved progress, not the lessons.

use super::{lesson_list, steps};
use crate::app::Session;
use crate::app::lessons::{Class, ClassMsg};
use crate::protocol::msg::Msg;
use crate::protocol::msg::class::AssignmentMsg;
use crate::protocol::msg::course::CourseMsg;
use crate::protocol::page::Dialog;
use crate::protocol::view::class::Button;
use crate::protocol::view::course::{CourseLink, CourseOutline, CourseView, OutlineChapter};
use crate::protocol::view::rich::Rich;
use crate::say::{Arg, Lang, text, word};
use crate::teach::course::CourseStep;

/// How many chapters the card shows before the course is loaded. A test compares it with the file.
const CHAPTER_COUNT: usize = 8;

pub(crate) fn draw(session: &Session) -> CourseView {
    let (mut view, class) = (CourseView::default(), &session.class);
    let progress = progress(class);
    if session.visit().is_none() && session.screen().has_site_links {
        view.offer = Some(offer(session, &progress));
    }
    if let Some((at, (nth, of))) = class.course_step().zip(steps::position(session)) {
        (view.header, view.step) = (Some(header(session, at, &progress)), format!("{nth}/{of}"));
    }
    if session.page.dialog == Some(Dialog::Lessons) && !class.course.chapters.is_empty() {
        view.outline = Some(outline(session, &progress));
    }
    if session.given().is_none() {
        view.progress = progress;
    }
    view
}

/// For each chapter, how many steps are done, and of how many.
fn progress(class: &Class) -> Vec<(usize, usize)> {
    let chapters = &class.course.chapters;
    let count = if chapters.is_empty() { CHAPTER_COUNT } else { chapters.len() };
    let share = |nth: usize| {
        let saved = class.progress.chapter(nth);
        let (done, of) =
            saved.map_or((0, 1), |it| (it.of.saturating_sub(it.unsolved.len()), it.of));
        let of = chapters.get(nth).map_or(of, |chapter| chapter.steps.len());
        (done.min(of), of.max(1))
    };
    (0..count).map(share).collect()
}

fn button(label: String, msg: Msg) -> Button {
    Button { label, msg, works: true }
}

fn numbered(lang: Lang, id: &str, index: usize, of: usize) -> String {
    text(lang, id, &[("nth", Arg::from(index.saturating_add(1))), ("of", of.into())])
}

/// Continues what the learner did last: a lesson of the library, or the course.
fn offer(session: &Session, progress: &[(usize, usize)]) -> CourseLink {
    let (lang, saved) = (session.page.lang, &session.class.progress);
    let say = |id: &str| word(lang, id);
    if let Some((id, lesson)) = saved.interrupted_lesson() {
        let open = button(say("course-continue-lesson"), CourseMsg::Lesson(id.into(), None).into());
        let step = numbered(lang, "course-step", lesson.part, lesson.of);
        return CourseLink::new(say("course-welcome-back"), open, step);
    }
    let Some(at) = saved.course_position().filter(|at| at.chapter < progress.len()) else {
        let start = button(say("course-offer"), CourseMsg::Continue.into());
        return CourseLink::new(say("course-offer-for"), start, say("course-offer-detail"));
    };
    if progress.iter().all(|(done, of)| done == of) {
        let open = button(say("course-explore"), CourseMsg::Ending.into());
        return CourseLink::new(say("course-complete"), open, say("course-explore-detail"));
    }
    let label = numbered(lang, "course-continue", at.chapter, progress.len());
    let step = numbered(lang, "course-step", at.step, progress[at.chapter].1);
    CourseLink::new(say("course-welcome-back"), button(label, CourseMsg::Continue.into()), step)
}

#[inline(never)]
fn header(session: &Session, at: CourseStep, progress: &[(usize, usize)]) -> CourseLink {
    let (msg, detail) = match (session.given(), session.assigned_position()) {
        (None, _) => (Msg::Dialog(Some(Dialog::Lessons)), time_left(session, progress)),
        (Some(given), assigned) => {
            let msg =
                assigned.map_or(ClassMsg::HandIn, |_| ClassMsg::Assignment(AssignmentMsg::List));
            (Msg::Class(msg), super::hand_in::place(session, given))
        }
    };
    let id = if session.page.is_tight() { "course-chapter-short" } else { "course-chapter" };
    let title = session.class.course.chapters[at.chapter].title.clone();
    let prefix = numbered(session.page.lang, id, at.chapter, progress.len());
    CourseLink::new(prefix, button(title, msg), detail)
}

fn time_left(session: &Session, progress: &[(usize, usize)]) -> String {
    let chapters = session.class.course.chapters.iter().zip(progress);
    match chapters.map(|(it, (done, of))| (it.minutes * (of - done)).div_ceil(*of)).sum::<usize>() {
        0 => String::new(),
        minutes => text(session.page.lang, "course-time-left", &[("minutes", minutes.into())]),
    }
}

#[inline(never)]
fn outline(session: &Session, progress: &[(usize, usize)]) -> CourseOutline {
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
    outline.chapters = (0..progress.len()).map(|nth| chapter(session, nth, current)).collect();
    let resume = |label| button(label, CourseMsg::Continue.into());
    let ending = button(word(lang, "ending-open"), CourseMsg::Ending.into());
    outline.ending = (current.is_some() && class.has_reached_end()).then(|| ending.clone());
    outline.main = Some(match (current, class.progress.course_position()) {
        (None, _) => ending,
        (_, None) => resume(word(lang, "course-start")),
        (Some(at), _) => resume(numbered(lang, "course-continue", at.chapter, progress.len())),
    });
    outline.found = lesson_list::asks_for_course(lang, class).then(|| resume(course.title.clone()));
    outline
}

fn chapter(session: &Session, nth: usize, current: Option<CourseStep>) -> OutlineChapter {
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
    let lessons = chapter.library.iter().filter_map(|id| class.named(id));
    row.library = lessons.map(|lesson| lesson_list::card(session, lesson, false)).collect();
    row
}
