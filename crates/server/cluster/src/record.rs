//! The rarely read per-peer data (`PeerRecord`), which a stable cluster never touches, and `BusLink`, one end of a bus
//! connection.

use super::peer_ix::PeerIx;
use super::stamp::Stamp;
use slotlab_common::model::Card;
use slotlab_context::io::ConnId;
use std::sync::Arc;

/// One end of a connection with a peer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BusLink {
    /// This node's end.
    pub conn: ConnId,
    /// Whether the connection is established; an outbound link exists while it is being made.
    pub up: bool,
    /// When it was created.
    pub created: Stamp,
}

/// The rarely read data about one peer.
#[derive(Clone, Debug)]
pub(super) struct PeerRecord {
    pub(super) card: Arc<Card>,
    /// When it became known.
    pub(super) created: Stamp,
    /// When this node last opened a connection to the peer.
    pub(super) outbound_created: Stamp,
    /// When the peer last opened a connection to this node.
    pub(super) inbound_created: Stamp,
    /// The first of its replicas.
    pub(super) first_replica: Option<PeerIx>,
    /// The next replica of the same master, in the order in which they were added.
    pub(super) next_replica: Option<PeerIx>,
    /// How often `nodes.conf` had been written when it became known.
    pub(super) saves_when_added: u32,
}

/// The size matters: a thousand nodes have a million of these rows. Data that few peers have, such as hostnames, is
/// stored elsewhere.
const _: () = assert!(size_of::<PeerRecord>() <= 40);

impl PeerRecord {
    pub(super) fn new(card: Arc<Card>, created: Stamp) -> PeerRecord {
        PeerRecord {
            card,
            created,
            outbound_created: Stamp::NEVER,
            inbound_created: Stamp::NEVER,
            first_replica: None,
            next_replica: None,
            saves_when_added: 0,
        }
    }
}
