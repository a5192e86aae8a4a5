//! Tests the diagnosis of outages: that each cause is found, that the nodes' replies show its evidence, and that
//! running on confirms whether waiting helps.

use slotlab_common::i18n::Lang;
use slotlab_common::model::NodeLine;
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Reply, Rng, Seed};
use slotlab_engine::diagnosis::SelfRecovery::{No, Uncertain, Yes};
use slotlab_engine::diagnosis::{
    Cause, Diagnosis, DiagnosisFormatter, Evidence, SelfRecovery, Statement,
};
use slotlab_engine::script::Runner;
use slotlab_engine::sim::{Action, Place, World};

/// Directives, separated by semicolons. `3+3 ...` is a settled cluster in which 7004 replicates 7001, and so on.
fn play(script: &str) -> Runner {
    let (first, rest) = script.split_once(';').unwrap_or((script, ""));
    let start = if first.starts_with(|c: char| c.is_ascii_digit()) {
        format!("ready {first} cluster-node-timeout 2000 enable-debug-command yes; run 9s quiet")
    } else {
        first.to_owned()
    };
    let mut runner = Runner::default();
    for line in start.split(';').chain(rest.split(';')) {
        let said = runner.run(line.trim());
        assert!(!said.starts_with("error"), "{line}: {said}");
    }
    runner
}

fn world_of(runner: &Runner) -> World {
    runner.timeline().expect("it has started").world().clone()
}

fn wait(world: &mut World, ms: u64) {
    world.run_until(world.now() + Millis(ms), &mut ());
}

fn lines(world: &World, lang: Lang) -> Vec<String> {
    DiagnosisFormatter { lang, name: &|ix| world.name(ix).to_owned() }.lines(&Diagnosis::of(world))
}

/// Whether the node's reply to the command shows the statement.
fn is_shown(world: &World, evidence: &Evidence) -> bool {
    let mut copy = world.clone();
    let client = copy.open(evidence.node);
    let text = match copy.call(client, evidence.command()) {
        Some(Reply::Bulk(text) | Reply::Verbatim(text)) => {
            String::from_utf8_lossy(&text).into_owned()
        }
        other => return format!("{other:?}").contains("NOAUTH"),
    };
    let nodes: Vec<NodeLine> = text.lines().filter_map(|line| line.parse().ok()).collect();
    let have = |peers: &[ContainerIx], flag| {
        peers.iter().all(|ix| {
            nodes
                .iter()
                .any(|it| world.container_of_any_id(it.id) == Some(*ix) && it.flags.has(flag))
        })
    };
    match &evidence.statement {
        Statement::Suspects(peers) => have(peers, Flags::PFAIL),
        Statement::MarksFailed(peers) => have(peers, Flags::FAIL),
        Statement::HasNoAddress(peers) => have(peers, Flags::NOADDR),
        Statement::NoFailover => have(&[evidence.node], Flags::NOFAILOVER),
        Statement::ListsAt(_, address) => text.contains(address),
        Statement::ListsNoReplica(ix) => nodes.iter().all(|it| it.master != world.node_id(*ix)),
        Statement::Migrating(slot) => text.contains(&format!("[{slot}->-")),
        Statement::Importing(slot) => text.contains(&format!("[{slot}-<-")),
        Statement::StateFail => text.contains("cluster_state:fail"),
        Statement::SlotsAssigned(count) => text.contains(&format!("slots_assigned:{count}\r")),
        Statement::ListsSlots(_) | Statement::Reports(_) => panic!("only a listing has it"),
        Statement::LinkDown => text.contains("master_link_status:down"),
        Statement::NeverSynced => text.contains("master_link_down_since_seconds:-1"),
        Statement::GoodReplicas(count) => text.contains(&format!("good_slaves:{count}\r")),
    }
}

