//! Determines why one replica was elected rather than another, by comparing their ranks and election delays.
//!
//! In Redis the replica with the highest replication offset requests votes first, a second before the next one. A
//! random delay decides among equals (`clusterHandleSlaveFailover`, `clusterGetSlaveRank`). The text is formatted in
//! `reason`.

use super::{Fault, Story, StoryOutcome, ToldElection};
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
pub struct Rival {
    /// The replica.
    pub who: ContainerIx,
    /// Its own election delay, if it had scheduled an election.
    pub turn: Option<ElectionDelay>,
    /// Whether it was down, frozen or cut off.
    pub away: bool,
}

/// Why a candidate requested votes rather than another replica.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reason {
    /// The master has no other replica.
    Only,
    /// All other replicas were down, paused or partitioned.
    OnlyLeft,
    /// It had a higher offset than the next replica. The fields are its own delay, that replica, and that replica's
    /// delay.
    Data(ElectionDelay, ContainerIx, ElectionDelay),
    /// It had the same offset as the next replica, and a shorter random delay. The fields are as in `Data`.
    Luck(ElectionDelay, ContainerIx, ElectionDelay),
    /// It had the same offset as the next replica and a longer random delay, but learnt of the failure sooner, or its
    /// cron tick (ten a second) came first. The fields are as in `Data`.
    Chance(ElectionDelay, ContainerIx, ElectionDelay),
    /// This other replica requested votes earlier, and did not get enough.
    Second(ContainerIx),
    /// This other replica had already won, which the candidate did not know yet.
    Late(ContainerIx),
}

impl ElectionDelay {
    /// Whether a replica that asked for votes at this moment did not wait for a delay.
    pub(super) fn was_skipped(&self, asked: Time) -> bool {
        self.is_ranked && (self.delay == 0 || asked < self.due_at())
    }

    /// The time from which it may request votes.
    fn due_at(&self) -> Time {
        self.since.plus_micros(self.delay * 1000)
    }
}

impl Story {
    /// Why this candidate requested votes rather than another. `None` for a manual failover, or if too little is known.
    pub fn reason(&self, election: &ToldElection) -> Option<Reason> {
        if self.fault == Fault::Handover {
            return None;
        }
        let asked_before =
            |other: &&ToldElection| other.at < election.at && other.candidate != election.candidate;
        if let Some(first) = self.elections.iter().rev().find(asked_before) {
            let won =
                matches!(self.outcome, StoryOutcome::TookOver { at, .. } if at <= election.at);
            let winner = self.won().filter(|_| won).map(|won| won.candidate);
            return Some(winner.map_or(Reason::Second(first.candidate), Reason::Late));
        }
        if election.rivals.is_empty() {
            return Some(Reason::Only);
        }
        let mut there = election.rivals.iter().filter(|rival| !rival.away).peekable();
        if there.peek().is_none() {
            return Some(Reason::OnlyLeft);
        }
        let mine = election.turn?;
        let turns = there.filter_map(|rival| Some((rival.who, rival.turn?)));
        let (next, theirs) = turns.min_by_key(|(_, turn)| turn.due_at())?;
        Some(match theirs.offset < mine.offset {
            true => Reason::Data(mine, next, theirs),
            false if theirs.delay < mine.delay => Reason::Chance(mine, next, theirs),
            false => Reason::Luck(mine, next, theirs),
        })
    }
}
