//! What every packet of a peer may change of it.
//!
//! It is apart from the `tie`, which a steady cluster therefore only reads: snapshots go on sharing the ties, and
//! copy these rows at one stroke.

use super::stamp::Stamp;
use crate::shapes::Epoch;

/// The latest that was heard from a peer itself.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Pulse {
    /// The epoch of its claim of slots; a replica tells that of its master.
    pub(super) config_epoch: Epoch,
    /// The replication offset it last told, in bytes.
    pub(super) offset: u64,
    /// When the ping was sent that it has not yet answered.
    pub(super) ping_sent: Stamp,
    /// The same as gossip tells it, in Unix seconds: kept, so that no entry needs a branch or a division.
    pub(super) ping_sent_s: u32,
    /// When anything last came from it.
    pub(super) data_received: Stamp,
}

/// Bytes a peer, and there are a million.
const _: () = assert!(size_of::<Pulse>() == 32);