/// Each case is a script, the names of its causes, and whether waiting helps.
fn check(cases: &[(&str, &str, SelfRecovery)]) {
    let mut wrong = Vec::new();
    for &(script, causes, waiting) in cases {
        let mut world = world_of(&play(script));
        let found = Diagnosis::of(&world);
        let names: Vec<&str> = found.causes().map(Cause::name).collect();
        let text = Lang::ALL.map(|lang| lines(&world, lang)).concat().concat();
        assert!(!text.contains("diagnosis-") && !text.contains(['{', '\n']), "{text}");
        let is_true =
            found.findings.iter().flat_map(|it| &it.evidence).all(|it| is_shown(&world, it));
        wait(&mut world, 70_000);
        let recovers = world.availability().served() == 16384 && Diagnosis::of(&world).is_healthy();
        let is_borne_out = waiting == Uncertain || recovers == (waiting == Yes);
        if names.join(" ") != causes || found.self_recovery != waiting || !is_true || !is_borne_out
        {
            wrong.push(format!(
                "{script}\n  evidence shown: {is_true}, recovers: {recovers}, {found:?}"
            ));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_cluster_that_serves_has_no_findings() {
    check(&[
        ("3+3", "", Yes),
        ("3+3; kill 7004; run 5s", "", Yes),
        ("3+3; kill 7001; run 9s", "", Yes),
        ("3+3; partition 7004 | rest; add; run 5s", "", Yes),
        ("3+3 requirepass a masterauth a", "", Yes),
        ("lab three-hosts; run 30s", "", Yes),
    ]);
}

#[test]
fn without_a_majority_waiting_does_not_help_from_the_first_moment() {
    check(&[
        ("3+3; kill 7001 7002", "no-majority", No),
        ("3+3 server valkey:9.1; kill 7001 7002; run 5s", "no-majority", No),
        ("2+2; kill 7001; run 5s", "no-majority", No),
        ("1+1; kill 7001; run 5s", "no-majority", No),
        ("3+3; pause 7001 7002; run 5s", "no-majority frozen", No),
        ("3+3 cluster-require-full-coverage no; kill 7001 7002; run 5s", "no-majority", No),
    ]);
}

#[test]
fn it_tells_why_a_replica_does_not_take_over() {
    check(&[
        ("3; kill 7001; run 5s", "no-replica", No),
        ("3+3 cluster-require-full-coverage no; kill 7001 7004; run 5s", "no-replica", No),
        ("3+3; kill 7001 7002; run 40s; start 7001; run 9s", "replica-too-stale", No),
        ("3+3; kill 7001 7004; start 7004; run 5s", "unsynced-replica", No),
        ("3+3 cluster-replica-no-failover yes; kill 7001; run 5s", "failover-disabled", No),
        ("3+3; kill 7001; lose-disk 7001; start 7001; run 9s", "disk-lost not-detected", No),
    ]);
}

#[test]
fn outages_that_end_by_themselves_are_told_apart() {
    check(&[
        ("3+3; kill 7001", "failover-in-progress", Yes),
        ("3+3 server valkey:9.1; pause 7001; run 1s", "failover-in-progress", Yes),
        (
            "3+3 cluster-replica-validity-factor 0; kill 7001 7004; start 7004; run 1s",
            "failover-in-progress",
            Yes,
        ),
        ("3; kill 7001; run 5s; start 7001", "restarting", Uncertain),
        ("3; kill 7001; run 5s; start 7001; run 1s", "recovering", Yes),
        ("3; cli 7001 client pause 9000 write", "writes-paused", Yes),
        ("3; begin 7001 debug sleep 9; run 5s", "writes-paused", Yes),
    ]);
}

#[test]
fn a_restart_policy_keeps_a_crash_from_being_final() {
    let mut spec = world_of(&play("3")).spec().clone();
    spec.containers[0].restart = slotlab_common::model::spec::Restart::Always;
    for (action, waiting) in
        [(Action::Crash(ContainerIx(0)), Uncertain), (Action::Kill(ContainerIx(0)), No)]
    {
        let mut world = World::new(&spec, Seed(1));
        wait(&mut world, 5000);
        world.apply(&action, &mut ()).expect("it runs");
        assert_eq!(Diagnosis::of(&world).self_recovery, waiting);
    }
}

#[test]
fn uncovered_and_open_slots_are_found() {
    let import = "cli 7002 cluster setslot 5 importing <id:7001>";
    let migrate = "cli 7001 cluster setslot 5 migrating <id:7002>";
    check(&[
        ("servers 3; run 3s", "not-created", No),
        ("lab tutorial-6", "not-created", Uncertain),
        ("3+3; cli 7001 cluster delslots 5 6; run 1s", "unassigned-slots", No),
        ("3 cluster-require-full-coverage no; cli 7001 cluster delslots 5", "unassigned-slots", No),
        (&format!("3+3; {import}; {migrate}"), "open-slot", No),
        (&format!("3+3; {import}; {migrate}; kill 7002; run 9s"), "open-slot", No),
    ]);
    let is_down = |script: String| Diagnosis::of(&world_of(&play(&script))).is_down;
    assert!(is_down(format!("3; {migrate}")) && !is_down(format!("3; {import}; {migrate}")));
}

#[test]
fn a_running_migration_is_no_fault() {
    let mut world = world_of(&play("3+3"));
    let [from, to] = [0, 1].map(|n| world.node_id(ContainerIx(n)).expect("it runs"));
    let line = format!(
        "--cluster reshard 127.0.0.1:7001 --cluster-from {from} --cluster-to {to} --cluster-slots 5 --cluster-yes"
    );
    let argv = line.split(' ').map(str::to_owned).collect();
    world.apply(&Action::RunJob { at: Place::Host, argv, stdin: None }, &mut ()).expect("a job");
    let (until, mut was_open) = (world.now() + Millis(2000), false);
    while world.step_event(until, &mut ()) {
        was_open |= world.nodes().any(|(_, node)| node.cluster().all_migrating().next().is_some());
        assert_eq!(Diagnosis::of(&world).findings, []);
    }
    assert!(was_open);
}

#[test]
fn creating_a_cluster_is_never_a_lasting_outage() {
    for lab in ["tutorial-6", "three-hosts"] {
        let mut world = world_of(&play(&format!("lab {lab}")));
        for _ in 0..1000 {
            let found = Diagnosis::of(&world);
            let is_early = |it: &Cause| matches!(it, Cause::NotCreated | Cause::Recovering { .. });
            assert!(found.self_recovery != No && found.causes().all(is_early), "{lab}: {found:?}");
            wait(&mut world, 20);
        }
        assert!(Diagnosis::of(&world).is_healthy());
    }
}

#[test]
fn it_tells_why_a_running_node_is_unreachable() {
    check(&[
        ("3+3; partition 7001 | rest", "partition failover-in-progress", Yes),
        ("3+3; partition 7001 7004 | rest; run 5s", "partition no-replica", No),
        ("3; one-way 7001 | rest; run 5s", "partition no-replica", No),
        ("2+2; partition 7001 | rest; run 5s", "partition no-majority", No),
        ("3+3; partition host | 7001; run 5s", "clients-cut-off", No),
        ("3; cli 7001 config set cluster-announce-port 9; run 5s", "wrong-address", No),
        ("3; new-address all; run 9s", "addresses-changed no-majority", No),
        ("3+3; new-address 7001; run 20s", "", Yes),
    ]);
}

#[test]
fn a_restarted_namespace_owner_is_not_blamed_on_a_network_rule() {
    let mut world = world_of(&play("lab tutorial-6; run 30s"));
    let owner = world.spec().namespaces.iter().find_map(|it| it.owner).expect("it is shared");
    world.apply(&Action::Restart(owner), &mut ()).expect("it runs");
    wait(&mut world, 30_000);
    let found = Diagnosis::of(&world);
    assert_eq!(found.causes().map(Cause::name).collect::<Vec<_>>(), ["shared-network-namespace"]);
    assert_eq!((found.findings[0].cause.nodes()[0], found.self_recovery), (owner, No));
}

#[test]
fn masters_that_swap_ports_lose_each_others_address() {
    let mut spec = world_of(&play("3")).spec().clone();
    for (container, port) in spec.containers.iter_mut().zip([7002, 7003, 7001]) {
        if let slotlab_common::model::spec::Program::Server(server) = &mut container.program {
            server.config.port = port;
        }
    }
    let mut world = World::new(&spec, Seed(1));
    wait(&mut world, 9000);
    let found = Diagnosis::of(&world);
    assert!(found.is_down && found.causes().any(|it| it.name() == "no-address"), "{found:?}");
    assert!(found.causes().all(|it| it.name().contains("address")), "{found:?}");
}

#[test]
fn wrong_credentials_and_missing_replicas_are_found() {
    let login = |rules: &str| {
        format!(
            "3+3; cli 7001 acl setuser copy on {rules}; cli 7004 config set masteruser copy masterauth a; \
            cli 7001 client kill type replica; run 3s"
        )
    };
    check(&[
        ("3+1 requirepass a masterauth b", "replica-password", No),
        ("3+1 masterauth b; kill 7001; run 5s", "replica-password unsynced-replica", No),
        (&login(">a +psync +replconf +ping"), "", Yes),
        (&login(">b +@all"), "replica-password", No),
        (&login(">a +ping"), "replica-password", No),
        ("3+3 min-replicas-to-write 1; kill 7004; run 5s", "too-few-replicas", No),
        ("3+3 min-replicas-to-write 1; pause 7004; run 15s; resume 7004", "too-few-replicas", Yes),
        ("3+4 min-replicas-to-write 1; kill 7005; run 2s", "too-few-replicas", Uncertain),
        ("3+3 min-replicas-to-write 1; kill 7001", "too-few-replicas failover-in-progress", No),
    ]);
}

#[test]
fn several_causes_are_all_named() {
    check(&[
        ("3+3; kill 7001 7002 7004; run 40s", "no-majority no-replica replica-too-stale", No),
        ("3+3; cli 7004 cluster delslots 5; kill 7001", "failover-in-progress", Uncertain),
        ("5+5; kill 7001 7002 7007", "no-replica failover-in-progress", No),
        ("3; cli 7002 cluster delslots 6000; kill 7001; run 5s", "no-replica unassigned-slots", No),
        ("1+1 masterauth b min-replicas-to-write 1", "replica-password too-few-replicas", No),
    ]);
}

#[test]
fn an_outage_of_another_kind_is_unknown() {
    check(&[("3; slow 9s 7001 | rest; run 5s", "unknown", Uncertain)]);
}

#[test]
fn it_stays_the_same_while_only_time_passes() {
    let mut world = world_of(&play("3+3; kill 7001 7002"));
    assert_eq!(Diagnosis::of(&world).findings[0].evidence, []);
    wait(&mut world, 5000);
    let before = Diagnosis::of(&world);
    wait(&mut world, 15_000);
    assert_eq!(Diagnosis::of(&world), before);
    assert_eq!(
        lines(&world, Lang::En),
        [
            "Replacing a master takes a majority: 2 of 3 masters. Without 7001 and 7002, only 1 is left, and replicas do not vote.",
            "  7003 suspects 7001 and 7002 (fail?).",
            "  7003 reports cluster_state:fail.",
            "Waiting does not help.",
        ]
    );
}

fn pick<T: Copy>(rng: &mut Rng, all: &[T]) -> T {
    all[rng.below(all.len() as u64) as usize]
}

/// A cluster, and directives that break it. Some of them are refused.
fn random_faults(seed: u64) -> (String, Vec<String>) {
    const SETTINGS: &str = ";;;cluster-require-full-coverage no;min-replicas-to-write 1;\
        cluster-replica-validity-factor 1;cluster-replica-validity-factor 0";
    const FAULTS: &str = "kill A;kill A;kill A B;pause A;start A;restart A;resume A;heal;partition A | rest;\
        partition A B | rest;partition A | B;one-way A | rest;partition A | rest bus;partition host | A;\
        new-address A;new-address A no-disk;new-address all;begin A cluster delslots 5;begin A debug sleep 5;\
        begin A config set cluster-replica-no-failover yes;begin A config set masterauth x;\
        begin A cluster failover takeover;begin A client pause 5000;begin B cluster failover force;stop A;\
        lose-power A;partition A | B clients;begin B cluster forget <id:A>;begin B cluster reset hard;\
        begin B cluster replicate <id:A>;begin 7001 cluster setslot 5 migrating <id:A>;\
        begin A config set cluster-announce-bus-port 9";
    let rng = &mut Rng::new(Seed(seed), 0);
    let (masters, replicas) = pick(rng, &[(3, 3), (3, 3), (3, 4), (2, 2), (3, 1), (5, 5)]);
    let server = pick(rng, &["redis:7.0", "redis:7.0", "redis:8.8", "valkey:9.1"]);
    let setting = pick(rng, &Vec::from_iter(SETTINGS.split(';')));
    let mut faults = Vec::new();
    for _ in 0..=rng.below(4) {
        let [a, b] =
            [masters + 1, masters + replicas].map(|count| (7001 + rng.below(count)).to_string());
        faults
            .push(pick(rng, &Vec::from_iter(FAULTS.split(';'))).replace('A', &a).replace('B', &b));
        faults.push(format!("run {}ms quiet", pick(rng, &[5, 5, 900, 3000, 6000, 35_000])));
    }
    (format!("{masters}+{replicas} seed {seed} server {server} {setting}"), faults)
}

#[test]
fn whether_waiting_helps_agrees_with_running_on() {
    let seeds = crate::support::seeds::count(60);
    let (mut wrong, mut counts) = (Vec::new(), [0; 3]);
    for seed in 0..seeds {
        let (cluster, faults) = random_faults(seed);
        let mut runner = play(&cluster);
        faults.iter().for_each(|line| drop(runner.run(line)));
        let mut world = world_of(&runner);
        let mut claims = Vec::new();
        // The last span outlasts `repl-timeout` and TCP's retransmissions.
        for ms in [500, 1500, 1000, 3000, 9000, 100_000] {
            claims.extend(Some(Diagnosis::of(&world)).filter(|it| it.is_down));
            wait(&mut world, ms);
        }
        let last = Diagnosis::of(&world);
        let untrue = if last.is_down { Yes } else { No };
        if last.causes().any(|it| matches!(it, Cause::Recovering { .. })) {
            wrong.push(format!("{cluster}; {}\n  is still recovering", faults.join("; ")));
        }
        claims.iter().for_each(|it| counts[it.self_recovery as usize] += 1);
        if let Some(claim) = claims.iter().find(|it| it.self_recovery == untrue || it.is_healthy())
        {
            let (causes, end) = (Vec::from_iter(claim.causes()), lines(&world, Lang::En));
            wrong.push(format!(
                "{cluster}; {}\n  {untrue:?} {causes:?}, then {end:?}",
                faults.join("; ")
            ));
        }
    }
    assert!(wrong.is_empty(), "{}\n{} wrong, {counts:?}", wrong.join("\n"), wrong.len());
    let [yes, uncertain, no] = counts;
    assert!(5 < yes && 5 < no && 2 * uncertain < yes + no, "{counts:?}");
}
