//! Generates `lab.sh`, a shell script that replays a run's actions on real containers with the same timing.
//!
//! It uses Docker and redis-cli where possible. Network faults use iptables in the containers' namespaces, which needs
//! root. An action without a real equivalent becomes a comment.

use super::node_ids::NodeIds;
use super::typed::TypedLines;
use crate::cli::args::reads_commands;
use crate::i18n::{Lang, word};
use crate::internal::action::SimAction;
use crate::internal::event::LogEvent;
use crate::internal::key_workload::{self, AddKeys};
use crate::internal::sim::{EntryExt, EntryKind};
use crate::internal::traffic::is_adding_keys;
use crate::model::new_address::NewAddress;
use crate::model::spec::{ContainerIx, Program};
use crate::primitives::quote::for_shell;
use crate::script::sentence;
use crate::sim::{Entry, EntryId, Group, Place, Rule, Verdict, World};
use std::collections::BTreeMap;
use std::fmt::Write;

/// The shell functions that the generated steps call.
const HELPERS: &str = r#"cd "$(dirname "$0")" || exit 1
began=$(date +%s)

# Waits until so many seconds after the start, and says what is done then.
at() {
  rest=$(( $1 - $(date +%s) + began ))
  [ "$rest" -gt 0 ] && sleep "$rest"
  shift
  read_ids
  echo "+ $*"
  "$@"
}
# One that has never run, for it had failed before, is made first.
start() { docker start "$1" || docker compose up -d "$2"; }
process() { docker inspect -f '{{.State.Pid}}' "$1"; }
address() { docker inspect -f '{{range .NetworkSettings.Networks}}{{.IPAddress}} {{end}}' "$1"; }
# From inside a container nobody can kill its first process.
crash() { sudo kill -9 "$(process "$1")"; }
# What the first sends no longer reaches the second. The newest rule comes first, so it decides.
cut() {
  for ip in $(address "$1"); do sudo nsenter -t "$(process "$2")" -n iptables -I INPUT -s "$ip" -j "${3:-DROP}"; done
}
heal() {
  for id in $(docker compose ps -q); do sudo nsenter -t "$(process "$id")" -n iptables -F INPUT; done
}

# Types a line to a program.
typed() {
  line=$1
  shift
  printf '%s\n' "$line" | "$@"
}
# Without a redis-cli on this machine that of the image does.
cli() {
  if command -v redis-cli >/dev/null; then redis-cli "$@"; else docker run --rm -i --network host IMAGE redis-cli "$@"; fi
}
"#;

const PAUSED_INSTEAD: &str =
    "Killing this server would end the network that others share, so it is paused instead.";

/// Stands for the image in [`HELPERS`].
const IMAGE: &str = "IMAGE";

fn image(world: &World) -> &'static str {
    world.spec().tool_profile(Place::Host).image()
}

/// Generates the text of `lab.sh`.
pub(super) fn script(world: &World, entries: &[Entry], lang: Lang) -> String {
    let header = format!(
        "#!/bin/sh\n# {}\n# Containers are called after the project, whatever the folder is called.\n\
         export COMPOSE_PROJECT_NAME={}\n{}",
        word(lang, "export-script"),
        for_shell(&world.spec().project),
        HELPERS.replace(IMAGE, image(world))
    );
    let (mut text, mut ids) = (String::new(), NodeIds::default());
    let typed = TypedLines::read(entries);
    let mut terminals: BTreeMap<EntryId, String> = BTreeMap::new();
    let mut rules = Vec::new();
    for (index, entry) in entries.iter().enumerate() {
        // Skip actions that a script caused, because replaying the script's own line repeats them.
        let Some(action) = entry.action().filter(|_| entry.cause.is_none()) else { continue };
        let told = match action {
            SimAction::Script { at, line, .. } => {
                vec![Line::Command(with_input(
                    typed.answers(entry.id),
                    &shell_line(world, *at, line),
                ))]
            }
            SimAction::OpenClient { at, argv } => {
                let cli = cli(world, *at, argv);
                if reads_commands(argv) {
                    terminals.insert(entry.id, cli);
                    Vec::new()
                } else {
                    vec![Line::Command(with_input(typed.answers(entry.id), &cli))]
                }
            }
            SimAction::Type { client, line } => match typed.start_of(*client) {
                Some(start) => terminals
                    .get(&start)
                    .map(|cli| Line::Command(with_input(std::slice::from_ref(line), cli)))
                    .into_iter()
                    .collect(),
                None => vec![Line::Comment(line.clone())],
            },
            SimAction::AddKeys { at, spec } => key_set_lines(world, *at, spec, &entries[index..]),
            action => lines(world, entry, action),
        };
        let restored = follow_rules(world, &mut rules, action);
        let seconds = entry.at.micros_since(world.spec().start) / 1_000_000;
        for line in told.into_iter().chain(restored) {
            let _infallible = match line {
                Line::Command(does) => {
                    writeln!(text, "at {seconds} {}", ids.translate(world, does))
                }
                Line::Comment(says) => writeln!(text, "# {seconds} s: {}", says.replace('\n', " ")),
            };
        }
    }
    format!("{header}{}\ndocker compose up -d\n{text}", ids.functions(world))
}

