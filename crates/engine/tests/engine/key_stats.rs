//! Tests `redis-cli --bigkeys` and `--hotkeys` in a shell, under traffic, and while time passes.

use slotlab_common::model::action::{Action, Place, ScriptMode};
use slotlab_common::model::key_workload::{Access, SetTraffic, Traffic};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Millis;
use slotlab_engine::script::Runner;
use slotlab_engine::sim::{Entry, EntryKind, World};

const NODE: ContainerIx = ContainerIx(0);
const HOTTEST: &str = "redis-cli -p 7001 --hotkeys | grep keyname | head -1 | cut -f2";
const SAMPLED: &str = "redis-cli -p 7001 --bigkeys | grep Sampled";

/// A master with an LFU policy and `keys` keys, after these directives.
fn world(keys: usize, directives: &[&str]) -> World {
    let mut runner = Runner::default();
    let pairs: String = (0..keys).map(|n| format!(" {{k}}{n} x")).collect();
    let setup =
        ["ready 1 maxmemory-policy allkeys-lfu", "settle", &format!("cli 7001 MSET{pairs}")];
    setup.iter().chain(directives).for_each(|line| _ = runner.run(line));
    runner.timeline().expect("it has started").world().clone()
}

/// Starts a shell line, and returns what is printed within `span`.
fn shell(world: &mut World, line: &str, span: Millis) -> String {
    let script = Action::Script { at: Place::Host, line: line.into(), mode: ScriptMode::Job };
    printed(world, &script, span)
}

fn printed(world: &mut World, action: &Action, span: Millis) -> String {
    let mut log: Vec<Entry> = Vec::new();
    world.apply(action, &mut log).expect("it is accepted");
    world.run_until(world.now() + span, &mut log);
    let texts = log.iter().filter_map(|entry| match &entry.kind {
        EntryKind::Output(output) => Some(output.text()),
        _ => None,
    });
    texts.collect()
}

#[test]
fn the_summary_goes_through_a_pipe() {
    assert_eq!(
        shell(&mut world(1, &[]), "redis-cli -p 7001 --hotkeys | tail -2", Millis(1000)),
        "Sampled 1 keys in the keyspace!\nhot key found with counter: 5\tkeyname: \"{k}0\"\n"
    );
}

#[test]
fn the_hot_key_of_the_traffic_comes_first() {
    let mut world = world(50, &[]);
    let traffic = Traffic { hot_key: Some("{k}7".into()), reads_from_replicas: false };
    let access = Access { seeds: vec![NODE], credentials: Vec::new(), is_cluster: true };
    let spec = Box::new(SetTraffic { traffic: Some(traffic), access });
    printed(&mut world, &Action::SetTraffic { at: Place::Host, spec }, Millis(3000));
    assert_eq!(shell(&mut world, HOTTEST, Millis(1000)), "keyname: \"{k}7\"\n");
}

#[test]
fn the_calls_of_an_application_count() {
    let mut world = world(50, &["application incr visits every 10ms", "run 3s quiet"]);
    assert_eq!(shell(&mut world, HOTTEST, Millis(1000)), "keyname: \"visits\"\n");
}

#[test]
fn a_scan_waits_for_a_frozen_node() {
    let mut world = world(1, &["pause 7001"]);
    assert_eq!(shell(&mut world, SAMPLED, Millis(60_000)), "");
    let resumed = printed(&mut world, &Action::Resume(NODE), Millis(1000));
    assert_eq!(resumed, "Sampled 1 keys in the keyspace!\n");
}

#[test]
fn the_interval_passes_after_every_hundred_scans() {
    let line = SAMPLED.replace("--bigkeys", "--bigkeys -i 60");
    let ends_within = |keys, span| !shell(&mut world(keys, &[]), &line, span).is_empty();
    assert!(ends_within(900, Millis(30_000)));
    assert!(!ends_within(1100, Millis(60_000)));
    assert!(ends_within(1100, Millis(90_000)));
}
