//! Builds the card that offers the course, and the header above a course step. The card needs only the saved progress,
//! not the lessons.

use super::steps;
use crate::Session;
use crate::formats::course::CourseStep;
use crate::lessons::Lessons;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::lessons::{AssignmentMessage, LessonsMessage};
use slotlab_ui_protocol::messages::{Message, PageMessage};
use slotlab_ui_protocol::page::Dialog;
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::course::{CourseLink, CourseView};

/// How many chapters the card shows before the course is loaded. A test compares it with the file.
const CHAPTER_COUNT: usize = 8;

pub(crate) fn draw(session: &Session) -> CourseView {
    let (mut view, lessons) = (CourseView::default(), &session.lessons);
    let progress = progress(lessons);
    if session.lesson_visit().is_none() && session.screen().has_site_links {
        view.offer = Some(offer(session, &progress));
    }
    if let Some((at, (nth, total))) = lessons.course_step().zip(steps::position(session)) {
        (view.header, view.step) = (Some(header(session, at, &progress)), format!("{nth}/{total}"));
    }
    if session.open_attempt().is_none() {
        view.progress = progress;
    }
    view
}

/// For each chapter, how many steps are done, and of how many.
pub(crate) fn progress(lessons: &Lessons) -> Vec<(usize, usize)> {
    let chapters = &lessons.course.chapters;
    let count = if chapters.is_empty() { CHAPTER_COUNT } else { chapters.len() };
    let step_counts = |nth: usize| {
        let saved = lessons.progress.chapter(nth);
        let (done, total) = saved
            .map_or((0, 1), |it| (it.part_count.saturating_sub(it.unsolved.len()), it.part_count));
        let total = chapters.get(nth).map_or(total, |chapter| chapter.steps.len());
        (done.min(total), total.max(1))
    };
    (0..count).map(step_counts).collect()
}

pub(crate) fn numbered(lang: Lang, id: &str, index: usize, total: usize) -> String {
    text(lang, id, &[("nth", Arg::from(index.saturating_add(1))), ("of", total.into())])
}

/// Builds the card that starts the course, or continues the course or library lesson that the learner worked on last.
fn offer(session: &Session, progress: &[(usize, usize)]) -> CourseLink {
    let (lang, saved) = (session.page.lang, &session.lessons.progress);
    let translate = |id: &str| word(lang, id);
    if let Some((id, lesson)) = saved.interrupted_lesson() {
        let open = Button::new(
            translate("course-continue-lesson"),
            CourseMessage::Lesson(id.into(), None),
        );
        let step = numbered(lang, "course-step", lesson.part, lesson.part_count);
        return CourseLink::new(translate("course-welcome-back"), open, step);
    }
    let Some(at) = saved.course_position().filter(|at| at.chapter < progress.len()) else {
        let start = Button::new(translate("course-offer"), CourseMessage::Continue);
        return CourseLink::new(
            translate("course-offer-for"),
            start,
            translate("course-offer-detail"),
        );
    };
    if progress.iter().all(|(done, total)| done == total) {
        let open = Button::new(translate("course-explore"), CourseMessage::Ending);
        return CourseLink::new(
            translate("course-complete"),
            open,
            translate("course-explore-detail"),
        );
    }
    let label = numbered(lang, "course-continue", at.chapter, progress.len());
    let step = numbered(lang, "course-step", at.step, progress[at.chapter].1);
    CourseLink::new(
        translate("course-welcome-back"),
        Button::new(label, CourseMessage::Continue),
        step,
    )
}

#[inline(never)]
fn header(session: &Session, at: CourseStep, progress: &[(usize, usize)]) -> CourseLink {
    let (msg, detail) = match (session.open_attempt(), session.assigned_position()) {
        (None, _) => (
            Message::Page(PageMessage::Dialog(Some(Dialog::Lessons))),
            time_left(session, progress),
        ),
        (Some(attempt), assigned) => {
            let msg = assigned.map_or(LessonsMessage::HandIn, |_| {
                LessonsMessage::Assignment(AssignmentMessage::List)
            });
            (Message::Lessons(msg), super::hand_in::part_heading(session, attempt))
        }
    };
    let id = if session.page.is_narrow() { "course-chapter-short" } else { "course-chapter" };
    let title = session.lessons.course.chapters[at.chapter].title.clone();
    let prefix = numbered(session.page.lang, id, at.chapter, progress.len());
    CourseLink::new(prefix, Button::new(title, msg), detail)
}

pub(crate) fn time_left(session: &Session, progress: &[(usize, usize)]) -> String {
    let chapters = session.lessons.course.chapters.iter().zip(progress);
    match chapters
        .map(|(it, (done, total))| (it.minutes * (total - done)).div_ceil(*total))
        .sum::<usize>()
    {
        0 => String::new(),
        minutes => text(session.page.lang, "course-time-left", &[("minutes", minutes.into())]),
    }
}
