//! Tests that `check` guesses no remedy, never passes an input with an error, and fits on a screen. The texts in
//! `faults/` are from Redis 7.0.15: one view (`.one`), and the shortened output of the collecting command.

use crate::report::check;
use crate::verdicts::{has, json_of, slotlab, write};
use serde_json::{Value, json};
use std::fs;
use std::path::Path;

/// Each fault, its first cause, and the steps that restored the real cluster with every key that was left.
const FAULTS: [(&str, &str, &[&str]); 21] = [
    ("two-frozen", "no-majority", &["takeover"]),
    ("shard-and-master-dead", "no-majority", &["start"]),
    ("replica-behind", "no-majority", &["start"]),
    ("empty-replica", "unsynced-replica", &["start"]),
    ("crash-during-reshard", "open-slot", &["fix"]),
    ("master-lost-files", "not-member", &["force"]),
    ("partition", "partition", &[]),
    ("wrong-announce", "wrong-address", &[]),
    ("forgotten-master", "forgotten-master", &[]),
    ("host-lost-min-replicas", "too-few-replicas", &["min-replicas"]),
    ("memory-full", "memory-full", &[]),
    ("removed-node", "not-member", &[]),
    ("only-replica-behind", "no-majority", &["start"]),
    ("stale-behind", "replica-too-stale", &["start"]),
    ("shard-dead-master-no-disk", "no-replica", &[]),
    ("mem-volatile", "memory-full", &[]),
    ("announce-port", "wrong-address", &[]),
    ("twice", "no-majority", &["start"]),
    // On the real servers, starting both masters kept 900 keys, and promoting their replicas kept 800.
    ("briefly-behind", "no-majority", &["start"]),
    ("reshard-no-replica", "no-replica", &["start", "fix"]),
    ("reshard-empty-replica", "unsynced-replica", &["start", "fix"]),
];
/// The number of `FAULTS` whose outage is visible in a single node's view.
const SEEN_IN_ONE_VIEW: usize = 9;

fn read(path: &str) -> String {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/cases/what-if");
    fs::read_to_string(folder.join(path)).expect(path)
}

fn diagnosis(flags: &str) -> Value {
    let (code, mut report) = json_of(&format!("check {flags}"));
    assert!(code != 0 && report["passed"] == false, "{flags}: {report}");
    report["diagnosis"].take()
}

#[test]
fn one_view_gets_the_manuals_collecting_command_and_no_remedy() {
    let manual = read("../../../docs/check/index.md");
    for (name, ..) in &FAULTS[..SEEN_IN_ONE_VIEW] {
        let path = format!("faults/{name}.one.txt");
        let found = diagnosis(&path);
        let (nodes, body) =
            found["collect"].as_str().and_then(|it| it.split_once("; do")).expect(name);
        assert!(found["remedies"] == json!([]) && manual.contains(body), "{found}");
        assert!(nodes.split(' ').skip(3).all(|node| read(&path).contains(node)), "{nodes}");
        let (_, out) = check("", &format!("{path} --verbose"));
        assert!(out.contains("TAKEOVER") && !out.contains("Works"), "{out}");
        assert_eq!(out.matches("redis-cli -h").count(), 1, "{out}");
    }
}

#[test]
fn collected_output_gets_its_cause_and_is_not_asked_for_again() {
    for (name, cause, steps) in FAULTS {
        let found = diagnosis(&format!("faults/{name}.txt"));
        assert_eq!(
            json!([found["findings"][0]["cause"], found["remedies"][0]["kinds"], found["collect"]]),
            json!([cause, (!steps.is_empty()).then_some(steps), null]),
            "{name}: {found}"
        );
    }
    let (code, out) = check("", "faults/healthy.txt --no-isolate");
    assert!(code == 0 && !out.contains("skipped") && !out.contains("not read"), "{out}");
}

#[test]
fn a_minority_does_not_speak_for_nodes_that_were_not_asked_or_want_a_password() {
    let text = read("faults/two-frozen.txt");
    let (silent, rest) = text.split_at(text.match_indices("== ").nth(2).expect("a heading").0);
    for start in [String::new(), silent.replace('\n', "\nNOAUTH Authentication required.\n")] {
        write("minority.txt", &(start + rest));
        assert!(diagnosis("$TMP/minority.txt")["collect"].is_string());
    }
}

#[test]
fn silent_nodes_that_could_form_a_cluster_are_not_taken_for_dead() {
    let found = diagnosis("faults/minority-collector.txt");
    assert!(found["remedies"] == json!([]) && has(&found["next_step"], "partition"), "{found}");
}

#[test]
fn a_failure_of_the_collecting_command_is_quoted() {
    for reply in [
        "NOAUTH Authentication required.",
        "bash: timeout: command not found",
        "Could not connect to Redis at 10.0.0.1:6379: Connection refused",
    ] {
        write("failed-request.txt", &format!("== 10.0.0.1:6379\n{reply}\n"));
        let (code, _, err) = slotlab("check $TMP/failed-request.txt");
        assert!(code == 2 && err.contains(reply), "{err}");
    }
}

