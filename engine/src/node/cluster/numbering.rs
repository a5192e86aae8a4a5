//! Which place is meant by which number of a card, and the other way round.
//!
//! Invariant: both ways agree. A number that names nobody here is unknown, or of a card that was changed.

use super::peer_ix::PeerIx;
use crate::shapes::CardNo;
use std::num::{NonZeroU16, NonZeroU32};

/// The number of a card in two bytes. Only a run that has seen 65,536 addresses has longer ones: those are not noted,
/// and looked up each time.
#[derive(Clone, Copy, Debug)]
pub(super) struct ShortNo(NonZeroU16);

impl ShortNo {
    pub(super) fn of(number: CardNo) -> Option<ShortNo> {
        NonZeroU16::try_from(NonZeroU32::from(number)).ok().map(ShortNo)
    }
    #[inline]
    pub(super) fn long(self) -> CardNo {
        NonZeroU32::from(self.0).into()
    }
}

/// Two tables: one is read for every node that is named in a packet that comes, one for those that are
/// named in a packet that goes.
#[derive(Clone, Debug, Default)]
pub(super) struct Numbering {
    pub(super) places: Vec<Option<PeerIx>>,
    pub(super) numbers: Vec<Option<ShortNo>>,
}

impl Numbering {
    /// Whom the card with this number names.
    #[inline]
    pub(super) fn place(&self, number: CardNo) -> Option<PeerIx> {
        self.places.get(number.index()).copied().flatten()
    }
    /// The number of the card of who is at a place.
    #[inline]
    pub(super) fn number(&self, ix: PeerIx) -> Option<CardNo> {
        self.numbers.get(ix.index()).copied().flatten().map(ShortNo::long)
    }
    pub(super) fn note(&mut self, ix: PeerIx, short: ShortNo) {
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
