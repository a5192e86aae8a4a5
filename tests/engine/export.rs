//! A lab that leaves as a folder: what is in it, and what its script does to real containers.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use slotlab::compose::labs::{self, LABS};
use slotlab::compose::{self, Files};
use slotlab::export;
use slotlab::paste::{self, lab};
use slotlab::say::Lang;
use slotlab::session::page::Page;
use slotlab::session::wish::Kept;
use slotlab::session::{Msg, Session};
use slotlab::shapes::spec::ContainerIx;
use slotlab::shapes::{Config, Spec};
use slotlab::sim::{Action, Entry, Group, Place, World};
use slotlab::words::{Millis, Seed, Time};
use std::fs;
use std::net::Ipv4Addr;
use std::path::PathBuf;
use std::process::Command;

/// A run of a ready lab in which a good deal is done.
fn run() -> Vec<(String, String)> {
    let files = labs::find("three-hosts").expect("a lab").files();
    let spec = compose::read(&files).spec.expect("it runs");
    let mut world = World::new(&spec, Seed(1));
    let mut log: Vec<Entry> = Vec::new();
    let ix = |name: &str| spec.find(name).expect("it is there");
    let (first, second) = (ix("host-1a"), ix("host-2a"));
    let cut =
        |a: ContainerIx, b: ContainerIx| Action::partition(Group::of([a]), Group::of([b]), false);
    let words = |line: &str| line.split(' ').map(str::to_owned).collect::<Vec<_>>();
    for (seconds, action) in [
        (10, Action::Command { node: first, argv: words("SET name it's") }),
        (12, Action::Kill(first)),
        (
            20,
            Action::RunJob {
                at: Place::Container(second),
                argv: words("cluster nodes"),
                stdin: None,
            },
        ),
        (21, cut(second, ix("host-3b"))),
        (25, Action::Heal),
        (26, Action::Start(first)),
    ] {
        world.run_until(spec.start + Millis(seconds * 1000), &mut log);
        world.apply(&action, &mut log).expect("it can be done");
    }
    world.run_until(world.now() + Millis(1000), &mut log);
    export::folder(&files, &world, &log, Lang::En)
}

fn text<'a>(files: &'a [(String, String)], name: &str) -> &'a str {
    let file = files.iter().find(|(path, _)| path == name);
    &file.unwrap_or_else(|| panic!("{name} is missing")).1
}

#[test]
fn the_folder_has_the_project_and_a_log_that_other_programs_read() {
    let files = run();
    assert_eq!(
        text(&files, "docker-compose.yml"),
        labs::find("three-hosts")
            .and_then(|lab| lab.files().get("docker-compose.yml").map(str::to_owned))
            .unwrap()
    );
    assert!(text(&files, "README.md").starts_with("# 6 Redis servers from Slotlab\n"));
    let log: serde_json::Value = serde_json::from_str(text(&files, "log.json")).expect("JSON");
    let rows = log.as_array().expect("a list");
    let fail =
        rows.iter().find(|row| row["says"].as_str().is_some_and(|says| says.contains("FAIL")));
    assert!(12_000_000 < fail.expect("somebody failed")["at_us"].as_u64().expect("a moment"));
    let csv = text(&files, "log.csv");
    assert!(csv.starts_with("at_us,unix_ms,who,kind,says\r\n"));
}

/// Plays the script with a docker that only writes down what it is told.
#[test]
fn the_script_does_the_same_to_real_containers() {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("export");
    fs::create_dir_all(&folder).expect("a folder");
    fs::write(folder.join("lab.sh"), text(&run(), "lab.sh")).expect("a file");
    let told = r#"sleep() { :; }
sudo() { echo "sudo $*"; }
docker() { case $1 in inspect) echo "of-$4";; compose) [ "$2" = ps ] && echo one || echo "docker $*";; *) printf 'docker'; printf ' <%s>' "$@"; echo;; esac; }
. ./lab.sh
"#;
    let played = Command::new("sh").args(["-c", told, "./lab.sh"]).current_dir(&folder).output();
    let played = played.expect("there is a shell");
    assert_eq!(String::from_utf8_lossy(&played.stderr), "");
    let said = String::from_utf8_lossy(&played.stdout).into_owned();
    let did: Vec<&str> = said.lines().filter(|line| !line.starts_with('+')).collect();
    assert_eq!(
        did,
        [
            "docker compose up -d",
            "docker <exec> <-i> <three-hosts-host-1a-1> <redis-cli> <-p> <6379> <SET> <name> <it's>",
            "docker <kill> <three-hosts-host-1a-1>",
            "docker <exec> <-i> <three-hosts-host-2a-1> <redis-cli> <cluster> <nodes>",
            "sudo nsenter -t of-three-hosts-host-3b-1 -n iptables -A INPUT -s of-three-hosts-host-2a-1 -j DROP",
            "sudo nsenter -t of-one -n iptables -F INPUT",
            "docker <start> <three-hosts-host-1a-1>",
        ],
        "{said}"
    );
}

