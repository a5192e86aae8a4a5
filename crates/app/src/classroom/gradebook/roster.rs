//! Reads the roster, the students whom a teacher expects, from a table or a list of names.
//!
//! Only the text and the teacher's choices are saved; the rest is derived from them. Files are decoded in
//! `slotlab-upload-reader`, and the messages are in `view::gradebook::roster`.

mod columns;
mod composition;
mod dates;
mod export;
mod feedback_cell;
pub(super) mod matching;
mod scale;
mod sheet;
mod status;
mod student;
mod system;
mod target;
mod vocabulary;

pub(crate) use columns::column_choice;
pub(crate) use composition::composed;
pub(crate) use export::{ExportLayout, ExportedScore, GradeCell};
pub(crate) use feedback_cell::{ANY_LEVEL, ExportedFeedback, FeedbackWording, RESULT_START};
pub(crate) use scale::GradeScale;
pub(crate) use sheet::{
    MAX_HEADER_ROW, MAX_ROSTER_BYTES, cell_at, clean_cell, holds_hand_in, is_too_large,
};
pub(crate) use system::RosterSystem;
pub(crate) use target::{AVERAGE_TITLE, TargetError};

use columns::RosterColumns;
use matching::StudentIndex;
use serde::{Deserialize, Serialize};
use sheet::RosterSheet;
use slotlab_common::primitives::order::Gather;
use slotlab_ui_protocol::messages::roster::{ColumnRole, ScoreSource};
use std::collections::{BTreeMap, BTreeSet};
use student::{RosterStudent, id_candidates};

/// The teacher's choices for a roster. Part of the saved gradebook.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct RosterOptions {
    /// When the roster or a choice was last changed, in milliseconds since 1970.
    pub(crate) date: u64,
    /// The [`Upload::modified`](slotlab_common::model::files::Upload) of the roster's file, which stands for its download.
    pub(crate) modified: Option<u64>,
    /// The chosen header row, counted from 1, or 0 for no header.
    pub(crate) header_row: Option<usize>,
    /// The chosen column for each role: its header, its number from 1, or an empty string for no column.
    pub(crate) columns: Vec<(ColumnRole, String)>,
    pub(crate) source: Option<ScoreSource>,
    /// The points for a full score, as typed.
    pub(crate) points: String,
    /// The percentage at which each level of a named scale begins, from the second.
    pub(crate) thresholds: Vec<Option<usize>>,
    /// The score for which the written columns and the scale were chosen, with its exercises.
    pub(crate) chosen_for: Option<(ScoreSource, Vec<String>)>,
}

impl RosterOptions {
    /// Whether the teacher chose a column to write to, or a scale.
    pub(crate) fn has_target(&self) -> bool {
        self.columns.iter().any(|it| it.0.is_written())
            || !self.points.is_empty()
            || !self.thresholds.is_empty()
    }

    pub(crate) fn clear_target(&mut self) {
        self.columns.retain(|it| !it.0.is_written());
        (self.points, self.thresholds) = Default::default();
    }

    pub(crate) fn column(&self, role: ColumnRole) -> Option<&str> {
        self.columns.iter().find(|it| it.0 == role).map(|it| it.1.as_str())
    }
}

/// A problem with the roster that the teacher has to resolve before scores are exported.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum RosterError {
    /// These columns fit the role equally well.
    Ambiguous(ColumnRole, Vec<usize>),
    NoSuchColumn(ColumnRole, String),
    NoNames,
    /// Scores or feedback would be written into a column that has another role.
    Overwrites(usize),
    InvalidPoints,
    TooLarge,
    /// A quote in this line is not closed.
    UnclosedQuote(usize),
}

#[derive(Debug, Default)]
pub(crate) struct ClassRoster {
    pub(crate) students: Vec<RosterStudent>,
    pub(crate) sheet: RosterSheet,
    pub(crate) system: RosterSystem,
    pub(crate) columns: RosterColumns,
    pub(crate) options: RosterOptions,
    pub(crate) errors: Vec<RosterError>,
    /// The rows that are neither the header nor a student.
    pub(crate) skipped: Vec<usize>,
    index: StudentIndex,
}

