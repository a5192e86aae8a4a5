//! The part of a node's state on which a verdict depends, for comparing two points in time or two clusters.

use serde::{Deserialize, Serialize};
use slotlab_common::model::message::Flags;
use slotlab_common::model::spec::ContainerIx;
pub(super) use slotlab_engine::diagnosis::{flagged_peers, master_of, running_node};
use slotlab_engine::sim::World;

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

/// A running node that this one suspects, or has no address for.
pub(super) fn unreachable_peer(world: &World, ix: ContainerIx) -> Option<ContainerIx> {
    let flags = Flags::PFAIL.with(Flags::FAIL).with(Flags::NOADDR);
    let peers = flagged_peers(world, world.node(ix)?, flags);
    peers.into_iter().find(|peer| running_node(world, *peer).is_some())
}
