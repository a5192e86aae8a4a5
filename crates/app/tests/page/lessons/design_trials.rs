//! Designs are built by actions and judged by failures on copies.

use slotlab_client_tools::compose::{self, Files};
use slotlab_client_tools::key_set::KeySet;
use slotlab_common::i18n::Lang;
use slotlab_common::model::action::PlaceSet;
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::{Millis, Seed, Time};
use slotlab_engine::diagnosis::{Cause, Diagnosis};
use slotlab_engine::sim::history::Outcome;
use slotlab_engine::sim::key_census::KeyCensus;
use slotlab_engine::sim::{Action, World};
use slotlab_what_if::analysis::failure_test::{
    FailureKind, FailureResult, FailureSpec, FailureTest, Reason, Target,
};
use slotlab_what_if::analysis::{Host, start_cluster};
use slotlab_what_if::design::{Design, DesignError, DesignSpec, Role, Setting};

const SIX: &str = "7001 7006>7003 | 7002 7004>7001 | 7003 7005>7002";
const NINE: &str = "7001 7006>7003 7008>7002 | 7002 7004>7001 7009>7003 | 7003 7005>7002 7007>7001";

fn design(line: &str) -> Design {
    line.parse().expect("a design")
}

fn built(line: &str, seed: u64) -> World {
    let empty = Spec::loopback(Time::from_unix_s(1_726_896_968), &Config::default(), &[]);
    let mut world = World::new(&empty, Seed(seed));
    let keys = KeySet::parse("user:1..30").expect("a pattern");
    assert_eq!(design(line).build(&mut world, Some(&keys)), Ok(()), "{line}");
    world
}

fn hosts(world: &World) -> Vec<Host> {
    Host::of_project(world.spec(), &Files::new())
}

fn failures(list: &[(Target, FailureKind)]) -> FailureSpec {
    FailureSpec { failures: list.into(), ..FailureSpec::default() }
}

fn bad_day() -> FailureSpec {
    failures(&[(Target::Host, FailureKind::Loss), (Target::Master, FailureKind::LossWithSuccessor)])
}

fn writes(target: Target) -> FailureSpec {
    FailureSpec {
        max_write_outage: Some(Millis::from_s(10)),
        keeps_writes: true,
        ..failures(&[(target, FailureKind::Isolation), (target, FailureKind::Loss)])
    }
}

fn first_failure(world: &World, spec: &FailureSpec, slice: u32) -> Option<FailureResult> {
    let mut test = FailureTest::new(world, &hosts(world), spec);
    while !test.is_done() && test.first_failure().is_none() {
        test.advance(slice);
    }
    test.results()[test.first_failure()?].1.clone()
}

fn reason(line: &str, spec: &FailureSpec) -> Option<Reason> {
    Some(first_failure(&built(line, 1), spec, u32::MAX)?.reason)
}

#[test]
fn a_design_is_read_back_from_its_line_its_world_and_its_project() {
    let line = "7002 7005>? | | 7001>7002 7009 cluster-node-timeout=3000 wait=1";
    let (mut wanted, world) = (design(line), built(line, 1));
    assert_eq!(wanted.to_string(), line);
    assert_eq!(Design::of(&world).as_ref(), Some(&wanted));
    assert_eq!(KeyCensus::of(&world).total().served, 30);
    wanted.remove(7005);
    wanted.set(Setting::Wait, 0);
    assert_eq!(wanted.add(1, Role::Replica(Some(7009))), 7003);
    let spec = compose::read(&wanted.files(Lang::Ko)).spec.expect("a project");
    assert_eq!(Design::of(&start_cluster(&spec, None)), Some(wanted));
}

#[test]
fn a_running_cluster_takes_other_pairs_and_settings_but_no_other_nodes() {
    let mut world = built(SIX, 1);
    let swapped =
        design("7001 7006>7002 | 7002 7004>7001 | 7003 7005>7003 min-replicas-to-write=1");
    assert_eq!(swapped.build(&mut world, None), Ok(()));
    assert_eq!(Design::of(&world), Some(swapped));
    let spec =
        DesignSpec { settings: vec![(Setting::MinReplicas, vec![0, 1])], ..DesignSpec::default() };
    assert_eq!(spec.check_world(&world), Ok(()));
    assert_eq!(design(NINE).build(&mut world, None), Err(DesignError::FixedNodes));
}

