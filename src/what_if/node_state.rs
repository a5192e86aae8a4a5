//! What a verdict depends on in one node, so that two moments or two clusters can be compared.

use crate::node::Node;
use crate::shapes::message::Flags;
use crate::shapes::spec::ContainerIx;
use crate::sim::{ContainerState, World};
use serde::{Deserialize, Serialize};

/// A running node's role, as it sees it.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub(crate) struct NodeState {
    pub(super) master: Option<ContainerIx>,
    pub(super) slots: u16,
    /// How many slots it is migrating or importing.
    pub(super) open_slots: u16,
    /// Whether it is a replica with `master_link_status:up`.
    pub(super) is_synced: bool,
}

impl NodeState {
    /// None if the node is stopped or paused, or has lost its network.
    pub(super) fn of(world: &World, ix: ContainerIx) -> Option<NodeState> {
        let node = running_node(world, ix)?;
        let view = node.cluster();
        Some(NodeState {
            master: master_of(world, node),
            slots: view.me().slots().len(),
            open_slots: view.all_migrating().chain(view.all_importing()).count() as u16,
            is_synced: node.replication().link_is_up(),
        })
    }
}

/// The node, unless it is stopped or paused, or has lost its network.
pub(super) fn running_node(world: &World, ix: ContainerIx) -> Option<&Node> {
    world
        .node(ix)
        .filter(|_| world.state(ix) != ContainerState::Paused && !world.has_lost_network(ix))
}

pub(super) fn master_of(world: &World, node: &Node) -> Option<ContainerIx> {
    node.cluster().my_master().and_then(|id| world.had_id(id))
}

/// The other nodes that have one of these flags in a node's view.
pub(super) fn flagged_peers(world: &World, node: &Node, flags: Flags) -> Vec<ContainerIx> {
    let peers = node.cluster().peers().filter(|(_, peer)| peer.flags().has(flags));
    peers
        .filter_map(|(_, peer)| {
            world.had_id(peer.id()).filter(|ix| world.node_id(*ix) == Some(peer.id()))
        })
        .collect()
}

/// A running node that this one suspects, or has no address for.
pub(super) fn unreachable_peer(world: &World, ix: ContainerIx) -> Option<ContainerIx> {
    let flags = Flags::PFAIL.with(Flags::FAIL).with(Flags::NOADDR);
    let peers = flagged_peers(world, world.node(ix)?, flags);
    peers.into_iter().find(|peer| running_node(world, *peer).is_some())
}
