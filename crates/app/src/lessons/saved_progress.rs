//! The learner's progress as it is saved, merged and exported. Steps are identified by name, so that the course can be
//! reordered.
//!
//! Version 1 was a [`Progress`], with the positions of the first edition. Version 2 had no results.

pub(crate) mod results;

use super::{LessonProgress, Lessons, Progress};
use crate::formats::course::{CourseStep, index_of};
use crate::formats::editions;
use crate::labs::storage::{ReadError, RecordKind, SavedRecord, data};
use results::SavedResults;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::from_json;
use std::collections::BTreeMap;

/// The kind of a progress file.
const FILE_KIND: &str = "progress";
/// What precedes a chapter's number in a key of [`Progress`]. No lesson's name contains a slash.
const CHAPTER_KEY: &str = "course/";
/// The number of finished course steps from which the browser is asked for persistent storage.
const VALUABLE_STEPS: usize = 5;

#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct SavedProgress {
    pub(super) lessons: BTreeMap<String, SavedLesson>,
    /// The visited steps of the course by name, including those that have since been removed from it.
    pub(super) steps: BTreeMap<String, SavedStep>,
    #[serde(default)]
    results: SavedResults,
}

/// A [`LessonProgress`] with the names of parts.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(super) struct SavedLesson {
    /// The name of the next part, or `None` at the start of the lesson.
    next: Option<String>,
    passed: Vec<String>,
    unsolved: Vec<String>,
    /// The number of parts, for an exercise that is not in the library.
    #[serde(rename = "of")]
    part_count: usize,
    pub(super) done: bool,
    pub(super) date: u64,
}

#[derive(Clone, Copy, PartialEq, Debug, Default, Serialize, Deserialize)]
pub(super) struct SavedStep {
    pub(super) done: bool,
    /// When it was last the step to continue at, in milliseconds since 1970.
    pub(super) date: u64,
}

impl SavedStep {
    fn merge(&mut self, other: SavedStep) {
        *self = SavedStep { done: self.done || other.done, date: self.date.max(other.date) };
    }
}

#[derive(Deserialize)]
struct FileHeader {
    slotlab: String,
    /// Absent in files of Slotlab 0.1.0, which have version 1.
    version: Option<u32>,
}

#[derive(Deserialize)]
struct FileVersion1 {
    lessons: Progress,
}

#[derive(Serialize)]
struct ProgressFile<'a> {
    slotlab: &'a str,
    version: u32,
    lessons: &'a BTreeMap<String, SavedLesson>,
    steps: &'a BTreeMap<String, SavedStep>,
    results: &'a SavedResults,
}

/// A decoded key of [`Progress`], which keeps lessons and chapters in one map with text keys.
pub(super) enum ProgressKey<'a> {
    Lesson(&'a str),
    Chapter(usize),
}

impl ProgressKey<'_> {
    pub(super) fn decode(stored: &str) -> ProgressKey<'_> {
        let chapter = stored.strip_prefix(CHAPTER_KEY).and_then(index_of);
        chapter.map_or(ProgressKey::Lesson(stored), ProgressKey::Chapter)
    }
}

pub(super) fn chapter_key(chapter: usize) -> String {
    format!("{CHAPTER_KEY}{}", chapter + 1)
}

impl SavedLesson {
    /// Converts part indexes to names. A part beyond `names` is identified by its number.
    pub(super) fn new(progress: &LessonProgress, names: &[&str]) -> SavedLesson {
        let LessonProgress { part, part_count, done, date, ref unsolved } = *progress;
        let name = |part: usize| {
            names
                .get(part)
                .map_or_else(|| part.saturating_add(1).to_string(), |it| (*it).to_owned())
        };
        SavedLesson {
            next: (part != 0).then(|| name(part)),
            passed: (0..part.min(names.len())).map(name).collect(),
            unsolved: unsolved.iter().copied().map(name).collect(),
            part_count,
            done,
            date,
        }
    }

