//! Detects which learning system (Moodle or Canvas) wrote a roster: by its headers, or in an unknown language by its
//! shape.
//!
//! In Moodle, `mod/assign/gradingtable.php` fixes the order of a worksheet's columns: identifier, name and user fields
//! (unless marking is anonymous), status, grade, maximum or scale, an optional workflow state, whether the grade can be
//! changed, the submission's date and text, the grade's date, and feedback.

use super::scale::level_names;
use super::sheet::{RosterSheet, cell_at, participant_column, participant_number};
use super::vocabulary;

#[derive(Debug, Default)]
pub(crate) enum RosterSystem {
    #[default]
    Plain,
    /// Moodle's grading worksheet for one assignment.
    Worksheet(WorksheetColumns),
    /// Moodle's grade export, which has no maximums.
    MoodleExport,
    Canvas {
        points_row: Option<usize>,
        id_column: Option<usize>,
    },
}

#[derive(Debug, Default)]
pub(crate) struct WorksheetColumns {
    pub(super) participant: Option<usize>,
    pub(super) name: Option<usize>,
    pub(super) email: Option<usize>,
    pub(super) status: Option<usize>,
    /// The submission's date, if any row has one.
    pub(super) submitted_at: Option<usize>,
    pub(super) grade: Option<usize>,
    /// The grade's date.
    pub(super) graded_at: Option<usize>,
    /// The maximum, or the levels of a named scale.
    pub(super) scale: Option<usize>,
    pub(super) can_change: Option<usize>,
    pub(super) feedback: Option<usize>,
}

impl RosterSystem {
    pub(super) fn of(sheet: &RosterSheet) -> RosterSystem {
        if sheet.header.is_none() {
            return RosterSystem::Plain;
        }
        let found = canvas(sheet).or_else(|| worksheet(sheet).map(RosterSystem::Worksheet));
        found.or_else(|| moodle_export(sheet)).unwrap_or_default()
    }

    pub(super) fn worksheet(&self) -> Option<&WorksheetColumns> {
        if let RosterSystem::Worksheet(columns) = self { Some(columns) } else { None }
    }

    /// Canvas's row with each assignment's maximum.
    pub(super) fn points_row(&self) -> Option<usize> {
        if let RosterSystem::Canvas { points_row, .. } = self { *points_row } else { None }
    }

    /// Whether the column identifies the student or the scale, and so must not be overwritten.
    pub(super) fn needs(&self, column: usize) -> bool {
        match self {
            RosterSystem::Worksheet(it) => {
                [it.participant, it.scale, it.can_change].contains(&Some(column))
            }
            RosterSystem::Canvas { id_column, .. } => *id_column == Some(column),
            RosterSystem::Plain | RosterSystem::MoodleExport => false,
        }
    }

    /// The priority among several roster files. The one with most information about column and scale ranks highest.
    pub(crate) fn rank(&self) -> usize {
        match self {
            RosterSystem::Plain => 0,
            RosterSystem::MoodleExport => 1,
            RosterSystem::Canvas { .. } => 2,
            RosterSystem::Worksheet(_) => 3,
        }
    }
}

/// The number of leading columns that identify a student in Canvas's export. They end with `Section`.
pub(super) fn canvas_identity_width(headers: &[String]) -> usize {
    let section =
        headers.iter().position(|it| it.contains("Section") && canvas_title(it).is_none());
    let assignment = headers.iter().position(|it| canvas_title(it).is_some());
    section.map(|it| it + 1).or(assignment).unwrap_or(headers.len())
}

/// The title in Canvas's header `Week 2 (902)`.
pub(super) fn canvas_title(header: &str) -> Option<&str> {
    let (title, id) = header.trim().strip_suffix(')')?.rsplit_once('(')?;
    id.parse::<u64>().is_ok().then_some(title)
}

/// The title in Moodle's header `Assignment: Week 2 (Real)`.
pub(super) fn moodle_title(header: &str) -> Option<&str> {
    let (item, _) = header.trim().strip_suffix(')')?.rsplit_once('(')?;
    Some(item.split_once(':').map_or(item, |(_, title)| title))
}

fn canvas(sheet: &RosterSheet) -> Option<RosterSystem> {
    let titles: Vec<String> = sheet.titles().iter().map(|it| vocabulary::fold(it)).collect();
    let id_column = titles.iter().position(|it| it == "id");
    let has_headers = id_column.is_some()
        && titles.iter().any(|it| it.starts_with("sis"))
        && sheet.titles().iter().any(|it| canvas_title(it).is_some());
    let is_label = |cell: &String| cell.len() < 64 && vocabulary::is_kind(cell, "points");
    let labelled = sheet.body().find(|(_, row)| row.iter().any(is_label));
    let indented = sheet.body().take(2).find(|(_, row)| {
        has_headers && row[0].starts_with("    ") && cell_at(row, id_column).is_empty()
    });
    let points_row = labelled.or(indented).map(|(index, _)| index);
    (points_row.is_some() || has_headers).then_some(RosterSystem::Canvas { points_row, id_column })
}

