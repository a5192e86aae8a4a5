//! Formats a comparison of setting values as sentences, plain text, JSON and CSV.

use super::case::{CaseJson, case_json, reason, tally_verdict};
use super::{
    AssumptionsJson, assumptions_json, assumptions_text, case_title, client, downtime,
    exact_seconds, json, lost_writes, optional, slots_down,
};
use crate::analysis::application::{ClientCause, ClientOutcome};
use crate::analysis::compare::Row;
use crate::analysis::{Analysis, CLIENT, Comparison, LATENCY, NODE_TIMEOUT, Tally, Verdict};
use crate::table_text::{aligned, csv_of};
use serde::Serialize;
use slotlab_common::i18n::{Lang, text, word};
use slotlab_common::primitives::Millis;
use std::ops::Range;

/// The localized title of a comparison, which names the setting.
pub fn headline(lang: Lang, comparison: &Comparison) -> String {
    text(lang, "what-if-compare-title", &[("setting", comparison.setting.as_str().into())])
}

/// The localized introduction of a comparison, which gives the number of runs.
pub fn intro(lang: Lang, comparison: &Comparison) -> String {
    text(
        lang,
        "what-if-compare-intro",
        &[("runs", (comparison.seeds.end - comparison.seeds.start).into())],
    )
}

/// A row's value with its unit.
pub fn value(lang: Lang, comparison: &Comparison, row: &Row) -> String {
    match (comparison.setting.as_str(), row.value.parse()) {
        (NODE_TIMEOUT, Ok(millis)) => exact_seconds(lang, Millis(millis)),
        (crate::analysis::SERVER, _) => row
            .value
            .parse::<slotlab_common::model::Profile>()
            .map_or_else(|_| row.value.clone(), |it| it.to_string()),
        (CLIENT, _) => row.client().map_or_else(|| row.value.clone(), client::label),
        (LATENCY, _) => format!("{} ms", row.value),
        _ if row.value.is_empty() => "\"\"".into(),
        _ => row.value.clone(),
    }
}

/// A row's value with its unit, marked if it is the cluster's current value.
pub fn label(lang: Lang, comparison: &Comparison, row: &Row) -> String {
    let value = value(lang, comparison, row);
    if row.is_current { text(lang, "what-if-current", &[("value", value.into())]) } else { value }
}

/// How many runs had an unnecessary failover, such as `12 of 20`.
pub fn needless_failovers(lang: Lang, row: &Row) -> String {
    text(
        lang,
        "what-if-share",
        &[("count", row.needless_failovers().into()), ("runs", row.runs.len().into())],
    )
}

/// The headings, and a line for each value that has runs.
pub fn table(lang: Lang, comparison: &Comparison) -> Vec<Vec<String>> {
    let has_client = comparison.has_client();
    let mut columns = vec!["what-if-result", "what-if-downtime"];
    columns.extend(has_client.then_some("what-if-client-downtime"));
    columns.extend(["what-if-lost-writes", "what-if-needless", "what-if-slots-down"]);
    let columns = columns.into_iter().map(|id| word(lang, id));
    let line = |row: &Row| {
        let tally = row.tally();
        let result =
            [tally_verdict(lang, &tally), reason(lang, &comparison.cluster, &tally)].join(": ");
        let result = result.trim_end_matches(": ").to_owned();
        let mut cells = vec![label(lang, comparison, row), result, downtime(lang, &tally)];
        cells.extend(has_client.then(|| client::cell(lang, &tally)));
        cells.extend([
            lost_writes(lang, &tally),
            needless_failovers(lang, row),
            slots_down(lang, &tally),
        ]);
        cells
    };
    let head = [comparison.setting.clone()].into_iter().chain(columns).collect();
    [head]
        .into_iter()
        .chain(comparison.rows.iter().filter(|row| !row.runs.is_empty()).map(line))
        .collect()
}

/// A caption that names the fault and the pause with which the table's columns were measured.
pub fn caption(lang: Lang, comparison: &Comparison) -> String {
    let [fault, pause] = comparison.cases.each_ref().map(|case| case_title(lang, case));
    text(lang, "what-if-compare-caption", &[("fault", fault.into()), ("pause", pause.into())])
}

/// The sentence on how clients are simulated. `None` without a client library, or if the cluster's own assumptions
/// already include it.
pub fn client_assumption(lang: Lang, comparison: &Comparison) -> Option<String> {
    (comparison.has_client() && comparison.cluster.client.is_none())
        .then(|| client::assumption(lang, &comparison.cluster))
}

/// Why clients do not recover, and what the pause does to their writes. Values with the same note share it.
fn client_notes(lang: Lang, comparison: &Comparison) -> Vec<String> {
    let mut notes: Vec<(String, Vec<String>)> = Vec::new();
    for row in comparison.rows.iter().filter(|row| row.client().is_some()) {
        let (tally, pause) = (row.tally(), case_title(lang, &comparison.cases[1]));
        let stuck_note =
            |it: &Tally| it.has_stuck_client().then(|| client::explanation(lang, it).join(" "));
        let paused = row.pause_tally();
        let paused = stuck_note(&paused).into_iter().chain(client::wrong_writes(lang, &paused));
        let paused = paused.map(|it| format!("{it} ({pause})"));
        let options = row.client().into_iter().flat_map(|it| client::option_notes(lang, it));
        for note in stuck_note(&tally).into_iter().chain(paused).chain(options) {
            let name = value(lang, comparison, row);
            match notes.iter_mut().find(|(known, _)| *known == note) {
                Some((_, names)) => names.push(name),
                None => notes.push((note, vec![name])),
            }
        }
    }
    notes.iter().map(|(note, names)| format!("{}: {note}", names.join(", "))).collect()
}

