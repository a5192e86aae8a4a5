//! Reads one row of a roster as a student. If name and ID have no columns of their own, they are told apart by their
//! digits.

use super::columns::RosterColumns;
use super::sheet::{RosterSheet, cell_at, clean_cell, is_id_like, non_empty_cells};
use super::{ClassRoster, ColumnRole, vocabulary};

#[derive(Debug)]
pub(crate) struct RosterStudent {
    pub(crate) name: String,
    /// Empty if the roster has none.
    pub(crate) id: String,
    /// An email address or a login; empty if the roster has none.
    pub(crate) email: String,
    /// Their rows in the sheet: a student can be listed once for each group.
    pub(crate) rows: Vec<usize>,
    /// Their cells, also split at commas, after which a nickname may stand.
    pub(super) cells: Vec<String>,
}

impl RosterStudent {
    /// Reads a row; `None` if it is not a student. With `guesses_id`, the row's only number is the ID.
    pub(super) fn read(
        sheet: &RosterSheet,
        columns: &RosterColumns,
        index: usize,
        guesses_id: bool,
    ) -> Option<RosterStudent> {
        let row = &sheet.rows[index];
        let cell = |role| cell_at(row, columns.get(role));
        let first_value = |role| cell(role).split(", ").next().unwrap_or_default().to_owned();
        let cells = split_cells(sheet, row);
        let id = match &id_candidates(if guesses_id { row } else { &[] })[..] {
            [(_, id)] => id.clone(),
            _ => without_number_format(&first_value(ColumnRole::Id)),
        };
        let mut email = first_value(ColumnRole::Email);
        let mut name = cell(ColumnRole::Name);
        if sheet.width == 1 || (sheet.header.is_none() && !columns.has_names()) {
            let has_commas = !sheet.is_tab_separated() || row.concat().contains([',', ';']);
            name = without_numbers(&cells).join(if has_commas { ", " } else { " " });
            let address = cells.iter().flat_map(|it| it.split(' ')).find(|it| it.contains('@'));
            email = address.filter(|_| email.is_empty()).map_or(email, str::to_owned);
        } else if name.is_empty() {
            name = full_name(&cell(ColumnRole::FirstName), &cell(ColumnRole::LastName));
        }
        if sheet.header.is_some() && is_other_row(sheet, row, &name) {
            return None;
        }
        if name.is_empty() {
            name = match (is_id_like(&id), email.is_empty()) {
                (true, _) => id.clone(),
                (false, false) => email.clone(),
                (false, true) if columns.has_names() => return None,
                (false, true) => cells.join(" "),
            };
        }
        (!name.is_empty()).then(|| RosterStudent { name, id, email, rows: vec![index], cells })
    }

    /// The name, with the ID or email address that distinguishes students with the same name.
    pub(crate) fn label(&self) -> String {
        let identifier = if self.id.is_empty() { &self.email } else { &self.id };
        format!("{} {identifier}", self.name).trim_end().to_owned()
    }
}

impl ClassRoster {
    /// A student's group; empty if the roster has none.
    pub(crate) fn group_of(&self, student: usize) -> String {
        cell_at(self.cells_of(student), self.sheet.column_of("group"))
    }

    /// Whether a name is in the column of groups, or has a word such as "Team". Canvas writes it without spaces.
    pub(crate) fn is_group_name(&self, name: &str) -> bool {
        let (key, column) = (vocabulary::fold(name), self.sheet.column_of("group"));
        vocabulary::contains(name, "group")
            || self
                .sheet
                .body()
                .any(|(_, row)| !key.is_empty() && vocabulary::fold(&cell_at(row, column)) == key)
    }
}

/// The words of a row that may be an ID, with their columns. The row's own number is excluded.
pub(super) fn id_candidates(row: &[String]) -> Vec<(usize, String)> {
    let is_phone = |it: &str| it.starts_with(['0', '+']) && 2 <= it.matches('-').count();
    let mut found = Vec::new();
    for (column, cell) in row.iter().map(|cell| clean_cell(cell)).enumerate() {
        let words = cell.split([' ', ',', ';', '(', ')']);
        let ids = words.filter(|it| is_id_like(it) && !is_phone(it) && !it.ends_with('.'));
        found.extend(ids.map(|id| (column, id.to_owned())));
    }
    if found.iter().any(|(_, id)| 3 < id.len()) {
        found.retain(|(_, id)| 3 < id.len());
    }
    found
}

/// Restores an ID that a spreadsheet wrote as `20260001.00` or `20,260,001`.
fn without_number_format(id: &str) -> String {
    let id = [".0", ".00", ",00"].iter().find_map(|end| id.strip_suffix(end)).unwrap_or(id);
    let groups: Vec<&str> = id.split([',', '.', ' ']).collect();
    let is_grouped = groups[0].len() <= 3 && groups[1..].iter().all(|group| group.len() == 3);
    Some(groups.concat()).filter(|it| is_grouped && it.parse::<u64>().is_ok()).unwrap_or(id.into())
}

/// The cells that may name the row's student, and not a partner or a teacher.
fn split_cells(sheet: &RosterSheet, row: &[String]) -> Vec<String> {
    let header = sheet.header.map_or(&[][..], |it| &sheet.rows[it]);
    let is_about_student = |column: usize| {
        header.get(column).is_none_or(|it| !vocabulary::contains(it, "other-person"))
    };
    let student_cells = row.iter().enumerate().filter(|(column, _)| is_about_student(*column));
    let parts = student_cells.flat_map(|(_, cell)| cell.split(['\t', ',', ';']));
    parts.map(clean_cell).filter(|cell| !cell.is_empty()).collect()
}

fn without_numbers(cells: &[String]) -> Vec<String> {
    let is_name = |word: &&str| !is_id_like(word) && !word.contains('@');
    let names = cells.iter().map(|it| it.split(' ').filter(is_name).collect::<Vec<_>>().join(" "));
    names.filter(|name| name.contains(char::is_alphabetic)).collect()
}

/// Joins a first and a last name. A Korean name has the family name first, and no space.
fn full_name(first: &str, last: &str) -> String {
    if first.chars().chain(last.chars()).all(|c| matches!(c, '\u{ac00}'..='\u{d7a3}')) {
        format!("{last}{first}")
    } else {
        format!("{first} {last}").trim().to_owned()
    }
}

/// Whether a row is not a student but a repeated header, a total, a footnote, or one of Canvas's own rows.
fn is_other_row(sheet: &RosterSheet, row: &[String], name: &str) -> bool {
    let first = non_empty_cells(row).next().map_or("", |cell| cell.trim());
    let has_id = first.split(' ').any(|word| word.parse::<u64>().is_ok_and(|it| 9_999 < it));
    let is_note = non_empty_cells(row).count() == 1
        && (first.starts_with(['*', '#', '※'])
            || first.contains(':')
            || (1 < sheet.width
                && first.contains(' ')
                && first.contains(char::is_numeric)
                && !has_id));
    let is_listed = vocabulary::is_kind(name, "other-row")
        || [first, name].iter().any(|it| vocabulary::is_kind(it, "points"))
        || (name.parse::<f64>().is_ok() || name.is_empty())
            && vocabulary::is_kind(first, "other-row");
    is_note
        || is_listed
        || !row.iter().any(|cell| cell.contains(char::is_alphanumeric))
        || sheet.header.is_some_and(|header| sheet.rows[..=header].iter().any(|it| it == row))
}
