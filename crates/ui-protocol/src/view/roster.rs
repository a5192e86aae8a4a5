//! A gradebook's roster: how it was read, and how it is exported with scores.

use crate::messages::roster::RosterChoice;
use serde::{Deserialize, Serialize};

/// The roster's preview. Without a roster it has only errors, if any.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct RosterView {
    /// Whether a file was chosen in this visit, so that the preview opens.
    pub is_new: bool,
    /// Why the file or its columns cannot be used.
    pub errors: Vec<String>,
    /// The IDs and hand-ins that the teacher should check.
    pub warnings: Vec<String>,
    /// How many students were read from which columns, and what was skipped.
    pub summary: Vec<String>,
    /// The header row, and the columns that are read.
    pub selects: Vec<RosterSelect>,
    /// The headers above `students`.
    pub headers: [String; 3],
    /// Name, ID and email address of the first students.
    pub students: Vec<[String; 3]>,
    /// None without a roster.
    pub export: Option<RosterExportView>,
}

/// The options of the file for a learning system.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct RosterExportView {
    /// The score, and the columns that are written.
    pub selects: Vec<RosterSelect>,
    /// The points for a full score, as typed.
    pub points: String,
    /// The points that apply if none are typed.
    pub default_points: String,
    /// How to upload the file.
    pub help: String,
    /// Why it cannot be saved yet.
    pub export_error: Option<String>,
    /// The choices that the roster leaves open, also once they are made. These are not in `selects`.
    #[serde(default)]
    pub questions: Vec<RosterSelect>,
    /// Whether the teacher has to give or correct `points`.
    #[serde(default)]
    pub asks_points: bool,
    /// Which score goes into which column, on which scale. Empty while that is open.
    #[serde(default)]
    pub target_summary: String,
}

/// A drop-down list.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct RosterSelect {
    /// Its label.
    pub label: String,
    /// Each option's label and effect.
    pub options: Vec<(String, RosterChoice)>,
    /// The index of the selected option.
    pub selected: usize,
}
