//! Reconstructs each failure as a story: what happened to a server, which nodes detected it, how they voted, and which
//! replica took over.
//!
//! [`Stories`] incrementally reads log entries and samples of slot availability, and keeps one [`Story`] per failure,
//! divided into steps called chapters. All parts of the UI and the command line present these same chapters; `narrator`
//! formats them as text.
//!
//! Invariants: chapters are in time order; nothing is predicted; an obstacle to failover is reported as soon as it is
//! known, and withdrawn if that changes; every measurement refers to a point in time.
//!
//! `diagnosis` explains why the cluster is down now, and `view` displays stories. This module gives no
//! advice.

mod attribution;
mod chapters;
mod election_order;
mod measurements;
pub mod narrator;
mod outages;
mod outcome;
pub mod present;
mod reader;
mod reason;
mod server_states;
mod summary;
mod transitions;
mod truncate;
mod vote;
mod writes;

pub use chapters::ChapterText;
pub use election_order::{ElectionDelay, ElectionReason, OtherReplica};
pub use measurements::{Metric, StoryMeasurement};
pub use reader::Stories;
pub use writes::Writes;

use crate::sim::EntryId;
use slotlab_common::model::server_event::Denial;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Millis, Slot, Time};

/// What happened to a server.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Fault {
    /// Its process was killed, or crashed.
    Died,
    /// It was told to shut down.
    Stopped,
    /// It was paused, as by `SIGSTOP`.
    Paused,
    /// A network partition separates it from a majority of the masters.
    CutOff,
    /// Clients on the host cannot reach it, although the other servers can: a network rule blocks them, or the
    /// container that published its ports has stopped.
    Unreachable,
    /// It is unresponsive although it is neither stopped, paused nor partitioned, for example because it is busy or
    /// packets are slow.
    Unresponsive,
    /// A manual failover (`CLUSTER FAILOVER`) was requested. Nothing has failed.
    ManualFailover,
}

/// A step of a story.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ChapterKind {
    /// The server stops responding.
    Unresponsive,
    /// A manual failover is requested on one of its replicas.
    ManualFailover,
    /// The first node marks it `PFAIL`.
    Suspected,
    /// A majority of the masters agrees, and it is marked `FAIL`.
    MarkedFail,
    /// A replica asks for votes.
    VoteRequest,
    /// A master votes for it.
    Vote,
    /// A master refuses its vote, for this reason.
    VoteDenied(Denial),
    /// The replica is the master now.
    Promoted,
    /// The server's slots are served again.
    ServedAgain,
    /// The server is back, in its old role or as a replica of its successor.
    Returned,
    /// A spare replica has migrated to this master, which the failure had left without replicas.
    Migrated(ContainerIx),
}

impl ChapterKind {
    /// Whether this step, if it occurs at all, comes well after service has been restored.
    pub const fn is_after_recovery(self) -> bool {
        matches!(self, ChapterKind::Returned | ChapterKind::Migrated(_))
    }
}

/// One step of a story, with its time and its node.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Chapter {
    /// The kind of step.
    pub kind: ChapterKind,
    /// When it begins.
    pub at: Time,
    /// The log entry that records it. For a change in availability, the last entry before it.
    pub entry: EntryId,
    /// The node that acts, or that is affected.
    pub node: ContainerIx,
}

/// A replica's attempt to become master.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoryElection {
    /// The replica that requests votes.
    pub candidate: ContainerIx,
    /// The epoch of the election.
    pub epoch: u64,
    /// When it requested the votes.
    pub at: Time,
    /// How many votes it needs.
    pub needed: u32,
    /// The masters that may vote: those with slots, including the failed one.
    pub masters: Vec<ContainerIx>,
    /// The masters that were down, paused or partitioned when the votes were requested.
    pub unavailable: Vec<ContainerIx>,
    /// The masters' decisions so far.
    pub ballots: Vec<Ballot>,
    /// The candidate's election delay and rank, which determined when it requested votes.
    pub election_delay: Option<ElectionDelay>,
    /// The other replicas of the same master.
    pub other_replicas: Vec<OtherReplica>,
}

