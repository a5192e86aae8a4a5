//! The `instantaneous_*` fields of INFO: how fast some totals grew over the last 16 runs of the cron.
//!
//! In Redis: `trackInstantaneousMetric` (server.c).

use slotlab_common::primitives::Time;
use std::collections::VecDeque;

const INTERVALS: usize = 16;
/// The usual total length of the sampled intervals. A server that has fewer samples counts the missing ones as idle.
const WINDOW_US: u64 = 1_600_000;

/// Recent samples of `N` totals, the oldest first.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Rates<const N: usize>(VecDeque<(Time, [u64; N])>);

impl<const N: usize> Rates<N> {
    pub(super) fn sample(&mut self, now: Time, totals: [u64; N]) {
        if INTERVALS < self.0.len() {
            self.0.pop_front();
        }
        self.0.push_back((now, totals));
    }

    pub(super) fn per_second(&self) -> [u64; N] {
        let Some(((from, old), (to, new))) = self.0.front().zip(self.0.back()) else {
            return [0; N];
        };
        let span_us = to.0.saturating_sub(from.0).max(WINDOW_US);
        std::array::from_fn(|at| new[at].saturating_sub(old[at]) * 1_000_000 / span_us)
    }
}

#[cfg(test)]
mod tests {
    use super::{Rates, Time};

    #[test]
    fn a_rate_follows_the_load_and_falls_to_zero_after_it() {
        let mut rates = Rates::default();
        let mut run = |ticks: std::ops::Range<u64>| {
            ticks.for_each(|tick| rates.sample(Time(tick * 100_000), [tick.min(30) * 5]));
            rates.per_second()
        };
        assert_eq!([run(0..9), run(9..31), run(31..47)], [[25], [50], [0]]);
    }
}
