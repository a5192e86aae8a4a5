//! Tests which acknowledged writes the history reports as lost, and when.

use super::{Lab, MASTER, OTHER, REPLICA};
use slotlab_common::model::application::ApplicationSpec;
use slotlab_common::model::{ContainerIx, Profile};
use slotlab_common::primitives::{Millis, Reply, Rng, Seed};
use slotlab_engine::sim::history::Survival;
use slotlab_engine::sim::{Action, Application, EntryKind, Place, WriteOutcome};
use std::collections::BTreeMap;

const NONE: [&str; 0] = [];

#[test]
fn every_kind_of_write_to_an_isolated_master_is_lost_once_at_the_promotion() {
    let mut lab = Lab::new();
    lab.call(MASTER, &["MSET score 1 {score}a 1 {score}b 1"]);
    lab.wait(100);
    lab.isolate(MASTER);
    lab.call(MASTER, &["INCR score", "INCR score", "DEL {score}a", "EXPIRE {score}b 99"]);
    lab.call(MASTER, &["MULTI", "SET {score}c 1", "SET {score}d 1", "EXEC"]);
    lab.call(MASTER, &["SETNX score 5", "GET score", "LPUSH score x"]);
    assert_eq!(lab.lost(), NONE, "the partition may heal in time");
    lab.wait(6000);
    let lost = ["DEL {score}a", "EXEC", "EXPIRE {score}b 99", "INCR score", "INCR score"];
    assert_eq!(lab.lost(), lost);
    lab.act(&Action::Heal);
    lab.wait(15_000);
    lab.call(MASTER, &["CLUSTER FAILOVER"]);
    lab.wait(3000);
    assert_eq!(lab.call(MASTER, &["GET score"]), Some(Reply::bulk("1")));
    assert_eq!(lab.lost(), lost);
}

#[test]
fn an_equal_value_does_not_hide_a_write_to_a_replaced_master() {
    let mut lab = Lab::new();
    lab.isolate(MASTER);
    lab.call(REPLICA, &["CLUSTER FAILOVER TAKEOVER", "INCR score"]);
    assert_eq!(lab.call(MASTER, &["INCR score"]), Some(Reply::Int(1)));
    assert_eq!(lab.lost(), ["INCR score"]);
}

#[test]
fn an_empty_restart_loses_what_still_existed_until_the_replica_takes_over() {
    let mut lab = Lab::new();
    lab.call(MASTER, &["SET {score}a 1", "DEL {score}a", "SET {score}b 1 PX 50", "SET score 1"]);
    lab.wait(300);
    lab.isolate(REPLICA);
    lab.act(&Action::Kill(MASTER));
    assert_eq!(lab.world.survival(lab.last_write()), Some(Survival::Unknown));
    lab.act(&Action::Start(MASTER));
    lab.wait(1000);
    assert_eq!(lab.lost(), ["SET score 1"]);
    lab.call(REPLICA, &["CLUSTER FAILOVER TAKEOVER"]);
    assert_eq!(lab.lost(), NONE);
}

#[test]
fn a_migrated_key_keeps_its_writes_until_the_target_loses_it() {
    let mut lab = Lab::new();
    lab.call(MASTER, &["SET score 1 EX 500", "SET {score}a 1", "DEL {score}a"]);
    let (source, target) = (lab.id(MASTER), lab.id(OTHER));
    lab.call(OTHER, &[&format!("CLUSTER SETSLOT 5176 IMPORTING {source}")]);
    lab.call(MASTER, &[&format!("CLUSTER SETSLOT 5176 MIGRATING {target}")]);
    lab.call(MASTER, &["MIGRATE 127.0.0.1 7002 score 0 1000"]);
    lab.cli("-c -p 7001 INCR score");
    assert_eq!(lab.last_write().attempts[0].error_code(), Some("ASK"));
    lab.call(OTHER, &[&format!("CLUSTER SETSLOT 5176 NODE {target}")]);
    lab.wait(3000);
    assert_eq!(lab.lost(), NONE);
    lab.act(&Action::Kill(OTHER));
    lab.act(&Action::Start(OTHER));
    lab.wait(1000);
    assert_eq!(lab.lost(), ["INCR score", "SET score 1 EX 500"]);
}

#[test]
fn an_interrupted_migration_loses_a_key_only_with_its_target() {
    let mut lab = Lab::new();
    lab.call(MASTER, &["SET score 1"]);
    lab.isolate(ContainerIx(4));
    lab.call(OTHER, &[&format!("CLUSTER SETSLOT 5176 IMPORTING {}", lab.id(MASTER))]);
    lab.call(MASTER, &["MIGRATE 127.0.0.1 7002 score 0 1000"]);
    lab.call(OTHER, &["CLUSTER SETSLOT 5176 STABLE"]);
    assert_eq!(lab.world.survival(lab.last_write()), Some(Survival::Kept));
    lab.act(&Action::Kill(OTHER));
    assert_eq!(lab.world.survival(lab.last_write()), Some(Survival::Unknown));
    lab.call(ContainerIx(4), &["CLUSTER FAILOVER TAKEOVER"]);
    assert_eq!(lab.last_write().loss().map(|loss| loss.node), Some(OTHER));
}

