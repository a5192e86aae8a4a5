//! Tests that every address that a client can follow from a reply is a port of `slotlab serve`, so that the client
//! stays in the simulation.

use crate::support::needs::{Need, skipped};
use crate::support::{Real, WAIT_TIMEOUT, ports, redis_cli, text};
use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::PathBuf;
use std::process::{Child, ChildStderr, Command, Stdio};
use std::time::{Duration, Instant};

/// `slotlab serve` on a loopback address that no other test uses.
struct Simulated {
    process: Child,
    _stderr: BufReader<ChildStderr>,
    host: &'static str,
    port: u16,
    /// What it printed up to "serving".
    printed: String,
}

impl Simulated {
    fn start(host: &'static str, port: u16, args: &[&str]) -> Simulated {
        let mut process = Command::new(env!("CARGO_BIN_EXE_slotlab"))
            .args(["serve", "--quiet", "--speed", "20", "--bind", host])
            .args(args)
            .stderr(Stdio::piped())
            .spawn()
            .expect("slotlab starts");
        let mut stderr = BufReader::new(process.stderr.take().expect("a pipe"));
        let mut printed = String::new();
        while !printed.contains("slotlab: serving") {
            assert_ne!(stderr.read_line(&mut printed).expect("text"), 0, "{printed}");
        }
        let simulated = Simulated { process, _stderr: stderr, host, port, printed };
        wait_until(|| simulated.cli("cluster info").contains("cluster_state:ok"));
        simulated
    }

    fn cli(&self, line: &str) -> String {
        cli(self.host, self.port, line)
    }
}

impl Drop for Simulated {
    fn drop(&mut self) {
        _ = self.process.kill();
        _ = self.process.wait();
    }
}

fn cli(host: &str, port: u16, line: &str) -> String {
    let port = port.to_string();
    let words: Vec<&str> = ["-h", host, "-p", &port].into_iter().chain(line.split(' ')).collect();
    text(&redis_cli(&words).stdout).trim().to_owned()
}

#[track_caller]
fn wait_until(mut condition: impl FnMut() -> bool) {
    let began = Instant::now();
    while !condition() {
        assert!(began.elapsed() < 3 * WAIT_TIMEOUT, "the condition never held");
        std::thread::sleep(Duration::from_millis(50));
    }
}

fn temporary(name: &str, content: &str) -> String {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("addresses").join(name);
    fs::create_dir_all(&folder).expect("a folder");
    fs::write(folder.join(name), content).expect("a file");
    folder.join(name).to_string_lossy().into_owned()
}

/// Three masters, each on a loopback address of its own. Slot 5460 migrates from the first to the second.
fn listing(port: u16) -> String {
    let [a, b, c] = ["a", "b", "c"].map(|letter| letter.repeat(40));
    let at = |nth: u16| format!("127.0.5.10{nth}:{}@{}", port + nth, port + nth + 10_000);
    format!(
        "{a} {} myself,master - 0 0 1 connected 0-5460 [5460->-{b}]\n\
         {b} {} master - 0 0 2 connected 5461-10922\n\
         {c} {} master - 0 0 3 connected 10923-16383\n",
        at(0),
        at(1),
        at(2)
    )
}

#[test]
fn the_real_cluster_behind_a_pasted_state_receives_no_command() {
    if skipped(&[Need::Server, Need::LoopbackAddresses]) {
        return;
    }
    let real = Real::start(3, true);
    let real_ports = [real.port, real.port + 1, real.port + 2];
    let on_real = |port: u16, line: &str| cli("127.0.0.1", port, line);
    let nodes = real_ports.map(|port| format!("127.0.0.1:{port}")).join(" ");
    on_real(real.port, &format!("--cluster create {nodes} --cluster-yes"));
    wait_until(|| real_ports.iter().all(|port| on_real(*port, "cluster info").contains(":ok")));
    let state = temporary("real.txt", &on_real(real.port, "cluster nodes"));
    for port in real_ports {
        assert_eq!(on_real(port, "config resetstat"), "OK");
    }

    let simulated = Simulated::start("127.0.0.81", real.port, &["--state", &state]);
    // One key of each master.
    for key in ["b", "c", "a"] {
        wait_until(|| simulated.cli(&format!("-c set {key} simulated")) == "OK");
        assert_eq!(simulated.cli(&format!("-c get {key}")), "simulated");
    }
    simulated.cli(&format!("--cluster check 127.0.0.81:{}", real.port));

    for port in real_ports {
        // The only connection is the one that sends this `INFO`.
        let stats = on_real(port, "info stats");
        assert!(stats.contains("total_connections_received:1\r"), "{port}: {stats}");
        assert_eq!(on_real(port, "dbsize"), "0");
    }
}

