//! Failures on Valkey, whose elections differ from Redis's: real timings beside ours, by the tests of `failover`.

use crate::failover::{Row, row};
use crate::numbers::Sample;
use crate::{exact, recorded, stories};
use serde_json::{Map, Value, json};

/// What the recorder reads from the logs.
const QUANTITIES: [&str; 9] = [
    "fail_quorum",
    "election_scheduled",
    "election_delay_logged",
    "election_started",
    "election_wait_real",
    "won",
    "state_ok_last",
    "elections_started_count",
    "votes_granted_count",
];

/// Of the differences that are reported, so great a share may be chance.
const FALSE_DISCOVERIES: f64 = 0.05;

/// Each failure of `timing.txt` with its rows.
fn compare_all(seeds: u64) -> Vec<(String, Vec<Row>)> {
    let failures = recorded::text("versions/timing.txt");
    failures
        .lines()
        .filter(|line| !line.starts_with('#'))
        .map(|line| compare(line, seeds))
        .collect()
}

fn compare(line: &str, seeds: u64) -> (String, Vec<Row>) {
    let [name, timeout, servers, script] = line.split(" | ").collect::<Vec<_>>()[..] else {
        panic!("not a failure: {line}");
    };
    let master_of = |name: &str| {
        (name.to_owned(), if name.len() == 1 { Value::Null } else { name[..1].into() })
    };
    let nodes: Map<String, Value> = servers.split(' ').map(master_of).collect();
    let timeout: u64 = timeout.parse().expect("milliseconds");
    let experiment =
        json!({ "nodes": nodes, "config": { "node_timeout_ms": timeout, "server": "valkey:9.1" } });
    let ours: Vec<_> = (0..seeds).map(|seed| stories::play(&experiment, script, seed).1).collect();
    let recording = recorded::read(&format!("versions/valkey-9.1/timing/{name}.json"));
    let real = recording.as_array().expect("a list of runs");
    let compare = |quantity: &&'static str| {
        let theirs =
            Sample(real.iter().filter_map(|run| run["values"][quantity].as_f64()).collect());
        let own = Sample(ours.iter().filter_map(|run| run.get(quantity).copied()).collect());
        row(quantity, &theirs, &own, [real.len(), ours.len()])
            .filter(|_| theirs.len() + own.len() != 0)
    };
    (name.to_owned(), QUANTITIES.iter().filter_map(compare).collect())
}

/// The p-value at and below which real and simulated runs are told apart.
fn threshold(failures: &[(String, Vec<Row>)]) -> f64 {
    let all: Vec<f64> = failures.iter().flat_map(|(_, rows)| rows).map(|row| row.p).collect();
    exact::believed(&all, FALSE_DISCOVERIES)
}

pub(crate) fn report(seeds: u64) -> String {
    let failures = compare_all(seeds);
    let threshold = threshold(&failures);
    let rows = || failures.iter().flat_map(|(_, rows)| rows);
    let (all, apart) = (rows().count(), rows().filter(|row| row.p <= threshold).count());
    let mut text = format!(
        "# Failover timing on Valkey\n\nWritten by `cargo xtask fidelity`. Real: Valkey 9.1.0 on loopback, 12 runs of each \
         failure. Simulated: {seeds} seeds.\nTimes are milliseconds after the failure, as minimum / median / maximum. The tests are \
         those of [Redis's failover timing](failover.md).\nThey tell {apart} of {all} quantities apart; their p-values are bold.\n\
         The simulated disk delay (at least 1 ms per sync) was fitted to these same recordings, and labs have none: see \
         [what is calibrated](../FIDELITY.md#what-is-calibrated).\n"
    );
    for (name, rows) in &failures {
        text += &format!(
            "\n## {name}\n\n| Quantity | Real | Simulated | Ratio | Near | Overlap | p |\n|---|---|---|---|---|---|---|\n"
        );
        text.extend(rows.iter().map(|row| row.cells(threshold) + "\n"));
    }
    text
}

#[test]
fn no_quantity_is_told_apart_from_the_real_one() {
    let failures = compare_all(60);
    let threshold = threshold(&failures);
    let rows = failures.iter().flat_map(|(name, rows)| rows.iter().map(move |row| (name, row)));
    let apart: Vec<String> = rows
        .filter(|(_, row)| row.p <= threshold)
        .map(|(name, row)| format!("{name} {}", row.cells(threshold)))
        .collect();
    assert_eq!(failures.len(), 8);
    assert!(apart.is_empty(), "{apart:#?}");
}
