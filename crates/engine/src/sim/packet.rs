//! Packet payloads, and the slab that stores the packets in flight.
//!
//! An arrival event refers to its packet by slab slot. An event scheduled before the slot's current packet was inserted
//! is stale and is ignored: it belonged to an earlier packet that was delivered ahead of time.

use super::entry::PacketKind;
use super::ids::{EntryId, PacketId};
use crate::node::io::ConnId;
use slotlab_common::model::Message;
use slotlab_common::model::stream::ClientData;
use slotlab_common::primitives::Time;
use triomphe::Arc;

/// What a packet carries.
#[derive(Clone, PartialEq, Debug)]
pub(in crate::sim) enum Payload {
    /// Opens a connection.
    Syn,
    /// Accepts a connection. It is sent back to the opener.
    SynAck,
    /// The final step of the handshake, after which the acceptor sees the connection.
    Ack,
    /// A packet of the bus.
    Bus(Arc<Message>),
    /// Data on a client port. Boxed, so that a payload fits in two registers.
    Client(Box<ClientData>),
    /// The sender has closed the connection.
    Fin,
    /// The connection is refused or aborted.
    Reset,
}

impl From<ClientData> for Payload {
    fn from(data: ClientData) -> Payload {
        Payload::Client(Box::new(data))
    }
}

impl Payload {
    /// The packet's type as the log reports it.
    #[inline]
    pub(in crate::sim) fn kind(&self) -> PacketKind {
        match self {
            Payload::Syn => PacketKind::Syn,
            Payload::SynAck | Payload::Ack => PacketKind::SynAck,
            Payload::Bus(message) => PacketKind::Bus(message.kind()),
            Payload::Client(data) => match **data {
                ClientData::Request(_) | ClientData::Bytes(_) => PacketKind::Request,
                ClientData::Reply { .. } => PacketKind::Reply,
                ClientData::Stream(_) => PacketKind::Stream,
            },
            Payload::Fin | Payload::Reset => PacketKind::Fin,
        }
    }
    /// Whether it is part of the TCP handshake, which has a longer retransmission timeout.
    pub(in crate::sim) fn is_handshake(&self) -> bool {
        matches!(self, Payload::Syn | Payload::SynAck | Payload::Ack)
    }
    /// The message, if it is one of the bus.
    pub(in crate::sim) fn message(&self) -> Option<&Message> {
        match self {
            Payload::Bus(message) => Some(message),
            _ => None,
        }
    }
}

/// A packet that a kernel has yet to send: its ID, its payload and the log entry that caused it.
pub(in crate::sim) type Unsent = (PacketId, Payload, Option<EntryId>);

/// A packet on its way to an end.
#[derive(Clone, Debug)]
pub(in crate::sim) struct Packet {
    pub(in crate::sim) id: PacketId,
    pub(in crate::sim) to: ConnId,
    pub(in crate::sim) sent_at: Time,
    pub(in crate::sim) arrives_at: Time,
    pub(in crate::sim) payload: Payload,
    pub(in crate::sim) caused_by: Option<EntryId>,
}

/// All packets in flight.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct PacketsInFlight {
    /// Each slot's packet, with the sequence number of its first arrival event.
    slots: Vec<(u64, Option<Packet>)>,
    free: Vec<u32>,
    sent: u64,
}

impl PacketsInFlight {
    /// The id of the next packet.
    pub(in crate::sim) fn next_id(&mut self) -> PacketId {
        self.sent += 1;
        PacketId(self.sent)
    }
    /// How many packets were sent so far.
    pub(in crate::sim) fn sent(&self) -> u64 {
        self.sent
    }
    /// Stores a packet whose first arrival event has the sequence number `seq`. Returns its slot.
    #[inline(always)]
    pub(in crate::sim) fn insert(&mut self, packet: Packet, seq: u64) -> u32 {
        let slot = self.free.pop().unwrap_or_else(|| self.grow());
        let (first_seq, stored) = &mut self.slots[slot as usize];
        *first_seq = seq;
        // The slot was empty. Forgetting the old `None` avoids running drop code for every packet.
        std::mem::forget(stored.replace(packet));
        slot
    }
    #[cold]
    fn grow(&mut self) -> u32 {
        self.slots.push((0, None));
        self.slots.len() as u32 - 1
    }
    /// The packet at `slot`.
    pub(in crate::sim) fn get(&self, slot: u32) -> Option<&Packet> {
        self.slots.get(slot as usize)?.1.as_ref()
    }
    /// The packet at `slot`, unless the event with the sequence number `seq` was meant for an earlier one.
    #[inline]
    pub(in crate::sim) fn get_for_event(&self, slot: u32, seq: u64) -> Option<&Packet> {
        let (first_seq, packet) = self.slots.get(slot as usize)?;
        packet.as_ref().filter(|_| *first_seq <= seq)
    }
    /// Takes the packet at `slot`.
    #[inline(always)]
    pub(in crate::sim) fn take(&mut self, slot: u32) -> Option<Packet> {
        let packet = self.slots.get_mut(slot as usize)?.1.take()?;
        self.free.push(slot);
        Some(packet)
    }
    /// All packets in flight, in no particular order.
    pub(in crate::sim) fn iter(&self) -> impl Iterator<Item = &Packet> {
        self.slots.iter().filter_map(|(_, packet)| packet.as_ref())
    }
    /// All packets in flight with their slots, mutably.
    pub(in crate::sim) fn iter_mut(&mut self) -> impl Iterator<Item = (u32, &mut Packet)> {
        (0..).zip(&mut self.slots).filter_map(|(slot, (_, packet))| Some((slot, packet.as_mut()?)))
    }
}
