//! Finds the hand-ins that were done outside an assignment, which only count for it if the teacher accepts them.

use super::acceptance::{Acceptance, merge_acceptances};
use super::scoring::Scoring;
use super::{GradebookEntry, Grader, ScoreTable, StudentScores};
use crate::formats::points::percent;
use slotlab_ui_protocol::messages::outside_work::AcceptWork;
use slotlab_ui_protocol::messages::roster::ScoreSource;

/// One student's hand-in from outside an assignment, or all hand-ins for an assignment that is missing.
pub(crate) struct OutsideWork<'a> {
    /// The id of the assignment for which it would count.
    pub(crate) assignment: u32,
    /// The rows of the students.
    pub(crate) rows: Vec<usize>,
    pub(crate) entries: Vec<&'a GradebookEntry>,
    /// None if the teacher should decide.
    pub(crate) is_accepted: Option<bool>,
}

impl OutsideWork<'_> {
    pub(crate) fn decide(&self, is_accepted: bool) -> AcceptWork {
        let entries = self.entries.iter().map(|it| it.id).collect();
        AcceptWork { assignment: self.assignment, entries, is_accepted }
    }
}

impl Grader {
    pub(crate) fn accept(&mut self, work: &AcceptWork, date: u64) {
        let AcceptWork { assignment, is_accepted, ref entries } = *work;
        let date =
            self.book.accepted.iter().map(|it| it.date.saturating_add(1)).fold(date, u64::max);
        let new = entries.iter().map(|&entry| Acceptance { entry, assignment, is_accepted, date });
        merge_acceptances(&mut self.book.accepted, &new.collect::<Vec<_>>());
    }

    /// The percentage that a hand-in has wherever it earns points.
    pub(crate) fn percent_value(&self, entry: &GradebookEntry) -> usize {
        self.findings(entry).and_then(|it| it.points).map_or(0, percent)
    }

    /// The outside work that would raise a score in an assignment, and that which the teacher has already decided on.
    pub(crate) fn outside_work<'a>(&self, table: &ScoreTable<'a>) -> Vec<OutsideWork<'a>> {
        let mut found = self.work_without_assignment(table);
        for (index, assignment) in self.book.assignments.iter().enumerate() {
            let is_chosen = !self.selected_digests.is_empty()
                || self.book.roster_options.source == Some(ScoreSource::Assignment(index));
            if assignment.has_points && (is_chosen || !self.is_unused(index)) {
                let students = table.students.iter().enumerate();
                found.extend(students.flat_map(|(row, it)| self.work_outside(index, row, it)));
            }
        }
        found
    }

    fn work_outside<'a>(
        &self,
        index: usize,
        row: usize,
        student: &StudentScores<'a>,
    ) -> Vec<OutsideWork<'a>> {
        let assignment = &self.book.assignments[index];
        let is_from_assignment =
            |entry: &&&GradebookEntry| self.origin(entry) == Some(assignment.id);
        let has_assigned_work = student.entries.iter().flatten().any(|it| is_from_assignment(&it));
        let mut found: Vec<OutsideWork<'a>> = Vec::new();
        for column in &student.entries {
            let best = column
                .iter()
                .filter(is_from_assignment)
                .map(|it| self.percent_value(it))
                .max()
                .unwrap_or(0);
            for &entry in column
                .iter()
                .filter(|it| !is_from_assignment(it) && self.includes_exercise(assignment, it))
            {
                let (decision, origin) = (self.decision(entry, assignment.id), self.origin(entry));
                if decision.is_none() && self.percent_value(entry) <= best {
                    continue;
                }
                // It was handed in for another assignment, so the teacher does not have to decide.
                let is_for_another = assignment.earlier_entries.contains(&entry.id)
                    || has_assigned_work && self.scoring(entry) != Scoring::Outside;
                let is_accepted = decision.or(is_for_another.then_some(false));
                let is_same_hand_in = |it: &&mut OutsideWork<'a>| {
                    origin.is_some()
                        && (self.origin(it.entries[0]), it.is_accepted) == (origin, is_accepted)
                        && it.entries.iter().all(|other| other.exercise != entry.exercise)
                };
                match found.iter_mut().find(is_same_hand_in) {
                    Some(work) => work.entries.push(entry),
                    None => found.push(OutsideWork {
                        assignment: assignment.id,
                        rows: vec![row],
                        entries: vec![entry],
                        is_accepted,
                    }),
                }
            }
        }
        found
    }

    fn work_without_assignment<'a>(&self, table: &ScoreTable<'a>) -> Vec<OutsideWork<'a>> {
        let mut found: Vec<OutsideWork<'a>> = Vec::new();
        for (row, student) in table.students.iter().enumerate() {
            for &entry in student.entries.iter().flatten() {
                let Some(assignment) = self.unknown_origin(entry) else { continue };
                let is_accepted = self.decision(entry, assignment).filter(|it| *it);
                if is_accepted.is_none()
                    && self.scoring(entry) != Scoring::MissingAssignment(assignment)
                {
                    continue;
                }
                match found
                    .iter_mut()
                    .find(|it| (it.assignment, it.is_accepted) == (assignment, is_accepted))
                {
                    Some(work) => {
                        work.rows.extend((work.rows.last() != Some(&row)).then_some(row));
                        work.entries.push(entry);
                    }
                    None => {
                        let (rows, entries) = (vec![row], vec![entry]);
                        found.push(OutsideWork { assignment, rows, entries, is_accepted });
                    }
                }
            }
        }
        found
    }
}
