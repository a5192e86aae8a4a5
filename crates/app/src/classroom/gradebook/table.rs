//! Computes a gradebook's score table: a row for each student and a column for each exercise.
//!
//! A score is a percentage (`formats::points`). Of several hand-ins the best counts. The total
//! is the mean of the columns; an exercise that was not handed in counts as 0.

use super::roster::composed;
use super::scoring::{CountedEntry, Scoring};
use super::{ClassRoster, GradebookEntry, Grader};
use crate::formats::Lesson;
pub(crate) use crate::formats::points::percent;
use crate::formats::points::{exact_mean, rounded, tasks};
use slotlab_common::primitives::order::Gather;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

#[derive(Debug)]
pub(crate) struct ScoreTable<'a> {
    /// Each column's digest, and its exercise if that is known.
    pub(crate) columns: Vec<(&'a str, Option<&'a Lesson>)>,
    /// The roster in its order, then the others by name.
    pub(crate) students: Vec<StudentScores<'a>>,
    pub(crate) has_roster: bool,
    /// The index of the assignment whose scores these are.
    pub(crate) assignment: Option<usize>,
    roster: Arc<ClassRoster>,
    /// The row for each [`StudentScores::key`].
    by_key: BTreeMap<String, usize>,
    /// The row for the [`student_key`] of each name on a hand-in; None if it is in several.
    by_name: BTreeMap<String, Option<usize>>,
}

#[derive(Debug, Default)]
pub(crate) struct StudentScores<'a> {
    /// Identifies the row in messages and adjustments.
    pub(crate) key: String,
    pub(crate) name: String,
    /// Their student number on the roster, or empty.
    pub(crate) id: String,
    /// The email address of a student who has a namesake on the roster and no ID. Otherwise empty.
    pub(crate) namesake_email: String,
    pub(crate) is_on_roster: bool,
    /// For each column, the hand-ins.
    pub(crate) entries: Vec<Vec<&'a GradebookEntry>>,
    /// For each column, the latest of the best hand-ins.
    pub(crate) best: Vec<Option<CountedEntry<'a>>>,
    /// For each column, the graded score; `None` without a hand-in that has a score.
    pub(crate) graded: Vec<Option<usize>>,
    /// For each column, the teacher's own score.
    pub(crate) overrides: Vec<Option<usize>>,
    pub(crate) comment: String,
    /// For each column, the override or else the graded score.
    pub(crate) scores: Vec<Option<usize>>,
    /// The mean score; `None` while one of the student's hand-ins is being graded, or lacks its exercise or assignment.
    pub(crate) total: Option<usize>,
}

/// A key that is equal for names that differ only in case, spaces and Unicode composition.
pub(crate) fn student_key(name: &str) -> String {
    composed(name).to_lowercase().split_whitespace().collect()
}

impl StudentScores<'_> {
    /// The mean of these columns; None if they have no score in any.
    pub(crate) fn mean(&self, columns: &[usize]) -> Option<usize> {
        self.exact_mean(columns).map(|it| rounded(it) as usize)
    }

    /// That mean without any rounding.
    pub(crate) fn exact_mean(&self, columns: &[usize]) -> Option<f64> {
        let graded = |column: usize| self.best[column]?.exact_percent();
        exact_mean(
            columns
                .iter()
                .map(|it| self.overrides[*it].map(|adjusted| adjusted as f64).or(graded(*it))),
        )
    }
}

impl ScoreTable<'_> {
    /// The row with this key, name or ID.
    pub(crate) fn find(&self, student: &str) -> Option<usize> {
        let known =
            self.by_key.get(student).or_else(|| self.by_name.get(&student_key(student))?.as_ref());
        known.copied().or_else(|| self.roster.find(student))
    }

    /// The column with this digest.
    pub(crate) fn position(&self, digest: &str) -> Option<usize> {
        self.columns.iter().position(|column| column.0 == digest)
    }

    /// Builds the row indexes. Students with the same name whom the roster cannot tell apart are numbered in their key.
    fn index_rows(&mut self) {
        let mut seen = BTreeSet::new();
        let keys = self.students.iter().map(|student| student.key.clone());
        let shared: BTreeSet<String> = keys.filter(|key| !seen.insert(key.clone())).gather();
        let mut counts: BTreeMap<String, usize> = BTreeMap::new();
        for (row, student) in self.students.iter_mut().enumerate() {
            if student.is_on_roster && shared.contains(&student.key) {
                let count = counts.entry(student.key.clone()).or_default();
                *count += 1;
                student.key += &format!(" #{count}");
            }
            self.by_key.insert(student.key.clone(), row);
            for entry in student.entries.iter().flatten() {
                self.by_name
                    .entry(student_key(&entry.name))
                    .or_insert(Some(row))
                    .take_if(|it| *it != row);
            }
        }
    }
}

