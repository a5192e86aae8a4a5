//! Formats the rehearsal of a script as sentences, tables, JSON and CSV.

mod notes;

use super::case::{self, CSV_HEAD, CaseJson, TallyJson, case_json, csv_cells, tally_json};
use super::headline::{Headline, cost, exceeded, guesses, recovered_cost, with_caveats};
use super::table::{Entry, Row, RowBuilder, Table, joined};
use super::{
    AssumptionsJson, assumptions_json, assumptions_text, case_title, client, exact_seconds, json,
    optional, seconds,
};
use crate::analysis::cause::Cause;
use crate::analysis::rehearsal::changes::Line;
use crate::analysis::rehearsal::replacement::containers;
use crate::analysis::rehearsal::run::{MAX_WAIT, Moment};
use crate::analysis::{Analysis, Fault, Rehearsal, Tally, Verdict};
use crate::table_text::csv_of;
use notes::{conclusion, numbers, observations, with_lines};
use serde::Serialize;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::timeline::Recording;
use std::cmp::Reverse;
use std::ops::Range;

/// The maximum number of characters that are quoted from a script line.
const MAX_QUOTED: usize = 100;

const fn line_of(moment: Moment) -> Option<Line> {
    if let Moment::At(line) = moment { Some(line) } else { None }
}

const fn moment_name(moment: Moment) -> &'static str {
    match moment {
        Moment::Before => "before",
        Moment::At(_) => "during",
        Moment::After => "after",
    }
}

/// The script lines during which some single failure is fatal, although it is not fatal without the script.
pub(super) fn exposed_lines(rehearsal: &Rehearsal) -> Vec<u32> {
    let exposed = rehearsal.runs.iter().filter(|(_, runs)| runs.is_exposed);
    numbers(exposed.filter_map(|((moment, _), _)| line_of(*moment)))
}

/// The number of failure cases that are fatal at this moment of the script.
fn fatal_at(rehearsal: &Rehearsal, moment: Moment) -> usize {
    rehearsal.runs.iter().filter(|(key, runs)| key.0 == moment && runs.tally.is_fatal()).count()
}

fn title(lang: Lang, rehearsal: &Rehearsal) -> String {
    let (undisturbed, exposed) = (&rehearsal.undisturbed, exposed_lines(rehearsal));
    let loses_data =
        rehearsal.runs.values().any(|runs| runs.is_exposed && runs.tally.can_lose_data());
    let first_run = rehearsal.first_run.as_ref();
    let findings = [
        (!rehearsal.is_done() || rehearsal.error().is_some(), "what-if-incomplete"),
        (undisturbed.can_lose_data(), "what-if-script-loses-data"),
        (undisturbed.can_stay_down(), "what-if-script-stays-down"),
        (rehearsal.exit_error.is_some(), "what-if-script-fails"),
        (first_run.is_some_and(|it| it.startup_error.is_some()), "what-if-script-breaks-start"),
        (first_run.is_some_and(|it| it.broken_replica.is_some()), "what-if-script-breaks-sync"),
        (first_run.is_some_and(|it| it.has_split_passwords), "what-if-script-splits-passwords"),
        (first_run.is_some_and(|it| it.restarts.first_failure.is_some()), "what-if-restart"),
        (rehearsal.fails_undisturbed(), "what-if-script-loses-writes"),
        (undisturbed.has_stuck_client(), "what-if-script-client-stuck"),
        (!exposed.is_empty() && loses_data, "what-if-script-exposes-data"),
        (!exposed.is_empty(), "what-if-script-exposes"),
        (rehearsal.runs.values().any(|runs| runs.is_exposed), "what-if-script-weak-after"),
        (0 < fatal_at(rehearsal, Moment::After), "what-if-script-weak-after.as-before"),
        (rehearsal.has_stuck_client(), "what-if-script-client-stuck.after-failure"),
        (first_run.is_some_and(|it| it.data_line.is_some()), "what-if-script-needs-keys"),
        (!rehearsal.passes(), "what-if-script-over-limit"),
        (first_run.is_some_and(|it| it.steps == 0), "what-if-script-no-change"),
        (first_run.is_some_and(|it| !it.warnings.is_empty()), "what-if-script-ignores-errors"),
        (!rehearsal.has_failures, "what-if-script-passes-undisturbed"),
    ];
    let id = findings
        .into_iter()
        .find(|(holds, _)| *holds)
        .map_or("what-if-script-passes", |(_, id)| id);
    let mut title = with_lines(lang, id, &exposed);
    if let Some([.., longest]) =
        undisturbed.downtime().filter(|it| 0 < it[2].0 && !rehearsal.fails_undisturbed())
    {
        title = text(
            lang,
            "what-if-script-downtime",
            &[("time", seconds(lang, longest).into()), ("title", title.into())],
        );
    }
    if rehearsal.passes() {
        title = client::with_slow_client(lang, &rehearsal.cluster, title, rehearsal.tallies());
    }
    with_caveats(lang, &rehearsal.cluster, title)
}

