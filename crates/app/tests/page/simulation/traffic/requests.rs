//! Tests which nodes the generated traffic reaches, and that it changes no data.

use super::{Lab, traffic};
use slotlab_common::model::ContainerIx;
use slotlab_common::primitives::Reply;
use slotlab_engine::sim::Action;
use slotlab_engine::sim::client::application::traffic::request_counts;

/// The percentages of the six nodes, and then that of the failures.
#[track_caller]
fn assert_shares(lab: &Lab, expected: [u32; 7]) {
    let counts = request_counts(&lab.world).expect("traffic is on");
    let all = (0..6).map(|ix| counts.of(ContainerIx(ix))).chain([counts.failed()]);
    let shares: Vec<u32> = all.map(|count| (100 * count).div_ceil(counts.total())).collect();
    let is_near = |(a, b): (&u32, u32)| a.abs_diff(b) <= b.min(2);
    assert!(shares.iter().zip(expected).all(is_near), "{shares:?}");
}

#[test]
fn even_traffic_waits_for_keys_and_logs_nothing() {
    let mut lab = Lab::new();
    lab.act(traffic(None, false), 1000);
    assert_eq!(request_counts(&lab.world).map(|it| it.total()), Some(0));
    lab.add("user:1..300");
    lab.wait(60_000);
    assert_shares(&lab, [32, 34, 35, 0, 0, 0, 0]);
    assert_eq!(request_counts(&lab.world).map(|it| it.total()), Some(3000));
    assert_eq!((lab.log.len(), lab.world.history().operations().count()), (3, 300));
}

#[test]
fn a_hot_key_gets_half_and_replicas_take_half_of_the_reads() {
    let mut lab = Lab::new();
    lab.add("user:1..300");
    lab.act(traffic(Some("user:46"), false), 3000);
    assert_shares(&lab, [16, 17, 67, 0, 0, 0, 0]);
    lab.act(traffic(Some("user:46"), true), 15_000);
    assert_shares(&lab, [10, 10, 40, 6, 7, 27, 0]);
    assert_eq!(lab.world.clients().count(), 1);
}

#[test]
fn a_sample_of_many_keys_keeps_their_proportions() {
    let mut lab = Lab::new();
    lab.add("{b}:1..7500 {c}:1..2500");
    lab.act(traffic(None, false), 2000);
    assert_shares(&lab, [75, 25, 0, 0, 0, 0, 0]);
}

#[test]
fn requests_fail_until_the_replica_takes_over() {
    for fault in [Action::KillProcess, Action::Pause] {
        let mut lab = Lab::new();
        lab.add("user:1..300");
        lab.act(fault(ContainerIx(0)), 0);
        lab.act(traffic(None, false), 4500);
        assert!(request_counts(&lab.world).is_some_and(|it| 200 < it.failed()));
        lab.wait(30_000);
        assert_shares(&lab, [0, 34, 35, 32, 0, 0, 0]);
    }
}

#[test]
fn one_request_in_five_is_a_write_and_none_changes_data() {
    let mut lab = Lab::new();
    for line in ["SET b 1", "SET {b}s old", "RPUSH {b}l x", "SADD {b}e x", "EXPIRE {b}e 99"] {
        lab.call(0, line);
    }
    lab.act(traffic(Some("b"), false), 1000);
    assert_eq!(lab.call(0, "DEL b"), Reply::Int(1));
    lab.call(0, "SET {b}s new EX 99");
    let data = |lab: &Lab| lab.world.node(ContainerIx(0)).expect("it runs").keyspace().clone();
    let before = data(&lab);
    lab.wait(5000);
    assert_eq!((data(&lab), before.len()), (before.clone(), 3));
    assert_shares(&lab, [100, 0, 0, 0, 0, 0, 0]);
    lab.call(0, "CONFIG SET min-replicas-to-write 2");
    lab.wait(16_000);
    assert_shares(&lab, [80, 0, 0, 0, 0, 0, 20]);
}