/// A master's decision on a vote request.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Ballot {
    /// The master that decided.
    pub voter: ContainerIx,
    /// When it decided.
    pub at: Time,
    /// Why it refused its vote. `None` if it granted it.
    pub denial: Option<Denial>,
    /// The candidate that it had already voted for in that epoch, if that is why it refused.
    pub voted_for: Option<ContainerIx>,
    /// When the candidate counted it.
    pub counted_at: Option<Time>,
}

/// The outcome of a failure, as far as it is known.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StoryOutcome {
    /// The outcome is not known yet.
    Open,
    /// A replica has replaced the server as master.
    TookOver {
        /// The promoted replica.
        by: ContainerIx,
        /// The time of the promotion.
        at: Time,
    },
    /// The server responds again, and has not been replaced.
    Recovered {
        /// When its slots were served again.
        at: Time,
    },
    /// The server had no slots, so no failover is needed.
    NoSlots,
    /// No replica can take over in the current state.
    Stuck {
        /// The obstacle to a failover.
        obstacle: FailoverObstacle,
        /// When the obstacle became known.
        since: Time,
    },
}

/// The reason why no replica can take over from a master.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum FailoverObstacle {
    /// It has no replica.
    NoReplica,
    /// These replicas are down, paused or partitioned too.
    ReplicasUnavailable(Vec<ContainerIx>),
    /// This replica has not completed its first synchronization.
    NeverSynced(ContainerIx),
    /// This replica had been disconnected from its master for too long.
    DataTooOld(ContainerIx),
    /// This replica has `cluster-replica-no-failover` set.
    FailoverDisabled(ContainerIx),
    /// Too few masters are left to mark it `FAIL` and to elect a replica.
    NoMajority {
        /// The number of masters in a majority.
        needed: u32,
        /// The number of masters with slots.
        total: u32,
        /// The number of those that are running and reachable.
        available: u32,
    },
    /// The other servers still reach it, so none detects a failure.
    NotDetected,
    /// The manual failover timed out.
    TimedOut,
}

/// A period in which clients were not served.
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
    /// The server that failed.
    pub node: ContainerIx,
    /// The other servers that had the same fault at the same time.
    pub also_failed: Vec<ContainerIx>,
    /// What happened to it.
    pub fault: Fault,
    /// When the failure began.
    pub began: Time,
    /// The slots that it owned then; none if it was a replica.
    pub slots: Vec<(Slot, Slot)>,
    /// The slots of the servers in `also_failed`.
    pub other_slots: Vec<(Slot, Slot)>,
    /// How many masters had slots then.
    pub masters: u32,
    /// The steps of the failure, in time order.
    pub chapters: Vec<Chapter>,
    /// The masters that agreed that it failed.
    pub agreeing_masters: Vec<ContainerIx>,
    /// The elections that its replicas started, in order.
    pub elections: Vec<StoryElection>,
    /// How it ended.
    pub outcome: StoryOutcome,
    /// When its slots were without service.
    pub outage: Option<Outage>,
    /// When the whole cluster refused commands because of it.
    pub cluster_outage: Option<Outage>,
    /// Whether `cluster-require-full-coverage` is on, so that the whole cluster refuses commands once a master is
    /// marked `FAIL`.
    pub requires_full_coverage: bool,
    /// Whether a manual failover was requested with `FORCE` or `TAKEOVER`.
    pub is_forced: bool,
    /// The `cluster-node-timeout` of the first node that marked it `PFAIL`. It is 0 until then.
    pub node_timeout: Millis,
    /// The writes that failed or were lost because of it and of the servers that failed with it.
    pub writes: Writes,
    /// Whether the story is complete, so that later events are not added to it.
    pub is_complete: bool,
    /// When the failure became known. This can be later than `began`, if it began with a suspicion that was confirmed
    /// later.
    known_since: Time,
    /// Each change of `outcome`, with its time.
    outcome_history: Vec<(Time, StoryOutcome)>,
    /// Each change of `outage` and `cluster_outage`, with its time.
    outage_history: Vec<(Time, [Option<Outage>; 2])>,
    /// For each lost write that was recovered, the times of its loss and its recovery.
    recovered: Vec<(Time, Time)>,
    /// The time of the first loss of a write that the server acknowledged after the fault.
    first_late_loss: Option<Time>,
    /// Whether some writes are not counted, because there were too many.
    is_partial: bool,
    /// Whether the whole cluster restarted at addresses that its nodes do not know.
    all_addresses_changed: bool,
    /// When the last manual failover during this failure timed out.
    request_timed_out: Option<Time>,
    /// Whether a master without slots is among those that agreed.
    has_slotless_reporter: bool,
}

