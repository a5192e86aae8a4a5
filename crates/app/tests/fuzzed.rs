//! Runs the fuzzers' seeds and committed findings as ordinary tests, without libFuzzer. See `fuzz/README.md`.

#[path = "../../../fuzz/src/targets/mod.rs"]
#[expect(unreachable_pub, reason = "it is public where the fuzzers have it")]
mod targets;

use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::{Millis, Reply, Seed, Time};
use slotlab_engine::sim::World;
use std::net::Ipv4Addr;
use std::path::Path;
use std::sync::mpsc::channel;
use std::time::Duration;
use std::{panic, thread};
use targets::{Inputs, TARGETS, Target};

/// A timeout that no terminating input reaches, even on a busy machine.
const WAIT_TIMEOUT: Duration = Duration::from_secs(120);
/// The stack size that the code has in the web page.
const STACK: usize = 1 << 20;

fn check(target: Target, inputs: Inputs) {
    let (done, played) = channel();
    let all = inputs.clone();
    let play = move || {
        all.iter().try_for_each(|it| done.send(panic::catch_unwind(|| (target.play)(it)).is_ok()))
    };
    thread::Builder::new()
        .name(target.name.into())
        .stack_size(STACK)
        .spawn(play)
        .expect("a thread");
    for input in inputs {
        let shown = input[..input.len().min(2000)].escape_ascii();
        assert_eq!(played.recv_timeout(WAIT_TIMEOUT), Ok(true), "{}: {shown}", target.name);
    }
}

#[test]
fn no_seed_or_finding_panics_or_hangs() {
    let root = Path::new(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."));
    for &target in TARGETS {
        let seeds = (target.seeds)(root);
        assert!(!seeds.is_empty(), "{} has lost its seeds", target.name);
        check(target, [target.kept(root), seeds].concat());
    }
}

/// Fuzzers keep their inputs short; a stack overflows only with long ones.
#[test]
fn the_same_twenty_thousand_times_fills_neither_stack_nor_memory() {
    for (name, before, again, after) in [
        ("shell", "echo $((", "1,", "1))"),
        ("shell", "echo $((", "a=", "1))"),
        ("shell", "test ", "! ", "a"),
        ("shell", "[[ ", "! ", "a ]]"),
        ("shell", "", "env ", "true"),
        ("shell", "", "exec ", "true"),
        ("shell", "echo ", "{1..1}", ""),
        ("shell", "echo {", "0000", "1..2}"),
        ("shell", "seq -w ", "0000", "1"),
        ("shell", "echo a | grep a", "*", ""),
        ("shell", "awk 'BEGIN { print 1", "+1", " }'"),
        ("shell", "x=$(seq 9000); echo ", "$x", ""),
        ("shell", "", "$(", ""),
        ("shell", "echo ", "${a:-", ""),
        ("shell", "", "f() ", ""),
        ("yaml", "a: ", "[", ""),
        ("yaml", "", "- ", ""),
        ("env", "A=", "${A:-", ""),
        ("env", "A=a\n", "A=$A$A\n", ""),
        ("pasted", "", "[", ""),
        ("pasted", "", "1) ", ""),
        ("commands", "SET a b\nKEYS ", "*?", "\n"),
    ] {
        check(Target::named(name), vec![[before, &again.repeat(20_000), after].concat().into()]);
    }
}

#[test]
fn a_check_of_a_lesson_is_not_as_deep_as_its_author_likes() {
    assert!(slotlab_what_if::checks::Expression::read(&"(".repeat(100_000), 1).is_err());
}

#[test]
fn a_name_of_any_length_is_printed() {
    assert!(slotlab_client_tools::compose::print::log_line("a", 100_000, "b").ends_with("| b"));
}

fn clustered() -> Config {
    Config { cluster_enabled: true, max_clients: 100_000, ..Config::default() }
}

fn after_a_second(mut world: World) -> World {
    world.run_until(world.now() + Millis(1000), &mut ());
    world
}

/// A world with one server whose `nodes.conf` lists `nodes` nodes.
fn knowing(nodes: usize) -> World {
    let mut spec = Spec::loopback(Time::LATEST_START, &clustered(), &[(Ipv4Addr::LOCALHOST, 7001)]);
    let Program::Server(server) = &mut spec.containers[0].program else { unreachable!() };
    let flag = |n| if n == 0 { "myself" } else { "noaddr" };
    let line =
        |n| format!("{} :0@0 {},master - 0 0 0 connected\n", format!("{n:08x}").repeat(5), flag(n));
    server.nodes_conf = Some((0..nodes).map(line).collect());
    after_a_second(World::new(&spec, Seed(1)))
}

#[test]
fn a_node_knows_no_more_nodes_than_it_can_number() {
    assert!(!knowing(70_000).is_up(ContainerIx(0)));
    let mut world = knowing(16_384);
    let client = world.open(ContainerIx(0));
    assert_eq!(world.call(client, "CLUSTER MEET 10.0.0.1 7001"), Some(Reply::OK));
    assert!(format!("{:?}", world.call(client, "CLUSTER INFO")).contains("known_nodes:16384"));
}

#[test]
fn a_ready_cluster_is_made_again_from_its_spec() {
    let ready = World::ready(Time::LATEST_START, 3, 3, &clustered(), Seed(1));
    let again = World::new(ready.spec(), Seed(1));
    let [ready, again] =
        [ready, again].map(|it| slotlab_engine::script::fingerprint(&after_a_second(it), &[]));
    assert_eq!(ready, again);
}

#[test]
fn a_bomb_in_a_zip_is_not_unpacked_for_each_entry_that_names_it() {
    let bomb = miniz_oxide::deflate::compress_to_vec(&vec![0; 8 << 20], 1);
    let [size, directory] = [bomb.len(), 30 + bomb.len()].map(|it| (it as u32).to_le_bytes());
    let mut entry = [0; 47];
    // Deflated, and called `a`.
    (entry[10], entry[28], entry[46]) = (8, 1, b'a');
    entry[20..24].copy_from_slice(&size);
    let end = [&b"PK\x05\x06"[..], &[0; 6], &[0xff; 2], &[0; 4], &directory].concat();
    check(Target::named("zip"), vec![[vec![0; 30], bomb, entry.repeat(0xffff), end].concat()]);
}