#[test]
fn a_world_that_the_editor_could_not_have_made_is_refused() {
    let (world, spec) = (built(SIX, 1), DesignSpec::default);
    assert_eq!(spec().check_world(&world), Ok(()));
    for (spec, error) in [
        (DesignSpec { hosts: 2, ..spec() }, DesignError::TooManyHosts(2)),
        (DesignSpec { max_nodes: 5, ..spec() }, DesignError::TooManyNodes(5)),
        (
            DesignSpec { is_fixed: true, start: Some(design(NINE)), ..spec() },
            DesignError::FixedNodes,
        ),
    ] {
        assert_eq!(spec.check_world(&world), Err(error));
    }
    for (name, value, error) in [
        ("cluster-node-timeout", "100", DesignError::NotOffered(Setting::NodeTimeout)),
        ("cluster-require-full-coverage", "no", DesignError::UnsupportedCluster),
        ("repl-diskless-sync-delay", "0", DesignError::UnsupportedCluster),
    ] {
        let (mut world, node) = (world.clone(), world.nodes().next().expect("a node").0);
        let argv = ["CONFIG", "SET", name, value].map(String::from).into();
        world.apply(&Action::Command { node, argv }, &mut ()).expect("it runs");
        world.run_until(world.now() + Millis(100), &mut ());
        assert_eq!(spec().check_world(&world), Err(error), "{name}");
    }
}

#[test]
fn each_failure_has_a_verdict_and_a_cross_has_its_cause() {
    let line = "7001 7005>7002 7008>7002 | 7002 7004>7001 7007>7001 | 7003 7006>7003";
    let world = built(line, 1);
    let mut test = FailureTest::new(&world, &hosts(&world), &bad_day());
    test.finish();
    let mut rows = Vec::new();
    for ((case, result), planned) in test.results().iter().zip(bad_day().cases(&design(line))) {
        let result = result.as_ref().expect("it is done");
        assert_eq!(case.label(Lang::En), planned.label(Lang::En));
        let lacks_replica =
            result.diagnosis.causes().any(|it| matches!(it, Cause::NoReplica { .. }));
        assert_eq!(lacks_replica, !result.passed());
        rows.push(format!("{}: {}", case.label(Lang::En), result.verdict(Lang::En)));
    }
    let expected = [
        "host-1 loses power: recovers",
        "host-2 loses power: recovers",
        "host-3 loses power: stays down",
        "7001, then its successor: recovers",
        "7002, then its successor: recovers",
        "7003, then its successor: recovers",
    ];
    assert_eq!(rows, expected);
}

#[test]
fn a_result_does_not_depend_on_slices_and_its_actions_replay_it() {
    for spec in [bad_day(), writes(Target::Master)] {
        let mut world = built(SIX, 1);
        let result = first_failure(&world, &spec, u32::MAX).expect("a failure");
        assert_eq!(first_failure(&world, &spec, 7).as_ref(), Some(&result));
        for (at, action) in &result.actions {
            world.run_until(*at, &mut ());
            world.apply(action, &mut ()).expect("it was possible");
        }
        world.run_until(result.end, &mut ());
        assert_eq!(Diagnosis::of(&world), result.diagnosis);
        let lost = world.history().lost_writes().filter(|it| it.outcome == Outcome::Acknowledged);
        let lost = Reason::LostWrites(lost.count() as u32);
        assert_eq!(result.reason, if spec.keeps_writes { lost } else { Reason::StaysDown });
    }
}

#[test]
fn fewer_than_seven_nodes_do_not_survive_a_bad_day() {
    for line in [
        "7001",
        "7001 | 7002>7001 7004>? | 7003>7001 7005>?",
        "7001 7003>7002 | 7002 7004>7001 | 7005>7001 7006>7002",
        "7001 | 7002 7004>7001 7005>7001 | 7003 7006>7001",
        SIX,
    ] {
        assert_eq!(reason(line, &bad_day()), Some(Reason::StaysDown), "{line}");
    }
}

