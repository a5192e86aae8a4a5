//! The configuration snippets, run with the real libraries while a real master is killed or frozen.
//!
//! A client must recover if and only if its simulation does. Times and errors are printed but not
//! asserted, because they depend on the machine's load. One library version runs by default, and
//! all of them, at two node timeouts, with `SLOTLAB_ALL=1`.

mod caller;

use crate::cluster::{RealCluster, TIMEOUT, holds_within};
use crate::env_vars;
use crate::layout::Layout;
use crate::server::{Server, ask, say};
use crate::support::needs::{Need, skipped};
use crate::support::{parallel, programs};
use caller::Caller;
use slotlab_client_tools::client::snippet::snippets;
use slotlab_client_tools::client::{ClientConfig, Preset};
use slotlab_common::model::application::{ApplicationSpec, WorkloadKind};
use slotlab_common::model::{Config, ContainerIx};
use slotlab_common::primitives::{Millis, Seed, Time};
use slotlab_engine::sim::{Action, Entry, Place, World};
use std::time::{Duration, Instant};

/// In slot 7365, which the second master has.
const KEY: &str = "{c}";
const SEEDS: u64 = 5;
const SIMULATED: Millis = Millis::from_s(60);

#[derive(Clone, Copy)]
struct Fault {
    signal: &'static str,
    action: fn(ContainerIx) -> Action,
    node_timeout: Millis,
}

/// What a caller saw after the fault.
#[derive(Clone, Default)]
struct Recovery {
    downtime: Option<Millis>,
    errors: Vec<String>,
}

fn configs() -> Vec<ClientConfig> {
    let lines = include_str!("configs.txt").lines().filter(|line| !line.starts_with('#'));
    lines.map(|line| ClientConfig::parse(line).expect(line)).collect()
}

fn simulate(config: &ClientConfig, fault: Fault, seed: u64) -> Recovery {
    let server = Config {
        cluster_enabled: true,
        cluster_node_timeout: fault.node_timeout,
        repl_diskless_sync_delay: 0,
        ..Config::default().with_profile(programs::profile())
    };
    let mut world = World::ready(Time::from_unix_s(1_726_896_960), 3, 3, &server, Seed(seed));
    let mut spec = ApplicationSpec::new(config.clone(), (0..3).map(ContainerIx).collect());
    (spec.workload, spec.interval) = (WorkloadKind::Push(KEY.into()), Millis(100));
    let log = &mut Vec::<Entry>::new();
    // The age of a real client's map at the fault depends on how fast the other clients start.
    let age = Millis(1050 + 1000 * seed);
    for (wait, action) in
        [(Millis(5000), spec.start(Place::Host)), (age, (fault.action)(ContainerIx(1)))]
    {
        world.run_until(world.now() + wait, log);
        world.apply(&action, log).expect("it is possible");
    }
    let since = world.now();
    world.run_until(since + SIMULATED, log);
    let errors = world.history().operations().filter_map(|call| call.caller_error());
    Recovery {
        downtime: world.application_downtime(None, since, None),
        errors: errors.map(str::to_owned).collect(),
    }
}

/// Starts the callers, and injects the fault once all of them write.
fn start(cluster: &RealCluster, configs: &[ClientConfig], fault: Fault) -> Vec<Caller> {
    let servers: Vec<&Server> = cluster.0.values().map(|(server, _)| server).collect();
    for server in &servers {
        ask(server, &format!("CONFIG SET cluster-node-timeout {}", fault.node_timeout.0));
    }
    assert!(holds_within(TIMEOUT, || cluster.is_ok()), "the cluster is up");
    let seeds: Vec<String> = servers[..3].iter().map(|server| server.address()).collect();
    // One after the other, so that no short timeout expires while the others load.
    let start = |config| {
        let mut caller = Caller::start(config, &seeds, KEY);
        assert!(holds_within(TIMEOUT, || caller.results().contains(&Ok(()))), "{config} writes");
        caller
    };
    let callers = configs.iter().map(start).collect();
    // A busy machine may have caused a failover already.
    let inject = |server: &Server| {
        let is_master = ask(server, &format!("SET {KEY} 1\r\nWAIT 1 1000")) == "+OK\r\n:1\r\n";
        if is_master {
            server.signal(fault.signal);
        }
        is_master
    };
    assert!(holds_within(TIMEOUT, || inject(servers[1]) || inject(servers[4])), "it has a replica");
    callers
}

