//! Generates the steps of `lab.sh`, which replay a run's actions on real containers with the same timing.
//!
//! It uses Docker and redis-cli where possible. Network faults use iptables in the containers' namespaces, which needs
//! root. An action without a real equivalent becomes a comment.
//!
//! A typed shell line is never run, since a real machine has other containers, processes and files than the simulated
//! one. The script repeats what the line did to the project's containers, and the `redis-cli` calls that it made.

use super::addresses::{self, own_namespace};
use super::node_ids::NodeIds;
use super::typed::TypedLines;
use crate::script::sentence;
use crate::sim::client::application::keys::is_adding_keys;
use crate::sim::terminal::cli_calls::CliCall;
use crate::sim::{
    Action, ClientId, Entry, EntryId, EntryKind, Place, PlaceSet, Rule, RuleEffect, World,
};
use slotlab_client_tools::cli::args::reads_commands;
use slotlab_client_tools::workload::keys::adding;
use slotlab_client_tools::workload::keys::spec::key_set;
use slotlab_common::model::key_workload::AddKeys;
use slotlab_common::model::new_address::NewAddress;
use slotlab_common::model::spec::{ContainerIx, Program};
use slotlab_common::primitives::Time;
use slotlab_common::primitives::quote::for_shell;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::net::SocketAddrV4;

const PAUSED_INSTEAD: &str =
    "Killing this server would end the network that others share, so it is paused instead.";

/// The steps of a run. The node IDs that they name are added to `ids`.
pub(super) fn text(world: &World, entries: &[Entry], ids: &mut NodeIds) -> String {
    let (calls, dropped) = world.cli_calls();
    let scripts = world.cli_calls().0.map(|call| call.script).collect();
    let mut steps = Steps {
        world,
        host_addresses: addresses::host_addresses(world.spec()),
        typed: TypedLines::read(entries, &scripts),
        terminals: BTreeMap::new(),
        script_calls: BTreeMap::new(),
        lines: Vec::new(),
    };
    steps.lines.extend((0 < dropped).then(|| {
        (
            world.spec().start,
            skipped(&format!("the first {dropped} calls of redis-cli were not kept")),
        )
    }));
    let (mut calls, mut rules) = (calls.peekable(), Vec::new());
    for (index, entry) in entries.iter().enumerate() {
        if let Some(action) = entry.action() {
            let action_lines = steps.of_action(action, &entries[index..]);
            let restored = update_rules(world, &mut rules, action);
            steps
                .lines
                .extend(action_lines.into_iter().chain(restored).map(|line| (entry.at, line)));
        }
        while let Some(call) = calls.next_if(|call| call.after <= entry.id) {
            steps.add_call(call);
        }
    }
    let mut text = String::new();
    for (at, line) in steps.lines {
        let seconds = at.micros_since(world.spec().start) / 1_000_000;
        let _infallible = match line {
            Line::Command(command) => {
                writeln!(text, "at {seconds} {}", ids.translate(world, command))
            }
            Line::Comment(description) => {
                writeln!(text, "# {seconds} s: {}", description.replace('\n', " "))
            }
        };
    }
    text
}

