//! Simulated time: instants ([`Time`]) and durations ([`Millis`]).
//!
//! The simulation counts microseconds, to order packets. Redis counts milliseconds and, in a few
//! places, seconds; [`Time`] converts to both.

use serde::{Deserialize, Serialize};
use std::fmt;
use std::ops::{Add, AddAssign, Sub};

/// An instant of simulated time, in microseconds since the Unix epoch.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct Time(pub u64);

impl Time {
    /// The latest start time of a run: the year 9000, because years are printed with four digits.
    pub const LATEST_START: Time = Time::from_unix_s(221_845_392_000);

    /// The moment `seconds` after the Unix epoch.
    pub const fn from_unix_s(seconds: u64) -> Time {
        Time(seconds * 1_000_000)
    }
    /// The moment `ms` milliseconds after the Unix epoch.
    pub const fn from_unix_ms(ms: u64) -> Time {
        Time(ms * 1000)
    }
    /// Redis's `mstime()`: whole milliseconds since the Unix epoch.
    pub const fn unix_ms(self) -> u64 {
        self.0 / 1000
    }
    /// Redis's `server.unixtime`: whole seconds since the Unix epoch.
    pub const fn unix_s(self) -> u64 {
        self.0 / 1_000_000
    }
    /// The instant `micros` microseconds later.
    pub const fn plus_micros(self, micros: u64) -> Time {
        Time(self.0 + micros)
    }
    /// The microseconds elapsed since `earlier`; 0 if `earlier` is later.
    pub const fn micros_since(self, earlier: Time) -> u64 {
        self.0.saturating_sub(earlier.0)
    }
    /// The whole milliseconds elapsed since `earlier`; 0 if `earlier` is later.
    pub const fn since(self, earlier: Time) -> Millis {
        Millis(self.micros_since(earlier) / 1000)
    }
}

impl Add<Millis> for Time {
    type Output = Time;
    fn add(self, wait: Millis) -> Time {
        Time(self.0.saturating_add(wait.micros()))
    }
}

impl AddAssign<Millis> for Time {
    fn add_assign(&mut self, wait: Millis) {
        *self = *self + wait;
    }
}

impl Sub<Millis> for Time {
    type Output = Time;
    fn sub(self, wait: Millis) -> Time {
        Time(self.0.saturating_sub(wait.micros()))
    }
}

/// A duration in milliseconds, the unit of Redis Cluster's timers.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct Millis(pub u64);

impl Millis {
    /// A duration of whole seconds.
    pub const fn from_s(seconds: u64) -> Millis {
        Millis(seconds * 1000)
    }
    /// The duration in microseconds, saturating at `u64::MAX`.
    pub const fn micros(self) -> u64 {
        self.0.saturating_mul(1000)
    }
}

impl fmt::Display for Millis {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ms", self.0)
    }
}
