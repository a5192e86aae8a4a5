//! The cluster as `redis-cli --cluster` has loaded it: its reachable nodes, with the entry node first.
//!
//! Slot ownership comes from each node's own line in `CLUSTER NODES`. In Redis: `cluster_manager`,
//! `clusterManagerNodeByName`, `clusterManagerNodeWithLeastReplicas`.

use super::node::ManagedNode;
use crate::cli::io::LinkId;
use slotlab_common::primitives::{Slot, SlotSet};

/// The reachable nodes of a cluster.
#[derive(Clone, PartialEq, Debug)]
pub struct ManagedCluster {
    /// The entry node, then the others in the order in which it named them.
    pub nodes: Vec<ManagedNode>,
    /// The number of listed masters that are unreachable, failed or without an address.
    pub unreachable_masters: usize,
    /// The next unused connection ID.
    pub free_link: LinkId,
}

impl ManagedCluster {
    /// The index of the node with this ID, ignoring case.
    pub fn find(&self, id: &str) -> Option<usize> {
        let id = id.to_ascii_lowercase();
        self.nodes.iter().position(|node| node.id.to_string() == id)
    }
    /// The indices of the masters.
    pub fn masters(&self) -> impl Iterator<Item = usize> + '_ {
        (0..self.nodes.len()).filter(|&node| !self.nodes[node].is_slave)
    }
    /// The first of the masters with the fewest replicas.
    pub fn with_fewest_replicas(&self) -> Option<usize> {
        self.masters().min_by_key(|&node| self.nodes[node].replica_count)
    }
    /// The slots that some node owns.
    pub fn covered(&self) -> SlotSet {
        SlotSet::of_ranges(self.nodes.iter().flat_map(|node| node.slots.ranges()).collect())
    }
    /// The slots that no node owns, ascending.
    pub fn uncovered(&self) -> Vec<Slot> {
        let all: SlotSet = Slot::all().collect();
        all.without(&self.covered()).iter().collect()
    }
    /// The addresses of some nodes, as `a:1,b:2`.
    pub fn addresses(&self, nodes: &[usize]) -> String {
        nodes.iter().map(|&node| self.nodes[node].address()).collect::<Vec<_>>().join(",")
    }
}

/// The move of one slot between two nodes, given by their indices in the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Move {
    /// The slot to move.
    pub slot: Slot,
    /// The node that gives the slot away.
    pub source: usize,
    /// The node that receives the slot.
    pub target: usize,
}
