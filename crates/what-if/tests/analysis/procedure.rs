//! Scripts for `--setup` and `--during`: their progress, their errors, and what is not simulated.

use slotlab_client_tools::cli::io::OutputStream;
use slotlab_client_tools::compose::{self, Files};
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::{Millis, Seed};
use slotlab_engine::script::{fingerprint, loopback};
use slotlab_engine::sim::{Entry, EntryKind, World};
use slotlab_what_if::analysis::{Script, ScriptError, start_cluster};

const PROJECT: &str = "services:
  a:
    image: redis:7.0.15
    container_name: a
    command: redis-server --cluster-enabled yes
    ports: ['6379:6379']
    volumes: ['./data:/data']
";

fn start(text: &str) -> (World, Script) {
    let files = Files::new().with("compose.yaml", PROJECT);
    let mut world = World::new(&compose::read(&files).spec.expect("a spec"), Seed(1));
    world.run_until(world.now() + Millis(2000), &mut ());
    (world, Script::new(text, &files).expect(text))
}

fn run(text: &str) -> (Result<(), ScriptError>, Vec<(u32, String)>) {
    let (mut world, script) = start(text);
    (script.run(&mut world), Script::warnings(&world))
}

/// The standard output of a script.
pub(crate) fn printed(text: &str) -> String {
    let ((mut world, script), mut log) = (start(text), Vec::<Entry>::new());
    script.actions().iter().for_each(|it| assert!(world.apply(it, &mut log).is_ok()));
    world.run_until(world.now() + Millis(20_000), &mut log);
    let output = |entry: &Entry| match &entry.kind {
        EntryKind::Output(it) if it.stream == OutputStream::Stdout => {
            String::from_utf8(it.bytes.to_vec()).ok()
        }
        _ => None,
    };
    log.iter().filter_map(output).collect()
}

#[test]
fn a_text_that_cannot_run_is_refused_with_its_line() {
    let read = |text: &str| Script::new(text, &Files::new());
    assert_eq!(read("\u{feff}echo a\r\necho b\r\n"), read("echo a\necho b\n"));
    assert_eq!(read("#!/bin/sh\n\n"), Err(ScriptError::Empty));
    assert!(matches!(read(&":\n".repeat(200_000)), Err(ScriptError::TooLarge { .. })));
    assert!(matches!(
        read("#!/usr/bin/python3\npass"),
        Err(ScriptError::NotSimulated { line: 1, .. })
    ));
    for text in ["echo \\\n a\nfi\n:", ":\n:\necho 'a\n:\n", "cat <<E\nE\necho )\n:"] {
        assert_eq!(read(text), Err(ScriptError::Syntax { line: 3 }), "{text}");
    }
}

#[test]
fn nothing_hides_what_is_not_simulated() {
    for command in [
        "ssh a reboot",
        "systemctl restart redis",
        "sudo service redis stop",
        "x=$(kubectl get pods)",
        "echo a | xargs ssh",
        "docker exec a sh -c 'iptables -F 2>/dev/null; true'",
        "pkill haproxy",
        "docker exec a kill -9 1",
        "docker update a",
        "docker restart --signal HUP a",
        "docker restart -t 0 a",
        "redis-cli --tls ping",
        "redis-cli config set loglevel debug",
        "printf 'multi\\nlolwut version 5\\nexec\\n' | redis-cli",
        "apt-get upgrade",
        "docker restart a & wait",
        "echo a | xargs -P2 docker restart",
        "command -v systemctl",
        "[ -f /etc/redis/redis.conf ]",
        "rm -f data/dump.rdb",
        "rm -rf data",
        "docker exec a rm -rf /data/appendonlydir",
        "docker exec a sh -c 'echo port 1 >/etc/redis.conf'",
        "docker run -d gaiaadm/pumba kill a",
        "declare -A x",
        "read -u 3 x 3<compose.yaml",
        "source ./missing.sh",
        "./missing.sh",
        "eval 'if'",
        "echo b >/proc/sysrq-trigger",
        "echo > >(sh)",
    ] {
        let (end, _) = run(&format!("sleep 1\n{{ {command}; }} >/dev/null 2>&1 || true\nsleep 1"));
        assert!(
            matches!(end, Err(ScriptError::NotSimulated { line: 2, .. })),
            "{command}: {end:?}"
        );
    }
}

