//! Packs all the state of a peer that gossip reads and writes into four bytes.
//!
//! A packet gossips about a tenth of the cluster, and a thousand nodes have a million such entries. They are stored
//! contiguously, sixteen per cache line (`bits_table`). The rest of a peer's state is in `activity` (ping times),
//! `relations` (links and slots) and `record`.
//!
//! Invariant: the bits for a pending ping, a link and slot ownership mirror the state in `activity` and `relations`.

use slotlab_common::model::message::Flags;

/// A peer's packed state. From the highest bit: ping pending, the second and the millisecond of the last pong, has a
/// link, owns slots, and the protocol flags. Gossip, which uses seconds, therefore needs no division. Of two values the
/// one with the later pong is greater, except that a pending ping outweighs any pong.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct PeerBits(u32);

/// A timestamp in the compact form that `PeerBits` stores.
#[derive(Clone, Copy, Debug)]
pub(super) struct ShortStamp {
    /// Seconds since the table's origin, up to [`ShortStamp::LAST_SECOND`]. 0 stands for any earlier time.
    pub(super) second: u32,
    pub(super) millisecond: u32,
}

/// The mask of the protocol flags.
const FLAGS: u32 = (1 << 10) - 1;
/// Set if the peer owns slots.
const OWNS_SLOTS: u32 = 1 << 10;
/// Set if there is a link to the peer.
const LINKED: u32 = 1 << 11;
/// The bit offset of the last pong's millisecond.
const MILLISECOND: u32 = 12;
/// The bit offset of the last pong's second.
const SECOND: u32 = 22;
/// Set if a ping to the peer is unanswered.
const PING_PENDING: u32 = 1 << 31;
/// The mask of all bits below the timestamp.
const BELOW_STAMP_MASK: u32 = (1 << MILLISECOND) - 1;

impl ShortStamp {
    pub(super) const LAST_SECOND: u32 = (PING_PENDING >> SECOND) - 1;
    pub(super) const LONG_AGO: ShortStamp = ShortStamp { second: 0, millisecond: 0 };

    #[inline]
    const fn bits(self) -> u32 {
        self.second << SECOND | self.millisecond << MILLISECOND
    }
}

impl PeerBits {
    pub(super) const fn new(flags: Flags) -> PeerBits {
        PeerBits(flags.0 as u32 & FLAGS)
    }
    /// The bitwise OR of all these values, to test whether any has a flag.
    #[inline]
    pub(super) fn any(all: &[PeerBits]) -> PeerBits {
        PeerBits(all.iter().fold(0, |any, bits| any | bits.0))
    }
    #[inline]
    pub(super) const fn flags(self) -> Flags {
        Flags((self.0 & FLAGS) as u16)
    }
    pub(super) fn set_flags(&mut self, flags: Flags) {
        self.0 = self.0 & !FLAGS | u32::from(flags.0) & FLAGS;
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
    pub(super) const fn pong(self) -> ShortStamp {
        let millisecond = (self.0 & ((1 << SECOND) - 1)) >> MILLISECOND;
        ShortStamp { second: (self.0 & !PING_PENDING) >> SECOND, millisecond }
    }
    #[inline]
    pub(super) fn set_pong(&mut self, at: ShortStamp) {
        self.0 = at.bits() | self.0 & (PING_PENDING | BELOW_STAMP_MASK);
    }
    /// Whether its last pong came at `at` or later, and no ping is pending.
    #[inline]
    pub(super) const fn has_answered_since(self, at: ShortStamp) -> bool {
        at.bits().cast_signed() <= self.0.cast_signed()
    }
    /// Takes a pong time from gossip, if it is newer and no ping is pending. It avoids an unpredictable branch, so that
    /// the CPU can fetch the next rows meanwhile.
    #[inline]
    pub(super) fn merge_gossip_pong(&mut self, second: u32) {
        self.0 = self.0.max(second << SECOND | self.0 & BELOW_STAMP_MASK);
    }
    /// Whether it has a link, and none of these flags.
    #[inline]
    pub(super) const fn is_linked_without(self, flags: Flags) -> bool {
        self.0 & (LINKED | flags.0 as u32) == LINKED
    }

    /// Whether a ping is not answered.
    #[inline]
    pub(super) const fn is_ping_pending(self) -> bool {
        self.0 & PING_PENDING != 0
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
    pub(super) fn mark_ping_pending(&mut self, is_pending: bool) {
        self.mark(PING_PENDING, is_pending);
    }
    pub(super) fn mark_linked(&mut self, linked: bool) {
        self.mark(LINKED, linked);
    }
    pub(super) fn mark_slots(&mut self, owns: bool) {
        self.mark(OWNS_SLOTS, owns);
    }
    fn mark(&mut self, mark: u32, set: bool) {
        self.0 = if set { self.0 | mark } else { self.0 & !mark };
    }
}

impl From<PeerBits> for u32 {
    #[inline]
    fn from(bits: PeerBits) -> u32 {
        bits.0
    }
}
