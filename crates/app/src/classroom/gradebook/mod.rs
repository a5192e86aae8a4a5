//! A gradebook and its grading, shared by the page and `slotlab grade`.
//!
//! Every hand-in is kept with its score, so a saved gradebook opens without replaying anything. A hand-in is replayed
//! when it has no score for the current version of its exercise, or when its details are shown and `result_cache` lacks
//! them. Time and memory are linear in the number of hand-ins. Saving is in `saved_gradebooks`, and text in
//! `classroom::view::gradebook`.
//!
//! Each submitted link has a receipt, which records where it came from. `owners` derives which students a hand-in
//! counts for, `scoring` whether and how it counts, and `roster::target` the column and scale of the exported score.

mod acceptance;
mod adjustments;
mod authors;
mod catalog;
mod comparison;
mod directory;
mod findings;
mod groups;
mod input;
pub(crate) mod outside_work;
mod owners;
mod queue;
mod receipt;
mod record;
mod result_cache;
pub(crate) mod roster;
mod roster_input;
pub(crate) mod scoring;
mod senders;
mod submission_path;
mod table;
mod unknown_scores;
mod wrong_answers;

pub(crate) use adjustments::{AdjustedValue, Adjustment};
pub(crate) use catalog::{Catalog, exercise_key};
pub(crate) use comparison::{GradeKind, LoweredGrade};
pub(crate) use findings::{HandInFindings, MistakeKind, StudentMistake, excerpt};
pub(crate) use input::{InputOutcome, InputReport, InputStatus};
pub(crate) use owners::{OwnerQuestion, Owners};
pub(crate) use receipt::Receipt;
pub(crate) use record::{
    Gradebook, GradebookEntry, InputError, MAX_ENTRIES, SavedAssignment, SavedScore,
};
pub(crate) use roster::{
    ClassRoster, ExportedScore, MAX_HEADER_ROW, MAX_ROSTER_BYTES, RosterError, RosterOptions,
    cell_at, clean_cell, column_choice,
};
pub(crate) use roster_input::RosterFile;
pub(crate) use submission_path::receipt_for;
pub(crate) use table::{ScoreTable, StudentScores, percent, student_key};
pub(crate) use unknown_scores::UnknownScore;
pub(crate) use wrong_answers::CommonMistake;

use super::grading_job::{GradingJob, GradingResult};
use super::results::{ClassResults, SameRuns};
use crate::formats::hand_in::HandInError;
use crate::formats::{ExerciseAttempt, Lesson};
use queue::{GradingQueue, job_key};
use result_cache::{ResultCache, input_hash};
use std::collections::BTreeMap;

/// Collects hand-ins and grades them.
#[derive(Debug, Default)]
pub struct Grader {
    pub(crate) book: Gradebook,
    pub(crate) catalog: Catalog,
    /// The outcome of each item in the last input.
    pub(crate) report: InputReport,
    /// The digests of the only exercises that are graded; empty for all.
    pub(super) selected_digests: Vec<String>,
    /// Replayed hand-ins, by [`job_key`].
    grades: BTreeMap<u64, GradingResult>,
    cache: ResultCache,
    queue: GradingQueue,
    roster_cache: roster_input::RosterCache,
    owners_cache: owners::OwnersCache,
    pub(crate) roster_file: Option<RosterFile>,
    /// Whether the teacher replaces each different grade in the roster, by `GradeConflict::id`. It is not saved.
    pub(crate) replaces_grades: BTreeMap<u64, bool>,
    /// Whether a score changed since the gradebook was saved.
    pub(crate) has_new_scores: bool,
    /// Whether its scores depend on a change that is not saved yet. They are not exported then.
    pub(crate) is_provisional: bool,
}

