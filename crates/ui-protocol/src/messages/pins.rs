//! The messages of the strip of pinned keys.

use serde::{Deserialize, Serialize};
use slotlab_common::model::spec::ContainerIx;

/// A user action on the pinned keys, whose values stay in view.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum PinsMessage {
    /// Selects a pinned key, and the replica to read from, if any.
    Select(Vec<u8>, Option<ContainerIx>),
    /// Selects a pinned key from the menu of another, and gives it the focus.
    Switch(Vec<u8>),
    /// The text of the field "Value" has changed.
    TypeValue(String),
    /// Writes that value to the selected key.
    Write,
    /// Reads the selected key, from this replica or else from its master.
    Read(Option<ContainerIx>),
    /// Offers the masters to which a key's slot can move.
    Move(Vec<u8>),
    /// Sends `DEL` for this key.
    Delete(Vec<u8>),
    /// Removes this key from the pinned keys. It stays in the cluster.
    Unpin(Vec<u8>),
}
