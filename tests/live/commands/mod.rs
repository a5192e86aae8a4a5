//! Sends the same commands, many of them random, to a real redis-server and a simulated one, and compares the replies.
//!
//! There is one node with all slots, keys in one slot, and one connection. Replies in hash table order are compared
//! sorted. `SLOTLAB_COMMANDS=20000 SLOTLAB_SEED=1` runs more commands, and different ones.
//!
//! Most tests need Redis 7.0: the later profiles keep its command documentation, help, ACL descriptions, stream
//! format, keyspace notifications and memory estimate. `differential` compares their replies.

mod connection;
mod conversations;
mod facts;
mod real;
mod value;

use crate::env_vars::{number, seed};
use crate::random_commands;
use crate::support::needs::{Need, skipped};
use crate::support::programs;
use real::Real;
use slotlab_common::model::config::Config;
use slotlab_common::model::spec::{ContainerIx, Spec};
use slotlab_common::primitives::{Argv, Millis, Rng, Seed, Time};
use slotlab_engine::sim::{ClientId, World};
use std::net::Ipv4Addr;
use value::Value;

const COMMANDS: u64 = 6000;
/// How many differences are shown.
const SHOWN: usize = 40;

/// The simulated node, and a connection to it.
struct Ours {
    world: World,
    client: ClientId,
}

impl Ours {
    fn start() -> Ours {
        let config = Config { cluster_enabled: true, save: Vec::new(), ..Config::default() }
            .with_profile(programs::profile());
        let start = Time::from_unix_s(1_700_000_000);
        let spec = Spec::loopback(start, &config, &[(Ipv4Addr::LOCALHOST, 7000)]);
        let mut world = World::new(&spec, Seed(3));
        world.run_until(start + Millis(100), &mut ());
        let client = world.open(ContainerIx(0));
        world.call(client, "CLUSTER ADDSLOTSRANGE 0 16383");
        let serving = world.now() + Millis(4000);
        world.run_until(serving, &mut ());
        Ours { world, client }
    }
    fn ask(&mut self, argv: &Argv) -> Vec<u8> {
        self.world.send(self.client, argv.clone());
        let deadline = self.world.now() + Millis(5000);
        loop {
            if let Some((reply, protocol)) = self.world.receive_reply(self.client) {
                return reply.encode(protocol);
            }
            if !self.world.step_event(deadline, &mut ()) {
                return Vec::new();
            }
        }
    }
}

fn start_real(need: Need) -> Option<Real> {
    (!skipped(&[need])).then(Real::start)
}

#[test]
fn the_facts_about_commands_are_those_of_a_real_server() {
    const FILE: &str = "crates/engine/src/node/commands/facts.txt";
    let Some(mut theirs) = start_real(Need::Redis70) else { return };
    let recorded = facts::recorded(&mut theirs);
    if std::env::var_os("REWRITE").is_some() {
        std::fs::write(FILE, &recorded).expect("it can be written");
    }
    let kept = std::fs::read_to_string(FILE).expect("it is in the repository");
    assert!(kept == recorded, "{FILE} differs; REWRITE=1 records it, git diff shows it");
}

/// Whether a real server's answer is ours, whatever the order of commands in a hash table.
fn same_but_for_order(theirs: &[u8], ours: &[u8]) -> bool {
    fn sorted(value: Value) -> Value {
        match value {
            Value::Text(..) => value,
            Value::List(mark, items) => {
                let mut items: Vec<Value> = items.into_iter().map(sorted).collect();
                let are_commands = items.iter().all(|item| matches!(item, Value::List(..)));
                if are_commands || mark == '~' {
                    items.sort();
                }
                Value::List(mark, items)
            }
            Value::Map(mut pairs) => {
                pairs.iter_mut().for_each(|(_, value)| *value = sorted(value.clone()));
                if pairs.iter().all(|(key, _)| key.text().contains('|')) {
                    pairs.sort();
                }
                Value::Map(pairs)
            }
        }
    }
    let read = |answer| sorted(Value::read(answer).without_summaries());
    theirs == ours || read(theirs) == read(ours)
}

