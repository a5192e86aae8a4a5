//! Nodes that restart at a new address. The outcomes are those of Redis 7.0.15 and Valkey 9.1.0 on loopback addresses.

use slotlab_client_tools::compose::{self, Files, labs};
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::model::writer::Writer;
use slotlab_common::model::{Config, Profile, Spec};
use slotlab_common::primitives::{Argv, Millis, Reply, Seed, Slot, Time};
use slotlab_engine::script::{ScriptRequest, live};
use slotlab_engine::sim::{Action, Entry, EntryKind, Place, Refusal, World, WriteOutcome};

fn wait(world: &mut World, seconds: u64) -> Vec<Entry> {
    let mut log = Vec::new();
    world.run_until(world.now() + Millis::from_s(seconds), &mut log);
    log
}

fn spec_of(files: &Files) -> Spec {
    compose::read(files).spec.expect("it has servers")
}

fn lab(name: &str) -> Spec {
    spec_of(&labs::find(name).expect(name).files())
}

/// Three masters and their replicas, at these hosts and ports.
fn pasted(at: fn(usize) -> (String, usize)) -> Spec {
    let id = |n: usize| (n + 1).to_string().repeat(40);
    let line = |n: usize| {
        let ((host, port), epoch) = (at(n), n % 3 + 1);
        let role = if n < 3 { "master -".into() } else { format!("slave {}", id(n - 3)) };
        let slots = ["0-5460", "5461-10922", "10923-16383"].get(n).unwrap_or(&"");
        let myself = if n == 0 { "myself," } else { "" };
        format!("{} {host}:{port}@1{port} {myself}{role} 0 0 {epoch} connected {slots}\n", id(n))
    };
    let listing = slotlab_client_tools::paste::read(&(0..6).map(line).collect::<String>());
    spec_of(
        &slotlab_client_tools::paste::lab::project(&listing, Lang::En).files.expect("a project"),
    )
}

fn boot(spec: &Spec) -> World {
    let mut world = World::new(spec, Seed(1));
    wait(&mut world, 30);
    world
}

/// A lab of each kind, on Redis 7.0 and on Valkey.
fn clusters() -> Vec<(String, World)> {
    let specs = [
        ("one network namespace", lab("tutorial-6")),
        ("own addresses", lab("three-hosts")),
        ("two per machine", pasted(|n| (format!("10.0.0.{}", 5 + n / 2), 7001 + n % 2))),
        ("bound to loopback", pasted(|n| (format!("127.0.0.{}", 1 + n), 7001))),
        ("localhost", pasted(|n| ("127.0.0.1".into(), 7001 + n))),
    ];
    let mut all = Vec::new();
    for profile in [Profile::Redis70, Profile::Valkey91] {
        for (name, spec) in &specs {
            all.push((format!("{name}, {profile}"), boot(&spec.clone().with_profile(profile))));
        }
        let config = Config { cluster_enabled: true, ..Config::default() }.with_profile(profile);
        let mut plain = World::ready(Time::from_unix_s(1_726_896_960), 3, 3, &config, Seed(1));
        wait(&mut plain, 30);
        all.push((format!("processes, {profile}"), plain));
    }
    all
}

fn inject(world: &mut World, args: &str) {
    let request = live(world, &format!("new-address {args}"));
    let Ok(ScriptRequest::Apply(actions)) = request else { panic!("{request:?}") };
    world.apply(&actions[0], &mut ()).expect("it is possible");
    assert_eq!(world.spec().check(), Ok(()));
    wait(world, 40);
}

fn call(world: &mut World, ix: ContainerIx, command: &str) -> Reply {
    let client = world.open(ix);
    world.call(client, Argv::from(command)).expect(command)
}

/// The owner of the key `b`, its name, and another master.
fn masters(world: &World) -> (ContainerIx, String, ContainerIx) {
    let owner = |key| world.availability().of(Slot::of(key)).owner.expect("it has an owner");
    (owner(b"b"), world.name(owner(b"b")).to_owned(), owner(b"a"))
}

fn seen_address(world: &World, by: ContainerIx, of: ContainerIx) -> Option<String> {
    let view = world.node(by)?.cluster().topology();
    Some(view.node(world.node_id(of)?)?.address.ip.clone())
}

fn served(world: &World) -> u32 {
    world
        .availability()
        .spans
        .iter()
        .filter(|span| span.status.is_up())
        .map(|span| span.count())
        .sum()
}

#[test]
fn a_node_with_its_disk_rejoins_but_still_lists_its_first_address() {
    for (kind, mut world) in clusters() {
        let (master, name, peer) = masters(&world);
        let mut addresses = vec![seen_address(&world, peer, master)];
        for _ in 0..2 {
            inject(&mut world, &name);
            let address = seen_address(&world, peer, master);
            assert!(address.is_some() && !addresses.contains(&address), "{kind}: {address:?}");
            addresses.push(address);
            let servers: Vec<_> = world.spec().servers().map(|(ix, _)| ix).collect();
            assert!(world.is_fully_synced(&servers) && world.is_settled(), "{kind}");
            assert_eq!((served(&world), masters(&world).0), (16384, master), "{kind}");
            assert_eq!(seen_address(&world, master, master), addresses[0], "{kind}");
        }
    }
}

