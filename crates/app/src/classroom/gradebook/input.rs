//! Imports files and pasted text into a gradebook: hand-ins, exercises, assignments and rosters.
//!
//! Invariant: every file and every link in it gets an item in the report, and each item has exactly one status.
//! Moodle's empty online text is no file of the student's.

use super::directory::Directory;
use super::submission_path::{is_empty_online_text, receipt_for};
use super::{
    ClassRoster, GradebookEntry, Grader, InputError, MAX_ENTRIES, Receipt, RosterOptions,
    SavedAssignment, exercise_key,
};
use crate::formats::assignment::AssignmentError;
use crate::formats::hand_in::HandInError;
use crate::formats::scan::{FoundLink, find_links};
use crate::formats::{Assignment, CUSTOM_ID, Handout, Lesson, Submission, parse_exercise};
use slotlab_common::model::files::Upload;
use slotlab_common::primitives::order::Gather;
use slotlab_ui_protocol::messages::lessons::{ASSIGNMENT, EXERCISE};
use slotlab_what_if::checks::LessonError;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The outcome of the files or the text that were added last.
#[derive(Debug, Default)]
pub(crate) struct InputReport {
    /// The number of files; 0 for pasted text.
    pub(crate) files: usize,
    /// Whether the gradebook had a roster before, other than one of these files.
    pub(crate) had_roster: bool,
    /// Each item's source (a file, or a place in a text) and its outcome.
    pub(crate) items: Vec<(String, InputOutcome)>,
    /// The teacher's own exercises in the input, for the page to save, and whether each was a file.
    pub(crate) exercises: Vec<(Lesson, bool)>,
    /// The key of the last exercise in the input; see [`exercise_key`].
    pub(crate) last_exercise: Option<String>,
}