/// Detects Moodle's grade export, whose last column has the time of the download in seconds since 1970.
fn moodle_export(sheet: &RosterSheet) -> Option<RosterSystem> {
    let is_time = |(_, row): (usize, &[String])| {
        cell_at(row, sheet.width.checked_sub(1)).parse().is_ok_and(|it: u32| 1_000_000_000 < it)
    };
    let has_items = sheet.titles().iter().any(|it| it.contains(':') && moodle_title(it).is_some());
    (sheet.column_of("downloaded").is_some() || (has_items && sheet.body().all(is_time)))
        .then_some(RosterSystem::MoodleExport)
}

fn worksheet(sheet: &RosterSheet) -> Option<WorksheetColumns> {
    let mut rows: Vec<&[String]> = sheet.body().map(|(_, row)| row).collect();
    let participant = participant_column(&rows);
    rows.retain(|row| participant_number(&cell_at(row, participant)).is_some());
    let shape = participant.and_then(|first| worksheet_shape(&rows, first, sheet.width));
    let has_known_word = rows.first().is_some_and(|row| {
        vocabulary::is_kind(
            cell_at(row, participant).trim_end_matches(char::is_numeric),
            "participant",
        )
    });
    let participant = participant.filter(|_| shape.is_some() || has_known_word);
    let maximum = sheet.column_of("maximum");
    participant.or(maximum)?;
    let shape = shape.unwrap_or_default();
    Some(WorksheetColumns {
        participant,
        status: sheet.column_of("status").or(shape.status),
        grade: sheet.column_of("score").or(shape.grade),
        scale: maximum.or(shape.scale).or(sheet.column_of("scale")),
        can_change: sheet.column_of("can-change").or(shape.can_change),
        feedback: sheet.column_of("feedback").or(shape.feedback),
        ..shape
    })
}

/// Finds a worksheet's columns from its values alone. `None` unless exactly one pair of columns can be the grade and
/// its scale.
fn worksheet_shape(rows: &[&[String]], first: usize, width: usize) -> Option<WorksheetColumns> {
    let cells =
        |column: usize| rows.iter().map(move |row| row.get(column).map_or("", |it| it.trim()));
    let is_word =
        |cell: &str| cell.contains(char::is_alphabetic) && !cell.contains(char::is_numeric);
    let is_number = |cell: &str| cell.replace([',', '.'], "").parse::<u64>().is_ok();
    let mut found = (first + 3..width).filter_map(|column| {
        let scale = cells(column).next().filter(|it| is_number(it) || 1 < level_names(it).len())?;
        let is_grade = |it: &str| is_number(it) || scale.contains(it) || it == "-";
        let date = (column + 2..=column + 3).find(|it| cells(*it).all(is_date))?;
        let fits = cells(column).all(|it| it == scale)
            && cells(column - 1).all(is_grade)
            && (column + 1..date).all(|it| cells(it).all(|it| is_word(it) && !it.contains('\n')));
        fits.then_some((column, date))
    });
    let (scale, date) = found.next().filter(|_| found.next().is_none())?;
    // An anonymous worksheet has the status in the name's column, and most students share their status with another.
    let is_unique = |name: &&str| cells(first + 1).filter(|it| it == name).count() == 1;
    let has_names = first + 3 < scale
        && rows.len().min(30) < 3 * cells(first + 1).take(30).filter(is_unique).count();
    let last_date = (date..width).rfind(|it| cells(*it).all(is_date))?;
    Some(WorksheetColumns {
        participant: Some(first),
        name: has_names.then_some(first + 1),
        email: (first..scale).find(|it| cells(*it).all(|cell| cell.contains('@'))),
        // A group or a marker may stand between the status and the grade.
        status: (first + 1..scale - 1).find(|it| cells(*it).any(has_deadline)).or(Some(scale - 2)),
        submitted_at: cells(date).any(has_date).then_some(date),
        // Otherwise the teacher may have inserted a column, and either can be the grade.
        grade: cells(scale - 2).any(|it| it.contains(char::is_alphabetic)).then_some(scale - 1),
        graded_at: (date < last_date).then_some(last_date),
        scale: Some(scale),
        can_change: Some(date - 1),
        feedback: (last_date + 2 == width).then_some(last_date + 1),
    })
}

/// Whether a cell is a date, or Moodle's `-` for none.
fn is_date(cell: &str) -> bool {
    cell == "-" || (cell.len() < 100 && has_date(cell))
}

/// Whether a text has a date with a year and a time, in any language.
pub(super) fn has_date(text: &str) -> bool {
    4 <= numbers(text).count() && has_year(text)
}

/// Whether a later part of a status has a date. Moodle's durations there have at most two numbers, and no year.
pub(super) fn has_deadline(status: &str) -> bool {
    status.split(" - ").skip(1).any(|part| {
        let count = numbers(part).count();
        2 < count || count == 2 && has_year(part)
    })
}

fn has_year(text: &str) -> bool {
    numbers(text).any(|it| it.chars().count() == 4)
}

fn numbers(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| !it.is_numeric()).filter(|it| !it.is_empty())
}
