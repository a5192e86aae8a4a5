//! Repeats every run of `tests/oracle/clients/`. `--nocapture` prints the comparison.

use super::{Lab, MASTER};
use crate::support::recordings;
use slotlab_client_tools::client::ClientConfig;
use slotlab_client_tools::client::presets::measured::Measurement;
use slotlab_common::model::Profile;
use slotlab_common::primitives::{Reply, Time};
use slotlab_engine::sim::history::Operation;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

static RUNS: LazyLock<String> = LazyLock::new(|| recording("runs.csv"));
/// One `INCR` during a fault, and the counter after it.
static INCR_RUNS: LazyLock<String> = LazyLock::new(|| recording("incr.csv"));
const LIVE_CONFIGS: &str = include_str!("../../../../../tests/live/snippets/configs.txt");

fn recording(name: &str) -> String {
    std::fs::read_to_string(recordings::path().join("clients").join(name)).expect(name)
}

fn rows(csv: &str) -> impl Iterator<Item = Vec<&str>> {
    csv.lines().skip(1).map(|line| line.split(',').collect())
}

#[derive(Debug)]
struct Run {
    /// In tenths of a second, the precision of the measurements.
    recovery: Option<usize>,
    duplicates: usize,
    lost: usize,
    failed_but_applied: usize,
    errors: usize,
}

fn measured(row: &[&str]) -> Run {
    let count = |column: usize| row[column].parse().expect("a count");
    let recovery = row[6].replace('.', "").parse().ok();
    Run {
        recovery,
        duplicates: count(7),
        lost: count(8),
        failed_but_applied: count(9),
        errors: count(10),
    }
}

fn client(row: &[&str]) -> String {
    let options = row[4].split_terminator("; ").map(|option| match option {
        "adaptive refresh" => " adaptive=true",
        "timeout 1 s" => " timeout=1s",
        "socket timeout 1 s" => " socketTimeout=1s",
        "refresh period 5 s" => " period=5s",
        _ => panic!("unknown option {option}"),
    });
    [row[3]].into_iter().chain(options).collect()
}

fn inject(lab: &mut Lab, fault: &str) -> Time {
    match fault {
        "killed" => lab.act("kill 7002", 0),
        "frozen" => lab.act("pause 7002", 0),
        "connection closed" => lab.close_before_reply(),
        "frozen for 7 s" => {
            let at = lab.act("pause 7002", 7000);
            lab.act("resume 7002", 0);
            at
        }
        _ => panic!("unknown fault {fault}"),
    }
}

fn simulated(row: &[&str]) -> Run {
    let (fault, run) = (row[1], row[2].parse::<u64>().expect("a number"));
    let client = client(row).replace(' ', " option ");
    let node_timeout = if row[5].is_empty() { 15_000 } else { 2000 };
    let profile = Profile::of_image(row[0]).expect("a simulated version");
    let mut lab = Lab::of(profile, node_timeout, run, &[]).with(&client);
    // The fault's position between two calls, and in a refresh period, was not recorded.
    lab.wait(100 + (run - 1) * if row[4].contains("period") { 1020 } else { 20 });
    let at = inject(&mut lab, fault);
    let recovery = lab.downtime(at, 80_000).map(|ms| (ms as usize + 50) / 100);
    if recovery.is_some() {
        lab.wait(4000);
    }
    Run {
        recovery,
        duplicates: lab.count(Operation::is_duplicated),
        lost: lab.world.history().lost_writes().count(),
        failed_but_applied: lab.count(Operation::is_failed_but_applied),
        errors: lab.errors().len(),
    }
}

/// Whether the measured and the simulated range of a figure overlap; `None` without values.
fn overlaps(name: &str, runs: &[[Run; 2]], figure: fn(&Run) -> Option<usize>) -> Option<bool> {
    let range = |side: usize| {
        let values = runs.iter().filter_map(move |pair| figure(&pair[side]));
        values.clone().min().zip(values.max())
    };
    let (real, model) = (range(0)?, range(1)?);
    let overlaps = real.0 <= model.1 && model.0 <= real.1;
    println!(
        "{name}: measured {real:?}, simulated {model:?}{}",
        if overlaps { "" } else { " DIFFERS" }
    );
    Some(overlaps)
}

