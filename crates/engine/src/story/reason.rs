//! Explains in localized text why a particular replica was elected, and which masters refused it their vote.

use super::election_order::{ElectionDelay, ElectionReason};
use super::{Ballot, Story, StoryElection};
use crate::story::narrator::Narrator;
use slotlab_common::i18n::Arg;
use slotlab_common::model::server_event::Denial;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;

/// The grammatical tense of the explanation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Tense {
    /// Present tense, while the replica is requesting votes.
    Present,
    /// Past tense, once it has been promoted.
    Past,
}

impl Narrator<'_> {
    /// Explains why this replica took over rather than another. Empty if none did, or the user chose it.
    pub fn reason(&self, story: &Story) -> String {
        let Some(election) = story.winning_election() else { return String::new() };
        let mut description = self.election_order(story, election, Tense::Past);
        for refusal in self.vote_refusals(story, election.candidate) {
            description = format!("{description} {refusal}");
        }
        description.trim().to_owned()
    }

    /// Explains why this candidate requested votes before the other replicas.
    pub(super) fn election_order(
        &self,
        story: &Story,
        election: &StoryElection,
        tense: Tense,
    ) -> String {
        let Some(reason) = story.reason(election) else { return String::new() };
        let id = match (reason, tense) {
            (ElectionReason::OnlyReplica, Tense::Past) => "won-only",
            (ElectionReason::OnlyReplica, Tense::Present) => "won-only.now",
            (ElectionReason::OnlyAvailable, Tense::Past) => "won-only-left",
            (ElectionReason::OnlyAvailable, Tense::Present) => "won-only-left.now",
            (ElectionReason::HigherOffset(..), Tense::Past) => "won-by-data",
            (ElectionReason::HigherOffset(..), Tense::Present) => "won-by-data.now",
            (
                ElectionReason::ShorterDelay(own_delay, _, other_delay)
                | ElectionReason::EarlierStart(own_delay, _, other_delay),
                _,
            ) if own_delay.is_ranked && own_delay.rank < other_delay.rank => "won-by-id",
            (ElectionReason::ShorterDelay(..), Tense::Past) => "won-by-luck",
            (ElectionReason::ShorterDelay(..), Tense::Present) => "won-by-luck.now",
            (ElectionReason::EarlierStart(..), Tense::Past) => "won-by-chance",
            (ElectionReason::EarlierStart(..), Tense::Present) => "won-by-chance.now",
            (ElectionReason::OtherFailed(_), _) => "won-second",
            (ElectionReason::OtherAlreadyWon(_), _) => "won-already",
        };
        let name = |ix: ContainerIx| Arg::from((self.name)(ix));
        let mut args = vec![("by", name(election.candidate)), ("of", name(story.node))];
        if let ElectionReason::HigherOffset(own_delay, other, other_delay)
        | ElectionReason::ShorterDelay(own_delay, other, other_delay)
        | ElectionReason::EarlierStart(own_delay, other, other_delay) = reason
        {
            args.extend(numbers(["delay", "rank", "offset"], own_delay));
            args.extend(numbers(["other-delay", "other-rank", "other-offset"], other_delay));
            args.push(("other", name(other)));
        }
        if let ElectionReason::OtherFailed(other) | ElectionReason::OtherAlreadyWon(other) = reason
        {
            args.push(("other", name(other)));
        }
        let description = self.text(id, &args);
        let delay = match election.election_delay {
            Some(scheduled) if scheduled.was_skipped(election.at) => "won-without-delay",
            Some(scheduled) if scheduled.is_ranked && scheduled.offset == 0 => {
                "won-with-empty-stream"
            }
            _ => return description,
        };
        format!("{description} {}", self.text(delay, &[]))
    }

    /// One sentence per reason for which masters refused a candidate. A master that had already voted in that epoch is
    /// named even if it voted for the candidate later, since that explains the second attempt.
    fn vote_refusals(&self, story: &Story, candidate: ContainerIx) -> Vec<String> {
        type Why = (Denial, Option<ContainerIx>);
        let mut reasons: Vec<(Why, Vec<ContainerIx>)> = Vec::new();
        let voters = story.voters();
        let elections = story.elections.iter().filter(|election| election.candidate == candidate);
        for Ballot { voter, denial, voted_for, .. } in
            elections.flat_map(|election| &election.ballots)
        {
            let Some(why) = denial.map(|denial| (denial, *voted_for)) else { continue };
            // A master without slots has no vote, so its refusal is not mentioned.
            if why.0 == Denial::NoSlots || voted_for.is_none() && voters.contains(voter) {
                continue;
            }
            match reasons.iter_mut().find(|(other, _)| *other == why) {
                Some((_, refusers)) if refusers.contains(voter) => {}
                Some((_, refusers)) => refusers.push(*voter),
                None => reasons.push((why, vec![*voter])),
            }
        }
        let sentence = |((why, voted_for), mut refusers): (Why, Vec<ContainerIx>)| {
            refusers.arrange(Ord::cmp);
            let who = self.masters(&refusers);
            let mut args = vec![("who", Arg::from(who.as_str()))];
            match (why, voted_for) {
                (Denial::AlreadyVoted { epoch }, Some(other)) => {
                    args.push(("epoch", epoch.0.into()));
                    args.push(("other", (self.name)(other).into()));
                    self.text("won-voted-before", &args)
                }
                _ => {
                    args.push(("why", self.denial(&who, why).into()));
                    self.text("won-without", &args)
                }
            }
        };
        reasons.into_iter().map(sentence).collect()
    }
}

/// A replica's election delay, rank and offset as message arguments with the given names.
fn numbers(
    [delay, rank, offset]: [&'static str; 3],
    scheduled: ElectionDelay,
) -> [(&'static str, Arg); 3] {
    [
        (delay, scheduled.delay.into()),
        (rank, u64::from(scheduled.rank).into()),
        (offset, scheduled.offset.into()),
    ]
}
