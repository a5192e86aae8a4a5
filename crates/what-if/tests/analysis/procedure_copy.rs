//! Scripts on a copy of a cluster, and the examples in `examples/procedures`.

use slotlab_client_tools::compose::{self, Caller, Files, labs};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::{Millis, Seed, Time};
use slotlab_engine::sim::World;
use slotlab_what_if::analysis::{Cluster, Host, Script, ScriptError, start_cluster};
use std::fs;

fn example(name: &str) -> String {
    fs::read_to_string(format!("../../examples/procedures/{name}")).expect(name)
}

fn example_project(profile: &str) -> Files {
    let files = Files::new().with(".env", format!("COMPOSE_PROFILES={profile}\n"));
    ["compose.yaml", "create.sh", "lab.json"]
        .iter()
        .fold(files, |files, name| files.with(name, example(name)))
}

fn three_hosts() -> Files {
    labs::find("three-hosts").expect("a lab").files()
}

fn original(files: &Files) -> World {
    start_cluster(&compose::read(files).spec.expect("a spec"), None)
}

/// A settled copy, with an assumed setting.
fn copy(world: &World, files: &Files) -> World {
    let mut cluster =
        Cluster::capture(world, &Host::of_project(world.spec(), files)).expect("a cluster");
    cluster.assume("repl-timeout", "77").expect("a directive");
    let spec: Spec =
        serde_json::from_value(serde_json::json!(cluster)["spec"].take()).expect("a spec");
    let mut copy = World::new(&spec, Seed(2));
    copy.run_until(copy.now() + Millis(15_000), &mut ());
    copy
}

fn run(world: &mut World, files: &Files, text: &str) -> Result<(), ScriptError> {
    Script::new(text, files)?.run(world)
}

fn run_on_copy(files: &Files, text: &str) -> (World, World) {
    let before = copy(&original(files), files);
    let mut after = before.clone();
    assert_eq!(run(&mut after, files, text), Ok(()), "{text}");
    assert_eq!(Script::warnings(&after), []);
    (before, after)
}

fn run_id(world: &World, ix: ContainerIx) -> String {
    let mut world = world.clone();
    let client = world.open(ix);
    let info = format!("{:?}", world.call(client, "INFO server"));
    info.split_once("run_id:").map_or("", |it| &it.1[..40]).to_owned()
}

fn restarted(before: &World, after: &World) -> usize {
    before.nodes().filter(|(ix, _)| run_id(before, *ix) != run_id(after, *ix)).count()
}

#[test]
fn docker_acts_on_a_copy_as_on_the_original() {
    let files = three_hosts();
    let original = original(&files);
    let copy = copy(&original, &files);
    // How many servers restart, get a new id, and end with another configuration.
    for (text, expected) in [
        ("docker compose up -d", (0, 0, 0)),
        ("docker compose restart host-1b; docker compose up -d", (1, 0, 0)),
        ("docker compose stop host-1b; docker compose up -d host-1b", (1, 0, 0)),
        ("docker compose up -d --force-recreate host-1b", (1, 0, 0)),
        ("docker rm -f three-hosts-host-1b-1; docker compose up -d host-1b", (1, 1, 0)),
        (
            "docker compose down; docker compose up -d; sleep 20; docker compose exec host-1a redis-cli cluster info | grep state:ok",
            (6, 6, 0),
        ),
        ("sed -i s/5000/6000/ redis.conf; docker compose restart host-1b", (1, 0, 1)),
        (
            "sed -i 's/redis.conf$/& --hz 20/' docker-compose.yml; docker compose restart host-1b",
            (1, 0, 0),
        ),
        (
            "sed -i s/7.0.15/8.8.0/ docker-compose.yml; docker compose up -d host-1b; docker compose restart host-1b host-2b",
            (2, 0, 1),
        ),
        (
            "sed -i 's/^  restart:/  mem_limit: 1g\\n&/' docker-compose.yml; docker compose up -d",
            (6, 0, 0),
        ),
    ] {
        for before in [&original, &copy] {
            let mut after = before.clone();
            assert_eq!(run(&mut after, &files, &format!("set -e; {text}")), Ok(()), "{text}");
            let configs = || {
                before
                    .nodes()
                    .map(|(ix, node)| (node.config(), after.node(ix).expect(text).config()))
            };
            let new_ids =
                before.nodes().filter(|it| before.node_id(it.0) != after.node_id(it.0)).count();
            assert_eq!(
                (restarted(before, &after), new_ids, configs().filter(|it| it.0 != it.1).count()),
                expected,
                "{text}"
            );
            assert!(
                configs().all(|(old, new)| old.get("repl-timeout") == new.get("repl-timeout")),
                "{text}"
            );
        }
    }
}

#[test]
fn a_stopped_node_of_a_copy_rejoins() {
    let files = three_hosts();
    let mut original = original(&files);
    assert_eq!(run(&mut original, &files, "docker compose stop host-1b; sleep 10"), Ok(()));
    let text = "docker compose start host-1b; sleep 9; docker compose exec host-1b redis-cli info | grep link_status:up";
    assert_eq!(run(&mut copy(&original, &files), &files, text), Ok(()));
}

