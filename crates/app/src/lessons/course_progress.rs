//! Progress in the course. Steps are saved by name, and each chapter is shown as one entry of [`Progress`].
//!
//! In such an entry `unsolved` holds the steps that are not done. The course continues at the `part` of the latest one.

use super::handler::LessonHandler;
use super::saved_progress::{ProgressKey, SavedLesson, chapter_key};
use super::{LessonProgress, Lessons, PartPhase, Progress};
use crate::formats::course::{CourseStep, step_name};
use crate::formats::{ContentBlock, Lesson, Part, Task};
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::messages::course::CourseMessage;
use slotlab_ui_protocol::messages::lab_store::LabId;

/// The step or screen to open, as requested by a button or a URL.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Destination {
    Button(CourseMessage),
    /// The value of `course=`.
    CourseAddress(String),
    /// The values of `lesson=` and `step=`.
    LessonAddress(String, Option<String>),
    /// The value of `incident=`; empty for the next incident.
    IncidentAddress(String),
    Screen(ChallengeScreen),
    /// `?present`: the last presentation, where it was left.
    Presentation,
}

/// A section of the Learn page, or the dialog that replaces it. Each has its own URL.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ChallengeScreen {
    List,
    /// The course's end.
    Ending,
    /// The challenge link that this tab opened last.
    Received,
    Runbook,
}

impl ChallengeScreen {
    pub(crate) fn address(self) -> &'static str {
        match self {
            ChallengeScreen::List => "?challenges",
            ChallengeScreen::Ending => "?course=end",
            ChallengeScreen::Runbook => "?runbook",
            ChallengeScreen::Received => "?challenges=shared",
        }
    }
}

/// The state of this tab that is not saved.
#[derive(Clone, PartialEq, Debug, Default)]
pub(crate) struct CourseState {
    /// Where to go once the lessons are loaded.
    pub(crate) pending: Option<Destination>,
    /// Whether the Learn page is open because the address is `?course`.
    pub(crate) is_opened_by_address: bool,
    /// The lab and the part that were recorded last, and whether that part was complete.
    recorded: Option<(LabId, usize, bool)>,
}

fn has_follow_up(part: &Part) -> bool {
    part.above_task
        .iter()
        .chain(&part.after_task)
        .any(|piece| matches!(piece, ContentBlock::Why(_)))
}

fn is_reading_only(part: &Part) -> bool {
    part.task == Task::Read && !has_follow_up(part)
}

impl Progress {
    pub(crate) fn chapter(&self, chapter: usize) -> Option<&LessonProgress> {
        self.0.get(&chapter_key(chapter))
    }

    pub(crate) fn is_step_done(&self, at: CourseStep) -> bool {
        self.chapter(at.chapter)
            .is_some_and(|it| at.step < it.part_count && !it.unsolved.contains(&at.step))
    }

    /// The step at which the course was left; None if it was not begun.
    pub(crate) fn course_position(&self) -> Option<CourseStep> {
        let chapters = self.0.iter().filter_map(|(id, progress)| {
            let ProgressKey::Chapter(chapter) = ProgressKey::decode(id) else { return None };
            Some((progress.date, CourseStep { chapter, step: progress.part }))
        });
        chapters.max().map(|(_, at)| at)
    }
}

impl Lessons {
    /// The open step of the course.
    pub(crate) fn course_step(&self) -> Option<CourseStep> {
        let at = self.active.as_ref().filter(|at| at.presented.is_none())?;
        self.course.step_of(&at.id, at.part)
    }

    /// The step that Continue opens.
    pub(crate) fn step_to_continue(&self) -> CourseStep {
        let left_at = self.progress.course_position().filter(|at| self.course.part(*at).is_some());
        left_at.or_else(|| self.next_open_step(CourseStep::default())).unwrap_or_default()
    }

    /// The first step from this one on that is not done, wrapping around.
    pub(crate) fn next_open_step(&self, from: CourseStep) -> Option<CourseStep> {
        let open = self.course.steps().filter(|at| !self.progress.is_step_done(*at));
        open.min_by_key(|at| (*at < from, *at))
    }

    /// The part at which a lesson or an excerpt opens.
    pub(crate) fn part_to_continue(&self, lesson: &Lesson) -> usize {
        if !lesson.is_excerpt() && lesson.challenge.is_none() {
            return self.progress.of(&lesson.id).map_or(0, LessonProgress::next_part);
        }
        let step = self.course.part(self.step_to_continue()).filter(|it| it.0.id == lesson.id);
        step.map_or(lesson.steps().start, |(_, part)| part)
    }

    /// The lessons, exercises and challenges that the Learn page lists, each with the index of its chapter.
    pub(crate) fn listed(&self) -> impl Iterator<Item = (usize, &Lesson)> {
        let chapters = self.course.chapters.iter().enumerate();
        let ids = chapters.flat_map(|(index, it)| it.library.iter().map(move |id| (index, id)));
        ids.filter_map(|(index, id)| Some((index, self.library().iter().find(|it| it.id == *id)?)))
    }

    /// The lessons that the search covers: the listed ones, and any others that explain an error message.
    pub(crate) fn searchable(&self) -> impl Iterator<Item = &Lesson> {
        let is_listed = |id: &String| self.course.chapters.iter().any(|it| it.library.contains(id));
        self.library().iter().filter(move |it| !it.symptoms.is_empty() || is_listed(&it.id))
    }

