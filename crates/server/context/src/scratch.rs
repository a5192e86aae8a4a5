//! The private part of an outbox: memory that is reused to build packets, and the round's events.
//!
//! All nodes of a world share it, so it is in the fastest cache whoever speaks. Invariant: the memory for packets
//! means nothing between two of them; a snapshot begins with none.

use crate::shapes::Message;
use crate::shapes::message::{Body, Header, HeaderCards, MessageKind};
use slotlab_common::internal::event::LogEvent;
use std::fmt;
use triomphe::{Arc, UniqueArc};

/// A node pings so many at once only when something has happened.
const MAX_SPARE: usize = 256;

/// What is kept from packet to packet.
#[doc(hidden)]
#[derive(Default)]
pub struct Scratch {
    /// The number of the packet that is built.
    packet: u32,
    /// For each peer index, the sequence number of the last packet whose gossip included that peer.
    included_in: Vec<u32>,
    /// A buffer for randomly drawn peers, as long as `named`.
    drawn: Vec<u16>,
    /// The address of the peer table from which the last packet was built. It only decides whether to prefetch.
    last_table_addr: usize,
    /// Pools of PING and PONG packets that were delivered and can be reused.
    spare: [Vec<UniqueArc<Message>>; 2],
    /// The events of this round, each with the number of facts before it. `None` outside a world.
    pub(crate) events: Option<Vec<(usize, LogEvent)>>,
}

/// The set of peers already included in the gossip section being built.
pub struct IncludedPeers<'a> {
    packet: u32,
    /// By place: the packet that named it last.
    named: &'a mut [u32],
}

#[doc(hidden)]
pub use self::IncludedPeers as Sample;

impl IncludedPeers<'_> {
    /// Reborrows the set, limited to the first `places` peer indices.
    #[inline]
    pub fn of(&mut self, places: usize) -> IncludedPeers<'_> {
        IncludedPeers { packet: self.packet, named: &mut self.named[..places] }
    }
    /// Who is at this place is named; false if that is not the first time.
    #[inline]
    pub fn insert(&mut self, place: usize) -> bool {
        std::mem::replace(&mut self.named[place], self.packet) != self.packet
    }
    #[doc(hidden)]
    pub fn names_first(&mut self, place: usize) -> bool {
        self.insert(place)
    }
}

impl Clone for Scratch {
    fn clone(&self) -> Scratch {
        Scratch { events: self.events.clone(), ..Scratch::default() }
    }
}

impl fmt::Debug for Scratch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Scratch")
    }
}

impl Scratch {
    /// For a new packet of a node whose roster has so many places: whom it has named, and room for its draws.
    #[inline]
    pub fn sample(&mut self, places: usize) -> (IncludedPeers<'_>, &mut [u16]) {
        self.packet = self.packet.wrapping_add(1);
        if self.included_in.len() < places || self.packet == 0 {
            (self.included_in, self.drawn, self.packet) = (vec![0; places], vec![0; places], 1);
        }
        (IncludedPeers { packet: self.packet, named: &mut self.included_in }, &mut self.drawn)
    }
    /// Whether the last packet was built from another table than this: a tick builds many from one.
    #[inline]
    pub fn switch_source_table<T>(&mut self, table: &[T]) -> bool {
        std::mem::replace(&mut self.last_table_addr, table.as_ptr().addr()) != table.as_ptr().addr()
    }
    #[doc(hidden)]
    pub fn is_new_teller<T>(&mut self, table: &[T]) -> bool {
        self.switch_source_table(table)
    }
    /// A MEET, a PONG or else a PING with this header, in the memory of one that was read: its gossip is still that one's.
    #[inline(always)]
    pub fn packet(
        &mut self,
        kind: MessageKind,
        (header, cards): (std::sync::Arc<Header>, HeaderCards),
    ) -> UniqueArc<Message> {
        let Some(mut packet) = self.spare.get_mut(kind as usize).and_then(Vec::pop) else {
            return fresh(kind, header, cards);
        };
        (packet.header, packet.cards) = (header, cards);
        packet
    }
    /// A packet was read.
    #[inline]
    pub fn recycle(&mut self, packet: Arc<Message>) {
        if let Ok(packet) = Arc::try_unique(packet)
            && let Some(spare) = self.spare.get_mut(packet.kind() as usize)
            && spare.len() < MAX_SPARE
        {
            spare.push(packet);
        }
    }
    #[doc(hidden)]
    pub fn take_back(&mut self, packet: Arc<Message>) {
        self.recycle(packet)
    }
}

#[cold]
fn fresh(
    kind: MessageKind,
    header: std::sync::Arc<Header>,
    cards: HeaderCards,
) -> UniqueArc<Message> {
    let body = match kind {
        MessageKind::Meet => Body::Meet(Vec::new()),
        MessageKind::Pong => Body::Pong(Vec::new()),
        _ => Body::Ping(Vec::new()),
    };
    UniqueArc::new(Message { header, body, cards })
}
