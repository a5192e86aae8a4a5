//! Computes a story's measurements, such as detection time and lost writes. Each carries a point in time that the UI
//! can jump to.

use super::{ChapterKind, Fault, Story, StoryOutcome};
use slotlab_common::primitives::Time;

/// What is measured.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Measure {
    /// The time from the failure to the first `PFAIL`.
    Noticed,
    /// The time from the first `PFAIL` to `FAIL`.
    Agreed,
    /// The time from `FAIL`, or from a manual failover request, until a replica had the votes or took over without any.
    Elected,
    /// How long its slots were without service; until now, if they still are.
    WithoutService,
    /// How long the whole cluster refused commands because of it; until now, if it still does.
    AllRefused,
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
pub struct Number {
    /// What it measures.
    pub measure: Measure,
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
    fn decided(&self) -> Option<Time> {
        let StoryOutcome::TookOver { at, .. } = self.outcome else { return None };
        let ballots = &self.won()?.ballots;
        let cast = ballots.iter().filter(|ballot| ballot.denial.is_none() && ballot.at <= at);
        // A delayed vote decided nothing until it arrived.
        cast.map(|ballot| ballot.at)
            .max()
            .filter(|cast| at.micros_since(*cast) < MAX_VOTE_FLIGHT_US)
    }

    /// All measurements that are known at `now`.
    pub fn numbers(&self, now: Time) -> Vec<Number> {
        let mut numbers = Vec::new();
        let mut since = self.began;
        let mut add = |measure, at: Option<Time>| {
            if let Some(at) = at {
                numbers.push(Number { measure, value: at.micros_since(since), at: Some(at) });
                since = at;
            }
        };
        // A forced failover does not wait for these steps.
        let is_before_takeover =
            |step: &Time| !matches!(self.outcome, StoryOutcome::TookOver { at, .. } if at < *step);
        let first =
            |kind| self.first(|other| other == kind).map(|it| it.at).filter(is_before_takeover);
        add(Measure::Noticed, first(ChapterKind::Suspected));
        add(Measure::Agreed, first(ChapterKind::Agreed));
        if let StoryOutcome::TookOver { at, .. } = self.outcome {
            add(Measure::Elected, Some(self.decided().unwrap_or(at)));
        }
        let outages = [(Measure::WithoutService, self.outage), (Measure::AllRefused, self.down)];
        for (measure, outage) in outages {
            let Some(outage) = outage else { continue };
            let mut to = outage.to.unwrap_or(now);
            // Once its own slots are served, the cluster is not entirely down, although other masters may still refuse
            // for a while.
            let own = self.outage.and_then(|own| own.to).filter(|served| outage.from < *served);
            if let (Measure::AllRefused, Some(served)) = (measure, own) {
                to = to.min(served);
            }
            numbers.push(Number { measure, value: to.micros_since(outage.from), at: Some(to) });
        }
        let writes = &self.writes;
        let mut count = |measure, all: &[Time]| {
            let at = all.first().copied();
            numbers.push(Number { measure, value: all.len() as u64, at });
        };
        if writes.watched.is_some() {
            count(Measure::Refused, &writes.refused);
        }
        if !writes.unanswered.is_empty() {
            count(Measure::Unanswered, &writes.unanswered);
        }
        let is_decided = self.over
            || self.fault == Fault::Unreached
            || !matches!(self.outcome, StoryOutcome::Open | StoryOutcome::Stuck { .. });
        if writes.watched.is_some() && is_decided || !writes.lost.is_empty() {
            count(Measure::Lost, &writes.lost);
        }
        numbers
    }
}
