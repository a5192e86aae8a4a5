//! The arrivals of the next few microseconds, each of which has a queue of its own.
//!
//! Gossip tells times in whole seconds, so a tick pings nobody or most of the cluster, and all those packets arrive within
//! a tenth of a millisecond. Here they are in order without being compared.
//!
//! Invariant: all arrivals are in the `SPAN` microseconds that begin at `cursor`, so no two times share a queue.

use crate::words::Time;
use std::hint::select_unpredictable;

/// Microseconds of a turn of the wheel: more than a packet takes, unless somebody has slowed it down.
const SPAN: u64 = 128;
/// Cells are used again when the wheel is empty, which it soon is when it takes no more.
const MAX_CELLS: usize = 4096;

/// A packet's place among those in flight, and its turn among all that has its time.
#[derive(Clone, Copy, Debug)]
pub(in crate::sim) struct WheelCell {
    pub(in crate::sim) turn: u64,
    pub(in crate::sim) slot: u32,
    /// The cell behind it in its queue, if it is not the last.
    next: u16,
}

/// The first and the last cell of a queue that has any.
#[derive(Clone, Copy, Debug, Default)]
struct QueueEnds {
    first: u16,
    last: u16,
}

/// Queues by microsecond, as lists through `cells`.
#[derive(Clone, Debug)]
pub(in crate::sim) struct Wheel {
    /// No arrival is earlier, and none will be added that is.
    cursor: Time,
    /// A bit for each queue that has any.
    used: [u64; 2],
    queues: [QueueEnds; SPAN as usize],
    cells: Vec<WheelCell>,
}

impl Default for Wheel {
    fn default() -> Wheel {
        Wheel {
            cursor: Time(0),
            used: [0; 2],
            queues: [QueueEnds::default(); SPAN as usize],
            cells: Vec::new(),
        }
    }
}

impl Wheel {
    /// Adds an arrival behind those of its time; false if that is too far, or there is no room.
    #[inline]
    pub(in crate::sim) fn add(&mut self, at: Time, turn: u64, slot: u32) -> bool {
        if SPAN <= at.0.wrapping_sub(self.cursor.0) || MAX_CELLS <= self.cells.len() {
            return false;
        }
        let (cell, (word, bit)) = (self.cells.len() as u16, mark(at));
        self.cells.push(WheelCell { turn, slot, next: cell });
        let (queue, is_used) =
            (&mut self.queues[(at.0 % SPAN) as usize], self.used[word] & bit != 0);
        // Without a branch on whether others have this time, which nobody can foretell.
        self.cells[usize::from(select_unpredictable(is_used, queue.last, cell))].next = cell;
        *queue = QueueEnds { first: select_unpredictable(is_used, queue.first, cell), last: cell };
        self.used[word] |= bit;
        true
    }

    /// The earliest.
    #[inline]
    pub(in crate::sim) fn first(&self) -> Option<(Time, WheelCell)> {
        if self.cells.is_empty() {
            return None;
        }
        let mut from = self.cursor;
        let ahead = loop {
            match self.used[mark(from).0] >> (from.0 % 64) {
                0 => from = Time((from.0 | 63) + 1),
                ahead => break ahead,
            }
        };
        let at = Time(from.0 + u64::from(ahead.trailing_zeros()));
        Some((at, self.cells[usize::from(self.queues[(at.0 % SPAN) as usize].first)]))
    }

    /// Takes out what [`Wheel::first`] has given.
    #[inline]
    pub(in crate::sim) fn remove(&mut self, at: Time, arrival: WheelCell) {
        let (queue, (word, bit)) = (&mut self.queues[(at.0 % SPAN) as usize], mark(at));
        self.used[word] ^= select_unpredictable(queue.first == queue.last, bit, 0);
        (queue.first, self.cursor) = (arrival.next, at);
        if self.used[0] | self.used[1] == 0 {
            self.cells.clear();
        }
    }

    /// Time has come to `now`, which no arrival is before.
    #[inline]
    pub(in crate::sim) fn turn_to(&mut self, now: Time) {
        self.cursor = now;
    }
}

/// Where in `used` the queue of a time has its bit.
#[inline]
fn mark(at: Time) -> (usize, u64) {
    ((at.0 / 64 % 2) as usize, 1 << (at.0 % 64))
}
