//! Benchmarks of the what-if analyses: script rehearsals, design tests, and the resilience report, which is compared
//! with a naive fixed-time loop and with runs that share no work.

use super::{START, best, config, settled};
use slotlab_client_tools::compose::{self, Files};
use slotlab_client_tools::key_set::KeySet;
use slotlab_common::model::Spec;
use slotlab_common::model::writer::Writer;
use slotlab_common::primitives::{Millis, Seed};
use slotlab_engine::sim::{Action, Place, World};
use slotlab_what_if::analysis::failure_test::{FailureKind, FailureSpec, FailureTest, Target};
use slotlab_what_if::analysis::{
    Analysis, Cluster, Host, Rehearsal, Report, Script, start_cluster,
};
use slotlab_what_if::design::Design;
use std::hint::black_box;

const NODE_TIMEOUT: u64 = 5000;
const SEEDS: u64 = 20;

/// Each host has a master and the replica of the next one.
fn cluster(masters: u16, node_timeout: u64) -> Cluster {
    let world = settled(masters, masters, node_timeout);
    let (servers, count): (Vec<_>, usize) = (world.container_ixs().collect(), masters.into());
    let host = |nth: usize| {
        Host::new(format!("host-{nth}"), vec![servers[nth], servers[count + (nth + 1) % count]])
    };
    Cluster::capture(&world, &(0..count).map(host).collect::<Vec<_>>()).expect("it is up")
}

/// Starts the cluster, lets it settle, kills a node under a writing client, and simulates 30 s.
fn naive_run(seed: u64) {
    let mut world = World::ready(START, 3, 3, &config(NODE_TIMEOUT), Seed(seed));
    world.run_until(START + Millis::from_s(12), &mut ());
    let nodes: Vec<_> = world.container_ixs().collect();
    let victim = nodes[seed as usize % nodes.len()];
    let writer =
        Writer { tag: "b".into(), nodes, interval: Millis(100), wait: 0, credentials: Vec::new() };
    for action in [writer.start(Place::Host), Action::Kill(victim)] {
        world.apply(&action, &mut ()).expect("it runs");
    }
    world.run_until(world.now() + Millis::from_s(30), &mut ());
    black_box(world);
}

/// The report's throughput, in simulated runs per second.
fn rate(cluster: &Cluster, run: fn(&mut Report)) -> f64 {
    let mut runs = 0;
    let took = best(5, || {
        let mut report = Report::new(cluster.clone(), 0..SEEDS, false).expect("a report");
        run(&mut report);
        runs = report.progress().0;
    });
    runs as f64 / took
}

#[cfg(not(target_arch = "wasm32"))]
fn on_two_threads(report: &mut (impl Analysis + Send)) {
    let report = std::sync::Mutex::new(report);
    let next = || report.lock().expect("no thread panics").next_job();
    let work = || {
        let mut runner = slotlab_what_if::analysis::Runner::default();
        while let Some(job) = next() {
            let output = runner.run(&job);
            report.lock().expect("no thread panics").accept(output);
        }
    };
    std::thread::scope(|threads| {
        threads.spawn(work);
        work();
    });
}

pub(super) fn six_nodes() -> String {
    const NAIVE_RUNS: u64 = 60;
    let naive = NAIVE_RUNS as f64 / best(5, || (0..NAIVE_RUNS).for_each(naive_run));
    let cluster = cluster(3, NODE_TIMEOUT);
    let one = rate(&cluster, Report::run);
    let figures =
        format!("{one:.0} runs a second, {:.1} times the naive loop ({naive:.0})", one / naive);
    #[cfg(not(target_arch = "wasm32"))]
    let figures = format!(
        "{figures}; {:.2} times as many on two threads",
        rate(&cluster, on_two_threads) / one
    );
    figures
}

pub(super) fn hundred_nodes() -> String {
    let mut report =
        Report::new(cluster(50, 15_000), 0..3, false).expect("a report").without_isolation();
    let took = best(1, || report.run());
    let memory =
        crate::memory_mib().map(|mib| format!(", {mib:.0} MiB in all")).unwrap_or_default();
    format!(
        "{took:.1} s on one thread for {} runs (estimated: {:.1} s){memory}",
        report.progress().0,
        report.estimate().as_secs_f64()
    )
}

