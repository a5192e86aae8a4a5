//! `SLOTLAB docker ...` on any connection: what the page's console understands, for programs outside.
//!
//! The words mean what they mean there ([`slotlab::session::shell`]). A program in a container answers when
//! it has ended, with all that it printed. Absent: tables and logs, which `--logs` and `SLOTLAB NODES` show.

use crate::world::Simulation;
use crate::world::orders::{OrderReply, error};
use slotlab::session::shell::command::{ConsoleCommand, of_words};
use slotlab::session::shell::errand::plan;
use slotlab::sim::{Action, ClientId, ContainerState, Place};
use slotlab::words::Reply;

/// Does what `words` say, typed at the host's shell.
pub(crate) fn carry_out(
    simulation: &mut Simulation,
    words: &[String],
    from: ClientId,
) -> OrderReply {
    let world = &simulation.world;
    if world.spec().is_plain() {
        return Some(error("there is no Docker here: the servers are processes on one host"));
    }
    let said = match of_words(words, world.spec(), Place::Host) {
        ConsoleCommand::Cli { at, argv, stdin, .. } => {
            if let Some(name) = stopped(simulation, at) {
                let why = format!("Error response from daemon: container {name} is not running");
                return Some(Reply::bulk(why));
            }
            return simulation.run_for(from, &Action::RunJob { at, argv, stdin });
        }
        ConsoleCommand::Errand(errand) => {
            let (plan, actions) = plan(world, &errand);
            for action in &actions {
                if let Err(refusal) = simulation.act(action) {
                    return Some(error(&refusal.to_string()));
                }
            }
            let name = |step| simulation.world.spec().container(step).map(|own| own.name.clone());
            let done = plan.steps.iter().filter_map(|step| name(step.ix));
            plan.refused.clone() + &done.collect::<Vec<_>>().join("\n")
        }
        ConsoleCommand::NodesConf(ix) => {
            let conf = world.node(ix).and_then(|node| node.disk().nodes_conf);
            conf.as_deref().unwrap_or_default().to_owned()
        }
        ConsoleCommand::Says(text) => text,
        ConsoleCommand::List(_)
        | ConsoleCommand::Logs(_)
        | ConsoleCommand::Enter(_)
        | ConsoleCommand::Leave
        | ConsoleCommand::Clear
        | ConsoleCommand::Help
        | ConsoleCommand::Unknown(_) => {
            return Some(error(&format!(
                "{}: only supported in the page's console",
                words.join(" ")
            )));
        }
    };
    Some(Reply::bulk(said))
}

/// The name of the container in which something is to run, if it does not.
fn stopped(simulation: &Simulation, at: Place) -> Option<String> {
    let Place::Container(ix) = at else { return None };
    let state = simulation.world.state(ix);
    let down = matches!(
        state,
        ContainerState::Absent | ContainerState::Created | ContainerState::Exited(_)
    );
    let name = simulation.world.spec().container(ix).map(|own| own.name.clone());
    name.filter(|_| down)
}
