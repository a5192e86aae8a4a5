//! The per-peer data that every received packet is checked against: the peer's connections, master and slots.
//!
//! It is separate from the rarely read data in `record`, so that these rows fit into the CPU cache for a hundred nodes.

use super::peer_ix::PeerIx;
use slotlab_common::primitives::SlotSet;
use slotlab_context::io::ConnId;
use std::sync::Arc;

/// The connection this node opened to a peer.
#[derive(Clone, Copy, Debug)]
#[repr(Rust, packed(2))]
pub(super) struct Outbound {
    pub(super) conn: ConnId,
    /// Whether it is established.
    pub(super) up: bool,
}

/// The connection a peer opened to this node.
#[derive(Clone, Copy, Debug)]
#[repr(Rust, packed(2))]
pub(super) struct Inbound {
    pub(super) conn: ConnId,
    /// Whether the connection is known to come from the peer's stored IP address, so that packets need no address
    /// check.
    pub(super) is_from_peer_ip: bool,
}

/// A peer's connections, master and slots.
#[derive(Clone, Debug)]
pub(super) struct PeerRelations {
    /// The slots it owns in this node's view.
    pub(super) slots: Arc<SlotSet>,
    pub(super) outbound: Option<Outbound>,
    pub(super) inbound: Option<Inbound>,
    /// Its master, if it is a replica of a known one.
    pub(super) master: Option<PeerIx>,
}

/// The size matters: a cluster of a thousand nodes has a million of these rows.
const _: () = assert!(size_of::<PeerRelations>() <= 24);

impl PeerRelations {
    /// The row of a new peer, without connections, master or slots. `nothing` is the shared empty slot set.
    pub(super) fn empty(nothing: Arc<SlotSet>) -> PeerRelations {
        PeerRelations { slots: nothing, outbound: None, inbound: None, master: None }
    }
}
