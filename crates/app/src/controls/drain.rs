//! "Drain and remove": `rebalance` with weight 0 for a node, other masters for its replicas, then `del-node`.

use super::cluster_commands::{self, cluster_manager, replicate};
use crate::simulation::context::Context;
use crate::simulation::run::Run;
use crate::simulation::run::host_access::address;
use crate::simulation::run::operations::sample::open_transfers;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::sim::{ClientId, World};

/// The commands that remove a node, in order. None if it does not run, is in no cluster or is its only master.
pub(crate) fn commands(run: &Run, node: ContainerIx) -> Option<Vec<String>> {
    let world = run.world();
    let cluster = world.node(node)?.cluster();
    let others = world.nodes().map(|(ix, _)| ix).filter(|ix| *ix != node && has_slots(world, *ix));
    let mut masters: Vec<_> = others.map(|ix| (replicas(world, ix).count(), ix)).collect();
    let (_, entry) = *masters.first().filter(|_| 1 < cluster.known_count())?;
    let (manager, entry, id) =
        (cluster_manager(world, entry), address(world, entry), cluster.myself());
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
    }
    let last = commands.pop()?;
    for command in commands {
        if !cluster_commands::finish(cx, command) {
            return None;
        }
    }
    cluster_commands::start(cx, last)
}

/// Whether a node has been drained. This is used instead of the rebalance's exit code: a master without slots becomes a
/// replica, so if other masters then exchange slots, `redis-cli` fails when it notifies that node.
pub(crate) fn is_drained(world: &World, node: ContainerIx) -> bool {
    world.is_up(node) && !has_slots(world, node) && open_transfers(world).is_empty()
}

pub(crate) fn has_slots(world: &World, node: ContainerIx) -> bool {
    world.node(node).is_some_and(|node| !node.cluster().me().slots().is_empty())
}

/// The running replicas of a master.
pub(crate) fn replicas(world: &World, master: ContainerIx) -> impl Iterator<Item = ContainerIx> {
    let id = world.node_id(master);
    let followers =
        world.nodes().filter(move |(_, node)| id.is_some() && node.cluster().my_master() == id);
    followers.map(|(ix, _)| ix)
}