impl Grader {
    /// An empty gradebook that knows these exercises.
    pub fn of(exercises: Vec<Lesson>) -> Grader {
        Grader { catalog: Catalog::new(exercises), ..Grader::default() }
    }
    /// Adds an exercise to the selection. Once there is a selection, only its exercises are graded, in that order.
    pub(crate) fn restrict_to(&mut self, exercise: Lesson) {
        if !self.selected_digests.contains(&exercise.digest) {
            self.selected_digests.push(exercise.digest.clone());
        }
        self.catalog.insert(exercise);
    }
    /// Whether any hand-in was added, readable or not.
    pub fn has_hand_ins(&self) -> bool {
        let is_hand_in = |(_, error): &(String, InputError)| matches!(error, InputError::HandIn(_));
        !self.book.entries.is_empty() || self.book.unreadable.iter().any(is_hand_in)
    }
    /// A hand-in to grade on any thread. Each is handed out once.
    pub fn next_job(&mut self) -> Option<GradingJob> {
        let key = self.queue.next_waiting()?;
        self.job(key)
    }
    /// Records the result of a grading job.
    pub fn finish_job(&mut self, graded: GradingResult) {
        let Some(index) = self.queue.finish(graded.number) else { return };
        self.set_score(index, &graded);
        self.grades.insert(graded.number, graded);
        self.cache.is_stale = true;
    }
    /// The number of replayed hand-ins and their total; `None` once all are replayed.
    pub fn progress(&self) -> Option<(usize, usize)> {
        self.queue.progress()
    }
    /// The replayed hand-ins for one exercise.
    pub fn results_of(&self, exercise: &Lesson) -> ClassResults {
        let mut results = ClassResults::default();
        self.details(exercise).fill(self, &mut results);
        results
    }

    /// The scored parts of each row of [`Grader::results_of`].
    pub(crate) fn task_scores(&self, exercise: &Lesson) -> Vec<&[(usize, u64)]> {
        let rows = self.details(exercise).rows.into_iter();
        let graded = rows.map(|(_, key)| self.grades.get(&key.ok()?));
        graded.map(|it| it.map_or(&[][..], |it| &it.details.scores)).collect()
    }

