//! Tests the what-if resilience report, its suggested fixes, and the comparison of settings.

use crate::layout::{FIRST_PORT, Layout, Node, container};
use serde_json::{Value, json};
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::{Millis, Rng, Seed};
use slotlab_engine::script::fingerprint;
use slotlab_engine::sim::{Action, World};
use slotlab_engine::timeline::Recording;
use slotlab_what_if::analysis::{Analysis, Cluster, Comparison, Error, Report, Runner, Verdict};

pub(crate) const SPREAD: &str = "m0 r1 | m1 r2 | m2 r0";

fn report(cluster: Cluster, seeds: u64) -> Value {
    let mut report = Report::new(cluster, 0..seeds, false).expect("a report");
    report.run();
    assert_eq!(report.error(), None);
    serde_json::from_str(&report.to_json()).expect("JSON")
}

fn list(value: &Value) -> &[Value] {
    value.as_array().expect("a list")
}

fn case<'a>(report: &'a Value, fault: &str, target: &str) -> &'a Value {
    list(&report["cases"])
        .iter()
        .find(|case| case["fault"] == fault && case["target"] == target)
        .expect("such a case")
}

/// Three to five shards with up to two replicas, on two to five hosts in up to three zones.
pub(crate) fn random_layout(rng: &mut Rng) -> (Layout, Vec<usize>) {
    let mut below = |end: usize| rng.below(end as u64) as usize;
    let (shards, hosts) = (3 + below(3), 2 + below(4));
    let mut nodes = Vec::new();
    for shard in 0..shards {
        for nth in 0..[1, 2, 2, 2, 3][below(5)] {
            nodes.push(Node { host: below(hosts), shard, is_master: nth == 0 });
        }
    }
    (Layout(nodes), (0..hosts).map(|_| below(3)).collect())
}

/// The verdict and its causes by the rules of the cluster specification.
fn by_the_rules(layout: &Layout, gone: &[usize]) -> (&'static str, Vec<&'static str>) {
    let lost: Vec<usize> =
        (0..layout.shards()).filter(|shard| gone.contains(&layout.master(*shard))).collect();
    let has_survivor = |shard: &usize| {
        layout
            .0
            .iter()
            .enumerate()
            .any(|(index, node)| node.shard == *shard && !gone.contains(&index))
    };
    let has_majority = layout.shards() / 2 < layout.shards() - lost.len();
    let broken = [(!has_majority, "no-majority"), (!lost.iter().all(has_survivor), "no-replica")];
    let causes: Vec<_> =
        broken.into_iter().filter(|(is_broken, _)| *is_broken).map(|(_, cause)| cause).collect();
    match (lost.is_empty(), causes.is_empty()) {
        (true, _) => ("stays-up", causes),
        (false, true) => ("fails-over", causes),
        (false, false) => ("stays-down", causes),
    }
}

#[test]
fn verdicts_of_random_layouts_follow_the_majority_and_replica_rules() {
    let mut seen = Vec::new();
    for seed in 0..24 {
        let (layout, zones) = random_layout(&mut Rng::new(Seed(seed), 0));
        let mut report = Report::new(layout.cluster(&zones, &[]), seed..seed + 1, seed % 4 == 0)
            .expect("a report");
        report.run();
        let report: Value = serde_json::from_str(&report.to_json()).expect("JSON");
        for case in list(&report["cases"]) {
            let index = |name: &Value| {
                name.as_str().and_then(|port| port.parse::<usize>().ok()).expect("a port")
                    - FIRST_PORT
            };
            let gone: Vec<usize> = list(&case["nodes"]).iter().map(index).collect();
            let (verdict, causes) = by_the_rules(&layout, &gone);
            assert_eq!(
                (&case["verdict"], &case["causes"]),
                (&json!(verdict), &json!(causes)),
                "seed {seed}: {layout:?}: {case}"
            );
            seen.push((verdict, causes));
        }
    }
    seen.sort_unstable();
    seen.dedup();
    assert_eq!(seen.len(), 5, "every verdict and combination of causes occurs: {seen:?}");
}

