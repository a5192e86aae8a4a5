//! Runs `SLOTLAB docker ...`, `SLOTLAB sh LINE` and similar commands in the simulated host's shell, the same one that
//! the page's console uses.
//!
//! The reply is the line's whole output, sent when it ends or prompts for input. `SLOTLAB answer` then supplies the
//! input, from any connection.

use crate::world::Simulation;
use crate::world::commands::{CommandReply, error};
use slotlab_app::simulation::console::shell::command::{
    ConsoleCommand, is_shell_command, of_words,
};
use slotlab_app::simulation::console::shell::direct::docker_call;
use slotlab_common::primitives::Reply;
use slotlab_common::primitives::quote::for_shell;
use slotlab_engine::sim::terminal::docker::args::DockerTool;
use slotlab_engine::sim::terminal::docker::lifecycle::plan;
use slotlab_engine::sim::{Action, ClientId, Place};

/// Arguments that join commands, if a command follows them.
const OPERATORS: [&str; 4] = ["|", "&&", "||", ";"];

/// The shell line that a request's words represent, or `None` if they are not a shell command.
pub(super) fn line_of(words: &[String]) -> Option<String> {
    let first = words.first()?.to_lowercase();
    match words {
        [_, flag, line] if ["sh", "bash"].contains(&first.as_str()) && flag == "-c" => {
            Some(line.clone())
        }
        [_, line] if first == "sh" && (line.contains(' ') || !line.ends_with(".sh")) => {
            Some(line.clone())
        }
        [line] => {
            is_shell_command(line).then(|| if line.contains(' ') { line.clone() } else { first })
        }
        // The client has split and unquoted these already, so they are taken literally.
        [_, rest @ ..] if ["docker", "docker-compose", "redis-cli"].contains(&first.as_str()) => {
            let word = |(at, word): (usize, &String)| {
                let is_operator = OPERATORS.contains(&word.as_str()) && is_command(&rest[at + 1..]);
                if is_operator { word.clone() } else { for_shell(word) }
            };
            Some(
                std::iter::once(first)
                    .chain(rest.iter().enumerate().map(word))
                    .collect::<Vec<_>>()
                    .join(" "),
            )
        }
        [_, rest @ ..] if first == "sh" && is_command(rest) && !rest[0].ends_with(".sh") => {
            line_of(rest)
        }
        _ => {
            let word = |word: &String| {
                if word.contains(char::is_whitespace) { for_shell(word) } else { word.clone() }
            };
            is_command(words).then(|| words.iter().map(word).collect::<Vec<_>>().join(" "))
        }
    }
}

fn is_command(words: &[String]) -> bool {
    words
        .first()
        .is_some_and(|first| is_shell_command(first) || ["echo", "sort"].contains(&first.as_str()))
}

/// Runs a line on the host.
pub(super) fn run(simulation: &mut Simulation, line: &str, from: ClientId) -> CommandReply {
    if let Some(program) = simulation.collector.programs.prompting_program.take() {
        // It may have ended with its container.
        _ = simulation.apply_action(&Action::Interrupt(program));
    }
    let call = docker_call(line);
    if call.is_some() && !simulation.world.has_docker() {
        return Some(error("there is no Docker here: the servers are processes on one host"));
    }
    let changes_containers = call
        .as_ref()
        .is_some_and(|call| call.lifecycle_command(simulation.world.spec(), &[]).is_some());
    if changes_containers
        && simulation.clock.speed() == 0.0
        && let Some(reply) = apply_immediately(simulation, line)
    {
        return Some(reply);
    }
    for action in simulation.host.updates(&simulation.world, line) {
        if let Err(refusal) = simulation.apply_action(&action) {
            return Some(error(&refusal.to_string()));
        }
    }
    // Drop the final newline after the names that commands such as `docker kill` print, so that a client can compare
    // them.
    let trims_newline =
        changes_containers && call.is_some_and(|call| call.tool == DockerTool::Docker);
    simulation.run_for_client(from, &Action::script_job(Place::Host, line), trims_newline)
}

/// Applies a Docker command without waiting, since time is paused. The reply names the affected containers.
fn apply_immediately(simulation: &mut Simulation, line: &str) -> Option<Reply> {
    let words = slotlab_client_tools::shell::literal_command(line)?;
    let ConsoleCommand::Lifecycle(lifecycle) =
        of_words(&words, simulation.world.spec(), Place::Host)
    else {
        return None;
    };
    let (plan, actions) = plan(&simulation.world, &lifecycle);
    if let Some(refusal) = actions.iter().find_map(|action| simulation.apply_action(action).err()) {
        return Some(error(&refusal.to_string()));
    }
    let names = plan
        .steps
        .iter()
        .filter_map(|step| Some(simulation.world.spec().container(step.ix)?.name.as_str()));
    Some(Reply::bulk(plan.errors.clone() + &names.collect::<Vec<_>>().join("\n")))
}

/// Types a line to the program that has asked a question.
pub(super) fn answer(simulation: &mut Simulation, line: &str, from: ClientId) -> CommandReply {
    match simulation.collector.programs.prompting_program.take() {
        Some(client) => {
            simulation.run_for_client(from, &Action::Type { client, line: line.to_owned() }, false)
        }
        None => Some(error("no command is waiting for an answer")),
    }
}

/// Ctrl-C for every line that still runs.
pub(super) fn interrupt(simulation: &mut Simulation) -> Reply {
    let scripts: Vec<ClientId> = simulation
        .world
        .clients()
        .map(|view| view.id)
        .filter(|id| simulation.world.is_script(*id))
        .collect();
    // A script ends the ones that it has started, and these are then refused.
    let ended = scripts
        .into_iter()
        .filter(|client| simulation.apply_action(&Action::Interrupt(*client)).is_ok());
    Reply::Int(ended.count() as i64)
}

impl Simulation {
    /// Starts a program or types to one; `from` is answered when it has ended or asks a question.
    fn run_for_client(
        &mut self,
        from: ClientId,
        action: &Action,
        trims_newline: bool,
    ) -> CommandReply {
        self.collector.programs.before_start();
        let result = self.apply_action(action);
        let program = match (action, &result) {
            (_, Err(_)) => None,
            (Action::Type { client, .. }, Ok(_)) => Some(*client),
            (_, Ok(result)) => result.client,
        };
        self.collector.programs.after_start(from, program, trims_newline);
        result.err().map(|refusal| error(&refusal.to_string()))
    }
}