impl ClassRoster {
    #[inline(never)]
    pub(crate) fn new(text: &str, options: &RosterOptions) -> ClassRoster {
        let mut roster = ClassRoster { options: options.clone(), ..ClassRoster::default() };
        let Some(sheet) = RosterSheet::read(text, options.header_row) else {
            return ClassRoster { errors: vec![RosterError::TooLarge], ..roster };
        };
        roster.system = RosterSystem::of(&sheet);
        (roster.columns, roster.errors) = RosterColumns::find(&sheet, &roster.system, options);
        roster.sheet = sheet;
        roster.read_students();
        roster.index = StudentIndex::new(&roster.students);
        if !options.points.trim().is_empty()
            && scale::MaxPoints::parse_typed(&options.points).is_none()
        {
            roster.errors.push(RosterError::InvalidPoints);
        }
        if let Some(line) = roster.sheet.unclosed_quote {
            // Other errors may only follow from it.
            roster.errors = vec![RosterError::UnclosedQuote(line)];
        }
        roster
    }

    /// The number of headers in a text that are known roster headers. A learning system's file has at least two.
    pub(crate) fn known_headers(text: &str) -> usize {
        let Some(sheet) = RosterSheet::read(text, None) else { return 0 };
        let known = sheet.titles().iter().filter(|it| vocabulary::is_header(it)).count();
        if matches!(RosterSystem::of(&sheet), RosterSystem::Plain) { known } else { known.max(2) }
    }

    pub(crate) fn is_worksheet(&self) -> bool {
        self.system.worksheet().is_some()
    }

    pub(crate) fn is_canvas(&self) -> bool {
        matches!(self.system, RosterSystem::Canvas { .. })
    }

    /// Moodle's participant number or Canvas's user id in this row of the sheet.
    pub(crate) fn system_id(&self, row: usize) -> Option<u64> {
        let cell = |column| cell_at(&self.sheet.rows[row], column);
        match &self.system {
            RosterSystem::Worksheet(it) => {
                Some(sheet::participant_number(&cell(it.participant))?.1)
            }
            RosterSystem::Canvas { id_column, .. } => cell(*id_column).parse().ok(),
            RosterSystem::Plain | RosterSystem::MoodleExport => None,
        }
    }

    /// The text without the cells that hold hand-ins, which Moodle does not import.
    pub(crate) fn without_hand_ins(&self) -> String {
        let mut rows = self.sheet.rows.clone();
        rows.iter_mut().flatten().filter(|it| holds_hand_in(it)).for_each(String::clear);
        self.sheet.write(&rows, false)
    }

    fn read_students(&mut self) {
        let sheet = &self.sheet;
        let mut guesses_id = (sheet.header.is_none() || sheet.width == 1)
            && self.options.column(ColumnRole::Id).is_none();
        let mut candidates = sheet.body().map(|(_, row)| id_candidates(row));
        if guesses_id
            && let Some(ids) = candidates.find(|ids| ids.iter().any(|id| id.0 != ids[0].0))
        {
            let columns = ids.iter().map(|(column, _)| *column).collect();
            self.errors.push(RosterError::Ambiguous(ColumnRole::Id, columns));
            guesses_id = false;
        }
        self.skipped = (0..sheet.header.unwrap_or(0)).collect();
        let mut by_label: BTreeMap<(String, Option<u64>), usize> = BTreeMap::new();
        for (row, _) in sheet.body() {
            let student = RosterStudent::read(sheet, &self.columns, row, guesses_id);
            let Some(student) = student.filter(|_| self.system.points_row() != Some(row)) else {
                self.skipped.push(row);
                continue;
            };
            let first = *by_label
                .entry((student.label(), self.system_id(row)))
                .or_insert(self.students.len());
            match self.students.get_mut(first).filter(|_| student.label() != student.name) {
                Some(same) => same.rows.push(row),
                None => self.students.push(student),
            }
        }
    }

    /// The index of the student who typed this name.
    pub(crate) fn find(&self, typed: &str) -> Option<usize> {
        self.index.find(&self.students, typed)
    }

