//! Explains in localized text why a particular replica was elected, and which masters refused it their vote.

use super::election_order::{ElectionDelay, Reason};
use super::tell::Teller;
use super::{Ballot, Story, ToldElection};
use slotlab_common::i18n::Arg;
use slotlab_common::model::fact::Denial;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;

/// The grammatical tense of the explanation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Tense {
    /// Present tense, while the replica is requesting votes.
    Now,
    /// Past tense, once it has been promoted.
    Then,
}

impl Teller<'_> {
    /// Explains why this replica took over rather than another. Empty if none did, or the user chose it.
    pub fn reason(&self, story: &Story) -> String {
        let Some(won) = story.won() else { return String::new() };
        let mut says = self.turn(story, won, Tense::Then);
        for refusal in self.vote_refusals(story, won.candidate) {
            says = format!("{says} {refusal}");
        }
        says.trim().to_owned()
    }

    /// Explains why this candidate requested votes before the other replicas.
    pub(super) fn turn(&self, story: &Story, election: &ToldElection, tense: Tense) -> String {
        let Some(reason) = story.reason(election) else { return String::new() };
        let id = match (reason, tense) {
            (Reason::Only, Tense::Then) => "won-only",
            (Reason::Only, Tense::Now) => "won-only.now",
            (Reason::OnlyLeft, Tense::Then) => "won-only-left",
            (Reason::OnlyLeft, Tense::Now) => "won-only-left.now",
            (Reason::Data(..), Tense::Then) => "won-by-data",
            (Reason::Data(..), Tense::Now) => "won-by-data.now",
            (Reason::Luck(mine, _, theirs) | Reason::Chance(mine, _, theirs), _)
                if mine.is_ranked && mine.rank < theirs.rank =>
            {
                "won-by-id"
            }
            (Reason::Luck(..), Tense::Then) => "won-by-luck",
            (Reason::Luck(..), Tense::Now) => "won-by-luck.now",
            (Reason::Chance(..), Tense::Then) => "won-by-chance",
            (Reason::Chance(..), Tense::Now) => "won-by-chance.now",
            (Reason::Second(_), _) => "won-second",
            (Reason::Late(_), _) => "won-already",
        };
        let name = |ix: ContainerIx| Arg::from((self.name)(ix));
        let mut parts = vec![("by", name(election.candidate)), ("of", name(story.of))];
        if let Reason::Data(mine, other, theirs)
        | Reason::Luck(mine, other, theirs)
        | Reason::Chance(mine, other, theirs) = reason
        {
            parts.extend(numbers(["delay", "rank", "offset"], mine));
            parts.extend(numbers(["other-delay", "other-rank", "other-offset"], theirs));
            parts.push(("other", name(other)));
        }
        if let Reason::Second(other) | Reason::Late(other) = reason {
            parts.push(("other", name(other)));
        }
        let says = self.text(id, &parts);
        let delay = match election.turn {
            Some(turn) if turn.was_skipped(election.at) => "won-without-delay",
            Some(turn) if turn.is_ranked && turn.offset == 0 => "won-with-empty-stream",
            _ => return says,
        };
        format!("{says} {}", self.text(delay, &[]))
    }

    /// One sentence per reason for which masters refused a candidate. A master that had already voted in that epoch is
    /// named even if it voted for the candidate later, since that explains the second attempt.
    fn vote_refusals(&self, story: &Story, candidate: ContainerIx) -> Vec<String> {
        type Why = (Denial, Option<ContainerIx>);
        let mut reasons: Vec<(Why, Vec<ContainerIx>)> = Vec::new();
        let voters = story.voters();
        let own = story.elections.iter().filter(|election| election.candidate == candidate);
        for Ballot { by, denial, instead, .. } in own.flat_map(|election| &election.ballots) {
            let Some(why) = denial.map(|denial| (denial, *instead)) else { continue };
            // A master without slots has no vote, so its refusal is not mentioned.
            if why.0 == Denial::NoSlots || instead.is_none() && voters.contains(by) {
                continue;
            }
            match reasons.iter_mut().find(|(other, _)| *other == why) {
                Some((_, all)) if all.contains(by) => {}
                Some((_, all)) => all.push(*by),
                None => reasons.push((why, vec![*by])),
            }
        }
        let say = |((why, instead), mut all): (Why, Vec<ContainerIx>)| {
            all.arrange(Ord::cmp);
            let who = self.masters(&all);
            let mut parts = vec![("who", Arg::from(who.as_str()))];
            match (why, instead) {
                (Denial::AlreadyVoted { epoch }, Some(other)) => {
                    parts.push(("epoch", epoch.0.into()));
                    parts.push(("other", (self.name)(other).into()));
                    self.text("won-voted-before", &parts)
                }
                _ => {
                    parts.push(("why", self.denial(&who, why).into()));
                    self.text("won-without", &parts)
                }
            }
        };
        reasons.into_iter().map(say).collect()
    }
}

fn numbers(
    [delay, rank, offset]: [&'static str; 3],
    turn: ElectionDelay,
) -> [(&'static str, Arg); 3] {
    [(delay, turn.delay.into()), (rank, u64::from(turn.rank).into()), (offset, turn.offset.into())]
}
