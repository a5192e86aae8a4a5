//! Reading a table from its first row to its last, only so that it is in the cache.
//!
//! The tables of a thousand nodes are in no cache, and a packet reads a hundred rows of each at random: more than
//! half of their lines, one miss after the other. In order, all lines come in less time than those. It changes nothing
//! but the time: a packet of a thousand nodes takes two thirds of it.

use std::hint::black_box;

/// Bytes of a line of the cache.
const LINE: usize = 64;
/// Shorter tables are near enough, in rows.
const SHORT: usize = 200;

#[inline]
pub(super) fn warm<T: Copy>(table: &[T]) {
    if SHORT <= table.len() {
        let mut at = 0;
        while let Some(&row) = table.get(at) {
            black_box(row);
            at += LINE / size_of::<T>();
        }
    }
}
