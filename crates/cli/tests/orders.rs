//! Tests the `SLOTLAB` command on a connection, and that a recorded run replays to the same state.

use crate::support::needs::{Need, skipped};
use crate::support::{Served, WAIT_TIMEOUT, connect, ports, redis_cli, talk, text};
use slotlab_common::primitives::{Rng, Seed};
use slotlab_engine::sim::Action;
use slotlab_engine::timeline::Recording;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::Command;
use std::thread::sleep;
use std::time::{Duration, Instant};

/// How long to wait before concluding that a node does not reply.
const SILENCE: Duration = Duration::from_millis(500);

/// Waits until `true_now` returns true.
fn until(what: &str, mut true_now: impl FnMut() -> bool) {
    let began = Instant::now();
    while !true_now() {
        assert!(began.elapsed() < WAIT_TIMEOUT, "it never came true: {what}");
        sleep(Duration::from_millis(50));
    }
}

fn cluster() -> Served {
    Served::start(6, &["--replicas", "1", "--conf", "cluster-node-timeout 1000", "--seed", "5"])
}

/// A node's reply to an inline command, or `None` after the timeout.
fn ask(port: u16, line: &str, timeout: Duration) -> Option<String> {
    let mut stream = connect(port);
    stream.set_read_timeout(Some(timeout)).expect("a timeout can be set");
    stream.write_all(format!("{line}\r\n").as_bytes()).expect("it is open");
    let mut heard = [0; 64];
    let len = stream.read(&mut heard).ok()?;
    Some(text(&heard[..len]))
}

#[test]
fn a_killed_node_refuses_and_a_paused_one_is_silent() {
    if skipped(&[Need::Cli]) {
        return;
    }
    let served = cluster();
    let (first, second) = (served.port, served.port + 1);
    let mut open = connect(second);
    assert_eq!(served.order(first, &["kill", &second.to_string()]), "OK\n");
    assert_eq!(open.read(&mut [0]).ok(), Some(0), "an open connection is closed");
    until("its port is closed", || TcpStream::connect(("127.0.0.1", second)).is_err());
    let again = served.order(first, &["KILL", &second.to_string()]);
    assert_eq!(again.trim_end(), format!("ERR {second}: it does not run"));
    until("a replica is promoted", || {
        let set = redis_cli(&["-c", "-p", &first.to_string(), "SET", "key:2", "x"]);
        text(&set.stdout) == "OK\n"
    });
    let told = served.order(first, &["story"]);
    assert!(told.starts_with(&format!("{second} died at ")), "{told}");
    assert!(told.contains(" elected ") && told.contains(" were unavailable for "), "{told}");
    assert_eq!(served.order(first, &["start", &second.to_string()]), "OK\n");
    until("it is back", || TcpStream::connect(("127.0.0.1", second)).is_ok());

    let third = served.port + 2;
    assert_eq!(served.order(first, &["pause", &third.to_string()]), "OK\n");
    assert_eq!(ask(third, "PING", SILENCE), None, "it accepts and says nothing");
    assert_eq!(served.order(first, &["resume", &third.to_string()]), "OK\n");
    assert_eq!(ask(third, "PING", WAIT_TIMEOUT).as_deref(), Some("+PONG\r\n"));

    assert_eq!(served.order(first, &["partition", "host", "|", &third.to_string()]), "OK\n");
    assert_eq!(ask(third, "PING", SILENCE), None, "nothing passes");
}

#[test]
fn a_failure_at_the_first_moment_has_a_story() {
    if skipped(&[Need::Cli]) {
        return;
    }
    let served = Served::start(6, &["--replicas", "1", "--seed", "5", "--speed", "0"]);
    let (first, second) = (served.port, served.port + 1);
    assert_eq!(served.order(first, &["kill", &second.to_string()]), "OK\n");
    assert_eq!(served.order(first, &["speed", "100"]), "OK\n");
    let mut told = String::new();
    until("a replica is promoted", || {
        told = served.order(first, &["story"]);
        told.contains(" elected ")
    });
    assert!(told.starts_with(&format!("{second} died at ")), "{told}");
}

#[test]
fn the_story_of_a_lasting_outage_has_its_cause_and_commands_that_end_it() {
    if skipped(&[Need::Cli]) {
        return;
    }
    let served = Served::start(6, &["--replicas", "1", "--seed", "5", "--speed", "50"]);
    let order = |words: &[&str]| served.order(served.port, words);
    order(&["new-address", "all"]);
    let mut told = String::new();
    until("the nodes suspect each other", || {
        told = order(&["story"]);
        told.contains("(PFAIL)") && told.contains("16384 of 16384")
    });
    assert!(told.contains("Still down since") && !told.contains("were unavailable"), "{told}");
    assert!(told.contains("no longer at the addresses"), "{told}");
    let first = told.lines().skip_while(|line| !line.starts_with("     "));
    for command in first.take_while(|line| line.starts_with("     ")) {
        order(&["sh", command.trim()]);
    }
    until(&told, || !order(&["story"]).contains("Still down"));
}