#[test]
fn the_newest_view_counts_in_any_order() {
    let text = read("../pasted/two-moments/state.txt");
    let (old, new) = text.split_at(text.rfind("10.4.4.1:6379>").expect("a prompt"));
    write("old-view.txt", old);
    write("new-view.txt", new);
    for files in ["$TMP/old-view.txt $TMP/new-view.txt", "$TMP/new-view.txt $TMP/old-view.txt"] {
        assert_eq!(diagnosis(files)["findings"], diagnosis("$TMP/new-view.txt")["findings"]);
    }
}

#[test]
fn a_lone_node_takes_no_lines_of_the_next_view() {
    let text = read("../pasted/loop-with-new-node/state.txt");
    let without = |is_left_out: fn(&str) -> bool| {
        text.split_inclusive('\n').filter(|it| !is_left_out(it)).collect::<String>()
    };
    for text in [without(|line| line.starts_with("==")), without(|line| !line.contains('@'))] {
        write("lone-node.txt", &text);
        let found = diagnosis("$TMP/lone-node.txt --no-fix");
        assert!(has(&found["headline"], "5461 of") && !has(&found, "unassigned"), "{found}");
    }
}

#[test]
fn an_error_passes_in_no_format() {
    for flag in ["--no-fix", "--verbose", "--quiet", "--csv", "--json"] {
        let (code, out) = check("1000", &format!("../compose/one-data-folder --no-isolate {flag}"));
        assert!(
            code == 2 && out.contains("data directory") && !out.contains("recovers"),
            "{flag}: {out}"
        );
    }
    assert_eq!(
        diagnosis("../compose/one-data-folder")["findings"][0]["cause"],
        "data-folder-shared"
    );
    let (code, out) = check("", "faults/hostname-endpoints.txt");
    assert!(code == 2 && out.contains("cluster-preferred-endpoint-type"), "{out}");
}

#[test]
fn the_default_output_fits_on_a_screen_besides_its_commands() {
    for path in
        ["faults/shard-and-master-dead.txt", "../pasted/pods-moved/state.txt", "no-replicas.txt"]
    {
        for flag in ["--no-isolate", "--no-isolate --korean"] {
            let (code, out) = check("", &format!("{path} {flag}"));
            let lines = out.lines().filter(|line| !line.starts_with("    ")).count();
            assert!(code != 0 && lines <= 24, "{out}");
        }
    }
    assert_eq!(check("1000", "healthy.txt --no-isolate --quiet").1.lines().count(), 1);
}

#[test]
fn a_compose_file_is_found_under_any_name() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("other-name");
    _ = fs::remove_dir_all(&folder);
    fs::create_dir(&folder).expect("a folder");
    let compose = read("../compose/indented-create/compose.yaml");
    write("other-name/redis.yml", &compose);
    write("other-name/redis.txt", &compose);
    for path in ["", "/redis.yml", "/redis.txt"] {
        let found = diagnosis(&format!("$TMP/other-name{path}"));
        assert!(
            found["findings"][0]["cause"] == "command-split" && found["findings"][1].is_null(),
            "{found}"
        );
    }
    write("other-name/second.yml", &compose);
    let (code, _, err) = slotlab("check $TMP/other-name");
    assert!(code == 2 && err.contains("redis.yml") && err.contains("second.yml"), "{err}");
}

#[test]
fn remedies_for_many_open_slots_are_tried_only_on_request() {
    let text = read("faults/crash-during-reshard.txt");
    let peer = text.split_once("-<-").expect("an open slot").1.split_at(40).0;
    let open: Vec<String> = (0..101).map(|slot| format!("[{slot}-<-{peer}]")).collect();
    write("open-slots.txt", &text.replacen(" [", &format!(" {} [", open.join(" ")), 1));
    assert!(diagnosis("$TMP/open-slots.txt")["remedies"] == json!([]));
    assert!(check("", "$TMP/open-slots.txt").1.contains("add --fix"));
    assert!(diagnosis("$TMP/open-slots.txt --fix")["remedies"][0].is_object());
}

#[test]
fn a_split_command_hides_its_consequences() {
    use slotlab_client_tools::compose::{self, DiagnosticCode, Files};
    let text = read("../compose/indented-create/compose.yaml");
    let diagnostics = compose::read(&Files::new().with("compose.yaml", text)).diagnostics;
    let has = |code| diagnostics.iter().any(|it| it.code == code);
    assert!(
        has(DiagnosticCode::CommandSplit) && !has(DiagnosticCode::CreateTooFewMasters),
        "{diagnostics:?}"
    );
    assert!(!has(DiagnosticCode::WrongType));
}

#[test]
fn an_open_slot_comes_before_what_a_failure_would_do() {
    let (code, out) = check("", "open-slot-target.txt");
    let first = out.lines().take(3).collect::<String>();
    assert!(code != 0 && first.contains("Slot 3300 is open"), "{out}");
}

/// On Redis 7.0.15, starting both kept all 900 keys, and promoting a replica left 801.
#[test]
fn a_view_that_missed_a_failover_does_not_hide_its_master() {
    let (_, out) = check("", "faults/two-failovers.txt");
    assert!(out.contains("Next: Start both masters"), "{out}");
}
