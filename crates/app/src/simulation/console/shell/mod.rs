//! Interprets the console's shell lines, such as `redis-cli`, `docker` and `docker compose`.
//!
//! A line is recorded as an action that changes nothing ([`Action::Shell`]). Its effects are the actions that follow: a
//! script for the simulated shell, or for a simple command its own actions (see `direct`). The output of the latter is
//! not recorded, but derived from the line and the time at which it was typed. Translated messages are not produced
//! here; a [`ShellReply`] says which ones the view needs.

pub mod address;
pub mod availability;
pub mod command;
pub mod complete;
pub mod direct;
mod directive;
pub mod pipe_filters;
pub(crate) mod reply;
pub mod suggest;
pub mod tables;

pub mod usage;

pub use reply::ShellReply;

use super::terminal::{Foreground, command as start};
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use command::{ConsoleCommand, PipedCommand};
use pipe_filters::Filter;
use slotlab_client_tools::compose::print::daemon_error;
use slotlab_common::model::Spec;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::terminal::docker::{id, lifecycle};
use slotlab_engine::sim::{Action, Place, World};

/// The result of a shell line.
#[derive(Clone, PartialEq, Debug)]
pub struct LineResult {
    /// The output that the shell prints.
    pub reply: ShellReply,
    /// The line's effect on the simulation or the console.
    pub effect: LineEffect,
}

/// The effect of a shell line.
#[derive(Clone, PartialEq, Debug)]
pub enum LineEffect {
    /// The line only prints.
    Nothing,
    /// These actions are applied in order.
    Act(Vec<Action>),
    /// A shell in a container begins.
    Enter(ContainerIx),
    /// The shell ends.
    Leave,
}

/// Ctrl-C, as a terminal sends it.
pub(crate) const INTERRUPT: &str = "\u{3}";

/// The place where a shell line runs: that of the foreground shell. Without one, a `redis-cli` line runs where the
/// prompt's `redis-cli` does, and everything else on the host.
pub fn place(run: &Run, foreground: Foreground, line: &str) -> Place {
    let mut words = line.split_whitespace();
    let is_cli = words.clone().any(|word| word.ends_with("-cli"))
        && !words.any(|word| word.contains("docker") || word.contains('$'));
    match foreground {
        Foreground::Shell(at) => at,
        _ if !is_cli => Place::Host,
        Foreground::Cli(client) => {
            let mut clients = run.world().clients();
            clients.find(|view| view.id == client).map_or(Place::Host, |view| view.place)
        }
        Foreground::NewCli(node) => start(run.world().spec(), node, false).0,
    }
}

/// Whether the last line was `docker compose logs -f`, which goes on until it is interrupted.
pub fn is_following(run: &Run) -> bool {
    let log = run.log();
    let last = until(run.index().typed(), log.len()).last().and_then(|&at| run.reply(&log[at]));
    matches!(last, Some(ShellReply::Logs(logs, _)) if logs.follow)
}

/// The prompt of a shell.
pub fn prompt(spec: &Spec, at: Place) -> String {
    match at {
        Place::Host => "$ ".to_owned(),
        Place::Container(ix) => format!("root@{}:/data# ", id(spec, ix)),
    }
}

/// The prompt of a shell, with its current working directory.
pub(crate) fn current_prompt(world: &World, at: Place) -> String {
    let default_prompt = prompt(world.spec(), at);
    world.shell_session(at).map_or_else(
        || default_prompt.clone(),
        |session| default_prompt.replace("/data#", &format!("{}#", session.folder())),
    )
}

/// The result of typing `line` into a shell in `at`, at the run's cursor.
pub fn evaluate(run: &Run, line: &str, at: Place) -> LineResult {
    if line == INTERRUPT
        || command::directive_of(line).is_some()
        || direct::is_direct(run.world(), line, at)
    {
        return evaluate_direct(run, line, at);
    }
    LineResult {
        reply: ShellReply::Program(Vec::new()),
        effect: LineEffect::Act(vec![Action::script(at, line)]),
    }
}

/// The result of a line that the console handles directly, without a script.
pub(crate) fn evaluate_direct(run: &Run, line: &str, at: Place) -> LineResult {
    if let Some(result) = directive::answer(run, line) {
        return result;
    }
    let spec = run.world().spec();
    let Some(PipedCommand { command, filters }) = command::parse(line, spec, at) else {
        return reply_only(ShellReply::Text(String::new()));
    };
    let needs_docker = matches!(
        command,
        ConsoleCommand::Lifecycle(_) | ConsoleCommand::List(_) | ConsoleCommand::Logs(_)
    );
    if needs_docker && !run.world().has_docker() {
        return reply_only(ShellReply::NoDocker);
    }
    match command {
        ConsoleCommand::Cli { place: Place::Container(ix), .. } if !is_up(run, ix) => {
            let why = format!("container {} is not running", id(spec, ix));
            reply_only(ShellReply::Text(daemon_error(&why) + "\n"))
        }
        ConsoleCommand::Cli { place: at, argv, stdin, has_tty } => {
            let action = if has_tty {
                Action::OpenClient { at, argv }
            } else {
                Action::RunJob { at, argv, stdin }
            };
            LineResult {
                reply: ShellReply::Program(filters),
                effect: LineEffect::Act(vec![action]),
            }
        }
        ConsoleCommand::Lifecycle(lifecycle) => {
            let (plan, actions) = lifecycle::plan(run.world(), &lifecycle);
            LineResult { reply: ShellReply::Plan(plan), effect: LineEffect::Act(actions) }
        }
        ConsoleCommand::List(list) => {
            reply_only(ShellReply::Text(filtered(tables::list(run, &list), &filters)))
        }
        ConsoleCommand::Logs(logs) => reply_only(ShellReply::Logs(logs, filters)),
        ConsoleCommand::Enter(ix) => {
            LineResult { reply: ShellReply::Text(String::new()), effect: LineEffect::Enter(ix) }
        }
        ConsoleCommand::Leave => {
            LineResult { reply: ShellReply::Text("exit\n".into()), effect: LineEffect::Leave }
        }
        ConsoleCommand::Clear => reply_only(ShellReply::Clear),
        ConsoleCommand::Help => reply_only(ShellReply::Help),
        ConsoleCommand::NodesConf(ix) => {
            let conf = run.world().node(ix).and_then(|node| node.disk().nodes_conf);
            reply_only(ShellReply::Text(filtered(
                conf.as_deref().unwrap_or_default().to_owned(),
                &filters,
            )))
        }
        ConsoleCommand::Output(text) => reply_only(ShellReply::Text(filtered(text, &filters))),
        ConsoleCommand::Unknown(unknown) => reply_only(ShellReply::Unknown(unknown)),
    }
}

fn is_up(run: &Run, ix: ContainerIx) -> bool {
    use slotlab_engine::sim::ContainerState as S;
    !matches!(run.world().state(ix), S::Absent | S::Created | S::Exited(_))
}

fn reply_only(reply: ShellReply) -> LineResult {
    LineResult { reply, effect: LineEffect::Nothing }
}

/// Passes a text through the filters of a pipeline.
pub fn filtered(text: String, filters: &[Filter]) -> String {
    if filters.is_empty() || text.is_empty() {
        return text;
    }
    let lines = text.lines().map(str::to_owned).collect();
    let kept_lines = filters.iter().fold(lines, |lines: Vec<String>, filter| filter.apply(lines));
    kept_lines.into_iter().map(|line| line + "\n").collect()
}
