//! Starts a server and joins it to the cluster.

use super::cluster;
use crate::controls::cluster_commands::{self, is_running, wait_until};
use crate::simulation::context::Context;
use slotlab_common::model::spec::ContainerIx;
use slotlab_engine::node::Node;
use slotlab_engine::sim::availability::SlotStatus;
use slotlab_engine::sim::{Action, ClientId, Place};
use slotlab_ui_protocol::view::nodes_panel::Role;

/// Adds a server and joins it to the cluster. Both actions are recorded in one step, so that a reload, a link or Redo
/// never has the server without its `add-node`.
pub(crate) fn add(cx: &mut Context<'_>, role: Role) -> Option<ClientId> {
    let template = cluster::contact_node(cx.run.as_ref()?.world(), role)?;
    cx.act(Action::AddServer { template })?;
    let node = *cx.run.as_ref()?.shown_servers().last()?;
    if !wait_until(cx, |world| !matches!(world.local_slot_status(node), SlotStatus::Silent(_))) {
        return None;
    }
    join(cx, node, role)
}

pub(crate) fn join(cx: &mut Context<'_>, node: ContainerIx, role: Role) -> Option<ClientId> {
    let world = cx.run.as_ref()?.world();
    let contact = world.node_id(cluster::contact_node(world, role)?)?;
    let is_direct = cluster::unreachable(world).is_some();
    let mut program = None;
    for command in cluster::join_commands(world, world.entry_address(Place::Host, node), role)? {
        let client = *program.insert(cluster_commands::start(cx, command)?);
        // Unlike `add-node`, a single command does not hold up the next one until the nodes have met.
        if is_direct {
            let has_met = |it: &Node| it.cluster().find(&contact).is_some();
            if !wait_until(cx, |it| !is_running(it, client) && it.node(node).is_some_and(has_met)) {
                return None;
            }
        }
    }
    program
}