#[test]
fn the_servers_own_logs_are_printed_and_need_no_reader() {
    let (served, stdout) = Served::printing(1, &["--empty", "--logs", "--server", "redis:7.0"]);
    let mut printed = BufReader::new(stdout);
    let mut line = String::new();
    printed.read_line(&mut line).expect("it is text");
    let port = served.port;
    assert!(line.starts_with(&format!("{port} | 1:C ")), "{line}");
    assert!(line.ends_with(" # oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n"), "{line}");
    drop(printed);
    for _ in 0..3 {
        // Each of these is logged, although nothing reads the log.
        assert_eq!(ask(port, "CLUSTER RESET HARD", WAIT_TIMEOUT).as_deref(), Some("+OK\r\n"));
    }
}

#[test]
fn orders_say_what_is_wrong_with_them() {
    if skipped(&[Need::Cli]) {
        return;
    }
    let served = Served::start(1, &["--empty"]);
    let said = |words: &[&str]| served.order(served.port, words).trim_end().to_owned();
    assert!(said(&["help"]).contains("PARTITION <place>... | <place>... [bus|clients]"));
    assert_eq!(said(&["nonsense"]), "ERR there is no directive \"nonsense\"; try help");
    assert_eq!(said(&["kill"]), "ERR usage: kill <node>...");
    assert_eq!(said(&["run", "2s"]), "ERR time follows the clock here: no run");
    assert_eq!(said(&["speed", "fast"]), "ERR the speed must be between 0 and 100000");
    assert_eq!(said(&["story"]), "Nothing has failed yet.");
    assert_eq!(said(&["speed", "4"]), "OK");
    assert_eq!(said(&["speed"]), "4");
    assert_eq!(said(&["script", "# twice\nheal\nlatency 1ms 0us"]), "OK");
    assert!(said(&["script", "heal\nkill 9"]).starts_with("ERR kill 9: there is no \"9\""));
    // In a pipeline, its reply keeps its position.
    let piped = talk(served.port, b"PING\r\nSLOTLAB heal\r\nECHO x\r\nQUIT\r\n");
    assert_eq!(text(&piped), "+PONG\r\n+OK\r\n$1\r\nx\r\n+OK\r\n");
}

#[test]
fn added_nodes_take_no_port_of_another_test() {
    let served = Served::start(1, &["--empty"]);
    let others = [(); 2].map(|()| ports::free("127.0.0.1", 1));
    for added in 1..=2 {
        assert_eq!(text(&talk(served.port, b"SLOTLAB add\r\nQUIT\r\n")), "+OK\r\n+OK\r\n");
        drop(connect(served.port + added));
    }
    for port in others {
        assert!(TcpStream::connect(("127.0.0.1", port)).is_err(), "{port} is taken");
    }
}

#[test]
fn a_recording_reproduces_its_moment() {
    if skipped(&[Need::Shell]) {
        return;
    }
    let file = std::env::temp_dir().join(format!("slotlab-{}.json", std::process::id()));
    let name = file.to_str().expect("it is text");
    let served = Served::start(3, &["--record", name, "--seed", "9"]);
    for n in 0..50 {
        talk(served.port, format!("SET key:{n} \"a\\x00\\xff{n}\"\r\nQUIT\r\n").as_bytes());
    }
    talk(served.port, format!("SLOTLAB pause {}\r\nQUIT\r\n", served.port + 1).as_bytes());
    talk(served.port, b"*1\r\nx\r\n");
    talk(served.port, format!("SLOTLAB resume {}\r\nQUIT\r\n", served.port + 1).as_bytes());
    let said = served.end();
    let mark = said.split_whitespace().last().expect("it tells the fingerprint");
    let slotlab = |words: &[&str]| {
        let run = Command::new(env!("CARGO_BIN_EXE_slotlab")).args(words).output();
        text(&run.expect("it runs").stdout)
    };
    let replayed = slotlab(&["replay", name]);
    assert_eq!(replayed.lines().last(), Some(&*format!("fingerprint {mark}")), "{said}");
    let link = slotlab(&["link", name, "--page", "https://example.org/lab/"]);
    assert!(link.starts_with("https://example.org/lab/#run=1."), "{link}");
    assert_eq!(slotlab(&["replay", link.trim()]), replayed, "a link is the same run");
    assert!(slotlab(&["link", name]).starts_with("http://127.0.0.1:8080/#run=1."));
    std::fs::remove_file(&file).expect("it was written");
}