/// Keeps `rules` up to date. The script can only flush all rules, so after one is lifted, this returns the lines that
/// add the remaining ones again.
fn follow_rules<'a>(world: &World, rules: &mut Vec<&'a Rule>, action: &'a SimAction) -> Vec<Line> {
    let mut restored = Vec::new();
    match action {
        SimAction::Rule(rule) => rules.push(rule),
        SimAction::Heal => rules.clear(),
        SimAction::Lift(rule) => {
            if let Some(index) = rules.iter().rposition(|it| *it == rule) {
                rules.remove(index);
            }
            restored.extend(rules.iter().flat_map(|rule| network_rule_lines(world, rule)));
        }
        _ => {}
    }
    restored
}

enum Line {
    Command(String),
    /// A comment, for an action that has no equivalent command.
    Comment(String),
}

/// A command that runs `program` with these lines as its input.
fn with_input(lines: &[String], program: &str) -> String {
    match lines {
        [] => program.to_owned(),
        lines => format!("typed {} {program}", for_shell(&lines.join("\n"))),
    }
}

/// Whether other containers use the network of this one.
fn shares_its_network(world: &World, ix: ContainerIx) -> bool {
    world.spec().namespaces.iter().any(|it| it.owner == Some(ix)) && 1 < world.all_on(&[ix]).len()
}

fn start(world: &World, ix: ContainerIx) -> String {
    let container = for_shell(name(world, ix));
    let service = world.spec().container(ix).map_or("", |own| own.service.as_str());
    let start = format!("start {container} {}", for_shell(service));
    if shares_its_network(world, ix) {
        format!("docker unpause {container} 2>/dev/null || {start}")
    } else {
        start
    }
}

/// Docker cannot change the address that a container's command or configuration names.
fn new_address(world: &World, fault: &NewAddress) -> Line {
    let directive = fault.directive(|ix| name(world, ix).to_owned());
    Line::Command(format!(
        ": {}",
        for_shell(&format!("skipped, Docker has no equivalent: {directive}"))
    ))
}

/// The log tells how many keys of a set were written, but not which. A set that was refused has no result.
fn key_set_lines(world: &World, at: Place, spec: &AddKeys, later: &[Entry]) -> Vec<Line> {
    let written = later.iter().find_map(|entry| match entry.kind() {
        EntryKind::Event(&LogEvent::KeysAdded { written, total }) if total == spec.count => {
            Some(written)
        }
        _ => None,
    });
    if written.is_none() && !is_adding_keys(world) {
        return vec![Line::Comment(format!("not added, over the limit: {}", spec.short_text()))];
    }
    let note = written.filter(|written| *written < spec.count).map(|written| {
        Line::Comment(format!(
            "the lab added {written} of these {} keys; the next line tries all",
            spec.count
        ))
    });
    note.into_iter().chain(add_keys(world, at, spec)).collect()
}

/// Pipes the commands into redis-cli. Only bash expands the ranges.
fn add_keys(world: &World, at: Place, spec: &AddKeys) -> Option<Line> {
    let commands = for_shell(&key_workload::shell_line(&spec.key_set().ok()?));
    let options = spec.access.cli_options(world.door_from(at, *spec.access.seeds.first()?));
    let line = format!("printf %s {commands} | bash | {} >/dev/null", cli(world, at, &options));
    Some(Line::Command(format!("eval {}", for_shell(&line))))
}

