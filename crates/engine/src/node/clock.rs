//! Handles a jump of the wall clock on a node's machine.
//!
//! Nearly all timestamps that a node stores are wall-clock readings and stay unchanged. Only the end times of work with
//! a fixed duration (reading files, receiving and loading a dataset) shift with the clock.
//!
//! Redis has no counterpart: `mstime` just returns a different value.

use crate::node::Node;
use slotlab_common::primitives::Time;

impl Node {
    /// Tells the node that its wall clock jumped from `before` to `after`.
    ///
    /// Loading and dataset transfers keep their remaining duration. Stored timestamps, such as key
    /// expiry times, do not move.
    pub fn on_clock_jump(&mut self, before: Time, after: Time) {
        let shift = |until: Time| {
            if before <= after {
                until.plus_micros(after.micros_since(before))
            } else {
                Time(until.0.saturating_sub(before.micros_since(after)))
            }
        };
        self.persistence.shift_deadlines(shift);
        self.replication.shift_deadlines(shift);
        self.cluster.on_clock_jump(before, after);
    }
}
