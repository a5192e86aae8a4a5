//! The scenes of `versions/`: failovers, migrations, views and tools of the later versions, step by step.
//!
//! A real run is one of many that can happen, so a scene is played with several seeds. A recorded reply or log line
//! matches if some seed gives it, and a line that every seed logs must have been recorded.

mod masks;
mod player;

use crate::Case;
use crate::folder::Folder;
use crate::recording::text;
use crate::support::side;
use player::Player;
use serde_json::Value;
use slotlab::shapes::Profile;
use std::collections::BTreeSet;

const SEEDS: u64 = 6;

pub(crate) fn replay(folder: &Folder, profile: Profile) -> Vec<Case> {
    side::map(&folder.recordings(), |(name, scene)| compare(name, scene, profile))
        .into_iter()
        .flatten()
        .collect()
}

fn compare(name: &str, scene: &Value, profile: Profile) -> Vec<Case> {
    let steps = scene["steps"].as_array().expect("a scene has steps");
    let play = |seed| {
        let mut player = Player::new(profile, &scene["ids"], seed);
        steps.iter().map(|step| player.play(text(step, "step"))).collect::<Vec<String>>()
    };
    let runs: Vec<Vec<String>> = (0..SEEDS).map(play).collect();
    let mut cases = Vec::new();
    for (nth, step) in steps.iter().enumerate().filter(|(_, step)| step["result"].is_string()) {
        let (line, id) = (text(step, "step"), format!("{name}/{nth}"));
        let mask = |result: &str| masks::apply(line, result, &scene["ids"]);
        let (real, ours) = (
            mask(text(step, "result")),
            runs.iter().map(|run| mask(&run[nth])).collect::<Vec<_>>(),
        );
        if line.starts_with("log ") {
            cases.extend(compare_logs(&id, &real, &ours));
        } else if ours.contains(&real) {
            cases.push(Case::new(id, Ok(())));
        } else {
            cases.push(Case::new(id, Err(format!("{line}\n{}", difference(&real, &ours[0])))));
        }
    }
    cases
}

/// A case for each different line.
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