pub(super) fn sixty_nodes() -> String {
    let cluster = cluster(30, 15_000);
    let new = |seeds| Report::new(cluster.clone(), 0..seeds, false).expect("a report");
    let (mut shared, mut separate) = (new(10), new(2).without_sharing());
    let took = best(1, || shared.run());
    let unshared = 5.0 * best(1, || separate.run());
    let verdicts = |report: &Report| report.cases().map(|(_, it)| it.verdict()).collect::<Vec<_>>();
    assert!(shared.passes() && verdicts(&shared) == verdicts(&separate));
    let memory =
        crate::memory_mib().map(|mib| format!(", {mib:.0} MiB in all")).unwrap_or_default();
    let figures = format!(
        "{took:.1} s on one thread, {:.1} times less than without sharing{memory}",
        unshared / took
    );
    #[cfg(not(target_arch = "wasm32"))]
    let figures = format!(
        "{figures}; {:.2} times faster on two",
        took / best(2, || on_two_threads(&mut new(10)))
    );
    figures
}

pub(super) fn rolling_restarts() -> String {
    let files = Files::new()
        .with(
            "docker-compose.yml",
            include_str!("../../../../www/labs/three-hosts/docker-compose.yml"),
        )
        .with("redis.conf", include_str!("../../../../www/labs/three-hosts/redis.conf"))
        .with("lab.json", include_str!("../../../../www/labs/three-hosts/lab.json"));
    let spec = compose::read(&files).spec.expect("a spec");
    let cluster = Cluster::capture(&start_cluster(&spec, None), &Host::of_project(&spec, &files))
        .expect("it is up");
    let scripts = [
        ("careless", include_str!("../../../../examples/procedures/rolling-restart-careless.sh")),
        ("safe", include_str!("../../../../examples/procedures/rolling-restart.sh")),
    ];
    let measure = |(name, text)| {
        let script = Script::new(text, &files).expect("a script");
        let mut rehearsal = Rehearsal::new(cluster.clone(), 0..5, script).expect("a rehearsal");
        #[cfg(not(target_arch = "wasm32"))]
        let took = best(1, || {
            // The other jobs are planned from the first.
            let first = rehearsal.next_job().expect("a job");
            rehearsal.accept(slotlab_what_if::analysis::Runner::default().run(&first));
            on_two_threads(&mut rehearsal);
        });
        #[cfg(target_arch = "wasm32")]
        let took = best(1, || rehearsal.run());
        assert_eq!(rehearsal.error(), None);
        format!("{name}: {took:.1} s for {} runs", rehearsal.progress().0)
    };
    scripts.map(measure).join("; ")
}

/// Builds a design with 300 keys, and tries the failures of the challenges "A bad day" and "Worth the wait".
pub(super) fn design() -> String {
    let line =
        "7001 7006>7003 7008>7002 | 7002 7004>7001 7009>7003 | 7003 7005>7002 7007>7001 wait=1";
    let (design, keys) =
        (line.parse::<Design>().expect("a design"), KeySet::parse("user:1..300").ok());
    let measure = |spec: FailureSpec| {
        1000.0
            * best(5, || {
                let mut world =
                    World::new(&Spec::loopback(START, &config(NODE_TIMEOUT), &[]), Seed(1));
                design.build(&mut world, keys.as_ref()).expect("it forms");
                assert!(FailureTest::passes(
                    &world,
                    &Host::of_project(world.spec(), &Files::new()),
                    &spec
                ));
            })
    };
    let successors = measure(FailureSpec {
        failures: vec![
            (Target::Host, FailureKind::Loss),
            (Target::Master, FailureKind::LossWithSuccessor),
        ],
        ..FailureSpec::default()
    });
    let writes = measure(FailureSpec {
        failures: vec![
            (Target::Master, FailureKind::Loss),
            (Target::Master, FailureKind::Isolation),
        ],
        max_write_outage: Some(Millis::from_s(10)),
        keeps_writes: true,
    });
    format!("{successors:.0} ms with successors, {writes:.0} ms with writing clients")
}
