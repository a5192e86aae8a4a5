//! Formats a report or a rehearsal for a terminal: the verdict, its cause and the next step, and then as much detail as
//! fits.

use super::columns::{self, Layout};
use super::headline::Headline;
use super::table::{self, Row, Table};
use super::wrap::wrap;
use super::{assumptions_text, fix, rehearsal, report, settings};
use crate::analysis::size::{MAX_AUTOMATIC, is_large_cluster};
use crate::analysis::{Analysis, Cluster, FixState, Rehearsal, Report, Tally, Verdict};
use slotlab_common::i18n::{Lang, text, word};

/// The maximum number of rows in a short table.
const MAX_ROWS: usize = 12;
/// The maximum number of causes that a short report explains.
const MAX_CAUSES: usize = 2;
/// The lines that a short report leaves for its fix.
const FIX_LINES: usize = 10;

/// The stage that a running report is in.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Stage {
    /// The runs that decide the verdict.
    Cases,
    /// The search for client options.
    ClientOptions,
    /// The plan of a fix.
    Plan,
    /// The rehearsal of its script.
    Rehearsal,
    /// The cases on the changed cluster.
    Verification,
    /// The report is finished.
    Done,
}

impl Stage {
    /// The current stage of a report.
    pub fn of(report: &Report) -> Stage {
        match report.fix.found() {
            _ if report.is_done() => Stage::Done,
            _ if !report.has_all_runs() => Stage::Cases,
            _ if report.advice.as_ref().is_some_and(|it| !it.is_done()) => Stage::ClientOptions,
            None => Stage::Plan,
            Some(fix) if fix.rehearsal.is_done() => Stage::Verification,
            Some(_) => Stage::Rehearsal,
        }
    }

    /// The message to show when this stage begins. Only the stages of the search for a fix have one.
    pub fn label(self, lang: Lang) -> Option<String> {
        let id = match self {
            Stage::Cases | Stage::Done => return None,
            Stage::ClientOptions => "what-if-stage",
            Stage::Plan => "what-if-stage.plan",
            Stage::Rehearsal => "what-if-stage.rehearsal",
            Stage::Verification => "what-if-stage.verification",
        };
        Some(word(lang, id))
    }
}

/// The parts of the terminal output for a report or a rehearsal.
struct Answer<'a> {
    cluster: &'a Cluster,
    headline: Headline,
    next_step: Option<String>,
    has_failed: bool,
    tables: Vec<Table>,
    assumptions: Vec<String>,
    /// The most lines of a text that is not verbose.
    max_lines: Option<usize>,
}

impl Layout {
    /// Formats a report that has its verdict, without the fix. Unless the layout is verbose, it leaves room for the fix
    /// within `max_lines`.
    pub fn report(self, report: &Report, max_lines: usize) -> String {
        let advice = report::advice(self.lang, report).filter(|_| report.is_done());
        self.answer(&Answer {
            cluster: &report.cluster,
            headline: report::headline_with(self.lang, report, advice),
            next_step: next_step(report)
                .map(|id| text(self.lang, id, &[("max", MAX_AUTOMATIC.into())])),
            has_failed: !report.passes(),
            tables: report::tables(self.lang, report, !report.selection.is_exhaustive),
            assumptions: vec![report::intro(self.lang, report)],
            max_lines: Some(max_lines.saturating_sub(if report.is_done() { 0 } else { FIX_LINES })),
        })
    }

    /// Formats a rehearsal. If it passes, the text has at most `max_lines` lines.
    pub fn rehearsal(self, analysis: &Rehearsal, max_lines: usize) -> String {
        self.answer(&Answer {
            cluster: &analysis.cluster,
            headline: rehearsal::headline(self.lang, analysis),
            next_step: None,
            has_failed: !analysis.passes(),
            tables: rehearsal::tables(self.lang, analysis),
            assumptions: vec![
                rehearsal::intro(self.lang, analysis),
                rehearsal::assumptions(self.lang),
            ],
            max_lines: analysis.passes().then_some(max_lines),
        })
    }

