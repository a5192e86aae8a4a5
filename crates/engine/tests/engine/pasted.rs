//! Tests pasted cluster output: how it is parsed, the lab that it becomes, and that no text makes the page hang or
//! panic.
//!
//! The texts in `tests/pasted` were recorded from redis-server and redis-cli 7.0.15, except `by-hand.txt`.

use slotlab_client_tools::compose::{self, Files};
use slotlab_client_tools::paste::{self, ParsedPaste, PasteNote, Summary, lab};
use slotlab_common::i18n::Lang;
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::{NodeLine, Topology};
use slotlab_common::primitives::{Millis, Rng, Seed};
use slotlab_engine::sim::{Action, World};
use std::fs;

fn recorded(name: &str) -> String {
    fs::read_to_string(format!("../../tests/pasted/{name}")).expect("a recording")
}

fn summary(pasted: &ParsedPaste) -> String {
    Summary::of(pasted).map_or("nothing".into(), |summary| summary.message(Lang::En))
}

/// One line per node, with its port, role and slots.
fn told(pasted: &ParsedPaste) -> String {
    let known = &pasted.best().expect("a cluster").topology;
    let role = |node: &NodeLine| match node.master.and_then(|id| known.node(id)) {
        Some(master) => format!("slave {}", master.address.port),
        None => format!("master {}", node.slots),
    };
    known.nodes.iter().map(|node| format!("{} {}\n", node.address.port, role(node))).collect()
}

#[test]
fn real_server_output_is_recognised() {
    let cluster = "6 nodes, 3 masters.";
    let lost = "Failed: 7113, 7116. 5461 slots are unavailable because their master failed. \
         Master 7112 is up but has no replica to fail over to.";
    let open = "Slot 5460 is being migrated.";
    for (file, description) in [
        ("nodes.txt", format!("CLUSTER NODES: {cluster} {open}")),
        ("nodes.conf", format!("CLUSTER NODES: {cluster} {open}")),
        ("nodes-failed.txt", format!("CLUSTER NODES: {cluster} {lost} {open}")),
        ("shards.txt", format!("CLUSTER SHARDS: {cluster}")),
        ("shards-3.txt", format!("CLUSTER SHARDS: {cluster}")),
        ("shards-raw.txt", format!("CLUSTER SHARDS: {cluster}")),
        ("shards.json", format!("CLUSTER SHARDS: {cluster}")),
        ("shards-failed.txt", format!("CLUSTER SHARDS: {cluster} {lost}")),
        ("slots.txt", "CLUSTER SLOTS: 3 nodes, 3 masters.".into()),
        ("slots-raw.txt", "CLUSTER SLOTS: 3 nodes, 3 masters.".into()),
        ("slots.json", "CLUSTER SLOTS: 3 nodes, 3 masters.".into()),
        ("check.txt", format!("redis-cli --cluster: {cluster} {open}")),
        ("create.txt", format!("redis-cli --cluster: {cluster}")),
    ] {
        let pasted = paste::read(&recorded(file));
        assert_eq!(summary(&pasted), description, "{file}");
        assert_eq!(pasted.notes, [], "{file}");
    }
}

#[test]
fn all_outputs_of_one_cluster_give_the_same_layout() {
    let sorted = |file: &str| {
        let mut lines: Vec<String> =
            told(&paste::read(&recorded(file))).lines().map(str::to_owned).collect();
        lines.sort();
        lines
    };
    for file in
        ["nodes.conf", "shards.txt", "shards-3.txt", "shards-raw.txt", "shards.json", "check.txt"]
    {
        assert_eq!(sorted(file), sorted("nodes.txt"), "{file}");
    }
}

#[test]
fn other_versions_and_what_stands_around_a_reply() {
    let text = recorded("by-hand.txt");
    for case in text.split("\n\n").skip(1) {
        let (title, rest) = case.split_once('\n').expect("a title");
        let (pasted, wanted) = rest.split_once("----\n").expect("what is read");
        assert_eq!(told(&paste::read(pasted)).trim_end(), wanted.trim_end(), "{title}");
    }
}

