//! Elections: who asks, who votes, who does not and why. Replicas have no vote, and their saying so is left
//! out.

use super::reader::{Sign, Stories};
use super::turn::ElectionDelay;
use super::{Ballot, ChapterKind, ToldElection};
use crate::shapes::Fact;
use crate::shapes::fact::Denial;
use crate::shapes::spec::ContainerIx;
use crate::sim::World;
use crate::words::NodeId;

impl Stories {
    pub(super) fn vote(&mut self, world: &World, ix: ContainerIx, fact: &Fact, sign: Sign) {
        let who = |id: &NodeId| world.had_id(*id);
        match fact {
            Fact::ElectionScheduled { delay, rank, offset } => {
                let (delay, rank, offset) = (*delay, *rank, *offset);
                let is_ranked = world
                    .node(ix)
                    .is_some_and(|node| node.config().profile().rules().ranked_elections);
                self.house.get_mut(ix).turn =
                    Some(ElectionDelay { since: sign.at, is_ranked, rank, delay, offset });
            }
            Fact::RankUpdated { rank, added } => {
                if let Some(turn) = &mut self.house.get_mut(ix).turn {
                    (turn.rank, turn.delay) = (*rank, turn.delay + added);
                }
            }
            Fact::ElectionStarted { epoch, needed } => self.asks(ix, epoch.0, *needed, sign),
            Fact::Voted { candidate, epoch } => {
                let Some(of) = who(candidate) else { return };
                self.house.get_mut(ix).voted = Some((epoch.0, of));
                self.ballot(of, ix, None, sign);
            }
            Fact::VoteDenied { candidate, why } if *why != Denial::IAmReplica => {
                if let Some(of) = who(candidate) {
                    self.ballot(of, ix, Some(*why), sign);
                }
            }
            Fact::VoteReceived { from, .. } => {
                let from = who(from);
                let Some(election) = self.election_of(ix) else { return };
                for ballot in election.ballots.iter_mut().filter(|b| Some(b.by) == from) {
                    ballot.counted.get_or_insert(sign.at);
                }
            }
            _ => {}
        }
    }

    fn asks(&mut self, candidate: ContainerIx, epoch: u64, needed: u32, sign: Sign) {
        let masters = self.seen.as_ref().map(|seen| seen.1.owners()).unwrap_or_default();
        let away = masters.iter().copied().filter(|ix| !self.house.takes_part(*ix)).collect();
        let turn = self.house.get(candidate).turn;
        let Some(began) = self.about_master_of(candidate).map(|story| story.began) else { return };
        let rivals = self.house.rivals(candidate, began);
        let Some(story) = self.about_master_of(candidate) else { return };
        let at = sign.at;
        story.elections.push(ToldElection {
            candidate,
            epoch,
            at,
            needed,
            masters,
            away,
            ballots: Vec::new(),
            turn,
            rivals,
        });
        story.add(ChapterKind::Asks, candidate, sign);
    }

    fn ballot(
        &mut self,
        candidate: ContainerIx,
        by: ContainerIx,
        denial: Option<Denial>,
        sign: Sign,
    ) {
        let voted = self.house.get(by).voted;
        let instead = match denial {
            Some(Denial::AlreadyVoted { epoch }) => voted.filter(|(own, _)| *own == epoch.0),
            _ => None,
        };
        let instead = instead.map(|(_, other)| other);
        let Some(election) = self.election_of(candidate) else { return };
        election.ballots.push(Ballot { by, at: sign.at, denial, instead, counted: None });
        if let Some(story) = self.about_master_of(candidate) {
            story.add(denial.map_or(ChapterKind::Vote, ChapterKind::Refusal), by, sign);
        }
    }

    /// The last election of a candidate.
    fn election_of(&mut self, candidate: ContainerIx) -> Option<&mut ToldElection> {
        let elections = &mut self.about_master_of(candidate)?.elections;
        elections.iter_mut().rev().find(|election| election.candidate == candidate)
    }
}
