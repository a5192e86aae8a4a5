//! The numbers by which the world names what comes and goes.

use crate::shapes::ContainerIx;
pub use crate::shapes::action::{ClientId, PacketId};
use serde::{Deserialize, Serialize};

/// An entry's number, from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct EntryId(pub u64);

/// One process of a container: what was meant for it does not reach the one that runs there next.
///
/// Packed, since each of a million connections names two.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(Rust, packed(2))]
pub(in crate::sim) struct Pid {
    pub ix: ContainerIx,
    pub incarnation: u32,
}

/// What came of an action at once: the numbers that it was given.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Done {
    /// Its entry in the log.
    pub entry: EntryId,
    /// The client or job that it started, if it started one.
    pub client: Option<ClientId>,
}
