//! The bits of a peer: all that gossip reads and writes of it, in four bytes.
//!
//! A packet names a tenth of the cluster, and with a thousand nodes there are a million of these. They lie
//! side by side, sixteen in a line of the cache (`bits_table`); all else that a node knows of its peers is elsewhere
//! (`pulse`, `tie`, `record`).
//!
//! Invariant: each mark repeats what the tie or the pulse says.

use crate::shapes::message::Flags;

/// From the top: whether a ping is not answered, the second of the last pong and its millisecond, two marks, the flags
/// of the protocol. So gossip, which speaks in seconds, needs no division, and the later of two pongs is the greater
/// number, unless a ping is awaited: then it is that one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct PeerBits(u32);

/// A moment as bits hold it.
#[derive(Clone, Copy, Debug)]
pub(super) struct ShortStamp {
    /// Counted from where the table says, up to [`ShortStamp::LAST_SECOND`]; 0 stands for all that is earlier than 1.
    pub(super) second: u32,
    pub(super) millisecond: u32,
}

/// How many bits the flags have.
const FLAGS: u32 = (1 << 10) - 1;
/// The tie has slots.
const OWNS_SLOTS: u32 = 1 << 10;
/// The tie has a link.
const LINKED: u32 = 1 << 11;
/// Where the millisecond begins.
const MILLISECOND: u32 = 12;
/// Where the second begins.
const SECOND: u32 = 22;
/// The pulse has a ping that is not answered.
const AWAITED: u32 = 1 << 31;
/// The mask of all bits below the timestamp.
const BELOW_STAMP_MASK: u32 = (1 << MILLISECOND) - 1;

impl ShortStamp {
    pub(super) const LAST_SECOND: u32 = (AWAITED >> SECOND) - 1;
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
        ShortStamp { second: (self.0 & !AWAITED) >> SECOND, millisecond }
    }
    #[inline]
    pub(super) fn set_pong(&mut self, at: ShortStamp) {
        self.0 = at.bits() | self.0 & (AWAITED | BELOW_STAMP_MASK);
    }
    /// Whether its last pong came at this moment or later, and no other is awaited.
    #[inline]
    pub(super) const fn has_answered_since(self, at: ShortStamp) -> bool {
        at.bits().cast_signed() <= self.0.cast_signed()
    }
    /// Others saw it answer in this second: that counts as a pong, if none is awaited here. (Without a branch on what
    /// is newer, which nobody can foretell: the next rows are fetched meanwhile.)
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
