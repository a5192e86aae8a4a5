//! The view data of the Failures panel, which injects faults and lists the active ones.

pub use crate::messages::failures_panel::{FailuresMessage, FaultKind};

use super::button::Button;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FailuresPanelView {
    pub fail_node: Button,
    pub cut_network: Button,
    pub what_if: Button,
    /// While "Fail a node…" is open: the nodes, each of which opens its menu.
    pub nodes: Vec<FaultTarget>,
    /// Below those nodes: the hosts, each of which one press powers off.
    pub hosts: Vec<FaultTarget>,
    /// While a partition is drawn: the masters, each of which one press cuts off.
    pub quick_cuts: Vec<FaultTarget>,
    pub faults: Vec<FaultRow>,
    pub restore_all: Button,
}

/// A node or a host in a list.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FaultTarget {
    pub button: Button,
    /// The accessible name.
    pub name: String,
    /// Its role.
    pub detail: String,
}

/// An active fault, and the button that ends it.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FaultRow {
    pub text: String,
    pub restore: Button,
}
