//! Computes a story's measurements, such as detection time and lost writes. Each carries a point in time that the UI
//! can jump to.

use super::{ChapterKind, Fault, Story, StoryOutcome};
use slotlab_common::primitives::Time;

/// What is measured.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Metric {
    /// The time from the failure to the first `PFAIL`.
    DetectionTime,
    /// The time from the first `PFAIL` to `FAIL`.
    AgreementTime,
    /// The time from `FAIL`, or from a manual failover request, until a replica had the votes or took over without any.
    ElectionTime,
    /// How long its slots were without service; until now, if they still are.
    SlotDowntime,
    /// How long the whole cluster refused commands because of it; until now, if it still does.
    ClusterDowntime,
    /// The number of rejected writes.
    Refused,
    /// The number of writes without a reply. Omitted if there are none.
    Unanswered,
    /// The number of acknowledged writes that were lost. Omitted while it is 0 but a failover or restart may still lose
    /// some.
    Lost,
}

/// One measurement of a story.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StoryMeasurement {
    /// What it measures.
    pub metric: Metric,
    /// A duration in microseconds, or a count.
    pub value: u64,
    /// The point in time that the measurement links to.
    pub at: Option<Time>,
}

/// The maximum time that a vote is in flight unless it is delayed, in microseconds.
const MAX_VOTE_FLIGHT_US: u64 = 100_000;

impl Story {
    /// When the deciding vote was cast. This is used instead of when it was counted, so that a jump there shows the
    /// vote in flight.
    fn deciding_vote_at(&self) -> Option<Time> {
        let StoryOutcome::TookOver { at, .. } = self.outcome else { return None };
        let ballots = &self.winning_election()?.ballots;
        let cast = ballots.iter().filter(|ballot| ballot.denial.is_none() && ballot.at <= at);
        // A delayed vote decided nothing until it arrived.
        cast.map(|ballot| ballot.at)
            .max()
            .filter(|cast| at.micros_since(*cast) < MAX_VOTE_FLIGHT_US)
    }

    /// All measurements that are known at `now`.
    pub fn measurements(&self, now: Time) -> Vec<StoryMeasurement> {
        let mut results = Vec::new();
        let mut since = self.began;
        let mut add = |metric, at: Option<Time>| {
            if let Some(at) = at {
                results.push(StoryMeasurement {
                    metric,
                    value: at.micros_since(since),
                    at: Some(at),
                });
                since = at;
            }
        };
        // A forced failover does not wait for these steps.
        let is_before_takeover =
            |step: &Time| !matches!(self.outcome, StoryOutcome::TookOver { at, .. } if at < *step);
        let first = |kind| {
            self.first_chapter(|other| other == kind).map(|it| it.at).filter(is_before_takeover)
        };
        add(Metric::DetectionTime, first(ChapterKind::Suspected));
        add(Metric::AgreementTime, first(ChapterKind::MarkedFail));
        if let StoryOutcome::TookOver { at, .. } = self.outcome {
            add(Metric::ElectionTime, Some(self.deciding_vote_at().unwrap_or(at)));
        }
        let outages =
            [(Metric::SlotDowntime, self.outage), (Metric::ClusterDowntime, self.cluster_outage)];
        for (metric, outage) in outages {
            let Some(outage) = outage else { continue };
            let mut to = outage.to.unwrap_or(now);
            // Once its own slots are served, the cluster is not entirely down, although other masters may still refuse
            // for a while.
            let slots_back = self
                .outage
                .and_then(|slots_back| slots_back.to)
                .filter(|served| outage.from < *served);
            if let (Metric::ClusterDowntime, Some(served)) = (metric, slots_back) {
                to = to.min(served);
            }
            results.push(StoryMeasurement {
                metric,
                value: to.micros_since(outage.from),
                at: Some(to),
            });
        }
        let writes = &self.writes;
        let mut count = |metric, times: &[Time]| {
            let at = times.first().copied();
            results.push(StoryMeasurement { metric, value: times.len() as u64, at });
        };
        if writes.observed_since.is_some() {
            count(Metric::Refused, &writes.refused);
        }
        if !writes.unanswered.is_empty() {
            count(Metric::Unanswered, &writes.unanswered);
        }
        let is_decided = self.is_complete
            || self.fault == Fault::Unreachable
            || !matches!(self.outcome, StoryOutcome::Open | StoryOutcome::Stuck { .. });
        if writes.observed_since.is_some() && is_decided || !writes.lost.is_empty() {
            count(Metric::Lost, &writes.lost);
        }
        results
    }
}
