//! The bits of a peer: all that gossip reads and writes of it, in eight bytes.
//!
//! A packet names a tenth of the cluster, and with a thousand nodes there are a million of these. They lie
//! side by side, eight in a line of the cache, so that what a node knows of a thousand others fits into
//! the fastest one; all else that it knows of them is elsewhere (`pulse`, `tie`, `record`).
//!
//! Invariant: each mark repeats what the tie or the pulse says.

use super::stamp::Stamp;
use crate::shapes::message::Flags;
use std::fmt;

/// From the top: whether a ping is not answered, the second of the last pong and its millisecond, two marks, the flags
/// of the protocol. So gossip, which speaks in seconds, needs no division, and the later of two pongs is the greater
/// number, unless a ping is awaited: then it is that one.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct PeerBits(u64);

/// Bytes a peer: eight, or a thousand nodes no longer fit.
const _: () = assert!(size_of::<PeerBits>() == 8);

/// How many bits the flags have.
const FLAGS: u64 = (1 << 10) - 1;
/// The tie has slots.
const OWNS_SLOTS: u64 = 1 << 10;
/// The tie has a link.
const LINKED: u64 = 1 << 11;
/// Where the millisecond begins.
const MILLISECOND: u32 = 12;
/// Where the second begins.
const SECOND: u32 = 22;
/// The pulse has a ping that is not answered.
const AWAITED: u64 = 1 << 63;
/// All below the moment.
const BELOW: u64 = (1 << MILLISECOND) - 1;

impl PeerBits {
    pub(super) const fn new(flags: Flags) -> PeerBits {
        PeerBits(flags.0 as u64 & FLAGS)
    }
    /// The flags and marks that any of these has.
    #[inline]
    pub(super) fn any(all: &[PeerBits]) -> PeerBits {
        PeerBits(all.iter().fold(0, |any, bits| any | bits.0))
    }
    #[inline]
    pub(super) const fn flags(self) -> Flags {
        Flags((self.0 & FLAGS) as u16)
    }
    pub(super) fn set_flags(&mut self, flags: Flags) {
        self.0 = self.0 & !FLAGS | u64::from(flags.0) & FLAGS;
    }
    /// Sets all of `flags`.
    pub(super) fn insert(&mut self, flags: Flags) {
        self.set_flags(self.flags().with(flags));
    }
    /// Clears all of `flags`.
    pub(super) fn remove(&mut self, flags: Flags) {
        self.set_flags(self.flags().without(flags));
    }

    /// When it last answered (or was last seen by others to answer).
    #[inline]
    pub(super) const fn pong_received(self) -> Stamp {
        let second = (self.0 & !AWAITED) >> SECOND;
        Stamp::new(second * 1000 + ((self.0 & ((1 << SECOND) - 1)) >> MILLISECOND))
    }
    /// The same as gossip tells it, in Unix seconds.
    #[inline]
    pub(super) const fn pong_received_s(self) -> u32 {
        (self.0 >> SECOND) as u32
    }
    #[inline]
    pub(super) fn set_pong_received(&mut self, at: Stamp) {
        self.0 = moment(at) | self.0 & (AWAITED | BELOW);
    }
    /// Whether its last pong came at this moment or later, and no other is awaited.
    #[inline]
    pub(super) const fn has_answered_since(self, at: Stamp) -> bool {
        moment(at).cast_signed() <= self.0.cast_signed()
    }
    /// Others saw it answer: that counts as a pong, if none is awaited here. (Without a branch on what is
    /// newer, which nobody can foretell: the next rows are fetched meanwhile.)
    #[inline]
    pub(super) fn hear_pong(&mut self, seen_s: u32) {
        self.0 = self.0.max(u64::from(seen_s) << SECOND | self.0 & BELOW);
    }
    /// Whether it has a link, and none of these flags.
    #[inline]
    pub(super) const fn is_linked_without(self, flags: Flags) -> bool {
        self.0 & (LINKED | flags.0 as u64) == LINKED
    }

    /// Whether a ping is not answered.
    #[inline]
    pub(super) const fn is_awaited(self) -> bool {
        self.0 & AWAITED != 0
    }
    /// Whether there is a link.
    #[inline]
    pub(super) const fn is_linked(self) -> bool {
        self.0 & LINKED != 0
    }
    /// Whether it owns slots.
    #[inline]
    pub(super) const fn owns_slots(self) -> bool {
        self.0 & OWNS_SLOTS != 0
    }
    pub(super) fn mark_awaited(&mut self, awaited: bool) {
        self.mark(AWAITED, awaited);
    }
    pub(super) fn mark_linked(&mut self, linked: bool) {
        self.mark(LINKED, linked);
    }
    pub(super) fn mark_slots(&mut self, owns: bool) {
        self.mark(OWNS_SLOTS, owns);
    }
    fn mark(&mut self, mark: u64, set: bool) {
        self.0 = if set { self.0 | mark } else { self.0 & !mark };
    }
}

/// A moment where the bits have theirs.
#[inline]
const fn moment(at: Stamp) -> u64 {
    (at.ms() / 1000) << SECOND | (at.ms() % 1000) << MILLISECOND
}

impl fmt::Debug for PeerBits {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "PeerBits({:?}, {:?})", self.flags(), self.pong_received())
    }
}
