//! Tests which server versions can read each other's data. The tables and log lines were measured on the four real
//! servers.

use slotlab_common::model::Profile::{self, Redis70, Redis74, Redis88, Valkey91};
use slotlab_common::model::spec::{ContainerIx, Program, Server};
use slotlab_common::model::{Config, ServerEvent, Spec};
use slotlab_common::primitives::{Argv, Millis, Reply, Seed, Time};
use slotlab_engine::node::Node;
use slotlab_engine::node::io::{Effect, Outbox};
use slotlab_engine::sim::{Action, ContainerState, Entry, World};
use std::net::Ipv4Addr;

/// The refused RDB version, or 0. Rows are masters and columns replicas, in the order of `Profile::ALL`.
const SYNC: [[u16; 4]; 4] = [[0, 0, 0, 0], [12, 0, 0, 12], [14, 14, 0, 14], [11, 0, 0, 0]];
/// Like `SYNC`, for a file or `DUMP` payload. Rows are writers and columns readers.
const FILES: [[u16; 4]; 4] = [[0, 0, 0, 0], [12, 0, 0, 12], [14, 14, 0, 14], [80, 80, 80, 0]];
const FIRST: ContainerIx = ContainerIx(0);
const SECOND: ContainerIx = ContainerIx(1);

fn cells(table: [[u16; 4]; 4]) -> impl Iterator<Item = (Profile, Profile, u16)> {
    (0..16).map(move |n| (Profile::ALL[n / 4], Profile::ALL[n % 4], table[n / 4][n % 4]))
}

fn config(profile: Profile) -> Config {
    Config { cluster_enabled: true, appendonly: true, ..Config::default() }.with_profile(profile)
}

/// Advances time, and returns what the servers logged.
fn wait(world: &mut World, seconds: u64) -> String {
    let mut log: Vec<Entry> = Vec::new();
    world.run_until(world.now() + Millis::from_s(seconds), &mut log);
    log.iter().filter_map(Entry::logged).map(|line| line.text.clone() + "\n").collect()
}

fn call(world: &mut World, ix: ContainerIx, command: &str) -> Reply {
    let client = world.open(ix);
    world.call(client, Argv::from(command)).expect(command)
}

/// A master with all slots and one key, and an empty master.
fn pair(configs: [Config; 2]) -> World {
    let at = [7001, 7002].map(|port| (Ipv4Addr::LOCALHOST, port));
    let mut spec = Spec::loopback(Time::from_unix_s(1_726_896_960), &Config::default(), &at);
    for (container, config) in spec.containers.iter_mut().zip(configs) {
        let Program::Server(server) = &mut container.program else { panic!("no server") };
        server.config = Config { port: server.config.port, ..config };
    }
    let mut world = World::new(&spec, Seed(1));
    for command in ["cluster addslotsrange 0 16383", "cluster meet 127.0.0.1 7002", "set a 1"] {
        wait(&mut world, 3);
        assert_eq!(call(&mut world, FIRST, command).as_error(), None);
    }
    world
}

fn replicate(world: &mut World) -> String {
    let id = world.node_id(FIRST).expect("it runs");
    call(world, SECOND, &format!("cluster replicate {id}"));
    wait(world, 15)
}

fn migrate(world: &mut World) -> Reply {
    wait(world, 6);
    let id = world.node_id(FIRST).expect("it runs");
    call(world, SECOND, &format!("cluster setslot 15495 importing {id}"));
    call(world, FIRST, "migrate 127.0.0.1 7002 a 0 1000")
}

/// Starts another server on the files of `node`. Also returns its log, and whether it exits.
fn restart(node: &Node, config: Config, now: Time) -> (Node, String, bool) {
    let (server, mut out) = (Server { config, ..Server::default() }, Outbox::default());
    let node = Node::boot(now, &server, &node.disk(), Seed(2), &mut out);
    let log = out.log.lines.iter().map(|line| line.text.clone() + "\n").collect();
    let exits = out.effects.iter().any(|it| matches!(it, Effect::Exit { code: 1 }));
    assert_eq!(
        out.events.iter().any(|it| matches!(
            it,
            ServerEvent::Refused { .. } | ServerEvent::DataFileUnreadable { .. }
        )),
        exits
    );
    (node, log, exits)
}

#[test]
fn a_full_sync_needs_a_snapshot_that_the_replica_can_read() {
    for (master, replica, refused) in cells(SYNC) {
        let mut world = pair([master, replica].map(config));
        let log = replicate(&mut world);
        assert_eq!(replica.can_load(master), refused == 0, "{master} to {replica}");
        assert_eq!(world.is_fully_synced(&[SECOND]), refused == 0, "{master} to {replica}");
        let refusals = log.matches(&format!("Can't handle RDB format version {refused}\n")).count();
        assert_eq!(2 <= refusals, refused != 0, "{log}");
    }
}

