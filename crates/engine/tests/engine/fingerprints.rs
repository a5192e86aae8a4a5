//! Tests that state fingerprints stay stable. Links and hand-ins store them, so no optimisation of the engine may
//! change them.

use slotlab_common::model::Config;
use slotlab_common::model::config::ConfigFile;
use slotlab_common::primitives::{Millis, Seed, Time};
use slotlab_engine::script::fingerprint;
use slotlab_engine::sim::{Action, Entry, Place, PlaceSet, Rule, RuleEffect, World};
use std::collections::BTreeSet;

/// The fingerprint of the next state in which a packet is in flight.
fn with_a_packet(world: &mut World) -> String {
    let (end, mut log) = (world.now() + Millis(2000), Vec::<Entry>::new());
    while world.packets().is_empty() {
        assert!(world.step_event(end, &mut log), "somebody pings");
    }
    format!("{:016x}", fingerprint(world, &[]))
}

/// The expected fingerprints come from the first release, commit 1f724b2.
#[test]
fn moments_with_gossip_in_the_air_are_those_of_the_first_release() {
    let timeout = Millis(2000);
    let config =
        Config { cluster_enabled: true, cluster_node_timeout: timeout, ..Config::default() };
    let mut world = World::ready(Time::from_unix_s(1_726_896_968), 3, 3, &config, Seed(7));
    let victim = world.find("7001").expect("it is there");
    let mut seen = Vec::new();
    // The second wait is long enough for the killed node's last pong time to fall out of the compact range of
    // `PeerBits`.
    for (seconds, next) in
        [(9, Action::Kill(victim)), (700, Action::Start(victim)), (9, Action::Heal)]
    {
        world.run_until(world.now() + Millis::from_s(seconds), &mut ());
        seen.push(with_a_packet(&mut world));
        let _ = world.apply(&next, &mut ());
    }
    assert_eq!(seen, ["4c8acabc8ecd2c19", "938a97d8752b4ce3", "b1365951846fd0c2"]);
}

/// Each step is a node and a command for it, or `kill`, `start` or `lossy`.
const STEPS: &[(&str, &[&str])] = &[
    ("7001", &["SET", "b", "1"]),
    ("7001", &["PUBLISH", "it's \"\\\0\t\r\n\u{7f}", "값 e\u{301}"]),
    ("7001", &["SPUBLISH", "b", ""]),
    ("7001", &["SAVE"]),
    ("7001", &["CONFIG", "SET", "appendonly", "yes", "appendfsync", "always"]),
    ("7001", &["SET", "b", "2"]),
    ("7002", &["CONFIG", "SET", "cluster-announce-hostname", "b.example"]),
    ("7002", &["CONFIG", "SET", "cluster-announce-ip", "127.0.0.1", "appendfsync", "no"]),
    ("7002", &["CONFIG", "SET", "cluster-preferred-endpoint-type", "hostname"]),
    ("7002", &["CONFIG", "SET", "notify-keyspace-events", "KEA", "maxmemory-samples", "7"]),
    ("7002", &["CONFIG", "SET", "masterauth", "it's \"\\\t\u{7f}\u{a0}값 e\u{301}"]),
    ("7002", &["CONFIG", "SET", "bind", "127.0.0.1 ::1", "slowlog-log-slower-than", "-1"]),
    ("7001", &["CONFIG", "REWRITE"]),
    ("7002", &["CONFIG", "REWRITE"]),
    ("7004", &["CLUSTER", "FAILOVER"]),
    ("7001", &["CLUSTER", "MEET", "127.0.0.1", "7002"]),
    ("7003", &["kill"]),
    ("7003", &["start"]),
    ("7003", &["lossy"]),
];

/// The expected fingerprint comes from the engine of commit 741d0831, which hashed `Debug` output.
#[test]
fn every_kind_of_packet_and_file_keeps_its_fingerprint() {
    let config = Config {
        cluster_enabled: true,
        cluster_node_timeout: Millis(1000),
        file: ConfigFile::Writable,
        ..Config::default()
    };
    let mut world = World::ready(Time::from_unix_s(1_726_896_968), 3, 3, &config, Seed(7));
    world.run_until(world.now() + Millis::from_s(9), &mut ());
    let (mut combined, mut kinds) = (0_u64, BTreeSet::new());
    for (name, words) in STEPS {
        let node = world.find(name).expect("it is there");
        let action = match words[0] {
            "kill" => Action::Kill(node),
            "start" => Action::Start(node),
            "lossy" => Action::Rule(Rule {
                from: PlaceSet::Only(vec![Place::Container(node)]),
                to: PlaceSet::Everyone,
                port: None,
                verdict: RuleEffect::Lossy(300),
                both_ways: true,
            }),
            _ => Action::Command { node, argv: words.iter().map(|&word| word.into()).collect() },
        };
        world.apply(&action, &mut ()).expect("it is possible");
        let end = world.now() + Millis(if words.len() == 1 { 6000 } else { 1000 });
        while world.step_event(end, &mut ()) {
            combined = combined.rotate_left(1) ^ fingerprint(&world, &[]);
            kinds.extend(world.packets().iter().filter_map(|(_, it)| Some((*it)?.kind())));
        }
    }
    assert_eq!(kinds.len(), 10, "{kinds:?}");
    assert!(world.nodes().any(|(_, node)| node.disk().redis_conf.is_some()));
    assert_eq!(format!("{combined:016x}"), "185ff2a86c007687");
}