    /// The students whose ID is shared, was rounded by a spreadsheet (`2.03E+07`), or was displaced by a separator in
    /// an earlier cell.
    pub(crate) fn doubtful_ids(&self) -> impl Iterator<Item = &RosterStudent> {
        self.students.iter().filter(|RosterStudent { id, rows, .. }| {
            let is_displaced = self.sheet.width < self.sheet.rows[rows[0]].len()
                && !id.is_empty()
                && !id.contains(char::is_numeric);
            self.index.is_shared(id) || id.to_lowercase().contains("e+") || is_displaced
        })
    }

    /// The lines of an older copy that are missing from `text`, this roster's text. Empty if the older table has other
    /// columns, or if this is a worksheet, whose rows belong to one assignment.
    pub(crate) fn missing_lines(
        &self,
        text: &str,
        older: &ClassRoster,
        older_text: &str,
    ) -> String {
        if self.sheet.titles() != older.sheet.titles() || self.is_worksheet() {
            return String::new();
        }
        if self.sheet.header.is_none() {
            let known: BTreeSet<&str> = text.lines().gather();
            let lines = older_text.lines().filter(|line| !known.contains(line));
            return lines.collect::<Vec<_>>().join("\n");
        }
        let missing = older.students.iter().filter(|it| self.find(&it.label()).is_none());
        let rows = missing.map(|student| older.sheet.rows[student.rows[0]].clone());
        let rows: Vec<_> = rows.filter(|row| !self.sheet.rows.contains(row)).collect();
        self.sheet.write(&rows, false)
    }
}

#[cfg(test)]
mod tests {
    use super::{ClassRoster, RosterError, RosterOptions};

    fn read(text: &str) -> ClassRoster {
        ClassRoster::new(text, &RosterOptions::default())
    }

    #[test]
    fn a_name_is_found_however_the_spreadsheet_has_it() {
        for text in [
            "Grace Hopper\nAda Lovelace",
            "Grace Hopper, Ada Lovelace",
            "\u{feff}Name\r\n\r\n Grace Hopper \r\nADA\u{a0}LOVELACE\r\n",
            "\"Hopper, Grace\"\n\"Lovelace, Ada\"",
            "ID\tFirst name\tLast name\tGroup\n1\tGrace\tHopper\tA\n2\tAda\tLovelace\tA",
            "1. Grace Hopper\n2. Ada Lovelace ada@example.org",
            "sep=;\nClass list\nAutumn 2026\n\nName;ID\nGrace Hopper;1\nName;ID\nAda Lovelace;2",
            "Grace Hopper\tStudent\nAda Lovelace\tStudent",
            "Grace Hopper\nA. King; Ada Lovelace",
        ] {
            let roster = read(text);
            assert_eq!(
                (roster.students.len(), roster.find("ada lovelace")),
                (2, Some(1)),
                "{text}"
            );
            assert_eq!(roster.find("Alan Turing"), None);
        }
    }

    #[test]
    fn accents_matter_only_between_two_students() {
        let roster = read("Chloe Müller\nRene Roy\nRené Roy");
        let found = ["Chloé Muller", "Rene Roy", "René Roy"].map(|name| roster.find(name));
        assert_eq!(found, [Some(0), Some(1), Some(2)]);
        assert_eq!(roster.find("Renè Roy"), None);
    }

    #[test]
    fn an_unclosed_quote_is_reported_with_its_line() {
        for (text, line) in [
            ("Name,ID\n\"Ada,101\nBob,102\n", Some(2)),
            ("\"Name,ID\nAda,101", Some(1)),
            ("sep=;\r\nName;ID\r\n\r\nAda;\"101\r\nBob;102", Some(4)),
            ("Name,ID\rAda,101\r\"Bob,102\r\"Cy\",103\r", Some(3)),
            ("Name,Note\nAda \"A,\nBob,\"two \"\"\r\nlines\"\n", None),
        ] {
            assert_eq!(
                read(text).errors,
                Vec::from_iter(line.map(RosterError::UnclosedQuote)),
                "{text}"
            );
        }
    }

    #[test]
    fn a_header_alone_is_no_student() {
        assert!(read("Name,Student ID").students.is_empty());
    }

    #[test]
    fn a_name_that_two_students_have_matches_neither() {
        let roster = read("2001\tMin Kim\n2002\tMin Kim");
        assert_eq!([roster.find("Min Kim"), roster.find("Min Kim 2002")], [None, Some(1)]);
    }
}
