//! The roster in the teacher's dialog: a preview with a selector for each column, and the export's options.

use super::kept_grades;
use super::roster_messages::{
    role_label, roster_errors, row_label, summary, upload_summary, warnings,
};
use crate::classroom::gradebook::roster::TargetError;
use crate::classroom::gradebook::{
    ClassRoster, Grader, MAX_HEADER_ROW, RosterError, column_choice,
};
use crate::classroom::roster_upload::UploadPlan;
use crate::classroom::roster_upload::wording::column_label;
use crate::links;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_ui_protocol::messages::roster::{ColumnRole, RosterChoice};
use slotlab_ui_protocol::page::Page;
use slotlab_ui_protocol::view::roster::{RosterExportView, RosterSelect, RosterView};

const PREVIEW_ROWS: usize = 5;

#[inline(never)]
pub(crate) fn draw(page: &Page, grader: &Grader) -> RosterView {
    let lang = page.lang;
    let (roster, errors) = (grader.roster(), roster_errors(lang, grader));
    if roster.sheet.rows.is_empty() {
        return RosterView { errors, ..RosterView::default() };
    }
    let students = roster.students.iter().take(PREVIEW_ROWS);
    let mut selects = vec![header_select(lang, &roster)];
    selects.extend(column_selects(lang, &roster, false));
    RosterView {
        is_new: grader.roster_file.is_some(),
        errors,
        warnings: warnings(lang, grader),
        summary: summary(lang, grader),
        selects,
        headers: [ColumnRole::Name, ColumnRole::Id, ColumnRole::Email]
            .map(|it| role_label(lang, it)),
        students: students.map(|it| [&it.name, &it.id, &it.email].map(String::clone)).collect(),
        export: Some(export(page, &roster, &UploadPlan::new(lang, grader))),
    }
}

fn export(page: &Page, roster: &ClassRoster, plan: &UploadPlan<'_>) -> RosterExportView {
    let lang = page.lang;
    let (column, titles) = (plan.column(), plan.titles());
    let is_source_open = column == Err(TargetError::Source);
    let has_score = !is_source_open && !plan.source.columns.is_empty();
    // Keep a selector visible once the teacher has made a choice in it.
    let asks_column = column.is_err()
        || roster.options.column(ColumnRole::Score).is_some()
        || roster.moodle_item(&titles).is_some();
    let (mut questions, mut selects) = (Vec::new(), Vec::new());
    for (is_asked, select) in [
        (plan.asks_source, source_select(lang, plan, is_source_open)),
        (has_score && asks_column, score_select(lang, roster, &column)),
    ] {
        if is_asked { &mut questions } else { &mut selects }.push(select);
    }
    selects.extend(column_selects(lang, roster, true));
    let existing = column.clone().ok().flatten();
    let (levels, maximum) = (
        existing.and_then(|it| roster.levels(it)),
        existing.and_then(|it| roster.stated_maximum(it)),
    );
    questions.extend(threshold_selects(lang, roster, levels.as_deref().unwrap_or_default()));
    let help = match (roster.is_worksheet(), roster.is_canvas()) {
        (true, _) => "roster-export-worksheet",
        (_, true) => "roster-export-canvas",
        _ => "roster-export-help",
    };
    let mut help = word(lang, help);
    let has_links = roster.can_add_feedback() || roster.columns.get(ColumnRole::Feedback).is_some();
    if has_links && links::is_local_address(&page.address) && !links::is_file(page) {
        help = format!("{} {help}", word(lang, "roster-only-here"));
    }
    let summary_parts =
        kept_grades::unanswered(lang, plan).into_iter().chain(upload_summary(lang, roster, plan));
    RosterExportView {
        selects,
        questions,
        points: roster.options.points.clone(),
        asks_points: has_score && existing.is_some() && levels.is_none() && maximum.is_none(),
        default_points: if column == Ok(None) {
            "100".into()
        } else {
            maximum.map(|it| it.points_for(100.0)).unwrap_or_default()
        },
        target_summary: summary_parts.collect::<Vec<_>>().join(" "),
        help,
        export_error: plan.checked(lang).err(),
    }
}

