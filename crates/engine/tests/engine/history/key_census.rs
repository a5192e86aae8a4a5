//! Tests `KeyCensus`, which counts the keys that are served, unavailable and lost.

use super::{Lab, MASTER, OTHER, REPLICA};
use slotlab_common::model::{Config, ContainerIx, Profile};
use slotlab_common::primitives::{Millis, Reply, Rng, Seed, Slot, Time};
use slotlab_engine::sim::key_census::status::{KeyState, NodeKeys};
use slotlab_engine::sim::key_census::{KeyCensus, find_key};
use slotlab_engine::sim::{Action, World};

const FIRST: Slot = Slot::new(0).unwrap();
const LAST: Slot = Slot::new(16383).unwrap();
const TWO_KEYS: &str = "MSET {score}a 1 {score}b 2";

impl Lab {
    /// The keys that are served, unavailable and lost.
    fn key_counts(&self) -> [u32; 3] {
        let census = KeyCensus::of(&self.world);
        let keys = census.list(&self.world, FIRST, LAST, usize::MAX);
        [KeyState::Served, KeyState::Unavailable, KeyState::Lost].map(|state| {
            let listed = keys.iter().filter(|key| key.state == state).count() as u32;
            assert_eq!(census.total().of(state), listed, "{state:?}");
            listed
        })
    }
    fn holder(&self, key: &str) -> Option<ContainerIx> {
        find_key(&self.world, key.as_bytes())?.status.holder
    }
    fn moved_keys(&self) -> Vec<(ContainerIx, ContainerIx, u32)> {
        KeyCensus::of(&self.world).moves().map(|(_, it)| (it.from, it.to, it.keys)).collect()
    }
    /// Runs commands that must succeed, and lets them replicate.
    fn execute(&mut self, node: ContainerIx, lines: &[&str]) {
        for line in lines {
            let reply = self.call(node, &[line]).expect("a reply");
            assert!(reply.as_error().is_none(), "{line}: {reply:?}");
        }
        self.wait(10);
    }
    fn kill_shard(&mut self) {
        self.act(&Action::Kill(MASTER));
        self.act(&Action::Kill(REPLICA));
    }
    fn start_master(&mut self) {
        self.act(&Action::Start(MASTER));
        self.wait(8000);
    }
}

/// Servers that allow `DEBUG`.
fn debug_lab(cluster_enabled: bool) -> Lab {
    let mut config = Config { cluster_enabled, ..Config::default() };
    config.apply("enable-debug-command", &["yes"]).expect("a directive");
    let world = World::ready(Time::from_unix_s(1_726_896_960), 3, 0, &config, Seed(1));
    let mut lab = Lab { world, log: Vec::new() };
    lab.wait(5000);
    lab
}

#[test]
fn a_dead_masters_keys_are_unavailable_until_its_replica_serves_them() {
    let mut lab = Lab::new();
    lab.execute(MASTER, &[TWO_KEYS]);
    let key = find_key(&lab.world, b"{score}b").expect("it exists");
    assert_eq!((key.type_name, key.value), (Some("string"), Some("2".into())));
    assert_eq!(key.copies, [MASTER, REPLICA]);
    lab.act(&Action::Kill(MASTER));
    assert_eq!(lab.key_counts(), [0, 2, 0]);
    let (census, none) = (KeyCensus::of(&lab.world), NodeKeys::default());
    assert_eq!(census.node(MASTER), NodeKeys { dbsize_at_exit: Some(2), ..none });
    assert_eq!(census.node(REPLICA), NodeKeys { dbsize: Some(2), only_copy: 2, ..none });
    lab.wait(8000);
    assert_eq!((lab.key_counts(), lab.holder("{score}a")), ([2, 0, 0], Some(REPLICA)));
}

#[test]
fn a_key_on_disk_is_not_lost() {
    let mut lab = Lab::new();
    lab.execute(MASTER, &[TWO_KEYS, "SAVE", "SET score 3"]);
    lab.kill_shard();
    assert_eq!(lab.key_counts(), [0, 2, 1]);
    assert_eq!(KeyCensus::of(&lab.world).node(MASTER).on_disk, 2);
    lab.start_master();
    assert_eq!(lab.key_counts(), [2, 0, 1]);
}