#[test]
fn a_link_holds_the_run_unless_it_is_too_long() {
    if skipped(&[Need::Cli]) {
        return;
    }
    let served = Served::start(3, &["--seed", "3"]);
    talk(served.port, b"SET {a}x 1\r\nQUIT\r\n");
    let link = served.order(served.port, &["record", "LINK", "http://here/"]);
    assert!(link.starts_with("http://here/#run=1."), "{link}");
    let recording = Recording::read(&link).expect("it can be read");
    let said = |action: &Action| matches!(action, Action::Bytes { bytes, .. } if bytes.starts_with(b"SET"));
    assert!(recording.actions.iter().any(|(_, action)| said(action)));
    assert!(recording.fingerprint.is_some());
    let usage = served.order(served.port, &["record", "it"]);
    assert_eq!(usage.trim_end(), "ERR usage: SLOTLAB RECORD [link [<page URL>]]");
    // Random data does not compress, so the link exceeds its limit.
    let mut rng = Rng::new(Seed(1), 1);
    for _ in 0..40 {
        let noise: String = (0..500).map(|_| format!("{:04x}", rng.below(65_536))).collect();
        talk(served.port, format!("SET {{a}}x {noise}\r\nQUIT\r\n").as_bytes());
    }
    let said = served.order(served.port, &["record", "link"]);
    assert!(said.starts_with("ERR the link would have "), "{said}");
}

#[test]
fn a_wrong_command_line_is_told_in_a_sentence() {
    let check = |words: &str, said: &str| {
        let run = Command::new(env!("CARGO_BIN_EXE_slotlab")).args(words.split(' ')).output();
        let run = run.expect("it runs");
        assert_eq!(text(&run.stderr), format!("slotlab: {said}\n"));
        assert_eq!(run.status.code(), Some(1));
    };
    check("serve", "serve needs --nodes, --lab or --state (slotlab serve --help)");
    check("serve --nodes 5000", "--nodes must be at most 1000");
    check("serve --nodes 3 --lab x", "use --nodes or --lab, not both");
    check(
        "serve --lab nowhere",
        "--lab nowhere: no such file; the built-in labs are tutorial-6, three-hosts, bus-port-forgotten, by-hand, three-masters, three-zones",
    );
    let not_found = std::fs::read("/nowhere.json").expect_err("there is no such file");
    check("link /nowhere.json", &format!("/nowhere.json: {not_found}"));
    check("serve --nodes 3 --speed -1", "--speed must be between 0 and 100000");
    check(
        "serve --nodes 9 --port 60000",
        "client ports and bus ports (10000 higher) must be below 65536",
    );
}

/// The forms that a line of the help allows, with a sample for each placeholder.
fn forms(usage: &str, [a, b]: [&str; 2]) -> Vec<String> {
    let (name, args) = usage.split_once(' ').unwrap_or((usage, ""));
    let own: &[&str] = match name {
        "CLOCK" if !args.is_empty() => {
            &["A ahead 5s", "A back 5s", "A fast 10", "A slow 10", "A right"]
        }
        "NEW-ADDRESS" => &["A", "A no-disk", "all", "all no-disk"],
        "DOCKER" => &["ps"],
        "SH" => &["echo a"],
        "ANSWER" => &["yes"],
        "SPEED" => &["", "2"],
        "SCRIPT" => &["heal"],
        "RECORD" => &["", "link", "link http://localhost/"],
        "STORY" => &["", "chapters"],
        "ADD" => &["", "A"],
        "BEGIN" => &["A ping", "A -c get a"],
        "APPLICATION" => {
            &["", "client jedis incr n count 2 every 1s keys 2 seed 1 wait 1 at A via Z"]
        }
        "DROP" => &["Bus(Ping)"],
        "DELAY" => &["1ms Bus(Ping)"],
        "LATENCY" => &["1ms 0us"],
        _ => &[args],
    };
    let samples = [
        ("<place>... | <place>... [bus|clients]", "A | Z bus"),
        ("<node>...", "A"),
        ("<node>", "A"),
        ("<span>", "1ms"),
        ("<per mille>", "5"),
        ("A", a),
        ("Z", b),
    ];
    let fill =
        |form: &&str| samples.iter().fold(form.to_string(), |it, (from, to)| it.replace(from, to));
    own.iter().map(fill).map(|it| format!("{name} {it}")).collect()
}

#[test]
fn every_form_in_the_help_is_understood() {
    if skipped(&[Need::Cli]) {
        return;
    }
    let served = Served::start(6, &["--replicas", "1"]);
    let help = served.order(served.port, &["help"]);
    let [replica, other] = [5, 4].map(|it| (served.port + it).to_string());
    let usages = help.lines().skip(1).filter(|it| !it.starts_with(' ') && !it.is_empty());
    let mut all: Vec<_> = usages.flat_map(|it| forms(it, [&replica, &other])).collect();
    // These change the node that takes the commands, so they come last.
    all.sort_by_key(|it| {
        it.contains(" all") || it.starts_with("POWER-OFF") || it.starts_with("LOSE-POWER")
    });
    assert!(60 < all.len(), "{all:?}");
    for form in all {
        let reply = served.order(served.port, &form.split_whitespace().collect::<Vec<_>>());
        let is_misread = ["usage", "there is no directive", "time follows"]
            .iter()
            .any(|it| reply.starts_with(&format!("ERR {it}")));
        assert!(!is_misread && !form.contains('<'), "{form}: {reply}");
    }
}