fn lines(world: &World, entry: &Entry, action: &SimAction) -> Vec<Line> {
    let named = |ix: &ContainerIx| for_shell(name(world, *ix));
    let docker =
        |does: &str, ix: &ContainerIx| vec![Line::Command(format!("docker {does} {}", named(ix)))];
    match action {
        SimAction::KillProcess(ix) if shares_its_network(world, *ix) => {
            [Line::Comment(PAUSED_INSTEAD.into())].into_iter().chain(docker("pause", ix)).collect()
        }
        SimAction::Kill(ix) | SimAction::KillProcess(ix) => docker("kill", ix),
        SimAction::Stop(ix) => docker("stop", ix),
        SimAction::Start(ix) => vec![Line::Command(start(world, *ix))],
        SimAction::Restart(ix) => docker("restart", ix),
        SimAction::Pause(ix) => docker("pause", ix),
        SimAction::Resume(ix) => docker("unpause", ix),
        SimAction::Terminate(ix) => {
            vec![Line::Command(format!("docker exec {} kill 1", named(ix)))]
        }
        SimAction::Crash(ix) => {
            vec![Line::Command(format!("crash {}", named(ix)))]
        }
        SimAction::LosePower(all) => {
            let names: Vec<String> = all.iter().map(named).collect();
            vec![Line::Command(format!("docker kill {}", names.join(" ")))]
        }
        SimAction::Remove { node, volumes } => {
            let service = world.spec().container(*node).map_or("", |own| own.service.as_str());
            let volumes = if *volumes { " -v" } else { "" };
            vec![Line::Command(format!("docker compose rm -s -f{volumes} {}", for_shell(service)))]
        }
        SimAction::LoseDisk(ix) => vec![Line::Command(format!(
            "docker run --rm --volumes-from {} {} sh -c 'rm -rf /data/*'",
            named(ix),
            image(world)
        ))],
        SimAction::Rule(rule) => network_rule_lines(world, rule),
        SimAction::Heal | SimAction::Lift(_) => vec![Line::Command("heal".into())],
        SimAction::Command { node, argv } => {
            let mut words = vec!["-p".to_owned(), port(world, *node)];
            words.extend(argv.clone());
            vec![Line::Command(cli(world, Place::Container(*node), &words))]
        }
        SimAction::NewAddress(fault) => vec![new_address(world, fault)],
        SimAction::StartApplication { .. }
        | SimAction::StartWriter { .. }
        | SimAction::CancelAddKeys
        | SimAction::SetTraffic { .. }
        | SimAction::InvalidScript { .. } => vec![Line::Comment(sentence(world, entry))],
        SimAction::RunJob { at, argv, stdin } => {
            let job = cli(world, *at, argv);
            match stdin {
                None => vec![Line::Command(job)],
                Some(text) => {
                    let line = format!("printf %s {} | {job}", for_shell(text));
                    vec![Line::Command(format!("sh -c {}", for_shell(&line)))]
                }
            }
        }
        SimAction::Shell { line, .. } => vec![Line::Comment(format!("$ {line}"))],
        SimAction::OpenClient { .. }
        | SimAction::Script { .. }
        | SimAction::AddKeys { .. }
        | SimAction::CopyFiles { .. }
        | SimAction::Pin(_)
        | SimAction::Type { .. }
        | SimAction::Interrupt(_)
        | SimAction::CloseClient(_)
        | SimAction::Bytes { .. }
        | SimAction::Took { .. } => Vec::new(),
        SimAction::Clock { .. }
        | SimAction::AddServer { .. }
        | SimAction::Latency(_)
        | SimAction::DropPacket(_)
        | SimAction::DelayPacket(..)
        | SimAction::DeliverNow(_)
        | SimAction::Dial { .. }
        | SimAction::StartLoad { .. } => vec![Line::Comment(format!("{action:?}"))],
    }
}

/// A line of the terminal's shell. On the host `eval` keeps its variables for the next one.
fn shell_line(world: &World, at: Place, line: &str) -> String {
    let line = for_shell(line);
    match at {
        Place::Host => format!("eval {line}"),
        Place::Container(ix) => {
            format!("docker exec -i {} sh -c {line}", for_shell(name(world, ix)))
        }
    }
}

/// The container's name in Docker.
fn name(world: &World, ix: ContainerIx) -> &str {
    world.spec().container(ix).map_or("", |container| &container.name)
}

fn port(world: &World, ix: ContainerIx) -> String {
    match world.spec().container(ix).map(|container| &container.program) {
        Some(Program::Server(server)) => server.config.port.to_string(),
        _ => "6379".into(),
    }
}

/// The command that runs redis-cli with these arguments at `at`. In a container, an `argv` that begins with `sh` runs
/// the shell instead.
fn cli(world: &World, at: Place, argv: &[String]) -> String {
    let words: Vec<String> = argv.iter().map(|word| for_shell(word)).collect();
    let program = if argv.first().is_some_and(|word| word == "sh") { "" } else { "redis-cli " };
    match at {
        Place::Host => format!("cli {}", words.join(" ")),
        Place::Container(ix) => {
            format!("docker exec -i {} {program}{}", for_shell(name(world, ix)), words.join(" "))
        }
    }
}

/// The `cut` commands for a network rule, one for each ordered pair of servers.
fn network_rule_lines(world: &World, rule: &Rule) -> Vec<Line> {
    let target = match rule.verdict {
        Verdict::Drop => "",
        Verdict::Reject | Verdict::Reset => " REJECT",
        Verdict::Slow(_) | Verdict::Lossy(_) | Verdict::Pass => {
            return vec![Line::Comment(format!("{rule:?}"))];
        }
    };
    let servers: Vec<ContainerIx> = world.spec().servers().map(|(ix, _)| ix).collect();
    let inside = |group: &Group, ix: ContainerIx| group.has(Place::Container(ix));
    let mut lines = Vec::new();
    for &from in &servers {
        for &to in servers.iter().filter(|to| **to != from) {
            let there = inside(&rule.from, from) && inside(&rule.to, to);
            let back = rule.both_ways && inside(&rule.from, to) && inside(&rule.to, from);
            if !there && !back {
                continue;
            }
            let home = |ix| world.spec().container(ix).map(|container| container.namespace);
            let names = [from, to].map(|ix| for_shell(name(world, ix)));
            let cut = format!("cut {} {}{target}", names[0], names[1]);
            // iptables cannot separate servers that share an address.
            lines.push(if home(from) == home(to) {
                Line::Comment(cut)
            } else {
                Line::Command(cut)
            });
        }
    }
    lines
}
