//! `PeerIx`, the two-byte index by which a node's tables refer to a peer.

use std::num::NonZeroU16;

/// An index into one node's table of known nodes.
///
/// It is valid only for the [`Cluster`](crate::Cluster) that returned it, and may be reused after
/// the node is forgotten. Use [`Peer::id`](crate::Peer::id) to compare across nodes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PeerIx(NonZeroU16);

impl PeerIx {
    /// The node that owns the table, always at index 0.
    pub const MYSELF: PeerIx = PeerIx(NonZeroU16::MIN);

    pub(super) fn from_index(index: usize) -> PeerIx {
        let raw_value = u16::try_from(index + 1).expect("a roster has fewer than 65,535 places");
        PeerIx(NonZeroU16::new(raw_value).expect("it is one more than an index"))
    }
    /// The raw value: the index plus one, so never 0.
    #[inline]
    pub(super) fn raw(self) -> u16 {
        self.0.get()
    }
    #[inline]
    pub(super) fn from_raw(word: u16) -> Option<PeerIx> {
        NonZeroU16::new(word).map(PeerIx)
    }
    /// The zero-based index, or `usize::MAX` for `None`, so that one comparison covers both cases.
    #[inline]
    pub(super) fn index_or_none(ix: Option<PeerIx>) -> usize {
        usize::from(ix.map_or(0, |ix| ix.0.get())).wrapping_sub(1)
    }
    /// The zero-based index.
    #[inline]
    pub const fn index(self) -> usize {
        self.0.get() as usize - 1
    }
}
