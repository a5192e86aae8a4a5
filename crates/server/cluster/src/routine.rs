//! The fast path for a routine packet: a PING or PONG whose header matches what the receiver already knows. Nearly all
//! packets are routine.
//!
//! The general path in `receive` applies a header part by part and looks the sender up again for each, since the
//! previous part may have changed it. This path compares all parts at once, then does the remaining steps in the same
//! order.
//!
//! Invariant: for a routine packet, the skipped steps would change nothing.
//! Redis has no equivalent: `clusterProcessPacket` has a single path.

use super::peer_ix::PeerIx;
use super::relations::{Inbound, Outbound};
use super::{BusContext, Cluster};
use slotlab_common::model::Message;
use slotlab_common::model::message::{Body, Flags, MessageKind};
use slotlab_context::io::ConnId;
use std::hint::{black_box, select_unpredictable};
use std::sync::Arc;

/// A packet from a node with any of these flags is never routine.
const NON_ROUTINE_FLAGS: Flags =
    Flags::MYSELF.with(Flags::HANDSHAKE).with(Flags::PFAIL).with(Flags::FAIL);

impl Cluster {
    /// The sender of a packet, if the packet is routine. Its ID and address must be known, and `conn` must be its
    /// existing link.
    #[inline(always)]
    pub(super) fn routine_sender(&self, conn: ConnId, message: &Message) -> Option<PeerIx> {
        let sender = self.roster.directory().peer_by_card(message.cards.sender?)?;
        let relations = self.roster.relations(sender);
        let is_its_connection = match message.body {
            Body::Pong(_) => {
                relations.outbound.is_some_and(|Outbound { conn: link_conn, .. }| link_conn == conn)
            }
            Body::Ping(_) => {
                relations.inbound.is_some_and(|Inbound { conn: link_conn, is_from_peer_ip }| {
                    link_conn == conn && (is_from_peer_ip || message.header.announced_ip.is_some())
                }) && self.header_has_own_ip()
            }
            _ => false,
        };
        (is_its_connection
            && self.dropped_packet_type.is_none()
            && self.header_matches_known(sender, message))
        .then_some(sender)
    }

    /// Whether the sender's flags, role, slots and extensions match the stored ones, and its config epoch does not
    /// collide with this node's.
    #[inline(always)]
    fn header_matches_known(
        &self,
        sender: PeerIx,
        Message { header, cards, .. }: &Message,
    ) -> bool {
        let Some(owner) = cards.owner.and_then(|card| self.roster.directory().peer_by_card(card))
        else {
            return false;
        };
        let (peer, follows) = (self.peer(sender), header.master.is_some());
        // The sender's role is unpredictable, so this avoids a branch on it. `black_box` keeps the compiler from adding
        // one.
        let has_its_role = (peer.is_master() != follows)
            & (PeerIx::index_or_none(peer.master())
                == PeerIx::index_or_none(select_unpredictable(follows, Some(owner), None)))
            & (follows | (header.config_epoch != self.me().config_epoch()));
        black_box(has_its_role)
            && peer.flags().intersection(NON_ROUTINE_FLAGS.with(Flags::NOFAILOVER))
                == header.flags.intersection(Flags::NOFAILOVER)
            && Arc::ptr_eq(self.peer(owner).slots(), &header.slots)
            && self.repeats_extensions(sender, header)
    }

    #[inline(always)]
    pub(super) fn receive_routine(
        &mut self,
        conn: ConnId,
        sender: PeerIx,
        message: &Message,
        cx: &mut BusContext<'_>,
    ) {
        self.count_bytes_received(message);
        self.note_sender(sender, &message.header, cx);
        if let Body::Ping(_) = message.body {
            self.counters.count_received(MessageKind::Ping);
            self.reply(conn, MessageKind::Pong, cx);
        } else {
            self.counters.count_received(MessageKind::Pong);
            self.pong_arrived(sender, cx);
        }
        self.process_gossip(Some(sender), message.gossip(), cx);
    }
}