#[test]
fn a_key_that_was_removed_is_neither_lost_nor_unavailable() {
    let evict = ["CONFIG SET maxmemory-policy allkeys-lru maxmemory 1", "PING"];
    for (lines, counts) in [
        (&["DEL {score}a"][..], [0, 1, 0]),
        (&["RENAME {score}a score"], [0, 1, 1]),
        (&["PEXPIRE {score}a 1"], [0, 1, 0]),
        (&["RPUSH score 1", "LPOP score"], [0, 2, 0]),
        (&["FLUSHDB"], [0, 0, 0]),
        (&evict, [0, 0, 0]),
    ] {
        let mut lab = Lab::new();
        lab.execute(MASTER, &[TWO_KEYS, "SAVE"]);
        lab.execute(MASTER, lines);
        lab.kill_shard();
        assert_eq!(lab.key_counts(), counts, "{lines:?}");
    }
}

#[test]
fn a_key_is_lost_until_it_is_rewritten_deleted_or_due_to_expire() {
    let mut lab = Lab::new();
    lab.execute(MASTER, &[TWO_KEYS, "SET score 1 EX 5", "SET {score}c 1"]);
    lab.kill_shard();
    assert_eq!(lab.key_counts(), [0, 0, 4]);
    lab.start_master();
    assert_eq!(lab.key_counts(), [0, 0, 3]);
    for (line, counts) in
        [("SET {score}a 1", [1, 0, 2]), ("DEL {score}b", [1, 0, 1]), ("FLUSHALL", [0; 3])]
    {
        lab.execute(MASTER, &[line]);
        assert_eq!(lab.key_counts(), counts, "{line}");
    }
}

#[test]
fn a_key_whose_deletion_was_lost_exists_again() {
    let mut lab = Lab::new();
    lab.execute(MASTER, &[TWO_KEYS]);
    lab.isolate(MASTER);
    lab.execute(MASTER, &["DEL {score}a", "SET score 1"]);
    lab.wait(8000);
    assert_eq!((lab.key_counts(), lab.holder("score")), ([2, 1, 0], Some(MASTER)));
    lab.kill_shard();
    assert_eq!(lab.key_counts(), [0, 0, 3]);
}

#[test]
fn keys_are_served_while_only_writes_fail() {
    for (line, counts) in [
        ("CONFIG SET min-replicas-to-write 5", [2, 0, 0]),
        ("CLIENT PAUSE 1000 WRITE", [2, 0, 0]),
        ("CLIENT PAUSE 1000 ALL", [0, 2, 0]),
    ] {
        let mut lab = Lab::new();
        lab.execute(MASTER, &[TWO_KEYS, line]);
        assert_eq!(lab.key_counts(), counts, "{line}");
    }
}

#[test]
fn a_migrated_key_is_served_by_the_target_and_one_left_behind_is_lost() {
    let mut lab = Lab::new();
    let (source, target) = (lab.id(MASTER), lab.id(OTHER));
    lab.execute(MASTER, &[TWO_KEYS, &format!("CLUSTER SETSLOT 5176 MIGRATING {target}")]);
    lab.execute(OTHER, &[&format!("CLUSTER SETSLOT 5176 IMPORTING {source}")]);
    lab.execute(MASTER, &["MIGRATE 127.0.0.1 7002 {score}a 0 1000"]);
    assert_eq!(lab.key_counts(), [2, 0, 0]);
    assert_eq!([lab.holder("{score}a"), lab.holder("{score}b")], [Some(OTHER), Some(MASTER)]);
    lab.execute(OTHER, &[&format!("CLUSTER SETSLOT 5176 NODE {target}"), "SET score 1"]);
    lab.wait(3000);
    lab.act(&Action::Kill(REPLICA));
    assert_eq!((lab.key_counts(), lab.moved_keys()), ([2, 0, 1], vec![(MASTER, OTHER, 1)]));
    lab.execute(OTHER, &["DEL {score}a"]);
    assert_eq!(lab.moved_keys(), []);
}

#[test]
fn an_atomic_migration_moves_keys_and_deletes_none() {
    let mut lab = Lab::of(Profile::Redis88, 1, false);
    lab.execute(MASTER, &[TWO_KEYS]);
    lab.execute(OTHER, &["CLUSTER MIGRATION IMPORT 5176 5176"]);
    lab.wait(3000);
    assert_eq!((lab.key_counts(), lab.moved_keys()), ([2, 0, 0], vec![(MASTER, OTHER, 2)]));
    lab.act(&Action::Kill(OTHER));
    assert_eq!(lab.key_counts(), [0, 2, 0]);
}

