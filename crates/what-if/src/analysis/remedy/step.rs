//! Defines the steps of a remedy, which are the operator actions named in its title, and ranks their risk.

use slotlab_common::model::spec::ContainerIx;

/// A directive, with the value that a remedy gives it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Setting {
    /// `cluster-replica-no-failover no`
    AllowFailover,
    /// `cluster-replica-validity-factor 0`
    AllowStale,
    /// `min-replicas-to-write 0`
    NoMinReplicas,
    /// `cluster-require-full-coverage no`
    PartialCoverage,
}

impl Setting {
    pub(super) const fn directive(self) -> [&'static str; 2] {
        match self {
            Setting::AllowFailover => ["cluster-replica-no-failover", "no"],
            Setting::AllowStale => ["cluster-replica-validity-factor", "0"],
            Setting::NoMinReplicas => ["min-replicas-to-write", "0"],
            Setting::PartialCoverage => ["cluster-require-full-coverage", "no"],
        }
    }
}

/// One thing that an operator does.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Step {
    /// Does nothing.
    Wait,
    /// Starts stopped containers.
    Start(Vec<ContainerIx>),
    /// Restarts servers that have lost their network.
    Restart(Vec<ContainerIx>),
    /// Resumes frozen servers.
    Resume(Vec<ContainerIx>),
    /// Removes all network rules.
    Heal,
    /// `CLUSTER FAILOVER TAKEOVER` on these replicas.
    Takeover(Vec<ContainerIx>),
    /// `CLUSTER FAILOVER FORCE` on these replicas.
    Force(Vec<ContainerIx>),
    /// `CONFIG SET` on these nodes.
    Set(Setting, Vec<ContainerIx>),
    /// Gives these replicas their masters' credentials.
    MasterAuth(Vec<ContainerIx>),
    /// `CLIENT UNPAUSE` on these masters.
    Unpause(Vec<ContainerIx>),
    /// Clears the address that these nodes announce.
    ResetAddress(Vec<ContainerIx>),
    /// `CLUSTER MEET` with the present addresses of these nodes.
    Meet(Vec<ContainerIx>),
    /// `redis-cli --cluster fix`, for open slots.
    Fix,
    /// `CLUSTER SETSLOT STABLE` on these nodes, for their open slots.
    CloseSlots(Vec<ContainerIx>),
    /// Assigns the slots that have no owner.
    AddSlots,
    /// `CLUSTER FORGET` for these masters, whose slots go to another.
    Forget(Vec<ContainerIx>),
}

impl Step {
    /// Its name in JSON, and in the ids of messages.
    pub const fn name(&self) -> &'static str {
        match self {
            Step::Wait => "wait",
            Step::Start(_) => "start",
            Step::Restart(_) => "restart",
            Step::Resume(_) => "resume",
            Step::Heal => "heal",
            Step::Takeover(_) => "takeover",
            Step::Force(_) => "force",
            Step::Set(Setting::AllowFailover, _) => "allow-failover",
            Step::Set(Setting::AllowStale, _) => "allow-stale",
            Step::Set(Setting::NoMinReplicas, _) => "min-replicas",
            Step::Set(Setting::PartialCoverage, _) => "partial-coverage",
            Step::MasterAuth(_) => "masterauth",
            Step::Unpause(_) => "unpause",
            Step::ResetAddress(_) => "reset-address",
            Step::Meet(_) => "meet",
            Step::Fix => "fix",
            Step::CloseSlots(_) => "close-slots",
            Step::AddSlots => "add-slots",
            Step::Forget(_) => "forget",
        }
    }

    /// The nodes that it is about; None if it is about the whole cluster.
    pub fn nodes(&self) -> Option<&[ContainerIx]> {
        match self {
            Step::Wait | Step::Heal | Step::Fix | Step::AddSlots => None,
            Step::Start(nodes)
            | Step::Restart(nodes)
            | Step::Resume(nodes)
            | Step::Takeover(nodes)
            | Step::Force(nodes)
            | Step::Set(_, nodes)
            | Step::MasterAuth(nodes)
            | Step::Unpause(nodes)
            | Step::ResetAddress(nodes)
            | Step::Meet(nodes)
            | Step::CloseSlots(nodes)
            | Step::Forget(nodes) => Some(nodes),
        }
    }

    pub(super) fn starts(&self, node: ContainerIx) -> bool {
        matches!(self, Step::Start(nodes) if nodes.contains(&node))
    }

    /// The step's risk. Starting a server is riskier for a listing, which shows neither whether it can be started nor
    /// what its files hold. The exception is `saved`, the servers that are known to be stopped and to have an
    /// append-only file: a listing cannot prove that a replica has every write of that file.
    pub(super) fn risk(&self, is_listing: bool, saved: &[ContainerIx]) -> Risk {
        match self {
            Step::Wait => Risk::None,
            Step::Start(nodes) if nodes.iter().all(|ix| saved.contains(ix)) => Risk::UndoesFault,
            Step::Start(_) | Step::Restart(_) if is_listing => Risk::UnknownFiles,
            Step::Start(_) | Step::Restart(_) | Step::Resume(_) | Step::Heal => Risk::UndoesFault,
            Step::Set(Setting::AllowFailover, _)
            | Step::MasterAuth(_)
            | Step::Unpause(_)
            | Step::ResetAddress(_)
            | Step::Meet(_)
            | Step::Fix
            | Step::AddSlots => Risk::Repair,
            Step::Force(_) => Risk::ForcedElection,
            Step::Set(..) => Risk::WeakerSetting,
            Step::Takeover(_) => Risk::NoVote,
            Step::CloseSlots(_) | Step::Forget(_) => Risk::AbandonsKeys,
        }
    }
}

/// The risk of a step, from lowest to highest. Of remedies with the same result, the one with the lower risk comes
/// first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Risk {
    None,
    UndoesFault,
    Repair,
    ForcedElection,
    /// An automatic election, with a replica whose age and settings a listing may not show.
    UnknownReplica,
    WeakerSetting,
    NoVote,
    UnknownFiles,
    AbandonsKeys,
}
