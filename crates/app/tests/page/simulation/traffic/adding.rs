//! Writing a key set through the cluster.

use super::{Lab, add, sizes};
use slotlab_client_tools::client::machine::pipeline::FailureCause;
use slotlab_client_tools::workload::keys::adding::AddState;
use slotlab_common::model::{Config, ContainerIx};
use slotlab_common::primitives::{Millis, Reply};
use slotlab_engine::sim::Action;
use slotlab_engine::sim::access::lacks_writes;
use slotlab_engine::timeline::Timeline;

#[test]
fn keys_arrive_over_half_a_second_and_leave_existing_ones_alone() {
    let mut lab = Lab::new();
    lab.call(2, "SET user:46 mine");
    lab.act(add("user:1..300"), 245);
    assert_eq!(lab.progress().done(), 150);
    lab.wait(255);
    let progress = lab.progress();
    assert_eq!((progress.written, progress.existing, progress.state), (299, 1, AddState::Finished));
    assert_eq!(sizes(&lab.world), [95, 101, 104, 95, 101, 104]);
    assert_eq!(lab.call(2, "GET user:46"), Reply::bulk("mine"));
}

#[test]
fn refused_writes_are_counted_by_cause() {
    for (command, cause) in [
        ("CONFIG SET maxmemory 1", FailureCause::OutOfMemory),
        ("CONFIG SET min-replicas-to-write 2", FailureCause::NoReplicas),
        ("CONFIG SET requirepass secret", FailureCause::Auth),
        ("CLIENT PAUSE 60000 WRITE", FailureCause::NoReply),
    ] {
        let mut lab = Lab::new();
        assert_eq!(lab.call(0, command), Reply::OK);
        let progress = lab.add("user:1..300");
        assert_eq!((progress.written, progress.failed), (205, [(cause, 95)].into()), "{command}");
    }
}

#[test]
fn a_dead_or_frozen_master_fails_only_its_keys_until_the_cluster_is_down() {
    for fault in [Action::KillProcess, Action::Pause] {
        let mut lab = Lab::new();
        lab.act(fault(ContainerIx(3)), 0);
        lab.act(fault(ContainerIx(0)), 0);
        assert_eq!(lab.add("user:1..300").failed, [(FailureCause::NoConnection, 95)].into());
        lab.wait(10_000);
        assert_eq!(lab.add("user:1..300").failed[&FailureCause::ClusterDown], 205);
    }
}

#[test]
fn the_writes_of_a_small_set_can_be_found_lost() {
    let mut lab = Lab::new();
    lab.add("user:1..300");
    lab.act(Action::KillProcess(ContainerIx(0)), 10);
    lab.act(Action::Start(ContainerIx(0)), 3000);
    assert_eq!(lab.world.history().lost_writes().count(), 95);
}

#[test]
fn a_cancelled_set_counts_exactly_the_keys_that_stay() {
    let mut lab = Lab::new();
    lab.act(add("user:1..100000"), 100);
    lab.act(Action::CancelAddKeys, 0);
    assert_eq!(lab.progress().state, AddState::Cancelled);
    lab.wait(1000);
    assert_eq!((lab.progress().written, sizes(&lab.world)[..3].iter().sum()), (2750, 2750_usize));
    assert_eq!(lab.world.clients().count(), 0);
}

#[test]
fn a_large_set_fills_neither_the_log_nor_the_history_nor_snapshots() {
    let mut timeline = Timeline::new(Lab::new().world);
    timeline.act(add("user:1..100000")).expect("it is possible");
    timeline.seek(timeline.now() + Millis(4000));
    assert_eq!(sizes(timeline.world()).iter().sum::<usize>(), 200_000);
    assert_eq!((timeline.log().len(), timeline.world().history().operations().count()), (2, 0));
    // Past the read timeout of the last write.
    timeline.seek(timeline.now() + Millis(2000));
    assert!(timeline.snapshots().0 <= 5, "{:?}", timeline.snapshots());
}

#[test]
fn stored_and_planned_keys_count_towards_the_limit() {
    let mut lab = Lab::new();
    lab.add("a:1..10");
    assert_eq!(lab.add("b:1..249991").failed, [(FailureCause::Limit, 249_991)].into());
    lab.act(add("b:1..249990"), 0);
    lab.act(add("c"), 0);
    assert_eq!(lab.progress().failed, [(FailureCause::Limit, 1)].into());
}

#[test]
fn debug_populate_has_the_same_limit() {
    let mut config = Config { cluster_enabled: true, ..Config::default() };
    config.apply("enable-debug-command", &["yes"]).expect("it is valid");
    let mut lab = Lab::of(&config);
    assert_eq!(lab.call(0, "DEBUG POPULATE 10"), Reply::OK);
    for args in ["900000000000", "249991 other", "100 big 1000000", "1 big 9223372036854775807"] {
        let reply = lab.call(0, &format!("DEBUG POPULATE {args}"));
        assert!(reply.as_error().is_some_and(|it| it.contains("250000 keys or 64 MB")), "{args}");
    }
    assert_eq!(sizes(&lab.world)[0], 10);
}

#[test]
fn keys_that_exist_count_once_towards_the_limit() {
    let mut lab = Lab::new();
    lab.add("a:1..10");
    lab.act(add("a:1..250000"), 0);
    assert_eq!(lab.progress().state, AddState::Running);
}

#[test]
fn the_bytes_of_all_sets_count_towards_the_limit() {
    let mut lab = Lab::new();
    for letter in ["a", "b"] {
        lab.act(add(&format!("{}:1..33000", letter.repeat(1000))), 0);
    }
    assert_eq!(lab.progress().failed, [(FailureCause::Limit, 33_000)].into());
}

#[test]
fn counts_of_writes_are_lower_bounds_after_an_unrecorded_set() {
    let mut lab = Lab::new();
    for (text, is_partial) in [("a:1..5000", false), ("b:1..5001", true)] {
        lab.act(add(text), 20);
        assert_eq!(lacks_writes(lab.world.history()), is_partial);
    }
}
