//! Removes a node: the cluster forgets it, and its server stops. `run::removed` then hides it.
//!
//! In a lesson, the caller runs only `del-node` and leaves the server running, because checks count a stopped server as a fault.

use super::cluster::{connected, is_connected, unreachable};
use crate::controls::cluster_commands::{self, cli, replicate, wait_until};
use crate::controls::drain;
use crate::simulation::context::Context;
use crate::simulation::run::Run;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::terminal::docker::containers;
use slotlab_engine::sim::{Action, ContainerState, PlaceSet, World};

/// Whether the node's slots have to be moved away first. A master that was replaced while cut off only believes that it
/// has some.
pub(crate) fn needs_drain(world: &World, node: ContainerIx) -> bool {
    drain::has_slots(world, node) && world.availability().owners().contains(&node)
}

/// Whether the node cannot be asked to leave, and has no slots that would be left without a master.
pub(crate) fn can_only_be_forgotten(world: &World, node: ContainerIx) -> bool {
    !is_connected(world, node) && !world.availability().owners().contains(&node)
}

/// The commands after which no connected node knows this one. Returns `None` if it is the last master, or if it never
/// joined the cluster.
pub(super) fn commands(run: &Run, node: ContainerIx) -> Option<Vec<String>> {
    let world = run.world();
    let is_connected = is_connected(world, node);
    if needs_drain(world, node) || is_connected && unreachable(world).is_none() {
        return drain::commands(run, node);
    }
    // `del-node` waits for a node that cannot be reached, and most versions refuse one that is down.
    let others = || connected(world).filter(|(ix, _)| *ix != node);
    let masters = others().map(|(ix, _)| ix).filter(|ix| drain::has_slots(world, *ix));
    let master = masters.min_by_key(|ix| drain::replicas(world, *ix).count())?;
    let mut commands = Vec::new();
    for (other, cluster) in others() {
        // A server that has lost its disk is still listed under its former ID.
        for id in cluster
            .peers()
            .map(|(_, it)| it.id())
            .filter(|id| world.container_of_any_id(*id) == Some(node))
        {
            if cluster.my_master() == Some(id) {
                commands.push(replicate(world, other, master)?);
            }
            commands.push(format!("{} cluster forget {id}", cli(world, other)));
        }
    }
    commands.extend(is_connected.then(|| format!("{} cluster reset soft", cli(world, node))));
    (!commands.is_empty() || is_forgotten(run, node)).then_some(commands)
}

fn is_forgotten(run: &Run, node: ContainerIx) -> bool {
    !run.forgotten(&|ix| ix == node).is_empty()
}

/// The action that stops the server: `docker stop`, or killing the process if other servers need the container or a
/// frozen process would ignore the signal.
pub(super) fn stop(run: &Run, node: ContainerIx) -> Option<Action> {
    let world = run.world();
    let is_shared =
        run.shown_servers().iter().any(|ix| *ix != node && run.network_owner(*ix) == Some(node));
    let can_stop = !is_shared
        && containers(world.spec()).contains(&node)
        && world.state(node) != ContainerState::Paused;
    world.is_up(node).then_some(if can_stop {
        Action::Stop(node)
    } else {
        Action::KillProcess(node)
    })
}

/// Removes a node that needs no drain. It is one step, so a reload or a link never has only a part of it.
pub(crate) fn remove(cx: &mut Context<'_>, node: ContainerIx) -> bool {
    let Some(commands) = cx.run.as_ref().and_then(|run| commands(run, node)) else { return false };
    if !commands.into_iter().all(|command| cluster_commands::finish(cx, command)) {
        return false;
    }
    let Some(run) = cx.run.as_ref().filter(|run| is_forgotten(run, node)) else { return false };
    let alone = PlaceSet::of([node]);
    let rules = run.world().rules().filter(|it| it.from == alone || it.to == alone);
    let rules: Vec<_> = rules.cloned().collect();
    if let Some(action) = stop(run, node)
        && (cx.act(action).is_none() || !wait_until(cx, |world| !world.is_up(node)))
    {
        return false;
    }
    rules.into_iter().all(|rule| cx.act(Action::RemoveRule(rule)).is_some())
}
