//! `slotlab check`, `compare` and `search`.

use crate::support::{UNWRAPPED, text};
use serde_json::{Value, json};
use std::io::Write;
use std::path::Path;
use std::process::{Command, Stdio};

/// Two masters share the first host.
const TWO_HOSTS: &str = "\
b6589fc6ab0dc82cf12099d1c2d40ab994e8410c 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-5460
356a192b7913b04c54574d18c28d46e6395428ab 10.0.0.2:6379@16379 master - 0 0 2 connected 5461-10921
da4b9237bacccdf19c0760cab7aec4a8359010b0 10.0.0.1:6380@16380 master - 0 0 3 connected 10922-16383
77de68daecd823babbb58edb1c8e14d7106e83bb 10.0.0.2:6380@16380 slave b6589fc6ab0dc82cf12099d1c2d40ab994e8410c 0 0 1 connected
1b6453892473a467d07372d45eb05abc2031647a 10.0.0.1:6381@16381 slave 356a192b7913b04c54574d18c28d46e6395428ab 0 0 2 connected
ac3478d69a3c81fa62e60f5c3696165a4e5e6ac4 10.0.0.2:6381@16381 slave da4b9237bacccdf19c0760cab7aec4a8359010b0 0 0 3 connected
";

/// The exit code, stdout and stderr.
fn run(arguments: &[&str], stdin: &str) -> (i32, String, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_slotlab"));
    command
        .args(arguments)
        .envs(UNWRAPPED)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = command.spawn().expect("it starts");
    // It may have refused its flags already.
    _ = child.stdin.take().expect("a pipe").write_all(stdin.as_bytes());
    let output = child.wait_with_output().expect("it ends");
    (output.status.code().expect("an exit code"), text(&output.stdout), text(&output.stderr))
}

fn slotlab(line: &str, stdin: &str) -> (i32, String, String) {
    run(&line.split(' ').collect::<Vec<_>>(), stdin)
}

fn check(flags: &str, listing: &str) -> (i32, Value) {
    let (code, out, err) = slotlab(&format!("check --state - --json {flags}"), listing);
    (code, serde_json::from_str(&out).unwrap_or_else(|_| panic!("no JSON: {out} {err}")))
}

#[test]
fn check_prints_json_and_exits_with_1_if_a_case_can_stay_down() {
    let (code, report) = check("--seeds 2", TWO_HOSTS);
    let head = |nth: usize| {
        json!(["fault", "scope", "target", "verdict"].map(|field| &report["cases"][nth][field]))
    };
    assert_eq!((code, head(0)), (1, json!(["lose", "host", "10.0.0.1", "stays-down"])));
    assert_eq!(head(1), json!(["lose", "host", "10.0.0.2", "fails-over"]));
    assert_eq!(head(2), json!(["lose", "node", "10.0.0.1:6379", "fails-over"]));
    assert_eq!(
        (&report["fix"]["complete"], &report["fix"]["steps"][0]["node"]),
        (&json!(true), &json!("host-3"))
    );
}

#[test]
fn check_exits_with_0_if_every_case_recovers() {
    let spread = TWO_HOSTS.replace("10.0.0.1:6380", "10.0.0.3:6380");
    let (code, report) = check("--seeds 2", &spread);
    assert_eq!((code, &report["fix"]), (0, &Value::Null));
    let (code, report) = check("--seeds 1 --zone a=10.0.0.1,10.0.0.3 --no-fix", &spread);
    assert_eq!(
        (code, &report["cases"][3]["scope"], &report["cases"][3]["cause"]),
        (1, &json!("zone"), &json!("no-majority"))
    );
}

