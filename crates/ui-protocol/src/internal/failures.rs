//! The Failures panel.

pub use super::failures_message::{FailuresMessage, FaultKind};

use super::button::Button;
use serde::{Deserialize, Serialize};

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FailuresPanelView {
    pub fail_node: Button,
    pub cut_network: Button,
    pub try_all: Button,
    pub picker: Option<FaultPicker>,
    /// While a partition is drawn: the masters, each of which one press cuts off.
    pub quick_cuts: Vec<FaultTarget>,
    pub write: Option<WriteOffer>,
    /// The reply to that write in a lesson, which may have no console.
    pub write_reply: String,
    pub faults: Vec<FaultRow>,
    /// Present if there are several faults.
    pub restore_all: Option<Button>,
}

/// The choice of a fault and of its node.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FaultPicker {
    pub kinds: Vec<Button>,
    /// The rare faults, while one of them is chosen.
    pub rare_kinds: Vec<Button>,
    pub description: String,
    pub targets: Vec<FaultTarget>,
}

/// A node or a host that a press fails.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FaultTarget {
    pub button: Button,
    /// The accessible name, which includes the fault.
    pub name: String,
    /// A node's role, or a host's nodes.
    pub detail: String,
}

/// The offer to write on a master that is cut off.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct WriteOffer {
    pub text: String,
    pub write: Button,
    /// Present while time is paused.
    pub resume: Option<Button>,
}

/// An active fault, and the button that ends it.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FaultRow {
    pub text: String,
    pub restore: Button,
}