fn source_select(lang: Lang, plan: &UploadPlan<'_>, is_open: bool) -> RosterSelect {
    let all =
        plan.sources.iter().map(|it| (it.title.clone(), RosterChoice::Source(it.source.clone())));
    let current = (!is_open).then(|| RosterChoice::Source(plan.source.source.clone()));
    question(lang, word(lang, "roster-source"), all.collect(), current)
}

fn score_select(
    lang: Lang,
    roster: &ClassRoster,
    column: &Result<Option<usize>, TargetError>,
) -> RosterSelect {
    let choice = |column: Option<usize>| {
        let name = column.map(|it| column_choice(&roster.sheet, it));
        RosterChoice::Column(ColumnRole::Score, Some(name.unwrap_or_default()))
    };
    let mut options = vec![(word(lang, "roster-new-column"), choice(None))];
    let candidates = roster.score_candidates().into_iter();
    options.extend(candidates.map(|it| (column_label(lang, roster, it), choice(Some(it)))));
    let current = column.clone().ok().filter(|_| undecided(roster, ColumnRole::Score).is_none());
    question(lang, role_label(lang, ColumnRole::Score), options, current.map(choice))
}

fn threshold_selects(lang: Lang, roster: &ClassRoster, levels: &[String]) -> Vec<RosterSelect> {
    let for_level = |(index, level): (u8, &String)| {
        let choice = |percent| RosterChoice::Threshold(index, percent);
        let options = (1..=100).map(|it| (format!("{it}%"), choice(Some(it)))).collect();
        let label = text(lang, "roster-threshold", &[("level", level.as_str().into())]);
        question(
            lang,
            label,
            options,
            roster.options.thresholds.get(usize::from(index)).copied().map(choice),
        )
    };
    (0..100).zip(levels.iter().skip(1)).map(for_level).collect()
}

/// A selector that preselects no option while the teacher has not answered.
fn question(
    lang: Lang,
    label: String,
    mut options: Vec<(String, RosterChoice)>,
    current: Option<RosterChoice>,
) -> RosterSelect {
    let current = current.unwrap_or(RosterChoice::Undecided);
    if options.iter().all(|it| it.1 != current) {
        options.insert(0, (word(lang, "roster-choose"), RosterChoice::Undecided));
    }
    select(label, options, &current)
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
        let is_added = are_written && roster.can_add_feedback();
        let none_label = word(lang, if is_added { "roster-new-column" } else { "roster-none" });
        let mut options = vec![(none_label, choice(Some("")))];
        options.extend(columns.iter().map(|(label, it)| (label.clone(), choice(Some(it)))));
        if let Some(id) = undecided(roster, role) {
            options.insert(0, (word(lang, id), choice(None)));
        }
        let current = roster.columns.get(role).map(|column| columns[column].1.as_str());
        select(role_label(lang, role), options, &choice(current.or(roster.options.column(role))))
    };
    let roles = ColumnRole::ALL.iter().filter(|role| **role != ColumnRole::Score);
    roles.filter(|role| role.is_written() == are_written).map(for_role).collect()
}

/// The label of an extra first option, for a role whose column the headers do not determine.
fn undecided(roster: &ClassRoster, role: ColumnRole) -> Option<&'static str> {
    let is_asked = roster.errors.iter().any(|error| match error {
        RosterError::Ambiguous(error_role, _) | RosterError::NoSuchColumn(error_role, _) => {
            *error_role == role
        }
        RosterError::NoNames => role == ColumnRole::Name,
        RosterError::Overwrites(_)
        | RosterError::InvalidPoints
        | RosterError::TooLarge
        | RosterError::UnclosedQuote(_) => false,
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
    RosterSelect { label, options, selected }
}
