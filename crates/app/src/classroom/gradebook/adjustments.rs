//! The teacher's comments and score overrides. Field and variant names are part of the saved gradebook.
//!
//! Invariant: a gradebook's adjustments are ordered by date, and the last one for a comment or a score counts. A cleared
//! one is kept, so that merging an older copy does not bring its value back.

use super::receipt::{Identity, Sender};
use super::{Grader, Owners, ScoreTable, exercise_key};
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::order::Arrange;

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) struct Adjustment {
    /// The key of the student's row.
    student: String,
    /// The student's identity on the roster, used to find them in another roster.
    #[serde(default)]
    listed_as: Option<Identity>,
    /// The sender of one of the student's hand-ins, used to find them if the roster does not.
    #[serde(default)]
    sender: Option<Sender>,
    /// A name on the student's hand-ins, which version 2 stored instead of `listed_as` and `sender`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    handed_in_as: Option<String>,
    /// The ids of the assignments that had hand-ins at the time. A comment is not about later ones. Empty for any.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    assignments: Vec<u32>,
    /// In milliseconds since 1970.
    date: u64,
    value: AdjustedValue,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub(crate) enum AdjustedValue {
    /// Empty if it was cleared.
    Comment(String),
    /// For the exercise with this name or digest; None if it was cleared.
    Score { exercise: String, percent: Option<usize> },
}

impl Adjustment {
    /// The student, and the exercise unless it is a comment.
    fn target(&self) -> (&str, &Option<Identity>, Option<&str>) {
        match &self.value {
            AdjustedValue::Comment(_) => (&self.student, &self.listed_as, None),
            AdjustedValue::Score { exercise, .. } => {
                (&self.student, &self.listed_as, Some(exercise))
            }
        }
    }

    fn row(&self, owners: &Owners, table: &ScoreTable<'_>) -> Option<usize> {
        let has_sent = |receipts: &Vec<(usize, Sender)>| {
            receipts.iter().any(|it| Some(&it.1) == self.sender.as_ref())
        };
        let by_sender = || owners.receipts.iter().position(has_sent);
        match &self.listed_as {
            Some(identity) => owners.directory.locate(identity).or_else(by_sender),
            None => by_sender()
                .or_else(|| table.find(&self.student))
                .or_else(|| table.find(self.handed_in_as.as_ref()?)),
        }
    }
}

/// Merges `more` into `list`, keeping the later adjustment for each target.
pub(super) fn merge_adjustments(list: &mut Vec<Adjustment>, more: &[Adjustment]) {
    for new in more {
        match list.iter_mut().find(|old| old.target() == new.target()) {
            Some(old) if old.date < new.date => old.clone_from(new),
            Some(_) => {}
            None => list.push(new.clone()),
        }
    }
    list.arrange_by(|it| it.date);
}

impl Grader {
    /// Sets or clears a comment or an override for the student with this row key, name or ID. False if there is no such
    /// student or exercise, or the score is over 100.
    pub(crate) fn adjust(&mut self, student: &str, mut value: AdjustedValue, date: u64) -> bool {
        let (table, owners) = (self.table(), self.owners());
        let Some(row) = table.find(student) else { return false };
        if let AdjustedValue::Score { exercise, percent } = &mut value {
            if Some(100) < *percent || table.position(self.column(exercise)).is_none() {
                return false;
            }
            if let Some(lesson) = self.catalog.find(exercise) {
                *exercise = exercise_key(lesson).to_owned();
            }
        }
        let used = self.book.assignments.iter().enumerate().filter(|it| !self.is_unused(it.0));
        let adjustment = Adjustment {
            assignments: used.map(|it| it.1.id).collect(),
            student: table.students[row].key.clone(),
            listed_as: owners.identity(row).cloned(),
            sender: owners.receipts[row].iter().map(|(_, sender)| sender).min().cloned(),
            handed_in_as: None,
            date: self
                .book
                .adjustments
                .last()
                .map_or(date, |it| date.max(it.date.saturating_add(1))),
            value,
        };
        merge_adjustments(&mut self.book.adjustments, &[adjustment]);
        true
    }

    pub(super) fn apply_adjustments(&self, table: &mut ScoreTable<'_>) {
        let owners = self.owners();
        let shown_assignment = table.assignment.and_then(|index| self.book.assignments.get(index));
        for adjustment in &self.book.adjustments {
            let ids = &adjustment.assignments;
            let Some(row) = adjustment.row(&owners, table) else { continue };
            match &adjustment.value {
                AdjustedValue::Comment(_)
                    if shown_assignment
                        .is_some_and(|it| !ids.is_empty() && !ids.contains(&it.id)) => {}
                AdjustedValue::Comment(text) => table.students[row].comment.clone_from(text),
                AdjustedValue::Score { exercise, percent } => {
                    if let Some(column) = table.position(self.column(exercise)) {
                        table.students[row].overrides[column] = percent.map(|it| it.min(100));
                    }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::{AdjustedValue, Grader};
    use crate::formats::parse_exercise;

    #[test]
    fn a_comment_stays_with_its_namesake_when_a_student_is_added() {
        let mut grader = Grader::default();
        grader.edit_roster("Name,Group\nMin Kim,A\nMin Kim,B".into());
        let second = grader.table().students[1].key.clone();
        grader.adjust(&second, AdjustedValue::Comment("Good".into()), 1);
        grader.edit_roster("Name,Group\nAda,A\nMin Kim,A\nMin Kim,B".into());
        assert_eq!(grader.table().students[2].comment, "Good");
    }

    #[test]
    fn the_later_edit_of_each_value_survives_a_merge_and_a_new_roster() {
        let file = "---\ntitle: Grow\n---\n## Grow\n```check\n- Four => masters == 4\n```\n";
        let lesson = parse_exercise(file).expect("it is one");
        let score = |percent| AdjustedValue::Score { exercise: lesson.digest.clone(), percent };
        let mut grader = Grader::default();
        grader.restrict_to(lesson.clone());
        grader.edit_roster("Ada\nBob".into());
        assert!(
            !grader.adjust("Eve", score(Some(1)), 1) && !grader.adjust("Ada", score(Some(101)), 1)
        );
        assert!(
            grader.adjust("Ada", score(Some(70)), 1) && grader.adjust("Bob", score(Some(40)), 1)
        );
        let earlier = grader.book.clone();
        grader.adjust("Bob", score(None), 5);
        let other_tab = std::mem::replace(&mut grader.book, earlier.clone());
        grader.adjust("Bob", AdjustedValue::Comment("See me".into()), 9);
        grader.book.merge(&other_tab);
        grader.book.merge(&earlier);
        grader.edit_roster("ID,Name\n1002,Bob\n1001,Ada".into());
        let table = grader.table();
        let rows: Vec<_> = table.students.iter().map(|it| (it.total, &*it.comment)).collect();
        assert_eq!(rows, [(Some(0), "See me"), (Some(70), "")]);
    }
}
