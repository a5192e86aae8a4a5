//! Determines why one replica was elected rather than another, by comparing their ranks and election delays.
//!
//! In Redis the replica with the highest replication offset requests votes first, a second before the next one. A
//! random delay decides among equals (`clusterHandleSlaveFailover`, `clusterGetSlaveRank`). The text is formatted in
//! `reason`.

use super::{Fault, Story, StoryElection, StoryOutcome};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Time;

/// The delay before a replica requests votes after learning of the failure, and the rank and offset behind it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ElectionDelay {
    /// When the election was scheduled.
    pub(super) since: Time,
    /// Whether its server breaks ties by node id, and lets the best replica skip the delay.
    pub(super) is_ranked: bool,
    /// The number of other replicas with a higher replication offset.
    pub rank: u32,
    /// How long it waits, in milliseconds.
    pub delay: u64,
    /// Its replication offset.
    pub offset: u64,
}

/// Another replica of the same master, as it was when the candidate requested votes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct OtherReplica {
    /// The replica.
    pub node: ContainerIx,
    /// Its own election delay, if it had scheduled an election.
    pub election_delay: Option<ElectionDelay>,
    /// Whether it was down, frozen or cut off.
    pub is_unavailable: bool,
}

/// Why a candidate requested votes rather than another replica.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ElectionReason {
    /// The master has no other replica.
    OnlyReplica,
    /// All other replicas were down, paused or partitioned.
    OnlyAvailable,
    /// It had a higher offset than the next replica. The fields are its own delay, that replica, and that replica's
    /// delay.
    HigherOffset(ElectionDelay, ContainerIx, ElectionDelay),
    /// It had the same offset as the next replica, and a shorter random delay. The fields are as in `HigherOffset`.
    ShorterDelay(ElectionDelay, ContainerIx, ElectionDelay),
    /// It had the same offset as the next replica and a longer random delay, but learnt of the failure sooner, or its
    /// cron tick (ten a second) came first. The fields are as in `HigherOffset`.
    EarlierStart(ElectionDelay, ContainerIx, ElectionDelay),
    /// This other replica requested votes earlier, and did not get enough.
    OtherFailed(ContainerIx),
    /// This other replica had already won, which the candidate did not know yet.
    OtherAlreadyWon(ContainerIx),
}

impl ElectionDelay {
    /// Whether a replica that asked for votes at this moment did not wait for a delay.
    pub(super) fn was_skipped(&self, asked_at: Time) -> bool {
        self.is_ranked && (self.delay == 0 || asked_at < self.due_at())
    }

    /// The time from which it may request votes.
    fn due_at(&self) -> Time {
        self.since.plus_micros(self.delay * 1000)
    }
}

impl Story {
    /// Why this candidate requested votes rather than another. `None` for a manual failover, or if too little is known.
    pub fn reason(&self, election: &StoryElection) -> Option<ElectionReason> {
        if self.fault == Fault::ManualFailover {
            return None;
        }
        let asked_before = |other: &&StoryElection| {
            other.at < election.at && other.candidate != election.candidate
        };
        if let Some(first) = self.elections.iter().rev().find(asked_before) {
            let won =
                matches!(self.outcome, StoryOutcome::TookOver { at, .. } if at <= election.at);
            let winner = self.winning_election().filter(|_| won).map(|won| won.candidate);
            return Some(winner.map_or(
                ElectionReason::OtherFailed(first.candidate),
                ElectionReason::OtherAlreadyWon,
            ));
        }
        if election.other_replicas.is_empty() {
            return Some(ElectionReason::OnlyReplica);
        }
        let mut available =
            election.other_replicas.iter().filter(|rival| !rival.is_unavailable).peekable();
        if available.peek().is_none() {
            return Some(ElectionReason::OnlyAvailable);
        }
        let own_delay = election.election_delay?;
        let delays = available.filter_map(|rival| Some((rival.node, rival.election_delay?)));
        let (next, next_delay) = delays.min_by_key(|(_, delay)| delay.due_at())?;
        Some(match next_delay.offset < own_delay.offset {
            true => ElectionReason::HigherOffset(own_delay, next, next_delay),
            false if next_delay.delay < own_delay.delay => {
                ElectionReason::EarlierStart(own_delay, next, next_delay)
            }
            false => ElectionReason::ShorterDelay(own_delay, next, next_delay),
        })
    }
}