#[test]
fn a_master_without_a_replica_does_not_get_one_by_the_start_of_a_copy() {
    let layout = Layout::parse("m0 r2 | m1 r0 | m2 | r2");
    let mut world = layout.start();
    world.run_until(world.now() + Millis::from_s(30), &mut ());
    assert_eq!(
        case(&report(layout.capture(&world, &[]), 1), "lose", "7002")["cause"],
        "no-replica"
    );

    for ix in world.nodes().map(|(ix, _)| ix).collect::<Vec<_>>() {
        let argv =
            ["CONFIG", "SET", "cluster-allow-replica-migration", "yes"].map(String::from).into();
        world.apply(&Action::Command { node: ix, argv }, &mut ()).expect("it runs");
    }
    world.run_until(world.now() + Millis(50), &mut ());
    let report = report(layout.capture(&world, &[]), 1);
    assert_eq!(case(&report, "lose", "7002")["cause"], "no-replica");
    assert_eq!(report["assumptions"]["directives"], json!(["cluster-allow-replica-migration no"]));
}

#[test]
fn settings_that_prevent_a_recovery_are_named_as_the_cause() {
    for (setting, cause) in [
        (("cluster-replica-no-failover", "yes"), "failover-disabled"),
        (("min-replicas-to-write", "1"), "too-few-replicas"),
    ] {
        let report = report(Layout::parse(SPREAD).cluster(&[], &[setting]), 1);
        assert_eq!(case(&report, "lose", "7000")["cause"], cause);
    }
}

#[test]
fn shared_runs_give_the_verdicts_of_separate_ones() {
    let layout = Layout::parse("m0 r1 | m1 r2 | m2 r3 | m3 r0 | m4 r4 | m5 r5 | m6 | m7");
    let new = || Report::new(layout.cluster(&[], &[]), 0..1, false).expect("a report");
    let [shared, separate] = [new(), new().without_sharing()].map(|mut report| {
        report.run();
        let json: Value = serde_json::from_str(&report.to_json()).expect("JSON");
        let result =
            |case: &Value| json!(["target", "verdict", "causes", "slots_down"].map(|it| &case[it]));
        (report.progress().0, list(&json["cases"]).iter().map(result).collect::<Vec<_>>())
    });
    assert_eq!(shared.1, separate.1);
    assert!(3 * shared.0 < separate.0, "{} of {} runs", shared.0, separate.0);
}

#[test]
fn a_replica_that_is_still_syncing_prevents_a_verdict() {
    let layout = Layout::parse(SPREAD);
    let mut world = layout.start();
    let master = world.node_id(container(&world, 4)).expect("an id").to_string();
    let argv = ["CLUSTER", "REPLICATE", &master].map(String::from).into();
    world.apply(&Action::Command { node: container(&world, 1), argv }, &mut ()).expect("it runs");
    world.run_until(world.now() + Millis(500), &mut ());
    let mut report = Report::new(layout.capture(&world, &[]), 0..1, false).expect("a report");
    report.run();
    assert!(
        report.error().is_some_and(|it| it.to_string().contains("7001 is not in sync")),
        "{:?}",
        report.error()
    );
    assert!(
        !report.passes() && report.cases().all(|(_, tally)| tally.verdict() == Verdict::Unknown)
    );
}

#[test]
fn only_an_isolated_master_loses_writes_and_downtime_follows_the_node_timeout() {
    let report = report(Layout::parse(SPREAD).cluster(&[], &[]), 5);
    let number =
        |case: &Value, field: &str, end: &str| case[field][end].as_u64().expect("a number");
    let (lost, isolated) = (case(&report, "lose", "7000"), case(&report, "isolate", "7000"));
    assert!(
        2000 < number(lost, "downtime_ms", "min") && number(lost, "downtime_ms", "max") < 6000,
        "{lost}"
    );
    assert!(
        number(lost, "downtime_ms", "min") < number(lost, "downtime_ms", "max"),
        "the seeds differ: {lost}"
    );
    assert_eq!(number(lost, "lost_writes", "max"), 0);
    // Ten writes a second, for one to one and a half node timeouts.
    assert!(
        15 <= number(isolated, "lost_writes", "min")
            && number(isolated, "lost_writes", "max") <= 35,
        "{isolated}"
    );
}

#[test]
fn results_do_not_depend_on_the_order_of_the_outputs() {
    let new = || {
        Report::new(Layout::parse("m0 m1 | m2 r0 | r1 r2").cluster(&[], &[]), 0..3, false)
            .expect("a report")
            .with_fix()
    };
    let (mut forward, mut backward) = (new(), new());
    forward.run();
    while !backward.is_done() {
        let jobs: Vec<_> = std::iter::from_fn(|| backward.next_job()).collect();
        jobs.iter().rev().for_each(|job| backward.accept(Runner::default().run(job)));
    }
    assert_eq!(forward.to_json(), backward.to_json());
}

