//! The per-peer fields that any packet from the peer may update.
//!
//! They are separate from the rarely changing fields in `relations`, which a stable cluster therefore only reads.
//! Snapshots keep sharing those, and copy this table in one piece.

use super::stamp::Stamp;
use slotlab_common::model::Epoch;

/// A peer's latest config epoch, replication offset and packet times.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct PeerActivity {
    /// The peer's config epoch. A replica sends its master's.
    pub(super) config_epoch: Epoch,
    /// The replication offset in its last packet, in bytes.
    pub(super) offset: u64,
    /// When the unanswered ping was sent; unset if there is none.
    pub(super) ping_sent: Stamp,
    /// `ping_sent` in Unix seconds, as gossip carries it. Cached so that building an entry needs no branch or division.
    pub(super) ping_sent_s: u32,
    /// When the last packet from the peer arrived.
    pub(super) data_received: Stamp,
}

/// The size matters: a cluster of a thousand nodes has a million of these rows.
const _: () = assert!(size_of::<PeerActivity>() == 32);
