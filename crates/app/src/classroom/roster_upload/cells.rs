//! Decides which grade cells the file for upload to the learning system fills, and why it leaves the others unchanged.

use super::UploadPlan;
use crate::classroom::gradebook::UnknownScore;
use crate::classroom::gradebook::roster::GradeCell;
use slotlab_ui_protocol::storage::checksum;

/// The grade cell in one row of the roster.
pub(crate) struct PlannedCell {
    /// The student's row in the gradebook.
    pub(crate) student: usize,
    /// The row in the roster's sheet.
    pub(super) row: usize,
    pub(crate) outcome: CellOutcome,
}

#[derive(PartialEq)]
pub(crate) enum CellOutcome {
    /// The score is written. It is 0 for copied work, and if the roster says that nothing was submitted.
    Score,
    Locked,
    /// Nothing was handed in, and the cell has a grade.
    GradedElsewhere,
    Unknown(UnknownScore),
    Conflict(GradeConflict),
}

/// A grade in the roster that differs from the student's score.
#[derive(PartialEq)]
pub(crate) struct GradeConflict {
    /// An id that changes with either grade and with the roster, so that an answer applies only to what the teacher
    /// saw.
    pub(crate) id: u64,
    pub(crate) existing: String,
    pub(crate) computed: String,
    /// Whether the existing grade is replaced; `None` until the teacher answers.
    pub(crate) is_replaced: Option<bool>,
}

impl PlannedCell {
    pub(crate) fn is_kept(&self) -> bool {
        match &self.outcome {
            CellOutcome::Score => false,
            CellOutcome::Locked | CellOutcome::GradedElsewhere | CellOutcome::Unknown(_) => true,
            CellOutcome::Conflict(it) => it.is_replaced != Some(true),
        }
    }
}

impl UploadPlan<'_> {
    /// For each student, why the exported score is not known.
    pub(crate) fn unknown_scores(&self) -> Vec<Option<UnknownScore>> {
        self.grader.unknown_scores(&self.table, &self.source.columns)
    }

    /// The plan for each grade cell. Empty while the score, the column or the scale is undecided.
    pub(crate) fn cells(&self) -> Vec<PlannedCell> {
        let (roster, columns) = (self.grader.roster(), &self.source.columns);
        let (Ok((column, scale)), false) = (self.target(), columns.is_empty()) else {
            return Vec::new();
        };
        let unknown = self.unknown_scores();
        let plan = |student: usize, row: usize| {
            let percent = self.table.students[student].exact_mean(columns);
            let cell = roster.grade_cell(row, column, &scale, percent);
            let outcome = match (cell, unknown[student], percent) {
                (GradeCell::Locked, ..) => CellOutcome::Locked,
                (GradeCell::Different(_), None | Some(UnknownScore::NoHandIn), None) => {
                    CellOutcome::GradedElsewhere
                }
                (_, Some(reason), _) => CellOutcome::Unknown(reason),
                (GradeCell::Writable, None, _) => CellOutcome::Score,
                (GradeCell::Different(existing), None, Some(percent)) => {
                    CellOutcome::Conflict(self.conflict(row, existing, scale.grade(percent)))
                }
            };
            PlannedCell { student, row, outcome }
        };
        let students = roster.students.iter().enumerate();
        let rows = students.flat_map(|(nth, it)| it.rows.iter().map(move |row| (nth, *row)));
        rows.map(|(student, row)| plan(student, row)).collect()
    }

    /// Each grade in the roster that differs from the computed one, with its student.
    pub(crate) fn conflicts(&self) -> Vec<(usize, GradeConflict)> {
        let conflict = |cell: PlannedCell| {
            let CellOutcome::Conflict(conflict) = cell.outcome else { return None };
            Some((cell.student, conflict))
        };
        self.cells().into_iter().filter_map(conflict).collect()
    }

    fn conflict(&self, row: usize, existing: &str, computed: String) -> GradeConflict {
        let book = &self.grader.book;
        let id = checksum(&format!(
            "{} {} {row} {existing} {computed}",
            book.id, book.roster_options.date
        ));
        let is_replaced = self.grader.replaces_grades.get(&id).copied();
        GradeConflict { id, existing: existing.to_owned(), computed, is_replaced }
    }
}
