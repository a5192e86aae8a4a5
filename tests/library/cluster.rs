//! Tests the high-level API that the crate exports at its root, such as `Cluster` and `Plan`.

use crate::folder::Folder;
use crate::recordings;
use serde_json::Value;
use slotlab::{Cluster, ClusterBuilder, Error, ErrorKind, Plan};
use slotlab_common::primitives::{Reply, Slot};
use std::fmt::Debug;
use std::time::Duration;

type Outcome = Result<(), Error>;

const TIMEOUT: Duration = Duration::from_secs(30);

fn builder() -> ClusterBuilder {
    Cluster::builder().config("cluster-node-timeout", "2000")
}

#[track_caller]
fn fails(result: Result<impl Debug, Error>, kind: ErrorKind, text: &str) {
    let error = result.expect_err(text);
    assert!(error.kind() == kind && error.to_string().contains(text), "{error:?}");
}

fn id(cluster: &mut Cluster, node: u16) -> String {
    let Ok(Reply::Bulk(id)) = cluster.command_at(node, "CLUSTER MYID") else { panic!("no ID") };
    String::from_utf8_lossy(&id).into()
}

#[test]
fn a_cluster_has_the_slots_and_pairs_of_its_plan() -> Outcome {
    let cluster = builder().masters(7).hosts(14).build()?;
    let address = |node: u16| format!("127.0.0.{}:{node}", node - 7000);
    let plan = Plan::new(&Vec::from_iter(cluster.nodes().into_iter().map(address)), 1)?;
    for shard in plan.shards() {
        for slot in [*shard.slots().start(), *shard.slots().end()].into_iter().filter_map(Slot::new)
        {
            assert_eq!(plan.shard_of(slot), shard);
            assert_eq!(cluster.master_of(slot).map(address).as_deref(), Some(shard.master()));
            assert_eq!(
                Vec::from_iter(cluster.replicas_of(slot).into_iter().map(address)),
                shard.replicas()
            );
        }
    }
    Ok(())
}

#[test]
fn a_plan_accounts_for_every_node() -> Outcome {
    let addresses = Vec::from_iter((0..23).map(|host| format!("host{host}:6379")));
    let plan = Plan::new(&addresses, 5)?;
    assert!(plan.shards().iter().all(|shard| shard.replicas().len() == 6));
    assert_eq!(plan.empty_masters().len(), 2);
    Ok(())
}

#[test]
fn a_key_survives_each_fault_of_its_master_in_every_version() -> Outcome {
    type Step = fn(&mut Cluster, u16) -> Outcome;
    let heal: Step = |cluster, _| {
        cluster.heal();
        Ok(())
    };
    let faults: [(Step, Step); 3] = [
        (Cluster::kill, Cluster::start),
        (Cluster::pause, Cluster::resume),
        (|cluster, node| cluster.isolate(&[node]), heal),
    ];
    let slot = Slot::of(b"foo");
    for (version, seed) in ["redis:7.0", "redis:7.4", "redis:8.8", "valkey:9.1"].iter().zip(1..) {
        let mut original = builder().version(version).seed(seed).build()?;
        original.command("SET foo 'a b'")?;
        assert_eq!(original.command("WAIT 1 0")?, Reply::Int(1));
        for (fault, repair) in faults {
            let mut cluster = original.clone();
            fault(&mut cluster, 7003)?;
            assert!(Duration::from_secs(2) < cluster.wait_until(TIMEOUT, Cluster::is_healthy)?);
            assert_eq!(Vec::from_iter(cluster.master_of(slot)), original.replicas_of(slot));
            assert_eq!(cluster.command("GET foo")?, Reply::bulk("a b"));
            repair(&mut cluster, 7003)?;
            cluster.wait_until(TIMEOUT, Cluster::is_healthy)?;
            assert_eq!(cluster.replicas_of(slot), [7003]);
            assert_eq!(cluster.command_at(7003, "DBSIZE")?, Reply::Int(1));
        }
    }
    Ok(())
}

#[test]
fn the_seed_decides_the_events() -> Outcome {
    let events = |seed| -> Result<Vec<_>, Error> {
        let mut cluster = builder().seed(seed).build()?;
        cluster.kill(7001)?;
        cluster.run_for(Duration::from_secs(5));
        Ok(cluster.events().collect())
    };
    assert_eq!(events(1)?, events(1)?);
    assert_ne!(events(1)?, events(2)?);
    Ok(())
}

#[test]
fn commands_follow_ask_and_give_up_in_a_circle() -> Outcome {
    let mut cluster = builder().replicas_per_master(0).build()?;
    fails(cluster.command_at(7001, "GET foo"), ErrorKind::Server, "MOVED 12182 127.0.0.1:7003");
    let (source, target) = (id(&mut cluster, 7003), id(&mut cluster, 7002));
    cluster.command_at(7003, &format!("CLUSTER SETSLOT 12182 MIGRATING {target}"))?;
    fails(cluster.command("SET foo 1"), ErrorKind::Server, " 12182 ");
    cluster.command_at(7002, &format!("CLUSTER SETSLOT 12182 IMPORTING {source}"))?;
    assert_eq!(cluster.command("SET foo 1")?, Reply::OK);
    assert_eq!(cluster.command_at(7002, "DBSIZE")?, Reply::Int(1));
    Ok(())
}

#[test]
fn an_isolated_master_accepts_a_write_that_is_then_lost() -> Outcome {
    let mut cluster = builder().build()?;
    cluster.isolate(&[7003])?;
    assert_eq!(cluster.command_at(7003, "SET foo 1")?, Reply::OK);
    fails(cluster.command("GET foo"), ErrorKind::Timeout, "7003 did not reply");
    assert_eq!(cluster.command("GET foo")?, Reply::Nil);
    Ok(())
}