#[test]
fn results_do_not_depend_on_threads_and_seeds_can_be_shared_out() {
    for command in [
        "check --seeds 4",
        "compare --seeds 3 --vary cluster-node-timeout=1000,2000",
        "search --seeds 8",
    ] {
        let with = |threads| {
            slotlab(&format!("{command} --lab three-zones --json --threads {threads}"), "")
        };
        let one = with(1);
        assert!(one.1.starts_with('{'), "{one:?}");
        assert_eq!(one, with(5), "{command}");
    }
    let longest = |seeds| {
        check(&format!("--no-fix --no-isolate --seeds {seeds}"), TWO_HOSTS).1["cases"][1]["downtime_ms"]["max"].as_u64()
    };
    assert_ne!(longest("0..2"), longest("2..4"));
    assert_eq!(longest("0..4"), longest("0..2").max(longest("2..4")));
}

#[test]
fn the_tutorial_shares_one_network_namespace() {
    let (code, out, _) = slotlab("check tutorial-6 --seeds 1 --verbose", "");
    assert_eq!(code, 1);
    assert!(
        out.contains("Stays down: shared network namespace") && out.contains("No fix was found"),
        "{out}"
    );
}

#[test]
fn a_cluster_that_is_down_says_so() {
    let (code, out, err) =
        slotlab("check --state -", &TWO_HOSTS.replace("10922-16383", "10922-16000"));
    assert!(
        code == 1 && (out.clone() + &err).contains("The cluster is down already"),
        "{code} {out} {err}"
    );
}

#[test]
fn bad_input_exits_with_2_and_names_its_cause() {
    for (line, cause) in [
        ("check", "--state"),
        ("check nodes.txt", "nodes.txt: "),
        ("check --state missing.txt", "missing.txt"),
        ("check --state -", "No cluster recognized"),
        ("check --lab three-zones --seeds 9..3", "9..3"),
        ("check --lab three-zones --zone a=nowhere", "nowhere"),
        ("check --lab three-zones --bind 0.0.0.0", "--bind"),
        ("compare --lab three-zones --vary colour=red", "colour"),
        ("compare --lab three-zones --case lose:host:nowhere", "nowhere"),
        ("search --lab three-zones --goal happiness", "happiness"),
        ("search --lab three-zones --faults flood", "flood"),
    ] {
        let (code, out, err) = slotlab(line, "hello\n");
        assert!(code == 2 && out.is_empty() && err.contains(cause), "{line}: {code} {out} {err}");
    }
}

#[test]
fn a_large_job_states_its_estimate_first() {
    use std::io::{BufRead, BufReader};
    let mut command = Command::new(env!("CARGO_BIN_EXE_slotlab"));
    command
        .args(["check", "--lab", "three-zones", "--seeds", "1000000", "--threads", "1"])
        .stderr(Stdio::piped());
    let mut child = command.spawn().expect("it starts");
    let first = BufReader::new(child.stderr.take().expect("a pipe")).lines().next();
    _ = (child.kill(), child.wait());
    assert!(
        first
            .expect("a line")
            .expect("text")
            .starts_with("slotlab: estimate: 30000000 runs take about")
    );
}

#[test]
fn the_replay_of_a_hit_counts_the_same_lost_writes() {
    let file =
        Path::new(env!("CARGO_TARGET_TMPDIR")).join("found.json").to_string_lossy().into_owned();
    let count = |text: &str| {
        text.rsplit_once(" acknowledged write")
            .and_then(|(before, _)| before.rsplit(' ').next()?.parse::<u32>().ok())
    };
    for fault in ["partition", "failover", "restart"] {
        let (code, found, _) = run(
            &["search", "--nodes", "6", "--replicas", "1", "--faults", fault, "--record", &file],
            "",
        );
        assert!(code == 1 && found.contains("#run=") && Some(0) < count(&found), "{found}");
        let (code, replayed, _) = run(&["replay", &file], "");
        assert_eq!(
            (code, count(&replayed)),
            (0, count(&found)),
            "{found}{:?}",
            replayed.lines().nth_back(1)
        );
    }
}

#[test]
fn compare_exports_csv_and_svg() {
    let export = |form| {
        slotlab(&format!("compare --lab three-zones --seeds 2 --vary latency=1,50 {form}"), "").1
    };
    assert_eq!(export("--csv").lines().count(), 5);
    assert!(export("--svg").starts_with("<svg"));
}
