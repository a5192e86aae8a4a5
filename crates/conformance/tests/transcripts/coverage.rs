//! Tracks which facts appear in the transcripts' output, to check that every kind of fact and every reason is covered.

use slotlab_engine::script::{Runner, line};
use std::collections::{BTreeMap, BTreeSet};
use std::fs;

/// The facts covered so far, by the IDs of their messages (`fact-vote-denied`, `why-no-slots`).
#[derive(Default)]
pub(crate) struct FactCoverage {
    ids: BTreeSet<String>,
    /// The log lines that would cover new IDs if they were printed, with those IDs.
    lines: BTreeMap<String, Vec<String>>,
    /// The number of log entries processed so far.
    read: usize,
}

impl FactCoverage {
    /// Records the facts that appear in a directive's output, `said`.
    pub(crate) fn record_output(&mut self, runner: &Runner, said: &str) {
        let Some(history) = runner.timeline() else { return };
        let log = history.whole_log();
        if log.len() < self.read {
            *self = FactCoverage { ids: std::mem::take(&mut self.ids), ..FactCoverage::default() };
        }
        for entry in &log[self.read..] {
            let Some(fact) = entry.server_event() else { continue };
            let mut ids = Vec::new();
            collect("fact", &serde_json::to_value(fact).expect("facts are plain data"), &mut ids);
            if !ids.iter().all(|id| self.ids.contains(id)) {
                self.lines.insert(line(history.world(), entry), ids);
            }
        }
        self.read = log.len();
        for line in said.lines() {
            self.ids.extend(self.lines.remove(line).into_iter().flatten());
        }
    }

    /// Merges in the coverage of another transcript.
    pub(crate) fn add(&mut self, other: FactCoverage) {
        self.ids.extend(other.ids);
    }

    /// The ids that no transcript shows.
    pub(crate) fn missing(&self) -> Vec<String> {
        let sentences = fs::read_to_string("www/locales/en/facts.ftl").expect("the sentences");
        let ids = sentences.lines().filter_map(|line| line.split_once(" ="));
        let ids =
            ids.map(|(id, _)| id).filter(|id| id.starts_with(|c: char| c.is_ascii_lowercase()));
        ids.filter(|id| !self.ids.contains(*id)).map(str::to_owned).collect()
    }
}

/// Collects the message IDs of a serialized fact. A variant is a name, or an object with its fields, which may be
/// variants too.
fn collect(field: &str, value: &serde_json::Value, ids: &mut Vec<String>) {
    const NAMED: [&str; 6] = ["fact", "why", "role", "mode", "from", "class"];
    if !NAMED.contains(&field) {
        return;
    }
    if let Some(name) = value.as_str() {
        ids.push(format!("{field}-{}", kebab(name)));
    }
    for (name, fields) in value.as_object().into_iter().flatten() {
        ids.push(format!("{field}-{}", kebab(name)));
        for (field, value) in fields.as_object().into_iter().flatten() {
            collect(field, value, ids);
        }
    }
}

/// `FailReceived` as `fail-received`.
fn kebab(camel: &str) -> String {
    let dashed = |c: char| {
        let dash = c.is_ascii_uppercase().then_some('-');
        dash.into_iter().chain(std::iter::once(c.to_ascii_lowercase()))
    };
    camel.chars().flat_map(dashed).collect::<String>().trim_start_matches('-').to_owned()
}
