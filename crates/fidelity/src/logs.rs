//! Compares the simulated servers' logs with those of real servers in the same failures, for `docs/fidelity/logs.md`.
//!
//! Numbers and IDs are masked, which leaves each line's role letter, level mark and text, and the order of the lines.

use super::experiments;
use super::recorded::{self, Logs};
use serde_json::Value;
use slotlab_common::primitives::Time;
use slotlab_engine::node::log::Level;
use std::collections::{BTreeMap, BTreeSet};

/// How often each experiment is played.
pub(crate) const SEEDS: u64 = 4;

/// The log lines of the simulated servers in one experiment.
pub(crate) struct SimulatedLogs {
    /// For each node and line, the number of seeds in which the node logged it.
    pub(crate) lines: BTreeMap<(String, String), u32>,
    /// The pairs of lines that a node logged consecutively at the same instant.
    pub(crate) pairs: BTreeSet<(String, String)>,
}

/// Plays an experiment with each of the seeds.
pub(crate) fn simulated_logs(experiment: &Value, script: &str, seeds: u64) -> SimulatedLogs {
    let mut written = SimulatedLogs { lines: BTreeMap::new(), pairs: BTreeSet::new() };
    for seed in 0..seeds {
        let (lab, start) = experiments::run(experiment, script, seed);
        let mut last: BTreeMap<&str, (Time, String)> = BTreeMap::new();
        let mut seen = BTreeSet::new();
        for (at, ix, line) in &lab.collector.logged {
            if *at < start || line.level < Level::Notice {
                continue;
            }
            let node = lab.members[usize::from(ix.0)].name.as_str();
            let text = masked(&line.format(*at));
            let before = last.insert(node, (*at, text.clone()));
            if let Some((then, before)) = before
                && then == *at
            {
                written.pairs.insert((before, text.clone()));
            }
            seen.insert((node.to_owned(), text));
        }
        for key in seen {
            *written.lines.entry(key).or_default() += 1;
        }
    }
    written
}

/// A line without its process, its time and its numbers.
fn masked(line: &str) -> String {
    let Some((head, text)) = line.split_once(['*', '#'].as_slice()) else { return line.into() };
    let mark = &line[head.len()..=head.len()];
    let letter = head.split(':').nth(1).and_then(|rest| rest.chars().next()).unwrap_or('?');
    let mut out = format!("{letter} {mark}");
    for word in text.split(' ').skip(1) {
        out.push(' ');
        out += &masked_word(word);
    }
    out
}

fn masked_word(word: &str) -> String {
    let hex = |c: char| c.is_ascii_hexdigit();
    let bare = word.trim_matches(|c: char| !c.is_ascii_alphanumeric());
    let (id, rest) = bare.split_at(bare.len().min(40));
    if id.len() == 40 && id.chars().all(hex) {
        return word.replacen(id, "<id>", 1).replacen(rest, &mask_numbers(rest), 1);
    }
    mask_numbers(word)
}

/// Runs of digits, with the dots and the colon of an address, become one `9`.
fn mask_numbers(word: &str) -> String {
    let mut out = String::new();
    let chars: Vec<char> = word.chars().collect();
    let mut at = 0;
    while at < chars.len() {
        if !chars[at].is_ascii_digit() {
            out.push(chars[at]);
            at += 1;
            continue;
        }
        let digit = |at: usize| chars.get(at).is_some_and(char::is_ascii_digit);
        let skip = |mut at: usize| {
            while digit(at) {
                at += 1;
            }
            at
        };
        at = skip(at);
        while chars.get(at) == Some(&'.') && digit(at + 1) {
            at = skip(at + 1);
        }
        if chars.get(at) == Some(&':') && digit(at + 1) {
            at = skip(at + 1);
        }
        out.push('9');
    }
    out
}

/// The differences between the simulated and the recorded logs.
#[derive(Debug, Default)]
pub(crate) struct Differences {
    /// Lines that a node wrote in every real run and in none of ours.
    pub(crate) missing: Vec<String>,
    /// Lines that a node writes in each of our runs and wrote in no real one.
    pub(crate) unexpected: Vec<String>,
    /// Pairs of lines that are consecutive in the simulation but never in a recording.
    pub(crate) out_of_order: BTreeSet<(String, String)>,
}

