//! What `docker` and `docker compose` do to containers: which actions that are, and how it is told.
//!
//! An [`ErrandPlan`] is made from the world as it is when the line is typed; how far it is follows later.
//! Absent: the order of `depends_on`, which the task that carries it out keeps.

use super::args::DockerTool;
use super::command::{Errand, Verb};
use super::{id, no_such};
use crate::compose::print::daemon_refuses;
use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, ContainerState, World};
use std::collections::BTreeSet;

/// What is told of an errand.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ErrandPlan {
    /// Whose words are used.
    pub by: DockerTool,
    /// `Stopping`, above the table.
    pub title: &'static str,
    /// What is done, to one after the other.
    pub steps: Vec<ErrandStep>,
    /// The project's networks, which are made before.
    pub made: Vec<String>,
    /// Volumes and networks that are removed when all is done: `Network config_default`.
    pub removed: Vec<String>,
    /// What Docker refuses, line by line.
    pub refused: String,
}

/// What is done to a container.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ErrandStep {
    /// Which.
    pub ix: ContainerIx,
    /// While it is being done.
    pub doing: &'static str,
    /// When it is done.
    pub done: &'static str,
    /// When that is.
    pub when: ErrandTime,
}

/// When something is done.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ErrandTime {
    /// At once.
    Now,
    /// When the container has ended.
    Ended,
    /// When it has started.
    Started,
    /// When it is gone.
    Removed,
}

/// What comes of an errand now.
pub fn plan(world: &World, errand: &Errand) -> (ErrandPlan, Vec<Action>) {
    let title = match errand.verb {
        Verb::Stop => "Stopping",
        Verb::Kill => "Killing",
        Verb::Restart => "Restarting",
        Verb::Up | Verb::Start | Verb::Pause | Verb::Unpause | Verb::Down(_) => "Running",
    };
    let refused = errand.unknown.iter().map(|name| match errand.verb {
        Verb::Kill => {
            daemon_refuses(&format!("Cannot kill container: {name}: No such container: {name}"))
                + "\n"
        }
        _ => no_such(name),
    });
    let (made, removed) = around(world, errand);
    let refused = refused.collect::<String>();
    let mut plan = ErrandPlan { by: errand.by, title, steps: Vec::new(), made, removed, refused };
    let mut actions = Vec::new();
    for &ix in &errand.to {
        match decide(world, ix, errand) {
            Ok((step, action)) => {
                plan.steps.push(step);
                actions.extend(action);
            }
            Err(Some(why)) => plan.refused += &(daemon_refuses(&why) + "\n"),
            // Compose passes over what it cannot be done to.
            Err(None) => {}
        }
    }
    if matches!(errand.verb, Verb::Down(_)) && plan.steps.is_empty() {
        let project = &world.spec().project;
        plan.refused = format!("Warning: No resource found to remove for project \"{project}\".\n");
        plan.removed.clear();
    }
    (plan, actions)
}

/// What is made before containers are, and what is removed after them.
fn around(world: &World, errand: &Errand) -> (Vec<String>, Vec<String>) {
    let spec = world.spec();
    let networks = || {
        spec.networks
            .iter()
            .filter(|own| world.is_project_network(own))
            .map(|own| format!("Network {}", own.name))
            .collect()
    };
    let none_is_there =
        || world.container_ixs().all(|ix| world.state(ix) == ContainerState::Absent);
    match errand.verb {
        Verb::Up if none_is_there() => (networks(), Vec::new()),
        Verb::Down(volumes) if errand.whole => {
            let named = spec.containers.iter().filter_map(|own| own.volume());
            let named: BTreeSet<&str> = named.filter(|_| volumes).collect();
            let project = &spec.project;
            let named = named.into_iter().map(|name| format!("Volume {project}_{name}"));
            (Vec::new(), named.chain(networks()).collect())
        }
        _ => (Vec::new(), Vec::new()),
    }
}

/// What is done to a container, if anything has to be; or why it cannot be done.
fn decide(
    world: &World,
    ix: ContainerIx,
    errand: &Errand,
) -> Result<(ErrandStep, Option<Action>), Option<String>> {
    use ContainerState as S;
    let state = world.state(ix);
    let up = !matches!(state, S::Absent | S::Created | S::Exited(_));
    let step = |doing, done, when| ErrandStep { ix, doing, done, when };
    let already = |done| Ok((step("", done, ErrandTime::Now), None));
    let id = id(world.spec(), ix);
    let refuse = |why: String| match errand.by {
        DockerTool::Docker => Err(Some(why)),
        DockerTool::Compose => Err(None),
    };
    let there = state != S::Absent;
    match (errand.verb, up) {
        (Verb::Down(volumes), _) if there => {
            let action = Action::Remove { node: ix, volumes };
            let doing = if up { "Stopping" } else { "Removing" };
            Ok((step(doing, "Removed", ErrandTime::Removed), Some(action)))
        }
        (Verb::Down(_), _) => Err(None),
        (Verb::Up, false) => {
            Ok((step("Starting", "Started", ErrandTime::Started), Some(Action::Start(ix))))
        }
        // What is gone can only be made anew.
        _ if !there => match errand.by {
            DockerTool::Docker => Err(Some(no_such_container(world, ix))),
            DockerTool::Compose => Err(None),
        },
        (Verb::Up, true) => already("Running"),
        (Verb::Start, true) => match errand.by {
            DockerTool::Docker => already("Started"),
            DockerTool::Compose => Err(None),
        },
        (Verb::Start, false) => {
            Ok((step("Starting", "Started", ErrandTime::Started), Some(Action::Start(ix))))
        }
        (Verb::Stop, false) => already("Stopped"),
        (Verb::Stop, true) => {
            Ok((step("Stopping", "Stopped", ErrandTime::Ended), Some(Action::Stop(ix))))
        }
        (Verb::Restart, _) => {
            Ok((step("Restarting", "Started", ErrandTime::Started), Some(Action::Restart(ix))))
        }
        (Verb::Kill, true) => {
            Ok((step("Killing", "Killed", ErrandTime::Ended), Some(Action::Kill(ix))))
        }
        (Verb::Kill, false) => {
            let name = world.spec().container(ix).map(|own| own.name.as_str()).unwrap_or_default();
            refuse(format!("Cannot kill container: {name}: Container {id} is not running"))
        }
        (Verb::Pause, _) if state == S::Paused => {
            refuse(format!("Container {id} is already paused"))
        }
        (Verb::Pause, _) if world.node(ix).is_some() => {
            Ok((step("Pausing", "Paused", ErrandTime::Now), Some(Action::Pause(ix))))
        }
        (Verb::Pause, _) => refuse(format!("Container {id} is not running")),
        (Verb::Unpause, _) if state == S::Paused => {
            Ok((step("Unpausing", "Unpaused", ErrandTime::Now), Some(Action::Resume(ix))))
        }
        (Verb::Unpause, _) => refuse(format!("Container {id} is not paused")),
    }
}

fn no_such_container(world: &World, ix: ContainerIx) -> String {
    let name = world.spec().container(ix).map(|own| own.name.as_str()).unwrap_or_default();
    format!("No such container: {name}")
}
