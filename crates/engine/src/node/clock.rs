//! The clock of this node's machine was set: what is measured by it, and what is not.
//!
//! Nearly all moments that a node keeps are readings of the wall clock, and stay as they were read. Only
//! work that takes its time whatever a clock says (reading files, receiving and loading a dataset) ends at
//! a moment that moves with the clock.
//! In Redis: nothing; `mstime` just gives another answer.

use crate::node::Node;
use crate::words::Time;

impl Node {
    /// Tells the node that its wall clock jumped from `before` to `after`.
    ///
    /// Loading and dataset transfers keep their remaining duration. Stored timestamps, such as key
    /// expiry times, do not move.
    pub fn clock_was_set(&mut self, before: Time, after: Time) {
        let moved = |until: Time| {
            if before <= after {
                until.plus_micros(after.micros_since(before))
            } else {
                Time(until.0.saturating_sub(before.micros_since(after)))
            }
        };
        self.persistence.move_work(moved);
        self.replication.move_work(moved);
        self.cluster.clock_was_set(before, after);
    }
}