/// A cluster that runs from a pasted text.
fn run(text: &str) -> (World, Vec<PasteNote>) {
    let project = lab::project(&paste::read(text), Lang::En);
    let files = project.files.unwrap_or_else(|| panic!("{:?}", project.notes));
    (start(&files), project.notes)
}

fn start(files: &Files) -> World {
    let reading = compose::read(files);
    let grave: Vec<String> = reading
        .diagnostics
        .iter()
        .filter(|diagnostic| diagnostic.severity() == compose::Severity::Error)
        .map(|diagnostic| diagnostic.localize(Lang::En).description)
        .collect();
    assert_eq!(grave, Vec::<String>::new(), "{files:#?}");
    let spec = reading.spec.expect("it runs");
    spec.check().expect("it can be built");
    let mut world = World::new(&spec, Seed(1));
    let made = World::creation_deadline(&spec).max(Millis(7000));
    world.run_until(world.now() + made + Millis(1000), &mut ());
    world
}

/// `CLUSTER NODES` without its time-dependent fields, sorted by ID.
fn timeless(known: &Topology) -> String {
    let mut lines: Vec<String> = known
        .nodes
        .iter()
        .map(|node| NodeLine { ping_sent: 0, pong_received: 0, ..node.clone() }.to_string())
        .collect();
    lines.sort();
    lines.join("\n")
}

#[test]
fn cluster_nodes_comes_out_as_it_was_pasted() {
    for (file, port) in [("nodes.txt", 7111), ("nodes.conf", 7111), ("nodes-7112.txt", 7112)] {
        let text = recorded(file);
        let (world, _) = run(&text);
        let node = world.nodes().find(|(_, node)| node.config().port == port).expect("it runs").1;
        let pasted = paste::read(&text);
        assert_eq!(
            timeless(&node.cluster().topology()),
            timeless(&pasted.views[0].topology),
            "{file}"
        );
    }
}

#[test]
fn a_failed_node_is_down_and_can_be_started() {
    let (mut world, notes) = run(&recorded("nodes-failed.txt"));
    let said: Vec<String> = notes.iter().map(|note| note.message(Lang::En)).collect();
    assert!(said.contains(&"Failed, so not started: redis-7113, redis-7116.".into()), "{said:?}");
    assert_eq!(world.nodes().count(), 4);
    let ix = world.find("redis-7116").expect("its container is made");
    world.apply(&Action::Start(ix), &mut ()).expect("it can be started");
    world.run_until(world.now() + Millis(20_000), &mut ());
    let node = world.node(ix).expect("it runs");
    assert_eq!(node.cluster().topology().nodes.len(), 6);
    assert!(node.replication().link_is_up(), "it follows its master again");
}

#[test]
fn clusters_of_every_kind_of_address_run() {
    let id = |nth: usize| format!("{nth:040x}");
    for places in [
        ["10.0.1.5:6379@16379", "10.0.1.6:6379@16379", "10.0.7.9:6379@16379"],
        ["192.168.0.1:7001@17001", "192.168.0.1:7002@17002", "192.168.0.2:7001@17001"],
        ["redis-0:6379@16379", "redis-1:6379@16379", "redis-2.redis.svc:6379@16379"],
        ["10.0.1.5:6379@26379,a.example", "52.3.4.5:6379@26379,b.example", "fd00::7:6379@26379"],
        ["127.0.0.1:7001@17001", "127.0.0.2:7001@17001", "10.0.0.7:7001@17001"],
        [":7001@17001", "172.18.0.3:7002@17002", "172.18.0.4:7003@17003"],
    ] {
        let slots = ["0-5460", "5461-10922", "10923-16383"];
        let line = |nth: usize| {
            let flags = if nth == 0 { "myself,master" } else { "master" };
            let (id, place, slots) = (id(nth + 1), places[nth], slots[nth]);
            format!("{id} {place} {flags} - 0 0 {} connected {slots}\n", nth + 1)
        };
        let (world, _) = run(&(0..3).map(line).collect::<String>());
        for (_, node) in world.nodes() {
            assert!(node.cluster().state_ok(), "{places:?}: {}", node.cluster().topology());
        }
        assert_eq!(world.nodes().count(), 3, "{places:?}");
    }
}

