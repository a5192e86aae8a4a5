//! A PING or PONG whose header says what its receiver knows already: nearly all packets.
//!
//! `receive` believes a header part by part, and each part looks its sender up anew, since the one before may have
//! changed it. Here all parts are compared at one look, and what is left to do is done in the same order.
//!
//! Invariant: of a packet that is routine here, the steps that are left out would change nothing.
//! In Redis: nothing; `clusterProcessPacket` has one way.

use super::peer_ix::PeerIx;
use super::relations::{Inbound, Outbound};
use super::{BusContext, Cluster};
use crate::context::io::ConnId;
use crate::shapes::Message;
use crate::shapes::message::{Body, Flags, MessageKind};
use std::hint::{black_box, select_unpredictable};
use std::sync::Arc;

/// A packet from a node with any of these flags is never routine.
const NON_ROUTINE_FLAGS: Flags =
    Flags::MYSELF.with(Flags::HANDSHAKE).with(Flags::PFAIL).with(Flags::FAIL);

impl Cluster {
    /// Who sent a packet, if it is routine: the same card is known here, and this is the connection with it.
    #[inline(always)]
    pub(super) fn routine_sender(&self, conn: ConnId, message: &Message) -> Option<PeerIx> {
        let sender = self.roster.directory().peer_by_card(message.cards.sender?)?;
        let tie = self.roster.tie(sender);
        let is_its_connection = match message.body {
            Body::Pong(_) => tie.outbound.is_some_and(|Outbound { conn: own, .. }| own == conn),
            Body::Ping(_) => {
                tie.inbound.is_some_and(|Inbound { conn: own, comes_from_its_ip }| {
                    own == conn && (comes_from_its_ip || message.header.announced_ip.is_some())
                }) && self.surely_knows_own_ip()
            }
            _ => false,
        };
        (is_its_connection
            && self.dropped_packet_type.is_none()
            && self.header_matches_known(sender, message))
        .then_some(sender)
    }

    /// Whether its flags, its role, its claim and its hostname are the known ones, and its epoch collides with none.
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
        // Without a branch on its role, which nobody can foretell; `black_box` keeps the compiler from making one.
        let has_its_role = (peer.is_master() != follows)
            & (PeerIx::index_or_none(peer.master())
                == PeerIx::index_or_none(select_unpredictable(follows, Some(owner), None)))
            & (follows | (header.config_epoch != self.me().config_epoch()));
        black_box(has_its_role)
            && peer.flags().only(NON_ROUTINE_FLAGS.with(Flags::NOFAILOVER))
                == header.flags.only(Flags::NOFAILOVER)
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
            self.answer(conn, MessageKind::Pong, cx);
        } else {
            self.counters.count_received(MessageKind::Pong);
            self.pong_arrived(sender, cx);
        }
        self.process_gossip(Some(sender), message.gossip(), cx);
    }
}
