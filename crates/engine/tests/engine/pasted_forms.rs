//! A pasted listing gives the cluster that it shows, however it was printed, saved, wrapped or masked.

use serde_json::Value;
use slotlab_client_tools::compose;
use slotlab_client_tools::paste::{self, lab};
use slotlab_common::i18n::Lang;
use slotlab_common::model::message::Flags;
use slotlab_common::model::topology::NodeLine;
use slotlab_common::primitives::{Millis, Rng, Seed};
use slotlab_engine::sim::World;
use std::fs;

/// The cluster of a text, a virtual minute after it was opened.
fn after_a_minute(text: &str, seed: u64) -> World {
    let project = lab::project(&paste::read(text), Lang::En);
    let files = project.files.unwrap_or_else(|| panic!("no cluster in:\n{text}"));
    let reading = compose::read(&files);
    let errors = reading.diagnostics.iter().filter(|it| it.severity() == compose::Severity::Error);
    assert_eq!(
        errors.map(|it| it.localize(Lang::En).description).collect::<Vec<_>>(),
        [""; 0],
        "{text}"
    );
    let mut world = World::new(&reading.spec.expect("it runs"), Seed(seed));
    world.run_until(world.now() + Millis(60_000), &mut ());
    world
}

/// Checks that every running node sees the cluster as ok, with `counts` nodes, working masters and working replicas.
fn assert_healthy(world: &World, counts: [usize; 3], context: &str) {
    // A left-over entry is listed as a working replica, but has no server.
    let peers = world.nodes().take(1).flat_map(|(_, node)| node.cluster().topology().nodes);
    let left_over = peers.filter(|it| it.flags.has(Flags::NOADDR) && it.slots.is_empty()).count();
    assert_eq!(world.nodes().count() + left_over, counts[1] + counts[2], "{context}");
    for (_, node) in world.nodes() {
        let known = node.cluster().topology();
        let working = known.nodes.iter().filter(|it| !it.flags.has(Flags::FAIL.with(Flags::PFAIL)));
        let count = |role| working.clone().filter(|it| it.flags.has(role)).count();
        let seen = [known.nodes.len(), count(Flags::MASTER), count(Flags::REPLICA)];
        assert_eq!((node.cluster().state_ok(), seen), (true, counts), "{context}\n{known}");
    }
    let linked = world.nodes().filter(|(_, node)| node.replication().link_is_up());
    assert_eq!(linked.count() + left_over, counts[2], "{context}");
}

fn notes(text: &str) -> Vec<String> {
    paste::read(text).notes.iter().map(|note| note.message(Lang::En)).collect()
}

#[test]
fn every_case_opens_as_expected() {
    let folders: Vec<_> =
        fs::read_dir("../../tests/cases/pasted").expect("cases").flatten().collect();
    assert!(8 <= folders.len());
    for folder in folders.iter().map(fs::DirEntry::path) {
        let read = |name| fs::read(folder.join(name)).expect("a file of the case");
        let expect: Value = serde_json::from_slice(&read("expect.json")).expect("JSON");
        let state = match &read("state.txt")[..] {
            [0xff, 0xfe, utf16 @ ..] => String::from_utf16le_lossy(utf16),
            utf8 => String::from_utf8_lossy(utf8).into_owned(),
        };
        let world = after_a_minute(&state, 1);
        // In a partly broken cluster the views differ. `crates/cli/tests/cases.rs` checks the one that knows most.
        let check = &expect["check"];
        if check["args"][0].is_null() && check["exit"][1] == 2 && expect["state"] != "fail" {
            continue;
        }
        let counts = ["nodes", "masters", "replicas"].map(|key| expect[key].as_u64().expect(key));
        if expect["state"] != "ok" {
            let down = world.nodes().filter(|(_, node)| !node.cluster().state_ok());
            let stopped = world.spec().containers.iter().filter(|it| it.starts_stopped);
            assert_eq!((down.count() + stopped.count()) as u64, counts[0], "{folder:?}");
            continue;
        }
        assert_healthy(&world, counts.map(|count| count as usize), &folder.to_string_lossy());
        for address in expect["announced"].as_array().into_iter().flatten() {
            let wanted = format!(" {}@", address.as_str().expect("an address"));
            let mut views = world.nodes().map(|(_, node)| node.cluster().topology().to_string());
            assert!(views.all(|view| view.contains(&wanted)), "{folder:?}: {wanted}");
        }
    }
}

