//! The story of a failure: what happened to a server, who noticed, who decided, who took over.
//!
//! [`Stories`] reads a history as it grows, entries of the log and samples of what clients got, and keeps
//! one [`Story`] for each failure, in chapters. Timeline, director, caption, the card afterwards, the screen
//! reader and the command line all tell these chapters and no others; `tell` has their words.
//!
//! Invariants: chapters are in the order of time; nothing is foretold; why nobody can take over is said as
//! soon as it is known, and taken back if that changes. Every number knows its moment.
//! Absent: why the cluster is down now (`internal::diagnosis`), what to do about it, and how it looks (`view`).

mod attribution;
mod chapters;
mod election_order;
mod numbers;
mod outages;
mod outcome;
pub(crate) mod present;
mod reader;
mod reason;
mod server_states;
mod summary;
pub mod tell;
mod transitions;
mod truncate;
mod vote;
mod writes;

pub use chapters::ToldChapter;
pub use election_order::{ElectionDelay, Reason, Rival};
pub use numbers::{Measure, Number};
pub use reader::Stories;
pub use writes::Writes;

use crate::shapes::fact::Denial;
use crate::shapes::spec::ContainerIx;
use crate::sim::EntryId;
use crate::words::order::Arrange;
use crate::words::{Millis, Slot, Time};

/// What happened to a server.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Fault {
    /// Its process was killed, or crashed.
    Died,
    /// It was told to shut down.
    Stopped,
    /// It was frozen.
    Paused,
    /// The network keeps it from the others.
    CutOff,
    /// No client on the host reaches it, but the other servers do: a rule is in the way, or its published
    /// ports went with another container.
    Unreached,
    /// It does not answer, for no reason that lies with its process or with a rule that cuts it off.
    Unheard,
    /// Somebody asked a replica to take over (CLUSTER FAILOVER): nothing is broken.
    Handover,
}

/// A step of a story.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ChapterKind {
    /// The server does not answer any more.
    Silence,
    /// A replica is asked to take over from a master that lives.
    Handover,
    /// The first of the others suspects it: PFAIL.
    Suspected,
    /// Most masters agree: FAIL.
    Agreed,
    /// A replica asks for votes.
    Asks,
    /// A master votes for it.
    Vote,
    /// A master does not.
    Refusal(Denial),
    /// The replica is the master now.
    Promoted,
    /// Clients are answered again.
    ServedAgain,
    /// The server is back: as it was, or as a replica of who took its place.
    Returned,
    /// A replica that another master could spare has come to this one, which the failure had left without any.
    Migrated(ContainerIx),
}

impl ChapterKind {
    /// Whether it comes, if at all, when clients have long had again what they asked for.
    pub const fn is_afterword(self) -> bool {
        matches!(self, ChapterKind::Returned | ChapterKind::Migrated(_))
    }
}

/// A chapter.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Chapter {
    /// What happens in it.
    pub kind: ChapterKind,
    /// When it begins.
    pub at: Time,
    /// The entry of the log that tells it; for what clients see, the last entry before it.
    pub entry: EntryId,
    /// Who does it, or to whom it happens.
    pub who: ContainerIx,
}

/// A replica's attempt to become master.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ToldElection {
    /// Who asks.
    pub candidate: ContainerIx,
    /// In which epoch.
    pub epoch: u64,
    /// When it asked.
    pub at: Time,
    /// How many votes it needs.
    pub needed: u32,
    /// Who has a vote: the masters with slots, the one that failed among them.
    pub masters: Vec<ContainerIx>,
    /// Who of them was down, frozen or cut off when it asked.
    pub away: Vec<ContainerIx>,
    /// What they said so far.
    pub ballots: Vec<Ballot>,
    /// Why it asked when it did.
    pub turn: Option<ElectionDelay>,
    /// Who else could have asked: the other replicas of its master.
    pub rivals: Vec<Rival>,
}

