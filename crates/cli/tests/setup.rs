//! `--setup`: scripts that create a cluster by hand or generate its project.

use crate::support::{Served, ask, ports, slotlab, temporary_file};
use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};

/// A project without `redis.conf` and without slots: its Compose file and its setup script.
fn project(folder: &str, port: u16) -> [String; 2] {
    let compose = format!(
        "services:\n  a:\n    image: redis:7.0\n    command: redis-server /conf/redis.conf\n    \
         volumes: ['./conf:/conf']\n    ports: ['{port}:6379']\n"
    );
    let script = "set -e\r\nmkdir conf\r\necho cluster-enabled yes > conf/redis.conf\r\n\
        docker compose up -d\r\ndocker compose exec a redis-cli cluster addslotsrange 0 16383\r\n";
    [("compose.yaml", &*compose), ("set up.sh", script)]
        .map(|(name, text)| temporary_file(&format!("{folder}/{name}"), text))
}

#[test]
fn a_generated_project_is_ready_at_the_serving_line_and_its_recording_replays() {
    let port = ports::free("127.0.0.1", 1);
    let [compose, script] = project("setup-serve", port);
    let mut process = Command::new(env!("CARGO_BIN_EXE_slotlab"))
        .args(["serve", "--quiet", "--lab", &compose, "--setup", &script])
        .stderr(Stdio::piped())
        .spawn()
        .expect("it starts");
    let mut lines = BufReader::new(process.stderr.take().expect("a pipe")).lines();
    assert!(lines.any(|line| line.expect("a text").contains("slotlab: serving")));
    let (reply, recording) = (ask(port, "CLUSTER INFO"), ask(port, "SLOTLAB RECORD"));
    _ = (process.kill(), process.wait());
    assert!(reply.contains("cluster_state:ok"), "{reply}");
    let (code, log, err) = slotlab(&["replay", &temporary_file("setup.json", recording)]);
    assert!(code == 0 && log.contains("addslotsrange"), "{log} {err}");
}

#[test]
fn simulated_time_passes_for_the_script_even_if_the_clock_is_stopped() {
    let served =
        Served::start(3, &["--speed", "0", "--setup", &temporary_file("sleep.sh", "sleep 100")]);
    let recording: serde_json::Value =
        serde_json::from_str(&ask(served.port, "SLOTLAB RECORD")).expect("JSON");
    assert!(Some(100_000_000) < recording["at"].as_u64(), "{recording}");
}

#[test]
fn a_script_that_does_not_succeed_is_named_with_its_line() {
    let port = ports::free("127.0.0.1", 1).to_string();
    for line in ["echo $PASS >&2; exit 3", "kubectl get pods", "while true; do sleep 60; done"] {
        let script = temporary_file("failing.sh", format!("PASS=hunter2\n{line}\n"));
        for (command, expected) in [("serve", 1)] {
            let (code, _, err) =
                slotlab(&[command, "--nodes", "1", "--empty", "--port", &port, "--setup", &script]);
            assert!(code == expected && err.contains("failing.sh: "), "{line}: {code} {err}");
            assert!(err.to_lowercase().contains("line 2") && !err.contains("hunter"), "{err}");
        }
    }
}
