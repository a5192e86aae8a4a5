//! Reports on the last input to a gradebook: how many files and links it had, and the reason for each one that was not
//! graded.

use super::title;
use crate::classroom::gradebook::{
    GradebookEntry, Grader, InputError, InputOutcome, InputStatus, MAX_ENTRIES, RosterFile,
    clean_cell,
};
use crate::classroom::view::results::hand_in_error_text;
use crate::formats::assignment::AssignmentError;
use crate::formats::hand_in::HandInError;
use slotlab_common::i18n::{Arg, Lang, text, upload_error, word};
use slotlab_common::primitives::order::Gather;
use std::collections::{BTreeMap, BTreeSet};

/// The command line's report: a headline such as `31 files: 29 graded, 1 duplicate, 1 unreadable`, then a line for each
/// input that was not graded.
pub fn input_summary(lang: Lang, grader: &Grader) -> String {
    let problems = problems(lang, grader, &word(lang, "roster-option-file"));
    let lines = problems.into_iter().map(|line| format!("  {line}\n"));
    format!("{}\n{}", headline(lang, grader), lines.collect::<String>())
}

pub(super) fn headline(lang: Lang, grader: &Grader) -> String {
    let (files, items) = (grader.report.files, grader.report.items.len());
    let mut counts: BTreeMap<InputStatus, usize> = BTreeMap::new();
    for (status, _) in grader.statuses() {
        *counts.entry(status).or_default() += 1;
    }
    let count = |(status, count): (InputStatus, usize)| {
        let id = match status {
            InputStatus::Graded => "account-graded",
            InputStatus::Pending => "account-pending",
            InputStatus::Withheld => "submitters-account-withheld",
            InputStatus::Duplicate => "account-duplicate",
            InputStatus::Handout => "account-handout",
            InputStatus::Roster => "roster-account",
            InputStatus::OtherExercise => "account-other",
            InputStatus::UnknownExercise => "account-unknown",
            InputStatus::Refused => "account-refused",
            InputStatus::Unreadable => "account-unreadable",
        };
        text(lang, id, &[("count", count.into())])
    };
    let counts = counts.into_iter().map(count).collect::<Vec<_>>().join(", ");
    let args = [("files", Arg::from(files)), ("items", items.into()), ("counts", counts.into())];
    let counted = match files {
        _ if items == 0 => String::new(),
        0 => text(lang, "account-text", &args),
        _ if files == items => text(lang, "account-files", &args),
        _ => text(lang, "account-files-items", &args),
    };
    let mut outcomes = grader.report.items.iter().map(|it| &it.1);
    match &grader.roster_file {
        Some(RosterFile::Read { path, .. })
            if grader.report.had_roster
                && outcomes.any(|it| matches!(it, InputOutcome::Roster { is_used: true, .. })) =>
        {
            let id = if path.is_empty() {
                "submitters-roster-pasted"
            } else {
                "submitters-roster-replaced"
            };
            format!("{counted}. {}", text(lang, id, &[("file", clean_cell(path).into())]))
        }
        _ => counted,
    }
}

/// The problems of the last input, then earlier unreadable inputs that are not dismissed and that no row names.
/// `roster_advice` says how to use a roster that was not taken.
pub(super) fn problems(lang: Lang, grader: &Grader, roster_advice: &str) -> Vec<String> {
    let items = grader.report.items.iter().zip(grader.statuses());
    let line = |((source, outcome), (status, entry)): (&(String, InputOutcome), _)| {
        Some(format!("{source}: {}", reason(lang, grader, outcome, status, entry, roster_advice)?))
    };
    let unreadable =
        grader.report.items.iter().filter(|it| matches!(it.1, InputOutcome::Unreadable(_)));
    let listed: BTreeSet<&String> = unreadable.map(|(source, _)| source).gather();
    let table = grader.table();
    let unknown = grader.unknown_totals(&table);
    let earlier = grader.book.unreadable.iter().zip(grader.unread_inputs());
    let earlier = earlier.filter(|((source, _), input)| {
        !listed.contains(source) && !input.is_outstanding(&table, &unknown)
    });
    // A later input with the same source may be another student's, so it removes no warning.
    let earlier = earlier.map(|((source, error), _)| {
        format!("{source}: {} {}", input_error(lang, error), word(lang, "account-earlier"))
    });
    items.filter_map(line).chain(earlier).collect()
}

fn reason(
    lang: Lang,
    grader: &Grader,
    outcome: &InputOutcome,
    status: InputStatus,
    entry: Option<&GradebookEntry>,
    roster_advice: &str,
) -> Option<String> {
    Some(match outcome {
        InputOutcome::Handout
        | InputOutcome::Repeated
        | InputOutcome::Roster { is_used: true, .. } => return None,
        InputOutcome::Roster { .. } => roster_advice.to_owned(),
        InputOutcome::Duplicate(name) => {
            text(lang, "account-why-duplicate", &[("name", name.as_str().into())])
        }
        InputOutcome::Unreadable(error) => input_error(lang, error),
        InputOutcome::BadExercise(error) => {
            text(lang, "account-why-exercise", &[("why", error.description(lang).into())])
        }
        InputOutcome::BadAssignment(AssignmentError::NewerVersion) => {
            hand_in_error_text(lang, &HandInError::NewerVersion)
        }
        InputOutcome::BadAssignment(_) => hand_in_error_text(lang, &HandInError::Damaged),
        InputOutcome::Added(name, _) => {
            let entry = entry?;
            let cause = match status {
                InputStatus::OtherExercise => word(lang, "grade-other-exercise"),
                InputStatus::UnknownExercise => word(lang, "account-why-unknown"),
                _ => hand_in_error_text(lang, grader.score(entry)?.parts.as_ref().err()?),
            };
            format!("{name}, {}. {cause}", title(lang, grader, &entry.exercise))
        }
    })
}

fn input_error(lang: Lang, error: &InputError) -> String {
    match error {
        InputError::File(cause) => upload_error(lang, cause),
        InputError::NoHandIn => word(lang, "account-why-none"),
        InputError::HandIn(cause) => hand_in_error_text(lang, cause),
        InputError::Full => text(lang, "account-why-full", &[("most", MAX_ENTRIES.into())]),
    }
}