/// The verdict and the sentences that qualify it.
pub fn headline(lang: Lang, rehearsal: &Rehearsal) -> Headline {
    let (cluster, secrets, undisturbed) =
        (&*rehearsal.cluster, rehearsal.secrets(), &rehearsal.undisturbed);
    let mut details = Vec::from_iter(
        rehearsal
            .exit_error
            .as_ref()
            .map(|(_, it)| secrets.mask(&it.message(lang)) + &containers(lang, cluster)),
    );
    details.extend(rehearsal.script.had_crlf.then(|| word(lang, "what-if-script-crlf")));
    details.extend(
        rehearsal.first_run.iter().flat_map(|first_run| observations(lang, first_run, &secrets)),
    );
    details.extend(advice(lang, rehearsal));
    details.extend(conclusion(lang, rehearsal));
    let script_cost = cost(lang, cluster, undisturbed).filter(|_| rehearsal.passes());
    details.extend(
        script_cost.map(|it| text(lang, "what-if-cost-undisturbed", &[("cost", it.into())])),
    );
    let during = rehearsal
        .runs
        .iter()
        .filter(|(key, runs)| key.0 != Moment::Before && !runs.tally.is_fatal());
    let recovered = Tally::sum(during.map(|(_, runs)| &runs.tally));
    details.extend(
        cost(lang, cluster, &recovered)
            .filter(|_| rehearsal.passes())
            .map(|it| recovered_cost(lang, cluster, it)),
    );
    details.extend(exceeded(lang, rehearsal.thresholds, &Tally::sum([undisturbed, &recovered])));
    let [before, after] = [Moment::Before, Moment::After].map(|moment| fatal_at(rehearsal, moment));
    if 0 < before + after {
        details.push(text(
            lang,
            "what-if-script-before-after",
            &[("before", before.into()), ("after", after.into())],
        ));
    }
    details.extend(client::summary(lang, cluster, &rehearsal.tallies().collect::<Vec<_>>()));
    details.extend(guesses(lang, cluster));
    Headline { title: title(lang, rehearsal), details }
}

/// Advice for the usual reasons why a script leaves the cluster exposed: too few replicas, or no majority.
fn advice(lang: Lang, rehearsal: &Rehearsal) -> Vec<String> {
    let (cluster, exposed) =
        (&rehearsal.cluster, rehearsal.runs.values().filter(|runs| runs.is_exposed));
    let causes: Vec<&Cause> = exposed.flat_map(|runs| case::causes(&runs.tally)).collect();
    let lacks_replica =
        causes.iter().any(|it| matches!(it, Cause::NoReplica(_) | Cause::StaleReplica(_)))
            && cluster.masters().any(|master| cluster.replicas(master.ix).count() == 1);
    let lacks_majority = causes.iter().any(|it| matches!(it, Cause::NoMajority { .. }));
    let ids = [
        (lacks_replica, "what-if-script-advice-replica"),
        (lacks_majority, "what-if-script-advice-majority"),
    ];
    ids.iter().filter(|it| it.0).map(|(_, id)| word(lang, id)).collect()
}

/// The sentences that describe which runs were made.
pub fn intro(lang: Lang, rehearsal: &Rehearsal) -> String {
    let Some(first_run) = &rehearsal.first_run else { return String::new() };
    let args = [
        ("runs", (rehearsal.seeds.end - rehearsal.seeds.start).into()),
        ("time", seconds(lang, first_run.duration).into()),
        ("period", rehearsal.seed_interval.into()),
        ("steps", first_run.steps.into()),
        ("cases", rehearsal.cases.len().into()),
        ("count", rehearsal.shared_cases.into()),
        ("rate", rehearsal.cluster.write_rate.into()),
    ];
    let ids = [
        (true, "what-if-script-intro"),
        (rehearsal.has_failures && !rehearsal.passes(), "what-if-script-failures"),
        (!rehearsal.has_failures && !rehearsal.passes(), "what-if-script-no-failures"),
        (1 < rehearsal.seed_interval, "what-if-script-period"),
        (0 < rehearsal.shared_cases, "what-if-script-shared"),
        (true, "what-if-preconditions"),
    ];
    ids.iter().filter(|it| it.0).map(|(_, id)| text(lang, id, &args)).collect::<Vec<_>>().join(" ")
}