#[test]
fn a_slot_that_moves_without_its_keys_loses_them_for_good() {
    let mut lab = Lab::new();
    lab.call(MASTER, &["SET score 1"]);
    for node in [OTHER, MASTER] {
        let claim = format!("CLUSTER SETSLOT 5176 NODE {}", lab.id(node));
        lab.call(node, &[&claim, "CLUSTER BUMPEPOCH"]);
        lab.wait(3000);
        assert_eq!(lab.call(node, &["GET score"]), Some(Reply::Nil));
        assert_eq!(lab.lost(), ["SET score 1"]);
    }
}

#[test]
fn after_random_faults_the_lost_writes_are_those_that_no_client_can_read() {
    let seeds = crate::support::seeds::count(24);
    let (mut compared, mut with_losses) = (0, 0);
    for seed in 0..seeds {
        let mut rng = Rng::new(Seed(seed), 0);
        let mut lab = Lab::of(Profile::ALL[seed as usize % 4], seed, rng.below(2) == 0);
        for _ in 0..4 {
            random_fault(&mut lab, &mut rng);
            let Some(missing) = missing_values(&mut lab) else { break };
            assert_eq!(lab.lost(), missing, "seed {seed}");
            (compared, with_losses) = (compared + 1, with_losses + u64::from(!missing.is_empty()));
        }
    }
    assert!(3 * seeds < compared && seeds / 2 < with_losses, "{compared}, {with_losses}");
}

/// One fault or migration under a writing application, and its repair.
fn random_fault(lab: &mut Lab, rng: &mut Rng) {
    let mut nodes = lab.world.availability().owners().repeat(3);
    nodes.extend(lab.world.container_ixs());
    let node = nodes[rng.below(nodes.len() as u64) as usize];
    let application = Application { interval: Millis(40), ..Application::default() };
    let start = ApplicationSpec::built_in(&application, vec![node]).start(Place::Container(node));
    let client = lab.world.apply(&start, &mut lab.log).unwrap().client.unwrap();
    lab.wait(1000);
    match rng.below(7) {
        0 | 1 => lab.isolate(node),
        2 | 3 => lab.act(&Action::Kill(node)),
        4 => lab.act(&Action::Pause(node)),
        5 => {
            lab.isolate(node);
            lab.call(ContainerIx((node.0 + 3) % 6), &["CLUSTER FAILOVER TAKEOVER"]);
        }
        _ => migrate(lab),
    }
    lab.wait(rng.below(7000));
    for repair in
        [Action::Heal, Action::Start(node), Action::Resume(node), Action::CloseClient(client)]
    {
        _ = lab.world.apply(&repair, &mut lab.log);
        lab.wait(300);
    }
    lab.wait(15_000);
}

fn migrate(lab: &mut Lab) {
    let masters = lab.world.availability().owners();
    let (from, to) = (lab.id(masters[0]), lab.id(masters[1]));
    let first = lab.world.availability().spans[0].last.number().min(3000);
    let pull = lab.call(masters[1], &[&format!("CLUSTER MIGRATION IMPORT 0 {first}")]);
    let push =
        lab.call(masters[0], &[&format!("CLUSTER MIGRATESLOTS SLOTSRANGE 0 {first} NODE {to}")]);
    if [pull, push].iter().all(|reply| matches!(reply, Some(Reply::Error(_)))) {
        lab.cli(&format!(
            "--cluster reshard 127.0.0.1:7001 --cluster-from {from} --cluster-to {to} --cluster-slots 1500 --cluster-yes"
        ));
    }
}

/// The pushes that applications reported as acknowledged and `LRANGE` does not show. None if a list cannot be read.
fn missing_values(lab: &mut Lab) -> Option<Vec<String>> {
    let mut lists: BTreeMap<String, Vec<u32>> = BTreeMap::new();
    for entry in &lab.log {
        if let EntryKind::Write(write) = &entry.kind
            && let WriteOutcome::Acknowledged | WriteOutcome::Redirected { .. } = write.outcome
        {
            lists.entry(write.key.clone()).or_default().push(write.sequence);
        }
    }
    let mut missing = Vec::new();
    for (key, values) in lists {
        let read = format!("LRANGE {key} 0 -1");
        let list = (0..6).find_map(|node| match lab.call(ContainerIx(node), &[&read]) {
            Some(Reply::Array(list)) => Some(list),
            _ => None,
        })?;
        let absent = values.iter().filter(|value| !list.contains(&Reply::bulk(value.to_string())));
        missing.extend(absent.map(|value| format!("RPUSH {key} {value}")));
    }
    missing.sort();
    Some(missing)
}
