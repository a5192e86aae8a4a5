//! Compares ACL users, scripts and out-of-memory behaviour with a real server, using scripted exchanges on several
//! connections and random ACL rules.

use super::connection::Connection;
use super::value::Value;
use super::{Ours, SHOWN, start_real};
use crate::env_vars::seed;
use crate::random_commands;
use crate::support::needs::Need;
use bytes::Bytes;
use slotlab_common::model::config::AclUser;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Argv, Rng, Seed, quote};
use slotlab_engine::sim::ClientId;
use std::collections::BTreeMap;

/// A reply without the parts that always differ: the hash table order of commands in a rule list, and the age and
/// client info of an `ACL LOG` entry.
fn comparable(argv: &Argv, reply: &[u8]) -> String {
    let text = String::from_utf8_lossy(reply);
    if argv.name() != "acl" {
        return text.into_owned();
    }
    if argv[1].eq_ignore_ascii_case(b"log") && reply.starts_with(b"*") {
        let log = Value::read(reply);
        return format!("{:?}", log.items().iter().map(|it| &it.items()[..10]).collect::<Vec<_>>());
    }
    let sorted = |line: &str| {
        let is_command = |word: &&str| word.starts_with(['+', '-']) && !word.contains('@');
        let (mut commands, mut rest): (Vec<_>, Vec<_>) = line.split(' ').partition(is_command);
        commands.sort_unstable();
        rest.extend(commands);
        rest.join(" ")
    };
    text.lines().map(sorted).collect::<Vec<_>>().join("\n")
}

fn difference(argv: &Argv, real: &[u8], ours: &[u8]) -> Option<String> {
    let (real, ours) = (comparable(argv, real), comparable(argv, ours));
    (real != ours).then(|| format!("{argv:?}\n    real {real:?}\n    ours {ours:?}"))
}

fn report(different: &[String]) {
    let shown = &different[..different.len().min(SHOWN)];
    assert!(different.is_empty(), "{} differ:\n{}", different.len(), shown.join("\n"));
}

#[test]
fn users_scripts_and_a_full_memory_are_answered_as_by_a_real_server() {
    let Some(theirs) = start_real(Need::Redis70) else { return };
    let mut ours = Ours::start();
    let mut connections: BTreeMap<&str, (Connection, ClientId)> = BTreeMap::new();
    let mut different = Vec::new();
    let lines = include_str!("conversations.txt").lines();
    for line in lines.filter(|line| !line.is_empty() && !line.starts_with('#')) {
        let (name, words) = line.split_once(' ').expect("a connection and a command");
        let words = quote::split(words.as_bytes()).expect("the quotes are balanced");
        let argv = Argv::new(words.into_iter().map(Bytes::from));
        let open = || (theirs.another(), ours.world.open(ContainerIx(0)));
        let (connection, client) = connections.entry(name).or_insert_with(open);
        ours.client = *client;
        different.extend(difference(&argv, &connection.ask(&argv), &ours.ask(&argv)));
    }
    report(&different);
}

fn random_rule(rng: &mut Rng) -> String {
    const COMMANDS: &str = "get set config config|get config|set cluster cluster|keyslot client|setname \
        object object|encoding select|0 eval sort xgroup|create acl|help command command|count @all";
    const OTHERS: &str = "allkeys resetkeys resetkeys ~{t}a ~{t}[b-c] %R~{t}* %W~{t}* %W~{t}a %R~* \
        allchannels resetchannels &ch &{t}* on off nopass >a <a >b resetpass reset +@all +@all";
    let kind = rng.below(3);
    let sign = ["+", "+", "-"][rng.below(3) as usize];
    let mut one = |words: Vec<&'static str>| words[rng.below(words.len() as u64) as usize];
    match kind {
        0 => format!("{sign}@{}", one(AclUser::CATEGORIES.to_vec())),
        1 => format!("{sign}{}", one(COMMANDS.split(' ').collect())),
        _ => one(OTHERS.split(' ').collect()).to_owned(),
    }
}

#[test]
fn random_rules_allow_and_are_described_as_by_a_real_server() {
    let Some(mut theirs) = start_real(Need::Redis70) else { return };
    let mut ours = Ours::start();
    let mut rng = Rng::new(Seed(seed()), 0);
    let mut different = Vec::new();
    for _ in 0..300 {
        let rules = format!("ACL SETUSER u {} {}", random_rule(&mut rng), random_rule(&mut rng));
        let mut questions = vec![Argv::from(rules.as_str()), Argv::from("ACL LIST")];
        for _ in 0..20 {
            let (dryrun, command) =
                (Argv::from("ACL DRYRUN u"), random_commands::command(&mut rng));
            questions.push(Argv::new(dryrun.iter().chain(command.iter()).cloned()));
        }
        for argv in questions {
            different.extend(difference(&argv, &theirs.ask(&argv), &ours.ask(&argv)));
        }
    }
    report(&different);
}

fn used_memory(info: &[u8]) -> i64 {
    let info = String::from_utf8_lossy(info);
    let value = info.lines().find_map(|line| line.strip_prefix("used_memory:"));
    value.and_then(|value| value.parse().ok()).expect("INFO has it")
}

#[test]
fn the_estimate_of_memory_grows_within_a_fifth_of_a_real_server() {
    let Some(mut theirs) = start_real(Need::Redis70) else { return };
    let mut ours = Ours::start();
    let (info, value) = (Argv::from("INFO memory"), "v".repeat(100));
    for pattern in [
        "SET key:# value:#",
        "SET key:# V EX 1000",
        "HSET key:# name V age #",
        "HSET hash field:# V",
        "RPUSH list V",
        "SADD set member:#",
        "ZADD zset # member:#",
        "XADD stream * field V",
    ] {
        let mut measure = |count: usize| {
            let lines =
                (0..count).map(|n| pattern.replace('#', &n.to_string()).replace('V', &value));
            for line in std::iter::once("FLUSHALL".to_owned()).chain(lines) {
                let argv = Argv::from(line.as_str());
                _ = (theirs.ask(&argv), ours.ask(&argv));
            }
            (used_memory(&theirs.ask(&info)), used_memory(&ours.ask(&info)))
        };
        // A command's first call allocates its latency histogram.
        measure(1);
        let (before, after) = (measure(0), measure(3000));
        let (real, estimate) = (after.0 - before.0, after.1 - before.1);
        println!("{pattern}: empty {before:?}, real +{real}, estimate +{estimate}");
        assert!((real - estimate).abs() * 5 < real, "{pattern}: real {real}, ours {estimate}");
    }
}
