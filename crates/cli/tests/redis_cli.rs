//! Tests that the real `redis-cli --cluster` prints the same against simulated nodes as against real ones.
//!
//! The same steps run against both at the same time. Ids and ports are replaced by the node's number. The duration of
//! the join and the hash table order of the nodes are random, so progress dots are removed and such lines are sorted.

use crate::support::needs::{Need, skipped};
use crate::support::{Real, Served, WAIT_TIMEOUT, ports, redis_cli, say, talk, text};
use crate::transcript;
use std::time::{Duration, Instant};

const NODES: u16 = 6;

/// The steps, in order. `@2` is a node's address (`@9` one where no node listens), and `#2` its id. A step without
/// `--cluster` is a command for node 0, or for the node that it names.
const STEPS: &[&str] = &[
    "--cluster create @0 @1",
    "--cluster create @0 @1 @2 @5 --cluster-yes",
    "--cluster create @0 @1 @2 @5 --cluster-yes",
    "--cluster check @0",
    "--cluster info @1",
    "--cluster add-node @3 @0",
    "--cluster add-node @3 @0",
    "--cluster add-node @9 @0",
    "fill",
    "--cluster reshard @0 --cluster-from #0 --cluster-to #1 --cluster-slots 80 --cluster-yes",
    "--cluster rebalance @1 --cluster-threshold 10",
    "--cluster rebalance @1 --cluster-threshold 1",
    "--cluster reshard @0 --cluster-from #0 --cluster-to #3 --cluster-slots 60 --cluster-yes",
    "--cluster reshard @0 --cluster-from #0 --cluster-to #0 --cluster-slots 7 --cluster-yes",
    "--cluster reshard @0 --cluster-from #0 --cluster-to nonsense --cluster-slots 7 --cluster-yes",
    "--cluster check @3",
    "--cluster add-node @4 @0 --cluster-slave --cluster-master-id #3",
    "--cluster check @1",
    "-p 0 CLUSTER SETSLOT 6000 IMPORTING #1",
    "-p 1 CLUSTER SETSLOT 6000 MIGRATING #0",
    "--cluster check @2",
    "--cluster fix @2",
    "--cluster del-node @0 #1",
    "--cluster del-node @0 #4",
    "--cluster call @0 PING",
    "--cluster set-timeout @0 10",
    "--cluster set-timeout @0 12000",
    "-p 1 CONFIG GET cluster-node-timeout",
    "--cluster reshard @0 --cluster-from #3 --cluster-to #2 --cluster-slots 60 --cluster-yes",
    "--cluster del-node @0 #3",
    "--cluster check @0",
];

/// A cluster that the steps run against.
struct TestCluster {
    port: u16,
    /// A port on which no server listens.
    unused_port: u16,
    ids: Vec<String>,
}