/// The assumptions of a rehearsal, in addition to those of every result.
pub fn assumptions(lang: Lang) -> String {
    text(lang, "what-if-assume-script", &[("time", exact_seconds(lang, MAX_WAIT).into())])
}

fn moment_title(lang: Lang, rehearsal: &Rehearsal, moment: Moment) -> String {
    let line = match moment {
        Moment::Before => return word(lang, "what-if-moment-before"),
        Moment::After => return word(lang, "what-if-moment-after"),
        Moment::At(line) => line,
    };
    let quoted = rehearsal.secrets().mask(rehearsal.script.line(line.number).trim());
    let args = [
        ("line", u64::from(line.number).into()),
        ("caller", u64::from(line.caller.unwrap_or(0)).into()),
        ("text", quoted.chars().take(MAX_QUOTED).collect::<String>().into()),
    ];
    text(
        lang,
        if line.caller.is_some() { "what-if-moment-function" } else { "what-if-moment-line" },
        &args,
    )
}

/// Rewrites a row to show its worst run, since a line may run many times. Roles are left out because they change during
/// a script.
fn worst_of(lang: Lang, rehearsal: &Rehearsal, mut row: Row) -> Row {
    let Some((_, worst)) = row.tally.worst() else { return row };
    let (cluster, verdict) = (rehearsal.cluster_with_names(), Verdict::of(worst));
    let args = [("count", row.tally.count(verdict).into()), ("runs", row.tally.runs().into())];
    let share = if row.tally.verdict() == Verdict::Mixed {
        text(lang, "what-if-in-runs", &args)
    } else {
        String::new()
    };
    row.verdict = case::run_verdict(lang, worst);
    row.reason = match worst.causes.first() {
        Some(cause) => joined(&[&case::cause_label(lang, cluster, cause), &share], " "),
        None if row.fails && !row.tally.has_stuck_client() => word(lang, "what-if-over-limit"),
        None => String::new(),
    };
    row.explanation =
        [case::cause_sentences(lang, cluster, worst, false), client::explanation(lang, &row.tally)]
            .concat()
            .join(" ");
    if verdict == Verdict::StaysDown {
        row.downtime = word(lang, "what-if-until-repaired");
    }
    let case = rehearsal.key(row.index).map(|(_, case)| &rehearsal.cases[case]);
    let id =
        case.map(|it| if it.fault == Fault::Crash { "what-if-crashes" } else { "what-if-is-lost" });
    row.roles = id.map(|id| word(lang, id)).unwrap_or_default();
    row
}

/// The tables: the undisturbed runs, the findings at each line, the failures that are fatal without the script, and
/// those from which the cluster recovers.
pub fn tables(lang: Lang, rehearsal: &Rehearsal) -> Vec<Table> {
    let builder = RowBuilder {
        lang,
        cluster: rehearsal.cluster_with_names(),
        thresholds: rehearsal.thresholds,
    };
    let table = |title: String, entries: &[Entry<'_>]| {
        let rows = builder.rows(entries, &|_| String::new()).into_iter();
        Table { title, rows: rows.map(|row| worst_of(lang, rehearsal, row)).collect() }
    };
    let (mut findings, mut before, mut rest) = (Vec::new(), Vec::new(), Vec::new());
    for (index, (&(moment, case), runs)) in (1..).zip(&rehearsal.runs) {
        let entry = (index, &rehearsal.cases[case], &runs.tally);
        match (moment, runs.tally.is_fatal()) {
            _ if rehearsal.is_finding(moment, runs) => findings.push((moment, entry)),
            (Moment::Before, true) => before.push(entry),
            (Moment::Before, false) if runs.tally.has_stuck_client() => before.push(entry),
            (Moment::At(_) | Moment::After, false) => rest.push(entry),
            _ => {}
        }
    }
    let of_moment = |moment_entries: &[(Moment, Entry<'_>)]| {
        table(
            moment_title(lang, rehearsal, moment_entries[0].0),
            &moment_entries.iter().map(|it| it.1).collect::<Vec<_>>(),
        )
    };
    let mut tables: Vec<Table> = findings.chunk_by(|a, b| a.0 == b.0).map(of_moment).collect();
    tables.arrange_by(|table| Reverse(table.rows.first().map(Row::severity)));
    tables.push(table(word(lang, "what-if-moment-before"), &before));
    tables.push(table(word(lang, "what-if-moment-other"), &rest));
    let mut undisturbed_row =
        worst_of(lang, rehearsal, builder.of_tally(rehearsal.undisturbed.clone()));
    undisturbed_row.scope = word(lang, "what-if-script");
    undisturbed_row.fails |= rehearsal.fails_undisturbed();
    if rehearsal.first_run.as_ref().is_some_and(|it| it.restarts.first_failure.is_some()) {
        undisturbed_row.reason = word(lang, "what-if-restart.label");
    }
    tables
        .insert(0, Table { title: word(lang, "what-if-undisturbed"), rows: vec![undisturbed_row] });
    tables.retain(|table| !table.rows.is_empty());
    tables
}

/// The title of the run with this index.
pub fn run_title(lang: Lang, rehearsal: &Rehearsal, index: usize) -> String {
    let Some((moment, case)) = rehearsal.key(index) else {
        return word(lang, "what-if-undisturbed");
    };
    format!(
        "{} ({})",
        case_title(lang, &rehearsal.cases[case]),
        moment_title(lang, rehearsal, moment)
    )
}

#[derive(Serialize)]
struct FailureJson<'a> {
    when: &'static str,
    line: Option<u32>,
    called_from: Option<u32>,
    exposed: bool,
    #[serde(flatten)]
    case: CaseJson<'a>,
}