    /// Formats the client options and the fix that were found after the verdict. All text but the script is wrapped.
    pub fn fix(self, report: &Report, is_saved: bool, max_lines: usize) -> String {
        let advice = report::advice(self.lang, report).map(|it| format!("\n{it}\n"));
        let advice = wrap(&advice.unwrap_or_default(), self.columns);
        let room = max_lines.saturating_sub(advice.lines().count());
        advice + &fix::to_text(self, report, is_saved, room)
    }

    fn answer(self, answer: &Answer<'_>) -> String {
        let (lang, Answer { cluster, headline, tables, .. }) = (self.lang, answer);
        let mut top_lines = vec![headline.title.clone()];
        if answer.has_failed {
            let max =
                if self.is_verbose || answer.max_lines.is_none() { usize::MAX } else { MAX_CAUSES };
            top_lines.extend(table::causes_text(tables).into_iter().take(max));
        }
        top_lines.extend(answer.next_step.clone());
        let compose = |details: &[String], table: &str, end: &str| {
            let details: String = details.iter().map(|it| format!("- {it}\n")).collect();
            wrap(&format!("{}\n{details}{table}{end}", top_lines.join("\n")), self.columns)
        };
        if self.is_verbose {
            let end = assumptions_text(lang, cluster, &answer.assumptions);
            return compose(&headline.details, &columns::to_text(self, tables, &|_| true), &end);
        }
        let details = [&headline.details[..], &[settings(lang, cluster)]].concat();
        let end = |omitted: usize| text(lang, "what-if-more", &[("count", omitted.into())]);
        let with_table = self.short_tables(tables).map(|it| compose(&details, &it, &end(0)));
        let without_table = (0..=details.len())
            .map(|omitted| compose(&details[..details.len() - omitted], "", &end(omitted)));
        let mut candidates = with_table.chain(without_table);
        candidates
            .find(|it| answer.max_lines.is_none_or(|max| it.lines().count() <= max))
            .unwrap_or_else(|| compose(&[], "", &end(details.len())))
    }

    /// Progressively shorter versions of the tables: all rows, the rows with downtime, the failing rows and the first
    /// of each table, and only the failing rows.
    fn short_tables(self, tables: &[Table]) -> impl Iterator<Item = String> {
        let rank = |position: usize, row: &Row| match row.tally.verdict() {
            _ if row.fails => 0,
            _ if position == 0 => 1,
            Verdict::StaysUp => 3,
            _ => 2,
        };
        let rows = tables
            .iter()
            .flat_map(|it| it.rows.iter().filter(|row| !row.repeats_nodes).enumerate());
        let ranked: Vec<_> = rows.map(|(position, row)| (rank(position, row), row.index)).collect();
        (0..=3).rev().filter_map(move |max| {
            let mut shown: Vec<usize> =
                ranked.iter().filter(|it| it.0 <= max).map(|it| it.1).collect();
            let omitted = shown.len().saturating_sub(MAX_ROWS);
            shown.truncate(MAX_ROWS);
            let table = columns::to_text(self, tables, &|row| shown.contains(&row.index));
            match (omitted, max) {
                (0, _) => Some(table),
                (_, 0) => Some(
                    table
                        + &text(self.lang, "what-if-more.rows", &[("count", omitted.into())])
                        + "\n",
                ),
                _ => None,
            }
        })
    }
}

/// The message id of the suggested next step. It gives no advice on the cluster itself, since no fix has been tried
/// yet.
fn next_step(report: &Report) -> Option<&'static str> {
    let has_fix = report.has_fatal_case() || report.tallies.iter().any(Tally::has_stuck_client);
    match report.fix {
        _ if report.passes() => None,
        _ if !report.is_done() => Some("what-if-next"),
        FixState::Off if has_fix && is_large_cluster(&report.cluster) => Some("what-if-next.large"),
        FixState::Off if has_fix => Some("what-if-next.no-fix"),
        _ => Some("what-if-next.compare"),
    }
}