#[test]
fn a_late_reply_is_not_given_to_the_next_command() -> Outcome {
    let mut cluster = builder().replicas_per_master(0).build()?;
    cluster.pause(7001)?;
    fails(cluster.command_at(7001, "ECHO first"), ErrorKind::Timeout, "60s");
    cluster.resume(7001)?;
    assert_eq!(cluster.command_at(7001, "ECHO second")?, Reply::bulk("second"));
    Ok(())
}

#[test]
fn without_a_replica_the_wait_times_out() -> Outcome {
    let mut cluster = builder().replicas_per_master(0).build()?;
    cluster.kill(7003)?;
    fails(cluster.clone().command("GET foo"), ErrorKind::Connection, "7003");
    fails(cluster.wait_until(TIMEOUT, Cluster::is_healthy), ErrorKind::Timeout, "30s");
    assert_eq!(cluster.elapsed(), TIMEOUT);
    fails(cluster.command("GET foo"), ErrorKind::Server, "CLUSTERDOWN The cluster is down");
    cluster.start(7003)?;
    cluster.wait_until(Duration::MAX, |it| it.is_healthy() || 2 * TIMEOUT < it.elapsed())?;
    assert_eq!(cluster.command("GET foo")?, Reply::Nil);
    Ok(())
}

#[test]
fn bad_settings_are_named() {
    for (builder, text) in [
        (builder().masters(0), "at least 3 masters, not 0"),
        (builder().masters(501), "at most 1000 nodes"),
        (builder().replicas_per_master(usize::MAX), "at most 1000 nodes"),
        (builder().hosts(0), "1 to 6 hosts, not 0"),
        (builder().version("redis:2"), "redis:2"),
        (builder().config("cluster-node-timeout", "soon"), "cluster-node-timeout soon"),
        (builder().config("PORT", "1"), "port is chosen by the builder"),
        (builder().config("replicaof", "a 1"), "replicaof"),
        (builder().config("requirepass", "secret"), "NOAUTH"),
    ] {
        fails(builder.build(), ErrorKind::InvalidInput, text);
    }
    fails(
        builder().config("min-replicas-to-write", "2").build(),
        ErrorKind::Timeout,
        "min-replicas",
    );
    for (plan, text) in [
        (Plan::new(&["a:1", "b:1", "c:1"], usize::MAX), "at least 3 masters"),
        (Plan::new(&["a:1", "b:1", "a:1@2"], 0), "\"a:1@2\" is given twice"),
        (Plan::new(&["a:1", "b:1", "c"], 0), "\"c\" is not an address"),
        (Plan::new(&["a:1", "b:1", "c:65536"], 0), "\"c:65536\" is not an address"),
        (
            Plan::with_ids(&[("a:1", "x"), ("b:1", "y"), ("c:1", "z")], 0, 0),
            "\"x\" is not a node ID",
        ),
    ] {
        fails(plan, ErrorKind::InvalidInput, text);
    }
}

#[test]
fn bad_faults_and_commands_are_named() -> Outcome {
    let mut cluster = builder().build()?;
    cluster.kill(7004)?;
    for (result, text) in [
        (cluster.kill(1), "there is no node 1: the nodes are 7001 to 7006"),
        (cluster.kill(7004), "cannot kill 7004"),
        (cluster.pause(7004), "cannot pause 7004: it is not running"),
        (cluster.start(7001), "cannot start 7001"),
        (cluster.resume(7001), "cannot resume 7001"),
        (cluster.isolate(&[7001, 7007]), "no node 7007"),
        (cluster.isolate(&[]), "empty"),
    ] {
        fails(result, ErrorKind::InvalidInput, text);
    }
    for (line, text) in
        [(" ", "empty"), ("GET 'a", "quotes"), ("GET a\0b", "NUL"), ("Subscribe a", "stream")]
    {
        fails(cluster.command(line), ErrorKind::InvalidInput, text);
    }
    assert!(cluster.is_healthy());
    Ok(())
}

#[test]
fn a_plan_has_the_masters_slots_and_pairs_that_redis_cli_recorded() {
    if recordings::skipped() {
        return;
    }
    let mut compared = 0;
    for (name, recording) in Folder::oracle().sub("create").recordings() {
        // The conformance tests run the same slow search for every recorded second.
        for seeded in recording["plan_runs"]["seeded"].as_array().into_iter().flatten().take(3) {
            assert_recorded_plan(&name, &recording, seeded);
            compared += 1;
        }
    }
    assert!(50 < compared, "only {compared} plans were found");
}

fn assert_recorded_plan(name: &str, recording: &Value, seeded: &Value) {
    let text = |value: &Value| value.as_str().expect(name).to_owned();
    let runs = &recording["plan_runs"];
    let addresses = recording["nodes"].as_array().expect(name).iter();
    let nodes = Vec::from_iter(addresses.map(|it| (text(it), text(&runs["ids"][text(it)]))));
    let replicas = recording["replicas"].as_u64().expect(name) as usize;
    let plan = Plan::with_ids(&nodes, replicas, seeded["time"].as_u64().expect(name)).expect(name);
    let mut pairs = Vec::new();
    for shard in plan.shards() {
        let (master, (first, last)) = (shard.master(), shard.slots().into_inner());
        let block = format!(" {master}\n   slots:[{first}-{last}]");
        assert!(text(&runs["example_stdout_norm"]).contains(&block), "{name}:{block}");
        pairs.extend(shard.replicas().iter().map(|replica| (replica, master)));
    }
    assert_eq!(Value::from_iter(pairs), seeded["assign"], "{name}");
}