#[test]
fn populated_keys_are_served_only_in_their_nodes_slots() {
    let mut lab = debug_lab(true);
    lab.execute(MASTER, &["DEBUG POPULATE 90"]);
    let is_read =
        |n: &u32| matches!(lab.call(MASTER, &[&format!("GET key:{n}")]), Some(Reply::Bulk(_)));
    let read = (0..90).filter(is_read).count() as u32;
    assert_eq!(lab.key_counts(), [read, 90 - read, 0]);
    lab.act(&Action::Kill(MASTER));
    assert_eq!(lab.key_counts(), [0, 0, 90]);
}

#[test]
fn servers_without_cluster_mode_serve_all_their_keys() {
    let mut lab = debug_lab(false);
    lab.execute(MASTER, &["DEBUG POPULATE 90"]);
    lab.execute(OTHER, &["DEBUG POPULATE 100", "FLUSHALL", "SET score 1"]);
    assert_eq!(lab.key_counts(), [91, 0, 0]);
    lab.act(&Action::Kill(MASTER));
    assert_eq!(lab.key_counts(), [1, 0, 90]);
}

#[test]
fn lost_keys_are_known_beyond_the_limit_of_the_history() {
    let mut lab = Lab::new();
    lab.world.set_history_limit(1);
    (0..1000).for_each(|n| _ = lab.call(MASTER, &[&format!("SET {{score}}{n} 1")]));
    lab.kill_shard();
    assert!(0 < lab.world.history().dropped());
    assert_eq!(lab.key_counts(), [0, 0, 1000]);
}

#[test]
fn an_update_counts_only_the_slots_whose_keys_have_changed() {
    let mut lab = debug_lab(true);
    lab.execute(MASTER, &["DEBUG POPULATE 20000", "SET score 1"]);
    let mut census = KeyCensus::of(&lab.world);
    for (line, slots) in [("GET score", 0), ("INCR score", 0), (TWO_KEYS, 1), ("DEL score", 1)] {
        lab.execute(MASTER, &[line]);
        assert_eq!(census.update(&lab.world), slots, "{line}");
    }
}

#[test]
fn an_update_to_any_moment_equals_a_new_census() {
    let contents = |census: &KeyCensus| {
        let nodes = [0, 1, 2, 3, 4, 5].map(|ix| census.node(ContainerIx(ix)));
        (census.range(FIRST, LAST), Vec::from_iter(census.slots()), nodes)
    };
    for seed in 0..6 {
        let (mut lab, mut rng) =
            (Lab::of(Profile::default(), seed, seed < 2), Rng::new(Seed(seed), 0));
        let (mut census, mut past) = (KeyCensus::default(), Vec::new());
        for _ in 0..120 {
            let (node, key) =
                (ContainerIx(rng.below(6) as u16), format!("{{{}}}{}", rng.below(6), rng.below(3)));
            let port = 7001 + node.0;
            match rng.below(16) {
                0 => _ = lab.world.apply(&Action::Kill(node), &mut ()),
                1..=4 => _ = lab.world.apply(&Action::Start(node), &mut ()),
                5 => lab.cli(&format!("-p {port} save")),
                6 | 7 => lab.cli(&format!("-c -p {port} del {key}")),
                8 | 9 => lab.cli(&format!("-c -p {port} set {key} 1 ex 3")),
                _ => lab.cli(&format!("-c -p {port} set {key} 1")),
            }
            lab.world.run_until(lab.world.now() + Millis(rng.below(500)), &mut ());
            past.push(lab.world.clone());
            for world in [&past[rng.below(past.len() as u64) as usize], &lab.world] {
                census.update(world);
                assert_eq!(contents(&census), contents(&KeyCensus::of(world)), "seed {seed}");
            }
            assert_eq!(census.total().total(), lab.key_counts().iter().sum::<u32>());
        }
        assert!(0 < census.total().total());
    }
}

#[test]
fn a_key_is_lost_once_its_last_copy_has_passed_an_older_deadline() {
    for extension in ["EXPIRE score 3600", "PERSIST score"] {
        let mut lab = Lab::new();
        lab.execute(MASTER, &["SET score 1 EX 3", "SAVE", extension]);
        lab.kill_shard();
        let mut census = KeyCensus::of(&lab.world);
        assert_eq!(lab.key_counts(), [0, 1, 0]);
        lab.wait(4000);
        census.update(&lab.world);
        assert_eq!((lab.key_counts(), census.total().lost), ([0, 0, 1], 1));
        let key = find_key(&lab.world, b"score").expect("it is lost");
        assert_eq!((key.value, key.copies), (None, vec![]));
        lab.start_master();
        assert_eq!(lab.key_counts(), [0, 0, 1]);
    }
}
