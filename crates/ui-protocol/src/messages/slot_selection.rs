//! The messages for selecting slots on the ring and moving them to another master.

use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

/// An action on the slot selection.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum SlotsMessage {
    /// Selects the slots around the slot `at`, or only the slot of `key`.
    Select {
        at: u16,
        key: Option<String>,
        /// Whether the user is dragging them with a pointer.
        is_dragged: bool,
    },
    /// Selects the whole range that contains them (true), or only a part of it (false).
    SelectWholeRange(bool),
    /// The selection is being dragged over this server, or over none.
    DragOver(Option<ContainerIx>),
    /// Moves the slots to the master under the pointer. If there is none, they stay.
    Drop,
    /// Cancels the selection.
    Cancel,
}
