//! Files and pasted text on their way into a gradebook.
//!
//! Invariant: every file and every link in it gets an item in the report, and each item has exactly one status.

use super::{
    ClassRoster, GradebookEntry, Grader, InputError, MAX_ENTRIES, SavedAssignment, exercise_key,
};
use crate::shapes::files::Upload;
use crate::teach::assignment::{ASSIGNMENT, AssignmentError};
use crate::teach::hand_in::Trouble;
use crate::teach::scan::{FoundLink, find_links};
use crate::teach::{
    EXERCISE, Handout, Homework, LessonError, OWN, ParsedLesson, Submission, parse_exercise,
};
use crate::words::order::Gather;
use std::collections::{BTreeMap, BTreeSet};

/// What became of the files or the text that were added last.
#[derive(Debug, Default)]
pub(crate) struct InputReport {
    /// 0 for pasted text.
    pub(crate) files: usize,
    /// Each with its source: a file, or a place in a text.
    pub(crate) items: Vec<(String, InputOutcome)>,
    /// The teacher's own exercises that came with it, for the page to save, and whether each was a file.
    pub(crate) exercises: Vec<(ParsedLesson, bool)>,
    /// The last exercise that came with it; see [`exercise_key`].
    pub(crate) last_exercise: Option<String>,
}

#[derive(Debug)]
pub(crate) enum InputOutcome {
    /// A student's name and the ids of their entries.
    Added(String, Vec<u64>),
    /// All of it was there already; the student's name.
    Duplicate(String),
    /// An exercise or an assignment.
    Handout,
    /// A table of students, with its index among the uploads.
    Roster {
        upload: usize,
        is_used: bool,
    },
    Unreadable(InputError),
    BadExercise(LessonError),
    BadAssignment(AssignmentError),
}

/// What an item is counted as. The order is that of the report.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum InputStatus {
    Graded,
    Pending,
    Duplicate,
    Handout,
    Roster,
    /// It is for exercises that were not selected.
    OtherExercise,
    UnknownExercise,
    /// It was read, but cannot be replayed.
    Refused,
    Unreadable,
}

impl Grader {
    /// Adds the hand-ins, exercises and assignments in these files. Pasted text has an empty path.
    pub fn add(&mut self, uploads: &[Upload]) {
        let files = uploads.iter().filter(|upload| !upload.path.is_empty()).count();
        self.report = InputReport { files, ..InputReport::default() };
        let mut ids: BTreeSet<u64> = self.book.entries.iter().map(|entry| entry.id).gather();
        for (upload, Upload { path, text }) in uploads.iter().enumerate() {
            let before = self.report.items.len();
            if let Ok(text) = text {
                self.add_handouts(path, text);
                self.add_links(path, text, &mut ids);
                // One known word could also be the start of a note.
                if self.report.items.len() == before
                    && !path.is_empty()
                    && 2 <= ClassRoster::known_headers(text)
                {
                    self.note(path, InputOutcome::Roster { upload, is_used: false });
                }
            }
            if self.report.items.len() == before && !path.is_empty() {
                let error = text.clone().map_or_else(InputError::File, |_| InputError::NoHandIn);
                self.note(path, InputOutcome::Unreadable(error));
            }
        }
        self.keep_unreadable();
        self.schedule(None);
    }

    /// Whether the last files had an assignment or an exercise that cannot be read.
    pub fn has_unreadable_handouts(&self) -> bool {
        self.report.items.iter().any(|(_, it)| {
            matches!(it, InputOutcome::BadAssignment(_) | InputOutcome::BadExercise(_))
        })
    }

    fn note(&mut self, source: &str, outcome: InputOutcome) {
        // A source is printed in terminals and tables.
        self.report.items.push((source.replace(char::is_control, " "), outcome));
    }
    fn keep_unreadable(&mut self) {
        let known: BTreeSet<String> =
            self.book.unreadable.iter().map(|(source, _)| source.clone()).gather();
        for (source, outcome) in &self.report.items {
            if let (InputOutcome::Unreadable(error), false) = (outcome, known.contains(source)) {
                self.book.unreadable.push((source.clone(), error.clone()));
            }
        }
    }

    fn add_links(&mut self, path: &str, text: &str, ids: &mut BTreeSet<u64>) {
        let mut links = find_links(text);
        // A saved mail or web page holds its one link several times: as text, as HTML, as the target of a link.
        if !path.is_empty() && links.windows(2).all(|two| two[0].submission == two[1].submission) {
            links.truncate(1);
        }
        let is_alone = links.len() == 1;
        for FoundLink { line, context, start, submission } in links {
            let source = match path {
                "" => format!("{context} {start}"),
                _ if is_alone => path.to_owned(),
                _ => format!("{path}:{line} {context}"),
            };
            let outcome = self.add_submission(submission, ids);
            self.note(source.trim(), outcome);
        }
    }
    fn add_submission(
        &mut self,
        submission: Result<Submission, Trouble>,
        ids: &mut BTreeSet<u64>,
    ) -> InputOutcome {
        let entries: Vec<GradebookEntry> = match submission {
            Ok(submission) => submission.attempts().iter().map(GradebookEntry::new).collect(),
            Err(trouble) => return InputOutcome::Unreadable(InputError::HandIn(trouble)),
        };
        let name = entries.first().map(|entry| entry.name.clone()).unwrap_or_default();
        let all: Vec<u64> = entries.iter().map(|entry| entry.id).collect();
        if all.iter().all(|id| ids.contains(id)) {
            return InputOutcome::Duplicate(name);
        }
        if MAX_ENTRIES < self.book.entries.len() + entries.len() {
            return InputOutcome::Unreadable(InputError::Full);
        }
        self.book.entries.extend(entries.into_iter().filter(|entry| ids.insert(entry.id)));
        InputOutcome::Added(name, all)
    }

