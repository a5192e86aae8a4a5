//! Operation messages.

use super::keys::NodeKeysMessage;
use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

/// Changes of the cluster that the session translates into actions.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum OperationMessage {
    /// Add a new server to the running lab.
    AddServer,
    /// A server loses its files and starts again with nothing.
    LoseDisk(ContainerIx),
    /// Start or stop the application that keeps writing.
    Application(bool),
    /// Migrate these slots to another master, step by step.
    MoveSlots { first: u16, last: u16, to: ContainerIx },
    /// An action on the keys of a node.
    Keys(NodeKeysMessage),
    /// Moves the client behind the partition, or back.
    ClientBehind(bool),
    /// Moves a node's slots to the other masters, then removes it from the cluster.
    Drain(ContainerIx),
    /// Cut a container off from the network, or reconnect it.
    Isolate(ContainerIx),
}