    fn by_position(&self, names: &[&str]) -> LessonProgress {
        let index =
            |name: &String| names.iter().position(|it| it == name).or_else(|| index_of(name));
        let part = self.next.as_ref().and_then(index).unwrap_or(0);
        let part_count = if names.is_empty() { self.part_count } else { names.len() };
        let mut progress = LessonProgress {
            part,
            part_count,
            done: self.done,
            date: self.date,
            ..LessonProgress::default()
        };
        // A part that was inserted before the learner's position counts as skipped.
        let inserted = (0..part.min(names.len()))
            .filter(|part| self.passed.iter().all(|it| index(it) != Some(*part)));
        progress.unsolved.extend(self.unsolved.iter().filter_map(index).chain(inserted));
        progress
    }
}

impl SavedProgress {
    pub(super) fn to_file(&self) -> String {
        let SavedProgress { lessons, steps, results } = self;
        let file = ProgressFile {
            slotlab: FILE_KIND,
            version: Self::KIND.version(),
            lessons,
            steps,
            results,
        };
        serde_json::to_string_pretty(&file).unwrap_or_default() + "\n"
    }

    /// Reads a progress file; None if the text is something else.
    pub(crate) fn of_file(text: &str) -> Option<Result<SavedProgress, ReadError>> {
        let text = text.trim_start_matches('\u{feff}');
        let header = match from_json::<FileHeader>(text) {
            Ok(header) => Some(header).filter(|it| it.slotlab == FILE_KIND)?,
            // A file that is cut short still begins with its kind.
            Err(error) => {
                let is_progress =
                    text.split('"').take(4).skip(1).step_by(2).eq(["slotlab", FILE_KIND]);
                return is_progress.then(|| Err(ReadError::Damaged(error.to_string())));
            }
        };
        let parsed = match header.version.unwrap_or(1) {
            version if Self::KIND.version() < version => {
                return Some(Err(ReadError::NewerVersion(version)));
            }
            ..=1 => from_json::<FileVersion1>(text).map(|file| Self::migrate(file.lessons)),
            _ => from_json(text),
        };
        Some(parsed.map_err(|error| ReadError::Damaged(error.to_string())))
    }

    #[inline(never)]
    fn migrate(progress: Progress) -> SavedProgress {
        let mut saved = SavedProgress::default();
        for (key, entry) in progress.0 {
            let ProgressKey::Chapter(chapter) = ProgressKey::decode(&key) else {
                let names = editions::of_lesson(&key).next().unwrap_or_default();
                saved.lessons.insert(key, SavedLesson::new(&entry, &names));
                continue;
            };
            let names = (0..entry.part_count)
                .map_while(|step| editions::first_step_at(CourseStep { chapter, step }));
            for (step, name) in names.enumerate() {
                let (done, is_current) = (!entry.unsolved.contains(&step), step == entry.part);
                if done || is_current {
                    let date = entry.date.saturating_sub(u64::from(!is_current));
                    saved.steps.insert(name, SavedStep { done, date });
                }
            }
        }
        saved
    }

    /// The date for a change: later than all others, even if this tab's clock is behind.
    pub(super) fn next_date(&self, now: u64) -> u64 {
        let dates =
            self.lessons.values().map(|it| it.date).chain(self.steps.values().map(|it| it.date));
        dates.map(|date| date.saturating_add(1)).fold(now, u64::max)
    }

    /// Maps the saved steps onto a course with these chapters, carrying over progress from earlier editions.
    fn shown_steps(&self, chapters: &[Vec<String>]) -> BTreeMap<String, SavedStep> {
        let mut steps = self.steps.clone();
        for (old, new) in editions::replaced() {
            if let Some(&saved) =
                steps.get(old).filter(|_| chapters.iter().flatten().all(|it| it != old))
            {
                steps.entry(new.into()).or_default().merge(saved);
            }
        }
        let uncarried_steps = steps.clone();
        let Some((latest, saved)) = self.steps.iter().max_by_key(|it| it.1.date) else {
            return steps;
        };
        carry_finished_chapters(&mut steps);
        // If the step that was visited last has been removed from the course, or its chapter was finished in an earlier
        // edition, the first unfinished step takes its date.
        let latest_chapter = chapters
            .iter()
            .find(|it| it.iter().any(|it| it == latest || it == editions::newest(latest)));
        if latest_chapter
            .is_none_or(|names| names.iter().any(|it| steps.get(it) != uncarried_steps.get(it)))
            && let Some(unfinished) =
                chapters.iter().flatten().find(|it| steps.get(*it).is_none_or(|it| !it.done))
        {
            steps.insert(unfinished.clone(), SavedStep { done: false, ..*saved });
        }
        steps
    }
}