/// What somebody types in the page leaves as what they would type beside real servers.
#[test]
fn typed_lines_are_typed_again() {
    let mut session = Session::start(&Kept::default(), Page::default());
    for line in [
        "set cart:1 it's",
        "get cart:1",
        "redis-cli -p 7002 dbsize",
        "redis-cli --cluster call 127.0.0.1:7001 ping",
        "redis-cli --cluster del-node 127.0.0.1:7001 0",
        "docker kill redis-master-3",
        "docker start redis-master-3",
    ] {
        session.update(Msg::Input(line.into()));
        session.update(Msg::Submit);
        (0..40).for_each(|_| session.update(Msg::Frame { elapsed: 50_000 }));
    }
    let run = session.run.as_ref().expect("it runs");
    let files = export::folder(&Files::new(), run.world(), run.log(), Lang::En);
    let does = |line: &str| Some(line.strip_prefix("at ")?.split_once(' ')?.1.to_owned());
    assert_eq!(
        text(&files, "lab.sh").lines().filter_map(does).collect::<Vec<_>>(),
        [
            r"typed 'set cart:1 it'\''s' cli -c -p 7001",
            "typed 'get cart:1' cli -c -p 7001",
            "cli -p 7002 dbsize",
            "cli --cluster call 127.0.0.1:7001 ping",
            "cli --cluster del-node 127.0.0.1:7001 0",
            "docker kill redis-master-3",
            "start redis-master-3 redis-master-3",
        ]
    );
}

/// Asked of docker-compose (1.29.2 in CI; 5.5.1 was tried), which needs no daemon for it. Skipped where it is missing, except in CI.
#[test]
fn docker_compose_accepts_what_leaves() {
    if !Command::new("docker-compose")
        .arg("version")
        .output()
        .is_ok_and(|said| said.status.success())
    {
        assert!(std::env::var("CI").as_deref() != Ok("true"), "CI must have docker-compose");
        return eprintln!("skipped: docker-compose is missing");
    }
    let pasted = |name: &str| {
        let text = fs::read_to_string(format!("tests/pasted/{name}")).expect("a recording");
        lab::project(&paste::read(&text), Lang::En).files.expect("it runs")
    };
    let mut projects: Vec<(&str, Files)> = LABS.iter().map(|lab| (lab.name, lab.files())).collect();
    projects
        .extend(["nodes.txt", "nodes-failed.txt", "shards.txt"].map(|name| (name, pasted(name))));
    // Somebody's `slotlab serve --nodes`: no file told of its servers.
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
        let said =
            Command::new("docker-compose").args(["config", "-q"]).current_dir(&folder).output();
        let said = said.expect("it runs");
        let why = String::from_utf8_lossy(&said.stderr);
        // The tutorial's file has `version` on purpose: its transcript shows this warning.
        let is_quiet = why.lines().all(|line| line.contains("`version` is obsolete"));
        assert!(said.status.success() && is_quiet, "{name}: {why}");
    }
}

#[test]
fn the_packed_folder_holds_every_file() {
    let files = run();
    let packed = export::zip(&files);
    let number = |at: usize, bytes: usize| -> usize {
        packed[at..at + bytes].iter().rev().fold(0, |all, &byte| all << 8 | usize::from(byte))
    };
    let mut at = 0;
    for (path, text) in &files {
        assert_eq!(&packed[at..at + 4], b"PK\x03\x04");
        let (length, name) = (number(at + 18, 4), number(at + 26, 2));
        assert_eq!(&packed[at + 30..at + 30 + name], path.as_bytes());
        let content = &packed[at + 30 + name..][..length];
        let content = miniz_oxide::inflate::decompress_to_vec(content).expect("it is packed");
        assert_eq!(content, text.as_bytes());
        at += 30 + name + length;
    }
    assert_eq!(&packed[at..at + 4], b"PK\x01\x02");
    assert_eq!(number(packed.len() - 12, 2), files.len());
}

#[test]
fn a_zip_comes_in_again_whoever_packed_it() {
    let files = run();
    let back = export::unzip(&export::zip(&files)).expect("it is a zip");
    assert_eq!(back.iter().count(), files.len());
    for (path, text) in &files {
        assert_eq!(back.get(path), Some(text.as_str()), "{path}");
    }
    // Info-ZIP 3.0, of a folder: `printf 'port 1\n' > lab/a.conf; zip -rX lab.zip lab; base64 lab.zip`.
    const THEIRS: &str = "\
        UEsDBAoAAAAAADpVlF0AAAAAAAAAAAAAAAAEAAAAbGFiL1BLAwQKAAAAAAA6VZRd8p4s8QcAAAAHAAAACgAAAGxhYi9h\
        LmNvbmZwb3J0IDEKUEsBAh4DCgAAAAAAOlWUXQAAAAAAAAAAAAAAAAQAAAAAAAAAAAAQAO1BAAAAAGxhYi9QSwECHgMK\
        AAAAAAA6VZRd8p4s8QcAAAAHAAAACgAAAAAAAAABAAAApIEiAAAAbGFiL2EuY29uZlBLBQYAAAAAAgACAGoAAABRAAAA\
        AAA=";
    let theirs = STANDARD.decode(THEIRS).expect("base64");
    let back = export::unzip(&theirs).expect("it is a zip");
    assert_eq!(back.iter().collect::<Vec<_>>(), [("lab/a.conf", "port 1\n")]);
    // One that was cut off or changed on its way stops nothing.
    let whole = export::zip(&files);
    for at in (0..whole.len()).step_by(97) {
        let mut broken = whole.clone();
        broken[at] ^= 0x5a;
        export::unzip(&broken);
        export::unzip(&whole[at..]);
        export::unzip(&whole[..at]);
    }
}
