//! Decides whether and how a hand-in counts. The gradebook's copy of an assignment determines that, never the hand-in.

use super::{GradebookEntry, Grader, SavedAssignment};
use crate::formats::Lesson;
use crate::formats::points::{Points, exact_percent, percent};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Scoring {
    SolvedTasks,
    Points,
    /// It was not done in the assignment, and the teacher has not accepted it.
    Outside,
    /// It was done in the assignment with this id, which the gradebook lacks.
    MissingAssignment(u32),
}

/// The result of a hand-in in the gradebook.
#[derive(Clone, Copy, Debug)]
pub struct CountedEntry<'a> {
    pub(crate) entry: &'a GradebookEntry,
    pub(crate) scoring: Scoring,
    /// None while it is not known.
    score: Option<Points>,
}

impl CountedEntry<'_> {
    pub(crate) fn percent(self) -> Option<usize> {
        self.score.map(percent)
    }

    pub(crate) fn exact_percent(self) -> Option<f64> {
        self.score.map(exact_percent)
    }

    pub(crate) fn points(self) -> Option<Points> {
        self.score.filter(|it| self.scoring == Scoring::Points && it.1 != 0)
    }
}

impl Grader {
    /// The id of the assignment that a graded hand-in names.
    pub(super) fn origin(&self, entry: &GradebookEntry) -> Option<u32> {
        self.findings(entry)?.variant.parse().ok()
    }

    /// Whether a hand-in names the assignment with this index.
    pub(crate) fn has_own_work(&self, index: usize) -> bool {
        let id = self.book.assignments.get(index).map(|it| it.id);
        id.is_some() && self.book.entries.iter().any(|it| self.origin(it) == id)
    }

    /// Whether the assignment with this index gives points, and nothing was handed in for it yet.
    pub(crate) fn is_unused(&self, index: usize) -> bool {
        let all = &self.book.assignments;
        let assignment = all.get(index).filter(|it| it.has_points && !self.has_own_work(index));
        let Some(assignment) = assignment else { return false };
        let used_indexes: Vec<_> = (0..all.len()).filter(|it| self.has_own_work(*it)).collect();
        // Outside work is taken to be for an assignment that classmates have handed in, if there is one.
        let is_meant_for_it = |entry: &GradebookEntry| {
            self.scoring(entry) == Scoring::Outside
                && self.includes_exercise(assignment, entry)
                && !assignment.earlier_entries.contains(&entry.id)
                && !used_indexes.iter().any(|it| self.includes_exercise(&all[*it], entry))
        };
        let mut graded = self.book.entries.iter().filter(|it| self.score(it).is_some());
        !graded.any(|it| self.decision(it, assignment.id) == Some(true) || is_meant_for_it(it))
    }

    /// Whether nothing was handed in for this assignment, while undecided work on its exercises names an unknown one.
    pub(crate) fn is_wrong_assignment(&self, index: usize) -> bool {
        let assignment = &self.book.assignments[index];
        let mut work = self.book.entries.iter().filter(|it| {
            self.includes_exercise(assignment, it) && !assignment.earlier_entries.contains(&it.id)
        });
        !self.has_own_work(index)
            && work.clone().all(|it| self.decision(it, assignment.id).is_none())
            && work.any(|it| self.missing_assignment(it).is_some() && 0 < self.percent_value(it))
    }

    /// Whether a score is from before version 3 of the gradebook, and its hand-in can be replayed.
    pub(crate) fn is_outdated(&self, entry: &GradebookEntry) -> bool {
        self.findings(entry).is_none_or(|it| it.points.is_none())
            && self.score(entry).is_some_and(|it| it.parts.is_ok())
            && self.exercise(&entry.exercise).is_some()
    }

    /// The teacher's decision on an entry for the assignment with this id: true if accepted, false if declined.
    pub(super) fn decision(&self, entry: &GradebookEntry, assignment: u32) -> Option<bool> {
        let mut decisions = self.book.accepted.iter();
        decisions
            .find(|it| (it.entry, it.assignment) == (entry.id, assignment))
            .map(|it| it.is_accepted)
    }