impl Differences {
    /// Formats each difference as a line of text.
    pub(crate) fn descriptions(self) -> Vec<String> {
        let missing = self.missing.into_iter().map(|line| format!("never said: {line}"));
        let unexpected = self.unexpected.into_iter().map(|line| format!("only here: {line}"));
        let order = self.out_of_order.into_iter().map(|(a, b)| format!("order: {a} / {b}"));
        missing.chain(unexpected).chain(order).collect()
    }
}

/// The distinct differences over all experiments. `each` is called with every experiment's simulated logs.
pub(crate) fn differences(recorded: &Logs, mut each: impl FnMut(&SimulatedLogs)) -> Vec<String> {
    let all = recorded::failovers();
    let mut told = Vec::new();
    for (name, script) in experiments::EXPERIMENTS {
        let experiment = all.iter().find(|e| e["experiment"] == *name).expect("it was recorded");
        let written = simulated_logs(experiment, script, SEEDS);
        each(&written);
        told.extend(compare(recorded, name, &written, SEEDS).descriptions());
    }
    told.sort();
    told.dedup();
    told
}

/// The report `docs/fidelity/logs.md`.
pub(crate) fn report() -> String {
    let recorded = recorded::logs();
    let (mut rows, mut same_rows, mut lines) = (0, 0, BTreeSet::new());
    let reasons = recorded::log_differences();
    let mut said = BTreeSet::new();
    let told = differences(&recorded, |written| {
        said.extend(written.lines.keys().map(|(_, line)| line.clone()));
    });
    for (runs, own) in recorded.experiments.values() {
        lines.extend(own.iter().map(|own| own.line.replace("<N>", "<id>")));
        rows += own.iter().filter(|own| own.runs == *runs).count();
    }
    same_rows += rows - told.iter().filter(|line| line.starts_with("never said")).count();
    let known = lines.intersection(&said).count();
    let unsaid = lines.difference(&said).map(|line| format!("- {line}\n"));
    let mut text = format!(
        "{TITLE}Each failure is simulated with {SEEDS} seeds.\n\n\
         - Of {rows} lines that a node logged in every real run of an experiment, the simulator logs {same_rows}.\n\
         - Of the {} distinct recorded lines, {known} occur in the simulation. These do not:\n\n",
        lines.len()
    );
    text.extend(unsaid);
    text +=
        "\n## Differences\n\n| Experiment and node, or line | Count | Reason |\n|---|---|---|\n";
    for (what, why) in &reasons {
        let count = told.iter().filter(|line| line.contains(what.as_str())).count();
        text += &format!("| {} | {count} | {why} |\n", what.replace('|', "/"));
    }
    text
}

const TITLE: &str = "# Server logs\n\nGenerated by `cargo xtask fidelity`. It compares every line that \
Redis 7.0.15 logged at the levels notice and warning in 48 failures with the simulated logs: the role, the level \
and the message, with numbers and IDs masked. Consecutive lines of one simulation step must also be consecutive \
in a recording.\n\n";

/// Compares one experiment.
pub(crate) fn compare(logs: &Logs, name: &str, written: &SimulatedLogs, seeds: u64) -> Differences {
    let (runs, recorded) = &logs.experiments[name];
    let mut found = Differences::default();
    for own in recorded.iter().filter(|own| own.runs == *runs) {
        let said =
            |(node, line): &(String, String)| *node == own.node && lines_match(&own.line, line);
        if !written.lines.keys().any(said) {
            found.missing.push(format!("{name} {}: {}", own.node, own.line));
        }
    }
    for ((node, line), count) in &written.lines {
        let known = recorded.iter().any(|own| own.node == *node && lines_match(&own.line, line));
        if u64::from(*count) == seeds && !known {
            found.unexpected.push(format!("{name} {node}: {line}"));
        }
    }
    for (before, after) in &written.pairs {
        let known = |(a, b): &(String, String)| lines_match(a, before) && lines_match(b, after);
        if !logs.pairs.iter().any(known) {
            found.out_of_order.insert((before.clone(), after.clone()));
        }
    }
    found
}

/// The recordings name nodes of the cluster `<N>` and any other id `<id>`; ours has only ids.
fn lines_match(recorded: &str, ours: &str) -> bool {
    recorded.replace("<N>", "<id>") == ours
}
