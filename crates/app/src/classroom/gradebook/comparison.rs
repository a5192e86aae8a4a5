//! Compares two states of a gradebook, and lists the grades that are lower or gone in the second.
//!
//! A student's grades are the score of each exercise, the mean of each assignment in use, and the average.

use super::{Catalog, Gradebook, Grader, Receipt, ScoreTable, student_key};
use serde::Serialize;
use slotlab_common::primitives::order::Gather;
use std::collections::BTreeMap;

#[derive(Debug, Serialize)]
pub(crate) struct LoweredGrade {
    pub(crate) student: String,
    pub(crate) kind: GradeKind,
    /// The exact percentage.
    pub(crate) before: f64,
    /// `None` if the student no longer has this grade.
    pub(crate) after: Option<f64>,
}

#[derive(Clone, Debug, Serialize)]
pub(crate) enum GradeKind {
    /// The exercise with this title.
    Exercise(String),
    /// The assignment with this index and title.
    Assignment(usize, String),
    Average,
}

/// One grade of every student, by row, before and after.
type GradeColumn = (GradeKind, [Vec<Option<f64>>; 2]);

/// Means of the same scores in another order can differ by this much.
const ROUNDING_ERROR: f64 = 1e-9;

impl Grader {
    /// A grader for another gradebook or catalog. It replays only what neither this grader nor the gradebook knows.
    pub(crate) fn with_book(&self, book: Gradebook, catalog: Catalog) -> Grader {
        let mut other = Grader { book, catalog, ..Grader::default() };
        let known: BTreeMap<u64, _> = self.book.entries.iter().map(|it| (it.id, it)).gather();
        for index in 0..other.book.entries.len() {
            let entry = &other.book.entries[index];
            let scored = known.get(&entry.id).filter(|it| other.score(it).is_some());
            if let Some(scored) = scored.filter(|_| other.needs_replay(entry)) {
                other.book.entries[index].score.clone_from(&scored.score);
            }
        }
        other.schedule(None);
        other
    }

    /// The grades that are lower in `new`, by student. Both graders must have finished their replays.
    pub(crate) fn lowered_in(&self, new: &Grader) -> Vec<LoweredGrade> {
        let tables = [self.table(), new.table()];
        let mut columns = self.exercise_grades(new, &tables);
        columns.extend(self.assignment_grades(new));
        columns.push((GradeKind::Average, tables.each_ref().map(averages)));
        let (owners, mut lowered) = (self.owners(), Vec::new());
        for (row, new_row) in self.rows_in(new, &tables).into_iter().enumerate() {
            for (kind, [old, new]) in &columns {
                let after = new_row.and_then(|row| *new.get(row)?);
                if let Some(before) =
                    old[row].filter(|it| after.unwrap_or(0.0) + ROUNDING_ERROR < *it)
                {
                    lowered.push(LoweredGrade {
                        student: owners.label(row),
                        kind: kind.clone(),
                        before,
                        after,
                    });
                }
            }
        }
        lowered
    }

    /// For each row, the same student's row in `new`, where the roster may differ.
    fn rows_in(
        &self,
        new: &Grader,
        [old_table, new_table]: &[ScoreTable<'_>; 2],
    ) -> Vec<Option<usize>> {
        let key = |it: &Receipt| (it.entries.clone(), it.path.clone(), it.submitter.account);
        let (owners, new_owners) = (self.owners(), new.owners());
        let rows = new_owners.receipts.iter().enumerate();
        let by_receipt: BTreeMap<_, usize> = rows
            .flat_map(|(row, all)| all.iter().map(move |it| (key(&new.book.receipts[it.0]), row)))
            .gather();
        // A roster that lacks a sender's account can give their work to a classmate, by the name in it.
        let is_absorbed = |row: usize, new_row: usize| {
            let receipts =
                |row: usize| owners.receipts[row].iter().map(|it| &self.book.receipts[it.0]);
            let is_unlisted = |it: &Receipt| {
                it.submitter.account.is_some()
                    && new_owners.directory.by_account(&it.submitter).is_none()
            };
            let others = (0..owners.receipts.len()).filter(|other| *other != row);
            self.book.choices == new.book.choices
                && receipts(row).any(is_unlisted)
                && student_key(&new_owners.label(new_row)) != student_key(&owners.label(row))
                && others.flat_map(receipts).any(|it| by_receipt.get(&key(it)) == Some(&new_row))
        };
        let find_row = |row: usize| {
            // The table also finds another student's row by the name in a hand-in that was copied.
            let has_name =
                |it: &usize| student_key(&new_owners.label(*it)) == student_key(&owners.label(row));
            let by_name = || new_table.find(&old_table.students[row].key).filter(has_name);
            let mut receipts = owners.receipts[row].iter().map(|it| key(&self.book.receipts[it.0]));
            let by_work = receipts.find_map(|it| by_receipt.get(&it).copied());
            match owners.identity(row) {
                Some(identity) => {
                    new_owners.directory.locate(identity).or_else(by_name).or(by_work)
                }
                None => by_work.filter(|it| !is_absorbed(row, *it)).or_else(by_name),
            }
        };
        (0..old_table.students.len()).map(find_row).collect()
    }

    fn exercise_grades(
        &self,
        new: &Grader,
        [old_table, new_table]: &[ScoreTable<'_>; 2],
    ) -> Vec<GradeColumn> {
        let grades =
            |(column, (digest, exercise)): (usize, &(&str, Option<&crate::formats::Lesson>))| {
                // Without its exercise, a column goes by the version that the hand-ins name.
                let entry_digests = old_table
                    .students
                    .iter()
                    .flat_map(|it| &it.entries[column])
                    .map(|it| &*it.exercise);
                let new_column = [*digest]
                    .into_iter()
                    .chain(entry_digests)
                    .find_map(|it| new_table.position(new.column(it)));
                let title = exercise.map(|it| &it.title).or(self.book.titles.get(*digest));
                let kind = GradeKind::Exercise(title.map_or(*digest, |it| it).to_owned());
                (kind, [means(old_table, &[column]), means(new_table, new_column.as_slice())])
            };
        old_table.columns.iter().enumerate().map(grades).collect()
    }

    fn assignment_grades(&self, new: &Grader) -> Vec<GradeColumn> {
        let used = self.book.assignments.iter().enumerate().filter(|it| !self.is_unused(it.0));
        let grades = used.map(|(index, assignment)| {
            let after =
                assignment.position_in(&new.book.assignments).map(|it| new.assignment_means(it));
            let kind = GradeKind::Assignment(index, assignment.title.clone());
            (kind, [self.assignment_means(index), after.unwrap_or_default()])
        });
        grades.collect()
    }

    fn assignment_means(&self, index: usize) -> Vec<Option<f64>> {
        let table = self.table_for(Some(index));
        means(&table, &crate::classroom::feedback::columns_of(self, &table, Some(index)))
    }
}

fn means(table: &ScoreTable<'_>, columns: &[usize]) -> Vec<Option<f64>> {
    table.students.iter().map(|it| it.exact_mean(columns)).collect()
}

fn averages(table: &ScoreTable<'_>) -> Vec<Option<f64>> {
    let all: Vec<usize> = (0..table.columns.len()).collect();
    table.students.iter().map(|it| it.total.map(|_| it.exact_mean(&all).unwrap_or(0.0))).collect()
}
