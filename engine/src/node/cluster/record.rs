//! What a node knows of another beside its bits and its pulse: one row for each, read when that node itself speaks.

use super::peer_ix::PeerIx;
use super::stamp::Stamp;
use crate::node::io::ConnId;
use crate::shapes::Card;
use crate::words::SlotSet;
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

/// What a node knows of another beside its bits and its pulse.
#[derive(Clone, Debug)]
pub(super) struct PeerRecord {
    pub(super) card: Arc<Card>,
    /// The slots it owns in this node's view.
    pub(super) slots: Arc<SlotSet>,
    /// When it became known.
    pub(super) created: Stamp,
    /// The connection this node opened to it.
    pub(super) link: Option<BusLink>,
    /// The connection it opened to this node.
    pub(super) inbound: Option<BusLink>,
    /// Whether that is known to come from the address that it has here: then nobody needs to look.
    pub(super) comes_from_its_ip: bool,
    /// Its master, if it is a replica of a known one.
    pub(super) master: Option<PeerIx>,
    /// The first of its replicas.
    pub(super) first_replica: Option<PeerIx>,
    /// Who became a replica of the same master next.
    pub(super) next_replica: Option<PeerIx>,
    /// How often `nodes.conf` had been written when it became known.
    pub(super) added: u32,
}

/// Bytes a peer, and there are a million: what few have (hostnames) is elsewhere.
const _: () = assert!(size_of::<PeerRecord>() <= 64);

impl PeerRecord {
    pub(super) fn new(card: Arc<Card>, created: Stamp, nothing: Arc<SlotSet>) -> PeerRecord {
        PeerRecord {
            card,
            slots: nothing,
            created,
            link: None,
            inbound: None,
            comes_from_its_ip: false,
            master: None,
            first_replica: None,
            next_replica: None,
            added: 0,
        }
    }
}
