//! How far the learner is in each lesson. The page shows it by position, and `saved_progress` stores it by name.

use super::PartPhase;
use super::assignment::tasks;
use super::saved_progress::{ProgressKey, SavedLesson, SavedProgress};
use crate::app::effects::Effect;
use crate::app::lessons::handler::LessonHandler;
use crate::app::lessons::query::LessonState;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// The id of the one record.
const ID: &str = "lessons";

/// How far one is in a lesson.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct LessonProgress {
    /// The part that comes next.
    pub part: usize,
    /// Of how many.
    pub of: usize,
    /// Whether all of it was gone through.
    pub done: bool,
    /// The parts whose exercise was passed over, and not solved since.
    pub unsolved: BTreeSet<usize>,
    /// When, in milliseconds since 1970.
    pub date: u64,
}

impl LessonProgress {
    /// Where one goes on: who has come to the end has only what they passed over left to do.
    pub(crate) fn next_part(&self) -> usize {
        let left = self.unsolved.first().filter(|_| self.done && self.part == 0);
        left.copied().unwrap_or(self.part)
    }
}

/// Each lesson that was begun, by name, and each chapter of the course as `course/1`.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Progress(pub BTreeMap<String, LessonProgress>);

impl Progress {
    /// How far one is in a lesson; None if it was not begun.
    pub fn of(&self, id: &str) -> Option<&LessonProgress> {
        self.0.get(id)
    }
    /// The lesson in which something was done last: of those that are not over, if there are any.
    pub fn last(&self) -> Option<&str> {
        let lessons = self
            .0
            .iter()
            .filter(|(id, _)| matches!(ProgressKey::decode(id), ProgressKey::Lesson(_)));
        lessons.max_by_key(|(_, done)| (!done.done, done.date)).map(|(id, _)| id.as_str())
    }
    /// The unfinished lesson of the library, if that is what the learner worked on last.
    pub(crate) fn interrupted_lesson(&self) -> Option<(&str, &LessonProgress)> {
        let (id, latest) = self.0.iter().max_by_key(|(_, own)| own.date)?;
        let ProgressKey::Lesson(id) = ProgressKey::decode(id) else { return None };
        (!latest.done).then_some((id, latest))
    }
}

impl LessonState<'_> {
    /// Whether a part that lies behind has an exercise which was left unsolved.
    pub(crate) fn has_skipped(self, part: usize) -> bool {
        let Some((lesson, at)) = self.class.open_lesson() else { return false };
        match self.given() {
            Some(given) => tasks(lesson).any(|task| task == part) && !given.has_solved(part),
            None if at.presented.is_some() => false,
            None => self.class.progress.of(&at.id).is_some_and(|own| own.unsolved.contains(&part)),
        }
    }
}

impl LessonHandler<'_> {
    /// Merges the saved copies: for each lesson the latest counts.
    pub(crate) fn load_progress(&mut self) {
        for saved in self.storage.load::<SavedProgress>().into_iter().rev() {
            self.class.merge_progress(saved);
        }
    }

    /// Downloads the progress as a file, so that the learner can continue in another browser.
    pub(crate) fn export_progress(&mut self) {
        let (name, text) = ("slotlab-progress.json".into(), self.class.saved_progress.to_file());
        self.cx.effects.push(Effect::Save { name, text });
    }

    /// Saves a lesson as the one that the learner worked on last.
    pub(crate) fn touch_progress(&mut self, id: &str) {
        let date = self.class.saved_progress.next_date(self.date);
        if let Some(known) = self.class.saved_progress.lessons.get_mut(id) {
            known.date = date;
            self.persist_progress();
        }
    }

    /// Updates the derived progress and writes the saved progress to the browser's storage.
    pub(crate) fn persist_progress(&mut self) {
        self.class.refresh_progress();
        let progress = self.class.saved_progress.clone();
        self.records().save_record(ID, &progress);
    }

    /// The parts before `part` lie behind. What was handed out is handed in, and what is on the wall is for others:
    /// neither is kept as a lesson of one's own.
    pub(crate) fn note_progress(&mut self, part: usize) {
        let Some(at) = &mut self.class.at else { return };
        let (was_behind, part) = (at.part < at.passed, part.max(at.passed));
        at.passed = part;
        if self.lesson_state().given().is_some() || self.class.presented().is_some() {
            return;
        }
        let Some((lesson, at)) = self.class.open_lesson().filter(|it| !it.0.is_excerpt()) else {
            return;
        };
        let (id, of) = (at.id.clone(), lesson.parts.len());
        let mut known = self.class.progress.of(&id).cloned().unwrap_or_default();
        match at.stage {
            PartPhase::Work if at.part < part && !was_behind => _ = known.unsolved.insert(at.part),
            stage if stage.is_over() => _ = known.unsolved.remove(&at.part),
            _ => {}
        }
        let done = LessonProgress {
            part: part % of,
            of,
            done: known.done || of <= part,
            unsolved: known.unsolved,
            date: self.class.saved_progress.next_date(self.date),
        };
        let saved = SavedLesson::new(&done, &lesson.part_names());
        self.class.saved_progress.lessons.insert(id, saved);
        self.persist_progress();
    }
}
