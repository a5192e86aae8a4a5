//! Reads the status of a student's submission from Moodle's grading worksheet.
//!
//! A status has parts, as in `No submission - Extension granted until: DATE`. Where its words are unknown, dates decide.

use super::sheet::{cell_at, holds_hand_in};
use super::system::{has_date, has_deadline};
use super::{ClassRoster, vocabulary};

impl ClassRoster {
    /// Whether the student has submitted something; None if the roster does not say.
    pub(crate) fn has_submitted(&self, student: usize) -> Option<bool> {
        let (columns, row) = (self.system.worksheet()?, self.cells_of(student));
        if self.is_final(student)
            || self.has_status(student, "draft")
            || row.iter().any(|it| holds_hand_in(it))
        {
            Some(true)
        } else if self.has_status(student, "unsubmitted") {
            Some(false)
        } else if columns.submitted_at.is_some() {
            Some(cell_at(row, columns.submitted_at) != "-")
        } else {
            // An unknown status is no evidence that nothing was submitted.
            self.status(student).any(|it| it.contains(char::is_alphabetic)).then_some(true)
        }
    }

    /// Whether the work is submitted for grading. A status in an unknown language may mean a draft.
    pub(crate) fn is_final(&self, student: usize) -> bool {
        self.has_status(student, "submitted")
    }

    pub(crate) fn has_extension(&self, student: usize) -> bool {
        self.status_cell(student).is_some_and(has_deadline)
            || self.status(student).any(|it| vocabulary::contains(it, "extension") || has_date(it))
    }

    /// Whether the submission is late, as in Moodle's status `Submitted for grading - 2 hours late`.
    pub(crate) fn is_late(&self, student: usize) -> bool {
        self.status(student)
            .flat_map(str::split_whitespace)
            .any(|it| vocabulary::is_kind(it, "late"))
    }

    fn has_status(&self, student: usize, kind: &str) -> bool {
        self.status(student).any(|part| vocabulary::is_kind(part, kind))
    }

    fn status(&self, student: usize) -> impl Iterator<Item = &str> {
        self.status_cell(student).into_iter().flat_map(|it| it.split(" - "))
    }

    fn status_cell(&self, student: usize) -> Option<&str> {
        self.cells_of(student).get(self.system.worksheet()?.status?).map(String::as_str)
    }

    /// The cells of a student's row; empty for a student who is not on the roster.
    pub(super) fn cells_of(&self, student: usize) -> &[String] {
        self.students.get(student).map_or(&[], |it| &self.sheet.rows[it.rows[0]])
    }
}
