//! The view data of the Failures panel, which injects faults and lists the active ones.

pub use crate::messages::failures_panel::{FailuresMessage, FaultKind};

use super::button::Button;
use serde::{Deserialize, Serialize};

/// The Failures panel: the buttons that cause faults, and the active faults.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FailuresPanelView {
    /// Opens or closes the list of nodes to fail.
    pub fail_node: Button,
    /// Begins or cancels drawing a partition.
    pub cut_network: Button,
    /// Opens the What if topic, which tries failures on copies of the cluster.
    pub what_if: Button,
    /// While "Fail a node…" is open: the nodes, each of which opens its menu.
    pub nodes: Vec<FaultTarget>,
    /// Below those nodes: the hosts, each of which one press powers off.
    pub hosts: Vec<FaultTarget>,
    /// While a partition is drawn: the masters, each of which one press cuts off.
    pub quick_cuts: Vec<FaultTarget>,
    /// The active faults, each with a button that ends it.
    pub faults: Vec<FaultRow>,
    /// Ends all faults. It is disabled while there are none.
    pub restore_all: Button,
}

/// A node or a host in a list.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FaultTarget {
    /// Its visible name, and the message that choosing it sends.
    pub button: Button,
    /// The accessible name.
    pub name: String,
    /// Its role.
    pub detail: String,
}

/// An active fault, and the button that ends it.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FaultRow {
    /// Describes the fault and what it affects.
    pub text: String,
    /// Ends this fault and no other.
    pub restore: Button,
}
