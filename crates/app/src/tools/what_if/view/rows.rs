//! Converts the result tables of a report or a rehearsal into the rows that the page shows.

use crate::Session;
use slotlab_common::i18n::{Lang, text};
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;
use slotlab_ui_protocol::view::what_if::{CaseGroup, CaseRow};
use slotlab_what_if::analysis::output::table::{Row, Table};
use slotlab_what_if::analysis::{Verdict, output};

/// The maximum number of rows shown in a table.
const MAX_ROWS: usize = 40;
/// The number of targets named in a row. A selected row names more.
const MAX_TARGETS: usize = 3;
const MAX_SELECTED_TARGETS: usize = 100;

/// Converts the tables. `run_title` gives the title of the run with a given index.
pub(super) fn groups(
    session: &Session,
    tables: Vec<Table>,
    run_title: &dyn Fn(usize) -> String,
) -> Vec<CaseGroup> {
    let (lang, selected) = (session.page.lang, session.tools.what_if.selected);
    let group = |Table { title, rows }| {
        let hidden: usize = rows.iter().skip(MAX_ROWS).map(|row| row.targets.len()).sum();
        let more =
            (0 < hidden).then(|| text(lang, "what-if-more-cases", &[("count", hidden.into())]));
        let rows = rows.into_iter().take(MAX_ROWS).map(|it| row(lang, it, selected, run_title));
        CaseGroup { title, rows: rows.collect(), omitted_note: more.unwrap_or_default() }
    };
    tables.into_iter().map(group).collect()
}

fn row(
    lang: Lang,
    row: Row,
    selected: Option<usize>,
    run_title: &dyn Fn(usize) -> String,
) -> CaseRow {
    let (mut view, tally) = (CaseRow::default(), &row.tally);
    (view.index, view.scope, view.roles) = (row.index, row.scope, row.roles);
    view.target = output::list(lang, &row.targets, MAX_TARGETS);
    if selected == Some(row.index) {
        let same_result_note = (MAX_TARGETS < row.targets.len()).then(|| {
            let names = output::list(lang, &row.targets, MAX_SELECTED_TARGETS);
            text(lang, "what-if-same-result", &[("names", names.into())])
        });
        view.explanation = Some(
            format!("{} {}", row.explanation, same_result_note.unwrap_or_default()).trim().into(),
        );
    }
    if tally.runs() == 0 {
        return view;
    }
    (view.verdict, view.reason, view.fails) = (row.verdict, row.reason, row.fails);
    let worst =
        [Verdict::LosesData, Verdict::StaysDown].into_iter().find(|it| 0 < tally.count(*it));
    view.class = worst.unwrap_or(tally.verdict()).name().into();
    (view.downtime, view.lost_writes) = (row.downtime, output::lost_writes(lang, tally));
    view.loses_writes = tally.lost_writes().is_some_and(|(_, max_lost)| 0 < max_lost);
    view.client_downtime = output::client::downtime(lang, tally);
    view.client_notes = output::client::diagnostics(lang, tally);
    view.client_fails = tally.has_unrecovered_client();
    if tally.verdict() != Verdict::StaysUp {
        let share = output::slots_down(lang, tally);
        view.slots_down = text(lang, "what-if-share-of-slots", &[("share", share.into())]);
    }
    let name = text(lang, "what-if-watch-case", &[("case", run_title(row.index).into())]);
    view.watch = Some((name, Message::WhatIf(WhatIfMessage::WatchCase(row.index))));
    view
}