#[test]
fn migrate_needs_a_payload_that_the_target_can_read() {
    let error =
        "ERR Target instance replied with error: ERR DUMP payload version or checksum are wrong";
    for (source, target, refused) in cells(FILES) {
        let reply = migrate(&mut pair([source, target].map(config)));
        assert_eq!(reply.as_error(), (refused != 0).then_some(error), "{source} to {target}");
    }
}

#[test]
fn a_server_exits_on_files_that_it_cannot_read_and_leaves_them_intact() {
    for (writer, reader, refused) in cells(FILES) {
        let mut world = pair([writer; 2].map(config));
        call(&mut world, FIRST, "save");
        for appendonly in [false, true] {
            let on = |profile| Config { appendonly, ..config(profile) };
            let (node, log, exits) =
                restart(world.node(FIRST).expect("it runs"), on(reader), world.now());
            let line = match (refused, appendonly) {
                (0, _) => format!("version {}\nRDB age", writer.version()),
                (80, false) => "Wrong signature trying to load DB from file\nFatal error".into(),
                (80, true) => "Bad file format reading the append only file".into(),
                _ => format!("Can't handle RDB format version {refused}\n"),
            };
            assert!(exits == (refused != 0) && log.contains(&line), "{writer} to {reader}: {log}");
            let (back, log, exits) = restart(&node, on(writer), world.now());
            assert_eq!((exits, back.keyspace().len()), (false, 1), "{log}");
        }
    }
}

#[test]
fn a_demoted_older_master_follows_until_it_needs_a_full_sync() {
    for (load, keys_left, restarts) in [("disabled", 0, false), ("swapdb", 2, true)] {
        let mut old = Config { appendonly: false, ..config(Redis70) };
        old.apply("repl-diskless-load", &[load]).expect("it is valid");
        let mut world = pair([old, config(Redis74)]);
        replicate(&mut world);
        for command in ["cluster failover", "set b 2"] {
            call(&mut world, SECOND, command);
            wait(&mut world, 3);
        }
        assert_eq!(call(&mut world, FIRST, "dbsize"), Reply::Int(2));
        // An append-only file has no replication id, so the replica cannot resume.
        world.apply(&Action::Restart(SECOND), &mut ()).expect("it runs");
        assert!(wait(&mut world, 15).contains("Can't handle RDB format version 12"));
        assert_eq!(call(&mut world, FIRST, "dbsize"), Reply::Int(keys_left));
        for action in [Action::Kill(FIRST), Action::Start(FIRST)] {
            world.apply(&action, &mut ()).expect("it is possible");
        }
        wait(&mut world, 1);
        assert_eq!(world.state(FIRST) == ContainerState::Running, restarts, "{load}");
    }
}

#[test]
fn valkey_reads_a_newer_redis_only_with_the_relaxed_check() {
    let mut world = pair([Redis88, Valkey91].map(config));
    let log = replicate(&mut world.clone());
    let refusal = "PRIMARY <-> REPLICA sync: Loading DB in memory
Cleaning slot migration log in anticipation of a load operation.
Can't handle RDB format version 14
Failed trying to load the PRIMARY synchronization DB from disk, check server logs.
PRIMARY <-> REPLICA sync: Skipping flush, no new data was loaded.
Failed to load RDB
Reconnecting to PRIMARY 127.0.0.1:7001 after failure";
    assert!(log.contains(refusal), "{log}");
    call(&mut world, SECOND, "config set rdb-version-check relaxed");
    assert_eq!(migrate(&mut world.clone()).as_error(), None);
    assert!(replicate(&mut world).contains("Loading RDB produced by Redis version 8.8.0"));
}

#[test]
fn the_log_says_that_another_version_wrote_a_data_file() {
    let at = [7001, 7002].map(|port| (Ipv4Addr::LOCALHOST, port));
    let mut spec = Spec::loopback(Time::from_unix_s(1_726_896_960), &Config::default(), &at);
    for (container, profile) in spec.containers.iter_mut().zip([Redis88, Redis70]) {
        let Program::Server(server) = &mut container.program else { panic!("no server") };
        (server.config, server.disk) = (server.config.clone().with_profile(profile), "one".into());
    }
    let (mut world, mut log) = (World::new(&spec, Seed(1)), Vec::<Entry>::new());
    wait(&mut world, 3);
    call(&mut world, FIRST, "save");
    for action in [Action::Kill(SECOND), Action::Kill(FIRST), Action::Start(SECOND)] {
        world.apply(&action, &mut log).expect("it is possible");
    }
    world.run_until(world.now() + Millis::from_s(3), &mut log);
    let refused = log
        .iter()
        .find(|it| matches!(it.server_event(), Some(ServerEvent::DataFileUnreadable { .. })));
    assert_eq!(
        slotlab_engine::script::sentence(&world, refused.expect("it does not start")),
        "127.0.0.1:7002 does not start: Can't handle RDB format version 14 \
         (another server version wrote its data file)"
    );
}