const CLIENT_CSV_HEAD: [&str; 4] =
    ["client_downtime_ms", "client_cause", "duplicated_writes", "failed_but_applied_writes"];

fn client_cells(run: &ClientOutcome) -> [String; 4] {
    [
        optional(run.downtime.ok().map(|span| span.0)),
        optional(run.downtime.err().map(ClientCause::name)),
        optional(run.duplicated),
        optional(run.failed_but_applied),
    ]
}

#[derive(Serialize)]
struct ValueJson<'a> {
    value: &'a str,
    current: bool,
    error: Option<String>,
    case: Option<CaseJson<'a>>,
    needless_failovers: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    pause: Option<client::ClientJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    client: Option<client::ConfigJson>,
}

#[derive(Serialize)]
struct ComparisonJson<'a> {
    setting: &'a str,
    values: Vec<ValueJson<'a>>,
    seeds: &'a Range<u64>,
    assumptions: AssumptionsJson<'a>,
}

impl Comparison {
    /// Sentences about the values that could not be tried, about client libraries, and about a
    /// setting that made no difference.
    pub fn notes(&self, lang: Lang) -> Vec<String> {
        let rows = &self.rows;
        let failed =
            |row: &Row| Some(format!("{}: {}", value(lang, self, row), row.error()?.message(lang)));
        let is_same = self.is_done()
            && 1 < rows.len()
            && rows.iter().all(|row| !row.runs.is_empty() && row.runs == rows[0].runs);
        rows.iter()
            .filter_map(failed)
            .chain(client_notes(lang, self))
            .chain(is_same.then(|| without_effect(lang, &self.setting)))
            .collect()
    }

    /// Only the table of the values and the notes, as plain text.
    pub fn to_table(&self, lang: Lang) -> String {
        let notes: String = self.notes(lang).into_iter().map(|note| note + "\n").collect();
        aligned(&table(lang, self)) + &notes
    }

    /// The results as plain text, with a table of the values.
    pub fn to_text(&self, lang: Lang) -> String {
        let head =
            format!("{}\n{}\n{}\n", headline(lang, self), intro(lang, self), caption(lang, self));
        let mut extra_assumptions = super::headline::guesses(lang, &self.cluster);
        extra_assumptions.extend(client_assumption(lang, self));
        format!(
            "{head}\n{}{}",
            self.to_table(lang),
            assumptions_text(lang, &self.cluster, &extra_assumptions)
        )
    }

    /// The results as one line of JSON, with a summary for each value.
    pub fn to_json(&self) -> String {
        let values = self.rows.iter().map(|row| ValueJson {
            value: &row.value,
            current: row.is_current,
            error: row.error().map(ToString::to_string),
            case: row
                .error()
                .is_none()
                .then(|| case_json(&self.cluster, &self.cases[0], &row.tally())),
            needless_failovers: row.needless_failovers(),
            pause: client::tally_json(&row.pause_tally()),
            client: row.client().map(client::config_json),
        });
        let assumptions = assumptions_json(&self.cluster);
        json(&ComparisonJson {
            setting: &self.setting,
            values: values.collect(),
            seeds: &self.seeds,
            assumptions,
        })
    }

    /// The results as CSV, with a header and a row for each value and seed.
    pub fn to_csv(&self) -> String {
        let head = "setting value seed case verdict downtime_ms full_outage_ms lost_writes needless_failover slots_down";
        let client_head = CLIENT_CSV_HEAD.into_iter().filter(|_| self.has_client());
        let mut lines = vec![head.split(' ').chain(client_head).map(str::to_owned).collect()];
        for row in &self.rows {
            lines.extend(row.runs.iter().map(|(seed, [outcome, paused])| {
                let cells = [
                    self.setting.clone(),
                    row.value.clone(),
                    seed.to_string(),
                    self.cases[0].id(),
                    Verdict::of(outcome).name().into(),
                    optional(outcome.downtime.map(|span| span.0)),
                    optional(outcome.full_outage.map(|span| span.0)),
                    optional(outcome.lost_writes),
                    (0 < paused.promotions).to_string(),
                    outcome.slots_down.to_string(),
                ];
                cells.into_iter().chain(outcome.client.iter().flat_map(client_cells)).collect()
            }));
        }
        csv_of(&lines)
    }
}

/// Why the values of a setting make no difference.
fn without_effect(lang: Lang, setting: &str) -> String {
    if ["replica-priority", "slave-priority"].iter().any(|it| setting.eq_ignore_ascii_case(it)) {
        return ["", ".meaning", ".fix"]
            .map(|it| word(lang, &format!("diagnostic-replica-priority{it}")))
            .join(" ");
    }
    word(lang, "what-if-no-effect")
}