/// The steps so far, and the programs that later lines may be typed to.
struct Steps<'a> {
    world: &'a World,
    host_addresses: BTreeSet<SocketAddrV4>,
    typed: TypedLines,
    /// The place and arguments of each interactive `redis-cli`, by the entry of its start.
    terminals: BTreeMap<EntryId, (Place, &'a [String])>,
    /// The latest call of each shell line, with its index in `lines` and the answers that it has got.
    script_calls: BTreeMap<ClientId, (&'a CliCall, usize, Vec<String>)>,
    lines: Vec<(Time, Line)>,
}

impl<'a> Steps<'a> {
    /// The lines for the action of the first of `entries`.
    fn of_action(&mut self, action: &'a Action, entries: &[Entry]) -> Vec<Line> {
        let (world, entry) = (self.world, &entries[0]);
        let line = match action {
            Action::OpenClient { at, argv } if reads_commands(argv) => {
                self.terminals.insert(entry.id, (*at, argv));
                None
            }
            Action::OpenClient { at, argv } => {
                Some(self.cli(*at, argv, &typed_input(self.typed.answers(entry.id))))
            }
            Action::RunJob { at, argv, stdin } => {
                Some(self.cli(*at, argv, &piped_input(stdin.as_deref())))
            }
            Action::Type { client, line } => self.type_line(*client, line),
            Action::AddKeys { at, spec } => return key_set_lines(world, *at, spec, entries),
            action => return lines(world, entry, action),
        };
        line.into_iter().collect()
    }

    fn add_call(&mut self, call: &'a CliCall) {
        self.script_calls.insert(call.script, (call, self.lines.len(), Vec::new()));
        if call.input.is_some() || !reads_commands(&call.argv) {
            self.lines.push((
                call.time,
                self.cli(call.at, &call.argv, &piped_input(call.input.as_deref())),
            ));
        }
    }

    /// A typed command is a step of its own, and an answer goes to the step that asked for it.
    fn type_line(&mut self, client: ClientId, line: &str) -> Option<Line> {
        let input = typed_input(&[line.to_owned()]);
        if let Some(start) = self.typed.start_of(client) {
            return self.terminals.get(&start).map(|(at, argv)| self.cli(*at, argv, &input));
        }
        let reader = self.script_calls.get_mut(&client).filter(|(call, ..)| call.input.is_none());
        let Some(&mut (call, index, ref mut answers)) = reader else {
            return Some(Line::Comment(line.to_owned()));
        };
        if reads_commands(&call.argv) {
            return Some(self.cli(call.at, &call.argv, &input));
        }
        answers.push(line.to_owned());
        let input = typed_input(answers);
        self.lines[index].1 = self.cli(call.at, &call.argv, &input);
        None
    }

    /// The step that runs redis-cli, unless it would leave the lab. `input` is from [`typed_input`] or [`piped_input`].
    fn cli(&self, at: Place, argv: &[String], input: &str) -> Line {
        if is_shell(argv)
            || addresses::stays_in_lab(self.world.spec(), &self.host_addresses, at, argv)
        {
            return Line::Command(format!("{input}{}", cli(self.world, at, argv)));
        }
        skipped(&format!("no server of the lab is meant: redis-cli {}", argv.join(" ")))
    }
}

/// Keeps `rules` up to date. The script can only flush all rules, so after one is lifted, this returns the lines that
/// add the remaining ones again.
fn update_rules<'a>(world: &World, rules: &mut Vec<&'a Rule>, action: &'a Action) -> Vec<Line> {
    let mut restored = Vec::new();
    match action {
        Action::Rule(rule) => rules.push(rule),
        Action::Heal => rules.clear(),
        Action::RemoveRule(rule) => {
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

/// A step that only says why it is left out.
fn skipped(reason: &str) -> Line {
    Line::Command(format!(": {}", for_shell(&format!("skipped, {reason}"))))
}

/// The prefix that types these lines to a command.
fn typed_input(lines: &[String]) -> String {
    match lines {
        [] => String::new(),
        lines => format!("typed {} ", for_shell(&lines.join("\n"))),
    }
}

/// The prefix that pipes this text into a command.
fn piped_input(text: Option<&str>) -> String {
    text.filter(|it| !it.is_empty())
        .map(|it| format!("piped {} ", for_shell(it)))
        .unwrap_or_default()
}

/// Whether other containers use the network of this one.
fn shares_network(world: &World, ix: ContainerIx) -> bool {
    world.spec().namespaces.iter().any(|it| it.owner == Some(ix))
        && 1 < world.with_namespace_peers(&[ix]).len()
}

fn start(world: &World, ix: ContainerIx) -> String {
    let container = for_shell(name(world, ix));
    let service = world.spec().container(ix).map_or("", |entry| entry.service.as_str());
    let start = format!("start {container} {}", for_shell(service));
    if shares_network(world, ix) {
        format!("docker unpause {container} 2>/dev/null || {start}")
    } else {
        start
    }
}

/// Docker cannot change the address that a container's command or configuration names.
fn new_address(world: &World, fault: &NewAddress) -> Line {
    let directive = fault.directive(|ix| name(world, ix).to_owned());
    skipped(&format!("Docker has no equivalent: {directive}"))
}

/// The log tells how many keys of a set were written, but not which. A set that was refused has no result.
fn key_set_lines(world: &World, at: Place, spec: &AddKeys, later: &[Entry]) -> Vec<Line> {
    let written = later.iter().find_map(|entry| match &entry.kind {
        &EntryKind::KeysAdded { written, total } if total == spec.count => Some(written),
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
    let commands = for_shell(&adding::shell_line(&key_set(spec).ok()?));
    let options = spec.access.cli_options(world.entry_address(at, *spec.access.seeds.first()?));
    let line = format!("printf %s {commands} | bash | {} >/dev/null", cli(world, at, &options));
    Some(Line::Command(format!("eval {}", for_shell(&line))))
}

fn lines(world: &World, entry: &Entry, action: &Action) -> Vec<Line> {
    let quoted_name = |ix: &ContainerIx| for_shell(name(world, *ix));
    let docker = |subcommand: &str, ix: &ContainerIx| {
        vec![Line::Command(format!("docker {subcommand} {}", quoted_name(ix)))]
    };
    match action {
        Action::Start(ix) | Action::Remove { node: ix, .. } if world.is_outside_project(*ix) => {
            vec![skipped(&format!("{} is not in the Compose project", name(world, *ix)))]
        }
        Action::KillProcess(ix) if shares_network(world, *ix) => {
            [Line::Comment(PAUSED_INSTEAD.into())].into_iter().chain(docker("pause", ix)).collect()
        }
        Action::Kill(ix) | Action::KillProcess(ix) => docker("kill", ix),
        Action::Stop(ix) => docker("stop", ix),
        Action::Start(ix) => vec![Line::Command(start(world, *ix))],
        Action::Restart(ix) => docker("restart", ix),
        Action::Pause(ix) => docker("pause", ix),
        Action::Resume(ix) => docker("unpause", ix),
        Action::Terminate(ix) => {
            vec![Line::Command(format!("docker exec {} kill 1", quoted_name(ix)))]
        }
        Action::Crash(ix) => {
            vec![Line::Command(format!("crash {}", quoted_name(ix)))]
        }
        Action::LosePower(containers) => {
            let names: Vec<String> = containers.iter().map(quoted_name).collect();
            vec![Line::Command(format!("docker kill {}", names.join(" ")))]
        }
        Action::Remove { node, volumes } => {
            let volume =
                world.spec().container(*node).and_then(|it| it.volume()).filter(|_| *volumes);
            let volume = volume.map(|it| Line::Command(format!("remove_volume {}", for_shell(it))));
            [Line::Command(format!("remove {}", quoted_name(node)))]
                .into_iter()
                .chain(volume)
                .collect()
        }
        Action::LoseDisk(ix) => vec![Line::Command(format!(
            "docker run --rm --volumes-from {} \"$image\" sh -c 'rm -rf /data/*'",
            quoted_name(ix)
        ))],
        Action::Rule(rule) => network_rule_lines(world, rule),
        Action::Heal | Action::RemoveRule(_) => vec![Line::Command("heal".into())],
        Action::Command { node, argv } => {
            let mut words = vec!["-p".to_owned(), port(world, *node)];
            words.extend(argv.clone());
            vec![Line::Command(cli(world, Place::Container(*node), &words))]
        }
        Action::NewAddress(fault) => vec![new_address(world, fault)],
        Action::StartApplication { .. }
        | Action::StartWriter { .. }
        | Action::CancelAddKeys
        | Action::SetTraffic { .. }
        | Action::InvalidScript { .. } => vec![Line::Comment(sentence(world, entry))],
        Action::Shell { line, .. } => vec![Line::Comment(format!("$ {line}"))],
        Action::OpenClient { .. }
        | Action::RunJob { .. }
        | Action::Script { .. }
        | Action::AddKeys { .. }
        | Action::CopyFiles { .. }
        | Action::Pin(_)
        | Action::Type { .. }
        | Action::Interrupt(_)
        | Action::CloseClient(_)
        | Action::Bytes { .. }
        | Action::BytesAccepted { .. } => Vec::new(),
        Action::Clock { .. }
        | Action::AddServer { .. }
        | Action::Latency(_)
        | Action::DropPacket(_)
        | Action::DelayPacket(..)
        | Action::DeliverNow(_)
        | Action::Dial { .. }
        | Action::StartLoad { .. } => vec![Line::Comment(format!("{action:?}"))],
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

/// Whether a job's arguments are those of a container's own shell, and not of redis-cli.
fn is_shell(argv: &[String]) -> bool {
    argv.first().is_some_and(|word| word == "sh")
}

/// The command that runs redis-cli with these arguments at `at`.
fn cli(world: &World, at: Place, argv: &[String]) -> String {
    let words = argv.iter().map(|word| for_shell(word)).collect::<Vec<_>>().join(" ");
    let program = if is_shell(argv) { "" } else { "redis-cli " };
    match (at, own_namespace(world.spec(), at)) {
        (Place::Container(ix), _) if !world.is_outside_project(ix) => {
            format!("docker exec -i {} {program}{words}", for_shell(name(world, ix)))
        }
        (_, Some(namespace)) => {
            let network = namespace
                .addresses
                .first()
                .and_then(|it| world.spec().networks.get(usize::from(it.0.0)));
            format!("cli_in {} {words}", for_shell(network.map_or("none", |it| &it.name)))
        }
        (_, None) => format!("cli {words}"),
    }
}

/// The `cut` commands for a network rule, one for each ordered pair of servers.
fn network_rule_lines(world: &World, rule: &Rule) -> Vec<Line> {
    let target = match rule.verdict {
        RuleEffect::Drop => "",
        RuleEffect::Reject | RuleEffect::Reset => " REJECT",
        RuleEffect::Slow(_) | RuleEffect::Lossy(_) | RuleEffect::Pass => {
            return vec![Line::Comment(format!("{rule:?}"))];
        }
    };
    let servers: Vec<ContainerIx> = world.spec().servers().map(|(ix, _)| ix).collect();
    let is_in = |group: &PlaceSet, ix: ContainerIx| group.has(Place::Container(ix));
    let mut lines = Vec::new();
    for &from in &servers {
        for &to in servers.iter().filter(|to| **to != from) {
            let is_forward = is_in(&rule.from, from) && is_in(&rule.to, to);
            let is_backward = rule.both_ways && is_in(&rule.from, to) && is_in(&rule.to, from);
            if !is_forward && !is_backward {
                continue;
            }
            let namespace_of = |ix| world.spec().container(ix).map(|container| container.namespace);
            let names = [from, to].map(|ix| for_shell(name(world, ix)));
            let cut = format!("cut {} {}{target}", names[0], names[1]);
            let is_on_host = own_namespace(world.spec(), Place::Container(to)).is_none();
            // iptables cannot separate servers that share an address, and the host's firewall is not the lab's.
            lines.push(if namespace_of(from) == namespace_of(to) || is_on_host {
                Line::Comment(cut)
            } else {
                Line::Command(cut)
            });
        }
    }
    lines
}
