//! The runs of one case, summed up. Its size does not depend on their number, nor its contents on their order.

use super::trial::Outcome;
use crate::words::Millis;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// How a failure affects the cluster's availability. A slot is served if it accepts writes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Verdict {
    /// Every slot is served throughout.
    StaysUp,
    /// Some slots are not served for a while, and then all are.
    FailsOver,
    /// Some slots are not served until the cluster is repaired.
    StaysDown,
    /// Different seeds gave different verdicts. A single run never has this verdict.
    Mixed,
}

impl Verdict {
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Verdict::StaysUp => "stays-up",
            Verdict::FailsOver => "fails-over",
            Verdict::StaysDown => "stays-down",
            Verdict::Mixed => "mixed",
        }
    }

    pub(super) const fn of(outcome: &Outcome) -> Verdict {
        match outcome.downtime {
            None => Verdict::StaysDown,
            Some(Millis(0)) => Verdict::StaysUp,
            Some(_) => Verdict::FailsOver,
        }
    }
}

/// A summary of the runs of one [`Case`](super::Case), one run per seed.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Tally {
    /// How many runs had each downtime; None for those that stay down.
    downtimes: BTreeMap<Option<Millis>, u64>,
    lost_writes: Option<(u32, u32)>,
    /// The run that stays down, or else is down longest, with its seed.
    worst: Option<(u64, Outcome)>,
}

impl Tally {
    pub(super) fn add(&mut self, seed: u64, outcome: Outcome) {
        *self.downtimes.entry(outcome.downtime).or_default() += 1;
        if let Some(lost) = outcome.lost_writes {
            let (min, max) = self.lost_writes.unwrap_or((lost, lost));
            self.lost_writes = Some((min.min(lost), max.max(lost)));
        }
        let rank = |seed: u64, run: &Outcome| {
            (run.downtime.is_none(), run.downtime, run.lost_writes, Reverse(seed))
        };
        if self
            .worst
            .as_ref()
            .is_none_or(|(known, worst)| rank(*known, worst) < rank(seed, &outcome))
        {
            self.worst = Some((seed, outcome));
        }
    }

    /// The number of runs so far.
    pub fn runs(&self) -> u64 {
        self.downtimes.values().sum()
    }

    /// The number of runs with this verdict. Always 0 for [`Verdict::Mixed`].
    pub fn count(&self, verdict: Verdict) -> u64 {
        let with = |downtime| self.downtimes.get(&downtime).copied().unwrap_or(0);
        match verdict {
            Verdict::StaysUp => with(Some(Millis(0))),
            Verdict::StaysDown => with(None),
            Verdict::FailsOver => self.runs() - with(None) - with(Some(Millis(0))),
            Verdict::Mixed => 0,
        }
    }

    /// The verdict that all runs share, or [`Verdict::Mixed`] if they differ.
    ///
    /// **A tally without runs returns [`Verdict::StaysUp`].** Check [`Tally::runs`] if the report
    /// may not have run, or may have stopped with an error.
    pub fn verdict(&self) -> Verdict {
        let all = [Verdict::StaysUp, Verdict::FailsOver, Verdict::StaysDown];
        all.into_iter()
            .find(|verdict| self.count(*verdict) == self.runs())
            .unwrap_or(Verdict::Mixed)
    }

    /// Whether the cluster stayed down in any run. False if there are no runs.
    pub fn can_stay_down(&self) -> bool {
        0 < self.count(Verdict::StaysDown)
    }

    /// The minimum, median and maximum time for which at least one slot was not served.
    ///
    /// Runs that stay up count as zero, and runs that stay down are left out. Returns `None` if
    /// that leaves no runs.
    pub fn downtime(&self) -> Option<[Millis; 3]> {
        let recovered = self.runs() - self.count(Verdict::StaysDown);
        let nth = |mut rank: u64| {
            let mut counts =
                self.downtimes.iter().filter_map(|(downtime, count)| Some(((*downtime)?, *count)));
            counts
                .find(|(_, count)| rank.checked_sub(*count).map(|left| rank = left).is_none())
                .map(|(downtime, _)| downtime)
        };
        let last = recovered.checked_sub(1)?;
        Some([nth(0)?, Millis(nth(last / 2)?.0.midpoint(nth(recovered / 2)?.0)), nth(last)?])
    }

    /// The minimum and maximum number of acknowledged writes lost in a run.
    ///
    /// Runs in which the number is unknown, for example because the slot's owner stays down, are
    /// left out. Returns `None` if that leaves no runs.
    pub fn lost_writes(&self) -> Option<(u32, u32)> {
        self.lost_writes
    }

    pub(crate) fn worst(&self) -> Option<&(u64, Outcome)> {
        self.worst.as_ref()
    }
}

#[cfg(test)]
mod tests {
    use super::{Millis, Outcome, Tally, Verdict};

    fn tally(runs: impl Iterator<Item = (u64, Option<u64>)>) -> Tally {
        let mut tally = Tally::default();
        for (seed, downtime) in runs {
            let downtime = downtime.map(Millis);
            tally.add(
                seed,
                Outcome {
                    downtime,
                    full_outage: None,
                    lost_writes: None,
                    promotions: 0,
                    causes: Vec::new(),
                },
            );
        }
        tally
    }

    #[test]
    fn runs_that_disagree_are_counted_apart_in_any_order() {
        let runs =
            [(0, Some(700)), (1, None), (2, Some(100)), (3, Some(300)), (4, None), (5, Some(100))];
        let sum = tally(runs.into_iter());
        assert_eq!(sum, tally(runs.into_iter().rev()));
        assert_eq!(
            (sum.verdict(), sum.count(Verdict::FailsOver), sum.count(Verdict::StaysDown)),
            (Verdict::Mixed, 4, 2)
        );
        assert_eq!(sum.downtime(), Some([100, 200, 700].map(Millis)));
        assert_eq!(sum.worst().map(|(seed, _)| *seed), Some(1));
    }
}
