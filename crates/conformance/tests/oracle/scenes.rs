//! Replays the step-by-step scenes in `versions/`: failovers, migrations, cluster views and tools on later server
//! versions.
//!
//! A real run is one of many possible ones, so each scene runs with several seeds. All replies must match within one
//! run. A recorded log line matches if any seed produces it, and a line that every seed logs must be in the recording.

mod info;
mod masks;
mod player;

use crate::Case;
use crate::help;
use crate::recording::text;
use crate::support::folder::Folder;
use crate::support::parallel;
use player::Player;
use serde_json::Value;
use slotlab_common::model::Profile;
use std::collections::BTreeSet;

const SEEDS: u64 = 6;

pub(crate) fn replay(folder: &Folder, profile: Profile) -> Vec<Case> {
    let (cases, results): (Vec<_>, Vec<_>) =
        parallel::map(&folder.recordings(), |(name, scene)| {
            let runs: Vec<Vec<String>> =
                (0..SEEDS).map(|seed| play(scene, profile, seed)).collect();
            (compare(name, scene, &runs), runs.concat())
        })
        .into_iter()
        .unzip();
    let constants = Case::new("info-constants", info::check_constants(&results.concat()));
    // The few scenes of 7.0 leave too many `INFO` fields at zero, and the later versions cover all of its fields.
    cases.into_iter().flatten().chain((profile != Profile::Redis70).then_some(constants)).collect()
}

fn steps(scene: &Value) -> &[Value] {
    scene["steps"].as_array().expect("a scene has steps")
}

/// The result of each step.
fn play(scene: &Value, profile: Profile, seed: u64) -> Vec<String> {
    let mut player = Player::new(profile, &scene["ids"], seed);
    steps(scene).iter().map(|step| player.play(text(step, "step"))).collect()
}

fn compare(name: &str, scene: &Value, runs: &[Vec<String>]) -> Vec<Case> {
    let mut logs = Vec::new();
    let mut replies: Vec<Vec<Case>> = runs.iter().map(|_| Vec::new()).collect();
    for (nth, step) in steps(scene).iter().enumerate() {
        let Some(real) = step["result"].as_str() else { continue };
        let (line, id) = (text(step, "step"), format!("{name}/{nth}"));
        let mask = |result: &str| masks::apply(line, result, &scene["ids"]);
        if line.starts_with("log ") {
            let ours: Vec<_> = runs.iter().map(|run| mask(&run[nth])).collect();
            logs.extend(compare_logs(&id, &mask(real), &ours));
            continue;
        }
        for (run, cases) in runs.iter().zip(&mut replies) {
            if info::is_info(real) {
                cases.extend(info::compare(&id, real, &run[nth]));
                continue;
            }
            let (real, ours) = (mask(&help::reworded(real)), mask(&run[nth]));
            let why = || format!("{line}\n{}", difference(&real, &ours));
            cases.push(Case::new(&id, if real == ours { Ok(()) } else { Err(why()) }));
        }
    }
    let failures = |cases: &Vec<Case>| cases.iter().filter(|case| case.outcome.is_err()).count();
    replies.into_iter().min_by_key(failures).into_iter().flatten().chain(logs).collect()
}

/// Compares the logs, with one case for each distinct line.
fn compare_logs(id: &str, real: &[String], ours: &[Vec<String>]) -> Vec<Case> {
    let always = ours[0].iter().filter(|line| ours.iter().all(|run| run.contains(line)));
    let case = |line: &String| {
        let outcome = match (real.contains(line), ours.iter().any(|run| run.contains(line))) {
            (true, true) => Ok(()),
            (true, false) => Err("not logged here".to_owned()),
            (false, _) => Err("logged only here".to_owned()),
        };
        Case::new(format!("{id} {line}"), outcome)
    };
    real.iter().chain(always).collect::<BTreeSet<_>>().into_iter().map(case).collect()
}

fn difference(real: &[String], ours: &[String]) -> String {
    let only = |one: &[String], other: &[String]| {
        let lines = one.iter().filter(|line| !other.contains(line)).take(8);
        lines.map(|line| line.escape_debug().to_string()).collect::<Vec<_>>().join(" | ")
    };
    format!("      real: {}\n      ours: {}", only(real, ours), only(ours, real))
}
