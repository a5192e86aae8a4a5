//! Replays recordings of real servers against the simulator: `cargo test -p slotlab-conformance --test oracle`.
//!
//! It reads `tests/oracle/`, or the folder in `SLOTLAB_ORACLE` with the same layout (`keyslots/ create/ commands/ ...`,
//! plain or gzipped). It prints one line per family of recordings, such as `create: 29/29`. A case that cannot match is
//! listed with its reason in `differences.txt`. The test fails if a listed case matches, or an unlisted one does not.

mod commands;
mod create;
mod differences;
mod help;
mod initial_servers;
mod keyslots;
mod manager;
mod recorded_cluster;
mod recording;
mod redis_cli;
mod resp;
mod runs;
mod scene_cluster;
mod scenes;
mod support;

use differences::Differences;
use slotlab_common::model::Profile;
use std::process::ExitCode;
use std::time::Instant;
use support::folder::Folder;

/// One recorded case, replayed.
struct Case {
    /// The case's name, such as `create/errors/too_few_2_nodes`.
    id: String,
    /// What differed, if anything did.
    outcome: Result<(), String>,
}

impl Case {
    fn new(id: impl Into<String>, outcome: Result<(), String>) -> Case {
        Case { id: id.into(), outcome }
    }
}

/// A folder of recordings, the minimum number of cases that it must yield, and the function that replays it.
type Family = (&'static str, usize, fn(&Folder) -> Vec<Case>);

const FAMILIES: [Family; 8] = [
    ("keyslots", 1250, keyslots::replay),
    ("create", 1954, create::replay),
    ("commands", 1264, commands),
    ("manager", 134, manager::replay),
    ("versions/redis-7.0", 86, |folder| version(folder, Profile::Redis70)),
    ("versions/redis-7.4", 2032, |folder| version(folder, Profile::Redis74)),
    ("versions/redis-8.8", 2238, |folder| version(folder, Profile::Redis88)),
    ("versions/valkey-9.1", 2407, |folder| version(folder, Profile::Valkey91)),
];

/// Replays the `commands` folder: the raw replies, and how redis-cli prints them.
fn commands(folder: &Folder) -> Vec<Case> {
    let mut cases = commands::replay(folder, Profile::Redis70);
    cases.extend(folder.recording("redis_cli_output").iter().flat_map(redis_cli::replay));
    cases
}

/// Replays all recordings of one server version in `versions/`.
fn version(folder: &Folder, profile: Profile) -> Vec<Case> {
    let cases = Some(folder.sub("commands"))
        .filter(Folder::exists)
        .into_iter()
        .flat_map(|folder| commands::replay(&folder, profile))
        .chain(scenes::replay(&folder.sub("scenes"), profile))
        .chain(help::check_sources(profile));
    cases.map(|case| Case::new(format!("{}/{}", profile.name(), case.id), case.outcome)).collect()
}

/// How many differing cases of a family are shown, unless `SHOW_ALL` is set.
const SHOWN: usize = 10;

fn main() -> ExitCode {
    slotlab_conformance::enter_repository_root();
    if support::recordings::skipped() {
        return ExitCode::SUCCESS;
    }
    let (oracle, differences) = (Folder::oracle(), Differences::read());
    let filters = slotlab_conformance::filters();
    let (mut matching, mut known, mut wrong) = (0, 0, 0);
    for (family, minimum, replay) in FAMILIES {
        if !filters.is_empty() && !filters.iter().any(|name| family.contains(name.as_str())) {
            continue;
        }
        let (folder, started) = (oracle.sub(family), Instant::now());
        let cases = if folder.exists() { replay(&folder) } else { Vec::new() };
        for case in &cases {
            let is_listed = differences.reason(&case.id).is_some();
            matching += usize::from(case.outcome.is_ok() && !is_listed);
            known += usize::from(case.outcome.is_err() && is_listed);
        }
        wrong += report(family, minimum, &cases, &differences);
        println!("TIME {:.1} recordings of {family}", started.elapsed().as_secs_f64());
    }
    // `cargo xtask test` reads its counts from this line.
    println!("recorded cases: {matching} match, {known} differ as listed, {wrong} wrong");
    if wrong == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Prints a family's summary and its failures, and returns the number of failures.
fn report(family: &str, minimum: usize, cases: &[Case], differences: &Differences) -> usize {
    let matching = cases.iter().filter(|case| case.outcome.is_ok()).count();
    println!("{family}: {matching}/{}", cases.len());
    let mut wrong = Vec::new();
    if cases.len() < minimum {
        wrong.push(format!("recordings are missing: there should be {minimum} cases"));
    }
    for case in cases {
        match (&case.outcome, differences.reason(&case.id)) {
            (Ok(()), None) => {}
            (Err(_), Some(reason)) => println!("  {}: differs as listed: {reason}", case.id),
            (Err(why), None) => wrong.push(format!("{}: {why}", case.id)),
            (Ok(()), Some(_)) => {
                wrong.push(format!("{}: matches now; take it off the list", case.id));
            }
        }
    }
    // A listed log line or `INFO` field that matches may produce no case at all.
    let group = |id: &str| id.split('/').take(2).collect::<Vec<_>>().join("/");
    for id in differences.ids().filter(|id| id.contains(' ')) {
        let was_played = cases.iter().any(|case| group(&case.id) == group(id));
        if was_played && cases.iter().all(|case| case.id != id) {
            wrong.push(format!("{id}: no longer occurs; take it off the list"));
        }
    }
    wrong
        .iter()
        .take(if std::env::var_os("SHOW_ALL").is_some() { usize::MAX } else { SHOWN })
        .for_each(|line| println!("  {line}"));
    wrong.len()
}
