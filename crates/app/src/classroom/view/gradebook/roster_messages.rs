//! Formats a roster's errors, warnings and summary as sentences that name its columns and students.

use crate::classroom::gradebook::roster::GradeScale;
use crate::classroom::gradebook::{
    ClassRoster, Grader, MAX_ROSTER_BYTES, RosterError, RosterFile, UnknownScore, clean_cell,
};
use crate::classroom::roster_upload::UploadPlan;
use crate::classroom::roster_upload::cells::CellOutcome;
use crate::classroom::roster_upload::wording::{column_label, list};
use slotlab_common::i18n::{Lang, text, upload_error, word};
use slotlab_common::model::files::UploadError;
use slotlab_ui_protocol::messages::roster::ColumnRole;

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
        Some(RosterFile::Read { .. }) | None => None,
    };
    file.into_iter().chain(roster.errors.iter().map(|it| error(lang, &roster, it))).collect()
}

/// How the roster was read and what the teacher should check, a line each.
pub fn roster_report(lang: Lang, grader: &Grader) -> Vec<String> {
    let mut lines = summary(lang, grader);
    lines.extend(warnings(lang, grader));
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
    if let Some(RosterFile::Read { path, other_sheets: others, .. }) = &grader.roster_file
        && !others.is_empty()
    {
        let others = list(others.iter().map(|it| clean_cell(it)).collect());
        let args = [("file", clean_cell(path).into()), ("list", others.into())];
        lines.push(text(lang, "roster-other-sheets", &args));
    }
    lines
}

pub(super) fn warnings(lang: Lang, grader: &Grader) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some(RosterFile::Read { path, encoding: Some(encoding), .. }) = &grader.roster_file {
        let args = [("file", clean_cell(path).into()), ("encoding", encoding.as_str().into())];
        lines.push(text(lang, "roster-encoding", &args));
    }
    let doubtful = grader.roster().doubtful_ids().map(|student| student.label()).collect();
    lines.extend(listing(lang, "roster-doubtful-ids", doubtful));
    lines
}

/// Says which score is written into which column; `None` while that is undecided.
pub(crate) fn upload_summary(
    lang: Lang,
    roster: &ClassRoster,
    plan: &UploadPlan<'_>,
) -> Option<String> {
    let (column, scale) = plan.target().ok().filter(|_| !plan.source.columns.is_empty())?;
    let titles = plan.titles();
    let column_name = match column {
        Some(column) => column_label(lang, roster, column),
        None => text(lang, "roster-added-column", &[("title", roster.new_title(titles[0]).into())]),
    };
    let (id, scale) = match scale {
        GradeScale::Points(maximum) => ("roster-writes-points", maximum.points_for(100.0)),
        GradeScale::Levels(levels) => {
            ("roster-writes-levels", list(levels.into_iter().map(|it| it.1).collect()))
        }
    };
    let args = [
        ("title", plan.source.title.as_str().into()),
        ("column", column_name.into()),
        ("scale", scale.into()),
    ];
    let mut sentences = vec![text(lang, id, &args)];
    if let Some(item) = roster.moodle_item(&titles).filter(|_| column.is_none()) {
        sentences.push(text(
            lang,
            "roster-moodle-item",
            &[("column", column_label(lang, roster, item).into())],
        ));
    }
    let mut cells = plan.cells();
    cells.dedup_by_key(|it| it.student);
    for (id, outcome) in [
        ("roster-no-hand-in", CellOutcome::Unknown(UnknownScore::NoHandIn)),
        ("roster-graded-elsewhere", CellOutcome::GradedElsewhere),
        ("roster-locked", CellOutcome::Locked),
    ] {
        let found = cells.iter().filter(|it| it.outcome == outcome);
        let names: Vec<&str> = found.map(|it| &*roster.students[it.student].name).collect();
        if !names.is_empty() {
            // List all names, because the teacher has to check each. Use semicolons, as Canvas's names contain commas.
            sentences.push(text(lang, id, &[("list", names.join("; ").into())]));
        }
    }
    Some(sentences.join(" "))
}

fn error(lang: Lang, roster: &ClassRoster, error: &RosterError) -> String {
    let labels = |columns: &[usize]| {
        list(columns.iter().map(|it| column_label(lang, roster, *it)).collect())
    };
    let all_labels = || labels(&(0..roster.sheet.width).collect::<Vec<_>>());
    let role_arg = |role_arg: &ColumnRole| ("role", role_label(lang, *role_arg).into());
    match error {
        RosterError::Ambiguous(error_role, columns) => text(
            lang,
            "roster-ambiguous",
            &[role_arg(error_role), ("list", labels(columns).into())],
        ),
        RosterError::NoSuchColumn(error_role, name) => {
            let args = [
                role_arg(error_role),
                ("name", clean_cell(name).into()),
                ("list", all_labels().into()),
            ];
            text(lang, "roster-no-column", &args)
        }
        RosterError::NoNames => text(lang, "roster-no-names", &[("list", all_labels().into())]),
        RosterError::Overwrites(column) => {
            text(lang, "roster-overwrites", &[("column", labels(&[*column]).into())])
        }
        RosterError::InvalidPoints => word(lang, "roster-invalid-points"),
        RosterError::UnclosedQuote(line) => {
            text(lang, "roster-unclosed-quote", &[("line", (*line).into())])
        }
        RosterError::TooLarge => {
            text(lang, "roster-too-large", &[("size", (MAX_ROSTER_BYTES >> 20).into())])
        }
    }
}

pub(super) fn role_label(lang: Lang, role: ColumnRole) -> String {
    word(lang, role.label_id())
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
