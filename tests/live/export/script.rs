//! Runs `lab.sh` with a stand-in for Docker. The YAML files beside this one are output of `docker compose config` 5.5.1.

use crate::support::export::{run, text};
use crate::support::needs::{Need, skipped};
use slotlab_client_tools::compose::{self, Files, labs};
use slotlab_common::i18n::Lang;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Seed};
use slotlab_engine::export;
use slotlab_engine::sim::{Action, Place, PlaceSet, World};
use std::fs;
use std::path::PathBuf;
use std::process::Command;

const UP: &str = "docker compose up -d";
const CLI: &str = "docker run --rm -i --network host redis:7.0.15 redis-cli";

/// An exported folder.
struct Exported(PathBuf);

impl Exported {
    fn new(name: &str, files: &[(String, String)]) -> Exported {
        let place = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("lab-script").join(name);
        // Remove the files of an earlier run.
        _ = fs::remove_dir_all(&place);
        let exported = Exported(place);
        files.iter().for_each(|(path, text)| exported.write(&format!("lab/{path}"), text));
        for program in ["docker", "sudo", "redis-cli", "sleep"] {
            exported.write(&format!("bin/{program}"), include_str!("stand-in.sh"));
        }
        exported
    }

    /// The export of a project's run with these actions.
    fn after(name: &str, files: &Files, actions: &[Action]) -> Exported {
        let spec = compose::read(files).spec.expect("it runs");
        let (mut world, mut log) = (World::new(&spec, Seed(1)), Vec::new());
        world.run_until(spec.start + Millis(10_000), &mut log);
        for action in actions {
            world.apply(action, &mut log).expect("a valid action");
            world.run_until(world.now() + Millis(3000), &mut log);
        }
        Exported::new(name, &export::folder(files, &world, &log, Lang::En))
    }

    fn write(&self, path: &str, text: &str) {
        let file = self.0.join(path);
        fs::create_dir_all(file.parent().expect("a folder")).expect("a folder");
        fs::write(file, text).expect("a file");
    }

