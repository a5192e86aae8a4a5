//! The numbers of a story. Each knows its moment, so that it can lead there.

use super::{ChapterKind, Fault, Story, StoryOutcome};
use crate::words::Time;

/// What is measured.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Measure {
    /// From the failure to the first suspicion.
    Noticed,
    /// From there to the agreement.
    Agreed,
    /// From there (or from the request, if it was a person's) until a replica had the votes, or took over
    /// without any.
    Elected,
    /// How long its slots were without service; until now, if they still are.
    WithoutService,
    /// How long the whole cluster refused commands because of it; until now, if it still does.
    AllRefused,
    /// Writes that were refused.
    Refused,
    /// Writes that had no answer, if there were any.
    Unanswered,
    /// Acknowledged writes that are gone. Absent while none is, but a failover or restart may still lose some.
    Lost,
}

/// A number.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Number {
    /// What it measures.
    pub measure: Measure,
    /// Microseconds, or how many.
    pub value: u64,
    /// Where it leads.
    pub at: Option<Time>,
}

/// The maximum time that a vote is in flight unless it is delayed, in microseconds.
const MAX_VOTE_FLIGHT_US: u64 = 100_000;

impl Story {
    /// When the master cast its vote that decided who takes over: what is worth seeing is the vote on its way,
    /// not that it was counted.
    fn decided(&self) -> Option<Time> {
        let StoryOutcome::TookOver { at, .. } = self.outcome else { return None };
        let ballots = &self.won()?.ballots;
        let cast = ballots.iter().filter(|ballot| ballot.denial.is_none() && ballot.at <= at);
        // A delayed vote decided nothing until it arrived.
        cast.map(|ballot| ballot.at)
            .max()
            .filter(|cast| at.micros_since(*cast) < MAX_VOTE_FLIGHT_US)
    }

    /// All that is known by now.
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
            // As soon as its own slots are served somebody is answered, though others may refuse for a while.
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
