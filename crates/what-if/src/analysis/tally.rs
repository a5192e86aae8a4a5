//! Summarizes the runs of one failure case. A summary's size does not depend on the number of runs, nor its contents on
//! their order.

use super::application::{ClientCause, ClientOutcome};
use super::trial::Outcome;
use slotlab_common::primitives::Millis;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// A client that needs this much longer than the cluster is slow.
const MAX_LAG: Millis = Millis::from_s(20);

/// How a failure affects the cluster's availability and data. A slot is served if it accepts writes.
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
    /// Every slot is served in the end, but data from before the failure is missing.
    LosesData,
    /// There are no runs.
    Unknown,
}

impl Verdict {
    /// The verdicts that a single run can have.
    pub(super) const OF_RUNS: [Verdict; 4] =
        [Verdict::StaysUp, Verdict::FailsOver, Verdict::StaysDown, Verdict::LosesData];

    /// The untranslated word for this verdict, such as `stays-up`.
    pub const fn name(self) -> &'static str {
        match self {
            Verdict::StaysUp => "stays-up",
            Verdict::FailsOver => "fails-over",
            Verdict::StaysDown => "stays-down",
            Verdict::Mixed => "mixed",
            Verdict::LosesData => "loses-data",
            Verdict::Unknown => "unknown",
        }
    }

    pub(super) const fn of(outcome: &Outcome) -> Verdict {
        match outcome.downtime {
            None => Verdict::StaysDown,
            Some(_) if outcome.has_lost_data => Verdict::LosesData,
            Some(Millis(0)) => Verdict::StaysUp,
            Some(_) => Verdict::FailsOver,
        }
    }
}

/// A summary of a case's runs from the point of view of the chosen client library.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct ClientTally {
    /// How many runs had each downtime; None for those in which it has not recovered.
    downtimes: BTreeMap<Option<Millis>, u64>,
    duplicated: Option<(u32, u32)>,
    failed_but_applied: Option<(u32, u32)>,
}

impl ClientTally {
    fn of(run: &ClientOutcome) -> ClientTally {
        ClientTally {
            downtimes: [(run.downtime.ok(), 1)].into(),
            duplicated: run.duplicated.map(|count| (count, count)),
            failed_but_applied: run.failed_but_applied.map(|count| (count, count)),
        }
    }

    fn merge(&mut self, other: &ClientTally) {
        for (downtime, count) in &other.downtimes {
            *self.downtimes.entry(*downtime).or_default() += count;
        }
        self.duplicated = union(self.duplicated, other.duplicated);
        self.failed_but_applied = union(self.failed_but_applied, other.failed_but_applied);
    }

    pub(super) fn unrecovered_runs(&self) -> u64 {
        self.downtimes.get(&None).copied().unwrap_or(0)
    }
}

/// The smallest range that contains both.
fn union(a: Option<(u32, u32)>, b: Option<(u32, u32)>) -> Option<(u32, u32)> {
    a.into_iter().chain(b).reduce(|a, b| (a.0.min(b.0), a.1.max(b.1)))
}

/// The minimum, median and maximum of the runs that recover.
fn spread(downtimes: &BTreeMap<Option<Millis>, u64>) -> Option<[Millis; 3]> {
    let counts = || downtimes.iter().filter_map(|(downtime, count)| Some(((*downtime)?, *count)));
    let recovered: u64 = counts().map(|(_, count)| count).sum();
    let nth = |mut rank: u64| {
        counts()
            .find(|(_, count)| rank.checked_sub(*count).map(|left| rank = left).is_none())
            .map(|(downtime, _)| downtime)
    };
    let last = recovered.checked_sub(1)?;
    Some([nth(0)?, Millis(nth(last / 2)?.0.midpoint(nth(recovered / 2)?.0)), nth(last)?])
}

/// A summary of the runs of one [`Case`](super::Case), one run per seed.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Tally {
    /// How many runs had each downtime; None for those that stay down.
    downtimes: BTreeMap<Option<Millis>, u64>,
    /// How many runs had each of [`Verdict::OF_RUNS`].
    verdicts: [u64; 4],
    lost_writes: Option<(u32, u32)>,
    /// Whether the number of lost writes is unknown in a run that recovers.
    pub(super) has_unknown_loss: bool,
    /// The most slots that are down in a run.
    pub(super) slots_down: u32,
    pub(super) client: ClientTally,
    /// The run that loses data, or else stays down, or else is down longest, with its seed.
    /// With a client library, its downtime counts before that of the cluster.
    worst: Option<(u64, Outcome)>,
}

impl Tally {
    /// Adds a run; true if it is the worst so far.
    pub(super) fn add(&mut self, seed: u64, outcome: Outcome) -> bool {
        self.merge(&Tally {
            downtimes: [(outcome.downtime, 1)].into(),
            verdicts: Verdict::OF_RUNS.map(|it| u64::from(it == Verdict::of(&outcome))),
            lost_writes: outcome.lost_writes.map(|lost| (lost, lost)),
            has_unknown_loss: outcome.lost_writes.is_none() && outcome.downtime.is_some(),
            slots_down: outcome.slots_down,
            client: outcome.client.as_ref().map(ClientTally::of).unwrap_or_default(),
            worst: Some((seed, outcome)),
        })
    }