/// The world at the end of a recording.
pub(crate) fn replayed(recording: &Recording) -> World {
    let mut world = World::new(&recording.spec, recording.seed);
    let start = world.now();
    for (since, action) in &recording.actions {
        world.run_until(start.plus_micros(*since), &mut ());
        world.apply(action, &mut ()).expect("it replays");
    }
    world.run_until(start.plus_micros(recording.at), &mut ());
    world
}

/// Replays a recording from its link, and checks that it ends as it was recorded.
pub(crate) fn assert_replays(recording: &Recording) {
    let world = replayed(&Recording::read(&recording.to_short_link()).expect("its link opens"));
    assert_eq!(Some(fingerprint(&world, &[])), recording.fingerprint);
}

#[test]
fn every_case_has_a_recording_that_replays() {
    let mut report =
        Report::new(Layout::parse(SPREAD).cluster(&[], &[]), 0..1, false).expect("a report");
    report.run();
    for case in 0..report.cases().count() {
        assert_replays(&report.recording(case).expect("a recording"));
    }
}

#[test]
fn a_cluster_that_is_down_is_refused() {
    let mut world = Layout::parse("m0 | m1 | m2").start();
    world.apply(&Action::Kill(container(&world, 0)), &mut ()).expect("it runs");
    world.run_until(world.now() + Millis::from_s(40), &mut ());
    let error = Cluster::capture(&world, &[]).expect_err("it is down");
    assert_eq!(error, Error::Down(16384));
    assert!(error.message(Lang::En).contains("down already"));
}

fn compare(setting: &str, values: &str, case: &str) -> Vec<Value> {
    let mut comparison = Comparison::new(
        Layout::parse(SPREAD).cluster(&[], &[]),
        0..3,
        setting,
        values,
        case,
        "4000",
    )
    .expect("a comparison");
    comparison.run();
    assert_eq!(
        comparison.to_csv().lines().count(),
        1 + 3 * values.split(',').count(),
        "{}",
        comparison.to_csv()
    );
    list(&serde_json::from_str::<Value>(&comparison.to_json()).expect("JSON")["values"]).to_vec()
}

#[test]
fn a_shorter_node_timeout_trades_downtime_for_needless_failovers() {
    let values = compare("cluster-node-timeout", "1000,15000", "");
    let [short, long] = [&values[0]["case"], &values[1]["case"]];
    assert!(
        short["downtime_ms"]["max"].as_u64() < long["downtime_ms"]["min"].as_u64(),
        "{short} {long}"
    );
    assert!(short["lost_writes"]["max"].as_u64() < long["lost_writes"]["min"].as_u64());
    assert_eq!(
        (&values[0]["needless_failovers"], &values[1]["needless_failovers"]),
        (&json!(3), &json!(0))
    );
}

#[test]
fn latency_does_not_lower_the_write_rate() {
    let lost: Vec<_> = compare("latency", "0,40", "")
        .iter()
        .filter_map(|value| value["case"]["lost_writes"]["min"].as_u64())
        .collect();
    assert!(18 <= lost[0] && 18 <= lost[1], "{lost:?}");
}

#[test]
fn the_number_of_replicas_can_be_compared() {
    let verdicts: Vec<Value> = compare("replicas", "0,1,2", "lose:node:7000")
        .iter()
        .map(|value| value["case"]["verdict"].clone())
        .collect();
    assert_eq!(verdicts, ["stays-down", "fails-over", "fails-over"]);
}

#[test]
fn a_large_cluster_gets_a_verdict_before_gossip_has_spread_its_roles() {
    let addresses: String = (7001..=7036).map(|port| format!("127.0.0.1:{port} ")).collect();
    let line = format!("--cluster create {addresses}--cluster-replicas 1 --cluster-yes");
    let argv = line.split(' ').map(String::from).collect();
    let create = Action::RunJob { at: slotlab_engine::sim::Place::Host, argv, stdin: None };
    let spec = slotlab_engine::script::loopback(7001, 36, &[]).expect("a spec");
    let world = slotlab_what_if::analysis::start_cluster(&spec, Some(&create));
    assert!(!world.is_settled());
    let report = report(Cluster::capture(&world, &[]).expect("it is up"), 1);
    assert!(list(&report["cases"]).iter().any(|case| case["verdict"] == "fails-over"));
}
