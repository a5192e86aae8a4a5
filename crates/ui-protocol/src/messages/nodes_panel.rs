//! The messages of the Nodes control.

use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum NodesMessage {
    /// Starts a server and joins it to the cluster.
    Add(Role),
    /// Joins a server that already runs.
    Join(ContainerIx, Role),
    Rebalance,
    /// Ends a migration and closes its open slots.
    Stop,
    /// Migrates one key of the open slots.
    MoveNextKey,
    /// Migrates the remaining keys of the open slots, and assigns the slots.
    FinishMove,
    /// Opens the fields of "Move slots…" with a range of this master.
    OpenForm(ContainerIx),
    CloseForm,
    SubmitForm,
    SetFirst(String),
    SetLast(String),
    SetTarget(ContainerIx),
    SetKeyByKey(bool),
    /// Begins to choose another master for a replica.
    HoldReplica {
        replica: ContainerIx,
        is_dragged: bool,
    },
    /// Gives the held replica to this master. Anything else cancels.
    DropReplica(Option<ContainerIx>),
    /// Moves the selected slot boundary by this many slots, clockwise if positive.
    ShiftBoundary(i16),
    /// Sorts the table by a column, or reverses it.
    Sort(Column),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Role {
    Master,
    /// A replica of this master, or else of the one with the fewest replicas.
    Replica(Option<ContainerIx>),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Column {
    #[default]
    Name,
    Slots,
    Keys,
    Replicas,
}
