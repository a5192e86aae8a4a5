//! Tests `--setup` with scripts that create a cluster by hand or generate its project.

use crate::support::{Served, ask, ports, slotlab, temporary_file};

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
    let _served = Served::project(port, &["--lab", &compose, "--setup", &script]);
    let (reply, recording) = (ask(port, "CLUSTER INFO"), ask(port, "SLOTLAB RECORD"));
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
        for (command, expected) in [("serve", 1), ("check", 2)] {
            let (code, _, err) =
                slotlab(&[command, "--nodes", "1", "--empty", "--port", &port, "--setup", &script]);
            assert!(code == expected && err.contains("failing.sh: "), "{line}: {code} {err}");
            assert!(err.to_lowercase().contains("line 2") && !err.contains("hunter"), "{err}");
        }
    }
}

#[test]
fn a_generated_compose_file_decides_the_version_and_added_ports_survive_down_and_up() {
    let port = ports::free("127.0.0.1", 2);
    let service = format!(
        "{{image: 'redis:7.4', command: redis-server --port {port} --cluster-enabled yes}}"
    );
    let script =
        format!("cat > compose.yaml <<END\nservices:\n  a: {service}\n  b: {service}\nEND\n");
    let script = temporary_file("setup-publish/setup.sh", script);
    let folder = script.trim_end_matches("setup.sh");
    let _served =
        Served::project(port, &["--lab", folder, "--publish", "--speed", "20", "--setup", &script]);
    // In this order the containers exchange their addresses.
    let line = "docker compose down; docker compose up -d b; docker compose up -d; sleep 1";
    assert!(ask(port, &format!("SLOTLAB sh '{line}'")).contains("Started"));
    for (name, local) in [("a", port), ("b", port + 1)] {
        let id = ask(
            local,
            &format!("SLOTLAB docker compose exec -T {name} redis-cli -p {port} cluster myid"),
        );
        let nodes = ask(local, "CLUSTER NODES");
        assert!(nodes.starts_with(&format!("{id} 127.0.0.1:{local}@")), "{id}\n{nodes}");
        assert!(ask(local, "INFO server").contains("redis_version:7.4"));
    }
}