#[test]
fn a_large_copy_keeps_open_slots() {
    let (config, files) = (Config { cluster_enabled: true, ..Config::default() }, Files::new());
    let mut world = World::ready(Time::from_unix_s(1_700_000_000), 16, 16, &config, Seed(1));
    let open = "sleep 10; redis-cli -e -p 7002 cluster setslot 0 importing $(redis-cli -p 7001 cluster myid)";
    assert_eq!(run(&mut world, &files, open), Ok(()));
    assert_eq!(
        run(&mut copy(&world, &files), &files, "redis-cli -p 7002 cluster nodes | grep -F '[0-<-'"),
        Ok(())
    );
}

#[test]
fn compose_sees_the_variables_that_opened_the_project() {
    let files = example_project("");
    let caller = Caller { variables: [("TAG".into(), "8.8.0".into())].into(), ..Caller::default() };
    let before = copy(
        &start_cluster(&compose::read_for(&caller, &files).spec.expect("a spec"), None),
        &files,
    );
    let script = Script::new("docker compose up -d a2; TAG=7.4.7 docker compose up -d b2", &files);
    let mut after = before.clone();
    assert_eq!(script.and_then(|it| it.with_caller(&caller).run(&mut after)), Ok(()));
    assert_eq!((restarted(&before, &after), after.spec().profiles().len()), (1, 2));
}

#[test]
fn a_change_of_the_project_that_has_no_effect_here_is_not_simulated() {
    for (files, text) in [
        (
            example_project("").with("lab.json", r#"{"server": "redis:7.4"}"#),
            "TAG=8.8.0 docker compose up -d a2",
        ),
        (three_hosts(), "echo 'loadmodule /a.so' >>redis.conf; docker compose restart host-1b"),
    ] {
        let end = run(&mut original(&files), &files, text);
        assert!(matches!(end, Err(ScriptError::NotSimulated { .. })), "{text}: {end:?}");
    }
}

#[test]
fn the_rolling_restarts_restart_every_node() {
    for (files, count) in
        [(example_project(""), 6), (example_project("two-replicas"), 9), (three_hosts(), 6)]
    {
        let (before, after) = run_on_copy(&files, &example("rolling-restart-careless.sh"));
        assert_eq!(restarted(&before, &after), count);
        let (before, after) = run_on_copy(&files, &example("rolling-restart.sh"));
        assert_eq!(
            (restarted(&before, &after), after.availability()),
            (count, before.availability())
        );
    }
}

#[test]
fn the_upgrade_reaches_every_node() {
    let (before, after) = run_on_copy(&example_project(""), &example("upgrade.sh"));
    assert!(after.nodes().all(|(_, node)| node.config().profile().name() == "redis:8.8"));
    assert_eq!((restarted(&before, &after), after.availability()), (6, before.availability()));
}

#[test]
fn the_scale_in_leaves_three_masters() {
    let files = example_project("four-shards");
    let (_, mut after) = run_on_copy(&files, &example("scale-in.sh"));
    assert_eq!(
        (after.nodes().count(), after.availability().owners().len(), after.availability().served()),
        (6, 3, 16384)
    );
    let error = run(&mut after, &files, &example("scale-in.sh")).expect_err("three are left");
    assert!(error.to_string().contains("three masters"), "{error}");
}

#[test]
fn the_safe_examples_leave_an_unhealthy_cluster_alone() {
    let files = example_project("four-shards");
    let (_, before) = run_on_copy(&files, "docker compose kill b2");
    for name in ["rolling-restart.sh", "upgrade.sh", "scale-in.sh"] {
        let mut after = before.clone();
        let error = run(&mut after, &files, &example(name)).expect_err(name);
        assert!(error.to_string().contains("healthy"), "{error}");
        assert_eq!((restarted(&before, &after), after.availability()), (0, before.availability()));
    }
}

#[test]
fn a_restart_on_a_copy_undoes_config_set() {
    use slotlab_what_if::analysis::{Analysis, Report};
    let files = three_hosts();
    let mut world = original(&files);
    let cli = "docker compose exec host-1b redis-cli config";
    assert_eq!(run(&mut world, &files, &format!("{cli} set appendonly no")), Ok(()));
    let cluster = Cluster::capture(&world, &[]).expect("a cluster");
    let mut report = Report::new(cluster, 0..1, false).expect("a report");
    report.run();
    let mut played = crate::what_if::replayed(&report.recording(0).expect("a run"));
    let text = format!(
        "set -e; {cli} get appendonly | grep -x no
        docker compose restart host-1b; {cli} get appendonly | grep -x yes"
    );
    assert_eq!(run(&mut played, &files, &text), Ok(()));
}

#[test]
fn a_crashed_server_reads_its_edited_file_except_in_released_recordings() {
    use slotlab_engine::sim::{Action, Place};
    let (files, node) = (three_hosts(), ContainerIx(1));
    let (start, line) = (original(&files), "sed -i 's/appendonly yes/appendonly no/' redis.conf");
    let released = files.iter().map(|(path, text)| (format!("./{path}"), Some(text.to_owned())));
    for (copies, has_aof) in [
        (start.file_updates(&files, line, Place::Host), false),
        (
            vec![Action::CopyFiles {
                at: Place::Host,
                files: released.collect(),
                is_mounted: false,
            }],
            true,
        ),
    ] {
        let mut world = start.clone();
        for action in
            copies.into_iter().chain([Action::script_job(Place::Host, line), Action::Crash(node)])
        {
            world.apply(&action, &mut ()).expect("it is possible");
        }
        world.run_until(world.now() + Millis(2000), &mut ());
        assert_eq!(world.node(node).expect("it restarts").config().appendonly, has_aof);
    }
}
