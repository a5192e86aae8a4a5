//! Pins: fixed outcomes for a node's random choices, such as its ID and which replica wins an election.
//!
//! The random numbers are still drawn, so that no other random choice changes.

use slotlab_common::primitives::NodeId;
use std::collections::VecDeque;

/// The outcomes that are fixed for one process.
#[derive(Clone, Debug, Default)]
pub struct NodePins {
    /// Its id if it finds no `nodes.conf`.
    pub id: Option<NodeId>,
    /// Its id after each `CLUSTER RESET HARD`.
    pub reset_ids: VecDeque<Option<NodeId>>,
    /// Nodes in the order in which they become masters.
    pub masters: Vec<NodeId>,
}

/// The sources of a starting node's ID, other than a random draw.
#[derive(Debug)]
pub struct Identity {
    /// The ID that the cluster spec assigns to the node.
    pub preset: Option<NodeId>,
    /// Fixed random outcomes. A pinned ID replaces the preset or random one.
    pub pins: Option<Box<NodePins>>,
}
