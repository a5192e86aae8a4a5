//! Records elections in a failure's story: vote requests, granted votes, and refusals with their reasons. Refusals by
//! replicas are omitted, since replicas have no vote.

use super::election_order::ElectionDelay;
use super::reader::{EntryRef, Stories};
use super::{Ballot, ChapterKind, ToldElection};
use slotlab_common::model::Fact;
use slotlab_common::model::fact::Denial;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::NodeId;
use crate::sim::World;

impl Stories {
    pub(super) fn vote(&mut self, world: &World, ix: ContainerIx, fact: &Fact, cause: EntryRef) {
        let who = |id: &NodeId| world.had_id(*id);
        match fact {
            Fact::ElectionScheduled { delay, rank, offset } => {
                let (delay, rank, offset) = (*delay, *rank, *offset);
                let is_ranked = world
                    .node(ix)
                    .is_some_and(|node| node.config().profile().rules().ranked_elections);
                self.servers.get_mut(ix).election_delay =
                    Some(ElectionDelay { since: cause.at, is_ranked, rank, delay, offset });
            }
            Fact::RankUpdated { rank, added } => {
                if let Some(turn) = &mut self.servers.get_mut(ix).election_delay {
                    (turn.rank, turn.delay) = (*rank, turn.delay + added);
                }
            }
            Fact::ElectionStarted { epoch, needed } => {
                self.start_election(ix, epoch.0, *needed, cause)
            }
            Fact::Voted { candidate, epoch } => {
                let Some(of) = who(candidate) else { return };
                self.servers.get_mut(ix).voted = Some((epoch.0, of));
                self.ballot(of, ix, None, cause);
            }
            Fact::VoteDenied { candidate, why } if *why != Denial::IAmReplica => {
                if let Some(of) = who(candidate) {
                    self.ballot(of, ix, Some(*why), cause);
                }
            }
            Fact::VoteReceived { from, .. } => {
                let from = who(from);
                let Some(election) = self.election_of(ix) else { return };
                for ballot in election.ballots.iter_mut().filter(|b| Some(b.by) == from) {
                    ballot.counted.get_or_insert(cause.at);
                }
            }
            _ => {}
        }
    }

    fn start_election(&mut self, candidate: ContainerIx, epoch: u64, needed: u32, cause: EntryRef) {
        let masters = self.last_sample.as_ref().map(|seen| seen.1.owners()).unwrap_or_default();
        let away = masters.iter().copied().filter(|ix| !self.servers.is_active(*ix)).collect();
        let turn = self.servers.get(candidate).election_delay;
        let Some(began) = self.open_story_of_master(candidate).map(|story| story.began) else {
            return;
        };
        let rivals = self.servers.rivals(candidate, began);
        let Some(story) = self.open_story_of_master(candidate) else { return };
        let at = cause.at;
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
        story.add(ChapterKind::Asks, candidate, cause);
    }

    fn ballot(
        &mut self,
        candidate: ContainerIx,
        by: ContainerIx,
        denial: Option<Denial>,
        cause: EntryRef,
    ) {
        let voted = self.servers.get(by).voted;
        let instead = match denial {
            Some(Denial::AlreadyVoted { epoch }) => voted.filter(|(own, _)| *own == epoch.0),
            _ => None,
        };
        let instead = instead.map(|(_, other)| other);
        let Some(election) = self.election_of(candidate) else { return };
        election.ballots.push(Ballot { by, at: cause.at, denial, instead, counted: None });
        if let Some(story) = self.open_story_of_master(candidate) {
            story.add(denial.map_or(ChapterKind::Vote, ChapterKind::Refusal), by, cause);
        }
    }

    /// The last election of a candidate.
    fn election_of(&mut self, candidate: ContainerIx) -> Option<&mut ToldElection> {
        let elections = &mut self.open_story_of_master(candidate)?.elections;
        elections.iter_mut().rev().find(|election| election.candidate == candidate)
    }
}
