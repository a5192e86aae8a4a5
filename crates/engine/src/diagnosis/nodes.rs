//! Helper queries for the diagnosis about a single node and its view of the cluster.

use crate::node::Node;
use crate::sim::availability::{NoReplyReason, SlotSpan, SlotStatus};
use crate::sim::{ContainerState, World};
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::variables::listed::ListedServer;
use slotlab_common::primitives::NodeId;

/// PFAIL or FAIL.
pub(super) const FAILING: Flags = Flags::PFAIL.with(Flags::FAIL);

/// The node, unless it is stopped or paused, or has lost its network.
pub fn running_node(world: &World, ix: ContainerIx) -> Option<&Node> {
    let runs = world.state(ix) != ContainerState::Paused && !world.has_lost_network(ix);
    world.node(ix).filter(|_| runs)
}

/// The container of a replica's master.
pub fn master_of(world: &World, node: &Node) -> Option<ContainerIx> {
    node.cluster().my_master().and_then(|id| world.container_of_any_id(id))
}

/// The replicas of a master that have a process.
pub fn replicas_of(world: &World, master: ContainerIx) -> Vec<ContainerIx> {
    let replicas = world.nodes().filter(|(_, node)| master_of(world, node) == Some(master));
    replicas.map(|(ix, _)| ix).collect()
}

/// The other nodes that have one of these flags in a node's view.
pub fn flagged_peers(world: &World, node: &Node, flags: Flags) -> Vec<ContainerIx> {
    let peers = node.cluster().peers().filter(|(_, peer)| peer.flags().has(flags));
    peers.filter_map(|(_, peer)| container_with_id(world, peer.id())).collect()
}

/// Whether these slots take writes. An unpublished port is no outage: such a cluster has its clients in its own network.
pub fn is_served(world: &World, span: &SlotSpan) -> bool {
    let serves_inside = |ix| !world.has_lost_network(ix) && world.local_slot_status(ix).is_up();
    span.status.is_up()
        || span.status == SlotStatus::Silent(NoReplyReason::Unroutable)
            && span.owner.is_some_and(serves_inside)
}

/// The container that has this node ID now.
pub(super) fn container_with_id(world: &World, id: NodeId) -> Option<ContainerIx> {
    world.container_of_any_id(id).filter(|ix| world.node_id(*ix) == Some(id))
}

/// Whether it is a replica whose link was never up, so that its data's age counts from 1970.
pub fn has_never_synced(world: &World, ix: ContainerIx) -> bool {
    let now = world.now();
    world.node(ix).is_some_and(|node| node.replication().data_age_ms(now) == now.unix_s() * 1000)
}

/// The state that a pasted listing recorded for a server.
pub(super) fn listed(world: &World, ix: ContainerIx) -> Option<ListedServer> {
    world.spec().container(ix).map(ListedServer::of)
}

/// The nodes that satisfy a condition. It is not generic, which keeps the wasm program small.
pub(super) fn select(
    nodes: &[ContainerIx],
    keep: &dyn Fn(ContainerIx) -> bool,
) -> Vec<ContainerIx> {
    nodes.iter().copied().filter(|ix| keep(*ix)).collect()
}
