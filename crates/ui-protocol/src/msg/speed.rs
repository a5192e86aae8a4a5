//! How fast virtual time runs beside the learner's.

use serde::{Deserialize, Serialize};

/// A rate: virtual time for wall time, as a fraction.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Speed {
    /// Virtual time.
    pub virtual_part: u32,
    /// Wall time.
    pub wall_part: u32,
}

/// The fixed speeds that can be chosen, the slowest first.
pub const LADDER: [Speed; 10] = [
    // A vote is on its way for two seconds.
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

/// The rung of real time.
pub const REAL_TIME: usize = 5;

/// How fast time runs, as the learner chose it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub enum Tempo {
    /// The director decides (`slotlab::session::director`).
    #[default]
    Auto,
    /// Always at this rung of the ladder.
    Fixed(usize),
}

impl Tempo {
    /// All that can be chosen, in the order of the menu.
    pub fn all() -> impl Iterator<Item = Tempo> {
        [Tempo::Auto].into_iter().chain((0..LADDER.len()).map(Tempo::Fixed))
    }
    /// One rung up or down; from Auto it starts at real time.
    pub fn step(self, faster: bool) -> Tempo {
        let rung = self.rung();
        Tempo::Fixed(if faster { (rung + 1).min(LADDER.len() - 1) } else { rung.saturating_sub(1) })
    }
    /// Its rung; real time's for Auto.
    pub fn rung(self) -> usize {
        match self {
            Tempo::Auto => REAL_TIME,
            Tempo::Fixed(rung) => rung,
        }
    }
    /// As it is kept for the next visit: `auto`, or the virtual and the wall part.
    pub fn kept(self) -> String {
        match self {
            Tempo::Auto => "auto".into(),
            Tempo::Fixed(rung) => {
                format!("{}/{}", LADDER[rung].virtual_part, LADDER[rung].wall_part)
            }
        }
    }
    /// What was kept; Auto if there is no such speed (any more).
    pub fn of_kept(kept: &str) -> Tempo {
        Tempo::all().find(|tempo| tempo.kept() == kept).unwrap_or_default()
    }
}

impl Speed {
    const fn of(virtual_part: u32, wall_part: u32) -> Speed {
        Speed { virtual_part, wall_part }
    }
    /// As people write it: `0.001×`, `20×`.
    pub fn text(self) -> String {
        format!("{}×", f64::from(self.virtual_part) / f64::from(self.wall_part))
    }
    /// Virtual microseconds for `wall` microseconds, and what is left for the next time (in
    /// `wall_part`s of a microsecond).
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
        let slowest = LADDER[0];
        let (mut passed, mut carry) = (0, 0);
        for _ in 0..600 {
            let (step, left) = slowest.advance(16_667, carry);
            passed += step;
            carry = left;
        }
        assert_eq!(passed, 600 * 16_667 / 10_000);
    }

    #[test]
    fn what_was_kept_is_chosen_again() {
        for tempo in Tempo::all() {
            assert_eq!(Tempo::of_kept(&tempo.kept()), tempo);
        }
        assert_eq!(Tempo::of_kept("3/7"), Tempo::Auto);
        assert_eq!(LADDER[0].text(), "0.0001×");
    }
}
