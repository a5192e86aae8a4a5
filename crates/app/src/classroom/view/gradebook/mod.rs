//! Formats a gradebook for the page, a terminal or a spreadsheet.

pub(super) mod feedback;
mod input_report;
pub(crate) mod kept_grades;
pub(crate) mod roster;
pub(crate) mod roster_messages;
mod submitters;

pub use crate::classroom::feedback::export::{feedback_csv, wrong_answers_csv};
pub(crate) use crate::classroom::labels::numbered;
pub use crate::classroom::roster_upload::{FeedbackTarget, missing_exercises, upload_csv};
pub use feedback::wrong_answers_text;
pub use input_report::input_summary;
pub use roster_messages::{roster_errors, roster_report};
pub(crate) use submitters::prompts;

use super::outside_work::{partial_points, scoring_notes};
use super::results::hand_in_error_text;
use crate::Session;
use crate::classroom::gradebook::{
    Grader, ScoreTable, StudentScores, excerpt, exercise_key, student_key,
};
use crate::classroom::labels::{names, title, titles};
use crate::classroom::roster_upload::UploadPlan;
use crate::classroom::roster_upload::cells::CellOutcome;
use slotlab_common::i18n::{Arg, Lang, text, word};
use slotlab_common::primitives::order::Gather;
use slotlab_ui_protocol::view::gradebook::{GradebookView, ScoreColumn, StudentRow};
use slotlab_what_if::table_text::{aligned, csv_of};
use std::collections::{BTreeMap, BTreeSet};
use submitters::SubmissionNotes;

/// The students who handed in each run, by column and checksum.
type RunOwners<'a> = BTreeMap<(usize, u64), Vec<&'a str>>;

/// Where a row states the points behind its partial scores.
#[derive(Clone, Copy, PartialEq)]
enum PointsPlace {
    /// On the page, so that only a row that needs a decision has notes.
    WithScores,
    /// In a file or a terminal, where a score's cell holds only a number.
    InNotes,
}

/// The open gradebook.
pub(crate) fn draw(session: &Session) -> GradebookView {
    let (lang, classroom) = (session.page.lang, &session.classroom);
    let (grader, book) = (&classroom.grader, &classroom.grader.book);
    let table = grader.table();
    let titles = titles(lang, grader, &table);
    let rows = rows(lang, grader, &table, &titles, PointsPlace::WithScores);
    let chosen = classroom.chosen.as_ref().map(|exercise| exercise.digest.as_str());
    let columns =
        table.columns.iter().zip(&titles).map(|((digest, exercise), title)| ScoreColumn {
            title: title.clone(),
            key: exercise.map(|exercise| exercise_key(exercise).to_owned()),
            is_chosen: chosen == Some(digest),
        });
    let name = |nth: usize, title: &str| match title.trim() {
        "" => text(lang, "gradebook-untitled", &[("nth", (nth + 1).into())]),
        title => title.to_owned(),
    };
    let books = classroom.books.iter().enumerate();
    let is_loading = session.lessons.library().is_empty() && !session.lessons.has_load_failed;
    let owners = grader.owners();
    let is_decided = owners.groups.is_empty()
        && owners.questions.iter().all(|it| it.counts_for.is_some() || it.is_unmatched());
    let is_complete = !is_loading
        && !grader.is_provisional
        && is_decided
        && !rows.is_empty()
        && table.students.iter().all(|it| it.total.is_some());
    let is_unknown = table.columns.iter().any(|(_, exercise)| exercise.is_none()) && !is_loading;
    let warnings =
        [("gradebook-not-saved", session.storage.has_unsaved()), ("classroom-unknown", is_unknown)];
    GradebookView {
        books: books.map(|(nth, (id, title))| (*id, name(nth, title), *id == book.id)).collect(),
        title: book.title.clone(),
        roster: book.roster.clone(),
        summary: if classroom.found_none {
            word(lang, "grade-none")
        } else {
            summary(lang, grader, &table)
        },
        warnings: warnings.iter().filter(|it| it.1).map(|(id, _)| word(lang, id)).collect(),
        input_summary: input_report::headline(lang, grader),
        problems: if is_loading {
            Vec::new()
        } else {
            input_report::problems(lang, grader, &word(lang, "roster-unused"))
        },
        columns: columns.collect(),
        csv: if is_complete { csv_of(&cells(lang, grader, &table, false)) } else { String::new() },
        rows: with_kept_grades(lang, grader, &table, rows),
        deleted: classroom
            .state
            .deleted
            .as_ref()
            .map(|book| text(lang, "gradebook-deleted", &[("count", book.entries.len().into())])),
    }
}