#[test]
fn every_reply_that_names_a_node_names_a_local_port() {
    if skipped(&[Need::Cli, Need::LoopbackAddresses]) {
        return;
    }
    let (host, port) = ("127.0.0.82", ports::free("127.0.0.82", 3));
    let simulated = Simulated::start(host, port, &["--state", &temporary("a.txt", &listing(port))]);
    let mapping = format!("-> {host}:{}\n", port + 2);
    assert!(simulated.printed.contains(&mapping), "{}", simulated.printed);
    assert_eq!(simulated.cli("get a"), format!("MOVED 15495 {host}:{}", port + 2));
    let in_open_slot = (0..).map(|nth| format!("k{nth}"));
    let mut in_open_slot = in_open_slot
        .filter(|key| slotlab_common::primitives::Slot::of(key.as_bytes()).number() == 5460);
    let asked = simulated.cli(&format!("get {}", in_open_slot.next().expect("there is one")));
    assert_eq!(asked, format!("ASK 5460 {host}:{}", port + 1));
    for view in ["nodes", "slots", "shards"] {
        for protocol in ["-2", "-3"] {
            let said = simulated.cli(&format!("{protocol} cluster {view}"));
            assert!(!said.contains("127.0.5.") && 3 <= said.matches(host).count(), "{said}");
        }
    }

    // Order is kept in a pipeline and in a transaction, and a value is never translated.
    let mut stream = TcpStream::connect((host, port)).expect("it listens");
    stream.set_read_timeout(Some(WAIT_TIMEOUT)).expect("a timeout");
    let value = format!("MOVED 15495 127.0.0.1:{}", port + 2);
    let requests =
        format!("ECHO \"{value}\"\r\nGET a\r\nMULTI\r\nCLUSTER SLOTS\r\nEXEC\r\nQUIT\r\n");
    stream.write_all(requests.as_bytes()).expect("it reads");
    let mut said = String::new();
    stream.read_to_string(&mut said).expect("it answers");
    let start = format!("{value}\r\n-MOVED 15495 {host}:{}\r\n+OK\r\n+QUEUED\r\n", port + 2);
    assert!(said.contains(&start) && said.matches("127.0.0.1").count() == 1, "{said}");
}

#[test]
fn announced_addresses_stay_as_they_are_with_a_warning() {
    if skipped(&[Need::Cli, Need::LoopbackAddresses]) {
        return;
    }
    let (host, port) = ("127.0.0.83", ports::free("127.0.0.83", 3));
    let state = temporary("b.txt", &listing(port));
    let simulated = Simulated::start(host, port, &["--state", &state, "--announced-addresses"]);
    assert!(simulated.printed.contains("warning: --announced-addresses"), "{}", simulated.printed);
    assert_eq!(simulated.cli("get a"), format!("MOVED 15495 127.0.5.102:{}", port + 2));
}

#[test]
fn a_lab_redirects_to_published_ports_and_explains_a_missing_one() {
    if skipped(&[Need::Cli, Need::LoopbackAddresses]) {
        return;
    }
    let (host, port) = ("127.0.0.84", ports::free("127.0.0.84", 2));
    let server = |nth: u16, ports: &str| {
        format!(
            "  n{nth}:\n    image: redis:7.0\n    command: redis-server --cluster-enabled yes \
             --protected-mode no\n    ports: [{ports}]\n    networks: {{ lab: {{ ipv4_address: \
             172.30.100.10{nth} }} }}\n"
        )
    };
    let project = format!(
        "services:\n{}{}{}  create:\n    image: redis:7.0\n    depends_on: [n1, n2, n3]\n    \
         networks: [lab]\n    command: redis-cli --cluster create 172.30.100.101:6379 \
         172.30.100.102:6379 172.30.100.103:6379 --cluster-yes\nnetworks:\n  lab:\n    ipam: \
         {{ config: [{{ subnet: 172.30.100.0/24 }}] }}\n",
        server(1, &format!("\"{port}:6379\"")),
        server(2, &format!("\"{}:6379\"", port + 1)),
        server(3, "")
    );
    let simulated = Simulated::start(host, port, &["--lab", &temporary("compose.yml", &project)]);
    assert!(
        simulated.printed.contains("(172.30.100.103:6379) -> no port"),
        "{}",
        simulated.printed
    );
    assert_eq!(simulated.cli("get c"), format!("MOVED 7365 {host}:{}", port + 1));
    let moved = simulated.cli("get a");
    let fallback = moved.strip_prefix(&format!("MOVED 15495 {host}:")).expect(&moved);
    let stream = TcpStream::connect(format!("{host}:{fallback}")).expect("it is open");
    let refusal = BufReader::new(stream).lines().next().expect("a line").expect("text");
    assert!(refusal.contains("--publish"), "{refusal}");
    let inside = simulated.cli("SLOTLAB docker compose exec n1 redis-cli get c");
    assert!(inside.contains("MOVED 7365 172.30.100.102:6379"), "{inside}");

    // Translated replies are shorter than the server's: it must not wait for the missing bytes.
    let mut stream = TcpStream::connect((host, port)).expect("it listens");
    stream.set_read_timeout(Some(WAIT_TIMEOUT)).expect("a timeout");
    let mut replies = BufReader::new(stream.try_clone().expect("two halves")).lines();
    for _ in 0..60 {
        stream.write_all("GET c\r\n".repeat(1_000).as_bytes()).expect("it reads");
        let batch = replies.by_ref().take(1_000).map(|line| line.expect("it answers"));
        assert_eq!(batch.filter(|line| line.contains(host)).count(), 1_000);
    }
}