    pub(crate) fn is_accepted(&self, entry: &GradebookEntry) -> bool {
        let mut others =
            self.book.assignments.iter().filter(|it| Some(it.id) != self.origin(entry));
        others.any(|it| self.decision(entry, it.id) == Some(true))
    }

    pub(crate) fn includes_exercise(
        &self,
        assignment: &SavedAssignment,
        entry: &GradebookEntry,
    ) -> bool {
        let digest = self.column(&entry.exercise);
        assignment.exercises.iter().any(|key| self.column(key) == digest)
    }

    fn scoring_in(&self, assignment: &SavedAssignment, entry: &GradebookEntry) -> Scoring {
        let id = assignment.id;
        if !assignment.has_points {
            self.missing_assignment(entry).map_or(Scoring::SolvedTasks, Scoring::MissingAssignment)
        } else if self.origin(entry) == Some(id) || self.decision(entry, id) == Some(true) {
            Scoring::Points
        } else {
            Scoring::Outside
        }
    }

    /// The id of a hand-in's assignment, if that gives points and is not in the gradebook.
    pub(crate) fn unknown_origin(&self, entry: &GradebookEntry) -> Option<u32> {
        self.findings(entry).filter(|it| it.needs_assignment)?;
        self.origin(entry).filter(|id| self.book.assignments.iter().all(|it| it.id != *id))
    }

    fn missing_assignment(&self, entry: &GradebookEntry) -> Option<u32> {
        self.unknown_origin(entry).filter(|id| self.decision(entry, *id) != Some(true))
    }

    /// How a hand-in is scored in the whole gradebook. It counts if it does so for any assignment, or its exercise is
    /// in none.
    pub(crate) fn scoring(&self, entry: &GradebookEntry) -> Scoring {
        let (all, origin) = (self.book.assignments.iter(), self.origin(entry));
        let origin_assignment = all.clone().find(|it| it.has_points && Some(it.id) == origin);
        let accepted = || all.clone().find(|it| self.decision(entry, it.id) == Some(true));
        let with_exercise = all.clone().filter(|it| self.includes_exercise(it, entry));
        let applies = |it: &&SavedAssignment| !it.earlier_entries.contains(&entry.id);
        match origin_assignment
            .or_else(accepted)
            .or_else(|| with_exercise.filter(applies).min_by_key(|it| it.has_points))
        {
            Some(assignment) => self.scoring_in(assignment, entry),
            None if self.unknown_origin(entry).is_some() => {
                self.missing_assignment(entry).map_or(Scoring::Points, Scoring::MissingAssignment)
            }
            None => Scoring::SolvedTasks,
        }
    }

    /// A hand-in's result for the assignment with this index, or in the whole gradebook.
    pub(crate) fn counted<'a>(
        &self,
        entry: &'a GradebookEntry,
        assignment: Option<usize>,
    ) -> CountedEntry<'a> {
        let assignment = assignment.and_then(|index| self.book.assignments.get(index));
        let scoring =
            assignment.map_or_else(|| self.scoring(entry), |it| self.scoring_in(it, entry));
        let score = self.score(entry).and_then(|saved| match (&saved.parts, scoring) {
            (Err(_), _) | (_, Scoring::Outside) => Some((0, 0)),
            (Ok(tasks), Scoring::SolvedTasks) => Some(*tasks),
            (Ok(_), Scoring::Points) => saved.findings.as_ref()?.points,
            (Ok(_), Scoring::MissingAssignment(_)) => None,
        });
        CountedEntry { entry, scoring, score }
    }

    /// The result of each readable row of [`Grader::results_of`].
    pub(crate) fn row_scores(&self, exercise: &Lesson) -> Vec<CountedEntry<'_>> {
        let entries = self.book.entries.iter();
        let for_exercise = entries.filter(|it| self.column(&it.exercise) == exercise.digest);
        for_exercise.map(|it| self.counted(it, None)).collect()
    }
}
