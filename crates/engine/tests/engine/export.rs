//! Tests the files of an exported lab. `tests/live/export.rs` runs them with real programs.

use crate::support::export::{run, text};
use slotlab_client_tools::compose::{Files, labs};
use slotlab_common::i18n::Lang;
use slotlab_engine::export;

#[test]
fn the_folder_has_the_project_and_a_log_that_other_programs_read() {
    let files = run();
    assert_eq!(
        text(&files, "docker-compose.yml"),
        labs::find("three-hosts")
            .and_then(|lab| lab.files().get("docker-compose.yml").map(str::to_owned))
            .unwrap()
    );
    assert!(text(&files, "README.md").starts_with("# 6 Redis servers from Slotlab\n"));
    let log: serde_json::Value = serde_json::from_str(text(&files, "log.json")).expect("JSON");
    let rows = log.as_array().expect("a list");
    let fail = rows
        .iter()
        .find(|row| row["says"].as_str().is_some_and(|description| description.contains("FAIL")));
    assert!(12_000_000 < fail.expect("somebody failed")["at_us"].as_u64().expect("a moment"));
    let csv = text(&files, "log.csv");
    assert!(csv.starts_with("at_us,unix_ms,who,kind,says\r\n"));
}

#[test]
fn the_packed_folder_holds_every_file() {
    let files = run();
    let packed = export::zip(&files);
    let number = |at: usize, bytes: usize| -> usize {
        packed[at..at + bytes].iter().rev().fold(0, |all, &byte| all << 8 | usize::from(byte))
    };
    let mut at = 0;
    for (path, text) in &files {
        assert_eq!(&packed[at..at + 4], b"PK\x03\x04");
        let (length, name) = (number(at + 18, 4), number(at + 26, 2));
        assert_eq!(&packed[at + 30..at + 30 + name], path.as_bytes());
        let content = &packed[at + 30 + name..][..length];
        let content = miniz_oxide::inflate::decompress_to_vec(content).expect("it is packed");
        assert_eq!(content, text.as_bytes());
        at += 30 + name + length;
    }
    assert_eq!(&packed[at..at + 4], b"PK\x01\x02");
    assert_eq!(number(packed.len() - 12, 2), files.len());
}

/// The `lab.sh` of a run of the lab `three-hosts` with these directives.
fn script_after(directives: &[&str]) -> String {
    let mut runner = slotlab_engine::script::Runner::default();
    for line in ["lab three-hosts", "settle"].iter().chain(directives) {
        runner.run(line);
    }
    let timeline = runner.timeline().expect("it runs");
    let files = export::folder(&Files::new(), timeline.world(), timeline.log(), Lang::En);
    text(&files, "lab.sh").to_owned()
}

/// The arguments of each `cut` step.
fn cuts(script: &str) -> Vec<&str> {
    let steps = script.lines().filter(|line| line.starts_with("at "));
    steps.filter_map(|line| Some(line.split_once(" cut ")?.1)).collect()
}

#[test]
fn lifting_one_rule_keeps_the_others() {
    let script =
        script_after(&["partition host-1a | host-2a", "partition host-1b | host-3a", "lift"]);
    let (before, after) = script.split_once(" heal\n").expect("the rules are flushed");
    assert_eq!((cuts(before).len(), &cuts(before)[..2]), (4, &cuts(after)[..]));
}

#[test]
fn the_newest_rule_decides_on_real_containers_too() {
    let (first, second) = ("partition host-1a | host-2a", "partition host-1b | host-3a");
    let script = script_after(&[first, second, first, "lift"]);
    assert!(script.contains("iptables -I INPUT"), "iptables follows the first rule that matches");
    let (before, after) = script.split_once(" heal\n").expect("the rules are flushed");
    assert_eq!(cuts(before)[..4], cuts(after));
}