/// A master's answer to a candidate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Ballot {
    /// Whose.
    pub by: ContainerIx,
    /// When it decided.
    pub at: Time,
    /// Why it does not vote; None: it says yes.
    pub denial: Option<Denial>,
    /// For whom it had voted in that epoch, if that is why it does not.
    pub instead: Option<ContainerIx>,
    /// When the candidate counted it.
    pub counted: Option<Time>,
}

/// How it ended, as far as is known.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StoryOutcome {
    /// Not yet.
    Open,
    /// A replica is master in its place.
    TookOver {
        /// Which.
        by: ContainerIx,
        /// Since when.
        at: Time,
    },
    /// It answers again, and nobody has taken its place.
    CameBack {
        /// Since when.
        at: Time,
    },
    /// It had no slots: nobody has to take its place.
    Spare,
    /// Nobody can take its place, as things are.
    Stuck {
        /// Why not.
        why: Hindrance,
        /// Since when that is known.
        since: Time,
    },
}

/// Why nobody can take a master's place.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Hindrance {
    /// It has no replica.
    NoReplica,
    /// Its replicas are down, frozen or cut off as well.
    ReplicasGone(Vec<ContainerIx>),
    /// Its replica has not copied its data yet.
    NoCopyYet(ContainerIx),
    /// Its replica was without its master for too long before.
    DataTooOld(ContainerIx),
    /// Its replica may not (`cluster-replica-no-failover`).
    Forbidden(ContainerIx),
    /// Too few masters are left to agree and to vote.
    FewMasters {
        /// How many have to agree.
        needed: u32,
        /// How many masters with slots there are.
        of: u32,
        /// How many of them are left.
        left: u32,
    },
    /// The other servers hear it as ever, so nobody misses it.
    NotMissed,
    /// The manual failover was given up.
    TimedOut,
}

/// A time in which clients did not get what they asked for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Outage {
    /// When it began.
    pub from: Time,
    /// When it ended; None while it lasts.
    pub to: Option<Time>,
}

/// The story of one failure.
#[derive(Clone, PartialEq, Debug)]
pub struct Story {
    /// Whose.
    pub of: ContainerIx,
    /// Who fell with it: what happened to it happened to them in the same moment.
    pub with: Vec<ContainerIx>,
    /// What happened to it.
    pub fault: Fault,
    /// When.
    pub began: Time,
    /// The slots that it owned then; none if it was a replica.
    pub slots: Vec<(Slot, Slot)>,
    /// The slots of those who fell with it.
    pub beside: Vec<(Slot, Slot)>,
    /// How many masters had slots then.
    pub masters: u32,
    /// What happened, in order.
    pub chapters: Vec<Chapter>,
    /// The masters that agreed that it failed.
    pub agreed: Vec<ContainerIx>,
    /// Who asked for votes, in order.
    pub elections: Vec<ToldElection>,
    /// How it ended.
    pub outcome: StoryOutcome,
    /// When its slots were without service.
    pub outage: Option<Outage>,
    /// When the whole cluster refused commands because of it.
    pub down: Option<Outage>,
    /// Whether it does so as soon as a master is FAIL (`cluster-require-full-coverage`).
    pub strict: bool,
    /// Whether a replica was told not to wait for its master: FORCE or TAKEOVER.
    pub forced: bool,
    /// How long whoever suspected it first had waited for an answer (`cluster-node-timeout`); 0 before that.
    pub timeout: Millis,
    /// The writes that failed or were lost because of it and of the servers that failed with it.
    pub writes: Writes,
    /// Whether nothing more belongs to it.
    pub over: bool,
    /// When the failure became known. This can be later than `began`, if it began with a suspicion that was confirmed
    /// later.
    known_since: Time,
    /// Each change of `outcome`, with its time.
    outcome_history: Vec<(Time, StoryOutcome)>,
    /// Each change of `outage` and `down`, with its time.
    outage_history: Vec<(Time, [Option<Outage>; 2])>,
    /// For each lost write that was recovered, the times of its loss and its recovery.
    recovered: Vec<(Time, Time)>,
    /// When the first write was lost that its server had acknowledged after the fault.
    first_late_loss: Option<Time>,
    /// Whether some writes are not counted, because there were too many.
    is_partial: bool,
    /// Whether the whole cluster restarted at addresses that its nodes do not know.
    all_moved: bool,
    /// When the last manual failover during this failure timed out.
    request_timed_out: Option<Time>,
    /// Whether a master without slots is among those that agreed.
    has_empty_reporter: bool,
}