/// Adds a note where the file for upload does not get the score that the row shows.
fn with_kept_grades(
    lang: Lang,
    grader: &Grader,
    table: &ScoreTable<'_>,
    mut rows: Vec<StudentRow>,
) -> Vec<StudentRow> {
    if table.has_roster {
        let mut kept_cells = UploadPlan::new(lang, grader).cells();
        // An unknown score has its note already.
        kept_cells.retain(|it| it.is_kept() && !matches!(it.outcome, CellOutcome::Unknown(_)));
        kept_cells.dedup_by_key(|it| it.student);
        for cell in kept_cells {
            let row = &mut rows[cell.student];
            row.notes = format!("{} {}", row.notes, word(lang, "roster-kept")).trim_start().into();
        }
    }
    rows
}

/// The gradebook for a spreadsheet. The cell of an exercise that was not handed in is empty.
pub fn csv(lang: Lang, grader: &Grader) -> String {
    csv_of(&cells(lang, grader, &grader.table(), false))
}

/// The gradebook as a terminal shows it.
pub fn plain_text(lang: Lang, grader: &Grader) -> String {
    let table = grader.table();
    let cells = cells(lang, grader, &table, true);
    format!("{}\n\n{}", summary(lang, grader, &table), aligned(&cells))
}

fn cells(
    lang: Lang,
    grader: &Grader,
    table: &ScoreTable<'_>,
    shows_reasons: bool,
) -> Vec<Vec<String>> {
    let titles = titles(lang, grader, table);
    let rows = rows(lang, grader, table, &titles, PointsPlace::InNotes);
    let has_ids = rows.iter().any(|row| !row.id.is_empty());
    let line = |name: &str, id: &str, score_cells: Vec<String>, total: String, notes: &str| {
        let student_cells = std::iter::once(name).chain(has_ids.then_some(id)).map(str::to_owned);
        student_cells.chain(score_cells).chain([total, notes.to_owned()]).collect()
    };
    let [name, id, total, notes] =
        ["grade-name", "gradebook-id", "gradebook-total", "grade-notes"].map(|id| word(lang, id));
    let score = |score: &Result<usize, String>| match score {
        Ok(score) => score.to_string(),
        Err(reason) if shows_reasons => reason.clone(),
        Err(_) => String::new(),
    };
    let row = |row: &StudentRow| {
        let total = row.total.map(|total| total.to_string()).unwrap_or_default();
        line(&row.name, &row.id, row.scores.iter().map(score).collect(), total, &row.notes)
    };
    [line(&name, &id, titles, total, &notes)].into_iter().chain(rows.iter().map(row)).collect()
}

fn summary(lang: Lang, grader: &Grader, table: &ScoreTable<'_>) -> String {
    let (owners, roster, unread) = (grader.owners(), grader.roster(), grader.unread_inputs());
    let is_missing = |row: &usize| {
        owners.receipts[*row].is_empty()
            && roster.has_submitted(*row) != Some(true)
            && !unread.iter().any(|it| it.rows.contains(row))
    };
    let args = [
        ("students", Arg::from(table.students.len())),
        ("roster", (table.students.len() - owners.unlisted_names.len()).into()),
        ("missing", (0..owners.receipts.len()).filter(is_missing).count().into()),
        ("others", owners.unlisted_names.len().into()),
    ];
    match table.students.len() {
        0 => word(lang, "classroom-empty"),
        _ if table.has_roster => text(lang, "gradebook-summary-roster", &args),
        _ => text(lang, "gradebook-summary", &args),
    }
}

fn run_owners<'a>(table: &'a ScoreTable<'_>) -> RunOwners<'a> {
    let mut run_owners = RunOwners::new();
    for student in &table.students {
        for (column, entries) in student.entries.iter().enumerate() {
            for run in entries.iter().filter_map(|it| it.run).gather::<BTreeSet<u64>>() {
                run_owners.entry((column, run)).or_default().push(&student.name);
            }
        }
    }
    run_owners
}

