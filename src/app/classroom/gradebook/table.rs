//! A gradebook as numbers: a row for each student and a column for each exercise.
//!
//! A score is the percentage of an exercise's parts that are solved. Of several hand-ins the best counts. The total
//! is the mean of the columns; an exercise that was not handed in counts as 0.

use super::{ClassRoster, GradebookEntry, Grader};
use crate::app::lessons::assignment::tasks;
use crate::teach::Lesson;
use crate::words::order::{Arrange, Gather};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Debug)]
pub(crate) struct ScoreTable<'a> {
    /// Each column's digest, and its exercise if that is known.
    pub(crate) columns: Vec<(&'a str, Option<&'a Lesson>)>,
    /// The roster in its order, then the others by name.
    pub(crate) students: Vec<StudentScores<'a>>,
    pub(crate) has_roster: bool,
}

#[derive(Debug)]
pub(crate) struct StudentScores<'a> {
    pub(crate) name: String,
    /// Their student number on the roster, or empty.
    pub(crate) id: String,
    pub(crate) is_on_roster: bool,
    /// For each column, the hand-ins.
    pub(crate) entries: Vec<Vec<&'a GradebookEntry>>,
    /// For each column; None without a hand-in that has a score.
    pub(crate) scores: Vec<Option<usize>>,
    /// None while one of their hand-ins is being graded.
    pub(crate) total: Option<usize>,
}

/// Solved parts as a rounded percentage.
pub(crate) fn percent((solved, of): (usize, usize)) -> usize {
    (solved * 100 + of / 2).checked_div(of).unwrap_or(0)
}

/// Equal for names that differ only in case and spaces.
pub(crate) fn student_key(name: &str) -> String {
    name.to_lowercase().split_whitespace().collect()
}

impl Grader {
    pub(crate) fn table(&self) -> ScoreTable<'_> {
        let mut columns = self.columns();
        // Steps of the course that only ask for predictions have no score.
        columns.retain(|it| self.catalog.find(it).is_none_or(|it| tasks(it).next().is_some()));
        let roster = ClassRoster::new(&self.book.roster);
        let row = |name: &str, id: &str, is_on_roster| StudentScores {
            name: name.to_owned(),
            id: id.to_owned(),
            is_on_roster,
            entries: vec![Vec::new(); columns.len()],
            scores: Vec::new(),
            total: None,
        };
        let mut students: Vec<_> =
            roster.students.iter().map(|it| row(&it.name, &it.id, true)).collect();
        let mut rows: BTreeMap<String, usize> = BTreeMap::new();
        for entry in &self.book.entries {
            let digest = self.column(&entry.exercise);
            let column = columns.iter().position(|it| *it == digest);
            if column.is_none() && self.exercise(digest).is_none() {
                continue;
            }
            let index = *rows.entry(student_key(&entry.name)).or_insert_with(|| {
                roster.find(&entry.name).unwrap_or_else(|| {
                    students.push(row(&entry.name, "", false));
                    students.len() - 1
                })
            });
            if let Some(column) = column {
                students[index].entries[column].push(entry);
            }
        }
        students[roster.students.len()..].arrange_by(|student| student.name.to_lowercase());
        self.add_scores(&mut students, &columns);
        let columns = columns.into_iter().map(|it| (it, self.catalog.find(it))).collect();
        ScoreTable { columns, students, has_roster: !roster.students.is_empty() }
    }

    /// The exercises of the assignments for which something was handed in, then the others with hand-ins. A hand-in
    /// belongs to the first assignment with its exercise, so that drafting the next one lowers no average.
    fn columns(&self) -> Vec<&str> {
        if !self.only.is_empty() {
            return self.only.iter().map(String::as_str).collect();
        }
        let handed_in = || self.book.entries.iter().map(|entry| self.column(&entry.exercise));
        let mut used: BTreeSet<&str> = handed_in().gather();
        let assigned = self.book.assignments.iter().flat_map(|assignment| {
            let known = assignment.exercises.iter().filter_map(|key| self.catalog.find(key));
            let digests: Vec<&str> = known.map(|exercise| exercise.digest.as_str()).collect();
            let with_hand_ins = digests.iter().filter(|digest| used.remove(**digest)).count();
            if 0 < with_hand_ins { digests } else { Vec::new() }
        });
        let mut seen = BTreeSet::new();
        assigned.chain(handed_in()).filter(|digest| seen.insert(*digest)).collect()
    }

    fn add_scores(&self, students: &mut [StudentScores<'_>], columns: &[&str]) {
        let score = |entry: &&GradebookEntry| {
            self.score(entry).map(|score| score.parts.clone().map_or(0, percent))
        };
        for student in students.iter_mut() {
            student.scores =
                student.entries.iter().map(|all| all.iter().filter_map(score).max()).collect();
        }
        // A column that cannot be graded for want of its exercise lowers nobody's total.
        let counts = |(nth, digest): &(usize, &&str)| {
            self.catalog.find(digest).is_some()
                || students.iter().any(|it| it.scores[*nth].is_some())
        };
        let counted = columns.iter().enumerate().filter(counts).count();
        let is_pending = |entry: &&GradebookEntry| {
            self.score(entry).is_none() && self.exercise(&entry.exercise).is_some()
        };
        for student in students {
            let sum: usize = student.scores.iter().flatten().sum();
            let is_known = 0 < counted && !student.entries.iter().flatten().any(is_pending);
            student.total = is_known.then(|| percent((sum, counted * 100)));
        }
    }
}