/// The address of the `n`th node, in one of the forms that servers and services print.
fn address(form: u64, n: usize) -> String {
    let shard = "shard-id=69bc080733d1355567173199cff4a6a039a2f024";
    match form {
        0 => format!("127.0.0.1:{}@{}", 7001 + n, 17001 + n),
        1 => format!("127.0.5.{}:7801@17801", n + 1),
        2 => format!("10.0.{n}.7:6379"),
        3 => format!("shop-000{n}-001.shop.abc123.0001.use1.cache.amazonaws.com:6379@1122"),
        4 => format!("db-000{n}-002.db.x1y2z3.memorydb.eu-west-1.amazonaws.com:6379@1122"),
        5 => format!("shop-abc123.serverless.use1.cache.amazonaws.com:{}@0", 6379 + n),
        6 => format!("shop.redis.cache.windows.net:{0}@{0}", 15000 + n),
        7 => format!("redis-{n}.redis-headless.production.svc.cluster.local:6379@16379"),
        8 => format!("10.244.{n}.5:6379@16379,redis-{n}.redis-headless.default.svc,{shard}"),
        9 => format!("192.0.2.{}:0@16379,,tls-port=6379,{shard}", n + 10),
        10 => format!("192.0.2.{}:6379@16379,,tcp-port=0,{shard},nodename=n{n}", n + 10),
        _ => "xx.xx.xx.xx:6379@16379".into(),
    }
}

/// A healthy listing, and its numbers of nodes, masters and replicas.
fn listing(rng: &mut Rng) -> (String, [usize; 3]) {
    let masters = 3 + rng.below(2) as usize;
    let count = masters * (1 + rng.below(2) as usize);
    let digit = |_| char::from(b"0123456789abcdef"[rng.below(16) as usize]);
    let digits: String = (0..40 * count).map(digit).collect();
    let (id_form, address_form) = (rng.below(10), rng.below(12));
    let id = |n: usize, len: usize| {
        let full = &digits[40 * n..][..40];
        match id_form {
            0 => format!("{}...", &full[..len]),
            1 => format!("{}…{}", &full[..6], &full[36..]),
            2 => full[..len].to_owned(),
            3 => format!("<node id {n}>"),
            4 => "xxxxxxxx".into(),
            _ => full.to_owned(),
        }
    };
    let line = |n: usize| {
        let (first, end) = (16384 * n / masters, 16384 * (n + 1) / masters);
        let (role, slots) = match n.checked_sub(masters) {
            None => ("master -".into(), format!(" {first}-{} {}", end - 2, end - 1)),
            Some(master) => (format!("slave {}", id(master, 7)), String::new()),
        };
        let (myself, pong) =
            if n == 0 { ("myself,", 0) } else { ("", 1_790_000_000_000 + n as u64) };
        let (id, address, epoch) = (id(n, 10), address(address_form, n), n % masters + 1);
        format!("{id} {address} {myself}{role} 0 {pong} {epoch} connected{slots}\n")
    };
    ((0..count).map(line).collect(), [count, masters, count - masters])
}

#[test]
fn the_replica_of_a_suspected_master_takes_over_in_whatever_order_the_servers_start() {
    for seed in 0..40 {
        let (text, [count, masters, replicas]) = listing(&mut Rng::new(Seed(seed), 0));
        if 0 < replicas {
            let text = text.replacen(" master ", " master,fail? ", 1);
            assert_healthy(&after_a_minute(&text, seed), [count, masters, replicas - 1], &text);
        }
    }
}

fn wrapped(text: &str, width: usize) -> String {
    let lines = text.lines().map(|line| line.chars().collect::<Vec<char>>());
    lines
        .flat_map(|line| {
            line.chunks(width).map(|it| String::from_iter(it) + "\n").collect::<Vec<_>>()
        })
        .collect()
}

/// The text with the changes that a terminal, a web page or an editor might make.
fn disguised(text: &str, rng: &mut Rng) -> String {
    let mut text =
        format!("{}{text}", ["", "127.0.0.1:7001> cluster nodes\n"][rng.below(2) as usize]);
    if rng.below(2) == 0 {
        text = wrapped(&text, 40 + rng.below(100) as usize);
    }
    for (from, to) in
        [(" \n", "\n"), (" ", "\u{a0}"), (":", ":\u{200b}"), (" - ", " – "), ("\n", "\r\n")]
    {
        if rng.below(4) == 0 {
            text = text.replace(from, to);
        }
    }
    if rng.below(3) == 1 { format!("\u{feff}{text}") } else { text }
}

