//! Playback speeds: how fast virtual time runs relative to wall-clock time.

use serde::{Deserialize, Serialize};

/// The ratio of virtual time to wall-clock time, as a fraction.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Speed {
    /// The numerator: virtual time.
    pub virtual_part: u32,
    /// The denominator: wall-clock time.
    pub wall_part: u32,
}

/// The fixed speeds that can be chosen, the slowest first.
pub const FIXED_SPEEDS: [Speed; 10] = [
    // At this speed a vote is in flight for two seconds.
    Speed::of(1, 10_000),
    Speed::of(1, 1_000),
    Speed::of(1, 100),
    Speed::of(1, 10),
    Speed::of(1, 2),
    Speed::of(1, 1),
    Speed::of(2, 1),
    Speed::of(5, 1),
    Speed::of(20, 1),
    Speed::of(100, 1),
];

/// The index of real-time speed in `FIXED_SPEEDS`.
pub const REAL_TIME: usize = 5;

/// The playback speed that the user chose.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum PlaybackSpeed {
    /// The speed follows the narration: the session's playback director chooses it.
    #[default]
    Auto,
    /// The speed at this index of `FIXED_SPEEDS`.
    Fixed(usize),
}

impl PlaybackSpeed {
    /// All that can be chosen, in the order of the menu.
    pub fn all() -> impl Iterator<Item = PlaybackSpeed> {
        [PlaybackSpeed::Auto].into_iter().chain((0..FIXED_SPEEDS.len()).map(PlaybackSpeed::Fixed))
    }
    /// The next faster or slower speed. From Auto, it steps from real time.
    pub fn step(self, faster: bool) -> PlaybackSpeed {
        let index = self.speed_index();
        PlaybackSpeed::Fixed(if faster {
            (index + 1).min(FIXED_SPEEDS.len() - 1)
        } else {
            index.saturating_sub(1)
        })
    }
    /// Its index in `FIXED_SPEEDS`; that of real time for Auto.
    pub fn speed_index(self) -> usize {
        match self {
            PlaybackSpeed::Auto => REAL_TIME,
            PlaybackSpeed::Fixed(index) => index,
        }
    }
    /// The stored form: `auto`, or a fraction such as `1/10`.
    pub fn to_stored(self) -> String {
        match self {
            PlaybackSpeed::Auto => "auto".into(),
            PlaybackSpeed::Fixed(index) => {
                format!("{}/{}", FIXED_SPEEDS[index].virtual_part, FIXED_SPEEDS[index].wall_part)
            }
        }
    }
    /// Parses the stored form. An unknown speed gives Auto.
    pub fn from_stored(stored: &str) -> PlaybackSpeed {
        PlaybackSpeed::all().find(|speed| speed.to_stored() == stored).unwrap_or_default()
    }
}

impl Speed {
    const fn of(virtual_part: u32, wall_part: u32) -> Speed {
        Speed { virtual_part, wall_part }
    }
    /// The speed as text, such as `0.001×` or `20×`.
    pub fn text(self) -> String {
        format!("{}×", f64::from(self.virtual_part) / f64::from(self.wall_part))
    }
    /// Converts `wall` microseconds to virtual microseconds. Also returns the remainder to pass as `carry` next time,
    /// in units of one `wall_part`th of a microsecond.
    pub fn advance(self, wall: u64, carry: u64) -> (u64, u64) {
        let parts = wall * u64::from(self.virtual_part) + carry;
        (parts / u64::from(self.wall_part), parts % u64::from(self.wall_part))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn slow_motion_loses_nothing_between_frames() {
        let slowest = FIXED_SPEEDS[0];
        let (mut passed, mut carry) = (0, 0);
        for _ in 0..600 {
            let (step, left) = slowest.advance(16_667, carry);
            passed += step;
            carry = left;
        }
        assert_eq!(passed, 600 * 16_667 / 10_000);
    }

    #[test]
    fn a_stored_speed_is_restored() {
        for speed in PlaybackSpeed::all() {
            assert_eq!(PlaybackSpeed::from_stored(&speed.to_stored()), speed);
        }
        assert_eq!(PlaybackSpeed::from_stored("3/7"), PlaybackSpeed::Auto);
        assert_eq!(FIXED_SPEEDS[0].text(), "0.0001×");
    }
}
