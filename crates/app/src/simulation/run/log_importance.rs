//! Rates the importance of each log entry. The rating decides where stepping stops and what the timeline marks.

use slotlab_common::model::Fact;
use slotlab_common::model::action::{ActionCategory, ScriptMode};
use slotlab_engine::sim::{Action, Entry, EntryKind, Life, WriteOutcome};

/// The importance of a log entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Weight {
    /// Routine activity. Stepping skips it and the timeline does not mark it.
    Quiet,
    /// An intermediate step, such as a vote or a resynchronization.
    Plain,
    /// A key event, such as a fault, a PFAIL or FAIL flag, a won election or a change of the cluster state.
    Major,
}

/// The weight of an entry.
pub fn weight(entry: &Entry) -> Weight {
    match &entry.kind {
        EntryKind::Fact(fact) => of_fact(fact),
        EntryKind::Action(action) => of_action(action),
        EntryKind::Life(life) => of_life(*life),
        EntryKind::Logged(_)
        | EntryKind::Output(_)
        | EntryKind::Reply(_)
        | EntryKind::NoReply(_)
        | EntryKind::Ended(_) => Weight::Quiet,
        EntryKind::Load(_) | EntryKind::KeysAdded { .. } => Weight::Plain,
        EntryKind::Write(write) => match write.came {
            WriteOutcome::Lost => Weight::Major,
            WriteOutcome::Fine
            | WriteOutcome::Redirected { .. }
            | WriteOutcome::Refused(_)
            | WriteOutcome::NoAnswer => Weight::Quiet,
        },
    }
}

fn of_fact(fact: &Fact) -> Weight {
    match fact {
        Fact::Refused { .. }
        | Fact::DataFileUnreadable { .. }
        | Fact::Pfail { .. }
        | Fact::Fail { .. }
        | Fact::FailCleared { .. }
        | Fact::StateOk
        | Fact::StateFail { .. }
        | Fact::ElectionStarted { .. }
        | Fact::ElectionWon { .. }
        | Fact::Promoted { .. }
        | Fact::BecameReplica { .. }
        | Fact::Migrating { .. }
        | Fact::WriteLost { .. }
        | Fact::ManualRequested { .. }
        | Fact::ManualTimedOut => Weight::Major,
        Fact::Started { .. }
        | Fact::PfailCleared { .. }
        | Fact::FailureReported { .. }
        | Fact::FailHeard { .. }
        | Fact::EpochBumped { .. }
        | Fact::EpochCollision { .. }
        | Fact::StaleClaim { .. }
        | Fact::DirtyKeysDeleted { .. }
        | Fact::ElectionScheduled { .. }
        | Fact::RankUpdated { .. }
        | Fact::Voted { .. }
        | Fact::VoteDenied { .. }
        | Fact::VoteReceived { .. }
        | Fact::CannotFailOver { .. }
        | Fact::ManualPaused { .. }
        | Fact::ManualOffset { .. }
        | Fact::ManualCaughtUp
        | Fact::SyncDone { .. }
        | Fact::FullResync { .. }
        | Fact::PartialResync { .. }
        | Fact::MasterLinkDown { .. }
        | Fact::LinkOverLimit { .. }
        | Fact::ClientOverLimit { .. }
        | Fact::Loaded { .. }
        | Fact::StartedEmpty => Weight::Plain,
        Fact::OwnAddress { .. }
        | Fact::HandshakeStarted { .. }
        | Fact::NodeJoined { .. }
        | Fact::HandshakeExpired { .. }
        | Fact::AddressChanged { .. }
        | Fact::AddressLost { .. }
        | Fact::SlotAdopted { .. }
        | Fact::SlotHeldForOther { .. }
        | Fact::Forgotten { .. }
        | Fact::SlotsMoved { .. }
        | Fact::RoleSeen { .. }
        | Fact::SyncStarted { .. }
        | Fact::SyncDelayed { .. }
        | Fact::ReplicaLost { .. } => Weight::Quiet,
    }
}

fn of_action(action: &Action) -> Weight {
    // The typed line that starts these has its own entry.
    if let Action::OpenClient { .. } | Action::Script { mode: ScriptMode::Terminal, .. } = action {
        return Weight::Quiet;
    }
    match action.category() {
        ActionCategory::Container | ActionCategory::NetworkRule | ActionCategory::Delivery => {
            Weight::Major
        }
        ActionCategory::Command | ActionCategory::Workload => Weight::Plain,
        ActionCategory::Connection | ActionCategory::Terminal => Weight::Quiet,
    }
}

fn of_life(life: Life) -> Weight {
    match life {
        Life::Exited(0) | Life::NewAddressAssigned { .. } => Weight::Plain,
        Life::Exited(_)
        | Life::PowerLost
        | Life::NoNetworkToJoin
        | Life::AddressInUse
        | Life::PortAllocated { .. }
        | Life::LostItsNetwork => Weight::Major,
        Life::Ready | Life::Paused | Life::Resumed | Life::Removed | Life::DiskLost => {
            Weight::Plain
        }
        Life::Created | Life::Starting | Life::Started | Life::RestartPlanned { .. } => {
            Weight::Quiet
        }
    }
}
