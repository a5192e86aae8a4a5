//! Uses every Rust name that the user docs show, as another crate would. These names must keep working.

use slotlab::i18n::Lang;
use slotlab::model::Config;
use slotlab::primitives::{Millis, Seed, Time};
use slotlab::sim::{Action, DialState, Entry, World};
use slotlab::what_if::{
    self, Analysis, Case, Comparison, Host, Job, Rehearsal, Report, Search, Tally, Verdict,
};
use slotlab::{Cluster, ClusterBuilder, Error, ErrorKind, Plan, Reply, Shard, Slot};
use slotlab::{client, compose, node, script};
use std::time::Duration;

const LIMIT: Duration = Duration::from_secs(60);

#[test]
fn a_cluster_is_built_used_and_broken() -> Result<(), Error> {
    let builder: ClusterBuilder = Cluster::builder().masters(3).replicas_per_master(1).hosts(1);
    let builder = builder.version("redis:7.0").seed(2).config("cluster-node-timeout", "2000");
    let (mut cluster, slot) = (builder.build()?, Slot::of(b"user:1"));
    assert_eq!((slot.to_string().as_str(), cluster.nodes().len()), ("10778", 6));
    let (master, replica) = (cluster.master_of(slot), cluster.replicas_of(slot)[0]);
    assert_eq!(master, Some(7002));
    cluster.command("SET user:1 Ada")?;
    cluster.run_for(Duration::from_secs(1));

    cluster.kill(7002)?;
    cluster.wait_until(LIMIT, Cluster::is_healthy)?;
    assert_eq!(cluster.command_at(replica, "GET user:1")?, Reply::bulk("Ada"));
    cluster.start(7002)?;
    cluster.pause(7001)?;
    cluster.resume(7001)?;
    cluster.isolate(&[7003])?;
    cluster.heal();
    assert!(cluster.events().count() > 0 && cluster.elapsed() > Duration::from_secs(2));
    assert_eq!(cluster.kill(1).expect_err("no such node").kind(), ErrorKind::InvalidInput);
    Ok(())
}

#[test]
fn a_plan_has_its_shards() -> Result<(), Error> {
    let addresses = [7001, 7002, 7003].map(|port| format!("127.0.0.1:{port}"));
    let plan = Plan::new(&addresses, 0)?;
    let shard: &Shard = plan.shard_of(Slot::of(b"user:1"));
    assert_eq!((shard.master(), shard.slots()), ("127.0.0.1:7002", 5461..=10922));
    assert!(shard.replicas().is_empty() && plan.empty_masters().is_empty());
    let nodes: Vec<_> = addresses.iter().zip(["a", "b", "c"].map(|it| it.repeat(40))).collect();
    assert_eq!(Plan::with_ids(&nodes, 0, 1_700_000_000)?.shards().len(), plan.shards().len());
    Ok(())
}

#[test]
fn the_world_takes_actions_and_logs_them() -> Result<(), Box<dyn std::error::Error>> {
    let (mut world, mut log) = (Cluster::builder().build()?.into_world(), Vec::<Entry>::new());
    let master = world.find("7001").expect("a node");
    let _: Option<&node::Node> = world.node(master);
    world.apply(&Action::LosePower(vec![master]), &mut log)?;
    world.run_until(world.now() + Millis::from_s(30), &mut log);
    assert!(world.node(master).is_none());
    assert!(log.iter().any(|entry| script::line(&world, entry).contains("7001")));
    let _: Option<(DialState, compose::Files, client::Library)> = None;
    Ok(())
}

#[test]
fn a_report_gives_its_verdicts() -> Result<(), what_if::Error> {
    let config = Config { cluster_enabled: true, ..Config::default() };
    let mut world = World::ready(Time::from_unix_s(1_700_000_000), 3, 3, &config, Seed(1));
    world.run_until(world.now() + Millis::from_s(10), &mut ());
    let servers: Vec<_> = world.container_ixs().collect();
    let hosts =
        [Host::new("a".into(), servers[..3].into()), Host::new("b".into(), servers[3..].into())];
    let mut report = Report::new(what_if::Cluster::capture(&world, &hosts)?, 0..1, false)?;
    Analysis::run(&mut report);
    let verdict =
        |id| report.cases().find(|it| Case::id(it.0) == id).map(|it| Tally::verdict(it.1));
    assert_eq!(
        ["lose:host:a", "lose:host:b", "lose:node:7001"].map(verdict),
        [Verdict::StaysDown, Verdict::StaysUp, Verdict::FailsOver].map(Some)
    );
    let _: Option<(Rehearsal, Comparison, Search, Job)> = None;
    let _ = [Lang::En, Lang::Ko];
    Ok(())
}

#[test]
#[cfg(feature = "verify")]
fn an_exercise_is_verified() {
    let text = "---\ntitle: Stop\n---\n\n## Stop 7004\n\nStop it.\n\n```check\n- Done => masters == 2\n```\n";
    let lesson = slotlab::verify::parse_exercise(text).expect("an exercise");
    let report = slotlab::verify::verify_exercise(&lesson, 0..1);
    assert!(format!("{report:?}").to_lowercase().contains("solution"), "{report:?}");
}
