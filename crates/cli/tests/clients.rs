//! Runs real clients (redis-py, ioredis, node-redis and redis-benchmark) against `slotlab serve` through a failover, a
//! partition and a reshard.
//!
//! Each client runs in its own process, and is told for each phase how long to work and whether errors are expected. A
//! phase without a fault allows no errors. One with a fault allows only the errors that a client reports when a node
//! does not answer.

use crate::support::needs::{Need, skipped};
use crate::support::{Real, Served, programs, redis_cli, say, text};
use std::io::{BufRead, BufReader, Write};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};
use std::time::{Duration, Instant};

/// The time that a cluster may need to recover after the last fault. It is as long as in
/// `crates/engine/tests/engine/properties/chaos.rs`, since a half-open replication link is given up only after 60 s.
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(90);

/// A running client process.
struct Client {
    process: Child,
    stdin: ChildStdin,
    answers: BufReader<ChildStdout>,
}

impl Client {
    fn start(command: &mut Command) -> Client {
        let mut process =
            command.stdin(Stdio::piped()).stdout(Stdio::piped()).spawn().expect("it starts");
        let stdin = process.stdin.take().expect("it is piped");
        let answers = BufReader::new(process.stdout.take().expect("it is piped"));
        let mut client = Client { process, stdin, answers };
        assert!(client.answer().contains("ready"), "it is ready");
        client
    }
    fn answer(&mut self) -> String {
        let mut line = String::new();
        self.answers.read_line(&mut line).expect("it answers");
        line.trim_end().to_owned()
    }
    /// Lets the client work for `seconds`, and calls `meanwhile` during that time.
    fn phase(&mut self, name: &str, seconds: u32, fault: bool, meanwhile: impl FnOnce()) {
        let errors = if fault { "yes" } else { "no" };
        writeln!(self.stdin, "{seconds} {errors}").expect("it listens");
        std::thread::sleep(Duration::from_millis(300));
        meanwhile();
        let said = self.answer();
        say(&format!("clients: {name}: {said}"));
        assert!(
            said.contains("\"unexpected\": []") || said.contains("\"unexpected\":[]"),
            "{said}"
        );
        let idle = said.contains("\"done\": 0,") || said.contains("\"done\":0,");
        assert!(fault || !idle, "{name}: nothing was done");
    }
}

impl Drop for Client {
    fn drop(&mut self) {
        // It may have ended by itself.
        _ = self.process.kill();
        _ = self.process.wait();
    }
}

/// Waits until every master with slots answers and every node that runs sees the cluster as ok: on a
/// busy machine a failover takes longer than its phase.
fn settled(served: &Served) {
    let ask = |port: u16, words: &[&str]| {
        let port = port.to_string();
        text(&redis_cli(&[&["-p", &port], words].concat()).stdout)
    };
    let is_up = |port| ask(port, &["PING"]).contains("PONG");
    let sees_ok = |port| ask(port, &["CLUSTER", "INFO"]).contains("cluster_state:ok");
    let owner = |line: &str| {
        let words: Vec<&str> = line.split(' ').collect();
        let address = words.get(1)?.split('@').next()?;
        (words.len() > 8).then(|| address.rsplit(':').next()?.parse().ok())?
    };
    let ports = served.port..served.port + 6;
    let is_settled = || {
        let nodes = ask(served.port, &["CLUSTER", "NODES"]);
        nodes.lines().filter_map(owner).all(is_up)
            && ports.clone().filter(|&port| is_up(port)).all(sees_ok)
    };
    let began = Instant::now();
    while began.elapsed() < RECOVERY_TIMEOUT {
        if is_settled() {
            return;
        }
        std::thread::sleep(Duration::from_millis(100));
    }
    // This failure is rare and happens on busy machines, so print each node's view and what failed.
    for port in ports {
        say(&format!("{port}:\n{}", ask(port, &["CLUSTER", "NODES"])));
    }
    say(&served.order(served.port, &["story"]));
    panic!("the simulated cluster does not settle");
}