impl Story {
    /// The number of slots that the failed server owned.
    pub fn slot_count(&self) -> u64 {
        count_slots(&self.slots)
    }
    /// The first chapter whose kind satisfies the predicate.
    pub fn first_chapter(&self, predicate: impl Fn(ChapterKind) -> bool) -> Option<&Chapter> {
        self.chapters.iter().find(|chapter| predicate(chapter.kind))
    }
    /// The last election of the replica that took over, if there was one.
    pub fn winning_election(&self) -> Option<&StoryElection> {
        let StoryOutcome::TookOver { by, .. } = self.outcome else { return None };
        self.elections.iter().rev().find(|election| election.candidate == by)
    }
    /// The masters that voted for the replica that took over.
    pub fn voters(&self) -> Vec<ContainerIx> {
        let ballots = self.winning_election().into_iter().flat_map(|election| &election.ballots);
        let granted = ballots.filter(|ballot| ballot.denial.is_none());
        let mut voters: Vec<ContainerIx> = granted.map(|ballot| ballot.voter).collect();
        voters.arrange(Ord::cmp);
        voters.dedup();
        voters
    }
    /// Whether the server was only slow: it kept serving clients while its peers timed out on it.
    pub(crate) fn was_only_slow(&self) -> bool {
        let served = self.outage.is_none_or(|outage| self.began < outage.from);
        self.fault == Fault::Unresponsive && served
    }
    /// Whether FORCE or TAKEOVER is in effect. A request that timed out has no part in a later election.
    fn is_forced_at(&self, at: Time) -> bool {
        self.is_forced && self.is_requested_at(at)
    }
    fn is_requested_at(&self, at: Time) -> bool {
        self.first_chapter(|kind| kind == ChapterKind::ManualFailover).is_some()
            && self.request_timed_out.is_none_or(|end| at < end)
    }
    /// Whether this is a manual failover without `FORCE` or `TAKEOVER`, in which the master pauses its clients until
    /// the replica has caught up.
    pub fn is_coordinated(&self) -> bool {
        self.fault == Fault::ManualFailover && !self.is_forced
    }
    /// When its slots were served again, or it became clear that no failover is needed. `None` while the outcome is
    /// open or no replica can take over.
    pub fn settled_at(&self) -> Option<Time> {
        let outage_end = self.outage.map(|outage| outage.to);
        match self.outcome {
            StoryOutcome::Open | StoryOutcome::Stuck { .. } => None,
            StoryOutcome::NoSlots => Some(self.began),
            StoryOutcome::TookOver { at, .. } | StoryOutcome::Recovered { at } => {
                outage_end.unwrap_or(Some(at)).map(|served| served.max(at))
            }
        }
    }
    /// Whether its counts of writes are lower bounds, because the history has dropped operations.
    pub fn has_partial_counts(&self) -> bool {
        self.is_partial
    }
    /// Whether the outcome is known and, unless no replica can take over, service has been restored.
    pub fn is_resolved(&self) -> bool {
        let served = self.outage.is_none_or(|outage| outage.to.is_some());
        match self.outcome {
            StoryOutcome::Open => false,
            StoryOutcome::TookOver { .. } | StoryOutcome::Recovered { .. } => served,
            StoryOutcome::NoSlots | StoryOutcome::Stuck { .. } => true,
        }
    }
}

/// How many slots there are in these ranges.
fn count_slots(ranges: &[(Slot, Slot)]) -> u64 {
    ranges.iter().map(|(first, last)| u64::from(last.number() - first.number()) + 1).sum()
}
