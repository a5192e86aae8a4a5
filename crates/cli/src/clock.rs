//! Derives simulated time from the wall clock, multiplied by a speed factor.

use slotlab_common::primitives::Time;
use std::time::{Duration, Instant};

/// A clock that gives the simulated time. It can run faster or slower than the wall clock, or stand still.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PacedClock {
    /// The wall-clock time at which the speed was last changed.
    wall_base: Instant,
    /// The simulated time at which the speed was last changed.
    simulated_base: Time,
    /// Simulated seconds per real second. Never negative.
    speed: f64,
}

impl PacedClock {
    /// A clock that starts now, at the simulated time `simulated_base`.
    pub(crate) fn start(simulated_base: Time, speed: f64) -> PacedClock {
        PacedClock { wall_base: Instant::now(), simulated_base, speed }
    }
    /// Simulated seconds per real second.
    pub(crate) fn speed(&self) -> f64 {
        self.speed
    }
    /// The current simulated time.
    pub(crate) fn now(&self) -> Time {
        let micros = self.wall_base.elapsed().as_secs_f64() * 1e6 * self.speed;
        self.simulated_base.plus_micros(micros as u64)
    }
    /// The real time until the clock reaches `at`, or `None` if it never will.
    pub(crate) fn real_time_until(&self, at: Time) -> Option<Duration> {
        let micros = at.micros_since(self.now());
        if micros == 0 {
            return Some(Duration::ZERO);
        }
        Duration::try_from_secs_f64(micros as f64 / 1e6 / self.speed).ok()
    }
}
