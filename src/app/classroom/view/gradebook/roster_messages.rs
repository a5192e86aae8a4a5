//! What is wrong or doubtful in a roster, in sentences that name its columns and students.

use crate::app::classroom::gradebook::{
    ClassRoster, Grader, MAX_ROSTER_BYTES, RosterError, RosterFile, ScoreTable, cell_at, clean_cell,
};
use crate::protocol::msg::roster::ColumnRole;
use crate::say::{Lang, text, upload_error, word};
use crate::shapes::files::UploadError;

/// Why the roster's file or its columns cannot be used.
pub fn roster_errors(lang: Lang, grader: &Grader) -> Vec<String> {
    let roster = grader.roster();
    let file = match &grader.roster_file {
        Some(RosterFile::Unreadable(path, UploadError::NotText)) => {
            Some(text(lang, "roster-file-kind", &[("file", clean_cell(path).into())]))
        }
        Some(RosterFile::Unreadable(path, why)) => {
            Some(format!("{}: {}", clean_cell(path), upload_error(lang, why)))
        }
        Some(RosterFile::TooLarge) => Some(error(lang, &roster, &RosterError::TooLarge)),
        Some(RosterFile::Empty) => Some(word(lang, "roster-file-empty")),
        Some(RosterFile::Read(..)) | None => None,
    };
    file.into_iter().chain(roster.errors.iter().map(|it| error(lang, &roster, it))).collect()
}

/// How the roster was read and what the teacher should check, a line each.
pub fn roster_report(lang: Lang, grader: &Grader) -> Vec<String> {
    let mut lines = summary(lang, grader);
    lines.extend(warnings(lang, &grader.roster(), &grader.table()));
    lines
}

pub(super) fn summary(lang: Lang, grader: &Grader) -> Vec<String> {
    let roster = grader.roster();
    let mut first = text(lang, "roster-count", &[("count", roster.students.len().into())]);
    for &role in ColumnRole::ALL {
        if let Some(column) = roster.columns.get(role) {
            first +=
                &format!(" {}: {}.", role_label(lang, role), column_label(lang, &roster, column));
        }
    }
    let mut lines = vec![first];
    let skipped = roster.skipped.iter().map(|row| format!("“{}”", row_label(&roster, *row)));
    lines.extend(listing(lang, "roster-skipped", skipped.collect()));
    if let Some(RosterFile::Read(path, others)) = &grader.roster_file
        && !others.is_empty()
    {
        let others = list(others.iter().map(|it| clean_cell(it)).collect());
        let args = [("file", clean_cell(path).into()), ("list", others.into())];
        lines.push(text(lang, "roster-other-sheets", &args));
    }
    lines
}

pub(super) fn warnings(lang: Lang, roster: &ClassRoster, table: &ScoreTable<'_>) -> Vec<String> {
    let doubtful = roster.doubtful_ids().map(|student| student.label()).collect();
    let mut lines: Vec<String> =
        listing(lang, "roster-doubtful-ids", doubtful).into_iter().collect();
    let others = table.students.iter().filter(|it| table.has_roster && !it.is_on_roster);
    lines.extend(listing(lang, "roster-unmatched", others.map(|it| it.name.clone()).collect()));
    lines
}

fn error(lang: Lang, roster: &ClassRoster, error: &RosterError) -> String {
    let labels = |columns: &[usize]| {
        list(columns.iter().map(|it| column_label(lang, roster, *it)).collect())
    };
    let all = || labels(&(0..roster.sheet.width).collect::<Vec<_>>());
    let role = |role: &ColumnRole| ("role", role_label(lang, *role).into());
    match error {
        RosterError::Ambiguous(which, columns) => {
            text(lang, "roster-ambiguous", &[role(which), ("list", labels(columns).into())])
        }
        RosterError::NoSuchColumn(which, name) => {
            let args = [role(which), ("name", clean_cell(name).into()), ("list", all().into())];
            text(lang, "roster-no-column", &args)
        }
        RosterError::NoNames => text(lang, "roster-no-names", &[("list", all().into())]),
        RosterError::Overwrites(column) => {
            text(lang, "roster-overwrites", &[("column", labels(&[*column]).into())])
        }
        RosterError::InvalidPoints => word(lang, "roster-invalid-points"),
        RosterError::TooLarge => {
            text(lang, "roster-too-large", &[("size", (MAX_ROSTER_BYTES >> 20).into())])
        }
    }
}

pub(super) fn role_label(lang: Lang, role: ColumnRole) -> String {
    word(lang, role.label_id())
}

/// A column's header, or else its first value, with its number.
pub(super) fn column_label(lang: Lang, roster: &ClassRoster, column: usize) -> String {
    let rows = roster.sheet.rows.iter().skip(roster.sheet.header.unwrap_or(0));
    let title = rows.map(|row| cell_at(row, Some(column))).find(|cell| !cell.is_empty());
    let args = [("title", title.unwrap_or_default().into()), ("number", (column + 1).into())];
    text(lang, "roster-column", &args)
}

/// The first cells of a row.
pub(super) fn row_label(roster: &ClassRoster, row: usize) -> String {
    let cells = roster.sheet.rows[row].iter().map(|cell| clean_cell(cell));
    cells.filter(|cell| !cell.is_empty()).take(2).collect::<Vec<_>>().join(", ")
}

/// The sentence `id` with these items, if there are any.
fn listing(lang: Lang, id: &str, items: Vec<String>) -> Option<String> {
    (!items.is_empty()).then(|| text(lang, id, &[("list", list(items).into())]))
}

fn list(mut items: Vec<String>) -> String {
    const MAX_ITEMS: usize = 20;
    if MAX_ITEMS < items.len() {
        let more = items.split_off(MAX_ITEMS).len();
        items.push(format!("… (+{more})"));
    }
    items.join(", ")
}
