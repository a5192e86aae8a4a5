//! All that gossip looks up in a roster, in one piece of memory: whom a card names, and whom luck draws.
//!
//! Each packet is at another node, whose tables are in no near cache, and each table that leads to the next is one more
//! wait. So this repeats what `order` and `numbering` say.
//!
//! Invariant: it is never wrong. It may lack the numbers that were noted since the last tick.

use super::numbering::{Numbering, ShortNo};
use super::order::HashOrder;
use super::peer_ix::PeerIx;
use super::warm::warm;
use crate::shapes::CardNo;
use crate::words::Rng;
use std::sync::Arc;

/// Three tables behind each other: places by card, where chains begin among the seats, and the seats.
#[derive(Clone, Debug, Default)]
pub(super) struct Directory {
    words: Arc<[u16]>,
    chains_at: usize,
    seats_at: usize,
}

/// Who stands somewhere in hash order: its place, and the number of its card or 0.
#[derive(Clone, Copy, Default)]
pub(super) struct PeerSeat([u16; 2]);

/// Whom cards name.
#[derive(Clone, Copy)]
pub(super) struct ByCard<'a>(&'a [u16]);

/// All that a draw reads.
#[derive(Clone, Copy)]
pub(super) struct Urn<'a> {
    seats: &'a [[u16; 2]],
    firsts: &'a [u16],
    ends: &'a [u16],
}

impl Directory {
    pub(super) fn of(order: &HashOrder, numbering: &Numbering) -> Directory {
        let place = |place: &Option<PeerIx>| place.map_or(0, PeerIx::word);
        let mut words: Vec<u16> = numbering.places().iter().map(place).collect();
        let chains_at = words.len();
        words.extend(order.chains());
        let seats_at = words.len();
        for &ix in order.places() {
            words.extend([ix.word(), numbering.short(ix).map_or(0, ShortNo::word)]);
        }
        Directory { words: words.into(), chains_at, seats_at }
    }
    /// How many nodes are in it.
    #[inline]
    pub(super) fn len(&self) -> usize {
        (self.words.len() - self.seats_at) / 2
    }
    #[inline]
    pub(super) fn by_card(&self) -> ByCard<'_> {
        ByCard(&self.words[..self.chains_at])
    }
    #[inline]
    pub(super) fn urn(&self) -> Urn<'_> {
        let (before, seats) = self.words.split_at(self.seats_at);
        let chains = &before[self.chains_at..];
        let ends = &chains[1..];
        Urn { seats: seats.as_chunks().0, firsts: &chains[..ends.len()], ends }
    }
    /// Before many draws.
    #[inline]
    pub(super) fn warm_urn(&self) {
        warm(&self.words[self.chains_at..]);
    }
}

impl ByCard<'_> {
    #[inline]
    pub(super) fn place(self, number: CardNo) -> Option<PeerIx> {
        PeerIx::from_word(*self.0.get(number.index())?)
    }
    #[inline]
    pub(super) fn warm(self) {
        warm(self.0);
    }
}

impl PeerSeat {
    /// The index of its place.
    #[inline]
    pub(super) fn index(self) -> usize {
        usize::from(self.0[0]).wrapping_sub(1)
    }
    #[inline]
    pub(super) fn ix(self) -> PeerIx {
        PeerIx::from_word(self.0[0]).expect("somebody has each seat")
    }
    #[inline]
    pub(super) fn number(self) -> Option<CardNo> {
        ShortNo::from_word(self.0[1]).map(ShortNo::long)
    }
}

impl Urn<'_> {
    /// So many draws. In a loop of their own, all that they need stays in registers.
    #[inline]
    pub(super) fn draw_all(self, rng: &mut Rng, drawn: &mut [PeerSeat]) {
        let mut luck = rng.clone();
        drawn.fill_with(|| self.draw(&mut luck));
        *rng = luck;
    }
    /// A node at random: a random bucket that is not empty, then any of its chain. So those who
    /// share a bucket are drawn less often, as in Redis (`dictGetRandomKey`).
    #[inline(always)]
    pub(super) fn draw(self, rng: &mut Rng) -> PeerSeat {
        let luck = rng.next_u64();
        let chain = scale(luck as u32, self.firsts.len());
        let (first, end) = (usize::from(self.firsts[chain]), usize::from(self.ends[chain]));
        PeerSeat(self.seats[first + scale((luck >> 32) as u32, end - first)])
    }
}

/// A number below `bound` from 32 random bits.
#[inline]
fn scale(luck: u32, bound: usize) -> usize {
    ((u64::from(luck) * bound as u64) >> 32) as usize
}
