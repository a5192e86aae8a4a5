//! Tests an exported lab with a real shell and with Docker Compose.

mod script;

use crate::support::export::text;
use crate::support::needs::{Need, skipped};
use crate::support::programs;
use slotlab_client_tools::compose::labs::LABS;
use slotlab_client_tools::compose::{self, Files};
use slotlab_client_tools::paste::{self, lab};
use slotlab_common::i18n::Lang;
use slotlab_common::model::{Config, Spec};
use slotlab_common::primitives::{Millis, Seed, Time};
use slotlab_engine::export;
use slotlab_engine::sim::{Action, World};
use std::fs;
use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::process::Command;

#[test]
fn the_script_uses_the_real_node_id_also_of_a_stopped_server() {
    if skipped(&[Need::Shell]) {
        return;
    }
    let files = compose::labs::find("three-hosts").expect("a lab").files();
    let spec = compose::read(&files).spec.expect("it runs");
    let [node, peer] = ["host-1a", "host-2a"].map(|name| spec.find(name).expect("a server"));
    let (mut world, mut log) = (World::new(&spec, Seed(1)), Vec::new());
    world.run_until(spec.start + Millis(10_000), &mut log);
    let id = world.node_id(peer).expect("an ID").to_string();
    let command = |name: &str| Action::Command {
        node,
        argv: vec!["CLUSTER".into(), name.into(), id.clone()],
    };
    for action in [command("REPLICAS"), Action::Kill(peer), command("FORGET")] {
        world.apply(&action, &mut log).expect("a valid action");
    }
    let real = "ab".repeat(20);
    let script = format!(
        r#"sleep() {{ :; }}
docker() {{ case $* in *inspect*) false;; *config) echo name: three-hosts;; *host-2a*myid) [ -z "$killed" ] && echo {real};; kill*) killed=1;; exec*) echo "$8 $9";; esac; }}
{}"#,
        text(&export::folder(&files, &world, &log, Lang::En), "lab.sh")
    );
    let output = Command::new("sh").args(["-c", &script]).output().expect("a shell");
    let output = String::from_utf8_lossy(&output.stdout);
    let sent: Vec<&str> = output.lines().filter(|line| !line.starts_with('+')).collect();
    assert_eq!(sent, [format!("REPLICAS {real}"), format!("FORGET {real}")]);
}

/// Validates with docker-compose (1.29.2 in CI; also tried with 5.5.1), which needs no daemon for this.
#[test]
fn docker_compose_accepts_what_leaves() {
    if skipped(&[Need::Compose]) {
        return;
    }
    let pasted = |name: &str| {
        let text = fs::read_to_string(format!("tests/pasted/{name}")).expect("a recording");
        lab::project(&paste::read(&text), Lang::En).files.expect("it runs")
    };
    let mut projects: Vec<(&str, Files)> = LABS.iter().map(|lab| (lab.name, lab.files())).collect();
    projects
        .extend(["nodes.txt", "nodes-failed.txt", "shards.txt"].map(|name| (name, pasted(name))));
    // A lab from `slotlab serve --nodes`, whose servers come from no project file.
    projects.push(("no-files", Files::new()));
    for (name, files) in projects {
        let spec = if files.is_empty() {
            Spec::loopback(Time::default(), &Config::default(), &[(Ipv4Addr::LOCALHOST, 7001)])
        } else {
            compose::read(&files).spec.expect("it runs")
        };
        let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("accepted").join(name);
        for (path, text) in export::folder(&files, &World::new(&spec, Seed(1)), &[], Lang::En) {
            let file = folder.join(path);
            fs::create_dir_all(file.parent().expect("a folder")).expect("a folder");
            fs::write(file, text).expect("a file");
        }
        let said = programs::compose()
            .expect("Compose")
            .args(["config", "-q"])
            .current_dir(&folder)
            .output();
        let said = said.expect("it runs");
        let why = String::from_utf8_lossy(&said.stderr);
        // The tutorial's file has `version` on purpose: its transcript shows this warning.
        let is_quiet = why.lines().all(|line| line.contains("`version` is obsolete"));
        assert!(said.status.success() && is_quiet, "{name}: {why}");
    }
}
