//! Tracks the learner's progress in each lesson. Here parts are identified by index; `saved_progress` stores them by
//! name.

use super::PartPhase;
use super::assignment::tasks;
use super::saved_progress::{ProgressKey, SavedLesson, SavedProgress};
use crate::lessons::handler::LessonHandler;
use crate::lessons::query::LessonState;
use serde::{Deserialize, Serialize};
use slotlab_ui_protocol::effect::Effect;
use std::collections::{BTreeMap, BTreeSet};

/// The ID of the single storage record that holds all progress.
const ID: &str = "lessons";

/// The learner's progress in one lesson.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct LessonProgress {
    /// The index of the next part.
    pub part: usize,
    /// The total number of parts.
    #[serde(rename = "of")]
    pub part_count: usize,
    /// Whether the learner has reached the end of the lesson.
    pub done: bool,
    /// The parts whose exercise was skipped and has not been solved since.
    pub unsolved: BTreeSet<usize>,
    /// The time of the last change, in milliseconds since 1970.
    pub date: u64,
}

impl LessonProgress {
    /// The part at which to continue. After the end of the lesson, that is the first skipped exercise.
    pub(crate) fn next_part(&self) -> usize {
        let skipped = self.unsolved.first().filter(|_| self.done && self.part == 0);
        skipped.copied().unwrap_or(self.part)
    }
}

/// The progress in each started lesson, by name, and in each chapter of the course, under keys such as `course/1`.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Progress(pub BTreeMap<String, LessonProgress>);

impl Progress {
    /// The progress in a lesson, or `None` if it was not started.
    pub fn of(&self, id: &str) -> Option<&LessonProgress> {
        self.0.get(id)
    }
    /// The most recently used lesson, preferring unfinished ones.
    pub fn last(&self) -> Option<&str> {
        let lessons = self
            .0
            .iter()
            .filter(|(id, _)| matches!(ProgressKey::decode(id), ProgressKey::Lesson(_)));
        lessons
            .max_by_key(|(_, progress)| (!progress.done, progress.date))
            .map(|(id, _)| id.as_str())
    }
    /// The unfinished lesson of the library, if that is what the learner worked on last.
    pub(crate) fn interrupted_lesson(&self) -> Option<(&str, &LessonProgress)> {
        let (id, latest) = self.0.iter().max_by_key(|(_, progress)| progress.date)?;
        let ProgressKey::Lesson(id) = ProgressKey::decode(id) else { return None };
        (!latest.done).then_some((id, latest))
    }
}

impl LessonState<'_> {
    /// Whether an earlier part has an exercise that was left unsolved.
    pub(crate) fn has_skipped(self, part: usize) -> bool {
        let Some((lesson, at)) = self.lessons.open_lesson() else { return false };
        match self.open_attempt() {
            Some(attempt) => tasks(lesson).any(|task| task == part) && !attempt.has_solved(part),
            None if at.presented.is_some() => false,
            None => self
                .lessons
                .progress
                .of(&at.id)
                .is_some_and(|progress| progress.unsolved.contains(&part)),
        }
    }
}

impl LessonHandler<'_> {
    /// Loads and merges the saved copies. For each lesson the latest entry wins.
    pub(crate) fn load_progress(&mut self) {
        for saved in self.storage.load::<SavedProgress>().into_iter().rev() {
            self.lessons.merge_progress(saved);
        }
    }

    /// Downloads the progress as a file, so that the learner can continue in another browser.
    pub(crate) fn export_progress(&mut self) {
        let (name, text) = ("slotlab-progress.json".into(), self.lessons.saved_progress.to_file());
        self.cx.effects.push(Effect::DownloadText { name, text });
    }

    /// Saves a lesson as the one that the learner worked on last.
    pub(crate) fn touch_progress(&mut self, id: &str) {
        let date = self.lessons.saved_progress.next_date(self.date);
        if let Some(saved) = self.lessons.saved_progress.lessons.get_mut(id) {
            saved.date = date;
            self.persist_progress();
        }
    }

    /// Updates the derived progress and writes the saved progress to the browser's storage.
    pub(crate) fn persist_progress(&mut self) {
        self.lessons.refresh_progress();
        let progress = self.lessons.saved_progress.clone();
        self.records().save_record(ID, &progress);
    }

    /// Records that the parts before `part` are passed. Assigned exercises and presentations are not saved as the
    /// learner's own progress.
    pub(crate) fn note_progress(&mut self, part: usize) {
        let Some(at) = &mut self.lessons.active else { return };
        let (was_behind, part) = (at.part < at.parts_passed, part.max(at.parts_passed));
        at.parts_passed = part;
        if self.lesson_state().open_attempt().is_some() || self.lessons.presented().is_some() {
            return;
        }
        let Some((lesson, at)) = self.lessons.open_lesson().filter(|it| !it.0.is_excerpt()) else {
            return;
        };
        let (id, part_count) = (at.id.clone(), lesson.parts.len());
        let mut previous = self.lessons.progress.of(&id).cloned().unwrap_or_default();
        match at.phase {
            PartPhase::Working if at.part < part && !was_behind => {
                _ = previous.unsolved.insert(at.part)
            }
            phase if phase.is_finished() => _ = previous.unsolved.remove(&at.part),
            _ => {}
        }
        let updated = LessonProgress {
            part: part % part_count,
            part_count,
            done: previous.done || part_count <= part,
            unsolved: previous.unsolved,
            date: self.lessons.saved_progress.next_date(self.date),
        };
        let saved = SavedLesson::new(&updated, &lesson.part_names());
        self.lessons.saved_progress.lessons.insert(id, saved);
        self.persist_progress();
    }
}