impl TestCluster {
    fn new(port: u16, unused_port: u16) -> TestCluster {
        let id = |port: u16| text(&redis_cli(&["-p", &port.to_string(), "CLUSTER", "MYID"]).stdout);
        let ids = (port..port + NODES).map(|port| id(port).trim().to_owned()).collect();
        TestCluster { port, unused_port, ids }
    }
    /// Runs a step, and returns its standard output, standard error and exit code.
    fn run(&self, step: &str) -> String {
        if step == "fill" {
            return self.fill();
        }
        let words: Vec<String> = step.split(' ').map(|word| self.word(word)).collect();
        let mut words: Vec<&str> = words.iter().map(String::as_str).collect();
        let port;
        if words[0] == "-p" {
            port = (self.port + words[1].parse::<u16>().expect("a node's number")).to_string();
            words[1] = &port;
        }
        let output = redis_cli(&words);
        let said = format!(
            "{}--\n{}exit {:?}\n",
            text(&output.stdout),
            text(&output.stderr),
            output.status.code()
        );
        self.settle(step);
        self.masked(&said)
    }
    fn word(&self, word: &str) -> String {
        let node = || word[1..].parse::<u16>().expect("a node's number");
        match word.as_bytes()[0] {
            b'@' if word == "@9" => format!("127.0.0.1:{}", self.unused_port),
            b'@' => format!("127.0.0.1:{}", self.port + node()),
            b'#' => self.ids[usize::from(node())].clone(),
            _ => word.to_owned(),
        }
    }
    /// 300 keys through -c, 100 of them in slots of node 0 or wherever they belong.
    fn fill(&self) -> String {
        let port = self.port.to_string();
        let set = |n: u32| {
            let (key, value) = (format!("key:{n}"), format!("value {n}"));
            text(&redis_cli(&["-c", "-p", &port, "SET", &key, &value]).stdout)
        };
        (0..60).map(set).collect()
    }
    /// Waits until all nodes that are in the cluster see the same one, replicas included.
    fn settle(&self, step: &str) {
        let began = Instant::now();
        loop {
            let views = (self.port..self.port + NODES).map(view);
            let joined: Vec<_> = views.filter(|(_, nodes)| 1 < nodes.len()).collect();
            let agrees = |nodes: &Vec<String>| nodes.len() == joined.len() && *nodes == joined[0].1;
            if joined.iter().all(|(is_ok, nodes)| *is_ok && agrees(nodes)) {
                return;
            }
            assert!(began.elapsed() < 3 * WAIT_TIMEOUT, "no agreement after {step}: {joined:#?}");
            std::thread::sleep(Duration::from_millis(100));
        }
    }
    /// Replaces ids and ports with node numbers, and sorts the lines that are in hash table order.
    fn masked(&self, said: &str) -> String {
        let mut said = said.replace(&format!("127.0.0.1:{}", self.unused_port), "node9");
        for n in 0..NODES {
            said = said.replace(&format!("127.0.0.1:{}", self.port + n), &format!("node{n}"));
        }
        for (n, id) in self.ids.iter().enumerate() {
            said = said.replace(id.as_str(), &format!("id{n}"));
            said = said.replace(&id[..8], &format!("id{n}"));
        }
        sorted_rows(&transcript::canonical(&said))
    }
}

/// Whether a node sees the cluster as ok, and the id, master and slots of each node that it knows.
fn view(port: u16) -> (bool, Vec<String>) {
    let reply = text(&talk(port, b"CLUSTER INFO\r\nCLUSTER NODES\r\nQUIT\r\n"));
    let node = |line: &str| {
        // Only a node itself lists its open slots.
        let words: Vec<&str> = line.split(' ').filter(|word| !word.starts_with('[')).collect();
        words.get(8..).map(|slots| format!("{} {} {slots:?}", words[0], words[3]))
    };
    let mut nodes: Vec<String> = reply.lines().filter_map(node).collect();
    nodes.sort();
    (reply.contains("cluster_state:ok"), nodes)
}

/// Sorts each group of adjacent lines that has one line per node.
fn sorted_rows(said: &str) -> String {
    let is_row = |line: &str| {
        line.contains(" -> ")
            || line.starts_with("[WARNING] Node ")
            || line.contains(": PONG")
            || line.contains("setting node-timeout")
    };
    let mut rows: Vec<&str> = Vec::new();
    let mut out = String::new();
    for line in said.split_inclusive('\n') {
        if is_row(line) {
            rows.push(line);
            continue;
        }
        rows.sort_unstable();
        out.extend(rows.drain(..));
        out += line;
    }
    out.extend(rows);
    out
}

#[test]
fn cluster_commands_say_what_they_say_against_real_servers() {
    if skipped(&[Need::Server]) {
        return;
    }
    let real = Real::start(NODES, true);
    let served = Served::start(NODES, &["--empty"]);
    let unused_port = ports::free("127.0.0.1", 1);
    let (theirs, ours) =
        (TestCluster::new(real.port, unused_port), TestCluster::new(served.port, unused_port));
    let mut different = Vec::new();
    for step in STEPS {
        let (theirs, ours) = std::thread::scope(|scope| {
            let theirs = scope.spawn(|| theirs.run(step));
            let ours = ours.run(step);
            (theirs.join().expect("it runs"), ours)
        });
        let same = theirs == ours;
        say(&format!("redis_cli: {step}: {}", if same { "the same" } else { "different" }));
        if !same {
            different.push(format!("{step}\n--- real\n{theirs}\n--- ours\n{ours}"));
        }
    }
    assert!(different.is_empty(), "{} differ:\n{}", different.len(), different.join("\n"));
}