    /// The minimum, median and maximum downtime of the runs that have some and recover.
    pub(super) fn outage(&self) -> Option<[Millis; 3]> {
        let mut downtimes = self.downtimes.clone();
        downtimes.insert(Some(Millis(0)), 0);
        spread(&downtimes)
    }

    /// Adds the runs of another tally; true if the worst is among them.
    pub(super) fn merge(&mut self, other: &Tally) -> bool {
        for (downtime, count) in &other.downtimes {
            *self.downtimes.entry(*downtime).or_default() += count;
        }
        self.verdicts.iter_mut().zip(other.verdicts).for_each(|(total, count)| *total += count);
        self.lost_writes = union(self.lost_writes, other.lost_writes);
        self.client.merge(&other.client);
        self.has_unknown_loss |= other.has_unknown_loss;
        self.slots_down = self.slots_down.max(other.slots_down);
        let rank = |(seed, run): &(u64, Outcome)| {
            (
                run.has_lost_data,
                run.downtime.is_none(),
                run.client.as_ref().map(|client| client.downtime),
                run.downtime,
                run.lost_writes,
                Reverse(*seed),
            )
        };
        let is_worse = self.worst().map(rank) < other.worst().map(rank);
        if is_worse {
            self.worst.clone_from(&other.worst);
        }
        is_worse
    }

    /// The runs of all these tallies.
    pub(super) fn sum<'a>(all: impl IntoIterator<Item = &'a Tally>) -> Tally {
        let mut sum = Tally::default();
        all.into_iter().for_each(|tally| _ = sum.merge(tally));
        sum
    }

    /// The number of runs so far.
    pub fn runs(&self) -> u64 {
        self.downtimes.values().sum()
    }

    /// The number of runs with this verdict. Always 0 for [`Verdict::Mixed`].
    pub fn count(&self, verdict: Verdict) -> u64 {
        Verdict::OF_RUNS
            .iter()
            .position(|it| *it == verdict)
            .map_or(0, |index| self.verdicts[index])
    }

    /// The verdict that all runs share: [`Verdict::Mixed`] if they differ, and [`Verdict::Unknown`]
    /// if there are none.
    pub fn verdict(&self) -> Verdict {
        match self.runs() {
            0 => Verdict::Unknown,
            runs => Verdict::OF_RUNS
                .into_iter()
                .find(|it| self.count(*it) == runs)
                .unwrap_or(Verdict::Mixed),
        }
    }

    /// Whether data from before the failure is known to be missing after any run.
    pub fn can_lose_data(&self) -> bool {
        self.worst().is_some_and(|(_, run)| run.has_lost_data)
    }

    /// Whether any run stays down or loses data.
    pub(crate) fn is_fatal(&self) -> bool {
        self.can_stay_down() || self.can_lose_data()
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
        spread(&self.downtimes)
    }

    /// The minimum, median and maximum time for which the chosen client library could not write.
    ///
    /// Returns `None` if none is chosen, or if in any run it has not recovered after 120 s.
    pub fn client_downtime(&self) -> Option<[Millis; 3]> {
        spread(&self.client.downtimes).filter(|_| !self.has_unrecovered_client())
    }

    /// Whether in any run the chosen client library has not recovered after 120 s.
    pub fn has_unrecovered_client(&self) -> bool {
        0 < self.client.unrecovered_runs()
    }

    /// Whether the client has not recovered in some run, although the cluster recovers in every run.
    pub fn has_stuck_client(&self) -> bool {
        self.has_unrecovered_client() && !self.can_stay_down()
    }

    /// Whether the client has not recovered only because the cluster needs more than 120 s.
    pub(super) fn has_slow_cluster(&self) -> bool {
        self.has_stuck_client() && self.client_cause() == Some(ClientCause::ClusterDown)
    }

    /// The client's longest downtime, if it recovers much later than the cluster.
    pub(super) fn slow_client_downtime(&self) -> Option<Millis> {
        let ([.., cluster], [.., client]) = self.downtime().zip(self.client_downtime())?;
        (cluster.0 + MAX_LAG.0 < client.0).then_some(client)
    }

    pub(crate) fn has_client(&self) -> bool {
        !self.client.downtimes.is_empty()
    }

    /// Why the client has not recovered in the worst run.
    pub(crate) fn client_cause(&self) -> Option<ClientCause> {
        self.worst()?.1.client.as_ref()?.downtime.err()
    }

    /// The minimum and maximum number of writes in a run that were applied more than once.
    /// Returns `None` if no client library is chosen, or the number is unknown.
    pub fn duplicated_writes(&self) -> Option<(u32, u32)> {
        self.client.duplicated
    }

    /// The minimum and maximum number of writes in a run that were applied although their caller got an error. Returns
    /// `None` if no client library is chosen, or the number is unknown.
    pub fn failed_but_applied_writes(&self) -> Option<(u32, u32)> {
        self.client.failed_but_applied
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
            tally.add(seed, Outcome { downtime, ..Outcome::default() });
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