impl Story {
    /// How many slots it is about.
    pub fn slot_count(&self) -> u64 {
        count(&self.slots)
    }
    /// The first chapter of a kind for which this holds.
    pub fn first(&self, is: impl Fn(ChapterKind) -> bool) -> Option<&Chapter> {
        self.chapters.iter().find(|chapter| is(chapter.kind))
    }
    /// The election of who took over, if there was one.
    pub fn won(&self) -> Option<&ToldElection> {
        let StoryOutcome::TookOver { by, .. } = self.outcome else { return None };
        self.elections.iter().rev().find(|election| election.candidate == by)
    }
    /// The masters that voted for who took over.
    pub fn voters(&self) -> Vec<ContainerIx> {
        let ballots = self.won().into_iter().flat_map(|election| &election.ballots);
        let yes = ballots.filter(|ballot| ballot.denial.is_none());
        let mut voters: Vec<ContainerIx> = yes.map(|ballot| ballot.by).collect();
        voters.arrange(Ord::cmp);
        voters.dedup();
        voters
    }
    /// Whether clients were answered while the others heard nothing in time.
    pub(crate) fn is_late(&self) -> bool {
        let served = self.outage.is_none_or(|outage| self.began < outage.from);
        self.fault == Fault::Unheard && served
    }
    /// Whether FORCE or TAKEOVER is in effect. A request that timed out has no part in a later election.
    fn is_forced_at(&self, at: Time) -> bool {
        self.forced && self.is_requested_at(at)
    }
    fn is_requested_at(&self, at: Time) -> bool {
        self.first(|kind| kind == ChapterKind::Handover).is_some()
            && self.request_timed_out.is_none_or(|end| at < end)
    }
    /// Whether its master was well and had its clients wait until the replica had caught up.
    pub fn is_orderly(&self) -> bool {
        self.fault == Fault::Handover && !self.forced
    }
    /// Since when somebody answers for its slots again, or it is clear that nobody has to; None as long as that is
    /// open, be it because nobody can take over.
    pub fn settled(&self) -> Option<Time> {
        let answered = self.outage.map(|outage| outage.to);
        match self.outcome {
            StoryOutcome::Open | StoryOutcome::Stuck { .. } => None,
            StoryOutcome::Spare => Some(self.began),
            StoryOutcome::TookOver { at, .. } | StoryOutcome::CameBack { at } => {
                answered.unwrap_or(Some(at)).map(|served| served.max(at))
            }
        }
    }
    /// Whether its counts of writes are lower bounds, because the history has dropped operations.
    pub fn has_partial_counts(&self) -> bool {
        self.is_partial
    }
    /// Whether it is known how it ended, and clients get again what they ask for.
    pub fn is_told(&self) -> bool {
        let served = self.outage.is_none_or(|outage| outage.to.is_some());
        match self.outcome {
            StoryOutcome::Open => false,
            StoryOutcome::TookOver { .. } | StoryOutcome::CameBack { .. } => served,
            StoryOutcome::Spare | StoryOutcome::Stuck { .. } => true,
        }
    }
}

/// How many slots there are in these ranges.
fn count(ranges: &[(Slot, Slot)]) -> u64 {
    ranges.iter().map(|(first, last)| u64::from(last.number() - first.number()) + 1).sum()
}
