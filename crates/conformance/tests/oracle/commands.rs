//! Replays the `commands` recordings: scenes of requests and replies on one small cluster, in order.
//!
//! `exact` rows are compared byte for byte after normalising node IDs. `unordered` rows are compared as sets of
//! elements or lines, without timestamps. `volatile` rows are compared by type and length.

use crate::Case;
use crate::help;
use crate::resp::{Shape, parse};
use crate::scene_cluster::SceneCluster;
use crate::support::folder::Folder;
use crate::support::parallel;
use crate::support::transcript::unescape;
use bytes::Bytes;
use serde_json::Value;
use slotlab_common::model::Profile;
use slotlab_common::primitives::{Argv, Millis};

/// Plays every scene.
pub(crate) fn replay(folder: &Folder, profile: Profile) -> Vec<Case> {
    let scenes = folder.recordings();
    let scenes = scenes.iter().filter(|(_, scene)| scene["layout"]["ALONE"].is_string());
    let scenes: Vec<_> = scenes.collect();
    parallel::map(&scenes, |(name, scene)| play(name, scene, profile))
        .into_iter()
        .flatten()
        .collect()
}

fn play(name: &str, scene: &Value, profile: Profile) -> Vec<Case> {
    let mut cluster = SceneCluster::build(scene, profile);
    let mut cases = Vec::new();
    for row in scene["rows"].as_array().into_iter().flatten() {
        if let Some(seconds) = row["sleep_s"].as_f64() {
            cluster.sleep(Millis((seconds * 1000.0) as u64));
        } else if let Some(event) = row["event"].as_str() {
            act(&mut cluster, event);
        } else {
            let number = row["n"].as_u64().unwrap_or(0);
            let id = format!("commands/{name}/{number:03}");
            cases.push(Case::new(id, ask(&mut cluster, row)));
        }
    }
    cases
}

fn act(cluster: &mut SceneCluster, event: &str) {
    let victims = event.strip_prefix("SIGKILL of ").expect("the only event there is");
    for name in victims.split([' ', '(']).filter(|word| word.len() == 2 && *word != "of") {
        cluster.kill(name);
    }
}

fn ask(cluster: &mut SceneCluster, row: &Value) -> Result<(), String> {
    let text = |field: &str| row[field].as_str().unwrap_or_default().to_owned();
    let (node, conn) = (text("node"), text("conn"));
    let heard = match row["cmd"].as_array() {
        None => cluster.receive(&node, &conn),
        Some(words) => {
            let words: Vec<Bytes> = words
                .iter()
                .map(|word| cluster.localise(word.as_str().unwrap_or_default()))
                .map(|word| Bytes::from(unescape(&word)))
                .collect();
            cluster.call(&node, &conn, Argv::new(words))
        }
    };
    let ours = match heard {
        Some((reply, protocol)) => cluster.normalise(&reply.encode(protocol)),
        None => Vec::new(),
    };
    let theirs = unescape(&help::reworded(&text("reply")));
    // A shard id is random.
    let is_random = row["cmd"][1] == "MYSHARDID" && theirs.starts_with(b"$");
    let equal = match text("compare").as_str() {
        "exact" if is_random => theirs.len() == ours.len(),
        "exact" => theirs == ours,
        "unordered" => parse(&theirs).unordered() == parse(&ours).unordered(),
        _ => Shape::of(&parse(&theirs)) == Shape::of(&parse(&ours)),
    };
    if equal {
        return Ok(());
    }
    let command = row["cmd"].to_string();
    let show = |bytes: &[u8]| bytes.escape_ascii().to_string();
    Err(format!(
        "{} {node} {command}\n      {}\n      {}",
        text("compare"),
        show(&theirs),
        show(&ours)
    ))
}