#[test]
fn a_node_without_its_disk_stays_alone_and_its_replica_takes_over() {
    for (kind, mut world) in clusters() {
        let (master, name, peer) = masters(&world);
        inject(&mut world, &format!("{name} no-disk"));
        assert_eq!(world.node(master).expect(&kind).cluster().known_count(), 1, "{kind}");
        assert_eq!((served(&world), seen_address(&world, peer, master)), (16384, None), "{kind}");
    }
}

#[test]
fn if_all_nodes_move_the_cluster_is_down_until_they_meet() {
    for (kind, mut world) in clusters() {
        let (master, ..) = masters(&world);
        inject(&mut world, "all");
        assert_eq!((world.nodes().count(), served(&world)), (6, 0), "{kind}");
        let spec = world.spec().clone();
        for (ix, server) in spec.servers().filter(|(ix, _)| *ix != master) {
            let ip = server.config.bind_source_addr.or(spec.address_of(ix).map(Into::into));
            let meet = format!("cluster meet {} {}", ip.expect(&kind), server.config.port);
            call(&mut world, master, &meet);
        }
        wait(&mut world, 60);
        // A Redis replica that hears of its master through gossip keeps trying the old address.
        let servers: Vec<_> = spec.servers().map(|(ix, _)| ix).collect();
        assert!(world.is_fully_synced(&servers) || spec.profiles() == [Profile::Redis70], "{kind}");
        assert_eq!(served(&world), 16384, "{kind}");
    }
}

#[test]
fn an_announced_address_and_a_writer_follow_the_node() {
    let mut spec = lab("three-masters");
    let (node, old) = (ContainerIx(0), spec.address_of(ContainerIx(0)));
    let Program::Server(server) = &mut spec.containers[0].program else { panic!("no server") };
    server.config.announce_ip = old.map(|ip| ip.to_string());
    let mut world = boot(&spec);
    let writer = Writer {
        tag: "b".into(),
        nodes: vec![node],
        interval: Millis(100),
        wait: 0,
        credentials: Vec::new(),
    };
    world.apply(&writer.start(Place::Host), &mut ()).expect("it starts");
    inject(&mut world, "node-1");
    let new = world.spec().address_of(node);
    assert_ne!(new, old);
    assert_eq!(seen_address(&world, node, node), new.map(|ip| ip.to_string()));
    let is_written = |it: &Entry| matches!(&it.kind, EntryKind::Write(write) if write.outcome == WriteOutcome::Acknowledged);
    assert!(wait(&mut world, 1).iter().any(is_written));
}

#[test]
fn nodes_that_announce_dns_names_find_each_other_again() {
    let mut world = boot(&pasted(|n| (format!("pod-{n}"), 6379)));
    inject(&mut world, "all");
    assert_eq!(served(&world), 16384);
}

#[test]
fn a_shared_nodes_conf_does_not_come_back_with_a_lost_disk() {
    let mut spec = pasted(|n| (format!("10.0.0.{}", 5 + n), 6379));
    let Program::Server(server) = &mut spec.containers[0].program else { panic!("no server") };
    spec.shared_nodes_conf =
        server.nodes_conf.take().map(|text| text.replace("myself,", "").into());
    server.node_id = "1".repeat(40).parse().ok();
    let mut world = boot(&spec);
    let (master, name, _) = masters(&world);
    let id = world.node_id(master);
    inject(&mut world, &format!("{name} no-disk"));
    assert_ne!(world.node_id(master), id);
    assert_eq!(world.node(master).expect("it runs").cluster().known_count(), 1);
}

#[test]
fn what_is_impossible_is_refused_and_changes_nothing() {
    let mut world = boot(&pasted(|n| (format!("box-{}", n / 2), 7001 + n % 2)));
    let (master, name, _) = masters(&world);
    assert!(!world.can_change_address(master));
    let error = live(&world, &format!("new-address {name}")).expect_err("its name is shared");
    assert!(error.contains("also belongs to the host or to other nodes"), "{error}");
    assert!(live(&world, "new-address no-disk").is_err());
    let (mut log, machine, unknown) = (Vec::new(), ContainerIx(0), ContainerIx(99));
    for (ix, refusal) in [
        (master, Refusal::AddressShared(master)),
        (machine, Refusal::NotAServer(machine)),
        (unknown, Refusal::NoSuchContainer(unknown)),
    ] {
        assert_eq!(world.apply(&Action::new_address(&[ix], true), &mut log).err(), Some(refusal));
    }
    assert!(log.is_empty());

    let mut full = pasted(|n| (format!("10.0.0.{}", 2 + n.min(4)), 7001 + n));
    assert!(boot(&full).can_change_address(ContainerIx(0)));
    full.networks[0].prefix = 29;
    assert!(!boot(&full).can_change_address(ContainerIx(0)));
}
