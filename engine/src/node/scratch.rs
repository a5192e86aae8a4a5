//! Memory that is used again and again to build packets.
//!
//! All nodes of a world share it, so it is in the fastest cache whoever speaks. Invariant: nothing in it means
//! anything between two packets; a snapshot begins with none.

use crate::shapes::Message;
use crate::shapes::message::{Body, Header, HeaderCards};
use std::fmt;
use triomphe::{Arc, UniqueArc};

/// A node pings so many at once only when something has happened.
const MOST_SPARE: usize = 256;

/// What is kept from packet to packet.
#[derive(Default)]
pub struct Scratch {
    /// The number of the packet that is built.
    packet: u32,
    named: Vec<u32>,
    /// Packets that were read, and that nobody else has.
    spare: Vec<UniqueArc<Message>>,
}

/// Whom one packet has named.
pub(super) struct Sample<'a> {
    packet: u32,
    /// By place: the packet that named it last.
    named: &'a mut [u32],
}

impl Sample<'_> {
    /// The same, for who knows how many places there are.
    #[inline]
    pub(super) fn of(&mut self, places: usize) -> Sample<'_> {
        Sample { packet: self.packet, named: &mut self.named[..places] }
    }
    /// Who is at this place is named; false if that is not the first time.
    #[inline]
    pub(super) fn names_first(&mut self, place: usize) -> bool {
        std::mem::replace(&mut self.named[place], self.packet) != self.packet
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
    /// For a new packet of a node whose roster has so many places.
    #[inline]
    pub(super) fn sample(&mut self, places: usize) -> Sample<'_> {
        self.packet = self.packet.wrapping_add(1);
        if self.named.len() < places || self.packet == 0 {
            (self.named, self.packet) = (vec![0; places], 1);
        }
        Sample { packet: self.packet, named: &mut self.named }
    }
    /// A packet with this header, in the memory of one that was read: its body is still that one's.
    #[inline(always)]
    pub(super) fn packet(
        &mut self,
        (header, cards): (std::sync::Arc<Header>, HeaderCards),
    ) -> UniqueArc<Message> {
        let Some(mut packet) = self.spare.pop() else {
            return UniqueArc::new(Message { header, body: Body::Ping(Vec::new()), cards });
        };
        (packet.header, packet.cards) = (header, cards);
        packet
    }
    /// A packet was read.
    #[inline]
    pub(super) fn take_back(&mut self, packet: Arc<Message>) {
        if let Ok(packet) = Arc::try_unique(packet)
            && matches!(packet.body, Body::Ping(_) | Body::Pong(_))
            && self.spare.len() < MOST_SPARE
        {
            self.spare.push(packet);
        }
    }
}
