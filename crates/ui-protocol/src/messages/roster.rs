//! The messages for loading, configuring and exporting a class roster.
//!
//! The variant names of roles and sources are part of the saved gradebook.

use serde::{Deserialize, Serialize};
use slotlab_common::model::files::Upload;

/// A message about the open gradebook's roster.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum RosterMessage {
    /// Replaces it by a file, or by one of a workbook's sheets.
    Files(Vec<Upload>),
    /// Changes how it is read or exported.
    Choose(RosterChoice),
    /// Downloads it with the scores.
    Download,
}

/// How a roster is read or exported.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum RosterChoice {
    /// A role's column, by its header or its number from 1. Empty for no column; None to detect it.
    Column(ColumnRole, Option<String>),
    /// The header's row, counted from 1 without empty rows; 0 for no header. Resets the columns.
    HeaderRow(usize),
    /// The score to export.
    Source(ScoreSource),
    /// The points for a full score; empty for the roster's own maximum, or 100 in a new column.
    Points(String),
    /// The percentage at which a level of a named scale begins. Index 0 is the second-lowest level.
    Threshold(u8, Option<usize>),
    /// The first option of a question without an answer. It changes nothing.
    Undecided,
}

/// What a column of a roster holds.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum ColumnRole {
    /// The full name.
    Name,
    /// The first name, used if there is no full name.
    FirstName,
    /// The last name, used if there is no full name.
    LastName,
    /// The student ID.
    Id,
    /// An email address or a login.
    Email,
    /// The exported score.
    Score,
    /// The exported feedback.
    Feedback,
}

impl ColumnRole {
    /// All roles, in the order of their declaration.
    pub const ALL: &[ColumnRole] = &[
        Self::Name,
        Self::FirstName,
        Self::LastName,
        Self::Id,
        Self::Email,
        Self::Score,
        Self::Feedback,
    ];

    /// Its name on the command line.
    pub fn name(self) -> &'static str {
        self.name_and_label_id().0
    }

    /// The locale id of its label.
    pub fn label_id(self) -> &'static str {
        self.name_and_label_id().1
    }

    /// Whether an export writes into the column.
    pub fn is_written(self) -> bool {
        matches!(self, Self::Score | Self::Feedback)
    }

    fn name_and_label_id(self) -> (&'static str, &'static str) {
        match self {
            Self::Name => ("name", "roster-role-name"),
            Self::FirstName => ("first-name", "roster-role-first-name"),
            Self::LastName => ("last-name", "roster-role-last-name"),
            Self::Id => ("id", "gradebook-id"),
            Self::Email => ("email", "roster-role-email"),
            Self::Score => ("score", "roster-role-score"),
            Self::Feedback => ("feedback", "roster-role-feedback"),
        }
    }
}

/// Which of a gradebook's scores is exported.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum ScoreSource {
    /// The mean of all exercises.
    #[default]
    Average,
    /// The mean of the assignment with this index.
    Assignment(usize),
    /// The exercise with this name or digest.
    Exercise(String),
}
