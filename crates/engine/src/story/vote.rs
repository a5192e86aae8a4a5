//! Records elections in a failure's story: vote requests, granted votes, and refusals with their reasons. Refusals by
//! replicas are omitted, since replicas have no vote.

use super::election_order::ElectionDelay;
use super::reader::{EntryRef, Stories};
use super::{Ballot, ChapterKind, StoryElection};
use crate::sim::World;
use slotlab_common::model::ServerEvent;
use slotlab_common::model::server_event::Denial;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::NodeId;

impl Stories {
    pub(super) fn vote(
        &mut self,
        world: &World,
        ix: ContainerIx,
        event: &ServerEvent,
        cause: EntryRef,
    ) {
        let container_of = |id: &NodeId| world.container_of_any_id(*id);
        match event {
            ServerEvent::ElectionScheduled { delay, rank, offset } => {
                let (delay, rank, offset) = (*delay, *rank, *offset);
                let is_ranked = world
                    .node(ix)
                    .is_some_and(|node| node.config().profile().rules().ranked_elections);
                self.servers.get_mut(ix).election_delay =
                    Some(ElectionDelay { since: cause.at, is_ranked, rank, delay, offset });
            }
            ServerEvent::RankUpdated { rank, added } => {
                if let Some(scheduled) = &mut self.servers.get_mut(ix).election_delay {
                    (scheduled.rank, scheduled.delay) = (*rank, scheduled.delay + added);
                }
            }
            ServerEvent::ElectionStarted { epoch, needed } => {
                self.start_election(ix, epoch.0, *needed, cause)
            }
            ServerEvent::Voted { candidate, epoch } => {
                let Some(candidate_ix) = container_of(candidate) else { return };
                self.servers.get_mut(ix).last_vote = Some((epoch.0, candidate_ix));
                self.ballot(candidate_ix, ix, None, cause);
            }
            ServerEvent::VoteDenied { candidate, why } if *why != Denial::VoterIsReplica => {
                if let Some(candidate_ix) = container_of(candidate) {
                    self.ballot(candidate_ix, ix, Some(*why), cause);
                }
            }
            ServerEvent::VoteReceived { from, .. } => {
                let from = container_of(from);
                let Some(election) = self.election_of(ix) else { return };
                for ballot in election.ballots.iter_mut().filter(|b| Some(b.voter) == from) {
                    ballot.counted_at.get_or_insert(cause.at);
                }
            }
            _ => {}
        }
    }

    fn start_election(&mut self, candidate: ContainerIx, epoch: u64, needed: u32, cause: EntryRef) {
        let masters = self.last_sample.as_ref().map(|sample| sample.1.owners()).unwrap_or_default();
        let unavailable =
            masters.iter().copied().filter(|ix| !self.servers.is_active(*ix)).collect();
        let election_delay = self.servers.get(candidate).election_delay;
        let Some(began) = self.open_story_of_master(candidate).map(|story| story.began) else {
            return;
        };
        let other_replicas = self.servers.other_replicas(candidate, began);
        let Some(story) = self.open_story_of_master(candidate) else { return };
        let at = cause.at;
        story.elections.push(StoryElection {
            candidate,
            epoch,
            at,
            needed,
            masters,
            unavailable,
            ballots: Vec::new(),
            election_delay,
            other_replicas,
        });
        story.add(ChapterKind::VoteRequest, candidate, cause);
    }

    fn ballot(
        &mut self,
        candidate: ContainerIx,
        voter: ContainerIx,
        denial: Option<Denial>,
        cause: EntryRef,
    ) {
        let last_vote = self.servers.get(voter).last_vote;
        let voted_for = match denial {
            Some(Denial::AlreadyVoted { epoch }) => {
                last_vote.filter(|(vote_epoch, _)| *vote_epoch == epoch.0)
            }
            _ => None,
        };
        let voted_for = voted_for.map(|(_, other)| other);
        let Some(election) = self.election_of(candidate) else { return };
        election.ballots.push(Ballot { voter, at: cause.at, denial, voted_for, counted_at: None });
        if let Some(story) = self.open_story_of_master(candidate) {
            story.add(denial.map_or(ChapterKind::Vote, ChapterKind::VoteDenied), voter, cause);
        }
    }

    /// The last election of a candidate.
    fn election_of(&mut self, candidate: ContainerIx) -> Option<&mut StoryElection> {
        let elections = &mut self.open_story_of_master(candidate)?.elections;
        elections.iter_mut().rev().find(|election| election.candidate == candidate)
    }
}
