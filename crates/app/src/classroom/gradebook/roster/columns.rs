//! Finds the column of a roster for each role, such as name or ID, from the teacher's choice or else from the headers.
//!
//! Of two columns that fit equally well, neither is taken, and the teacher is asked.

use super::sheet::{RosterSheet, cell_at, clean_cell};
use super::system::RosterSystem;
use super::{ColumnRole, RosterError, RosterOptions, vocabulary};

/// Shorter values in a column such as `No.` are row numbers.
const MIN_NUMBER_LENGTH: usize = 5;

#[derive(Debug, Default)]
pub(crate) struct RosterColumns([Option<usize>; ColumnRole::ALL.len()]);

impl RosterColumns {
    pub(crate) fn get(&self, role: ColumnRole) -> Option<usize> {
        self.0[role as usize]
    }

    pub(super) fn has_names(&self) -> bool {
        NAME_ROLES.iter().any(|role| self.get(*role).is_some())
    }

    pub(super) fn find(
        sheet: &RosterSheet,
        system: &RosterSystem,
        options: &RosterOptions,
    ) -> (RosterColumns, Vec<RosterError>) {
        let (mut columns, mut errors) = (RosterColumns::default(), Vec::new());
        for &role in ColumnRole::ALL {
            let found = match options.column(role) {
                Some(choice) => chosen_column(sheet, role, choice),
                None => detect_column(sheet, system, role),
            };
            match found {
                Ok(column) => columns.0[role as usize] = column,
                Err(error) => errors.push(error),
            }
        }
        if options.column(ColumnRole::Name).is_none() {
            columns.pair_names(sheet, options);
            if let Some(worksheet) = system.worksheet().filter(|_| !columns.has_names()) {
                columns.0[ColumnRole::Name as usize] = worksheet.name.or(worksheet.participant);
            }
            let has_more = columns.0.iter().flatten().count().max(1) < sheet.titles().len();
            if !columns.has_names() && has_more && errors.is_empty() {
                errors.push(RosterError::NoNames);
            }
        }
        for role in [ColumnRole::Score, ColumnRole::Feedback] {
            let is_taken = |column: &usize| {
                columns.0[..role as usize].contains(&Some(*column)) || system.needs(*column)
            };
            errors.extend(columns.get(role).filter(is_taken).map(RosterError::Overwrites));
        }
        (columns, errors)
    }

    /// Treats a `Name` column beside only `Surname` as the first name, as in a Korean Moodle, and vice versa.
    fn pair_names(&mut self, sheet: &RosterSheet, options: &RosterOptions) {
        let (name, part, missing) = match NAME_ROLES.map(|role| self.get(role)) {
            [name, None, part @ Some(_)] => (name, part, ColumnRole::FirstName),
            [name, part @ Some(_), None] => (name, part, ColumnRole::LastName),
            _ => return,
        };
        let is_full = sheet.body().all(|(_, row)| cell_at(row, name).contains(&cell_at(row, part)));
        if !is_full && options.column(missing).is_none() {
            self.0.swap(ColumnRole::Name as usize, missing as usize);
        }
    }
}

const NAME_ROLES: [ColumnRole; 3] = [ColumnRole::Name, ColumnRole::FirstName, ColumnRole::LastName];

/// The text that selects a column: its header, which survives inserted columns, or its number if the header is not
/// unique.
pub(crate) fn column_choice(sheet: &RosterSheet, column: usize) -> String {
    let title = cell_at(sheet.titles(), Some(column));
    let same = sheet.titles().iter().filter(|it| **it == title).count();
    if same == 1 && title.contains(char::is_alphabetic) { title } else { (column + 1).to_string() }
}

fn chosen_column(
    sheet: &RosterSheet,
    role: ColumnRole,
    choice: &str,
) -> Result<Option<usize>, RosterError> {
    let number = choice.parse::<usize>().ok().filter(|it| (1..=sheet.width).contains(it));
    if choice.is_empty() || number.is_some() {
        return Ok(number.map(|number| number - 1));
    }
    let columns_matching = |key: fn(&str) -> String| -> Vec<usize> {
        let titles = sheet.titles().iter().enumerate();
        titles.filter(|(_, title)| key(title) == key(choice)).map(|(column, _)| column).collect()
    };
    match (
        &columns_matching(str::to_owned)[..],
        &columns_matching(|it| clean_cell(it).to_lowercase())[..],
    ) {
        ([column], _) | (_, [column]) => Ok(Some(*column)),
        (_, []) => Err(RosterError::NoSuchColumn(role, choice.to_owned())),
        (_, several) => Err(RosterError::Ambiguous(role, several.to_vec())),
    }
}

fn detect_column(
    sheet: &RosterSheet,
    system: &RosterSystem,
    role: ColumnRole,
) -> Result<Option<usize>, RosterError> {
    let titles = sheet.titles();
    let values = |column| sheet.body().map(move |(_, row)| cell_at(row, Some(column)));
    let worksheet = system.worksheet();
    if role.is_written() {
        // Outside a Moodle worksheet, a column `Grade` holds something else, which must not be overwritten.
        return Ok(
            worksheet.and_then(|it| if role == ColumnRole::Score { it.grade } else { it.feedback })
        );
    }
    // A German worksheet has the header `ID` above its participants, whose numbers change with each assignment.
    let is_used = |column| {
        worksheet.is_none_or(|it| it.participant != Some(column))
            && (values(column).any(|it| !it.is_empty()) || sheet.body().next().is_none())
    };
    let ranks: Vec<_> = (0..titles.len())
        .map(|column| vocabulary::rank(&titles[column], role.name()).filter(|_| is_used(column)))
        .collect();
    let Some(best) = ranks.iter().flatten().min() else {
        let is_long = |column: &usize| values(*column).all(|it| MIN_NUMBER_LENGTH <= it.len());
        let number = sheet.column_of("number").filter(|it| role == ColumnRole::Id && is_long(it));
        return Ok(
            number.or(worksheet.and_then(|it| it.email).filter(|_| role == ColumnRole::Email))
        );
    };
    let best_columns: Vec<usize> =
        (0..titles.len()).filter(|it| ranks[*it] == Some(*best)).collect();
    if role == ColumnRole::Email
        || best_columns[1..].iter().all(|it| values(*it).eq(values(best_columns[0])))
    {
        Ok(Some(best_columns[0]))
    } else {
        Err(RosterError::Ambiguous(role, best_columns))
    }
}
