//! The tables of a report or a rehearsal: cases with equal results share a row, and the worst come first.

use super::case::{causes, explanation, reason, roles, tally_verdict};
use super::{client, downtime, list, lost_writes, scope, slots_down, target_name};
use crate::say::{Lang, word};
use crate::table_text::aligned;
use crate::what_if::cause::Cause;
use crate::what_if::{Case, Cluster, Tally, Thresholds, Verdict};
use crate::words::order::Arrange;
use std::cmp::Reverse;

/// A row that does not fail names no more targets.
const MAX_TARGETS: usize = 3;

pub(crate) struct Table {
    pub(crate) title: String,
    pub(crate) rows: Vec<Row>,
}

/// One case, or several with the same result.
pub(crate) struct Row {
    /// The index of its worst case, for the `recording` of its analysis.
    pub(crate) index: usize,
    pub(crate) scope: String,
    pub(crate) roles: String,
    pub(crate) targets: Vec<String>,
    pub(crate) tally: Tally,
    /// Whether it stays down, loses data, exceeds a limit or leaves the client stuck.
    pub(crate) fails: bool,
    pub(crate) verdict: String,
    pub(crate) reason: String,
    pub(crate) downtime: String,
    pub(crate) explanation: String,
}

/// A case with its index and its runs.
pub(super) type Entry<'a> = (usize, &'a Case, &'a Tally);

/// What rows are made with.
#[derive(Clone, Copy)]
pub(super) struct RowBuilder<'a> {
    pub(super) lang: Lang,
    pub(super) cluster: &'a Cluster,
    pub(super) thresholds: Thresholds,
}

impl RowBuilder<'_> {
    /// A row for each set of entries that have the same kind of fault, the same causes and the same `key`.
    pub(super) fn rows(
        self,
        entries: &[Entry<'_>],
        key: &dyn Fn(&Entry<'_>) -> String,
    ) -> Vec<Row> {
        let mut groups: Vec<(_, Vec<Entry<'_>>)> = Vec::new();
        for entry @ (_, case, tally) in entries {
            let causes: Vec<_> = causes(tally).iter().map(Cause::name).collect();
            let key = (
                case.fault,
                case.scope,
                causes,
                tally.client_cause(),
                self.thresholds.is_exceeded(tally),
                key(entry),
            );
            match groups.iter_mut().rfind(|(known, _)| *known == key) {
                Some((_, group)) => group.push(*entry),
                None => groups.push((key, vec![*entry])),
            }
        }
        let mut rows: Vec<Row> = groups.iter().map(|(_, group)| self.of_group(group)).collect();
        rows.arrange_by(|row| Reverse(row.severity()));
        rows
    }

    fn of_group(self, group: &[Entry<'_>]) -> Row {
        let (mut sum, mut worst, mut targets) = (Tally::default(), group[0], Vec::new());
        for entry @ (_, case, tally) in group {
            worst = if sum.merge(tally) { *entry } else { worst };
            if !targets.contains(&case.target) {
                targets.push(target_name(self.lang, case));
            }
        }
        let (index, case, _) = worst;
        Row {
            index,
            scope: scope(self.lang, case.scope),
            roles: roles(self.lang, self.cluster, case),
            targets,
            explanation: explanation(self.lang, self.cluster, case, &sum),
            ..self.of_tally(sum)
        }
    }

    /// A row without a case.
    pub(super) fn of_tally(self, tally: Tally) -> Row {
        let RowBuilder { lang, cluster, thresholds } = self;
        let is_over = !tally.is_fatal() && thresholds.is_exceeded(&tally);
        let limit = if is_over { word(lang, "what-if-over-limit") } else { String::new() };
        Row {
            index: 0,
            scope: String::new(),
            roles: String::new(),
            targets: Vec::new(),
            fails: tally.is_fatal() || is_over || tally.has_unrecovered_client(),
            verdict: tally_verdict(lang, &tally),
            reason: joined(&[&reason(lang, cluster, &tally), &limit], ", "),
            downtime: downtime(lang, &tally),
            explanation: String::new(),
            tally,
        }
    }
}

impl Row {
    pub(super) fn severity(&self) -> [bool; 5] {
        let tally = &self.tally;
        let has_downtime = tally.count(Verdict::StaysUp) < tally.runs();
        [tally.can_lose_data(), tally.can_stay_down(), self.fails, has_downtime, 0 < tally.runs()]
    }

    /// Its targets; all of them if it fails.
    pub(crate) fn target_list(&self, lang: Lang) -> String {
        list(lang, &self.targets, if self.fails { usize::MAX } else { MAX_TARGETS })
    }
}

/// The parts that are not empty.
pub(super) fn joined(parts: &[&str], separator: &str) -> String {
    parts.iter().copied().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(separator)
}

/// The tables under one row of headings, and then why each fatal row is fatal.
pub(super) fn to_text(lang: Lang, tables: &[Table]) -> String {
    let rows = || tables.iter().flat_map(|table| &table.rows);
    let has_client = rows().any(|row| row.tally.has_client());
    let mut columns = vec!["what-if-result", "what-if-slots-down", "what-if-downtime"];
    columns.extend(has_client.then_some("what-if-client-downtime"));
    columns.extend(["what-if-lost-writes", "what-if-which"]);
    let cells = |row: &Row| {
        let mut cells = vec![
            format!("  {}", joined(&[&row.scope, &row.roles], ": ")),
            joined(&[&row.verdict, &row.reason], ": "),
            slots_down(lang, &row.tally),
            row.downtime.clone(),
        ];
        cells.extend(has_client.then(|| client::cell(lang, &row.tally)));
        cells.extend([lost_writes(lang, &row.tally), row.target_list(lang)]);
        cells
    };
    let head = [String::new()].into_iter().chain(columns.iter().map(|id| word(lang, id))).collect();
    let all = aligned(&[head].into_iter().chain(rows().map(cells)).collect::<Vec<_>>());
    let mut lines = all.split_inclusive('\n');
    let mut out = format!("\n{}", lines.next().unwrap_or_default());
    for table in tables {
        out += &format!("{}\n", table.title);
        out.extend(lines.by_ref().take(table.rows.len()));
    }
    let mut explained = Vec::new();
    for row in rows().filter(|row| row.tally.is_fatal()) {
        let names: Vec<_> = causes(&row.tally).iter().map(Cause::name).collect();
        if explained.is_empty() {
            out += &format!("\n{}\n", word(lang, "what-if-why"));
        }
        if !explained.contains(&names) {
            out += &format!("- {}\n", row.explanation);
            explained.push(names);
        }
    }
    out
}
