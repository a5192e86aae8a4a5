//! The published orders of steps, from `editions.txt`. An edition is one order of a lesson's parts, or of the course.
//!
//! Assignments and hand-ins count parts within an edition, which never changes. Numbers in addresses and in version 1 of
//! the progress refer to the first edition.

use super::blocks::COURSE;
use super::course::{CourseStep, LessonRef, index_of, step_name};

const EDITIONS: &str = include_str!("editions.txt");

fn lines(name: &str) -> impl Iterator<Item = &'static str> {
    EDITIONS.lines().filter_map(move |line| line.strip_prefix(name)?.strip_prefix(": "))
}

/// The names of the parts in each edition of a built-in lesson, the oldest first.
pub(crate) fn of_lesson(id: &str) -> impl Iterator<Item = Vec<&'static str>> {
    lines(id).map(|line| line.split(' ').collect())
}

/// The name by which assignments refer to the edition with this index: `ask`, `ask-v2` and so on.
pub(super) fn key(id: &str, edition: usize) -> String {
    if edition == 0 { id.to_owned() } else { format!("{id}-v{}", edition + 1) }
}

/// The excerpts of each chapter in each edition of the course.
pub(super) fn course_excerpts() -> impl Iterator<Item = Vec<Vec<&'static str>>> {
    lines(COURSE).map(|line| line.split(" | ").map(|it| it.split(' ').collect()).collect())
}

/// The names of each chapter's steps in each edition of the course.
pub(crate) fn of_course() -> impl Iterator<Item = Vec<Vec<String>>> {
    let chapter =
        |excerpts: Vec<&str>| excerpts.into_iter().filter_map(step_names).flatten().collect();
    course_excerpts().map(move |chapters| chapters.into_iter().map(chapter).collect())
}

fn step_names(excerpt: &str) -> Option<Vec<String>> {
    let LessonRef { lesson: key, parts } = LessonRef::decode(excerpt);
    let later_edition =
        key.rsplit_once("-v").and_then(|(id, number)| Some((id, index_of(number)?)));
    let (id, edition) = later_edition.unwrap_or((key, 0));
    Some(of_lesson(id).nth(edition)?.get(parts?)?.iter().map(|it| step_name(id, it)).collect())
}

/// The name of the step that had this position in the first edition of the course.
pub(crate) fn first_step_at(at: CourseStep) -> Option<String> {
    let chapter = course_excerpts().next()?.into_iter().nth(at.chapter)?;
    chapter.into_iter().filter_map(step_names).flatten().nth(at.step)
}

/// The name of the part that had this index in the first edition of a lesson.
pub(crate) fn first_part_at(id: &str, part: usize) -> Option<&'static str> {
    lines(id).next()?.split(' ').nth(part)
}

/// Each step or challenge that was replaced by an edited copy, with the name of that copy.
pub(crate) fn replaced() -> impl Iterator<Item = (&'static str, &'static str)> {
    lines("replaced").filter_map(|line| line.split_once(" by "))
}

/// The name of the newest replacement of this step or challenge, or its own name if there is none.
pub(crate) fn newest(name: &str) -> &str {
    replaced().fold(name, |name, (old, new)| if old == name { new } else { name })
}
