//! Tests realistic Compose projects end to end: their diagnostics, the commands typed after `docker compose up -d`, and
//! the resulting cluster.
//!
//! A project is a folder in `testdata/projects` with a `play.txt`. In it, `says` and `never` check the diagnostics, a
//! `$` line is repeated until its output contains the text after `...`, and `cluster` waits for a complete cluster.
//! Each was verified with real servers and a real shell.

use slotlab_app::simulation::console::shell::command::{ConsoleCommand, of_words};
use slotlab_client_tools::compose::{self, Caller, Files, LoadedProject};
use slotlab_common::i18n::Lang;
use slotlab_common::model::message::Flags;
use slotlab_common::primitives::{Millis, Seed};
use slotlab_engine::sim::{Action, ClientId, Entry, EntryKind, EntrySource, Log, Place, World};
use std::fs;
use std::path::Path;

/// How long a command is retried, and how long a cluster may take to form.
const WAIT_TIMEOUT: Millis = Millis(120_000);

/// Collects the output of programs.
#[derive(Default)]
struct Printed {
    all: Vec<(ClientId, Vec<u8>)>,
    ended: Vec<ClientId>,
}

impl Log for Printed {
    fn entry(&mut self, entry: Entry) {
        let EntrySource::Client(client) = entry.source else { return };
        match &entry.kind {
            EntryKind::Output(output) => self.all.push((client, output.bytes.to_vec())),
            EntryKind::Ended(_) => self.ended.push(client),
            _ => {}
        }
    }
}

struct Play {
    world: World,
}

impl Play {
    fn run(&mut self, span: Millis) {
        let until = self.world.now() + span;
        self.world.run_until(until, &mut ());
    }

    /// Runs a command line and returns its output.
    fn answer(&mut self, line: &str) -> String {
        let words: Vec<String> = line.split_whitespace().map(str::to_owned).collect();
        let (at, argv) = match of_words(&words, self.world.spec(), Place::Host) {
            ConsoleCommand::Cli { place: at, argv, .. } => (at, argv),
            ConsoleCommand::Output(text) => return text,
            other => panic!("{line}: {other:?}"),
        };
        let mut printed = Printed::default();
        let done = self.world.apply(&Action::RunJob { at, argv, stdin: None }, &mut printed);
        let Some(job) = done.ok().and_then(|done| done.client) else { return "not running".into() };
        let until = self.world.now() + WAIT_TIMEOUT;
        while !printed.ended.contains(&job) && self.world.step_event(until, &mut printed) {}
        let mine = printed.all.into_iter().filter(|(client, _)| *client == job);
        String::from_utf8_lossy(&mine.flat_map(|(_, text)| text).collect::<Vec<u8>>()).into_owned()
    }

    /// Repeats a command line until its output contains all of `wanted`.
    fn types(&mut self, line: &str, wanted: &[&str]) -> Result<(), String> {
        let until = self.world.now() + WAIT_TIMEOUT;
        loop {
            let said = self.answer(line);
            if wanted.iter().all(|wanted| said.contains(wanted)) {
                return Ok(());
            }
            if until < self.world.now() {
                return Err(format!("`{line}` says {said:?}, not {wanted:?}"));
            }
            self.run(Millis(1000));
        }
    }

    /// Waits for a cluster that all its nodes see as whole.
    fn cluster(&mut self, wanted: (usize, usize)) -> Result<(), String> {
        let mut seen = (0, 0);
        for _ in 0..WAIT_TIMEOUT.0 / 1000 {
            self.run(Millis(1000));
            let nodes: Vec<_> = self.world.nodes().map(|(_, node)| node.cluster()).collect();
            let masters = nodes.iter().filter(|own| own.me().is_master() && own.me().owns_slots());
            seen = (masters.count(), nodes.iter().filter(|own| own.me().is_replica()).count());
            if seen == wanted && nodes.iter().all(|own| own.state_ok()) {
                return Ok(());
            }
        }
        Err(format!("{} masters and {} replicas, not {wanted:?}", seen.0, seen.1))
    }
}

fn read(path: &Path, under: &str, files: &mut Files) {
    for entry in fs::read_dir(path).expect("a folder").flatten() {
        let name = format!("{under}{}", entry.file_name().to_string_lossy());
        match entry.path().is_dir() {
            true => read(&entry.path(), &format!("{name}/"), files),
            false if name == "play.txt" => {}
            false => files
                .insert(&name, String::from_utf8_lossy(&fs::read(entry.path()).expect("a file"))),
        }
    }
}

