//! Formats the labels of a roster's columns, and the messages that ask the teacher for the column and the scale.

use super::FeedbackTarget;
use crate::classroom::gradebook::roster::TargetError;
use crate::classroom::gradebook::roster::{ANY_LEVEL, FeedbackWording, RESULT_START};
use crate::classroom::gradebook::{ClassRoster, cell_at, clean_cell};
use slotlab_common::i18n::{Lang, text, word};

/// The message for a `TargetError`. `title` is the title of the exported score.
pub(super) fn target_error(
    lang: Lang,
    roster: &ClassRoster,
    title: &str,
    error: &TargetError,
) -> String {
    let label = |column: &usize| column_label(lang, roster, *column);
    match error {
        TargetError::Source => word(lang, "roster-unknown-source"),
        TargetError::Column(columns) => {
            let all =
                columns.iter().map(label).chain([word(lang, "roster-new-column").to_lowercase()]);
            text(
                lang,
                "roster-unknown-column",
                &[("title", title.into()), ("list", list(all.collect()).into())],
            )
        }
        TargetError::ReadOnly(it) => {
            text(lang, "roster-read-only", &[("column", label(it).into())])
        }
        TargetError::Levels(it) => {
            text(lang, "roster-unknown-levels", &[("column", label(it).into())])
        }
        TargetError::Maximum(it) => {
            text(lang, "roster-unknown-maximum", &[("column", label(it).into())])
        }
        TargetError::AboveMaximum(it) => {
            text(lang, "roster-above-maximum", &[("maximum", it.points_for(100.0).into())])
        }
        TargetError::Thresholds(levels) => {
            let levels = list(levels.iter().map(|it| clean_cell(it)).collect());
            text(lang, "roster-unknown-thresholds", &[("list", levels.into())])
        }
    }
}

/// A column's header, or else its first value, with its number.
pub(crate) fn column_label(lang: Lang, roster: &ClassRoster, column: usize) -> String {
    let rows = roster.sheet.rows.iter().skip(roster.sheet.header.unwrap_or(0));
    let title = rows.map(|row| cell_at(row, Some(column))).find(|cell| !cell.is_empty());
    let args = [("title", title.unwrap_or_default().into()), ("number", (column + 1).into())];
    text(lang, "roster-column", &args)
}

pub(crate) fn list(mut items: Vec<String>) -> String {
    const MAX_ITEMS: usize = 20;
    if MAX_ITEMS < items.len() {
        let more = items.split_off(MAX_ITEMS).len();
        items.push(format!("… (+{more})"));
    }
    items.join(", ")
}

/// The sentences of the feedback cells. Other languages have to be downloaded, so they are included only if the roster
/// has earlier feedback.
pub(super) fn feedback(
    lang: Lang,
    roster: &str,
    target: Option<FeedbackTarget<'_>>,
) -> FeedbackWording {
    let has_feedback = roster.contains(RESULT_START);
    let languages =
        || [lang].into_iter().chain(Lang::ALL.into_iter().filter(move |_| has_feedback));
    let mut labels = ["points-feedback-link", "link-paste"];
    if target == Some(FeedbackTarget::File) {
        labels.reverse();
    }
    let results = |lang| {
        [
            text(lang, "roster-result-points", &[("grade", "1".into()), ("maximum", "1".into())]),
            text(lang, "roster-result-level", &[("grade", ANY_LEVEL.to_string().into())]),
            word(lang, "roster-result-kept"),
        ]
    };
    let details = |lang| {
        let solved =
            |of: usize| text(lang, "points-result", &[("solved", of.into()), ("of", of.into())]);
        [solved(1), solved(2), word(lang, "points-no-result"), word(lang, "points-not-counted")]
    };
    FeedbackWording {
        results: languages().flat_map(results).collect(),
        details: languages().flat_map(details).collect(),
        link_labels: languages().flat_map(|it| labels.map(|id| word(it, id))).collect(),
        kept_grade: word(lang, "roster-result-kept"),
    }
}
