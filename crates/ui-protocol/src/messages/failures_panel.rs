//! The messages of the Failures panel.

pub use slotlab_common::model::fault::FaultKind;

use serde::{Deserialize, Serialize};
use slotlab_common::model::action::{Action, Rule};
use slotlab_common::model::spec::ContainerIx;

/// A user action in the Failures panel.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum FailuresMessage {
    /// Opens or closes the list of nodes, each of which opens its menu.
    ListNodes(bool),
    /// Cuts off a node. If it is a master, time pauses so that a key can still be written on it.
    CutOff(ContainerIx),
    /// Powers off the host of this server.
    PowerOff(ContainerIx),
    /// Adds a network rule, unless it is active already.
    AddRule(Rule),
    /// Begins or cancels drawing a partition.
    TogglePartition,
    /// Applies the actions that end one or more faults.
    Restore(Vec<Action>),
}
