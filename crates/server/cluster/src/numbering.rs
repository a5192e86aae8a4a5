//! Maps card numbers to one node's peer indices and back. A card is an interned node ID and address, and gossip entries
//! refer to nodes by card number.
//!
//! Invariant: the two directions agree. A number without an entry is either unknown here or belongs to an outdated
//! card.

use super::peer_ix::PeerIx;
use slotlab_common::model::CardNo;
use std::num::{NonZeroU16, NonZeroU32};

/// A `CardNo` that fits in two bytes. Larger ones occur only after a run has seen 65,536 addresses; they are not stored
/// here and are looked up by node ID each time.
#[derive(Clone, Copy, Debug)]
pub(super) struct ShortCardNo(NonZeroU16);

impl ShortCardNo {
    pub(super) fn of(number: CardNo) -> Option<ShortCardNo> {
        NonZeroU16::try_from(NonZeroU32::from(number)).ok().map(ShortCardNo)
    }
    /// The raw value, which is never 0.
    pub(super) fn raw(self) -> u16 {
        self.0.get()
    }
    #[inline]
    pub(super) fn from_raw(word: u16) -> Option<ShortCardNo> {
        NonZeroU16::new(word).map(ShortCardNo)
    }
    #[inline]
    pub(super) fn to_card_no(self) -> CardNo {
        NonZeroU32::from(self.0).into()
    }
}

/// The two lookup tables: peer index by card number, and card number by peer index.
#[derive(Clone, Debug, Default)]
pub(super) struct Numbering {
    indices: Vec<Option<PeerIx>>,
    numbers: Vec<Option<ShortCardNo>>,
}

impl Numbering {
    /// The peer that has this card number.
    #[inline]
    pub(super) fn peer_ix(&self, number: CardNo) -> Option<PeerIx> {
        self.indices.get(number.index()).copied().flatten()
    }
    /// The peer indices, indexed by card number.
    pub(super) fn indices(&self) -> &[Option<PeerIx>] {
        &self.indices
    }
    /// The card number of a peer.
    pub(super) fn card_number(&self, ix: PeerIx) -> Option<ShortCardNo> {
        self.numbers.get(ix.index()).copied().flatten()
    }
    /// The card numbers, indexed by peer.
    pub(super) fn numbers(&self) -> &[Option<ShortCardNo>] {
        &self.numbers
    }
    pub(super) fn insert(&mut self, ix: PeerIx, short: ShortCardNo) {
        let number = short.to_card_no();
        if self.indices.len() <= number.index() {
            self.indices.resize(number.index() + 1, None);
        }
        self.indices[number.index()] = Some(ix);
        self.numbers[ix.index()] = Some(short);
    }
    /// Makes room for one more peer.
    pub(super) fn add_row(&mut self) {
        self.numbers.push(None);
    }
    /// Removes a peer's mapping, because its card changed or the peer was removed.
    pub(super) fn remove(&mut self, ix: PeerIx) {
        if let Some(number) = self.numbers.get_mut(ix.index()).and_then(Option::take) {
            self.indices[number.to_card_no().index()] = None;
        }
    }
}