/// A chapter that was finished in one edition of the course is finished in the next, whatever its steps are there.
fn carry_finished_chapters(steps: &mut BTreeMap<String, SavedStep>) {
    let editions: Vec<_> = editions::of_course().collect();
    for (earlier, later) in editions.windows(2).flat_map(|pair| pair[0].iter().zip(&pair[1])) {
        let Some(finished) = chapter(steps, earlier).filter(|it| it.done) else { continue };
        for name in later {
            let step = steps.entry(name.clone()).or_default();
            if !step.done {
                // The earlier date keeps the course from continuing here.
                *step = SavedStep { done: true, date: finished.date.saturating_sub(1) };
            }
        }
    }
}

/// The progress in a chapter with these steps; None if none of them was visited.
fn chapter(steps: &BTreeMap<String, SavedStep>, names: &[String]) -> Option<LessonProgress> {
    let steps = names.iter().map(|name| steps.get(name)).enumerate();
    let (date, part) = steps.clone().filter_map(|(index, it)| Some((it?.date, index))).max()?;
    let mut chapter =
        LessonProgress { part, part_count: names.len(), date, ..LessonProgress::default() };
    chapter.unsolved.extend(steps.filter(|it| it.1.is_none_or(|it| !it.done)).map(|it| it.0));
    chapter.done = chapter.unsolved.is_empty();
    Some(chapter)
}

impl SavedRecord for SavedProgress {
    const KIND: RecordKind = RecordKind::Progress;

    fn read_legacy(_key: &str, text: &str) -> serde_json::Result<SavedProgress> {
        from_json(text).map(SavedProgress::migrate)
    }
    fn read_older(version: u32, text: &str) -> serde_json::Result<SavedProgress> {
        if version <= 1 { data(text).map(SavedProgress::migrate) } else { data(text) }
    }
    fn is_valuable(&self) -> bool {
        VALUABLE_STEPS <= self.steps.values().filter(|step| step.done).count()
            || self.lessons.values().any(|lesson| lesson.done)
            || self.results.challenges.values().any(|challenge| challenge.best.is_some())
    }
}

impl Lessons {
    pub(crate) fn results(&self) -> &SavedResults {
        &self.saved_progress.results
    }

    pub(crate) fn results_mut(&mut self) -> &mut SavedResults {
        &mut self.saved_progress.results
    }

    /// Merges another copy: of a lesson the later entry counts, and a step is done if it is done in either. Returns how
    /// many lessons, challenges and chapters have changed.
    pub(crate) fn merge_progress(&mut self, other: SavedProgress) -> usize {
        let SavedProgress { lessons, steps, results } = &mut self.saved_progress;
        let challenges = results.merge(other.results);
        for (id, theirs) in other.lessons {
            if lessons.get(&id).is_none_or(|mine| mine.date < theirs.date) {
                lessons.insert(id, theirs);
            }
        }
        for (name, theirs) in other.steps {
            steps.entry(name).or_default().merge(theirs);
        }
        let before = std::mem::take(&mut self.progress);
        self.refresh_progress();
        let changed = self.progress.0.iter().filter(|(key, entry)| before.of(key) != Some(entry));
        changed.filter(|(key, _)| !challenges.contains(key)).count() + challenges.len()
    }

    /// Derives `progress`. Until the lessons are loaded, their latest editions give the positions.
    pub(super) fn refresh_progress(&mut self) {
        let mut progress = Progress::default();
        for (id, saved) in &self.saved_progress.lessons {
            let loaded = self.library().iter().find(|it| it.id == *id).map(|it| it.part_names());
            let names = loaded.or_else(|| editions::of_lesson(id).last()).unwrap_or_default();
            progress.0.insert(id.clone(), saved.by_position(&names));
        }
        let loaded = Some(self.course.step_names()).filter(|it| !it.is_empty());
        let chapters = loaded.or_else(|| editions::of_course().last()).unwrap_or_default();
        let steps = self.saved_progress.shown_steps(&chapters);
        for (index, names) in chapters.iter().enumerate() {
            progress.0.extend(chapter(&steps, names).map(|it| (chapter_key(index), it)));
        }
        self.progress = progress;
    }
}