#[test]
fn a_script_that_waits_for_ever_is_an_error() {
    for command in ["read -p 'Sure? ' x", "redis-cli", "docker exec -i a sh"] {
        assert_eq!(run(&format!(":\n{command}")).0, Err(ScriptError::WaitsForInput { line: 2 }));
    }
    for command in [
        "while :; do :; done",
        "until false; do sleep 5; done",
        "while :; do sleep 0; done",
        "redis-cli subscribe a",
    ] {
        assert_eq!(run(&format!(":\n{command}")).0, Err(ScriptError::NeverEnds { line: 2 }));
    }
    assert_eq!(
        printed(
            "timeout 1 docker exec a sh -c 'redis-cli subscribe a' >/dev/null; echo $? $SECONDS"
        ),
        "124 1\n"
    );
}

#[test]
fn a_failure_has_its_line_and_its_message() {
    let (end, warnings) = run("set -e\nbye() { echo bye; }\ntrap bye EXIT\ndocker stop b\n:");
    let error = end.expect_err("there is no b");
    assert_eq!(
        error.to_string(),
        "The script exited with code 1 at line 4: Error response from daemon: No such container: b"
    );
    assert!(error.message(Lang::Ko).contains("No such container"));
    assert_eq!(warnings, []);
}

#[test]
fn untested_errors_are_warnings() {
    let (end, warnings) = run("for i in 1 2; do docker stop b 2>/dev/null; done
        x=$(redis-cli -p 1 ping)
        docker exec a sh -c 'redis-cli cluster failover' >/dev/null
        cat list.txt
        redis-cli -h b ping || bash -c 'redis-cli -p 1 ping' || redis-cli config set requirepass x
        REDISCLI_AUTH=x redis-cli ping
        redis-cli ping");
    assert_eq!(end, Ok(()));
    let expected =
        [(1, "No such container"), (2, "refused"), (3, "ERR"), (4, "No such file"), (7, "NOAUTH")];
    assert_eq!(warnings.len(), expected.len(), "{warnings:?}");
    for (warning, (line, text)) in warnings.iter().zip(expected) {
        assert!(warning.0 == line && warning.1.contains(text), "{warning:?}");
    }
}

#[test]
fn a_clone_carries_the_progress() {
    let (mut world, script) = start("f() {\n sleep 1\n}\ng() { f; }\ng\nsleep 1$(f)");
    script.actions().iter().for_each(|it| assert!(world.apply(it, &mut ()).is_ok()));
    let mut clone = world.clone();
    for world in [&mut world, &mut clone] {
        for expected in [
            (1, 2, Some(5), None),
            (2, 2, Some(6), None),
            (3, 6, None, None),
            (3, 6, None, Some(Ok(()))),
        ] {
            let it = Script::progress(world);
            assert_eq!((it.calls, it.line, it.caller, it.end), expected);
            world.run_until(world.now() + Millis(1001), &mut ());
        }
    }
    assert_eq!(fingerprint(&world, &[]), fingerprint(&clone, &[]));
}

#[test]
fn docker_takes_the_input_of_a_loop() {
    assert_eq!(printed("seq 2 | while read i; do docker exec -i a redis-cli echo $i; done"), "1\n");
    assert_eq!(printed("seq 2 | while read i; do docker exec a redis-cli echo $i; done"), "1\n2\n");
}

#[test]
fn a_script_edits_the_node_file_as_it_was_when_the_server_stopped() {
    let text = "redis-cli cluster addslots 7 >/dev/null; docker stop a >&2
        sed -i 's/connected 7/connected 7-9/' data/nodes.conf; docker start a >&2
        redis-cli cluster info | grep assigned";
    assert_eq!(printed(text), "cluster_slots_assigned:3\r\n");
}

#[test]
fn a_script_can_generate_the_configuration_of_its_project() {
    let files = Files::new()
        .with("compose.yaml", PROJECT.replace("--cluster-enabled yes", "/data/redis.conf"))
        .with("template", "protected-mode no\ncluster-enabled ON\n");
    let text = "set -e; docker compose down; mkdir data; sed s/ON/yes/ template >>data/redis.conf
        docker compose up -d; redis-cli -e cluster addslotsrange 0 16383; sleep 3";
    let script = Script::new(text, &files).expect("a script");
    let prepared = script.prepare_files(&files);
    assert_eq!(prepared.get("data/redis.conf"), Some("protected-mode no\ncluster-enabled yes\n"));
    let mut world = start_cluster(&compose::read(&prepared).spec.expect("a spec"), None);
    assert_eq!(script.run(&mut world), Ok(()));
    assert_eq!(world.availability().served(), 16384);
    assert_eq!(Script::files_after(&world, &files), prepared);
}

#[test]
fn docker_is_not_simulated_beside_plain_servers() {
    let mut world = World::new(&loopback(7001, 1, &[]).expect("a spec"), Seed(1));
    let end = start("docker restart a || true").1.run(&mut world);
    assert_eq!(end, Err(ScriptError::NotSimulated { line: 1, feature: "docker".into() }));
}