#[derive(Serialize)]
struct RehearsalJson<'a> {
    passed: bool,
    headline: String,
    notes: Vec<String>,
    undisturbed: TallyJson,
    script_error: Option<String>,
    steps: Option<usize>,
    exposed_lines: Vec<u32>,
    cases: Vec<FailureJson<'a>>,
    seeds: &'a Range<u64>,
    assumptions: AssumptionsJson<'a>,
}

impl Rehearsal {
    /// The verdict and the sentences that qualify it, one on each line.
    pub fn headline(&self, lang: Lang) -> String {
        headline(lang, self).to_text()
    }

    /// The results as plain text.
    pub fn to_text(&self, lang: Lang) -> String {
        let tables = super::columns::with_causes(lang, &tables(lang, self));
        let notes = assumptions_text(lang, &self.cluster, &[intro(lang, self), assumptions(lang)]);
        self.headline(lang) + &tables + &notes
    }

    /// The worst run of each row of [`Rehearsal::to_text`], with a name such as
    /// `line-12:lose:node:7001`. Each is simulated again, with other passwords; it is `None` if it
    /// then ends differently.
    pub fn recordings(&self) -> impl Iterator<Item = (String, Option<Recording>)> {
        tables(Lang::En, self).into_iter().flat_map(|table| table.rows).map(|row| {
            let name = self.key(row.index).map_or("undisturbed".into(), |(moment, case)| {
                let when = match line_of(moment) {
                    Some(Line { number, caller: Some(caller) }) => {
                        format!("line-{number}-from-{caller}")
                    }
                    Some(line) => format!("line-{}", line.number),
                    None => moment_name(moment).into(),
                };
                format!("{when}:{}", self.cases[case].id())
            });
            (name, self.recording(row.index))
        })
    }

    /// The results as one line of JSON, described in the repository's `docs/reference/what-if.md`.
    pub fn to_json(&self) -> String {
        let cases = self.runs.iter().map(|(&(moment, case), runs)| FailureJson {
            when: moment_name(moment),
            line: line_of(moment).map(|line| line.number),
            called_from: line_of(moment).and_then(|line| line.caller),
            exposed: runs.is_exposed,
            case: case_json(self.cluster_with_names(), &self.cases[case], &runs.tally),
        });
        let Headline { title, details } = headline(Lang::En, self);
        json(&RehearsalJson {
            passed: self.passes(),
            headline: title,
            notes: details,
            undisturbed: tally_json(&self.undisturbed),
            script_error: self
                .exit_error
                .as_ref()
                .map(|(_, it)| self.secrets().mask(&it.message(Lang::En))),
            steps: self.first_run.as_ref().map(|first_run| first_run.steps),
            exposed_lines: exposed_lines(self),
            cases: cases.collect(),
            seeds: &self.seeds,
            assumptions: assumptions_json(&self.cluster),
        })
    }

    /// The results as CSV, with a row for the undisturbed runs and for each failure at each line.
    pub fn to_csv(&self) -> String {
        let head = ["when", "line", "called_from", "exposed"]
            .into_iter()
            .chain(CSV_HEAD.split(' '))
            .chain(client::csv_head(&self.cluster));
        let undisturbed_cells = [
            ["undisturbed", "", "", ""].map(String::from).into(),
            csv_cells(None, &self.undisturbed),
        ];
        let mut lines = vec![head.map(String::from).collect(), undisturbed_cells.concat()];
        for (&(moment, case), runs) in &self.runs {
            let line = line_of(moment);
            let when = vec![
                moment_name(moment).into(),
                optional(line.map(|it| it.number)),
                optional(line.and_then(|it| it.caller)),
                runs.is_exposed.to_string(),
            ];
            lines.push([when, csv_cells(Some(&self.cases[case]), &runs.tally)].concat());
        }
        csv_of(&lines)
    }
}