    /// The listed challenges, by their numbers.
    pub(crate) fn challenges(&self) -> Vec<&Lesson> {
        let mut challenges: Vec<_> =
            self.listed().map(|it| it.1).filter(|it| it.challenge.is_some()).collect();
        challenges.arrange_by(|it| it.order);
        challenges
    }

    /// The course's last step in which the learner places the nodes.
    pub(crate) fn design_step(&self) -> Option<CourseStep> {
        let is_editable = |at: &CourseStep| {
            let design =
                self.course.part(*at).and_then(|(it, part)| it.parts[part].design.as_ref());
            design.is_some_and(|it| !it.is_fixed)
        };
        self.course.steps().filter(is_editable).last()
    }

    /// The next lesson of the library that is not done, or the next unsolved challenge, wrapping around.
    pub(crate) fn lesson_after(&self, id: &str) -> Option<&Lesson> {
        let lesson = self.library().iter().find(|it| it.id == id)?;
        if lesson.challenge.is_some() {
            let others = self.challenges().into_iter().filter(|it| it.id != id);
            let unsolved = others.filter(|it| self.results().best(&it.id).is_none());
            return unsolved.min_by_key(|it| it.order <= lesson.order);
        }
        let mut library: Vec<_> =
            self.listed().map(|it| it.1).filter(|it| it.challenge.is_none()).collect();
        let next = library.iter().position(|it| it.id == id).map_or(0, |index| index + 1);
        library.rotate_left(next);
        let mut others = library.into_iter().filter(|it| it.id != id);
        others.find(|lesson| self.progress.of(&lesson.id).is_none_or(|saved| !saved.done))
    }
}

impl LessonHandler<'_> {
    /// Saves the open step and its completion as soon as either changes, without waiting for Next.
    #[inline(never)]
    pub(crate) fn record_step(&mut self) {
        if !self.visit.as_ref().is_some_and(|visit| visit.is_self_study()) {
            return;
        }
        let Some((lesson, at)) = self.lessons.open_lesson() else { return };
        let Some((part, later)) = lesson.parts.get(at.part..).and_then(|it| it.split_first())
        else {
            return;
        };
        let is_complete = match at.phase {
            PartPhase::Solved => true,
            PartPhase::Reading | PartPhase::Watched(_) => {
                at.follow_up_answer.is_some() || !has_follow_up(part)
            }
            PartPhase::Predicting { .. } | PartPhase::Watching(_) | PartPhase::Working => false,
        };
        let state = Some((at.lab, at.part, is_complete));
        let (next, is_text) = (at.part + 1, is_reading_only(part));
        let (is_last, is_last_answer) = (later.is_empty(), later.iter().all(is_reading_only));
        if std::mem::replace(&mut self.lessons.course_state.recorded, state) == state {
            return;
        }
        match self.lessons.course_step() {
            Some(step) if is_complete => {
                self.note_progress(next);
                self.complete_step(step);
                // A text step is complete as soon as it opens, but it is still being read, so continue here.
                let following = self.lessons.next_open_step(step).filter(|_| !is_text);
                self.continue_at(following.unwrap_or(step));
            }
            Some(step) => self.continue_at(step),
            None if is_text && is_last => self.note_progress(next),
            None if is_complete && is_last_answer => {
                let Some(id) = self.lessons.active.as_ref().map(|it| it.id.clone()) else { return };
                let Some(saved) = self.lessons.saved_progress.lessons.get_mut(&id) else { return };
                saved.done = true;
                self.touch_progress(&id);
            }
            None => {}
        }
    }

    /// Saves `step` as the one that Continue opens.
    pub(crate) fn continue_at(&mut self, step: CourseStep) {
        self.visit_step(step, false);
        self.persist_progress();
    }

    /// Marks a step as done, and its lesson too once every part of that was done as a step. Does not save.
    pub(crate) fn complete_step(&mut self, step: CourseStep) {
        let Some(date) = self.visit_step(step, true) else { return };
        self.lessons.refresh_progress();
        let lessons = &*self.lessons;
        let Some(lesson) = lessons.course.part(step).and_then(|it| lessons.named(it.0.source_id()))
        else {
            return;
        };
        let is_done = |part: &Part| {
            lessons
                .saved_progress
                .steps
                .get(&step_name(&lesson.id, &part.name))
                .is_some_and(|it| it.done)
        };
        let (id, part_count) = (lesson.id.clone(), lesson.parts.len());
        if lesson.parts.iter().all(is_done) {
            let done = LessonProgress { part_count, done: true, date, ..LessonProgress::default() };
            self.lessons.saved_progress.lessons.insert(id, SavedLesson::new(&done, &[]));
        }
    }

    /// Makes `step` the one at which the course continues, and returns the date of that change.
    fn visit_step(&mut self, step: CourseStep, is_done: bool) -> Option<u64> {
        let progress = &mut self.lessons.saved_progress;
        let date = progress.next_date(self.date);
        let saved = progress.steps.entry(self.lessons.course.name_of(step)?).or_default();
        (saved.date, saved.done) = (date, saved.done || is_done);
        Some(date)
    }
}
