//! Lays out result tables as plain text. Fields that do not fit the terminal's width go on a line below their row.

use super::table::{Row, Table, causes_text, joined};
use super::wrap::{COMMAND_INDENT, wrap};
use super::{client, list, lost_writes, slots_down};
use crate::table_text::aligned;
use slotlab_common::i18n::{Lang, word};
use unicode_width::UnicodeWidthStr;

/// The maximum number of targets that a short table names for a failing row.
const MAX_TARGETS: usize = 4;

/// How text is laid out.
#[derive(Clone, Copy, Debug)]
pub struct Layout {
    /// The language.
    pub lang: Lang,
    /// The width of the terminal.
    pub columns: usize,
    /// Whether nothing is left out.
    pub is_verbose: bool,
}

impl Layout {
    pub(super) const fn unlimited(lang: Lang) -> Layout {
        Layout { lang, columns: usize::MAX, is_verbose: true }
    }
}

/// A field of a row. When the table is too wide, fields move out of it in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Field {
    Targets,
    Reason,
    SlotsDown,
    ClientDiagnostics,
    LostWrites,
    Downtime,
    ClientDowntime,
    Verdict,
}

impl Field {
    /// All fields from left to right, with the message ids of their headings. A field without a heading shares the
    /// previous field's cell.
    const ALL: [(Field, Option<&str>); 8] = [
        (Field::Verdict, Some("what-if-result")),
        (Field::Reason, None),
        (Field::SlotsDown, Some("what-if-slots-down")),
        (Field::Downtime, Some("what-if-downtime")),
        (Field::ClientDowntime, Some("what-if-client-downtime")),
        (Field::ClientDiagnostics, None),
        (Field::LostWrites, Some("what-if-lost-writes")),
        (Field::Targets, Some("what-if-which")),
    ];

    fn text(self, Layout { lang, is_verbose, .. }: Layout, row: &Row) -> String {
        match self {
            Field::Targets if row.fails && !is_verbose => list(lang, &row.targets, MAX_TARGETS),
            Field::Targets => row.target_list(lang),
            Field::Reason => row.reason.clone(),
            Field::SlotsDown => slots_down(lang, &row.tally),
            Field::ClientDiagnostics => client::diagnostics(lang, &row.tally),
            Field::LostWrites => lost_writes(lang, &row.tally),
            Field::Downtime => row.downtime.clone(),
            Field::ClientDowntime => client::downtime(lang, &row.tally),
            Field::Verdict => row.verdict.clone(),
        }
    }
}

/// The whole tables at any width, and then why each fatal row is fatal.
pub(super) fn with_causes(lang: Lang, tables: &[Table]) -> String {
    let causes: String = causes_text(tables).iter().map(|it| format!("- {it}\n")).collect();
    let tables = to_text(Layout::unlimited(lang), tables, &|_| true);
    if causes.is_empty() {
        tables
    } else {
        format!("{tables}\n{}\n{causes}", word(lang, "what-if-why"))
    }
}

/// The tables under one row of headings, with the rows that are `shown`.
pub(super) fn to_text(layout: Layout, tables: &[Table], shown: &dyn Fn(&Row) -> bool) -> String {
    let is_shown = |row: &&Row| !row.repeats_nodes && shown(row);
    let rows: Vec<&Row> = tables.iter().flat_map(|table| &table.rows).filter(is_shown).collect();
    if rows.is_empty() {
        return String::new();
    }
    let fits =
        |first: &Field| grid(layout, &rows, *first).lines().all(|it| it.width() <= layout.columns);
    let first = Field::ALL.iter().map(|it| it.0).filter(fits).min().unwrap_or(Field::Verdict);
    let grid = grid(layout, &rows, first);
    let mut lines = grid.split_inclusive('\n');
    let head = lines.next().filter(|_| first < Field::Verdict);
    let mut out = format!("\n{}", head.unwrap_or_default());
    for table in tables.iter().filter(|table| table.rows.iter().any(|row| is_shown(&row))) {
        out += &format!("{}\n", table.title);
        for (row, line) in table.rows.iter().filter(is_shown).zip(&mut lines) {
            out += line;
            out += &overflow(layout, row, first);
        }
    }
    out
}

/// The headings and a line for each row, with the fields from `first` on.
fn grid(layout: Layout, rows: &[&Row], first: Field) -> String {
    let label = |row: &&Row| vec![format!("  {}", joined(&[&row.scope, &row.roles], ": "))];
    let mut lines: Vec<_> =
        [vec![String::new()]].into_iter().chain(rows.iter().map(label)).collect();
    let has_client = rows.iter().any(|row| row.tally.has_client());
    for (field, heading) in Field::ALL {
        if field < first || field == Field::ClientDowntime && !has_client {
            continue;
        }
        lines[0].extend(heading.map(|id| word(layout.lang, id)));
        for (cells, row) in lines[1..].iter_mut().zip(rows) {
            let before = cells.pop_if(|_| heading.is_none()).unwrap_or_default();
            cells.push(joined(&[&before, &field.text(layout, row)], ": "));
        }
    }
    aligned(&lines)
}

/// The lines below a row, with the fields before `first` that did not fit. A short table has them only for failing
/// rows.
fn overflow(layout: Layout, row: &Row, first: Field) -> String {
    let part = |(field, heading): (Field, Option<&str>)| {
        let text = Some(field.text(layout, row)).filter(|it| field < first && !it.is_empty())?;
        let heading = heading.filter(|_| field != Field::Targets).map(|id| word(layout.lang, id));
        (layout.is_verbose || row.fails)
            .then(|| joined(&[&heading.unwrap_or_default(), &text], ": "))
    };
    let mut fields = Field::ALL;
    fields.rotate_right(1);
    let parts: Vec<String> = fields.into_iter().filter_map(part).collect();
    let text = wrap(&parts.join("; "), layout.columns.saturating_sub(COMMAND_INDENT.len()));
    text.lines().map(|line| format!("{COMMAND_INDENT}{line}\n")).collect()
}
