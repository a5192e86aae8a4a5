//! Tests that `slotlab export` writes a recorded run as a folder from which the same cluster can be created again.
//!
//! The exported script is meant for Docker and a real redis-cli. Here `slotlab serve` serves the folder, a stand-in for
//! Docker accepts every command, and redis-cli finds the servers at their original ports.

use crate::support::needs::{Need, skipped};
use crate::support::{Served, WAIT_TIMEOUT, connect, redis_cli, text};
use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

/// Waits until the cluster is ok at a port. False if that times out.
fn is_ok(port: u16) -> bool {
    let began = Instant::now();
    while began.elapsed() < WAIT_TIMEOUT {
        let said = redis_cli(&["-p", &port.to_string(), "CLUSTER", "INFO"]);
        if text(&said.stdout).contains("cluster_state:ok") {
            return true;
        }
        std::thread::sleep(Duration::from_millis(100));
    }
    false
}

#[test]
fn a_recorded_run_leaves_as_a_folder_that_becomes_the_same_cluster() {
    if skipped(&[Need::Cli, Need::Shell]) {
        return;
    }
    let place = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("exported");
    // Remove the files of an earlier run.
    _ = fs::remove_dir_all(&place);
    fs::create_dir_all(&place).expect("a folder");
    let (run, folder) = (place.join("run.json"), place.join("out"));
    let served = Served::start(3, &["--speed", "20", "--record", run.to_str().expect("UTF-8")]);
    let port = served.port;
    assert!(is_ok(port));
    served.end();

    let slotlab = || Command::new(env!("CARGO_BIN_EXE_slotlab"));
    let said = slotlab().arg("export").args([&run, &folder]).output().expect("it runs");
    assert!(said.status.success(), "{}", text(&said.stderr));
    let mut files: Vec<String> = fs::read_dir(&folder)
        .expect("it was made")
        .map(|file| file.expect("a file").file_name().to_string_lossy().into_owned())
        .collect();
    files.sort();
    assert_eq!(
        files,
        ["README.md", "docker-compose.yml", "lab.sh", "log.csv", "log.json", "transcript.md"]
    );

    let mut again = slotlab()
        .args(["serve", "--quiet", "--speed", "20", "--lab"])
        .arg(&folder)
        .stderr(Stdio::null())
        .spawn()
        .expect("slotlab starts");
    (port..port + 3).for_each(|port| drop(connect(port)));
    let script = r#"docker() {
        case "$* " in
        *inspect*) false ;;
        *config*) echo name: loopback ;;
        "run --rm -i "*) shift 6; "$@" ;;
        esac
    }; . ./lab.sh"#;
    let played = Command::new("sh").args(["-c", script, "./lab.sh"]).current_dir(&folder).output();
    let played = played.expect("there is a shell");
    let ok = is_ok(port);
    // These fail only if the process is already gone.
    _ = again.kill();
    _ = again.wait();
    assert!(ok, "{}{}", text(&played.stdout), text(&played.stderr));
}
