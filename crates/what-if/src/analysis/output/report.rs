//! Formats a resilience report as sentences, tables, JSON and CSV.

use super::case::{CSV_HEAD, CaseJson, case_json, csv_cells, group, roles};
use super::columns::{self, Layout};
use super::headline::{Headline, cost, exceeded, guesses, recovered_cost, with_caveats};
use super::table::{Entry, Row, RowBuilder, Table};
use super::{AssumptionsJson, assumptions_json, assumptions_text, client, fix, json, slots_down};
use crate::analysis::application::RECOVERY_LIMIT;
use crate::analysis::{Fault, Report, Scope, Tally};
use crate::table_text::csv_of;
use serde::Serialize;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::order::Arrange;
use std::cmp::Reverse;
use std::ops::Range;

/// The maximum number of already stopped nodes that the headline names.
const MAX_ABSENT: usize = 6;

fn title(lang: Lang, report: &Report) -> String {
    let count = |predicate: &dyn Fn(&Tally) -> bool| {
        report.tallies.iter().filter(|it| predicate(it)).count()
    };
    let (down, data) = (count(&Tally::can_stay_down), count(&Tally::can_lose_data));
    let over = count(&|tally| report.thresholds.is_exceeded(tally));
    let slow = count(&Tally::has_slow_cluster);
    let stuck = count(&Tally::has_stuck_client) - slow;
    let is_client_over = 0 < count(&|it| report.thresholds.exceeds_client_downtime(it));
    let lossy = count(&|tally| tally.lost_writes().is_none_or(|(_, max)| 0 < max));
    let id = match (down, data, over) {
        _ if !report.has_all_runs() || report.seeds.is_empty() => "what-if-incomplete",
        (0, 0, _) if 0 < stuck => "what-if-client-stays-down",
        (0, 0, _) if 0 < slow => "what-if-cluster-slow",
        (0, 0, _) if is_client_over => "what-if-client-over-limit",
        (0, 0, 0) => "what-if-tried-recover",
        (0, 0, _) => "what-if-some-over-limit",
        (0, ..) => "what-if-some-lose-data",
        (_, 0, _) => "what-if-some-stay-down",
        _ => "what-if-some-down-and-lose-data",
    };
    let counts = [
        ("count", down),
        ("data", data),
        ("over", over),
        ("lossy", lossy),
        ("stuck", stuck),
        ("slow", slow),
        ("total", report.cases.len()),
    ];
    let mut args = Vec::from(counts.map(|(name, count)| (name, count.into())));
    args.push(("client", client::title(&report.cluster).into()));
    args.push(("time", super::exact_seconds(lang, RECOVERY_LIMIT).into()));
    let mut title = text(lang, id, &args);
    if 0 < stuck && 0 < down + data && report.has_all_runs() {
        title = format!("{title}. {}", text(lang, "what-if-client-stays-down.also", &args));
    }
    if report.passes() {
        title = client::with_slow_client(lang, &report.cluster, title, report.tallies.iter());
    }
    with_caveats(lang, &report.cluster, title)
}

/// The verdict and the sentences that qualify it.
pub fn headline(lang: Lang, report: &Report) -> Headline {
    headline_with(lang, report, advice(lang, report))
}

/// The client options that help, if any are looked for.
pub(super) fn advice(lang: Lang, report: &Report) -> Option<String> {
    report.advice.as_ref().map(|it| client::advice(lang, &report.cluster, it))
}

/// The sentence that lists the kinds of failure that a passing report has tried.
fn tried(lang: Lang, report: &Report) -> String {
    let mut kinds = Vec::new();
    for case in &report.cases {
        let name = if case.scope == Scope::Pair { case.scope.name() } else { case.fault.name() };
        if !kinds.contains(&name) {
            kinds.push(name);
        }
    }
    let kinds: Vec<_> =
        kinds.iter().map(|it| word(lang, &["what-if-tried", it].join("."))).collect();
    let runs = report.seeds.end - report.seeds.start;
    text(lang, "what-if-tried", &[("faults", kinds.join(", ").into()), ("runs", runs.into())])
}

pub(super) fn headline_with(lang: Lang, report: &Report, advice: Option<String>) -> Headline {
    let (cluster, runs) = (&*report.cluster, Tally::sum(&report.tallies));
    let mut details = exceeded(lang, report.thresholds, &runs);
    details.extend(report.passes().then(|| tried(lang, report)));
    details.extend(client::summary(lang, cluster, &Vec::from_iter(&report.tallies)));
    details.extend(advice);
    let cost = cost(lang, cluster, &runs).filter(|_| !runs.is_fatal());
    details.extend(cost.map(|it| recovered_cost(lang, cluster, it)));
    if !cluster.absent.is_empty() {
        let args = [
            ("nodes", super::list(lang, &cluster.absent, MAX_ABSENT).into()),
            ("count", cluster.absent.len().into()),
        ];
        details.push(text(lang, "what-if-absent", &args));
    }
    details.extend(guesses(lang, cluster));
    if cluster.is_pasted() && report.cases.iter().all(|case| case.fault != Fault::Crash) {
        details.push(word(lang, "what-if-guess-crash"));
    }
    Headline { title: title(lang, report), details }
}

