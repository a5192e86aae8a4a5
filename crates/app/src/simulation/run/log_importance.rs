//! Rates the importance of each log entry. The rating decides where stepping stops and what the timeline marks.

use slotlab_common::model::ServerEvent;
use slotlab_common::model::action::{ActionCategory, ScriptMode};
use slotlab_engine::sim::{Action, ContainerEvent, Entry, EntryKind, WriteOutcome};

/// The importance of a log entry.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Importance {
    /// Routine activity. Stepping skips it and the timeline does not mark it.
    Routine,
    /// An intermediate step, such as a vote or a resynchronization.
    Minor,
    /// A key event, such as a fault, a PFAIL or FAIL flag, a won election or a change of the cluster state.
    Major,
}

/// The importance of an entry.
pub fn importance(entry: &Entry) -> Importance {
    match &entry.kind {
        EntryKind::Server(event) => of_server_event(event),
        EntryKind::Action(action) => of_action(action),
        EntryKind::Container(container_event) => of_container_event(*container_event),
        EntryKind::Logged(_)
        | EntryKind::Output(_)
        | EntryKind::Reply(_)
        | EntryKind::NoReply(_)
        | EntryKind::Ended(_) => Importance::Routine,
        EntryKind::Load(_) | EntryKind::KeysAdded { .. } => Importance::Minor,
        EntryKind::Write(write) => match write.outcome {
            WriteOutcome::Lost => Importance::Major,
            WriteOutcome::Acknowledged
            | WriteOutcome::Redirected { .. }
            | WriteOutcome::Refused(_)
            | WriteOutcome::NoAnswer => Importance::Routine,
        },
    }
}

fn of_server_event(event: &ServerEvent) -> Importance {
    match event {
        ServerEvent::Refused { .. }
        | ServerEvent::DataFileUnreadable { .. }
        | ServerEvent::Pfail { .. }
        | ServerEvent::Fail { .. }
        | ServerEvent::FailCleared { .. }
        | ServerEvent::StateOk
        | ServerEvent::StateFail { .. }
        | ServerEvent::ElectionStarted { .. }
        | ServerEvent::ElectionWon { .. }
        | ServerEvent::Promoted { .. }
        | ServerEvent::BecameReplica { .. }
        | ServerEvent::Migrating { .. }
        | ServerEvent::WriteLost { .. }
        | ServerEvent::ManualRequested { .. }
        | ServerEvent::ManualTimedOut => Importance::Major,
        ServerEvent::Started { .. }
        | ServerEvent::PfailCleared { .. }
        | ServerEvent::FailureReported { .. }
        | ServerEvent::FailReceived { .. }
        | ServerEvent::EpochBumped { .. }
        | ServerEvent::EpochCollision { .. }
        | ServerEvent::StaleClaim { .. }
        | ServerEvent::DirtyKeysDeleted { .. }
        | ServerEvent::ElectionScheduled { .. }
        | ServerEvent::RankUpdated { .. }
        | ServerEvent::Voted { .. }
        | ServerEvent::VoteDenied { .. }
        | ServerEvent::VoteReceived { .. }
        | ServerEvent::CannotFailOver { .. }
        | ServerEvent::ManualPaused { .. }
        | ServerEvent::ManualOffset { .. }
        | ServerEvent::ManualCaughtUp
        | ServerEvent::SyncDone { .. }
        | ServerEvent::FullResync { .. }
        | ServerEvent::PartialResync { .. }
        | ServerEvent::MasterLinkDown { .. }
        | ServerEvent::LinkOverLimit { .. }
        | ServerEvent::ClientOverLimit { .. }
        | ServerEvent::Loaded { .. }
        | ServerEvent::StartedEmpty => Importance::Minor,
        ServerEvent::OwnAddress { .. }
        | ServerEvent::HandshakeStarted { .. }
        | ServerEvent::NodeJoined { .. }
        | ServerEvent::HandshakeExpired { .. }
        | ServerEvent::AddressChanged { .. }
        | ServerEvent::AddressLost { .. }
        | ServerEvent::SlotAdopted { .. }
        | ServerEvent::SlotHeldForOther { .. }
        | ServerEvent::Forgotten { .. }
        | ServerEvent::SlotsMoved { .. }
        | ServerEvent::RoleSeen { .. }
        | ServerEvent::SyncStarted { .. }
        | ServerEvent::SyncDelayed { .. }
        | ServerEvent::ReplicaLost { .. } => Importance::Routine,
    }
}

fn of_action(action: &Action) -> Importance {
    // The typed line that starts these has its own entry.
    if let Action::OpenClient { .. } | Action::Script { mode: ScriptMode::Terminal, .. } = action {
        return Importance::Routine;
    }
    match action.category() {
        ActionCategory::Container | ActionCategory::NetworkRule | ActionCategory::Delivery => {
            Importance::Major
        }
        ActionCategory::Command | ActionCategory::Workload => Importance::Minor,
        ActionCategory::Connection | ActionCategory::Terminal => Importance::Routine,
    }
}

fn of_container_event(event: ContainerEvent) -> Importance {
    match event {
        ContainerEvent::Exited(0) | ContainerEvent::NewAddressAssigned { .. } => Importance::Minor,
        ContainerEvent::Exited(_)
        | ContainerEvent::PowerLost
        | ContainerEvent::NoNetworkToJoin
        | ContainerEvent::AddressInUse
        | ContainerEvent::PortAllocated { .. }
        | ContainerEvent::NetworkLost => Importance::Major,
        ContainerEvent::Ready
        | ContainerEvent::Paused
        | ContainerEvent::Resumed
        | ContainerEvent::Removed
        | ContainerEvent::DiskLost => Importance::Minor,
        ContainerEvent::Created
        | ContainerEvent::Starting
        | ContainerEvent::Started
        | ContainerEvent::RestartPlanned { .. } => Importance::Routine,
    }
}