#[derive(Debug)]
pub(crate) enum InputOutcome {
    /// A new hand-in: the typed name, and the index of its receipt (submission record).
    Added(String, usize),
    /// The same student's submission once more, as in a worksheet beside its zip.
    Repeated,
    /// A hand-in that the gradebook already had, with the student's name.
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

/// The status under which the report counts an item. The variants are in the report's order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum InputStatus {
    Graded,
    Pending,
    /// It is a copy, or the teacher has to decide who did it.
    Withheld,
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
        let files =
            uploads.iter().filter(|it| !it.path.is_empty() && !is_empty_online_text(it)).count();
        let roster = &self.book.roster;
        let had_roster =
            !roster.trim().is_empty() && uploads.iter().all(|it| it.text.as_ref() != Ok(roster));
        self.report = InputReport { files, had_roster, ..InputReport::default() };
        let mut ids: BTreeSet<u64> = self.book.entries.iter().map(|entry| entry.id).gather();
        let uploads = uploads.iter().enumerate().filter(|it| !is_empty_online_text(it.1));
        for (upload, Upload { path, text, .. }) in uploads {
            let before = self.report.items.len();
            let file = receipt_for(path);
            // A later download has the student's newer file at this path, but Canvas reuses it in other assignments.
            if file.submitter.account.is_some() && self.book.assignments.len() <= 1 {
                self.book.unreadable.retain(|it| it.0.split(':').next() != Some(&file.path));
            }
            if let Ok(text) = text {
                self.add_text(upload, &file, text, &mut ids);
            }
            if self.report.items.len() == before && !path.is_empty() {
                let error = text.clone().map_or_else(InputError::File, |_| InputError::NoHandIn);
                self.record_outcome(path, InputOutcome::Unreadable(error));
            }
        }
        self.save_unreadable();
        self.schedule(None);
    }

    /// Whether the last files had an assignment or an exercise that cannot be read.
    pub fn has_unreadable_handouts(&self) -> bool {
        self.report.items.iter().any(|(_, it)| {
            matches!(it, InputOutcome::BadAssignment(_) | InputOutcome::BadExercise(_))
        })
    }

    fn record_outcome(&mut self, source: &str, outcome: InputOutcome) {
        // Sources are printed in terminals and tables, so remove control characters.
        self.report.items.push((source.replace(char::is_control, " "), outcome));
    }
    fn save_unreadable(&mut self) {
        let known: BTreeSet<String> =
            self.book.unreadable.iter().map(|(source, _)| source.clone()).gather();
        for (source, outcome) in &self.report.items {
            if let (InputOutcome::Unreadable(error), false) = (outcome, known.contains(source)) {
                self.book.unreadable.push((source.clone(), error.clone()));
            }
        }
    }

    fn add_text(&mut self, upload: usize, file: &Receipt, text: &str, ids: &mut BTreeSet<u64>) {
        let (path, before) = (&file.path, self.report.items.len());
        // A student's file must not add a roster or an exercise.
        if file.submitter.account.is_some() {
            return self.add_links(file, find_links(text), ids);
        }
        // Require two known headers, because one known word could also be the start of a note.
        let table = (2 <= ClassRoster::known_headers(text))
            .then(|| Directory::new(Arc::new(ClassRoster::new(text, &RosterOptions::default()))));
        let is_worksheet = table.as_ref().is_some_and(|it| it.roster.is_worksheet());
        // After an unclosed quote, one row holds the links of several students.
        let intact_table = table.as_ref().filter(|it| it.roster.sheet.unclosed_quote.is_none());
        let rows = intact_table.map(row_links).unwrap_or_default();
        let mut links = Vec::new();
        if !is_worksheet {
            self.add_handouts(path, text);
            links = find_links(text);
        }
        // A mail can look like a table, but its links are wrapped across the rows.
        let is_readable = |link: &&FoundLink| link.submission.is_ok();
        let row_link_count = rows.iter().flat_map(|row| &row.2).filter(is_readable).count();
        if rows.is_empty() || row_link_count < links.iter().filter(is_readable).count() {
            self.add_links(file, links, ids);
        } else {
            for (place, receipt, mut links) in rows {
                links.dedup_by(|a, b| a.submission == b.submission);
                for link in links {
                    self.add_link(&format!("{path}:{place}"), link.submission, &receipt, ids);
                }
            }
        }
        let is_roster = table.is_some_and(|it| !path.is_empty() || 0 < it.roster.system.rank());
        if is_roster && (is_worksheet || self.report.items.len() == before) {
            self.record_outcome(path, InputOutcome::Roster { upload, is_used: false });
        }
    }
    fn add_links(&mut self, file: &Receipt, mut links: Vec<FoundLink>, ids: &mut BTreeSet<u64>) {
        let path = file.path.as_str();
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
            self.add_link(source.trim(), submission, file, ids);
        }
    }
    fn add_link(
        &mut self,
        source: &str,
        submission: Result<Submission, HandInError>,
        from: &Receipt,
        ids: &mut BTreeSet<u64>,
    ) {
        let submission = match submission {
            Ok(submission) => submission,
            Err(error) => {
                return self
                    .record_outcome(source, InputOutcome::Unreadable(InputError::HandIn(error)));
            }
        };
        let entries: Vec<_> = submission.attempts().iter().map(GradebookEntry::new).collect();
        for entries in entries.chunk_by(|a, b| a.name == b.name) {
            let receipt = Receipt {
                entries: entries.iter().map(|entry| entry.id).collect(),
                assignment: super::excerpt(&submission.assignment),
                ..from.clone()
            };
            let outcome = self.add_entries(entries, receipt, ids);
            self.record_outcome(source, outcome);
        }
    }
    fn add_entries(
        &mut self,
        entries: &[GradebookEntry],
        receipt: Receipt,
        ids: &mut BTreeSet<u64>,
    ) -> InputOutcome {
        let (name, book) = (entries[0].name.clone(), &mut self.book);
        let new_count = entries.iter().filter(|entry| !ids.contains(&entry.id)).count();
        let (count, has_account) = (book.receipts.len(), receipt.submitter.account.is_some());
        if MAX_ENTRIES < count.max(book.entries.len() + new_count) {
            return InputOutcome::Unreadable(InputError::Full);
        }
        book.entries.extend(entries.iter().filter(|entry| ids.insert(entry.id)).cloned());
        let index = receipt.add_to(&mut book.receipts);
        match new_count {
            0 if !has_account => InputOutcome::Duplicate(name),
            0 if index < count => InputOutcome::Repeated,
            _ => InputOutcome::Added(name, index),
        }
    }

    fn add_handouts(&mut self, path: &str, text: &str) {
        let links = |mark: &'static str| text.match_indices(mark).map(|(at, _)| &text[at..]);
        let source = |link: &str| match path {
            "" => link.chars().take(24).collect(),
            _ => path.to_owned(),
        };
        for link in links(ASSIGNMENT) {
            let outcome = match Assignment::read(link) {
                Some(Ok(assignment)) => self.add_assignment(assignment),
                Some(Err(error)) => InputOutcome::BadAssignment(error),
                None => continue,
            };
            self.record_outcome(&source(link), outcome);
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
            self.record_outcome(&source(text), outcome);
        }
    }
    fn add_assignment(&mut self, assignment: Assignment) -> InputOutcome {
        let Assignment { title, exercises, id, withholds_solutions, has_points } = assignment;
        // Reject an assignment with an unknown exercise, because its average would be too high without it.
        if exercises
            .iter()
            .any(|it| matches!(it, Handout::BuiltIn(name) if self.catalog.lacks_lesson(name)))
        {
            return InputOutcome::BadAssignment(AssignmentError::NewerVersion);
        }
        let keys = exercises.into_iter().map(|handout| self.add_exercise(handout, false));
        let exercises: Vec<String> = match keys.collect() {
            Ok(keys) => keys,
            Err(error) => return InputOutcome::BadExercise(error),
        };
        let linked = SavedAssignment {
            title,
            exercises,
            id,
            withholds_solutions,
            has_points,
            ..SavedAssignment::default()
        };
        self.adopt_link(linked);
        InputOutcome::Handout
    }
    /// Adds the assignment of a link, or makes the saved one agree with what the students got. An exercise that the link
    /// lacks stays only if a student has handed it in, and so got another link.
    fn adopt_link(&mut self, linked: SavedAssignment) {
        let columns = |keys: &[String]| {
            keys.iter().map(|key| self.column(key).to_owned()).collect::<Vec<_>>()
        };
        let linked_columns = columns(&linked.exercises);
        let is_handed_in = |key: &&String| {
            let mut work =
                self.book.entries.iter().filter(|it| self.column(&it.exercise) == self.column(key));
            work.any(|it| self.findings(it).is_none() || self.origin(it) == Some(linked.id))
        };
        let reconcile = |(index, saved): (usize, &SavedAssignment)| {
            if saved.id != linked.id
                || (linked.id == 0 && columns(&saved.exercises) != linked_columns)
            {
                return None;
            }
            let others = saved
                .exercises
                .iter()
                .filter(|key| linked_columns.iter().all(|it| it != self.column(key)));
            Some((
                index,
                linked.exercises.iter().chain(others.filter(is_handed_in)).cloned().collect(),
            ))
        };
        let found: Vec<(usize, Vec<String>)> =
            self.book.assignments.iter().enumerate().filter_map(reconcile).collect();
        if found.is_empty() {
            self.book.assignments.push(linked);
        }
        for (index, exercises) in found {
            let saved = &mut self.book.assignments[index];
            (saved.exercises, saved.is_draft) = (exercises, false);
        }
    }
    /// Adds an exercise and returns its key. An old link in a chat never undoes a correction, but a file may bring new
    /// wording.
    fn add_exercise(&mut self, handout: Handout, is_file: bool) -> Result<String, LessonError> {
        let exercise = match handout {
            Handout::BuiltIn(name) => return Ok(name),
            Handout::File(text) => parse_exercise(&text)?,
        };
        // The file of an earlier version of a built-in lesson is an exercise of the teacher's own.
        let is_known =
            |it: &&Lesson| !is_file || it.id == CUSTOM_ID || it.digest == exercise.digest;
        let found = self.catalog.find(&exercise.digest).filter(is_known);
        let is_current_version = found.map(|it| it.digest == exercise.digest);
        if is_current_version.is_none()
            && exercise.replaces().all(|old| self.selected_digests.iter().all(|it| it != old))
        {
            self.catalog.insert(exercise.clone());
        }
        let key = exercise_key(&exercise).to_owned();
        if is_current_version.is_none_or(|is_current| is_current && is_file) {
            self.report.exercises.push((exercise, is_file));
        }
        Ok(key)
    }

    /// The status of each item of the report, with the entry that decided it.
    pub(crate) fn statuses(&self) -> Vec<(InputStatus, Option<&GradebookEntry>)> {
        let by_id: BTreeMap<u64, &GradebookEntry> =
            self.book.entries.iter().map(|entry| (entry.id, entry)).gather();
        let owners = self.owners();
        let rows = owners.receipts.iter().enumerate();
        let rows: BTreeMap<usize, usize> =
            rows.flat_map(|(row, receipts)| receipts.iter().map(move |it| (it.0, row))).gather();
        let status = |(_, outcome): &(String, InputOutcome)| match outcome {
            InputOutcome::Added(_, receipt) => {
                let ids = self.book.receipts.get(*receipt).into_iter().flat_map(|it| &it.entries);
                let counts_for_row = |id| {
                    rows.get(receipt).is_none_or(|row| owners.rows_of(id).any(|it| it == *row))
                };
                let entries = ids.filter_map(|id| by_id.get(id).copied());
                let entry_statuses = entries.map(|entry| match self.status(entry) {
                    InputStatus::Graded if !counts_for_row(entry.id) => {
                        (InputStatus::Withheld, None)
                    }
                    status => (status, Some(entry)),
                });
                // A link with several exercises gets the worst status among the selected ones.
                let rank = |(status, _): &(InputStatus, _)| {
                    (*status != InputStatus::OtherExercise, *status)
                };
                entry_statuses.max_by_key(rank).unwrap_or((InputStatus::Graded, None))
            }
            InputOutcome::Duplicate(_) | InputOutcome::Repeated => (InputStatus::Duplicate, None),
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
            (None, _) if !self.selected_digests.is_empty() => InputStatus::OtherExercise,
            (_, Some(score)) if score.parts.is_ok() => InputStatus::Graded,
            (_, Some(_)) => InputStatus::Refused,
            (Some(_), None) => InputStatus::Pending,
            (None, None) => InputStatus::UnknownExercise,
        }
    }
}

/// Each row of a table: its number and student, a receipt without entries, and its links.
fn row_links(table: &Directory) -> Vec<(String, Receipt, Vec<FoundLink>)> {
    let roster = &table.roster;
    let row = |(cells, number): (&Vec<String>, usize)| {
        let links = cells.iter().flat_map(|cell| find_links(cell)).collect();
        (number.to_string(), Receipt::default(), links)
    };
    let mut rows: Vec<_> = roster.sheet.rows.iter().zip(1..).map(row).collect();
    for (nth, student) in roster.students.iter().enumerate() {
        for &index in &student.rows {
            let (place, receipt, _) = &mut rows[index];
            *place += &format!(" {}", student.name);
            (receipt.submitter, receipt.is_late) =
                (table.students[nth].clone(), roster.is_late(nth));
        }
    }
    rows
}