/// The sentences that describe which runs were made.
pub fn intro(lang: Lang, report: &Report) -> String {
    let args = [
        ("runs", report.seeds.end.saturating_sub(report.seeds.start).into()),
        ("count", report.classes.len().into()),
        ("total", report.cases.len().into()),
        ("rate", report.cluster.write_rate.into()),
    ];
    let ids = [
        (true, "what-if-report-intro"),
        (report.classes.len() < report.cases.len(), "what-if-shared-runs"),
        (report.has_all_runs(), "what-if-preconditions"),
    ];
    ids.iter().filter(|it| it.0).map(|(_, id)| text(lang, id, &args)).collect::<Vec<_>>().join(" ")
}

/// A table for each fault. With `is_grouped`, cases with the same roles and result share a row.
pub fn tables(lang: Lang, report: &Report, is_grouped: bool) -> Vec<Table> {
    let builder = RowBuilder { lang, cluster: &report.cluster, thresholds: report.thresholds };
    let key = |(index, case, tally): &Entry<'_>| {
        if !is_grouped {
            return index.to_string();
        }
        let slots = if tally.is_fatal() { slots_down(lang, tally) } else { String::new() };
        [roles(lang, &report.cluster, case), tally.verdict().name().into(), slots].concat()
    };
    let entries: Vec<Entry<'_>> =
        report.cases().enumerate().map(|(index, (case, tally))| (index, case, tally)).collect();
    let kind = |(_, case, _): &Entry<'_>| (case.fault, case.scope == Scope::Pair);
    let table = |same_fault: &[Entry<'_>]| Table {
        title: group(lang, same_fault[0].1),
        rows: builder.rows(same_fault, &key),
    };
    let mut tables: Vec<Table> = entries.chunk_by(|a, b| kind(a) == kind(b)).map(table).collect();
    tables.iter_mut().flat_map(|it| &mut it.rows).for_each(|row| row.repeats_nodes &= is_grouped);
    tables.arrange_by(|table| Reverse(table.rows.first().map(Row::severity)));
    tables
}

#[derive(Serialize)]
struct ReportJson<'a> {
    passed: bool,
    headline: String,
    notes: Vec<String>,
    cases: Vec<CaseJson<'a>>,
    fix: Option<fix::FixJson<'a>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    client_fix: Option<client::AdviceJson>,
    seeds: &'a Range<u64>,
    assumptions: AssumptionsJson<'a>,
}

impl Report {
    /// The verdict and the sentences that qualify it, one on each line.
    pub fn headline(&self, lang: Lang) -> String {
        headline(lang, self).to_text()
    }

    /// The results as plain text. Cases with equal results share a row, and the worst come first.
    pub fn to_text(&self, lang: Lang) -> String {
        self.headline(lang)
            + &columns::with_causes(lang, &tables(lang, self, !self.selection.is_exhaustive))
            + &fix::to_text(Layout::unlimited(lang), self, false, usize::MAX)
            + &assumptions_text(lang, &self.cluster, &[intro(lang, self)])
    }

    /// The results as one line of JSON, described in the repository's `docs/reference/what-if.md`.
    pub fn to_json(&self) -> String {
        let mut cases: Vec<_> =
            self.cases().map(|(case, tally)| case_json(&self.cluster, case, tally)).collect();
        for class in &self.classes {
            for (index, _) in &class.cases[1..] {
                cases[*index].shares_runs_with = Some(self.cases[class.first()].id());
            }
        }
        let Headline { title, details } = headline(Lang::En, self);
        json(&ReportJson {
            passed: self.passes(),
            headline: title,
            notes: details,
            cases,
            fix: fix::to_json(self),
            client_fix: self.advice.as_deref().and_then(client::advice_json),
            seeds: &self.seeds,
            assumptions: assumptions_json(&self.cluster),
        })
    }

    /// The results as CSV, with a header and a row for each case.
    pub fn to_csv(&self) -> String {
        let mut lines = vec![
            CSV_HEAD.split(' ').chain(client::csv_head(&self.cluster)).map(String::from).collect(),
        ];
        let cases_with_runs = self.cases().filter(|(_, tally)| 0 < tally.runs());
        lines.extend(cases_with_runs.map(|(case, tally)| csv_cells(Some(case), tally)));
        csv_of(&lines)
    }
}