    fn add_handouts(&mut self, path: &str, text: &str) {
        let links = |mark: &'static str| text.match_indices(mark).map(|(at, _)| &text[at..]);
        let source = |link: &str| match path {
            "" => link.chars().take(24).collect(),
            _ => path.to_owned(),
        };
        for link in links(ASSIGNMENT) {
            let outcome = match Homework::read(link) {
                Some(Ok(assignment)) => self.add_assignment(assignment),
                Some(Err(error)) => InputOutcome::BadAssignment(error),
                None => continue,
            };
            self.note(&source(link), outcome);
        }
        let file = (!text.contains(EXERCISE)).then_some((text, true));
        for (text, is_file) in links(EXERCISE).map(|link| (link, false)).chain(file) {
            let Some(handout) = Handout::read(text) else { continue };
            let outcome = match self.add_exercise(handout, is_file) {
                Ok(key) => {
                    self.report.last_exercise = Some(key);
                    InputOutcome::Handout
                }
                Err(error) => InputOutcome::BadExercise(error),
            };
            self.note(&source(text), outcome);
        }
    }
    fn add_assignment(&mut self, assignment: Homework) -> InputOutcome {
        let Homework { title, exercises, id, withholds_solutions } = assignment;
        // Without one of its exercises, its average would be too high.
        if exercises
            .iter()
            .any(|it| matches!(it, Handout::Known(name) if self.catalog.lacks_lesson(name)))
        {
            return InputOutcome::BadAssignment(AssignmentError::Newer);
        }
        let keys = exercises.into_iter().map(|handout| self.add_exercise(handout, false));
        let exercises: Vec<String> = match keys.collect() {
            Ok(keys) => keys,
            Err(error) => return InputOutcome::BadExercise(error),
        };
        let is_same = |known: &SavedAssignment| {
            let columns = known.exercises.iter().map(|key| self.column(key));
            known.id == id && columns.eq(exercises.iter().map(|key| self.column(key)))
        };
        if !self.book.assignments.iter().any(is_same) {
            self.book.assignments.push(SavedAssignment {
                title,
                exercises,
                id,
                withholds_solutions,
            });
        }
        InputOutcome::Handout
    }
    /// The exercise's key. An old link in a chat never undoes a correction; a file may bring new wording.
    fn add_exercise(&mut self, handout: Handout, is_file: bool) -> Result<String, LessonError> {
        let exercise = match handout {
            Handout::Known(name) => return Ok(name),
            Handout::File(text) => parse_exercise(&text)?,
        };
        // The file of an earlier version of a built-in lesson is an exercise of the teacher's own.
        let is_known =
            |it: &&ParsedLesson| !is_file || it.id == OWN || it.digest == exercise.digest;
        let found = self.catalog.find(&exercise.digest).filter(is_known);
        let known = found.map(|it| it.digest == exercise.digest);
        if known.is_none() && exercise.replaces().all(|old| self.only.iter().all(|it| it != old)) {
            self.catalog.insert(exercise.clone());
        }
        let key = exercise_key(&exercise).to_owned();
        if known.is_none_or(|is_current| is_current && is_file) {
            self.report.exercises.push((exercise, is_file));
        }
        Ok(key)
    }

    /// The status of each item of the report, with the entry that decided it.
    pub(crate) fn statuses(&self) -> Vec<(InputStatus, Option<&GradebookEntry>)> {
        let by_id: BTreeMap<u64, &GradebookEntry> =
            self.book.entries.iter().map(|entry| (entry.id, entry)).gather();
        let status = |(_, outcome): &(String, InputOutcome)| match outcome {
            InputOutcome::Added(_, ids) => {
                let entries = ids.iter().filter_map(|id| by_id.get(id).copied());
                let all = entries.map(|entry| (self.status(entry), Some(entry)));
                // Of a set, the exercises that are selected count, and among those the worst.
                let rank = |(status, _): &(InputStatus, _)| {
                    (*status != InputStatus::OtherExercise, *status)
                };
                all.max_by_key(rank).unwrap_or((InputStatus::Graded, None))
            }
            InputOutcome::Duplicate(_) => (InputStatus::Duplicate, None),
            InputOutcome::Handout => (InputStatus::Handout, None),
            InputOutcome::Roster { .. } => (InputStatus::Roster, None),
            InputOutcome::Unreadable(_)
            | InputOutcome::BadExercise(_)
            | InputOutcome::BadAssignment(_) => (InputStatus::Unreadable, None),
        };
        self.report.items.iter().map(status).collect()
    }
    fn status(&self, entry: &GradebookEntry) -> InputStatus {
        match (self.exercise(&entry.exercise), self.score(entry)) {
            (None, _) if !self.only.is_empty() => InputStatus::OtherExercise,
            (_, Some(score)) if score.parts.is_ok() => InputStatus::Graded,
            (_, Some(_)) => InputStatus::Refused,
            (Some(_), None) => InputStatus::Pending,
            (None, None) => InputStatus::UnknownExercise,
        }
    }
}
