//! Truncates a story to what was known at an earlier time, so that a view of that time does not reveal later events.

use super::{ChapterKind, Story, StoryElection, StoryOutcome};
use slotlab_common::primitives::{Millis, Time};

impl Story {
    /// The story as it was known at `now`. `None` if it was not known yet.
    pub fn until(&self, now: Time) -> Option<Story> {
        if now < self.known_since {
            return None;
        }
        let last = self.chapters.last().map_or(self.began, |chapter| chapter.at);
        let outcome = self.outcome_history.iter().rev().find(|(at, _)| *at <= now);
        let outages = self.outage_history.iter().rev().find(|(at, _)| *at <= now);
        let [outage, cluster_outage] = outages.map_or([None; 2], |(_, both)| *both);
        let agreed = self
            .first_chapter(|kind| kind == ChapterKind::MarkedFail)
            .is_some_and(|it| it.at <= now);
        let suspected = self
            .first_chapter(|kind| kind == ChapterKind::Suspected)
            .is_some_and(|it| it.at <= now);
        let elections = self.elections.iter().filter(|election| election.at <= now);
        Some(Story {
            slots: self.slots.clone(),
            also_failed: self.also_failed.clone(),
            other_slots: self.other_slots.clone(),
            chapters: self.chapters.iter().copied().filter(|chapter| chapter.at <= now).collect(),
            agreeing_masters: if agreed { self.agreeing_masters.clone() } else { Vec::new() },
            requires_full_coverage: self.requires_full_coverage && agreed,
            node_timeout: if suspected { self.node_timeout } else { Millis(0) },
            elections: elections.map(|election| truncate_election(election, now)).collect(),
            outcome: outcome.map_or(StoryOutcome::Open, |(_, outcome)| outcome.clone()),
            outage,
            cluster_outage,
            writes: self.writes.until(now, &self.recovered),
            recovered: self.recovered.iter().filter(|(_, at)| *at <= now).copied().collect(),
            first_late_loss: self.first_late_loss.filter(|at| *at <= now),
            request_timed_out: self.request_timed_out.filter(|at| *at <= now),
            has_slotless_reporter: self.has_slotless_reporter && agreed,
            is_complete: self.is_complete && last <= now,
            outcome_history: self
                .outcome_history
                .iter()
                .filter(|(at, _)| *at <= now)
                .cloned()
                .collect(),
            outage_history: self
                .outage_history
                .iter()
                .filter(|(at, _)| *at <= now)
                .copied()
                .collect(),
            ..*self
        })
    }

    /// Whether the story ever had a matching outcome, even one that was later withdrawn.
    pub fn had_outcome(&self, predicate: impl Fn(&StoryOutcome) -> bool) -> bool {
        self.outcome_history.iter().any(|(_, outcome)| predicate(outcome))
    }

    /// Records `outcome` as the story's outcome from `at` on.
    pub(super) fn set_outcome(&mut self, outcome: StoryOutcome, at: Time) {
        self.outcome_history.push((at, outcome.clone()));
        self.outcome = outcome;
    }
}

fn truncate_election(election: &StoryElection, now: Time) -> StoryElection {
    let mut election = election.clone();
    election.ballots.retain(|ballot| ballot.at <= now);
    for ballot in &mut election.ballots {
        ballot.counted_at = ballot.counted_at.filter(|at| *at <= now);
    }
    election
}