#[test]
fn every_command_is_described_and_documented_as_by_a_real_server() {
    let Some(mut theirs) = start_real(Need::Redis70) else { return };
    let mut ours = Ours::start();
    let families = slotlab_engine::node::commands::COMMANDS.iter().flat_map(|family| family.iter());
    let rows: Vec<_> =
        families.flat_map(|row| std::iter::once(row).chain(row.subcommands)).collect();
    let mut different = Vec::new();
    for protocol in ["HELLO 2", "HELLO 3"] {
        theirs.ask(&Argv::from(protocol));
        ours.ask(&Argv::from(protocol));
        for (command, sub) in rows.iter().flat_map(|row| [(row, "INFO"), (row, "DOCS")]) {
            let argv = Argv::from(format!("COMMAND {sub} {}", command.name).as_str());
            let (real, simulated) = (theirs.ask(&argv), ours.ask(&argv));
            // RESP2's flat arrays expose the hash table order of subcommands, so only their size is compared. RESP3
            // checks the contents.
            let is_flat = protocol == "HELLO 2" && !command.subcommands.is_empty();
            let size = |answer: &[u8]| Value::read(answer).without_summaries().size();
            if !(is_flat && size(&real) == size(&simulated)
                || same_but_for_order(&real, &simulated))
            {
                let (real, simulated) = (real.escape_ascii(), simulated.escape_ascii());
                different.push(format!("{argv:?}\n    real {real}\n    ours {simulated}"));
            }
        }
    }
    let shown = &different[..different.len().min(SHOWN)];
    assert!(different.is_empty(), "{} differ:\n{}", different.len(), shown.join("\n"));
}

#[test]
fn a_client_that_asks_for_all_commands_gets_those_of_a_real_server() {
    let Some(mut theirs) = start_real(Need::Redis70) else { return };
    let mut ours = Ours::start();
    theirs.ask(&Argv::from("HELLO 3"));
    ours.ask(&Argv::from("HELLO 3"));
    for line in ["COMMAND", "COMMAND INFO", "COMMAND LIST", "COMMAND COUNT", "COMMAND DOCS"] {
        let argv = Argv::from(line);
        let names = |reply: &[u8]| {
            let mut names: Vec<String> = match Value::read(reply) {
                Value::List(_, rows) => rows
                    .iter()
                    .map(
                        |row| {
                            if let Value::List(_, row) = row { row[0].text() } else { row.text() }
                        },
                    )
                    .map(str::to_owned)
                    .collect(),
                Value::Map(pages) => pages.iter().map(|(name, _)| name.text().to_owned()).collect(),
                Value::Text(_, text) => vec![text],
            };
            names.sort();
            names
        };
        let (real, simulated) = (theirs.ask(&argv), ours.ask(&argv));
        assert_eq!((real[0], names(&real)), (simulated[0], names(&simulated)), "{line}");
        let size = |answer: &[u8]| Value::read(answer).without_summaries().size();
        assert_eq!(size(&real), size(&simulated), "{line}");
    }
}

#[test]
fn command_metadata_matches_a_real_server() {
    let Some(mut theirs) = start_real(Need::Redis70) else { return };
    let mut ours = Ours::start();
    let ways = ["HELLO 2", "HELLO 3"].into_iter();
    let mut different = Vec::new();
    for line in
        ways.flat_map(|hello| std::iter::once(hello).chain(include_str!("asked.txt").lines()))
    {
        let argv = Argv::from(line);
        let (mut real, mut simulated) = (theirs.ask(&argv), ours.ask(&argv));
        if line.starts_with("COMMAND LIST") || line.starts_with("ACL CAT") {
            real = sorted_lines(&real);
            simulated = sorted_lines(&simulated);
        }
        let read = |answer| Value::read(answer).without_summaries();
        let documents = line.starts_with("COMMAND DOCS");
        let same = real == simulated || documents && read(&real) == read(&simulated);
        if !line.starts_with("HELLO") && !same {
            let (real, simulated) = (real.escape_ascii(), simulated.escape_ascii());
            different.push(format!("{line}\n    real {real}\n    ours {simulated}"));
        }
    }
    assert!(different.is_empty(), "{} differ:\n{}", different.len(), different.join("\n"));
}

fn sorted_lines(reply: &[u8]) -> Vec<u8> {
    let mut lines: Vec<&[u8]> = reply.split(|&byte| byte == b'\n').collect();
    lines.sort_unstable();
    lines.join(&b'\n')
}

