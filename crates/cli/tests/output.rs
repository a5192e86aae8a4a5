//! The files that the commands write.

use crate::support::needs::{Need, skipped};
use crate::support::{Served, ask, ports, slotlab, temporary_file};
use slotlab_app::Session;
use slotlab_ui_protocol::effect::BrowserState;
use slotlab_ui_protocol::page::Page;
use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

/// The path of an empty folder.
fn folder(name: &str) -> String {
    let path = format!("{}/output/{name}", env!("CARGO_TARGET_TMPDIR"));
    // Remove the files of an earlier run.
    _ = fs::remove_dir_all(&path);
    fs::create_dir_all(&path).expect("a folder");
    path
}

/// Runs a command that fills a folder: beside the user's `file`, then without it, and then once more.
#[track_caller]
fn assert_keeps(name: &str, words: &[&str], file: &str) {
    let folder = folder(name);
    let own = temporary_file(&format!("output/{name}/{file}"), "mine");
    let run = || slotlab(&[words, &[&folder]].concat());
    let (code, _, errors) = run();
    assert_eq!(fs::read_to_string(&own).expect("it stays"), "mine");
    assert!(code != 0 && errors.contains(&own), "{errors}");
    assert_eq!(fs::read_dir(&folder).expect("a folder").count(), 1);
    fs::remove_file(&own).expect("it exists");
    for _ in 0..2 {
        let (code, _, errors) = run();
        assert!(code == 0 && Path::new(&own).exists(), "{errors}");
    }
}

#[test]
fn export_replaces_no_file() {
    let session = Session::start(&BrowserState::default(), Page::default());
    let link = session.recording().expect("it runs").to_link();
    for file in ["README.md", "docker-compose.yml", "transcript.md"] {
        assert_keeps("export", &["export", &link], file);
    }
}

#[test]
fn check_replaces_no_file_in_the_folder_of_its_recordings() {
    let check = ["check", "--nodes", "6", "--replicas", "1", "--seeds", "1", "--no-fix"];
    let case = ["--case", "lose:node:7001", "--record"];
    assert_keeps("cases", &[&check[..], &case].concat(), "lose-node-7001.json");
    let script = temporary_file("output/ping.sh", "redis-cli -p 7001 config set timeout 0\n");
    let during = ["--during", &script, "--undisturbed", "--record"];
    assert_keeps("rehearsal", &[&check[..], &during].concat(), "undisturbed.json");
}

#[test]
fn serve_refuses_at_the_start_a_recording_that_it_cannot_write() {
    let (folder, port) = (folder("unwritable"), ports::free("127.0.0.1", 1).to_string());
    for path in [format!("{folder}/missing/run.json"), folder.clone()] {
        // The control port is wrong too, so that the command ends in any case.
        let serve = ["serve", "--nodes", "1", "--empty", "--port", &port, "--control-port", &port];
        let (code, _, errors) = slotlab(&[&serve[..], &["--record", &path]].concat());
        assert!(code == 1 && errors.contains(&path), "{errors}");
    }
}

#[test]
fn serve_saves_its_recording_on_each_signal_that_ends_it() {
    if skipped(&[Need::Shell]) {
        return;
    }
    for signal in ["INT", "TERM", "HUP"] {
        let path = temporary_file(&format!("output/{signal}.json"), "earlier");
        let served = Served::start(1, &["--empty", "--record", &path]);
        assert_eq!(ask(served.port, "ECHO recorded"), "recorded");
        assert_eq!(fs::read_to_string(&path).expect("it stays"), "earlier");
        served.end_with(signal);
        assert_eq!(slotlab(&["replay", &path]).0, 0, "{signal}");
    }
}

#[test]
fn serve_outlives_a_hangup_under_nohup() {
    if skipped(&[Need::Shell]) {
        return;
    }
    let (path, port) = (folder("nohup") + "/run.json", ports::free("127.0.0.1", 1));
    let mut process = Command::new("nohup")
        .args([env!("CARGO_BIN_EXE_slotlab"), "serve", "--quiet", "--nodes", "1", "--empty"])
        .args(["--port", &port.to_string(), "--record", &path])
        .stdout(Stdio::null())
        .stderr(Stdio::null())
        .spawn()
        .expect("slotlab starts");
    for signal in ["HUP", "TERM"] {
        assert_eq!(ask(port, "PING"), "+PONG");
        assert!(!Path::new(&path).exists());
        let kill = format!("kill -{signal} {}", process.id());
        assert!(Command::new("sh").args(["-c", &kill]).status().expect("a shell").success());
    }
    assert!(process.wait().expect("it ends").success() && Path::new(&path).exists());
}
