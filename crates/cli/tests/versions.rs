//! `--server`, and the real tool of the installed server against a simulated cluster of its version.

use crate::support::needs::{Need, skipped};
use crate::support::{Served, WAIT_TIMEOUT, programs, redis_cli, talk, text};
use slotlab_common::model::Profile;
use std::process::Command;
use std::thread::sleep;
use std::time::{Duration, Instant};

const POLL_INTERVAL: Duration = Duration::from_millis(100);

fn slotlab(words: &[&str]) -> (String, String) {
    let output = Command::new(env!("CARGO_BIN_EXE_slotlab"))
        .args(words)
        .env("LANG", "C")
        .output()
        .expect("slotlab runs");
    (text(&output.stdout), text(&output.stderr))
}

#[test]
fn the_flag_chooses_the_version_and_its_directives() {
    let served =
        Served::start(1, &["--empty", "--server", "valkey", "--conf", "cluster-blacklist-ttl 5"]);
    let info = text(&talk(served.port, b"INFO server\r\nQUIT\r\n"));
    assert!(info.contains("valkey_version:9.1.0"), "{info}");
    let (_, error) = slotlab(&["serve", "--nodes", "3", "--server", "redis:5"]);
    assert!(error.contains("choose one of redis:7.0, redis:7.4, redis:8.8, valkey:9.1"), "{error}");
}

#[test]
fn every_version_is_compared_from_every_version() {
    for &profile in Profile::ALL {
        let (table, error) = slotlab(&[
            "compare",
            "--lab",
            "three-hosts",
            "--server",
            profile.name(),
            "--vary",
            "server",
            "--seeds",
            "2",
        ]);
        for other in Profile::ALL {
            let row = table.lines().find(|line| line.starts_with(&other.to_string()));
            assert!(row.is_some_and(|row| row.contains(" s")), "{profile}: {table}{error}");
        }
    }
}

#[test]
fn the_real_tool_creates_checks_and_reshards() {
    if skipped(&[Need::Server]) {
        return;
    }
    let served = Served::start(6, &["--empty"]);
    let run = |line: String| {
        let output = redis_cli(&line.split(' ').collect::<Vec<_>>());
        assert!(
            output.status.success(),
            "{line}: {}{}",
            text(&output.stdout),
            text(&output.stderr)
        );
        text(&output.stdout)
    };
    let (port, all) = (served.port, served.port..served.port + 6);
    let addresses: Vec<String> = all.map(|port| format!("127.0.0.1:{port}")).collect();
    run(format!("--cluster create {} --cluster-replicas 1 --cluster-yes", addresses.join(" ")));
    let until = |line: String, part: &str| {
        let deadline = Instant::now() + WAIT_TIMEOUT;
        while !text(&redis_cli(&line.split(' ').collect::<Vec<_>>()).stdout).contains(part) {
            assert!(Instant::now() < deadline, "{line} never says {part}");
            sleep(POLL_INTERVAL);
        }
    };
    for master in port..port + 3 {
        until(format!("-p {master} CLUSTER INFO"), "cluster_state:ok");
        // Valkey's SETSLOT waits for the replicas.
        until(format!("-p {master} INFO replication"), "state=online");
    }
    run(format!("-c -p {port} SET b value"));
    let [source, target] =
        [port, port + 1].map(|port| run(format!("-p {port} CLUSTER MYID")).trim().to_owned());
    let reshard = |count: u16, option: &str| {
        run(format!(
            "--cluster reshard {} --cluster-from {source} --cluster-to {target} --cluster-slots {count} --cluster-yes{option}",
            addresses[0]
        ))
    };
    let check = || {
        let deadline = Instant::now() + WAIT_TIMEOUT;
        loop {
            let output = redis_cli(&["--cluster", "check", &addresses[0]]);
            if output.status.success() || deadline < Instant::now() {
                return text(&output.stdout);
            }
            sleep(POLL_INTERVAL);
        }
    };
    check();
    reshard(20, "");
    check();
    let is_valkey = programs::profile() == Profile::Valkey91;
    if is_valkey {
        reshard(3300, " --cluster-use-atomic-slot-migration");
    }
    let check = check();
    assert!(check.contains(if is_valkey { "(8782 slots)" } else { "(5482 slots)" }), "{check}");
    assert!(check.contains("All nodes agree"), "{check}");
    assert_eq!(run(format!("-c -p {port} GET b")), "value\n");
}

#[test]
fn migrateslots_takes_the_word_that_valkey_cli_sends() {
    let served = Served::start(3, &["--server", "valkey"]);
    let id = text(&talk(served.port + 1, b"CLUSTER MYID\r\nQUIT\r\n"));
    let id = id.lines().nth(1).expect("an id");
    let command = format!("CLUSTER MIGRATESLOTS \"SLOTSRANGE\\x00\" 0 9 NODE {id}\r\nQUIT\r\n");
    assert_eq!(text(&talk(served.port, command.as_bytes())), "+OK\r\n+OK\r\n");
}

/// Real Valkey 9.1.0 behaved this way in 7 of 7 runs.
#[test]
fn valkey_drains_a_master_that_loses_its_replica_or_its_role() {
    for migration in ["no", "yes"] {
        let script = format!(
            "valkey-cli -p 7004 config set cluster-allow-replica-migration {migration}\n\
             valkey-cli --cluster rebalance 127.0.0.1:7001 --cluster-weight $(valkey-cli -p 7004 cluster myid)=0\n"
        );
        crate::verdicts::write("valkey-drain.sh", &script);
        let (code, out, error) = crate::verdicts::slotlab(
            "check --nodes 8 --replicas 1 --server valkey:9.1 --undisturbed --seeds 3 --during $TMP/valkey-drain.sh",
        );
        assert_eq!(code, 0, "{migration}: {out}{error}");
    }
}
