//! Short-lived timing state of connections, used to keep packets in order and for Nagle's algorithm.
//!
//! It is stored apart from the connection table, which has a million entries for a thousand nodes. In a healthy cluster
//! that table is then only read, so snapshots keep sharing it, and the few active entries here fit in the CPU cache.
//!
//! Invariant: an entry is evicted only when the default value would have the same effect.

use super::connection::side;
use crate::node::conn_table::ConnTable;
use crate::node::io::ConnId;
use slotlab_common::primitives::{Millis, Time};

/// How long a kernel delays an ACK in the hope of sending it together with data.
pub(in crate::sim) const DELAYED_ACK: Millis = Millis(40);
/// The minimum number of entries that triggers a sweep.
const MIN_SWEEP_SIZE: usize = 32;
/// How long after growing beyond the minimum the table is swept and shrunk.
const SHRINKS_AFTER: Millis = Millis(1000);

/// The timing state of one connection. Packed, because a burst of pings creates a hundred of them.
#[derive(Clone, Copy, Debug, Default)]
#[repr(Rust, packed(4))]
pub(in crate::sim) struct ConnectionTiming {
    /// When the latest packet to each end arrives.
    last_arrival: [Time; 2],
    /// The arrival time of the last data that the opener of a bus connection sent.
    pub(in crate::sim) written: Time,
    /// Whether the data in `written` is still unacknowledged.
    pub(in crate::sim) is_unanswered: bool,
    /// The world's event loop iteration in which that data was sent.
    pub(in crate::sim) round: u64,
    /// Whether Nagle's algorithm is holding back packets behind that data.
    pub(in crate::sim) corked: bool,
}

impl ConnectionTiming {
    /// Records and returns the arrival time of a packet for `to`: `soonest`, but never before an earlier packet.
    #[inline]
    pub(in crate::sim) fn ordered_arrival(&mut self, to: ConnId, soonest: Time) -> Time {
        self.last_arrival[side(to)] = soonest.max(self.last_arrival[side(to)]);
        self.last_arrival[side(to)]
    }
    /// The arrival time of the unacknowledged data, if there is any.
    #[inline]
    pub(in crate::sim) fn unanswered(&self) -> Option<Time> {
        self.is_unanswered.then_some(self.written)
    }
    #[inline]
    fn is_active(&self, now: Time) -> bool {
        let is_unacknowledged = self.unanswered().is_some_and(|at| now < at + DELAYED_ACK);
        now < { self.last_arrival[0] }.max(self.last_arrival[1]) || is_unacknowledged || self.corked
    }
}

/// The timing state of all recently active connections.
#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct ConnectionTimings {
    by_opener: ConnTable<ConnectionTiming>,
    /// Stale entries are swept when the table reaches this size, or at the time `until`.
    sweep_size: usize,
    until: Time,
}

impl ConnectionTimings {
    /// The entry for the connection of the endpoint `end`, created if necessary.
    #[inline(never)]
    pub(in crate::sim) fn of(&mut self, end: ConnId, now: Time) -> &mut ConnectionTiming {
        if self.sweep_size <= self.by_opener.len() || self.until <= now {
            self.sweep(now);
        }
        self.by_opener.entry(opener(end))
    }
    /// Modifies a connection's entry if it exists, and evicts it if it is then stale.
    #[inline(always)]
    pub(in crate::sim) fn change(
        &mut self,
        end: ConnId,
        now: Time,
        change: impl FnOnce(&mut ConnectionTiming),
    ) {
        self.by_opener.update_or_remove(opener(end), |timing| {
            change(timing);
            timing.is_active(now)
        });
    }
    /// Removes the entry of a closed connection.
    pub(in crate::sim) fn remove(&mut self, end: ConnId) {
        self.by_opener.remove(opener(end));
    }

    #[cold]
    fn sweep(&mut self, now: Time) {
        let active: Vec<_> =
            self.by_opener.iter().filter(|(_, timing)| timing.is_active(now)).collect();
        self.sweep_size = (active.len() * 2).max(MIN_SWEEP_SIZE);
        self.until =
            if self.sweep_size == MIN_SWEEP_SIZE { Time(u64::MAX) } else { now + SHRINKS_AFTER };
        self.by_opener = ConnTable::with_capacity(self.sweep_size * 4);
        for (conn, timing) in active {
            self.by_opener.insert(conn, timing);
        }
    }
}

#[inline]
fn opener(end: ConnId) -> ConnId {
    ConnId(end.0 & !1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_with_in_flight_or_unacknowledged_data_survive_sweeps() {
        let (mut recent, now) = (ConnectionTimings::default(), Time::from_unix_s(1000));
        let (slow, unanswered, far) = (ConnId(1), ConnId(3), now + Millis(500));
        recent.of(slow, now).ordered_arrival(slow, far);
        recent.of(unanswered, now).written = now;
        recent.of(unanswered, now).is_unanswered = true;
        let later = now + Millis(39);
        for other in (2..1000).map(|number| ConnId(number << 1)) {
            recent.of(other, later).ordered_arrival(other, later);
        }
        assert!(recent.by_opener.len() <= MIN_SWEEP_SIZE, "stale entries are swept");
        assert_eq!(recent.of(slow, later).ordered_arrival(slow, later), far);
        assert_eq!(recent.of(slow, later).ordered_arrival(slow.other(), later), later);
        assert_eq!(recent.of(unanswered, later).unanswered(), Some(now));
    }
}
