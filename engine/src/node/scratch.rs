//! Memory that is used again and again to build packets.
//!
//! All nodes of a world share it, so it is in the fastest cache whoever speaks. Invariant: nothing in it means
//! anything between two packets; a snapshot begins with none.

use crate::shapes::Message;
use crate::shapes::message::{Body, Gossip, Header};
use std::sync::Arc;

/// A node pings so many at once only when something has happened.
const MOST_SPARE: usize = 256;

/// What is kept from packet to packet.
#[derive(Debug, Default)]
pub struct Scratch {
    /// The number of the packet that is built.
    packet: u32,
    named: Vec<u32>,
    unfinished: Vec<(usize, usize)>,
    /// Packets that were read, and that nobody else has.
    spare: Vec<Arc<Message>>,
    sections: Vec<Vec<Gossip>>,
}

/// What the draws for one packet write down.
pub(super) struct Sample<'a> {
    pub(super) packet: u32,
    /// By place: the packet that named it last.
    pub(super) named: &'a mut [u32],
    /// The entries that are not whole yet: their places in the section, and in the roster.
    pub(super) unfinished: &'a mut Vec<(usize, usize)>,
}

impl Clone for Scratch {
    fn clone(&self) -> Scratch {
        Scratch::default()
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
        self.unfinished.clear();
        let Scratch { packet, named, unfinished, .. } = self;
        Sample { packet: *packet, named: &mut named[..places], unfinished }
    }
    /// An empty section with room for so many.
    #[inline]
    pub(super) fn section(&mut self, room: usize) -> Vec<Gossip> {
        let mut section = self.sections.pop().unwrap_or_default();
        section.clear();
        section.reserve(room);
        section
    }
    /// A packet, in the memory of one that was read.
    #[inline]
    pub(super) fn packet(&mut self, header: Header, body: Body) -> Arc<Message> {
        let Some(mut packet) = self.spare.pop() else { return Arc::new(Message { header, body }) };
        *Arc::make_mut(&mut packet) = Message { header, body };
        packet
    }
    /// A packet was read.
    #[inline]
    pub(super) fn take_back(&mut self, mut packet: Arc<Message>) {
        if let Some(Message { body: Body::Ping(section) | Body::Pong(section), .. }) =
            Arc::get_mut(&mut packet)
            && self.spare.len() < MOST_SPARE
        {
            self.sections.push(std::mem::take(section));
            self.spare.push(packet);
        }
    }
}
