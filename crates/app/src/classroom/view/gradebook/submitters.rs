//! View data for deciding which student a hand-in belongs to: the teacher's prompts, and the notes in the gradebook's
//! rows.

use super::kept_grades;
use crate::classroom::gradebook::{Grader, OwnerQuestion, Owners, ScoreTable, student_key};
use crate::classroom::owner_prompts::{row_names, sentence};
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::submitters::{OwnerAnswer, SubmittersMessage};
use slotlab_ui_protocol::view::button::Button;
use slotlab_ui_protocol::view::teacher::Prompt;
use std::collections::{BTreeMap, BTreeSet};

/// The most prompts for unmatched hand-ins. Each lists the whole roster, and a wrong roster leaves everyone unmatched.
const MAX_UNMATCHED: usize = 10;

pub(crate) fn prompts(lang: Lang, grader: &Grader, table: &ScoreTable<'_>) -> Vec<Prompt> {
    let owners = grader.owners();
    if !owners.groups.is_empty() {
        return Vec::new();
    }
    let (unmatched, others): (Vec<_>, Vec<_>) =
        owners.questions.iter().partition(|it| it.is_unmatched());
    let leave_all_prompt = (1 < unmatched.len()).then(|| {
        let message = Message::Submitters(SubmittersMessage::LeaveOutUnmatched);
        Prompt {
            text: text(lang, "submitters-unmatched-count", &[("count", unmatched.len().into())]),
            choices: vec![Button::new(word(lang, "submitters-leave-all"), message)],
            ..Prompt::default()
        }
    });
    let prompt = |question: &&OwnerQuestion| Prompt {
        text: sentence(lang, &owners, question),
        select_label: match question.submitters.len() {
            _ if question.is_answered => String::new(),
            0 => word(lang, "submitters-this-is"),
            _ => word(lang, "submitters-counts-for"),
        },
        choices: choices(lang, &owners, table, question),
        is_settled: question.is_answered,
    };
    let unmatched_prompts = unmatched.iter().take(MAX_UNMATCHED).map(prompt);
    unmatched_prompts
        .chain(leave_all_prompt)
        .chain(others.iter().map(prompt))
        .chain(kept_grades::prompts(lang, grader))
        .collect()
}

fn choices(
    lang: Lang,
    owners: &Owners,
    table: &ScoreTable<'_>,
    question: &OwnerQuestion,
) -> Vec<Button> {
    let button = |label, answer| Button {
        is_on: match (answer, question.counts_for.as_deref()) {
            (Some(OwnerAnswer::Row(row)), Some(rows)) => rows == [row],
            (Some(OwnerAnswer::Nobody), Some(rows)) => rows.is_empty(),
            _ => false,
        },
        ..Button::new(
            label,
            Message::Submitters(SubmittersMessage::Answer(question.label.clone(), answer)),
        )
    };
    if question.is_answered {
        return vec![button(word(lang, "submitters-undo"), None)];
    }
    let (mut rows, mut nobody_id) = (question.submitters.clone(), "submitters-nobody");
    if rows.is_empty() {
        rows.extend((0..table.students.len()).filter(|row| table.students[*row].is_on_roster));
        // List students without a hand-in first, because the sender is most likely one of them.
        rows.arrange_by(|row| !owners.receipts[*row].is_empty());
        nobody_id = "submitters-leave-out";
    }
    let students = rows.iter().map(|row| button(owners.label(*row), Some(OwnerAnswer::Row(*row))));
    let each = (1 < question.submitters.len())
        .then(|| button(word(lang, "submitters-each"), Some(OwnerAnswer::Each)));
    students.chain(each).chain([button(word(lang, nobody_id), Some(OwnerAnswer::Nobody))]).collect()
}

/// Notes on what a student submitted, apart from the work that counts.
#[derive(Clone, Default)]
pub(super) struct SubmissionNotes {
    pub(super) notes: Vec<String>,
    /// The columns with work that does not count, and whether the teacher has yet to decide that.
    pub(super) withheld: BTreeMap<usize, bool>,
    /// The names in that work.
    pub(super) typed_names: Vec<String>,
    /// Whether work is unread or not due yet.
    pub(super) is_unknown: bool,
}

/// The submission notes for each row of the table.
pub(super) fn notes(lang: Lang, grader: &Grader, table: &ScoreTable<'_>) -> Vec<SubmissionNotes> {
    let (owners, roster) = (grader.owners(), grader.roster());
    let mut rows = vec![SubmissionNotes::default(); table.students.len()];
    for OwnerQuestion { typed_name, submitters, counts_for, exercises, .. } in &owners.questions {
        let is_open = counts_for.is_none();
        let id = if is_open { "submitters-note-open" } else { "submitters-note-copy" };
        for &row in
            submitters.iter().filter(|row| !counts_for.iter().flatten().any(|it| it == *row))
        {
            rows[row].notes.push(text(lang, id, &[("typed", typed_name.as_str().into())]));
            rows[row].notes.dedup();
            rows[row].typed_names.push(typed_name.clone());
            for column in exercises.iter().filter_map(|it| table.position(grader.column(it))) {
                *rows[row].withheld.entry(column).or_default() |= is_open;
            }
        }
    }
    note_unknown_scores(lang, grader, table, &mut rows);
    let mut rows_by_name: BTreeMap<String, BTreeSet<usize>> = BTreeMap::new();
    for (row, student) in table.students.iter().enumerate() {
        let receipts = owners.receipts[row].iter().map(|it| &grader.book.receipts[it.0]);
        let late = receipts.clone().filter(|it| it.is_late);
        if late.clone().count() < receipts.len() && late.clone().any(|it| !it.assignment.is_empty())
        {
            let titles =
                late.map(|it| super::excerpt(&it.assignment)).collect::<Vec<_>>().join(", ");
            rows[row].notes.push(text(lang, "submitters-note-late-in", &[("list", titles.into())]));
        } else if 0 < late.count() || roster.is_late(row) {
            rows[row].notes.push(word(lang, "submitters-note-late"));
        }
        if student.is_on_roster && owners.identity(row).is_some_and(|it| it.namesake.is_none()) {
            for entry in student.entries.iter().flatten() {
                rows_by_name.entry(student_key(&entry.name)).or_default().insert(row);
            }
        }
    }
    for group in rows_by_name.values().filter(|it| 1 < it.len()) {
        let list = row_names(&owners, &Vec::from_iter(group.iter().copied()));
        let note = text(lang, "submitters-note-same-name", &[("list", list.into())]);
        group.iter().for_each(|row| rows[*row].notes.push(note.clone()));
    }
    rows
}

fn note_unknown_scores(
    lang: Lang,
    grader: &Grader,
    table: &ScoreTable<'_>,
    rows: &mut [SubmissionNotes],
) {
    let unknown = grader.unknown_totals(table);
    for (row, reason) in rows.iter_mut().zip(&unknown) {
        let note = reason.and_then(|it| kept_grades::unknown_note(lang, it));
        row.is_unknown = note.is_some();
        row.notes.extend(note);
    }
    for input in grader.unread_inputs().iter().filter(|it| it.is_outstanding(table, &unknown)) {
        let note = text(lang, "submitters-note-file", &[("file", input.source.into())]);
        input.rows.iter().for_each(|row| rows[*row].notes.push(note.clone()));
    }
}
