//! Identifiers of log entries, processes, clients and packets, and the result of applying an action.

use serde::{Deserialize, Serialize};
use slotlab_common::model::ContainerIx;
pub use slotlab_common::model::action::{ClientId, PacketId};

/// The sequence number of a log entry, counted from 1 in each run.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct EntryId(pub u64);

/// Identifies one run of a container's process, so that events meant for it do not reach a restarted one.
///
/// Packed, because each of up to a million connections stores two.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(Rust, packed(2))]
pub(in crate::sim) struct Pid {
    pub ix: ContainerIx,
    pub incarnation: u32,
}

/// The result of a successful [`World::apply`](super::World::apply).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ActionResult {
    /// The log entry that records the action.
    pub entry: EntryId,
    /// The client that the action started, if any.
    pub client: Option<ClientId>,
}
