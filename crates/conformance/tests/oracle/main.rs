//! Recordings of real servers, replayed: `cargo test -p slotlab-conformance --test oracle`.
//!
//! Reads `tests/oracle/`, or the folder named in `SLOTLAB_ORACLE` with the same layout
//! (`keyslots/ create/ commands/ ...`, files plain or compressed with gzip). Prints one line a
//! family, as `create: 29/29`. A case that cannot match is listed with its reason in
//! `differences.txt`; it fails the test when it starts to match, as any other does when it stops.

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
use slotlab_engine::shapes::Profile;
use std::process::ExitCode;
use std::time::Instant;
use support::folder::Folder;

/// One recorded case, replayed.
struct Case {
    /// `create/errors/too_few_2_nodes`
    id: String,
    /// What differed, if anything did.
    outcome: Result<(), String>,
}

impl Case {
    fn new(id: impl Into<String>, outcome: Result<(), String>) -> Case {
        Case { id: id.into(), outcome }
    }
}

/// A folder of recordings, the least number of cases that it gives, and what replays them.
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

/// Replies on the wire, and what redis-cli makes of them.
fn commands(folder: &Folder) -> Vec<Case> {
    let mut cases = commands::replay(folder, Profile::Redis70);
    cases.extend(folder.recording("redis_cli_output").iter().flat_map(redis_cli::replay));
    cases
}

/// All that was recorded of a version in `versions/`.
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
    // `cargo xtask test` counts by this line.
    println!("recorded cases: {matching} match, {known} differ as listed, {wrong} wrong");
    if wrong == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Prints the family's line and what is wrong; how many cases are.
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
    // A log line or a field of INFO that no longer differs may have no case at all.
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