#[test]
fn every_help_is_that_of_a_real_server() {
    let Some(mut theirs) = start_real(Need::Redis70) else { return };
    let mut ours = Ours::start();
    let families = slotlab_engine::node::commands::COMMANDS.iter().flat_map(|family| family.iter());
    for command in families.filter(|row| !row.subcommands.is_empty()) {
        for line in ["HELP", "HELP me", "NOSUCH", ""] {
            let argv = Argv::from(format!("{} {line}", command.name).as_str());
            let (real, simulated) = (theirs.ask(&argv), ours.ask(&argv));
            let (real, simulated) = (
                random_commands::canonical(&argv, &real),
                random_commands::canonical(&argv, &simulated),
            );
            assert!(command.name == "command" && line.is_empty() || real == simulated, "{argv:?}");
        }
    }
}

#[test]
fn random_commands_get_the_answers_of_a_real_server() {
    compare_answers(&Argv::from("HELLO 2"));
}

#[test]
fn random_commands_get_the_answers_of_a_real_server_in_resp3() {
    compare_answers(&Argv::from("HELLO 3"));
}

#[test]
fn random_commands_on_streams_get_the_answers_of_a_real_server() {
    let Some(mut theirs) = start_real(Need::Redis70) else { return };
    let mut rng = Rng::new(Seed(seed()), 0);
    let mut ours = Ours::start();
    for nth in 0..commands() {
        let argv = random_commands::stream_command(&mut rng);
        let told = || argv.iter().map(|w| w.escape_ascii().to_string()).collect::<Vec<_>>();
        let (real, simulated) = (theirs.ask(&argv), ours.ask(&argv));
        let same = random_commands::canonical(&argv, &real)
            == random_commands::canonical(&argv, &simulated);
        let (real, simulated) = (real.escape_ascii(), simulated.escape_ascii());
        assert!(same, "seed {}, {nth}: {:?}\n real {real}\n ours {simulated}", seed(), told());
        if nth % 20 == 0 {
            check_payload(&mut theirs, &mut ours);
        }
    }
}

/// Checks that each side restores the other's stream dump and dumps it again byte for byte, including consumer groups
/// and their times.
fn check_payload(theirs: &mut Real, ours: &mut Ours) {
    let key = "{t}stream";
    let dump = Argv::new(["DUMP", key]);
    let (real, simulated) = (payload(theirs.ask(&dump)), payload(ours.ask(&dump)));
    let (Some(real), Some(simulated)) = (real, simulated) else { return };
    let restore = |payload: &[u8]| {
        let words: [&[u8]; 5] = [b"RESTORE", b"{t}again", b"0", payload, b"REPLACE"];
        Argv::new(words.map(bytes::Bytes::copy_from_slice))
    };
    let again = Argv::new(["DUMP", "{t}again"]);
    assert_eq!(ours.ask(&restore(&real)), b"+OK\r\n");
    assert_eq!(
        payload(ours.ask(&again)).map(|p| p.escape_ascii().to_string()),
        Some(real.escape_ascii().to_string())
    );
    assert_eq!(theirs.ask(&restore(&simulated)), b"+OK\r\n");
    assert_eq!(
        payload(theirs.ask(&again)).map(|p| p.escape_ascii().to_string()),
        Some(simulated.escape_ascii().to_string())
    );
    let delete = Argv::new(["DEL", "{t}again"]);
    assert_eq!(theirs.ask(&delete), ours.ask(&delete));
}

/// The bytes of a bulk string.
fn payload(reply: Vec<u8>) -> Option<Vec<u8>> {
    let begin = reply.windows(2).position(|end| end == b"\r\n")? + 2;
    reply.get(begin..reply.len() - 2).map(<[u8]>::to_vec)
}

fn commands() -> usize {
    number("SLOTLAB_COMMANDS", COMMANDS) as usize
}

fn compare_answers(hello: &Argv) {
    let Some(mut theirs) = start_real(Need::Redis70) else { return };
    let seed = seed();
    let mut rng = Rng::new(Seed(seed), 0);
    let mut ours = Ours::start();
    assert_eq!(theirs.ask(hello).first(), ours.ask(hello).first());
    let mut different = Vec::new();
    for _ in 0..commands() {
        let argv = random_commands::command(&mut rng);
        let (real, simulated) = (theirs.ask(&argv), ours.ask(&argv));
        if random_commands::canonical(&argv, &real) != random_commands::canonical(&argv, &simulated)
        {
            let words: Vec<String> = argv.iter().map(|w| w.escape_ascii().to_string()).collect();
            let (real, simulated) = (real.escape_ascii(), simulated.escape_ascii());
            different.push(format!("{words:?}\n    real {real}\n    ours {simulated}"));
        }
    }
    let shown = &different[..different.len().min(SHOWN)];
    assert!(
        different.is_empty(),
        "seed {seed}: {} of {} differ:\n{}",
        different.len(),
        commands(),
        shown.join("\n")
    );
}