/// Waits for the callers that are expected to recover, and then as long again for the others.
fn measure(configs: &[ClientConfig], fault: Fault, expected: &[bool]) -> Vec<Recovery> {
    let cluster = RealCluster::new(&Layout::parse("m0 m1 m2 r0 r1 r2"));
    let mut callers = start(&cluster, configs, fault);
    let since = Instant::now();
    // The old master may have answered one call that is not printed yet.
    let earlier: Vec<usize> = callers.iter_mut().map(|it| it.results().len() + 1).collect();
    let mut recoveries = vec![Recovery::default(); configs.len()];
    let mut have_recovered = |awaited: &[bool]| {
        for ((caller, earlier), recovery) in callers.iter_mut().zip(&earlier).zip(&mut recoveries) {
            let results = caller.results();
            if results.iter().skip(*earlier).any(Result::is_ok) {
                recovery.downtime.get_or_insert(Millis(since.elapsed().as_millis() as u64));
            }
            recovery.errors = results.into_iter().filter_map(Result::err).collect();
        }
        recoveries.iter().zip(awaited).all(|(it, awaited)| !awaited || it.downtime.is_some())
    };
    if holds_within(TIMEOUT, || have_recovered(expected)) {
        let all = vec![true; configs.len()];
        holds_within(since.elapsed().min(Duration::from_secs(30)), || have_recovered(&all));
    }
    recoveries
}

/// Prints a line for each configuration, and returns those whose outcome no seed predicts.
fn differences(configs: &[ClientConfig], fault: Fault) -> Vec<String> {
    let predict = |config| (0..SEEDS).map(|seed| simulate(config, fault, seed)).collect();
    let predicted: Vec<Vec<Recovery>> = configs.iter().map(predict).collect();
    let expected: Vec<bool> =
        predicted.iter().map(|runs| runs.iter().all(|run| run.downtime.is_some())).collect();
    let measured = measure(configs, fault, &expected);
    let mut differences = Vec::new();
    for ((config, runs), real) in configs.iter().zip(&predicted).zip(measured) {
        let is_predicted = runs.iter().any(|run| run.downtime.is_some() == real.downtime.is_some());
        let (real, simulated) = (summary(&[real]), summary(runs));
        let Fault { signal, node_timeout, .. } = fault;
        let line =
            format!("{config} | SIG{signal}, {node_timeout} | real {real} | simulated {simulated}");
        say(&format!("snippets: {line}"));
        differences.extend((!is_predicted).then_some(line));
    }
    differences
}

/// The downtime of each run in milliseconds, and the errors of the first run.
fn summary(runs: &[Recovery]) -> String {
    let downtime = |run: &Recovery| run.downtime.map_or("none".into(), |it| it.0.to_string());
    let downtimes = runs.iter().map(downtime).collect::<Vec<_>>().join(" ");
    match runs[0].errors.as_slice() {
        [] => downtimes,
        errors @ [first, ..] => format!("{downtimes} ({} errors: {first})", errors.len()),
    }
}

#[test]
fn snippets_run_as_printed_and_recover_as_simulated() {
    let (mut configs, mut node_timeouts) = (configs(), vec![Millis(2000), Millis(5000)]);
    if env_vars::number("SLOTLAB_ALL", 0) == 0 {
        configs.truncate(2);
        node_timeouts.truncate(1);
    }
    let mut needs = vec![Need::Server, Need::Shell, Need::LoopbackAddresses];
    needs.extend(configs.iter().map(|config| Need::Library(config.preset())));
    if skipped(&needs) {
        return;
    }
    let faults = node_timeouts.into_iter().flat_map(|node_timeout| {
        let kill = Fault { signal: "KILL", action: Action::Kill, node_timeout };
        [kill, Fault { signal: "STOP", action: Action::Pause, node_timeout }]
    });
    let faults: Vec<Fault> = faults.collect();
    let found = parallel::map_on(2, &faults, |fault| differences(&configs, *fault)).concat();
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn a_snippet_is_marked_as_run_only_if_each_of_its_options_is_run() {
    let configs = configs();
    for preset in Preset::ALL {
        let runs = || configs.iter().filter(|config| config.preset() == preset);
        let was_run = snippets(&ClientConfig::new(preset), &[]).iter().any(|it| it.was_run);
        assert_eq!(was_run, runs().next().is_some(), "{preset:?}");
        for option in preset.options.iter().filter(|_| was_run) {
            let is_run = runs().any(|config| config.value(option) != option.default);
            assert!(is_run, "configs.txt never changes {} of {preset:?}", option.name);
        }
    }
}
