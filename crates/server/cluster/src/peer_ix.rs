//! How one node's tables name a peer: by its place, in two bytes.

use std::num::NonZeroU16;

/// A peer's place in the roster. It stays while the peer is known; a place may be used again.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PeerIx(NonZeroU16);

impl PeerIx {
    /// The node itself: always the first place.
    pub const MYSELF: PeerIx = PeerIx(NonZeroU16::MIN);

    pub(super) fn from_index(index: usize) -> PeerIx {
        let place = u16::try_from(index + 1).expect("a roster has fewer than 65,535 places");
        PeerIx(NonZeroU16::new(place).expect("it is one more than an index"))
    }
    /// As a table of plain numbers keeps it: never 0.
    #[inline]
    pub(super) fn word(self) -> u16 {
        self.0.get()
    }
    #[inline]
    pub(super) fn from_word(word: u16) -> Option<PeerIx> {
        NonZeroU16::new(word).map(PeerIx)
    }
    /// The number of a place if there is one; else one beyond every table, so one comparison asks both.
    #[inline]
    pub(super) fn index_or_none(place: Option<PeerIx>) -> usize {
        usize::from(place.map_or(0, |place| place.0.get())).wrapping_sub(1)
    }
    /// Its number, from 0.
    #[inline]
    pub const fn index(self) -> usize {
        self.0.get() as usize - 1
    }
}
