//! The input of the host diagrams: hosts, the nodes on them and the links between nodes, before layout and drawing.

use super::canvas::{MAX_DETAILED_NODES, NodeMark};
use slotlab_common::primitives::order::Arrange;

#[derive(Clone, Debug, Default)]
pub(crate) struct GridHost {
    pub(crate) name: String,
    pub(crate) address: String,
    /// The host's zone, or empty if it has none.
    pub(crate) zone: String,
    pub(crate) is_down: bool,
    pub(crate) is_highlighted: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Link {
    Draft,
    Planned,
    Replicating,
    Broken,
    Meet,
}

#[derive(Clone, Debug)]
pub(crate) struct GridNode {
    pub(crate) mark: NodeMark,
    pub(crate) host: usize,
    /// The node's row: its shard, or another group whose nodes are drawn at the same height.
    pub(crate) row: usize,
    /// Extra text for the label besides role and state, such as the node's slots.
    pub(crate) detail: String,
    /// The index of the node that this one is linked to, and the kind of link.
    pub(crate) link: Option<(usize, Link)>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Grid {
    pub(crate) hosts: Vec<GridHost>,
    pub(crate) nodes: Vec<GridNode>,
    /// Whether nodes can be dragged to another host.
    pub(crate) is_editable: bool,
    /// Whether row 0 has the masters and row 1 the replicas, so that no node's place depends on its pair.
    pub(crate) has_role_rows: bool,
}

impl Grid {
    pub(crate) fn is_aggregated(&self) -> bool {
        MAX_DETAILED_NODES < self.nodes.len()
    }

    /// The host indices in drawing order, with the hosts of a zone next to each other.
    pub(super) fn order(&self) -> Vec<usize> {
        let mut order: Vec<usize> = (0..self.hosts.len()).collect();
        order.arrange_by(|host| &self.hosts[*host].zone);
        order
    }
}