/// Commands that `MONITOR` shows in a special way, or omits.
const MONITORED: &str = include_str!("monitored.txt");

/// A line of MONITOR without its time and address.
fn bare(line: &[u8]) -> String {
    let line = line.escape_ascii().to_string();
    line.split_once("] ").map_or(line.clone(), |(_, command)| command.to_owned())
}

#[test]
fn a_monitor_sees_what_one_of_a_real_server_sees() {
    let Some(mut theirs) = start_real(Need::ExactServer) else { return };
    let mut ours = Ours::start();
    let mut monitor = theirs.another();
    assert_eq!(monitor.ask(&Argv::from("MONITOR")), b"+OK\r\n");
    let watcher = ours.world.open(ContainerIx(0));
    ours.world.call(watcher, "MONITOR");
    let mut rng = Rng::new(Seed(11), 0);
    let mut commands: Vec<Argv> =
        (0..COMMANDS / 2).map(|_| random_commands::command(&mut rng)).collect();
    commands.extend(MONITORED.lines().chain(["PING the-end"]).map(Argv::from));
    for argv in &commands {
        theirs.ask(argv);
        ours.ask(argv);
    }
    let mut real = vec![bare(&monitor.next())];
    while real.last().is_some_and(|line| !line.contains("the-end")) {
        real.push(bare(&monitor.next()));
    }
    ours.world.run_until(ours.world.now() + Millis(100), &mut ());
    let mut simulated = Vec::new();
    while let Some((line, protocol)) = ours.world.receive_reply(watcher) {
        simulated.push(bare(&line.encode(protocol)));
    }
    let place = real.iter().zip(&simulated).position(|(real, simulated)| real != simulated);
    let near = |lines: &[String]| {
        lines.iter().skip(place.unwrap_or(0)).take(3).cloned().collect::<Vec<_>>()
    };
    assert_eq!(near(&real), near(&simulated));
    assert_eq!(real.len(), simulated.len());
}

/// Commands whose keyspace notifications are compared, in this order.
const NOTIFYING_COMMANDS: &str = include_str!("told.txt");

#[test]
fn keyspace_notifications_match_a_real_server() {
    let Some(mut theirs) = start_real(Need::Redis70) else { return };
    let mut ours = Ours::start();
    let (listen, mark) = (Argv::from("PSUBSCRIBE __key*"), Argv::from("PUBLISH __key-mark x"));
    let (mut ear, mut pen) = (theirs.another(), theirs.another());
    ear.ask(&listen);
    let listener = ours.world.open(ContainerIx(0));
    ours.world.call(listener, "PSUBSCRIBE __key*");
    let letters = Argv::from("CONFIG SET notify-keyspace-events KEAnm");
    assert_eq!(theirs.ask(&letters), ours.ask(&letters));
    let mut rng = Rng::new(Seed(seed()), 0);
    let mut all: Vec<Argv> = NOTIFYING_COMMANDS.lines().map(Argv::from).collect();
    all.extend((0..commands() / 2).map(|nth| match nth % 3 {
        0 => random_commands::stream_command(&mut rng),
        _ => random_commands::command(&mut rng),
    }));
    let mut different = Vec::new();
    for argv in &all {
        theirs.ask(argv);
        ours.ask(argv);
        // On another connection: this one may be in a transaction.
        pen.ask(&mark);
        let mut real = Vec::new();
        while !real.last().is_some_and(|told: &String| told.contains("__key-mark")) {
            real.push(ear.next().escape_ascii().to_string());
        }
        real.pop();
        ours.world.run_until(ours.world.now() + Millis(2), &mut ());
        let mut simulated = Vec::new();
        while let Some((told, protocol)) = ours.world.receive_reply(listener) {
            simulated.push(told.encode(protocol).escape_ascii().to_string());
        }
        if real != simulated {
            let short = |told: Vec<String>| -> Vec<String> {
                let told = told.iter().filter(|told| told.contains("__keyevent"));
                told.map(|told| told.replace("\\r\\n", " ")).collect()
            };
            different.push(format!(
                "{argv:?}\n    real {:?}\n    ours {:?}",
                short(real),
                short(simulated)
            ));
        }
    }
    let shown = &different[..different.len().min(SHOWN)];
    assert!(different.is_empty(), "{} differ:\n{}", different.len(), shown.join("\n"));
}
