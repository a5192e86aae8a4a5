//! The roster in the teacher's dialog: a preview with a selector for each column, and the export's options.

use super::roster_messages::{
    column_label, role_label, roster_errors, row_label, summary, warnings,
};
use crate::app::classroom::gradebook::{
    ClassRoster, Grader, MAX_HEADER_ROW, RosterError, ScoreTable, column_choice,
};
use crate::app::classroom::roster_upload as upload;
use crate::app::view::build::build;
use crate::protocol::msg::roster::{ColumnRole, RosterChoice};
use crate::protocol::view::roster::{RosterExportView, RosterSelect, RosterView};
use crate::say::{Lang, word};

const PREVIEW_ROWS: usize = 5;

#[inline(never)]
pub(crate) fn draw(lang: Lang, grader: &Grader) -> RosterView {
    let (roster, errors) = (grader.roster(), roster_errors(lang, grader));
    if roster.sheet.rows.is_empty() {
        return build!(RosterView { errors });
    }
    let table = grader.table();
    let students = roster.students.iter().take(PREVIEW_ROWS);
    let mut selects = vec![header_select(lang, &roster)];
    selects.extend(column_selects(lang, &roster, false));
    build!(RosterView {
        is_new: grader.roster_file.is_some(),
        errors,
        warnings: warnings(lang, &roster, &table),
        summary: summary(lang, grader),
        selects,
        headers: [ColumnRole::Name, ColumnRole::Id, ColumnRole::Email]
            .map(|it| role_label(lang, it)),
        students: students.map(|it| [&it.name, &it.id, &it.email].map(String::clone)).collect(),
        export: Some(export(lang, grader, &roster, &table)),
    })
}

fn export(
    lang: Lang,
    grader: &Grader,
    roster: &ClassRoster,
    table: &ScoreTable<'_>,
) -> RosterExportView {
    let sources = upload::sources(lang, grader, table);
    let chosen = upload::chosen(grader, &sources);
    let options =
        sources.iter().map(|it| (it.title.clone(), RosterChoice::Source(it.source.clone())));
    let current = RosterChoice::Source(chosen.source.clone());
    let mut selects = vec![select(word(lang, "roster-source"), options.collect(), &current)];
    selects.extend(column_selects(lang, roster, true));
    build!(RosterExportView {
        selects,
        points: roster.options.points.clone(),
        default_points: roster.maximum(roster.columns.get(ColumnRole::Score)),
        help: word(
            lang,
            if roster.is_canvas() { "roster-export-canvas" } else { "roster-export-help" }
        ),
        obstacle: upload::obstacle(lang, grader, table, chosen),
    })
}

fn header_select(lang: Lang, roster: &ClassRoster) -> RosterSelect {
    let rows = (0..roster.sheet.rows.len().min(MAX_HEADER_ROW))
        .map(|row| format!("{}: {}", row + 1, row_label(roster, row)));
    let labels = std::iter::once(word(lang, "roster-none")).chain(rows);
    let options = labels.zip((0..).map(RosterChoice::HeaderRow)).collect();
    let current = RosterChoice::HeaderRow(roster.sheet.header.map_or(0, |row| row + 1));
    select(word(lang, "roster-header-row"), options, &current)
}

fn column_selects(lang: Lang, roster: &ClassRoster, are_written: bool) -> Vec<RosterSelect> {
    let columns: Vec<(String, String)> = (0..roster.sheet.width)
        .map(|it| (column_label(lang, roster, it), column_choice(&roster.sheet, it)))
        .collect();
    let for_role = |&role: &ColumnRole| {
        let choice = |column: Option<&str>| RosterChoice::Column(role, column.map(str::to_owned));
        let is_added = are_written && !(role == ColumnRole::Feedback && roster.is_canvas());
        let none = word(lang, if is_added { "roster-new-column" } else { "roster-none" });
        let mut options = vec![(none, choice(Some("")))];
        options.extend(columns.iter().map(|(label, it)| (label.clone(), choice(Some(it)))));
        if let Some(id) = undecided(roster, role) {
            options.insert(0, (word(lang, id), choice(None)));
        }
        let current = roster.columns.get(role).map(|column| columns[column].1.as_str());
        select(role_label(lang, role), options, &choice(current.or(roster.options.column(role))))
    };
    ColumnRole::ALL.iter().filter(|role| role.is_written() == are_written).map(for_role).collect()
}

/// The label of a first option for a role that the headers do not settle.
fn undecided(roster: &ClassRoster, role: ColumnRole) -> Option<&'static str> {
    let is_asked = roster.errors.iter().any(|error| match error {
        RosterError::Ambiguous(which, _) | RosterError::NoSuchColumn(which, _) => *which == role,
        RosterError::NoNames => role == ColumnRole::Name,
        RosterError::Overwrites(_) | RosterError::InvalidPoints | RosterError::TooLarge => false,
    });
    let is_guessed = (roster.sheet.header.is_none() || roster.sheet.width == 1)
        && matches!(role, ColumnRole::Name | ColumnRole::Id | ColumnRole::Email);
    is_asked.then_some("roster-choose").or(is_guessed.then_some("roster-automatic"))
}

fn select(
    label: String,
    options: Vec<(String, RosterChoice)>,
    current: &RosterChoice,
) -> RosterSelect {
    let selected = options.iter().position(|(_, choice)| choice == current).unwrap_or(0);
    build!(RosterSelect { label, options, selected })
}
