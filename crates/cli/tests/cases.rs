//! Serves the projects in `tests/cases/compose` and the listings in `tests/cases/pasted`, and inspects them with the
//! real redis-cli.
//!
//! `tests/cases/README.md` describes their `expect.json`. Waiting is measured on the simulated clock.

use crate::support::needs::{Need, skipped};
use crate::support::{WAIT_TIMEOUT, parallel, redis_cli, text};
use fancy_regex::Regex;
use serde_json::{Value, json};
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{Child, Command};
use std::thread::sleep;
use std::time::{Duration, Instant};

const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/cases");
const LISTING: &str = "state.txt";
/// The simulated time within which a project reaches its final state, in milliseconds.
const SETTLED_MS: u64 = 120_000;
const PROJECTS_AT_ONCE: usize = 2;

/// `slotlab serve` on one project.
struct Lab {
    process: Child,
    /// Its own loopback address, since projects choose their ports.
    host: String,
    output: PathBuf,
    ports: Vec<String>,
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn string(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn matches(pattern: &str, text: &str) -> bool {
    Regex::new(pattern).expect("a pattern").is_match(text).expect("it can be matched")
}

impl Lab {
    fn start(folder: &Path, expect: &Value, nth: usize) -> Lab {
        let host = format!("127.0.0.{}", 255 - nth);
        let output =
            std::env::temp_dir().join(format!("slotlab-case-{}-{nth}", std::process::id()));
        let file = File::create(&output).expect("a temporary file");
        let mut command = Command::new(env!("CARGO_BIN_EXE_slotlab"));
        command.args([
            "serve",
            "--quiet",
            "--announced-addresses",
            "--speed",
            "50",
            "--bind",
            &host,
        ]);
        if folder.join(LISTING).exists() {
            command.args(["--state", LISTING, "--control-port", "0"]);
        } else {
            command.arg("--lab").arg(folder.join(string(&expect["open"])));
        }
        command.current_dir(folder).env_clear().env("PWD", folder);
        command.args(
            list(&expect["profiles"]).iter().flat_map(|profile| ["--profile", string(profile)]),
        );
        command.args((expect["publish"] == true).then_some("--publish"));
        command.envs(
            expect["env"]
                .as_object()
                .into_iter()
                .flatten()
                .map(|(name, value)| (name, string(value))),
        );
        let process =
            command.stdout(file.try_clone().expect("a second handle")).stderr(file).spawn();
        let mut lab =
            Lab { process: process.expect("slotlab starts"), host, output, ports: Vec::new() };
        let began = Instant::now();
        while lab.ports.is_empty() && lab.process.try_wait().expect("it can be asked").is_none() {
            assert!(began.elapsed() < 3 * WAIT_TIMEOUT, "{}: {}", folder.display(), lab.printed());
            sleep(Duration::from_millis(20));
            let printed = lab.printed();
            let serving = printed
                .split_inclusive('\n')
                .find(|line| line.contains("serving") && line.ends_with('\n'));
            let port = |rest: &str| rest.chars().take_while(char::is_ascii_digit).collect();
            lab.ports = serving
                .unwrap_or_default()
                .split(&format!("{}:", lab.host))
                .skip(1)
                .map(port)
                .collect();
        }
        lab
    }

    fn printed(&self) -> String {
        text(&fs::read(&self.output).expect("its output"))
    }

    fn ask(&self, port: &str, words: &[&str]) -> String {
        let output =
            redis_cli(&[&["--no-auth-warning", "-h", &self.host, "-p", port], words].concat());
        text(&output.stdout)
    }

    fn order(&self, words: &[&str]) -> String {
        let control_port = self.ports.last().expect("it serves");
        self.ask(control_port, &[&["SLOTLAB"], words].concat())
    }

    /// Runs a line on the host, and returns the output that a user would see.
    fn type_line(&self, line: &str) -> String {
        match line.split(' ').collect::<Vec<_>>()[..] {
            ["redis-cli", "-p", port, ref rest @ ..] => self.ask(port, rest),
            // The argument of `SLOTLAB sh`, in quotes.
            ["sh", first, ..] if first.starts_with('"') => {
                self.order(&["sh", line[3..].trim_matches('"')])
            }
            ["crash", node] => self.order(&["crash", node]),
            ["yes"] => self.order(&["answer", "yes"]),
            _ => self.order(&["sh", line]),
        }
    }

    fn running_ms(&self) -> Option<u64> {
        self.order(&["clock"])
            .lines()
            .find_map(|line| line.strip_prefix("running_ms:")?.parse().ok())
    }

    /// Waits until `holds` returns true, or until the project's time to settle has passed.
    fn until(&self, mut holds: impl FnMut() -> bool) -> bool {
        let (began, mut first) = (Instant::now(), None);
        while !holds() {
            let is_over = match self.running_ms() {
                Some(now) => *first.get_or_insert(now) + SETTLED_MS < now,
                None => WAIT_TIMEOUT < began.elapsed(),
            };
            if is_over {
                return holds();
            }
            // Each poll starts a redis-cli for every server.
            sleep(Duration::from_millis(100));
        }
        true
    }

    /// The cluster as its servers see it, in the format of `expect.json`.
    fn look(&self, password: &str) -> Value {
        let login = if password.is_empty() { vec![] } else { vec!["-a", password] };
        let ask = |port: &str, what| self.ask(port, &[&login[..], &["CLUSTER", what]].concat());
        let number = |info: &str, name: &str| {
            info.lines()
                .find_map(|line| line.strip_prefix(name)?.trim().parse::<usize>().ok())
                .unwrap_or(0)
        };
        let running: Vec<_> = self
            .ports
            .iter()
            .map(|port| (port, ask(port, "INFO")))
            .filter(|(_, info)| !info.is_empty())
            .collect();
        let members: Vec<_> =
            running.iter().filter(|(_, info)| info.contains("cluster_state")).collect();
        let rank = |info: &str| (info.contains("state:ok"), number(info, "cluster_known_nodes:"));
        let Some((port, info)) = members.iter().max_by_key(|(_, info)| rank(info)) else {
            let state = if running.is_empty() { "nothing runs" } else { "standalone" };
            return json!({"state": state, "nodes": 0, "masters": 0, "replicas": 0});
        };
        let slots = |info: &str| number(info, "cluster_slots_assigned:");
        let state = match rank(info) {
            (true, _) => "ok",
            _ if members.iter().all(|(_, info)| slots(info) == 0) => "not created",
            _ if slots(info) == 16384 => "fail",
            _ => "never joins",
        };
        let nodes = ask(port, "NODES");
        let count = |role| {
            nodes
                .lines()
                .filter(|line| state == "ok" && line.contains(role) && !line.contains("fail"))
                .count()
        };
        let announced: Vec<_> =
            nodes.lines().filter_map(|line| line.split([' ', '@']).nth(1)).collect();
        json!({
            "state": state, "nodes": rank(info).1.max(members.len()),
            "masters": count("master"), "replicas": count("slave"), "announced": announced,
        })
    }

    fn check_cluster(&self, expect: &Value) -> Result<(), String> {
        if expect["state"] != "ok" {
            // It must not become ok later.
            self.until(|| self.running_ms().is_some_and(|now| SETTLED_MS / 2 < now));
        }
        let mut seen = Value::Null;
        let is_right = self.until(|| {
            seen = self.look(string(&expect["password"]));
            ["state", "nodes", "masters", "replicas"].iter().all(|key| seen[key] == expect[key])
                && list(&expect["announced"])
                    .iter()
                    .all(|address| list(&seen["announced"]).contains(address))
        });
        if is_right { Ok(()) } else { Err(format!("the cluster is {seen}")) }
    }

    /// Runs each line and compares its output. With `repeats`, a line is retried until its output is as expected.
    fn check_lines(&self, lines: &Value, repeats: bool) -> Result<(), String> {
        for pair in list(lines) {
            let (line, mut said) = (string(&pair[0]), String::new());
            let mut is_right = || {
                said = self.type_line(line);
                matches(&format!("(?m){}", string(&pair[1])), &said)
            };
            if !(if repeats { self.until(is_right) } else { is_right() }) {
                return Err(format!("`{line}` says {said:?}"));
            }
        }
        Ok(())
    }
}

impl Drop for Lab {
    fn drop(&mut self) {
        // These fail only if the process or file is already gone.
        _ = self.process.kill();
        _ = self.process.wait();
        _ = fs::remove_file(&self.output);
    }
}

/// A diagnostic may take up to four lines.
fn check_diagnostics(printed: &str, expect: &Value) -> Result<(), String> {
    let tells = |text: &str, diagnostic: &Value| {
        list(&diagnostic["words"])
            .iter()
            .all(|word| matches(&format!("(?i){}", string(word)), text))
    };
    let lines: Vec<&str> = printed.lines().collect();
    let block = |at: usize| lines[at..lines.len().min(at + 4)].join("\n");
    let missing = list(&expect["must_say"])
        .iter()
        .find(|diagnostic| !(0..lines.len()).any(|at| tells(&block(at), diagnostic)));
    let untrue = list(&expect["must_not_say"])
        .iter()
        .find(|diagnostic| lines.iter().any(|line| tells(line, diagnostic)));
    match (missing, untrue) {
        (Some(diagnostic), _) => Err(format!("does not say {}:\n{printed}", diagnostic["tell"])),
        (_, Some(diagnostic)) => Err(format!("falsely says {}:\n{printed}", diagnostic["tell"])),
        _ => Ok(()),
    }
}

fn expectation(folder: &Path) -> Value {
    serde_json::from_slice(&fs::read(folder.join("expect.json")).expect("a file")).expect("JSON")
}

/// Runs `slotlab check` as the field `check` says.
fn check_verdict(folder: &Path) -> Result<(), String> {
    let wanted = &expectation(folder)["check"];
    let cluster = if folder.join(LISTING).exists() { ["--state", LISTING] } else { ["--lab", "."] };
    let mut command = Command::new(env!("CARGO_BIN_EXE_slotlab"));
    command.current_dir(folder).env_clear().args(["check", "--seeds", "2"]).args(cluster);
    let output = command.args(list(&wanted["args"]).iter().map(string)).output().expect("it runs");
    let printed = text(&output.stdout) + &text(&output.stderr);
    let unwrapped = printed.split_whitespace().collect::<Vec<_>>().join(" ");
    let is_right = list(&wanted["exit"]).contains(&json!(output.status.code()))
        && matches(string(&wanted["says"]), &printed)
        && wanted["never"].as_str().is_none_or(|pattern| !matches(pattern, &unwrapped));
    if is_right { Ok(()) } else { Err(format!("not {wanted}, but {}:\n{printed}", output.status)) }
}

fn check(folder: &Path, nth: usize) -> Result<(), String> {
    let expect = expectation(folder);
    let lab = Lab::start(folder, &expect, nth);
    if !lab.ports.is_empty() {
        // A listed cluster may look healthy until the node timeout has passed.
        let start_ms = if folder.join(LISTING).exists() { SETTLED_MS / 2 } else { 5000 };
        lab.until(|| lab.running_ms().is_some_and(|now| start_ms < now));
        lab.check_lines(&expect["do"], false)?;
        lab.check_cluster(&expect)?;
        lab.check_lines(&expect["after"], true)?;
    } else if expect["nodes"] != 0 || !expect["after"].is_null() {
        return Err(format!("nothing is served:\n{}", lab.printed()));
    }
    check_diagnostics(&lab.printed().replace(&*folder.to_string_lossy(), ""), &expect)
}

#[test]
fn every_project_becomes_what_it_is_on_its_owners_machine() {
    check_all("compose", 45, 1);
}

#[test]
fn every_listing_becomes_the_cluster_that_it_shows() {
    check_all("pasted", 29, 80);
}

#[test]
fn check_gives_each_case_its_verdict() {
    let mut all = [folders("compose"), folders("pasted")].concat();
    all.retain(|folder| !expectation(folder)["check"].is_null());
    assert!(12 <= all.len());
    assert_each(&all, |folder, _| check_verdict(folder));
}

/// Checks every case of one kind. Each gets its own loopback address, numbered from `first`.
fn check_all(kind: &str, at_least: usize, first: usize) {
    if skipped(&[Need::Cli, Need::LoopbackAddresses]) {
        return;
    }
    let all = folders(kind);
    assert!(at_least <= all.len());
    assert_each(&all, |folder, nth| check(folder, first + nth));
}

fn folders(kind: &str) -> Vec<PathBuf> {
    let cases = fs::read_dir(fs::canonicalize(CASES).expect("the cases").join(kind));
    cases.expect("a folder").flatten().map(|entry| entry.path()).collect()
}

fn assert_each(folders: &[PathBuf], check: impl Fn(&Path, usize) -> Result<(), String> + Sync) {
    let numbered: Vec<_> = folders.iter().enumerate().collect();
    let failed = parallel::map_on(PROJECTS_AT_ONCE, &numbered, |&(nth, folder)| {
        Some(format!("{}: {}", folder.display(), check(folder, nth).err()?))
    });
    let failed: Vec<String> = failed.into_iter().flatten().collect();
    assert!(failed.is_empty(), "{}", failed.join("\n\n"));
}
