//! Writes the Redis log line for each `ServerEvent` that a node reports. Some, such as a received vote or a
//! node joining, have no line.
//!
//! In Redis: the calls of `serverLog` in cluster.c and replication.c (7.0.15).

use super::Level::{Debug, Notice, Verbose, Warning};
use super::ServerLog;
use slotlab_common::model::ServerEvent;
use slotlab_common::model::server_event::{
    Denial, FailClearedReason, ManualMode, NoFailoverReason, ReplicaReason,
};

/// Writes the log line for an event. The match has no wildcard arm, so every new event must decide whether it is
/// logged.
#[expect(clippy::too_many_lines, reason = "a table, one row a fact")]
pub fn log_event(log: &mut ServerLog, event: &ServerEvent) {
    match event {
        ServerEvent::OwnAddress { ip } => {
            log.write(Warning, format_args!("IP address for this node updated to {ip}"))
        }
        ServerEvent::AddressChanged { peer, ip, port } => {
            log.write(Warning, format_args!("Address updated for node {peer}, now {ip}:{port}"))
        }
        ServerEvent::LinkOverLimit { peer, outbound, bytes } => {
            let direction = if *outbound { "to" } else { "from" };
            log.write(
                Warning,
                format_args!(
                    "Freeing cluster link({direction} node {peer}, used memory: {bytes}) due to \
                     exceeding send buffer memory limit."
                ),
            )
        }
        ServerEvent::Pfail { peer } => {
            log.write(Debug, format_args!("*** NODE {peer} possibly failing"))
        }
        ServerEvent::FailureReported { peer, by } => {
            log.write(Verbose, format_args!("Node {by} reported node {peer} as not reachable."))
        }
        ServerEvent::Fail { peer, .. } => {
            log.write(Notice, format_args!("Marking node {peer} as failing (quorum reached)."))
        }
        ServerEvent::FailReceived { peer, from } => {
            log.write(Notice, format_args!("FAIL message received from {from} about {peer}"))
        }
        ServerEvent::FailCleared { peer, why } => log.write(
            Notice,
            format_args!("Clear FAIL state for node {peer}: {}", clear_fail_reason(*why)),
        ),
        ServerEvent::StateOk => log.write(Warning, "Cluster state changed: ok"),
        ServerEvent::StateFail { .. } => log.write(Warning, "Cluster state changed: fail"),
        ServerEvent::EpochBumped { epoch } => {
            log.write(Warning, format_args!("New configEpoch set to {epoch}"))
        }
        ServerEvent::EpochCollision { peer, epoch } => log.write(
            Verbose,
            format_args!(
                "WARNING: configEpoch collision with node {peer}. configEpoch set to \
                 {epoch}"
            ),
        ),
        ServerEvent::StaleClaim { peer, owner } => log.write(
            Verbose,
            format_args!(
                "Node {peer} has old slots configuration, sending an UPDATE message \
                 about {owner}"
            ),
        ),
        ServerEvent::SlotAdopted { slot } => log.write(
            Warning,
            format_args!("I have keys for unassigned slot {slot}. Taking responsibility for it."),
        ),
        ServerEvent::SlotHeldForOther { slot, .. } => log.write(
            Warning,
            format_args!(
                "I have keys for slot {slot}, but the slot is assigned to another node. \
                 Setting it to importing state."
            ),
        ),
        ServerEvent::BecameReplica { master, why } => match why {
            ReplicaReason::LostItsSlots | ReplicaReason::MasterLostItsSlots => log.write(
                Warning,
                format_args!(
                    "Configuration change detected. Reconfiguring myself as a replica of \
                     {master}"
                ),
            ),
            ReplicaReason::MasterIsReplica => log.write(
                Warning,
                format_args!(
                    "I'm a sub-replica! Reconfiguring myself as a replica of grandmaster \
                     {master}"
                ),
            ),
            ReplicaReason::Command | ReplicaReason::Migrated => {}
        },
        ServerEvent::Migrating { to } => {
            log.write(Warning, format_args!("Migrating to orphaned master {to}"))
        }
        ServerEvent::SyncDelayed { .. } => log.write(Notice, "Delay next BGSAVE for diskless SYNC"),
        ServerEvent::ReplicaLost { replica } => {
            log.write(Warning, format_args!("Connection with replica {replica} lost."))
        }
        ServerEvent::ElectionScheduled { delay, rank, offset } => log.write(
            Warning,
            format_args!(
                "Start of election delayed for {delay} milliseconds (rank #{rank}, \
                 offset {offset})."
            ),
        ),
        ServerEvent::RankUpdated { rank, added } => log.write(
            Warning,
            format_args!("Replica rank updated to #{rank}, added {added} milliseconds of delay."),
        ),
        ServerEvent::ElectionStarted { epoch, .. } => {
            log.write(Warning, format_args!("Starting a failover election for epoch {epoch}."))
        }
        ServerEvent::Voted { candidate, epoch } => log
            .write(Warning, format_args!("Failover auth granted to {candidate} for epoch {epoch}")),
        ServerEvent::VoteDenied { candidate, why } => {
            if let Some(why) = denial_reason(*why) {
                log.write(Warning, format_args!("Failover auth denied to {candidate}: {why}"));
            }
        }
        ServerEvent::ElectionWon { .. } => {
            log.write(Warning, "Failover election won: I'm the new master.")
        }
        ServerEvent::CannotFailOver { why } => log.write(
            Warning,
            format_args!("Currently unable to failover: {}", cannot_failover_reason(*why)),
        ),
        ServerEvent::ManualRequested { mode } => log.write(
            Warning,
            match mode {
                ManualMode::Default => "Manual failover user request accepted.",
                ManualMode::Force => "Forced failover user request accepted.",
                ManualMode::Takeover => "Taking over the master (user request).",
            },
        ),
        ServerEvent::ManualPaused { replica } => {
            log.write(Warning, format_args!("Manual failover requested by replica {replica}."))
        }
        ServerEvent::ManualOffset { offset } => log.write(
            Warning,
            format_args!("Received replication offset for paused master manual failover: {offset}"),
        ),
        ServerEvent::ManualCaughtUp => log
            .write(Warning, "All master replication stream processed, manual failover can start."),
        ServerEvent::ManualTimedOut => log.write(Warning, "Manual failover timed out."),
        ServerEvent::Started { .. }
        | ServerEvent::Refused { .. }
        | ServerEvent::DataFileUnreadable { .. }
        | ServerEvent::HandshakeStarted { .. }
        | ServerEvent::NodeJoined { .. }
        | ServerEvent::HandshakeExpired { .. }
        | ServerEvent::AddressLost { .. }
        | ServerEvent::Forgotten { .. }
        | ServerEvent::PfailCleared { .. }
        | ServerEvent::SlotsMoved { .. }
        | ServerEvent::DirtyKeysDeleted { .. }
        | ServerEvent::RoleSeen { .. }
        | ServerEvent::VoteReceived { .. }
        | ServerEvent::Promoted { .. }
        | ServerEvent::SyncStarted { .. }
        | ServerEvent::PartialResync { .. }
        | ServerEvent::FullResync { .. }
        | ServerEvent::SyncDone { .. }
        | ServerEvent::ClientOverLimit { .. }
        | ServerEvent::MasterLinkDown { .. }
        | ServerEvent::WriteLost { .. }
        | ServerEvent::Loaded { .. }
        | ServerEvent::StartedEmpty => {}
    }
}

