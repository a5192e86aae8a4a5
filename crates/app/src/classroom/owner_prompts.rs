//! Formats the questions about which student a hand-in belongs to, for the page, the command line and the upload file.

use super::gradebook::{Grader, OwnerQuestion, Owners, ScoreTable};
use super::labels::names;
use slotlab_common::i18n::{Lang, text};

/// The message that blocks an export, if a score in these columns depends on an unanswered ownership question.
pub(crate) fn unmatched_export_error(
    lang: Lang,
    grader: &Grader,
    table: &ScoreTable<'_>,
    columns: &[usize],
) -> Option<String> {
    let is_exported = |digest: &String| {
        table.position(grader.column(digest)).is_some_and(|column| columns.contains(&column))
    };
    let owners = grader.owners();
    let unanswered = owners.questions.iter().filter(|it| it.counts_for.is_none());
    let unanswered: Vec<_> = unanswered.filter(|it| it.exercises.iter().any(is_exported)).collect();
    let list = names(unanswered.iter().map(|it| it.label.as_str()), unanswered.len());
    (!unanswered.is_empty()).then(|| text(lang, "submitters-obstacle", &[("list", list.into())]))
}

/// A sentence that states the open question or the decision, and for whom the hand-in counts.
pub(crate) fn sentence(lang: Lang, owners: &Owners, question: &OwnerQuestion) -> String {
    let OwnerQuestion { label, typed_name, path, submitters, counts_for, .. } = question;
    let authors = counts_for.as_deref().unwrap_or_default();
    let others: Vec<usize> =
        submitters.iter().copied().filter(|it| !authors.contains(it)).collect();
    let id = match (submitters.len(), counts_for.as_deref()) {
        (0, None) if path.is_empty() => "submitters-unmatched",
        (0, None) => "submitters-unmatched-file",
        (1, None) => "submitters-doubtful",
        (_, None) => "submitters-shared",
        (0, Some([])) => "submitters-left-out",
        _ if others.is_empty() => "submitters-matched",
        (_, Some([])) => "submitters-copy",
        _ => "submitters-copy-of",
    };
    let args = [
        ("label", label.as_str().into()),
        ("typed", typed_name.as_str().into()),
        ("file", path.as_str().into()),
        ("authors", row_names(owners, authors).into()),
        ("others", row_names(owners, &others).into()),
    ];
    text(lang, id, &args)
}

/// The message that blocks an export, if some work was submitted by groups.
pub fn group_export_error(lang: Lang, grader: &Grader) -> Option<String> {
    let groups = &grader.owners().groups;
    let list = names(groups.iter().map(String::as_str), groups.len());
    (!groups.is_empty()).then(|| text(lang, "submitters-groups", &[("list", list.into())]))
}

pub(crate) fn row_names(owners: &Owners, rows: &[usize]) -> String {
    let labels: Vec<String> = rows.iter().map(|row| owners.label(*row)).collect();
    names(labels.iter().map(String::as_str), labels.len())
}