/// The arguments of the script's lines that begin with `word`.
fn said(script: &str, word: &str) -> Vec<String> {
    let lines = script.lines().filter_map(|line| line.strip_prefix(word)?.strip_prefix(' '));
    lines.map(str::to_owned).collect()
}

/// Reads a project's `play.txt` and parses its files.
fn open(folder: &Path) -> (String, LoadedProject) {
    let script = fs::read_to_string(folder.join("play.txt")).expect("it has a play.txt");
    let mut files = Files::new();
    read(folder, "", &mut files);
    let said = |word: &str| said(&script, word);
    let variable = |line: &String| line.split_once('=').map(|(a, b)| (a.to_owned(), b.to_owned()));
    let caller = Caller {
        variables: said("variable").iter().filter_map(variable).collect(),
        files: said("open"),
        profiles: said("profile"),
        ..Caller::default()
    };
    let reading = compose::read_for(&caller, &files);
    (script, reading)
}

/// Runs a project's script. The error describes everything that differed.
fn play(folder: &Path) -> Result<(), String> {
    let (script, reading) = open(folder);
    let said = |word: &str| said(&script, word);
    let diagnostics: Vec<String> = reading
        .diagnostics
        .iter()
        .map(|diagnostic| diagnostic.localize(Lang::En))
        .map(|told| format!("{} {}", told.description, told.details.join(" ")))
        .collect();
    for wanted in said("says") {
        if !diagnostics.iter().any(|diagnostic| diagnostic.contains(&wanted)) {
            return Err(format!("nothing says {wanted:?}, but {diagnostics:#?}"));
        }
    }
    for unwanted in said("never") {
        if let Some(diagnostic) =
            diagnostics.iter().find(|diagnostic| diagnostic.contains(&unwanted))
        {
            return Err(format!("it is said: {diagnostic}"));
        }
    }
    let spec = reading.spec.ok_or_else(|| format!("nothing runs: {diagnostics:#?}"))?;
    spec.check().map_err(|part| format!("the spec cannot be built: {part}"))?;
    let mut play = Play { world: World::new(&spec, Seed(1)) };
    play.run(Millis(5000));
    let lines: Vec<&str> = script.lines().collect();
    for (at, line) in lines.iter().enumerate() {
        let words: Vec<&str> = line.split(' ').collect();
        match words.as_slice() {
            ["$", ..] => {
                let wanted = lines[at + 1..].iter().map_while(|line| line.strip_prefix("... "));
                play.types(&line[2..], &wanted.collect::<Vec<_>>())?;
            }
            ["cluster", masters, "masters", replicas, "replicas"] => {
                let number = |text: &str| text.parse().expect("a number");
                play.cluster((number(masters), number(replicas)))?;
            }
            ["after", seconds, "s"] => play.run(Millis::from_s(seconds.parse().expect("a number"))),
            _ => {}
        }
    }
    Ok(())
}

#[test]
fn projects_as_people_write_them_do_what_they_do_on_their_machines() {
    let mut wrong = Vec::new();
    let mut folders: Vec<_> =
        fs::read_dir("../../tests/testdata/projects").expect("the folder").flatten().collect();
    folders.sort_by_key(fs::DirEntry::path);
    assert!(10 < folders.len(), "the projects are there");
    for folder in folders {
        let name = folder.file_name().to_string_lossy().into_owned();
        if std::env::var("PROJECT").is_ok_and(|only| !name.contains(&only)) {
            continue;
        }
        if let Err(why) = play(&folder.path()) {
            wrong.push(format!("{name}: {why}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

/// With all nodes at one IP address, the address must not make them confuse each other. At first some replicas still
/// appear as masters to other nodes, which resolves itself, as on real servers.
#[test]
fn a_cluster_behind_the_hosts_address_is_whole_after_some_seconds_whatever_the_seed() {
    let (_, reading) = open(Path::new("../../tests/testdata/projects/host-address"));
    let spec = reading.spec.expect("it runs");
    for seed in 1..=24 {
        let mut play = Play { world: World::new(&spec, Seed(seed)) };
        play.run(Millis(15_000));
        for (ix, node) in play.world.nodes() {
            let known = node.cluster().topology();
            let masters = known.nodes.iter().filter(|line| line.flags.has(Flags::MASTER)).count();
            assert_eq!(
                (known.nodes.len(), masters),
                (6, 3),
                "seed {seed}, as {ix:?} sees it:\n{known}"
            );
        }
    }
}
