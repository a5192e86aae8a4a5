//! Reading rows ahead, or a table from its first row to its last, only so that they are in the cache.
//!
//! The tables of a thousand nodes are in no cache, and a packet reads a hundred rows of each at random: more than
//! half of their lines, one miss after the other. In order, all lines come in less time than those. It changes nothing
//! but the time: a packet of a thousand nodes takes two thirds of it.

use super::Cluster;
use super::peer_ix::PeerIx;
use super::pulse::Pulse;
use super::tie::Tie;
use crate::shapes::Message;
use std::hint::black_box;

/// Bytes of a line of the cache.
const LINE: usize = 64;
/// Shorter tables are near enough, in rows.
const SHORT: usize = 200;

/// The rows that a packet will be compared with when it comes.
#[derive(Clone, Copy)]
pub struct SenderRows<'a> {
    ties: [&'a Tie; 2],
    pulse: &'a Pulse,
}

impl Cluster {
    /// Reads what a ping to a peer will need.
    #[inline]
    pub(super) fn warm_rows_of(&self, ix: PeerIx) {
        black_box(self.roster.tie(ix).master);
        black_box(self.roster.pulse(ix).offset);
    }
    /// The rows that a packet will be compared with, if it may be routine.
    #[doc(hidden)]
    #[inline]
    pub fn rows_for(&self, Message { cards, .. }: &Message) -> Option<SenderRows<'_>> {
        let roster = &self.roster;
        let directory = roster.directory();
        let (sender, owner) = (directory.place(cards.sender?)?, directory.place(cards.owner?)?);
        let ties = [roster.tie(sender), roster.tie(owner)];
        Some(SenderRows { ties, pulse: roster.pulse(sender) })
    }
}

impl SenderRows<'_> {
    #[inline]
    pub fn warm(&self) {
        black_box(self.ties[0].master);
        black_box(self.ties[1].master);
        black_box(self.pulse.offset);
    }
}

/// Whether a table is too long to be in a cache.
#[inline]
pub(super) fn is_far<T>(table: &[T]) -> bool {
    SHORT <= table.len()
}

#[inline]
pub(super) fn warm<T: Copy + Into<u32>>(table: &[T]) {
    if is_far(table) {
        read_through(table);
    }
}

#[inline(never)]
fn read_through<T: Copy + Into<u32>>(table: &[T]) {
    let per_line = LINE / size_of::<T>();
    let fours = table.chunks_exact(4 * per_line);
    let rest = fours.remainder().iter().step_by(per_line).fold(0, |any, &row| any | row.into());
    let firsts = |four: &[T]| (0..4).fold(0, |any, line| any | four[line * per_line].into());
    black_box(fours.fold(rest, |any, four| any | firsts(four)));
}
