//! The private part of an outbox: memory that is reused to build bus packets, and the events of the current event loop
//! iteration.
//!
//! All nodes of a world share it, so it stays in the CPU cache whichever node is sending. Invariant: the packet memory
//! carries no state from one packet to the next, and a snapshot starts without it.

use slotlab_common::model::Message;
use slotlab_common::model::message::{Body, Header, HeaderCards, MessageKind};
use std::fmt;
use triomphe::{Arc, UniqueArc};

/// The maximum number of pooled packets of each kind. A node sends this many at once only in unusual situations.
const MAX_SPARE: usize = 256;

/// Buffers that are reused from one packet to the next.
#[derive(Default)]
pub struct Scratch {
    /// The sequence number of the packet being built.
    packet: u32,
    /// For each peer index, the sequence number of the last packet whose gossip included that peer.
    included_in: Vec<u32>,
    /// A buffer for randomly drawn peers, as long as `included_in`.
    drawn: Vec<u16>,
    /// The address of the peer table from which the last packet was built. It only decides whether to prefetch.
    last_table_addr: usize,
    /// Pools of PING and PONG packets that were delivered and can be reused.
    spare: [Vec<UniqueArc<Message>>; 2],
}

/// The set of peers already included in the gossip section being built.
pub struct IncludedPeers<'a> {
    packet: u32,
    /// For each peer index, the sequence number of the last packet that included that peer.
    included_in: &'a mut [u32],
}

impl IncludedPeers<'_> {
    /// Reborrows the set, limited to the first `row_count` peer indices.
    #[inline]
    pub fn of(&mut self, row_count: usize) -> IncludedPeers<'_> {
        IncludedPeers { packet: self.packet, included_in: &mut self.included_in[..row_count] }
    }
    /// Adds the peer at `index` to the set. Returns false if it was already included.
    #[inline]
    pub fn insert(&mut self, index: usize) -> bool {
        std::mem::replace(&mut self.included_in[index], self.packet) != self.packet
    }
}

impl Clone for Scratch {
    fn clone(&self) -> Scratch {
        Scratch::default()
    }
}

impl fmt::Debug for Scratch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Scratch")
    }
}

impl Scratch {
    /// Starts a gossip section for `row_count` peer rows. Returns an empty set of included peers and a buffer
    /// for random draws.
    #[inline]
    pub fn sample(&mut self, row_count: usize) -> (IncludedPeers<'_>, &mut [u16]) {
        self.packet = self.packet.wrapping_add(1);
        if self.included_in.len() < row_count || self.packet == 0 {
            (self.included_in, self.drawn, self.packet) =
                (vec![0; row_count], vec![0; row_count], 1);
        }
        (IncludedPeers { packet: self.packet, included_in: &mut self.included_in }, &mut self.drawn)
    }
    /// Records `table` as the source of the current packet, and returns whether the previous packet came from another
    /// table. A cron tick builds many packets from the same one.
    #[inline]
    pub fn switch_source_table<T>(&mut self, table: &[T]) -> bool {
        std::mem::replace(&mut self.last_table_addr, table.as_ptr().addr()) != table.as_ptr().addr()
    }
    /// Returns a MEET, PONG or (for any other `kind`) PING with this header. A packet from the pool still holds its old
    /// gossip, which the caller must overwrite.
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
    /// Returns a delivered packet to the pool, unless it is still shared.
    #[inline]
    pub fn recycle(&mut self, packet: Arc<Message>) {
        if let Ok(packet) = Arc::try_unique(packet)
            && let Some(spare) = self.spare.get_mut(packet.kind() as usize)
            && spare.len() < MAX_SPARE
        {
            spare.push(packet);
        }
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