fn clear_fail_reason(why: FailClearedReason) -> &'static str {
    match why {
        FailClearedReason::ReplicaReachable => "replica is reachable again.",
        FailClearedReason::MasterWithoutSlots => "master without slots is reachable again.",
        FailClearedReason::NobodyServesItsSlots => {
            "is reachable again and nobody is serving its slots after some time."
        }
    }
}

/// The logged reason for denying a vote. A replica and a master without slots log none.
fn denial_reason(why: Denial) -> Option<String> {
    Some(match why {
        Denial::VoterIsReplica | Denial::NoSlots => return None,
        Denial::StaleEpoch { asked, current } => {
            format!("reqEpoch ({asked}) < curEpoch({current})")
        }
        Denial::AlreadyVoted { epoch } => format!("already voted for epoch {epoch}"),
        Denial::CandidateIsMaster => "it is a master node".into(),
        Denial::MasterUnknown => "I don't know its master".into(),
        Denial::MasterIsUp => "its master is up".into(),
        Denial::VotedRecently { wait } => {
            format!("can't vote about this master before {wait} milliseconds")
        }
        Denial::NewerClaim { slot, have, asked } => {
            format!("slot {slot} epoch ({have}) > reqEpoch ({asked})")
        }
    })
}

fn cannot_failover_reason(why: NoFailoverReason) -> &'static str {
    match why {
        NoFailoverReason::DataTooOld => {
            "Disconnected from master for longer than allowed. Please check the 'cluster-replica-validity-factor' configuration option."
        }
        NoFailoverReason::WaitingDelay => "Waiting the delay before I can start a new failover.",
        NoFailoverReason::Expired => "Failover attempt expired.",
        NoFailoverReason::WaitingVotes => "Waiting for votes, but majority still not reached.",
    }
}
