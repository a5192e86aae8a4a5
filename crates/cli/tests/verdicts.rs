//! Inputs on which a verdict must be right or withheld. The expected results were measured on real servers.

use crate::support::{UNWRAPPED, text};
use serde_json::{Value, json};
use std::path::Path;
use std::process::Command;

/// Runs a command line in `tests/cases/what-if`, with `+` for a space. Returns the exit code, stdout and stderr.
pub(crate) fn slotlab(line: &str) -> (i32, String, String) {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/cases/what-if");
    let words = line
        .split(' ')
        .map(|word| word.replace('+', " ").replace("$TMP", env!("CARGO_TARGET_TMPDIR")));
    let mut command = Command::new(env!("CARGO_BIN_EXE_slotlab"));
    let output = command.current_dir(folder).envs(UNWRAPPED).args(words).output().expect("it runs");
    (output.status.code().expect("an exit code"), text(&output.stdout), text(&output.stderr))
}

pub(crate) fn json_of(line: &str) -> (i32, Value) {
    let (code, out, err) = slotlab(&format!("{line} --seeds 1 --json"));
    (code, serde_json::from_str(&out).unwrap_or_else(|_| panic!("{line}: {out} {err}")))
}

/// Writes a file into `$TMP`.
pub(crate) fn write(name: &str, contents: &str) {
    std::fs::write(Path::new(env!("CARGO_TARGET_TMPDIR")).join(name), contents).expect("a file");
}

fn check(flags: &str) -> (i32, Value) {
    json_of(&format!("check --no-fix {flags}"))
}

pub(crate) fn cases(report: &Value) -> impl Iterator<Item = &Value> {
    report["cases"].as_array().expect("a list").iter()
}

fn case<'a>(report: &'a Value, fault: &str, target: &str) -> &'a Value {
    let found = cases(report).find(|case| case["fault"] == fault && case["target"] == target);
    found.unwrap_or_else(|| panic!("{fault} {target}: {report}"))
}

pub(crate) fn has(value: &Value, part: &str) -> bool {
    value.to_string().contains(part)
}

#[test]
fn a_cluster_that_stays_down_gets_the_true_cause() {
    for (flags, target, cause) in [
        ("--state open-slot-32.txt", "10.0.0.11:6379", "open-slot"),
        ("--state open-slot-6.txt", "10.0.0.11:6379", "open-slot"),
        ("--state open-slot-6.txt", "10.0.0.12:6379", "open-slot"),
        (
            "--state open-slot-6.txt --conf cluster-require-full-coverage+no",
            "10.0.0.11:6379",
            "open-slot",
        ),
        (
            "--state uneven.txt --server redis:8.8 --conf cluster-allow-replica-migration+yes",
            "127.0.0.13:6379",
            "no-replica",
        ),
        ("--state healthy.txt --wait 1", "10.0.0.1:6379", "wait-unsatisfied"),
        ("--state healthy.txt --wait 1", "10.0.0.1:6380", "wait-unsatisfied"),
        ("--state healthy.txt --conf requirepass+example", "10.0.0.1:6379", "replica-password"),
        ("--state ../pasted/pod-table/state.txt", "worker-0", "no-replica"),
        ("--state pods.txt --host w=10.244.1.5,10.244.1.6", "w", "no-replica"),
        ("--lab ../compose/foreign-snapshot", "alpha", "snapshot-version"),
    ] {
        let (code, report) = check(&format!("--no-isolate {flags}"));
        let case = case(&report, "lose", target);
        assert_eq!(
            json!([code, case["verdict"], case["cause"]]),
            json!([1, "stays-down", cause]),
            "{flags}"
        );
    }
    let (code, report) = check("--state ../pasted/lost-address/state.txt");
    assert!(code == 1 && has(&report, "no-address") && !has(&report, "stale"), "{report}");
}

#[test]
fn clusters_that_recover_pass() {
    for flags in [
        "healthy.txt",
        "open-slot-6.txt --server valkey:9.1",
        "../pasted/entry-localhost/state.txt",
    ] {
        let (code, report) = check(&format!("--state {flags}"));
        assert!(code == 0 && report["passed"] == true, "{flags}: {report}");
    }
}

#[test]
fn a_crash_follows_the_restart_policy_and_can_lose_a_shard() {
    let (code, report) = check("--lab restart-always");
    let crash = case(&report, "crash", "redis-1");
    assert_eq!(json!([code, crash["verdict"], crash["data_lost"]]), json!([1, "loses-data", true]));
    assert!(
        slotlab("check --lab restart-always --seeds 1 --no-fix")
            .1
            .contains("all of the shard’s data")
    );
    assert_eq!(check("--lab restart-always --conf appendonly+yes").0, 0);
    assert_eq!(check("--state healthy.txt --also crash").0, 1);
}

#[test]
fn without_its_preconditions_there_is_no_verdict() {
    write(
        "no-replconf.conf",
        "user repl on >secret +psync +ping\nmasteruser repl\nmasterauth secret",
    );
    for (line, reason, part) in [
        ("check --state healthy.txt --conf $TMP/no-replconf.conf", "copy-differs", "ACL"),
        ("check --state loading-replica.json", "copy-differs", "127.0.0.12:6380"),
        ("check --state healthy.txt --conf rename-command+psync+x", "copy-differs", "PSYNC"),
        (
            "check --state healthy.txt --conf cluster-preferred-endpoint-type+hostname",
            "copy-differs",
            "announce-hostname",
        ),
        ("check --state healthy.txt --wait 2", "no-writes", "no write was acknowledged"),
        ("search --state healthy.txt --wait 2", "no-writes", "WAIT 2"),
        ("search --state healthy.txt --conf user+default+off", "no-writes", "NOAUTH"),
        ("check --state healthy.txt --conf maxmemory+1", "no-writes", "OOM"),
    ] {
        let (code, report) = json_of(line);
        assert!(
            code == 2 && report["no_verdict"] == reason && has(&report["error"], part),
            "{line}: {report}"
        );
    }
    let (code, report) = check("--state ../pasted/all-suspected/state.txt");
    assert!(code != 0 && cases(&report).count() == 0, "{report}");
    assert_eq!(json_of("compare --state healthy.txt --vary min-replicas-to-write=2,3").0, 2);
}

