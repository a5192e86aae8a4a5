//! Reading rows ahead, or a table from its first row to its last, only so that they are in the cache.
//!
//! The tables of a thousand nodes are in no cache, and a packet reads a hundred rows of each at random: more than
//! half of their lines, one miss after the other. In order, all lines come in less time than those. It changes nothing
//! but the time: a packet of a thousand nodes takes two thirds of it.

use super::Cluster;
use crate::shapes::Message;
use std::hint::black_box;

/// Bytes of a line of the cache.
const LINE: usize = 64;
/// Shorter tables are near enough, in rows.
const SHORT: usize = 200;

impl Cluster {
    /// Reads the rows that this packet will be compared with when it comes.
    #[inline]
    pub(crate) fn warm_for(&self, Message { cards, .. }: &Message) {
        let Some(sender) = cards.sender.and_then(|card| self.roster.named(card)) else { return };
        let owner = cards.master.and_then(|card| self.roster.named(card)).unwrap_or(sender);
        let (record, pulse) = (self.roster.record(sender), self.roster.pulse(sender));
        black_box((record.link, record.comes_from_its_ip, pulse.offset));
        black_box((self.roster.len(), self.last_header_flags(), self.counters.total_sent()));
        black_box(std::sync::Arc::as_ptr(&self.roster.record(owner).slots));
    }
}

#[inline]
pub(super) fn warm<T: Copy>(table: &[T]) {
    if SHORT <= table.len() {
        read_through(table);
    }
}

#[inline(never)]
fn read_through<T: Copy>(table: &[T]) {
    for line in table.chunks_exact(LINE / size_of::<T>()) {
        black_box(line[0]);
    }
}
