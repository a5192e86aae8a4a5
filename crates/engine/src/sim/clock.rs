//! A container's wall clock, which can be offset or drift to simulate clock faults.
//!
//! Redis uses the wall clock for nearly all decisions: peer timeouts, the age of failure reports, election timeouts,
//! the age of a replica's data, and key expiry. A forward jump can therefore make healthy peers look timed out, and a
//! backward jump delays timeouts by the size of the jump. The event loop uses the monotonic clock, which cannot be set,
//! so `serverCron` always runs ten times a second.
//!
//! Invariant: an unmodified clock shows the world's time. In Redis: `mstime` and `updateCachedTime` (server.c),
//! `getMonotonicUs` (monotonic.c).
//!
//! Each container has its own clock, as with libfaketime. Containers on one real machine share a clock; to simulate
//! that, change all of them.

use slotlab_common::model::action::ClockChange;
use slotlab_common::primitives::Time;

/// A wall clock, stored as its offset at the time `since` and its drift from then on.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(in crate::sim) struct Clock {
    ahead_us: i64,
    /// How much too fast it runs, in parts per million.
    drift_ppm: i32,
    since: Time,
}

impl Clock {
    /// The clock's reading when the true time is `now`.
    #[inline]
    pub(super) fn at(self, now: Time) -> Time {
        if self.ahead_us == 0 && self.drift_ppm == 0 {
            return now;
        }
        Time(now.0.saturating_add_signed(self.offset_at(now)))
    }
    /// How many microseconds the clock is ahead of the true time `now`.
    #[cold]
    fn offset_at(self, now: Time) -> i64 {
        let drift_us =
            i128::from(now.micros_since(self.since)) * i128::from(self.drift_ppm) / 1_000_000;
        self.ahead_us.saturating_add(i64::try_from(drift_us).unwrap_or(i64::MAX))
    }
    pub(super) fn with_change(self, now: Time, change: ClockChange) -> Clock {
        let ahead_us = self.offset_at(now);
        match change {
            ClockChange::Jump(ms) => {
                let ahead_us = ahead_us.saturating_add(ms.saturating_mul(1000));
                Clock { ahead_us, since: now, ..self }
            }
            ClockChange::Drift(drift_ppm) => Clock { ahead_us, drift_ppm, since: now },
            ClockChange::Reset => Clock::default(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clock_jumps_add_up_and_can_be_corrected() {
        let second = |s: u64| Time::from_unix_s(1000 + s);
        let clock = Clock::default().with_change(second(0), ClockChange::Jump(-5000));
        assert_eq!(clock.at(second(10)), second(5));
        let clock = clock.with_change(second(10), ClockChange::Drift(500_000));
        assert_eq!(clock.at(second(20)), second(20));
        assert_eq!(clock.at(second(30)), second(35));
        assert_eq!(clock.with_change(second(30), ClockChange::Reset).at(second(31)), second(31));
    }
}