#[test]
fn a_healthy_listing_stays_healthy_in_every_disguise() {
    for seed in 0..1000 {
        let mut rng = Rng::new(Seed(seed), 0);
        let (plain, counts) = listing(&mut rng);
        let text = disguised(&plain, &mut rng);
        let nodes = |text: &str| -> Vec<Vec<NodeLine>> {
            paste::read(text).views.into_iter().map(|view| view.topology.nodes).collect()
        };
        assert!(nodes(&text) == nodes(&plain), "seed {seed}:\n{text}");
        assert!(notes(&text).iter().all(|note| !note.starts_with("Line")), "seed {seed}:\n{text}");
        if seed < 80 {
            assert_healthy(&after_a_minute(&text, seed), counts, &format!("seed {seed}:\n{text}"));
        }
    }
}

#[test]
fn a_real_listing_is_read_alike_at_every_width() {
    for (file, narrowest) in [("nodes.txt", 20), ("nodes.conf", 20), ("check.txt", 41)] {
        let text = fs::read_to_string(format!("../../tests/pasted/{file}")).expect("a recording");
        let text = paste::without_colours(&text);
        let known = |text: &str| paste::read(text).best().map(|view| view.topology.clone());
        for width in narrowest..200 {
            let text_at_width = wrapped(&text, width);
            assert!(known(&text_at_width) == known(&text), "{file} at {width}:\n{text_at_width}");
        }
    }
}

#[test]
fn every_skipped_line_is_named_except_prompts_and_blank_lines() {
    let id = |n: usize| format!("{n:040x}");
    let text = [
        "$ redis-cli -p 7001 cluster nodes".into(),
        format!("{} 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-100", id(1)),
        format!("{} 10.0.0.2:port master - 0 0 2 connected 101-200", id(2)),
        String::new(),
        "...".into(),
        "and so on".into(),
        format!("{} 10.0.0.3:6379@16379 master - 0 0 3 connected 201-99999", id(3)),
        format!("{} 10.0.0.4:6379@16379 master - 0", id(4)),
        "[root@host ~]# ".into(),
        "myhost# cat nodes.conf".into(),
    ];
    assert_eq!(
        notes(&text.join("\n")),
        [
            "Lines 7-8 are truncated or invalid; their missing fields are treated as unknown.",
            "Lines 3, 5-6 were skipped: no node could be read from them."
        ]
    );
    assert_eq!(notes(&text[2]), ["Line 1 was skipped: no node could be read from it."]);
}

#[test]
fn a_customized_prompt_is_ignored_and_a_quotation_is_not() {
    let entry = format!("{:040x} 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-16383", 1);
    let is_skipped = |line: &str| notes(&format!("{entry}\n{line}")).concat().contains("skipped");
    for line in ["myhost# ls", "(prod) db1 % ls", "PS C:\\> dir", "7001>", "valkey-cli -p 7001"] {
        assert!(!is_skipped(line), "{line}");
    }
    for line in ["> any ideas?", "myhost# 0 0 2 connected"] {
        assert!(is_skipped(line), "{line}");
    }
}

#[test]
fn the_slots_of_an_unreadable_node_do_not_go_to_the_one_before() {
    let text = "M: 3e3a6c... 10.0.0.1:6379\n   slots:[0-99] (100 slots) master\n\
                M: 9e2b3c... 10.0.0.2\n   slots:[100-199] (100 slots) master\n\
                S: 77aa01... 10.0.0.3:6379\n   replicates 3e3a6c...\n";
    let nodes = paste::read(text).views.remove(0).topology.nodes;
    assert_eq!((nodes[0].slots.to_string(), nodes[1].master), ("0-99".into(), Some(nodes[0].id)));
    assert_eq!(notes(text)[0], "Lines 3-4 were skipped: no node could be read from them.");
}

#[test]
fn shortened_ids_are_read_in_every_format() {
    for file in ["nodes.txt", "shards.txt", "shards.json", "slots.txt", "check.txt"] {
        let text = fs::read_to_string(format!("../../tests/pasted/{file}")).expect("a recording");
        let ids = paste::read(&text).views.remove(0).topology.nodes.into_iter().map(|it| it.id);
        let short = ids
            .map(|id| id.to_string())
            .fold(text.clone(), |text, id| text.replace(&id, &format!("{}...", &id[..8])));
        let summary = |text: &str| paste::Summary::of(&paste::read(text));
        assert_eq!(summary(&short), summary(&text), "{file}");
    }
}