#[test]
fn guessed_placement_is_in_the_headline() {
    for flags in
        ["--state pods.txt", "--lab restart-always", "--state ../pasted/entry-loopback/state.txt"]
    {
        let headline = &check(flags).1["headline"];
        assert!(
            has(headline, "placement unknown") && !has(headline, "survives"),
            "{flags}: {headline}"
        );
    }
    let headline = &check("--state healthy.txt").1["headline"];
    assert_eq!(headline, "The cluster recovers in the 18 cases tried, but can lose writes in 6");
    let zones = "--zone a=10.244.1.5,10.244.1.6 --zone b=10.244.1.6,10.244.2.5";
    assert_eq!(slotlab(&format!("check --state pods.txt {zones}")).0, 2);
}

#[test]
fn lost_writes_follow_the_stated_rate() {
    let lost = |flags: &str| {
        let (_, report) = check(&format!("--lab three-hosts --case isolate:node:host-1a {flags}"));
        report["cases"][0]["lost_writes"]["max"].as_u64().unwrap_or_else(|| panic!("{report}"))
    };
    // An isolated master accepts writes for one to one and a half node timeouts of 5 s.
    for (rate, latency) in [(1, 0), (334, 0), (501, 0), (1000, 1), (1000, 20), (50, 200)] {
        let count = lost(&format!("--write-rate {rate} --latency {latency}"));
        assert!((rate * 9 / 2..=rate * 8).contains(&count), "{rate} {latency}: {count}");
    }
}

#[test]
fn the_share_of_slots_that_are_down_is_reported() {
    let line = "compare --state no-replicas.txt --vary cluster-require-full-coverage";
    let values = &json_of(line).1["values"];
    assert_eq!(json!([0, 1].map(|nth| &values[nth]["case"]["slots_down"])), json!([5461, 16384]));
    assert!(slotlab(&format!("{line} --seeds 1")).1.contains("33%"));
    let (code, report) = check("--state uncovered.txt --conf cluster-require-full-coverage+no");
    assert!(code == 1 && has(&report["error"], "383 of 16384"), "{report}");
}

#[test]
fn results_name_the_version_and_no_password() {
    let flags =
        "--state healthy.txt --conf requirepass+hunter2 --conf masterauth+hunter2 --seeds 1";
    for (command, version) in [("check", "Redis 7.0"), ("check --json", "redis:7.0")] {
        let (code, out, err) = slotlab(&format!("{command} {flags}"));
        assert!(
            code == 0 && out.contains(version) && !(out.clone() + &err).contains("hunter2"),
            "{out}"
        );
    }
    let (_, found) = json_of(&format!("search {flags} --faults restart"));
    let recording =
        slotlab_engine::timeline::Recording::read(found["link"].as_str().expect("a link"));
    assert!(!recording.expect("it opens").to_json().contains("hunter2"));
    assert!(has(&found["result"], "all of the data"), "{found}");
}

#[test]
fn frozen_nodes_and_new_addresses_are_tried_on_request() {
    let (code, report) = check("--state pods.txt --conf appendonly+yes --also pause,new-address");
    assert_eq!(
        json!([code, case(&report, "pause", "10.244.1.5:6379")["verdict"]]),
        json!([1, "fails-over"])
    );
    let results = |target: &str| -> Value {
        let moved =
            cases(&report).filter(|it| it["fault"] == "new-address" && it["target"] == target);
        moved.map(|it| json!([it["disk"], it["cause"], it["data_lost"]])).collect()
    };
    assert_eq!(results("10.244.1.5:6379"), json!([["kept", null, false], ["lost", null, false]]));
    assert_eq!(
        results("all"),
        json!([["kept", "addresses-changed", null], ["lost", "disk-lost", true]])
    );
}

#[test]
fn limits_decide_the_exit_code() {
    let limits = [
        "--max-downtime 5s",
        "--max-downtime 20000",
        "--max-lost-writes 0",
        "--max-lost-writes 100",
    ];
    assert_eq!(limits.map(|limit| check(&format!("--lab three-hosts {limit}")).0), [1, 0, 1, 0]);
}

#[test]
fn equal_rows_are_grouped_and_the_worst_comes_first() {
    let (_, out, _) = slotlab("check --state swap.txt --seeds 1 --no-fix --no-isolate");
    let rows: Vec<&str> =
        out.lines().filter(|line| line.starts_with("  ") && line.contains('%')).collect();
    assert!(
        rows.len() == 4 && rows[0].contains("Stays down") && rows[3].contains("Stays up"),
        "{out}"
    );
}

#[test]
fn a_node_that_starts_before_the_others_does_not_delay_failovers_in_a_large_copy() {
    let line = "check --state lone-host-61.txt --no-fix --seeds 2 --case lose:node:10.0.0.13:6379 --max-downtime 25s";
    let (code, out, _) = slotlab(line);
    assert_eq!(code, 0, "{out}");
}
