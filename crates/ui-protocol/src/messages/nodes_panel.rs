//! The messages of the Nodes control.

use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

/// A user action that adds nodes, moves slots or replicas, or changes the Nodes panel.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum NodesMessage {
    /// Starts a server and joins it to the cluster.
    Add(Role),
    /// Joins a server that already runs.
    Join(ContainerIx, Role),
    /// Moves slots until the masters have even shares.
    Rebalance,
    /// Ends a migration and closes its open slots.
    Stop,
    /// Migrates one key of the open slots.
    MoveNextKey,
    /// Migrates the remaining keys of the open slots, and assigns the slots.
    FinishMove,
    /// Opens the fields of "Move slots…" with a range of this master.
    OpenForm(ContainerIx),
    /// Closes the form "Move slots…" without moving anything.
    CloseForm,
    /// Starts the migration that the form "Move slots…" describes.
    SubmitForm,
    /// The text in the form's field for the first slot has changed.
    SetFirst(String),
    /// The text in the form's field for the last slot has changed.
    SetLast(String),
    /// Chooses the master that receives the form's slots.
    SetTarget(ContainerIx),
    /// Chooses whether slots migrate one key at a time.
    SetKeyByKey(bool),
    /// Begins to choose another master for a replica.
    HoldReplica {
        /// The replica that is to get another master.
        replica: ContainerIx,
        /// Whether it is dragged with the pointer, rather than chosen with a button.
        is_dragged: bool,
    },
    /// Gives the held replica to this master. Anything else cancels.
    DropReplica(Option<ContainerIx>),
    /// Moves the selected slot boundary by this many slots, clockwise if positive.
    ShiftBoundary(i16),
    /// Sorts the table by a column, or reverses it.
    Sort(Column),
}

/// The role in which a server joins the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Role {
    /// A master, which has no slots at first.
    Master,
    /// A replica of this master, or else of the one with the fewest replicas.
    Replica(Option<ContainerIx>),
}

/// A column by which the table of masters can be sorted.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Column {
    /// The master's name.
    #[default]
    Name,
    /// The number of slots that the master owns.
    Slots,
    /// The number of keys that the master stores.
    Keys,
    /// The number of the master's replicas.
    Replicas,
}