#[test]
fn the_presets_reproduce_the_runs_of_real_libraries() {
    if recordings::skipped() {
        return;
    }
    let (mut cases, mut wrong) = (BTreeMap::<String, Vec<[Run; 2]>>::new(), Vec::new());
    for line in RUNS.lines().skip(1) {
        let row: Vec<&str> = line.split(',').collect();
        let (mut real, model) = (measured(&row), simulated(&row));
        // With a failover, the number of failed calls depends on its random duration.
        let outcome = |run: &Run| {
            let failures = row[5].is_empty().then_some((run.errors, run.failed_but_applied));
            (run.recovery.is_some(), run.duplicates, run.lost, failures)
        };
        if outcome(&real) != outcome(&model) {
            wrong.push(format!("{line}: {model:?}"));
        }
        // Without a failover, the time is that of the fault plus the scheduling of the real client.
        if row[5].is_empty()
            && real.recovery.take().zip(model.recovery).is_none_or(|(a, b)| 3 < a.abs_diff(b))
        {
            wrong.push(format!("{line}: {model:?}"));
        }
        cases.entry([row[1], row[3], row[4]].join(" ")).or_default().push([real, model]);
    }
    let percent = |what: &str, figure: fn(&Run) -> Option<usize>| {
        let all = cases
            .iter()
            .filter_map(|(name, runs)| overlaps(&format!("{what}, {name}"), runs, figure));
        let all: Vec<bool> = all.collect();
        let matching = all.iter().filter(|it| **it).count();
        println!("{what}: {matching} of {} ranges overlap", all.len());
        100 * matching / all.len()
    };
    let times = percent("recovery", |run| run.recovery);
    let errors = percent("errors", |run| Some(run.errors));
    let late = percent("failed but applied", |run| Some(run.failed_but_applied));
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(90 <= times && 90 <= errors && late == 100, "{times}%, {errors}%, {late}%");
}

#[test]
fn one_incr_counts_as_it_did_with_the_real_libraries() {
    if recordings::skipped() {
        return;
    }
    let start = Lab::new(15_000);
    for row in rows(&INCR_RUNS) {
        let mut lab = start.clone();
        // The first call opens the connection, and the second meets the fault.
        lab.act(&format!("application client '{}' incr c count 2 every 1s", row[0]), 900);
        assert_eq!(lab.call(MASTER, "DEL c"), Reply::Int(1));
        inject(&mut lab, row[1]);
        lab.wait(2000);
        assert_eq!(lab.call(MASTER, "GET c"), Reply::bulk(row[3].to_owned()), "{row:?}");
        assert_eq!(lab.errors().concat(), row[4], "{row:?}");
    }
}

#[test]
fn exactly_the_configurations_that_were_run_count_as_measured() {
    if recordings::skipped() {
        return;
    }
    let (without_failover, with_failover): (Vec<_>, Vec<_>) =
        rows(&RUNS).partition(|row| row[5].is_empty());
    let live: Vec<_> = LIVE_CONFIGS.lines().filter(|line| !line.starts_with('#')).collect();
    let incr = rows(&INCR_RUNS).map(|row| row[0]).collect();
    for (measurement, runs, others) in [
        (Measurement::Recovery, with_failover, live),
        (Measurement::Duplicates, without_failover, incr),
    ] {
        let mut distinct = BTreeSet::new();
        for text in runs.iter().map(|row| client(row)).chain(others.into_iter().map(String::from)) {
            let config = ClientConfig::parse(&text).expect(&text);
            assert!(!measurement.is_missing(&config), "{measurement:?}: {text}");
            distinct.insert(config.to_string());
        }
        assert_eq!(
            distinct.len(),
            super::libraries().count() + measurement.configurations().count()
        );
        for text in ["lettuce:6.8.1", "lettuce:7 timeout=2s", "lettuce:6 timeout=1s"] {
            assert!(measurement.is_missing(&ClientConfig::parse(text).expect(text)), "{text}");
        }
    }
}