    /// The exercise with which hand-ins for this digest are graded, if it is known and selected.
    pub(crate) fn exercise(&self, digest: &str) -> Option<&Lesson> {
        let is_selected = |it: &&Lesson| {
            self.selected_digests.is_empty() || self.selected_digests.contains(&it.digest)
        };
        self.catalog.find(digest).filter(is_selected)
    }
    /// The digest that identifies the gradebook column for hand-ins with this digest.
    pub(crate) fn column<'a>(&'a self, digest: &'a str) -> &'a str {
        self.catalog.find(digest).map_or(digest, |exercise| &exercise.digest)
    }
    /// An entry's score, unless its exercise was corrected since.
    pub(crate) fn score<'a>(&self, entry: &'a GradebookEntry) -> Option<&'a SavedScore> {
        let exercise = self.catalog.find(&entry.exercise);
        entry.score.as_ref().filter(|score| exercise.is_none_or(|it| it.digest == score.exercise))
    }

    /// Whether an entry can be replayed, and has no complete score for the current version of its exercise.
    fn needs_replay(&self, entry: &GradebookEntry) -> bool {
        self.exercise(&entry.exercise).is_some()
            && (self.score(entry).is_none()
                || self.findings(entry).is_none()
                || self.is_outdated(entry))
    }
    /// Whether replays are still adding scores, as opposed to details.
    pub(crate) fn awaits_scores(&self) -> bool {
        self.has_new_scores
            || (self.progress().is_some()
                && self.book.entries.iter().any(|it| self.needs_replay(it)))
    }

    /// Queues the hand-ins without a score, then the others for the exercise whose details are shown. Call it after
    /// every change to the entries or the catalog.
    pub(crate) fn schedule(&mut self, detailed_digest: Option<&str>) {
        let mut old_grades = std::mem::take(&mut self.grades);
        let mut cache = std::mem::take(&mut self.cache);
        let (mut unscored, mut scored) = (Vec::new(), Vec::new());
        for index in 0..self.book.entries.len() {
            let entry = &self.book.entries[index];
            let Some(exercise) = self.exercise(&entry.exercise) else { continue };
            let key = job_key(entry.id, &exercise.digest);
            let cached = || cache.take(key, &exercise.text, &entry.text);
            if let Some(grade) = old_grades.remove(&key).or_else(cached) {
                self.set_score(index, &grade);
                self.grades.insert(key, grade);
            } else if self.score(entry).is_none() {
                unscored.push((key, index));
            } else if detailed_digest == Some(&exercise.digest) || self.needs_replay(entry) {
                scored.push((key, index));
            }
        }
        unscored.extend(scored);
        self.queue.replace(&unscored);
        cache.is_stale = true;
        self.cache = cache;
    }
    /// A job for another worker, if enough hand-ins are waiting to make starting one worthwhile.
    pub(crate) fn job_for_worker(&mut self) -> Option<GradingJob> {
        self.queue.has_many_waiting().then(|| self.next_job())?
    }
    /// Replays a piece of the next hand-in on this thread.
    pub(crate) fn step(&mut self) {
        if self.queue.is_playing() {
            if let Some(graded) = self.queue.play() {
                self.finish_job(graded);
            }
        } else if let Some(key) = self.queue.next_waiting().or_else(|| self.queue.first_open())
            && let Some(job) = self.job(key)
        {
            self.queue.start(job);
        }
    }

    fn job(&self, key: u64) -> Option<GradingJob> {
        let entry = &self.book.entries[self.queue.index(key)?];
        let exercise = self.exercise(&entry.exercise)?.text.clone();
        let (input_hash, hand_in) =
            (input_hash(&exercise, &entry.text), ExerciseAttempt::read(&entry.text));
        Some(GradingJob { number: key, input_hash, exercise, hand_in })
    }
    fn set_score(&mut self, index: usize, grade: &GradingResult) {
        let entry = &mut self.book.entries[index];
        let Some(exercise) = self.catalog.find(&entry.exercise) else { return };
        let score = Some(SavedScore::new(exercise, grade));
        if entry.score != score {
            entry.score = score;
            self.book.titles.insert(entry.exercise.clone(), exercise.title.clone());
            self.has_new_scores = true;
        }
    }

    /// The rows of an exercise's detailed table.
    pub(crate) fn details(&self, exercise: &Lesson) -> DetailRows {
        let is_for_exercise =
            |entry: &&GradebookEntry| self.column(&entry.exercise) == exercise.digest;
        let row = |it: &GradebookEntry| (it.name.clone(), Ok(job_key(it.id, &exercise.digest)));
        let mut rows: Vec<_> = self.book.entries.iter().filter(is_for_exercise).map(row).collect();
        // If there is only one exercise, a damaged hand-in must be for it.
        if self.selected_digests.len() == 1
            || (!rows.is_empty() && rows.len() == self.book.entries.len())
        {
            rows.extend(self.book.unreadable.iter().filter_map(|(source, error)| match error {
                InputError::HandIn(hand_in_error) => {
                    Some((source.clone(), Err(hand_in_error.clone())))
                }
                _ => None,
            }));
        }
        DetailRows { rows, same_runs: SameRuns::default() }
    }
}

/// The hand-ins of one exercise in order: each one's student name, and its [`job_key`] or why it cannot be read.
#[derive(Debug, Default)]
pub(crate) struct DetailRows {
    rows: Vec<(String, Result<u64, HandInError>)>,
    same_runs: SameRuns,
}

impl DetailRows {
    pub(crate) fn len(&self) -> usize {
        self.rows.len()
    }
    /// Appends the rows that were replayed since the last call, up to the first that is not.
    pub(crate) fn fill(&mut self, grader: &Grader, results: &mut ClassResults) {
        while let Some((name, key)) = self.rows.get(results.0.len()) {
            let grade = match key {
                Ok(key) => grader.grades.get(key).map(|it| it.result.clone()),
                Err(hand_in_error) => Some(Err(hand_in_error.clone())),
            };
            let Some(grade) = grade else { return };
            self.same_runs.add(results, name.clone(), grade);
        }
    }
}
