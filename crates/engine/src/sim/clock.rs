//! The clock of a container's machine, which may be wrong.
//!
//! Redis reads the wall clock for nearly all that it decides: silence of peers, the age of reports, the
//! end of an election, the age of a replica's data, the expiry of keys. So a clock that jumps forwards can
//! make a healthy cluster look old, and one that was set back makes a node patient for as long as the jump
//! was wide. Its event loop counts on the monotonic clock, which nobody can set: `serverCron` goes on ten
//! times a second whatever happens here.
//!
//! Invariant: a clock that nobody touched shows the time of the world.
//! In Redis: `mstime` and `updateCachedTime` (server.c), `getMonotonicUs` (monotonic.c).
//! Absent: machines. Each container has a clock of its own, as with libfaketime; those of one real machine
//! share theirs, and whoever wants that changes them all.

use crate::shapes::action::ClockChange;
use crate::words::Time;

/// A clock: what it was wrong by at a moment, and how it has run since.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(in crate::sim) struct Clock {
    ahead_us: i64,
    /// Parts in a million that it runs too fast.
    drift: i32,
    since: Time,
}

impl Clock {
    /// What it shows at a moment.
    #[inline]
    pub(super) fn at(self, now: Time) -> Time {
        if self.ahead_us == 0 && self.drift == 0 {
            return now;
        }
        Time(now.0.saturating_add_signed(self.error(now)))
    }
    #[cold]
    fn error(self, now: Time) -> i64 {
        let run = i128::from(now.micros_since(self.since)) * i128::from(self.drift) / 1_000_000;
        self.ahead_us.saturating_add(i64::try_from(run).unwrap_or(i64::MAX))
    }
    pub(super) fn changed(self, now: Time, change: ClockChange) -> Clock {
        let ahead_us = self.error(now);
        match change {
            ClockChange::Jump(ms) => {
                let ahead_us = ahead_us.saturating_add(ms.saturating_mul(1000));
                Clock { ahead_us, since: now, ..self }
            }
            ClockChange::Drift(drift) => Clock { ahead_us, drift, since: now },
            ClockChange::Right => Clock::default(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_goes_wrong_by_what_was_done_to_it_and_can_be_set_right() {
        let second = |s: u64| Time::from_unix_s(1000 + s);
        let clock = Clock::default().changed(second(0), ClockChange::Jump(-5000));
        assert_eq!(clock.at(second(10)), second(5));
        let clock = clock.changed(second(10), ClockChange::Drift(500_000));
        assert_eq!(clock.at(second(20)), second(20));
        assert_eq!(clock.at(second(30)), second(35));
        assert_eq!(clock.changed(second(30), ClockChange::Right).at(second(31)), second(31));
    }
}
