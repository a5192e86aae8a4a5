//! A timing wheel for packet arrivals in the near future, with one queue per microsecond.
//!
//! Gossip carries times in whole seconds, so a tick pings either no node or most of the cluster, and all those packets
//! arrive within a tenth of a millisecond. The wheel orders them without comparisons.
//!
//! Invariant: all arrivals are within the `SPAN` microseconds that begin at `cursor`, so no two times share a queue.

use slotlab_common::primitives::Time;
use std::hint::select_unpredictable;

/// The time that the wheel covers, in microseconds. It exceeds a packet's latency unless the network is slowed down.
const SPAN: u64 = 128;
/// The capacity of the wheel. Cells are reused only once it is empty, which happens soon after it stops accepting
/// arrivals.
const MAX_CELLS: usize = 4096;

/// One arrival: the packet's slot among those in flight, and the sequence number that orders events with equal times.
#[derive(Clone, Copy, Debug)]
pub(in crate::sim) struct WheelCell {
    pub(in crate::sim) seq: u64,
    pub(in crate::sim) slot: u32,
    /// The index of the next cell in its queue. Meaningless for the last one.
    next: u16,
}

/// The first and last cell of a non-empty queue.
#[derive(Clone, Copy, Debug, Default)]
struct QueueEnds {
    first: u16,
    last: u16,
}

/// One queue per microsecond, stored as linked lists in `cells`.
#[derive(Clone, Debug)]
pub(in crate::sim) struct Wheel {
    /// A lower bound on the time of all present and future arrivals.
    cursor: Time,
    /// A bitmap of the non-empty queues.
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
    /// Appends an arrival to the queue for its time. Returns false if that is too far ahead, or the wheel is full.
    #[inline]
    pub(in crate::sim) fn add(&mut self, at: Time, seq: u64, slot: u32) -> bool {
        if SPAN <= at.0.wrapping_sub(self.cursor.0) || MAX_CELLS <= self.cells.len() {
            return false;
        }
        let (cell, (word, bit)) = (self.cells.len() as u16, bit_position(at));
        self.cells.push(WheelCell { seq, slot, next: cell });
        let (queue, is_used) =
            (&mut self.queues[(at.0 % SPAN) as usize], self.used[word] & bit != 0);
        // Avoid branching on whether the queue is empty, which is unpredictable.
        self.cells[usize::from(select_unpredictable(is_used, queue.last, cell))].next = cell;
        *queue = QueueEnds { first: select_unpredictable(is_used, queue.first, cell), last: cell };
        self.used[word] |= bit;
        true
    }

    /// The earliest arrival and its time.
    #[inline]
    pub(in crate::sim) fn first(&self) -> Option<(Time, WheelCell)> {
        if self.cells.is_empty() {
            return None;
        }
        let mut from = self.cursor;
        let ahead = loop {
            match self.used[bit_position(from).0] >> (from.0 % 64) {
                0 => from = Time((from.0 | 63) + 1),
                ahead => break ahead,
            }
        };
        let at = Time(from.0 + u64::from(ahead.trailing_zeros()));
        Some((at, self.cells[usize::from(self.queues[(at.0 % SPAN) as usize].first)]))
    }

    /// Removes the arrival that [`Wheel::first`] returned.
    #[inline]
    pub(in crate::sim) fn remove(&mut self, at: Time, arrival: WheelCell) {
        let (queue, (word, bit)) = (&mut self.queues[(at.0 % SPAN) as usize], bit_position(at));
        self.used[word] ^= select_unpredictable(queue.first == queue.last, bit, 0);
        (queue.first, self.cursor) = (arrival.next, at);
        if self.used[0] | self.used[1] == 0 {
            self.cells.clear();
        }
    }

    /// Advances the cursor to `now`. No arrival may be earlier.
    #[inline]
    pub(in crate::sim) fn advance_to(&mut self, now: Time) {
        self.cursor = now;
    }
}

/// The word index and bit mask in `used` for the queue of the time `at`.
#[inline]
fn bit_position(at: Time) -> (usize, u64) {
    ((at.0 / 64 % 2) as usize, 1 << (at.0 % 64))
}