impl Grader {
    pub(crate) fn table(&self) -> ScoreTable<'_> {
        self.table_for(None)
    }

    /// The score table for the assignment with this index. It has the same rows and columns as `table`, but an exercise
    /// may be in several assignments.
    pub(crate) fn table_for(&self, assignment: Option<usize>) -> ScoreTable<'_> {
        let mut columns = self.columns();
        columns.retain(|digest| self.is_scored(digest));
        let roster = self.roster();
        let row = |key, name: &str, id: &str, is_on_roster| StudentScores {
            key,
            name: name.to_owned(),
            id: id.to_owned(),
            is_on_roster,
            entries: vec![Vec::new(); columns.len()],
            overrides: vec![None; columns.len()],
            ..StudentScores::default()
        };
        let mut students: Vec<_> =
            roster.students.iter().map(|it| row(it.label(), &it.name, &it.id, true)).collect();
        for (row, student) in students.iter_mut().zip(&roster.students) {
            if student.id.is_empty() && 1 < roster.index().named(&student.name).len() {
                row.namesake_email.clone_from(&student.email);
            }
        }
        let owners = self.owners();
        students
            .extend(owners.unlisted_names.iter().map(|name| row(name.clone(), name, "", false)));
        for entry in &self.book.entries {
            let digest = self.column(&entry.exercise);
            if let Some(column) = columns.iter().position(|it| *it == digest) {
                owners.rows_of(entry.id).for_each(|row| students[row].entries[column].push(entry));
            }
        }
        let mut table = ScoreTable {
            columns: columns.into_iter().map(|it| (it, self.catalog.find(it))).collect(),
            students,
            has_roster: !roster.students.is_empty(),
            roster,
            assignment,
            by_key: BTreeMap::new(),
            by_name: BTreeMap::new(),
        };
        table.index_rows();
        self.apply_adjustments(&mut table);
        self.add_scores(&mut table);
        table
    }

    /// Whether an exercise has a score. Steps of the course that only ask for predictions have none.
    pub(crate) fn is_scored(&self, exercise: &str) -> bool {
        self.catalog.find(exercise).is_none_or(|it| tasks(it).next().is_some())
    }

    /// Whether a hand-in in this column has neither a score nor an override.
    pub(crate) fn has_ungraded(&self, table: &ScoreTable<'_>, column: usize) -> bool {
        let students = table.students.iter().filter(|it| it.overrides[column].is_none());
        students.flat_map(|it| &it.entries[column]).any(|entry| {
            self.counted(entry, table.assignment).percent().is_none() || self.is_outdated(entry)
        })
    }

    /// The digests of the columns: the exercises of the assignments that have hand-ins, then other exercises with
    /// hand-ins. A hand-in belongs to the assignment that generated its values, or else to the first with its exercise,
    /// so that drafting the next assignment lowers no average.
    fn columns(&self) -> Vec<&str> {
        if !self.selected_digests.is_empty() {
            return self.selected_digests.iter().map(String::as_str).collect();
        }
        let handed_in = || self.book.entries.iter().map(|entry| self.column(&entry.exercise));
        let (mut loose_digests, mut used_assignments) = (BTreeSet::new(), BTreeSet::new());
        for entry in &self.book.entries {
            match self
                .origin(entry)
                .filter(|id| self.book.assignments.iter().any(|it| it.id == *id))
            {
                Some(id) => used_assignments.insert(id),
                None => loose_digests.insert(self.column(&entry.exercise)),
            };
        }
        let assigned = self.book.assignments.iter().enumerate();
        let assigned = assigned.filter(|it| !self.is_unused(it.0)).flat_map(|(_, assignment)| {
            let known = assignment.exercises.iter().filter_map(|key| self.catalog.find(key));
            let digests: Vec<&str> = known.map(|exercise| exercise.digest.as_str()).collect();
            let with_hand_ins =
                digests.iter().filter(|digest| loose_digests.remove(**digest)).count();
            let is_used = assignment.has_points
                || 0 < with_hand_ins
                || used_assignments.contains(&assignment.id);
            if is_used { digests } else { Vec::new() }
        });
        let mut seen = BTreeSet::new();
        assigned.chain(handed_in()).filter(|digest| seen.insert(*digest)).collect()
    }

    fn add_scores(&self, ScoreTable { students, columns, assignment, .. }: &mut ScoreTable<'_>) {
        for student in students.iter_mut() {
            let best = student.entries.iter().map(|all| {
                let counted = all.iter().map(|it| self.counted(it, *assignment));
                counted.max_by_key(|it| (it.percent(), it.scoring != Scoring::Outside))
            });
            student.best = best.collect();
            student.graded =
                student.best.iter().map(|it| it.and_then(CountedEntry::percent)).collect();
            let both = student.overrides.iter().zip(&student.graded);
            student.scores = both.map(|(own, graded)| own.or(*graded)).collect();
        }
        let has_scores = columns.iter().any(|(_, exercise)| exercise.is_some())
            || students.iter().flat_map(|it| &it.scores).any(Option::is_some);
        let all: Vec<usize> = (0..columns.len()).collect();
        let is_pending = |entry: &&GradebookEntry| {
            self.score(entry).is_none() && self.exercise(&entry.exercise).is_some()
        };
        for student in students {
            let lacks_score = student
                .best
                .iter()
                .zip(&student.scores)
                .any(|(best, score)| best.is_some() && score.is_none());
            let is_known =
                has_scores && !lacks_score && !student.entries.iter().flatten().any(is_pending);
            student.total = is_known.then(|| student.mean(&all).unwrap_or(0));
        }
    }
}