#[test]
fn each_shortcut_to_safe_writes_fails_for_its_own_reason() {
    let of = |nodes: &str, rest: &str| reason(&format!("{nodes} {rest}"), &writes(Target::Master));
    assert!(matches!(of(NINE, "cluster-node-timeout=500"), Some(Reason::LostWrites(_))));
    assert!(matches!(of(NINE, "min-replicas-to-write=1"), Some(Reason::LostWrites(_))));
    assert_eq!(of(SIX, "wait=1"), Some(Reason::WaitFails("7004".into())));
    let spares = of(SIX, "7007>7002 7008>7003 cluster-node-timeout=500 wait=1");
    for slow in [spares, of(NINE, "cluster-node-timeout=10000 wait=1")] {
        assert!(matches!(slow, Some(Reason::SlowWrites { .. })), "{slow:?}");
    }
    assert_eq!(reason(&format!("{NINE} wait=1"), &writes(Target::Node)), None);
}

#[test]
fn wait_loses_writes_if_the_confirming_replica_is_isolated_too() {
    let line = format!("7007>7001 {SIX}");
    let spec =
        FailureSpec { keeps_writes: true, ..failures(&[(Target::Host, FailureKind::Isolation)]) };
    let found = reason(&format!("{line} 7008>7001 7009>7003 wait=1"), &spec);
    assert!(matches!(found, Some(Reason::LostWrites(_))), "{found:?}");
}

#[test]
fn a_failure_that_cannot_be_tried_is_a_cross() {
    assert_eq!(
        reason(SIX, &failures(&[(Target::Zone, FailureKind::Loss)])),
        Some(Reason::NoTarget)
    );
    let refusing = "7001 | 7002 | 7003 min-replicas-to-write=1";
    assert_eq!(reason(refusing, &bad_day()), Some(Reason::AlreadyDown));
}

#[test]
fn a_wrong_block_is_reported_with_its_line_and_cause() {
    for (block, text, expected) in [
        ("design", "host: 3", "line 7: there is no name \"host\"; did you mean hosts?"),
        ("design", "hosts: 0", "line 7: hosts must be a whole number from 1 to 6."),
        ("design", "wait:", "line 7: wait must be a whole number from 0 to 5."),
        ("design", "nodes: 1\nstart: 7001 7002", "line 6: Too many nodes: the limit is 1."),
        ("design", "keys: a:9..1", "line 7: keys must be a pattern"),
        ("begin", "design 7001 | 7001", "line 7: \"7001\" appears twice."),
        ("begin", "design 7001 7002>7003", "line 7: A replica cannot copy 7003"),
        ("begin", "design 7001 wiat=1", "line 7: \"wiat=1\" is not a master"),
        ("begin", "design", "line 7: Add a master first."),
        ("failures", "- each host looses power", "did you mean - each host loses power?"),
        ("failures", "! keys are served", "line 6: this block needs a failure"),
    ] {
        let file = format!("---\ntitle: T\nlab: empty\n---\n## P\n```{block}\n{text}\n```\n");
        let error =
            slotlab_app::formats::handout::parse_exercise(&file).expect_err(text).to_string();
        assert!(error.contains(expected), "{error}");
    }
}

#[test]
fn a_failover_to_a_replica_that_lacks_a_key_is_a_cross() {
    let mut world = built(SIX, 1);
    let [node, replica] = ["redis-7001", "redis-7004"].map(|it| world.find(it).expect("a node"));
    let cut = Action::partition(PlaceSet::of([node]), PlaceSet::of([replica]), true);
    for action in [cut, Action::Command { node, argv: ["SET", "b", "1"].map(String::from).into() }]
    {
        world.apply(&action, &mut ()).expect("it runs");
    }
    world.run_until(world.now() + Millis(100), &mut ());
    let failure =
        first_failure(&world, &failures(&[(Target::Master, FailureKind::Loss)]), u32::MAX);
    assert_eq!(failure.map(|it| it.reason), Some(Reason::LostKeys(1)));
}

/// `SLOTLAB_SEEDS=200` tries more.
#[test]
fn no_spare_migrates_while_the_cluster_is_created() {
    let seeds = crate::seeds::count(3);
    let uneven = "7001 | 7002 7004>7001 7005>7001 | 7003 7006>7001";
    for line in [&format!("{SIX} 7007>7001 cluster-node-timeout=15000"), uneven] {
        for seed in 0..seeds {
            let mut world = built(line, seed);
            world.run_until(world.now() + Millis::from_s(20), &mut ());
            assert_eq!(Design::of(&world), Some(design(line)), "seed {seed}");
        }
    }
}
