//! A report as text, JSON and CSV.

use super::case::{CaseJson, RUN_VERDICTS, case_json, causes, group, reason, roles, verdict};
use super::{
    AssumptionsJson, assumptions_json, assumptions_text, downtime, fix, json, lost_writes,
    optional, scope,
};
use crate::say::{Lang, text, word};
use crate::table_text::{aligned, csv_of};
use crate::what_if::cause::Cause;
use crate::what_if::{Case, Report, Scope, Tally};
use serde::Serialize;
use std::ops::Range;

pub(crate) fn headline(lang: Lang, report: &Report) -> String {
    let count = report.tallies.iter().filter(|tally| tally.can_stay_down()).count();
    let id = if count == 0 { "what-if-all-survive" } else { "what-if-some-stay-down" };
    text(lang, id, &[("count", count.into()), ("total", report.cases.len().into())])
}

pub(crate) fn intro(lang: Lang, report: &Report) -> String {
    let (runs, absent) = (report.seeds.end - report.seeds.start, &report.cluster.absent);
    let method = text(lang, "what-if-report-intro", &[("runs", runs.into())]);
    if absent.is_empty() {
        return method;
    }
    let args = [("nodes", absent.join(", ").into()), ("count", absent.len().into())];
    format!("{} {method}", text(lang, "what-if-absent", &args))
}

#[derive(Serialize)]
struct ReportJson<'a> {
    cases: Vec<CaseJson<'a>>,
    fix: Option<fix::FixJson<'a>>,
    seeds: &'a Range<u64>,
    assumptions: AssumptionsJson<'a>,
}

impl Report {
    /// The results as plain text, with tables of the cases that have been run.
    pub fn to_text(&self, lang: Lang) -> String {
        let mut out = format!("{}\n{}\n", headline(lang, self), intro(lang, self));
        let all: Vec<(&Case, &Tally)> =
            self.cases().filter(|(_, tally)| 0 < tally.runs()).collect();
        for cases in all.chunk_by(|(a, _), (b, _)| {
            (a.fault, a.scope == Scope::Pair) == (b.fault, b.scope == Scope::Pair)
        }) {
            let columns = ["what-if-result", "what-if-downtime", "what-if-lost-writes"]
                .map(|id| word(lang, id));
            let mut lines = vec![
                [group(lang, cases[0].0), String::new()]
                    .into_iter()
                    .chain(columns)
                    .collect::<Vec<_>>(),
            ];
            lines.extend(cases.iter().map(|(case, tally)| {
                let result =
                    [verdict(lang, tally.verdict()), reason(lang, &self.cluster, tally)].join(": ");
                vec![
                    format!("{} {}", scope(lang, case.scope), case.target),
                    roles(lang, &self.cluster, case),
                    result.trim_end_matches(": ").to_owned(),
                    downtime(lang, tally),
                    lost_writes(lang, tally),
                ]
            }));
            out += &format!("\n{}", aligned(&lines));
        }
        out + &fix::to_text(lang, self) + &assumptions_text(lang, &self.cluster)
    }

    /// The results as one line of JSON, described in the repository's `docs/WHAT-IF.md`.
    pub fn to_json(&self) -> String {
        let cases =
            self.cases().map(|(case, tally)| case_json(&self.cluster, case, tally)).collect();
        json(&ReportJson {
            cases,
            fix: fix::to_json(self),
            seeds: &self.seeds,
            assumptions: assumptions_json(&self.cluster),
        })
    }

    /// The results as CSV, with a header and a row for each case.
    pub fn to_csv(&self) -> String {
        let head = "fault scope target verdict cause runs_up runs_failed_over runs_down \
                    downtime_min_ms downtime_median_ms downtime_max_ms lost_writes_min lost_writes_max";
        let line = |(case, tally): (&Case, &Tally)| {
            let cause = causes(tally).first().map_or("", Cause::name);
            let names =
                [case.fault.name(), case.scope.name(), &case.target, tally.verdict().name(), cause]
                    .map(str::to_owned);
            let downtime = [0, 1, 2].map(|nth| optional(tally.downtime().map(|all| all[nth].0)));
            let (min, max) = tally.lost_writes().unzip();
            let counts = RUN_VERDICTS.map(|verdict| tally.count(verdict).to_string());
            names
                .into_iter()
                .chain(counts)
                .chain(downtime)
                .chain([optional(min), optional(max)])
                .collect()
        };
        let lines = self.cases().filter(|(_, tally)| 0 < tally.runs()).map(line);
        csv_of(
            &[head.split(' ').map(str::to_owned).collect()]
                .into_iter()
                .chain(lines)
                .collect::<Vec<_>>(),
        )
    }
}
