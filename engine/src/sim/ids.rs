//! The numbers by which the world names what comes and goes.

use crate::shapes::ContainerIx;
use serde::{Deserialize, Serialize};

/// An entry's number, from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct EntryId(pub u64);

/// A packet's number, from 1.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct PacketId(pub u64);

/// A client's or job's number, from 0.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub struct ClientId(pub u32);

/// One process of a container: what was meant for it does not reach the one that runs there next.
///
/// Packed, since each of a million connections names two.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(Rust, packed(2))]
pub(in crate::sim) struct Pid {
    pub ix: ContainerIx,
    pub incarnation: u32,
}