fn rows(
    lang: Lang,
    grader: &Grader,
    table: &ScoreTable<'_>,
    titles: &[String],
    points_place: PointsPlace,
) -> Vec<StudentRow> {
    let run_owners = run_owners(table);
    let row = |(student, submitted): (&StudentScores<'_>, SubmissionNotes)| {
        let score = |(column, score): (usize, &Option<usize>)| {
            let entries = &student.entries[column];
            let id = match entries.first().map(|entry| grader.exercise(&entry.exercise)) {
                None => match submitted.withheld.get(&column) {
                    Some(true) => "submitters-cell-open",
                    Some(false) => "submitters-cell-copy",
                    None if submitted.is_unknown => "gradebook-not-graded",
                    None => "gradebook-missing",
                },
                Some(Some(_)) if grader.score(entries[0]).is_none() => "gradebook-pending",
                Some(_) => "gradebook-not-graded",
            };
            score.ok_or_else(|| word(lang, id))
        };
        let handed_in_as: BTreeSet<String> =
            student.entries.iter().flatten().map(|entry| entry.name.clone()).gather();
        let mut notes = submitted.notes;
        if notes.is_empty() || !handed_in_as.is_empty() {
            notes.splice(..0, roster_notes(lang, student, &handed_in_as, table));
        }
        for (column, title) in titles.iter().enumerate() {
            let column_notes =
                exercise_notes(lang, grader, student, column, &run_owners, points_place);
            notes.extend(
                (!column_notes.is_empty()).then(|| format!("{title}: {}", column_notes.join(" "))),
            );
        }
        if !student.comment.trim().is_empty() {
            notes.push(text(
                lang,
                "feedback-comment-note",
                &[("comment", excerpt(&student.comment).into())],
            ));
        }
        StudentRow {
            name: student.name.clone(),
            id: student.id.clone() + &student.namesake_email,
            handed_in_as: handed_in_as.into_iter().chain(submitted.typed_names).collect(),
            scores: student.scores.iter().enumerate().map(score).collect(),
            points: student_points(lang, student),
            total: student
                .total
                .filter(|_| !submitted.withheld.values().any(|is_open| *is_open))
                .filter(|total| 0 < *total || !submitted.is_unknown),
            notes: notes.join(" "),
        }
    };
    table.students.iter().zip(submitters::notes(lang, grader, table)).map(row).collect()
}

/// The points behind each partial score. A score that the teacher set has none.
fn student_points(lang: Lang, student: &StudentScores<'_>) -> Vec<Option<String>> {
    let columns = student.best.iter().zip(&student.overrides);
    columns.map(|(best, set)| partial_points(lang, best.filter(|_| set.is_none())?)).collect()
}

fn roster_notes(
    lang: Lang,
    student: &StudentScores<'_>,
    handed_in_as: &BTreeSet<String>,
    table: &ScoreTable<'_>,
) -> Vec<String> {
    // A roster line may hold more than the name, and a student may add their number to it.
    let line = student_key(&[&student.id, &student.name, &student.id].map(String::as_str).concat());
    // The name's words may be in another order, as in "One, Alpha".
    let is_other =
        |name: &&String| name.split_whitespace().any(|it| !line.contains(&student_key(it)));
    let others: Vec<&str> = handed_in_as.iter().filter(is_other).map(String::as_str).collect();
    let note = if handed_in_as.is_empty() {
        Some(word(lang, "gradebook-nothing"))
    } else if table.has_roster && !student.is_on_roster {
        Some(word(lang, "gradebook-not-on-roster"))
    } else {
        (!others.is_empty())
            .then(|| text(lang, "gradebook-as", &[("who", others.join(", ").into())]))
    };
    note.into_iter().collect()
}

fn exercise_notes(
    lang: Lang,
    grader: &Grader,
    student: &StudentScores<'_>,
    column: usize,
    owners: &RunOwners<'_>,
    points_place: PointsPlace,
) -> Vec<String> {
    let entries = &student.entries[column];
    let scores = || entries.iter().filter_map(|entry| grader.score(entry));
    let mut notes = Vec::new();
    if 1 < entries.len() {
        notes.push(text(lang, "gradebook-best", &[("count", entries.len().into())]));
    }
    let mut groups = entries.iter().filter_map(|entry| owners.get(&(column, entry.run?)));
    if let Some(group) = groups.find(|group| 1 < group.len()) {
        // Compare by pointer, because two students on the roster may have the same name.
        let others = group.iter().copied().filter(|name| !std::ptr::eq(*name, &*student.name));
        notes.push(text(lang, "grade-same", &[("who", names(others, group.len() - 1).into())]));
    }
    if scores().any(|score| score.has_borrowed_seed) {
        notes.push(word(lang, "grade-borrowed"));
    }
    if scores().any(|score| score.has_omitted_part) && student.scores[column] != Some(100) {
        notes.push(word(lang, "scorm-not-verified"));
    }
    if scores().any(|score| score.has_refused_part) {
        notes.push(word(lang, "gradebook-part-refused"));
    }
    notes.extend(
        scores().find_map(|it| it.parts.as_ref().err()).map(|why| hand_in_error_text(lang, why)),
    );
    if entries.iter().filter_map(|it| grader.findings(it)).any(|it| !it.solutions.is_empty()) {
        notes.push(word(lang, "feedback-solution-opened"));
    }
    if points_place == PointsPlace::InNotes {
        notes.extend(
            student.best[column].and_then(|it| partial_points(lang, it)).map(|it| it + "."),
        );
    }
    notes.extend(scoring_notes(lang, grader, student, column));
    notes.extend(student.overrides[column].map(|_| override_note(lang, student.graded[column])));
    notes
}

pub(super) fn override_note(lang: Lang, graded: Option<usize>) -> String {
    text(lang, "feedback-overridden", &[("score", graded.unwrap_or(0).into())])
}
