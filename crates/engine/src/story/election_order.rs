//! Why this replica took its master's place and no other: who could have asked for votes, in which order
//! they did, and what decided that order.
//!
//! In Redis the replica with the most of its master's stream asks first, a second before the next one; among
//! equals chance decides (`clusterHandleSlaveFailover`, `clusterGetSlaveRank`). Absent: the words (`reason`).

use super::{Fault, Story, StoryOutcome, ToldElection};
use crate::shapes::spec::ContainerIx;
use crate::words::Time;

/// When a replica may ask for votes after it heard of the failure, and what made it wait so long.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ElectionDelay {
    /// When that was settled.
    pub(super) since: Time,
    /// Whether its server breaks ties by node id, and lets the best replica skip the delay.
    pub(super) is_ranked: bool,
    /// How many others had more of their master's stream.
    pub rank: u32,
    /// How long it waits, in milliseconds.
    pub delay: u64,
    /// How far it had come in the stream.
    pub offset: u64,
}

/// Another replica of the same master, as it was when the candidate asked.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Rival {
    /// Which.
    pub who: ContainerIx,
    /// Its own turn, if it had one.
    pub turn: Option<ElectionDelay>,
    /// Whether it was down, frozen or cut off.
    pub away: bool,
}

/// Why a candidate and no other replica.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reason {
    /// The master has no other.
    Only,
    /// None of the others was there.
    OnlyLeft,
    /// It had more data than the next one.
    Data(ElectionDelay, ContainerIx, ElectionDelay),
    /// It had as much data as the next one, and the shorter random delay.
    Luck(ElectionDelay, ContainerIx, ElectionDelay),
    /// It had as much data as the next one and a longer random delay, but learnt of the failure sooner, or looked at
    /// its clock sooner: a node does so ten times a second.
    Chance(ElectionDelay, ContainerIx, ElectionDelay),
    /// This one had asked before it, and did not get enough votes.
    Second(ContainerIx),
    /// This one had won already, which it had not heard yet.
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
    /// Why it was this candidate's turn; None where a person chose it, or too little is known.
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