#[test]
fn several_views_show_where_they_disagree() {
    let mine = recorded("nodes.txt");
    let theirs = recorded("nodes-7112.txt")
        .replace(" 5461-10922", " 5460-10922")
        .replace(" 0-5460", " 0-5459");
    let pasted = paste::read(&(mine + &theirs));
    assert_eq!(pasted.views.len(), 2);
    let said: Vec<String> =
        paste::disagreements(&pasted).iter().map(|note| note.message(Lang::En)).collect();
    assert_eq!(said, ["The master of slot 5460: 7111 → 7111; 7112 → 7112."]);
    let same = recorded("nodes.txt") + &recorded("nodes-7112.txt");
    assert_eq!(paste::disagreements(&paste::read(&same)), []);
}

/// The text with random damage, as from a mistake or a terminal.
fn spoilt(text: &str, rng: &mut Rng) -> String {
    let mut bytes = text.as_bytes().to_vec();
    for _ in 0..=rng.below(6) {
        let len = bytes.len().max(1) as u64;
        let (at, other) = (rng.below(len) as usize, rng.below(len) as usize);
        let (from, to) = (at.min(other), at.max(other).min(at.min(other) + 200));
        match rng.below(6) {
            0 => bytes.truncate(at),
            1 => drop(bytes.drain(from..to)),
            2 => {
                let piece = bytes[from..to].to_vec();
                let place = rng.below(bytes.len().max(1) as u64) as usize;
                bytes.splice(place..place, piece);
            }
            3 => bytes[at..].iter_mut().take(1).for_each(|byte| *byte = rng.below(256) as u8),
            4 => bytes
                .splice(at..at, b"99999999999999999999 0-16383 16383-0 ".to_vec())
                .for_each(drop),
            _ => bytes
                .iter_mut()
                .skip(at)
                .take(20)
                .for_each(|byte| *byte = b"0 -:@[]\n\"',"[usize::from(*byte) % 11]),
        }
        if bytes.is_empty() {
            break;
        }
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

#[test]
fn damaged_replies_never_keep_a_server_from_starting() {
    let (mut rng, replies) = (Rng::new(Seed(7), 0), recorded("info-valkey-9.1.txt"));
    for _ in 0..40 {
        let text = recorded("nodes.txt") + &spoilt(&replies, &mut rng);
        let files = paste::Listing::read(&text).project(Lang::En).files.expect("a project");
        let spec = compose::read(&files).spec.expect("a spec");
        assert!(spec.servers().all(|(_, server)| server.config_error.is_none()), "{files:#?}");
    }
}

#[test]
fn no_text_stops_it() {
    let mut rng = Rng::new(Seed(7), 0);
    let texts: Vec<String> = fs::read_dir("../../tests/pasted")
        .expect("the folder")
        .flatten()
        .map(|entry| fs::read_to_string(entry.path()).expect("a text"))
        .filter(|text| !text.starts_with("# Server"))
        .collect();
    for _ in 0..300 {
        for text in &texts {
            let pasted = paste::read(&spoilt(text, &mut rng));
            paste::disagreements(&pasted);
            let project = lab::project(&pasted, Lang::Ko);
            if let Some(files) = project.files.filter(|_| rng.below(20) == 0) {
                let spec = compose::read(&files).spec;
                assert!(spec.is_none_or(|spec| spec.check().is_ok()), "{files:#?}");
            }
        }
    }
}

/// `CLUSTER NODES` output for `count` nodes: half are masters, each with one replica.
fn many(count: usize) -> String {
    let masters = count / 2;
    let share = |nth: usize| 16384 * nth / masters;
    let line = |nth: usize| {
        let (role, slots) = if nth < masters {
            ("master -".into(), format!("{}-{}", share(nth), share(nth + 1) - 1))
        } else {
            (format!("slave {:040x}", nth - masters + 1), String::new())
        };
        let myself = if nth == 0 { "myself," } else { "" };
        let (net, host, epoch) = (nth / 200, nth % 200 + 5, nth % masters + 1);
        let id = nth + 1;
        format!(
            "{id:040x} 10.1.{net}.{host}:6379@16379 {myself}{role} 0 0 {epoch} connected {slots}\n"
        )
    };
    (0..count).map(line).collect()
}

/// In a large cluster the nodes share one `nodes.conf`. Each must load the same state as from a file of its own.
#[test]
fn a_large_cluster_comes_out_as_it_was_pasted() {
    let line = |nth: usize, role: &str| format!("{nth:040x} 10.1.0.{}:6379@16379 {role}", nth + 4);
    let text = many(150).replace("myself,", "");
    let text = text.replace(&line(5, "master"), &line(5, "master,fail"));
    let project = lab::project(&paste::read(&text), Lang::En);
    let files = project.files.expect("it can be opened");
    let names: Vec<&str> = files.iter().map(|(name, _)| name).collect();
    assert_eq!(names, ["docker-compose.yml", "lab.json", "nodes.conf", "redis.conf"]);
    let mut world = start(&files);
    assert_eq!(world.nodes().count(), 149);
    let own = text.replace(&line(4, "master"), &line(4, "myself,master"));
    let others = |mut known: Topology| {
        known.nodes.retain(|node| !node.flags.has(Flags::FAIL));
        timeless(&known)
    };
    let node = world.find("redis-10-1-0-8").and_then(|ix| world.node(ix)).expect("it runs");
    assert_eq!(others(node.cluster().topology()), others(own.parse().expect("CLUSTER NODES")));
    let ix = world.find("redis-10-1-0-9").expect("its container is made");
    assert!(world.last_myself_line(ix).expect("it has a file").flags.has(Flags::MASTER));
    world.apply(&Action::Start(ix), &mut ()).expect("it can be started");
    world.run_until(world.now() + Millis(20_000), &mut ());
    assert!(world.nodes().all(|(_, node)| node.cluster().state_ok()));
}

/// Connecting a thousand servers would take minutes, so a pasted cluster starts as if it had been running for long.
#[test]
fn a_thousand_nodes_are_connected_from_the_start() {
    let project = lab::project(&paste::read(&many(1000)), Lang::En);
    let mut world = start(&project.files.expect("it can be opened"));
    assert_eq!(world.nodes().count(), 1000);
    let links = |world: &World| {
        let rows = world.nodes().map(|(_, node)| node.cluster().topology());
        rows.map(|known| known.nodes.iter().filter(|line| line.connected).count()).sum::<usize>()
    };
    assert_eq!(links(&world), 1_000_000);
    let sent = world.packets_sent();
    world.run_until(world.now() + Millis(5000), &mut ());
    assert!(world.nodes().all(|(_, node)| node.cluster().state_ok()));
    // The rate of a long-running cluster, 36,000 a second, without an initial burst of pings.
    let sent = world.packets_sent() - sent;
    assert!((100_000..250_000).contains(&sent), "{sent} packets in 5 s");
    assert_eq!(links(&world), 1_000_000, "no link was dropped");
}

#[test]
fn five_megabytes_do_not_take_long() {
    let project = lab::project(&paste::read(&many(1001)), Lang::En);
    assert_eq!(project.files, None);
    let description: Vec<String> =
        project.notes.iter().map(|note| note.message(Lang::En)).collect();
    assert_eq!(description, ["It has 1001 nodes; up to 1000 can be opened as a lab."]);
    let thousand = many(1000);
    let greedy = "e7d1eecce10fd6bb5eb35b9f99a514335d9ba9ca :1 master - 0 0 1 connected 0-16383\n";
    for text in [
        thousand.repeat(60),
        greedy.repeat(70_000),
        "0-16383 ".repeat(700_000),
        "\"".repeat(6 << 20),
    ] {
        let pasted = paste::read(&text);
        paste::disagreements(&pasted);
        lab::project(&pasted, Lang::En);
    }
}

#[test]
fn a_large_ready_cluster_has_its_links_from_the_start_and_all_files_in_its_spec() {
    let config = slotlab_common::model::Config { cluster_enabled: true, ..Default::default() };
    let start = slotlab_common::primitives::Time::from_unix_s(1_726_896_968);
    let origin = World::ready(start, 201, 201, &config, Seed(1));
    let mut world = World::new(origin.spec(), origin.seed());
    world.run_until(start + Millis(2500), &mut ());
    assert_eq!(world.nodes().filter(|(_, node)| node.cluster().state_ok()).count(), 402);
    assert!(world.packets_sent() < 402 * 401, "nobody greets everybody");
}
