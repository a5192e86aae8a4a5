//! Which place is meant by which number of a card, and the other way round.
//!
//! Invariant: both ways agree. A number that names nobody here is unknown, or of a card that was changed.

use super::peer_ix::PeerIx;
use crate::shapes::CardNo;
use std::num::{NonZeroU16, NonZeroU32};

/// The number of a card in two bytes. Only a run that has seen 65,536 addresses has longer ones: those are not noted,
/// and looked up each time.
#[derive(Clone, Copy, Debug)]
pub(super) struct ShortCardNo(NonZeroU16);

impl ShortCardNo {
    pub(super) fn of(number: CardNo) -> Option<ShortCardNo> {
        NonZeroU16::try_from(NonZeroU32::from(number)).ok().map(ShortCardNo)
    }
    /// As a table of plain numbers keeps it: never 0.
    pub(super) fn word(self) -> u16 {
        self.0.get()
    }
    #[inline]
    pub(super) fn from_word(word: u16) -> Option<ShortCardNo> {
        NonZeroU16::new(word).map(ShortCardNo)
    }
    #[inline]
    pub(super) fn long(self) -> CardNo {
        NonZeroU32::from(self.0).into()
    }
}

/// Places by number, and numbers by place.
#[derive(Clone, Debug, Default)]
pub(super) struct Numbering {
    places: Vec<Option<PeerIx>>,
    numbers: Vec<Option<ShortCardNo>>,
}

impl Numbering {
    /// Whom the card with this number names.
    #[inline]
    pub(super) fn place(&self, number: CardNo) -> Option<PeerIx> {
        self.places.get(number.index()).copied().flatten()
    }
    /// The same for all numbers.
    pub(super) fn places(&self) -> &[Option<PeerIx>] {
        &self.places
    }
    /// The card number of a peer.
    pub(super) fn short(&self, ix: PeerIx) -> Option<ShortCardNo> {
        self.numbers.get(ix.index()).copied().flatten()
    }
    /// The card numbers, indexed by peer.
    pub(super) fn numbers(&self) -> &[Option<ShortCardNo>] {
        &self.numbers
    }
    pub(super) fn note(&mut self, ix: PeerIx, short: ShortCardNo) {
        let number = short.long();
        if self.places.len() <= number.index() {
            self.places.resize(number.index() + 1, None);
        }
        self.places[number.index()] = Some(ix);
        self.numbers[ix.index()] = Some(short);
    }
    /// The roster has one more.
    pub(super) fn add_place(&mut self) {
        self.numbers.push(None);
    }
    /// The card of who is at a place is another one, or nobody is there.
    pub(super) fn forget(&mut self, ix: PeerIx) {
        if let Some(number) = self.numbers.get_mut(ix.index()).and_then(Option::take) {
            self.places[number.long().index()] = None;
        }
    }
}
