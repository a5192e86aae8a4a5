//! Plans a Docker lifecycle command such as `stop` or `down`: the actions to apply, and the status text to show.
//!
//! A [`LifecyclePlan`] is computed from the world at the time of the command; progress is tracked separately. The task
//! that executes the plan handles the order of `depends_on`.

use super::args::DockerTool;
use super::command::{LifecycleCommand, Verb};
use super::{id, unknown_name_error};
use crate::sim::{Action, ContainerState, World};
use slotlab_client_tools::compose::print::daemon_error;
use slotlab_common::model::spec::ContainerIx;
use std::collections::BTreeSet;

/// The steps and output of a lifecycle command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LifecyclePlan {
    /// The tool that was invoked, which determines the output.
    pub tool: DockerTool,
    /// The heading of the progress table, such as `Stopping`.
    pub title: &'static str,
    /// One step per container, in order.
    pub steps: Vec<LifecycleStep>,
    /// The project's networks that are created before the steps.
    pub created_networks: Vec<String>,
    /// The volumes and networks that are removed after the steps, such as `Network config_default`.
    pub removed: Vec<String>,
    /// Docker's error messages, one per line.
    pub errors: String,
}

/// The operation on one container.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LifecycleStep {
    /// The container.
    pub ix: ContainerIx,
    /// The status while the step is in progress, such as `Stopping`.
    pub active_status: &'static str,
    /// The status once the step is complete, such as `Stopped`.
    pub done_status: &'static str,
    /// When the step counts as complete.
    pub completion: StepCompletion,
}

/// The event that completes a step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StepCompletion {
    /// At once.
    Now,
    /// When the container has ended.
    Ended,
    /// When the container has started.
    Started,
    /// When the container has been removed.
    Removed,
}

/// Plans a lifecycle command for the current state, and returns the plan with the actions to apply.
pub fn plan(world: &World, command: &LifecycleCommand) -> (LifecyclePlan, Vec<Action>) {
    let title = match command.verb {
        Verb::Stop => "Stopping",
        Verb::Kill => "Killing",
        Verb::Restart => "Restarting",
        Verb::Up | Verb::Start | Verb::Pause | Verb::Unpause | Verb::Down(_) => "Running",
    };
    let errors = command.unknown.iter().map(|name| match command.verb {
        Verb::Kill => {
            daemon_error(&format!("Cannot kill container: {name}: No such container: {name}"))
                + "\n"
        }
        _ => unknown_name_error(name),
    });
    let (created_networks, removed) = project_resources(world, command);
    let errors = errors.collect::<String>();
    let mut plan = LifecyclePlan {
        tool: command.tool,
        title,
        steps: Vec::new(),
        created_networks,
        removed,
        errors,
    };
    let mut actions = Vec::new();
    for &ix in &command.targets {
        match plan_step(world, ix, command) {
            Ok((step, action)) => {
                plan.steps.push(step);
                actions.extend(action);
            }
            Err(Some(why)) => plan.errors += &(daemon_error(&why) + "\n"),
            // Compose silently skips containers that the command does not apply to.
            Err(None) => {}
        }
    }
    if matches!(command.verb, Verb::Down(_)) && plan.steps.is_empty() {
        let project = &world.spec().project;
        plan.errors = format!("Warning: No resource found to remove for project \"{project}\".\n");
        plan.removed.clear();
    }
    (plan, actions)
}

/// The resources that are created before the containers, and those that are removed after them.
fn project_resources(world: &World, command: &LifecycleCommand) -> (Vec<String>, Vec<String>) {
    let spec = world.spec();
    let networks = || {
        spec.networks
            .iter()
            .filter(|it| world.is_project_network(it))
            .map(|it| format!("Network {}", it.name))
            .collect()
    };
    let all_absent = || world.container_ixs().all(|ix| world.state(ix) == ContainerState::Absent);
    match command.verb {
        Verb::Up if all_absent() => (networks(), Vec::new()),
        Verb::Down(volumes) if command.is_whole_project => {
            let volume_names = spec.containers.iter().filter_map(|it| it.volume());
            let volume_names: BTreeSet<&str> = volume_names.filter(|_| volumes).collect();
            let project = &spec.project;
            let volume_names =
                volume_names.into_iter().map(|name| format!("Volume {project}_{name}"));
            (Vec::new(), volume_names.chain(networks()).collect())
        }
        _ => (Vec::new(), Vec::new()),
    }
}

/// The step for one container, with its action if one is needed. The error is Docker's message, or `None` to skip
/// silently.
fn plan_step(
    world: &World,
    ix: ContainerIx,
    command: &LifecycleCommand,
) -> Result<(LifecycleStep, Option<Action>), Option<String>> {
    use ContainerState as S;
    let state = world.state(ix);
    let is_up = !matches!(state, S::Absent | S::Created | S::Exited(_));
    let step = |active_status, done_status, completion| LifecycleStep {
        ix,
        active_status,
        done_status,
        completion,
    };
    let already = |done_status| Ok((step("", done_status, StepCompletion::Now), None));
    let start =
        || Ok((step("Starting", "Started", StepCompletion::Started), Some(Action::Start(ix))));
    let id = id(world.spec(), ix);
    let refuse = |why: String| match command.tool {
        DockerTool::Docker => Err(Some(why)),
        DockerTool::Compose => Err(None),
    };
    let exists = state != S::Absent;
    match (command.verb, is_up) {
        (Verb::Down(volumes), _) if exists => {
            let action = Action::Remove { node: ix, volumes };
            let active_status = if is_up { "Stopping" } else { "Removing" };
            Ok((step(active_status, "Removed", StepCompletion::Removed), Some(action)))
        }
        (Verb::Down(_), _) => Err(None),
        (Verb::Up, false) => start(),
        // A removed container can only be created again with `is_up`.
        _ if !exists => refuse(no_such_container(world, ix)),
        (Verb::Up, true) => already("Running"),
        (Verb::Start, true) => match command.tool {
            DockerTool::Docker => already("Started"),
            DockerTool::Compose => Err(None),
        },
        (Verb::Start, false) => start(),
        (Verb::Stop, false) => already("Stopped"),
        (Verb::Stop, true) => {
            Ok((step("Stopping", "Stopped", StepCompletion::Ended), Some(Action::Stop(ix))))
        }
        (Verb::Restart, _) => {
            Ok((step("Restarting", "Started", StepCompletion::Started), Some(Action::Restart(ix))))
        }
        (Verb::Kill, true) => {
            Ok((step("Killing", "Killed", StepCompletion::Ended), Some(Action::Kill(ix))))
        }
        (Verb::Kill, false) => {
            let name = world.spec().container(ix).map(|it| it.name.as_str()).unwrap_or_default();
            refuse(format!("Cannot kill container: {name}: Container {id} is not running"))
        }
        (Verb::Pause, _) if state == S::Paused => {
            refuse(format!("Container {id} is already paused"))
        }
        (Verb::Pause, _) if world.node(ix).is_some() => {
            Ok((step("Pausing", "Paused", StepCompletion::Now), Some(Action::Pause(ix))))
        }
        (Verb::Pause, _) => refuse(format!("Container {id} is not running")),
        (Verb::Unpause, _) if state == S::Paused => {
            Ok((step("Unpausing", "Unpaused", StepCompletion::Now), Some(Action::Resume(ix))))
        }
        (Verb::Unpause, _) => refuse(format!("Container {id} is not paused")),
    }
}

fn no_such_container(world: &World, ix: ContainerIx) -> String {
    let name = world.spec().container(ix).map(|it| it.name.as_str()).unwrap_or_default();
    format!("No such container: {name}")
}