    /// Runs the script. Returns the calls that change something, and the error if it stopped.
    fn play(&self, config: &str, variables: &[(&str, &str)]) -> (Vec<String>, Option<String>) {
        let place = self.0.canonicalize().expect("it exists");
        let output = Command::new("sh")
            .args(["-c", r#"chmod +x bin/* && PATH="$PWD/bin:$PATH" sh lab/lab.sh"#])
            .current_dir(&place)
            .env("CONFIG", config.replace("FOLDER", &place.join("lab").to_string_lossy()))
            .envs(variables.iter().copied())
            .output()
            .expect("there is a shell");
        let printed = String::from_utf8_lossy(&output.stdout);
        let calls = printed.lines().filter(|line| !line.starts_with('+')).map(str::to_owned);
        let error = String::from_utf8_lossy(&output.stderr).into_owned();
        (calls.collect(), (!output.status.success()).then_some(error))
    }

    #[track_caller]
    fn assert_refuses(&self, config: &str, existing: &str, cause: &str) {
        let (calls, error) = self.play(config, &[("EXISTING", existing)]);
        assert_eq!(calls, [""; 0], "{cause}");
        assert!(error.as_ref().is_some_and(|it| it.contains(cause)), "{cause}: {error:?}");
    }
}

fn three_hosts() -> Files {
    labs::find("three-hosts").expect("a lab").files()
}

#[test]
fn the_script_does_the_same_to_real_containers() {
    if skipped(&[Need::Shell]) {
        return;
    }
    let (calls, error) = Exported::new("same", &run()).play(include_str!("own.yaml"), &[]);
    assert_eq!(error, None);
    assert_eq!(
        calls,
        [
            UP,
            "docker exec -i three-hosts-host-1a-1 redis-cli -p 6379 SET name it's",
            "docker kill three-hosts-host-1a-1",
            "docker exec -i three-hosts-host-2a-1 redis-cli cluster nodes",
            "sudo nsenter -t of-three-hosts-host-3b-1 -n iptables -I INPUT -s of-three-hosts-host-2a-1 -j DROP",
            "sudo nsenter -t of-three-hosts-host-3b-1 -n iptables -F INPUT",
            "docker start three-hosts-host-1a-1",
        ]
    );
}

#[test]
fn the_script_does_nothing_if_its_names_are_taken() {
    if skipped(&[Need::Shell]) {
        return;
    }
    let exported = Exported::new("taken", &run());
    for (existing, cause) in [
        // The original project, or an earlier run of the script.
        ("ps:label=com.docker.compose.project=three-hosts", "project three-hosts"),
        ("volume:label=com.docker.compose.project=three-hosts", "project three-hosts"),
        ("container:three-hosts-host-3a-1", "three-hosts-host-3a-1"),
        ("container:proxy", "proxy"),
        ("container:store", "store"),
        ("volume:company-data", "company-data"),
        ("volume:three-hosts_cache", "three-hosts_cache"),
        ("ps:network=three-hosts_cluster", "three-hosts_cluster"),
    ] {
        exported.assert_refuses(include_str!("own.yaml"), existing, cause);
    }
}

#[test]
fn the_script_mounts_nothing_that_it_did_not_bring() {
    if skipped(&[Need::Shell]) {
        return;
    }
    let exported = Exported::new("mounts", &run());
    exported.write("lab/data/a b/dump.rdb", "REDIS");
    for (config, cause) in [
        (include_str!("own.yaml"), "data/a b/dump.rdb"),
        (include_str!("outside.yaml"), "/srv/redis"),
        (include_str!("socket.yaml"), "docker.sock"),
        (include_str!("device.yaml"), "/srv/redis"),
        (include_str!("processes.yaml"), "pid: host"),
        ("services: {}", "Compose"),
    ] {
        exported.assert_refuses(config, "", cause);
    }
}

#[test]
fn the_script_stops_if_docker_fails_at_the_start() {
    if skipped(&[Need::Shell]) {
        return;
    }
    let exported = Exported::new("fails", &run());
    for failing in [UP, "docker ps", "docker volume ls", "docker compose config"] {
        let (calls, error) = exported.play(include_str!("own.yaml"), &[("FAILING", failing)]);
        assert!(calls.is_empty() && error.is_some(), "{failing}: {calls:?}");
    }
}

#[test]
fn a_typed_line_is_repeated_only_by_what_it_did_to_the_lab() {
    if skipped(&[Need::Shell]) {
        return;
    }
    let lines = [
        "docker system prune -af; docker container prune -f",
        "sudo docker rm -f production",
        "rm -f notes.txt",
        "redis-cli flushall; redis-cli -h db.example flushall; redis-cli --cluster fix 10.9.0.1:6379",
        "for n in 1 2; do redis-cli -c -h 10.10.1.11 set k$n $n; done",
        "docker compose exec -T host-1a redis-cli role | head -1",
        "docker run --rm --network three-hosts_cluster redis:7.0.15 redis-cli -h host-2a ping",
        "docker ps --format '{{.Names}}' | grep 3b | xargs docker rm -f",
    ];
    let actions = lines.map(|line| Action::script(Place::Host, line));
    let exported = Exported::after("typed", &three_hosts(), &actions);
    exported.write("lab/notes.txt", "mine");
    let (calls, error) = exported.play(include_str!("own.yaml"), &[]);
    assert_eq!(error, None);
    assert_eq!(
        calls,
        [
            UP,
            "docker stop three-hosts-create-1",
            "docker rm -v three-hosts-create-1",
            &format!("{CLI} -c -h 10.10.1.11 set k1 1"),
            &format!("{CLI} -c -h 10.10.1.11 set k2 2"),
            "docker exec -i three-hosts-host-1a-1 redis-cli role",
            "docker run --rm -i --network three-hosts_cluster redis:7.0.15 redis-cli -h host-2a ping",
            "docker kill three-hosts-host-3b-1",
            "docker stop three-hosts-host-3b-1",
            "docker rm -v three-hosts-host-3b-1",
        ]
    );
    assert!(exported.0.join("lab/notes.txt").exists());

    let down = Action::script(Place::Host, "docker compose -p production down -v");
    let (calls, _) =
        Exported::after("down", &three_hosts(), &[down]).play(include_str!("own.yaml"), &[]);
    assert!(calls[1..].iter().all(|it| it.contains(" three-hosts-")), "{calls:?}");
}

#[test]
fn the_script_leaves_the_hosts_servers_firewall_and_processes_alone() {
    if skipped(&[Need::Shell]) {
        return;
    }
    let compose = "name: three-hosts\nservices:
        a: {image: redis, container_name: a, network_mode: host, command: redis-server --port 7001}
        b: {image: redis, container_name: b}";
    let [a, b] = [0, 1].map(ContainerIx);
    let cut = Action::partition(PlaceSet::of([b]), PlaceSet::of([a]), false);
    let files = Files::new().with("compose.yaml", compose);
    let exported = Exported::after("host", &files, &[cut, Action::Heal, Action::Crash(b)]);
    let config = "name: three-hosts";
    exported.assert_refuses(config, "server:127.0.0.1:7001", "127.0.0.1:7001");
    // Docker gives the process id 0 for a stopped container, which `kill` takes for the whole process group.
    assert_eq!(exported.play(config, &[("EXISTING", "stopped:b")]).0, [UP]);
}

#[test]
fn what_is_typed_to_a_lines_redis_cli_is_typed_again() {
    let spec = compose::read(&three_hosts()).spec.expect("it runs");
    let (mut world, mut log) = (World::new(&spec, Seed(1)), Vec::new());
    world.run_until(spec.start + Millis(10_000), &mut log);
    for (line, typed) in [
        ("redis-cli -h $host", ["ping", "exit"]),
        ("redis-cli --cluster reshard $host:6379", ["1", "x"]),
    ] {
        let script = Action::script(Place::Host, &format!("host=10.10.1.11; {line}"));
        let client = world.apply(&script, &mut log).expect("it starts").client.expect("a client");
        for line in typed {
            world.run_until(world.now() + Millis(1000), &mut log);
            world.apply(&Action::Type { client, line: line.into() }, &mut log).expect("it reads");
        }
    }
    let files = export::folder(&three_hosts(), &world, &log, Lang::En);
    for step in
        ["typed ping cli -h 10.10.1.11\n", "typed '1\nx' cli --cluster reshard 10.10.1.11:6379\n"]
    {
        assert!(text(&files, "lab.sh").contains(step), "{step}");
    }
}
