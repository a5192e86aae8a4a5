//! "Drain and remove": `rebalance` with weight 0 for a node, other masters for its replicas, then `del-node`.

use super::cluster_commands::{self, is_running, manager, replicate, wait_until};
use crate::app::context::Context;
use crate::app::run::Run;
use crate::app::run::host_access::address;
use crate::app::run::operations::sample::running_manager;
use crate::shapes::spec::ContainerIx;
use crate::sim::{Action, ClientId, World};

/// Ends the rebalance's command line, so that the recording tells it from one that only drains. Stored runs contain it.
const THEN_REMOVE: &str = " # then del-node";

/// The commands that remove a node, in order. None if it does not run, is in no cluster or is its only master.
pub(crate) fn commands(run: &Run, node: ContainerIx) -> Option<Vec<String>> {
    let world = run.world();
    let cluster = world.node(node)?.cluster();
    let others = world.nodes().map(|(ix, _)| ix).filter(|ix| *ix != node && has_slots(world, *ix));
    let mut masters: Vec<_> = others.map(|ix| (replicas(world, ix).count(), ix)).collect();
    let (_, entry) = *masters.first().filter(|_| 1 < cluster.known())?;
    let (manager, entry, id) = (manager(world, entry), address(world, entry), cluster.myself());
    let mut commands = Vec::new();
    if has_slots(world, node) {
        commands.push(format!("{manager} rebalance {entry} --cluster-weight {id}=0"));
    } else {
        // `del-node` picks the master with the fewest replicas, which may be the one that it removes.
        for replica in replicas(world, node) {
            let (count, master) = masters.iter_mut().min()?;
            *count += 1;
            commands.push(replicate(world, replica, *master)?);
        }
    }
    commands.push(format!("{manager} del-node {entry} {id}"));
    Some(commands)
}

/// Starts the rebalance of a node that has slots, or else removes it. Returns the program that then runs.
pub(crate) fn advance(cx: &mut Context<'_>, node: ContainerIx) -> Option<ClientId> {
    let run = cx.run.as_ref()?;
    let mut commands = commands(run, node)?;
    if has_slots(run.world(), node) {
        commands.truncate(1);
        commands[0].push_str(THEN_REMOVE);
    }
    let last = commands.pop()?;
    for command in commands {
        let client = cluster_commands::start(cx, command)?;
        wait_until(cx, |world| !is_running(world, client))?;
    }
    cluster_commands::start(cx, last)
}

/// The node whose removal the recording still lacks, with its rebalance while that runs.
pub(crate) fn unfinished(run: &Run) -> Option<(ContainerIx, Option<ClientId>)> {
    let (world, actions) = (run.world(), run.timeline().actions_played());
    if actions.len() < run.timeline().actions().len() {
        return None;
    }
    let program = run.busy().filter(|it| running_manager(world) == Some(*it));
    // Once the rebalance has ended, nothing may have followed its line and its program.
    let mut recent = actions.iter().rev().take(if program.is_some() { usize::MAX } else { 2 });
    let line = recent.find_map(|(_, action)| match action {
        Action::Shell { line, .. } if line.contains("--cluster") => Some(line),
        _ => None,
    })?;
    let line = line.strip_suffix(THEN_REMOVE)?;
    let (node, _) =
        world.nodes().find(|(_, it)| line.ends_with(&format!("{}=0", it.cluster().myself())))?;
    Some((node, program))
}

pub(crate) fn has_slots(world: &World, node: ContainerIx) -> bool {
    world.node(node).is_some_and(|node| !node.cluster().me().slots().is_empty())
}

/// The running replicas of a master.
pub(crate) fn replicas(world: &World, master: ContainerIx) -> impl Iterator<Item = ContainerIx> {
    let id = world.node_id(master);
    let own =
        world.nodes().filter(move |(_, node)| id.is_some() && node.cluster().my_master() == id);
    own.map(|(ix, _)| ix)
}