/// A failover, a partition and a reshard, with calm phases between.
///
/// The reshard is last, since any later failover can lose the slot that moved last. Redis 7.0.15 clears the mark of a
/// slot that its owner did not claim (`owner_not_claiming_slot`) only when a claim differs from what it knows, so
/// waiting does not help.
fn run_scenario(name: &str, served: &Served, client: &mut Client) {
    let node = |n: u16| (served.port + n).to_string();
    let order = |words: &[&str]| assert_eq!(served.order(served.port, words), "OK\n", "{words:?}");
    let said = |what: &str| format!("{name}, {what}");
    client.phase(&said("calm"), 2, false, || {});
    client.phase(&said("a master is killed"), 6, true, || order(&["kill", &node(1)]));
    settled(served);
    client.phase(&said("after the failover"), 2, false, || {});
    client.phase(&said("it comes back"), 3, false, || order(&["start", &node(1)]));
    settled(served);
    client.phase(&said("a master is cut off"), 7, true, || {
        order(&["partition", &node(2), "|", "rest"])
    });
    client.phase(&said("the way is open again"), 5, true, || order(&["heal"]));
    settled(served);
    client.phase(&said("after the partition"), 2, false, || {});
    client.phase(&said("slots move"), 5, false, || reshard(&node(0)));
    settled(served);
    client.phase(&said("calm again"), 2, false, || {});
}

/// 20 slots with their keys go from the first shard to the last.
fn reshard(port: &str) {
    let nodes = text(&redis_cli(&["-p", port, "CLUSTER", "NODES"]).stdout);
    let owner = |slots: &str| {
        let line = nodes.lines().find(|line| line.ends_with(slots));
        line.and_then(|line| line.split(' ').next()).expect("the slots have a master")
    };
    let address = format!("127.0.0.1:{port}");
    let (from, to) = (owner(" 0-5460"), owner(" 10923-16383"));
    let run = redis_cli(&[
        "--cluster",
        "reshard",
        &address,
        "--cluster-from",
        from,
        "--cluster-to",
        to,
        "--cluster-slots",
        "20",
        "--cluster-yes",
    ]);
    assert!(run.status.success(), "{}", text(&run.stdout));
}

fn cluster() -> Served {
    Served::start(6, &["--replicas", "1", "--conf", "cluster-node-timeout 1000"])
}

fn redis_py(protocol: &str) {
    if skipped(&[Need::Cli, Need::RedisPy]) {
        return;
    }
    let served = cluster();
    let script = crate::support::harness::root().join("crates/cli/tests/clients/redis_py.py");
    let mut command = programs::python().expect("Python");
    command.arg(script).args([&served.port.to_string(), protocol]);
    let mut client = Client::start(&mut command);
    run_scenario(&format!("redis-py, RESP{protocol}"), &served, &mut client);
}

#[test]
fn redis_py_goes_through_all_of_it_in_resp2() {
    redis_py("2");
}

#[test]
fn redis_py_goes_through_all_of_it_in_resp3() {
    redis_py("3");
}

/// Runs the scenario with the Node.js client in `package`, driven by `script`.
fn for_node(name: &str, package: &'static str, script: &str) {
    if skipped(&[Need::Cli, Need::NodePackage(package)]) {
        return;
    }
    let served = cluster();
    let script = crate::support::harness::root().join("crates/cli/tests/clients").join(script);
    let mut client = Client::start(Command::new("node").arg(script).arg(served.port.to_string()));
    run_scenario(name, &served, &mut client);
}

#[test]
fn ioredis_goes_through_all_of_it() {
    for_node("ioredis", "ioredis", "ioredis.mjs");
}

#[test]
fn node_redis_goes_through_all_of_it() {
    for_node("node-redis", "@redis/client", "node_redis.mjs");
}

#[test]
fn redis_benchmark_completes() {
    if skipped(&[Need::Server, Need::Benchmark]) {
        return;
    }
    let served = Served::start(3, &[]);
    let real = Real::start(1, false);
    let run = |port: u16, more: &[&str]| {
        let port = port.to_string();
        let output = programs::benchmark()
            .args(["-p", &port, "-t", "set,get", "-n", "10000", "-q"])
            .args(more)
            .output()
            .expect("it runs");
        assert!(output.status.success(), "{}", text(&output.stderr));
        // Progress lines overwrite each other with carriage returns, so a result is the last text on its line.
        let said = text(&output.stdout);
        let results = said.split(['\r', '\n']).filter(|line| line.contains("requests per second"));
        results.map(|line| line.trim().to_owned()).collect::<Vec<_>>()
    };
    let ours = run(served.port, &["--cluster"]);
    let theirs = run(real.port, &[]);
    say(&format!("benchmark: 3 simulated masters: {}", ours.join("; ")));
    say(&format!("benchmark: one real redis-server: {}", theirs.join("; ")));
    assert_eq!((ours.len(), theirs.len()), (2, 2), "SET and GET");
}
