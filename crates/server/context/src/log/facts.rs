//! Writes the Redis log line for each `Fact`, an event that a node reports. Some facts, such as a received vote or a
//! node joining, have no line.
//!
//! In Redis: the calls of `serverLog` in cluster.c and replication.c (7.0.15).

use super::Level::{Debug, Notice, Verbose, Warning};
use super::ServerLog;
use slotlab_common::model::Fact;
use slotlab_common::model::fact::{CannotWhy, ClearedWhy, Denial, ManualMode, ReplicaWhy};

/// Writes the log line for a fact. The match has no wildcard arm, so that every new fact must decide whether it is
/// logged.
#[expect(clippy::too_many_lines, reason = "a table, one row a fact")]
pub fn log_fact(log: &mut ServerLog, fact: &Fact) {
    match fact {
        Fact::OwnAddress { ip } => {
            log.write(Warning, format_args!("IP address for this node updated to {ip}"))
        }
        Fact::AddressChanged { peer, ip, port } => {
            log.write(Warning, format_args!("Address updated for node {peer}, now {ip}:{port}"))
        }
        Fact::LinkOverLimit { peer, outbound, bytes } => {
            let way = if *outbound { "to" } else { "from" };
            log.write(
                Warning,
                format_args!(
                    "Freeing cluster link({way} node {peer}, used memory: {bytes}) due to \
                     exceeding send buffer memory limit."
                ),
            )
        }
        Fact::Pfail { peer } => log.write(Debug, format_args!("*** NODE {peer} possibly failing")),
        Fact::FailureReported { peer, by } => {
            log.write(Verbose, format_args!("Node {by} reported node {peer} as not reachable."))
        }
        Fact::Fail { peer, .. } => {
            log.write(Notice, format_args!("Marking node {peer} as failing (quorum reached)."))
        }
        Fact::FailHeard { peer, from } => {
            log.write(Notice, format_args!("FAIL message received from {from} about {peer}"))
        }
        Fact::FailCleared { peer, why } => log.write(
            Notice,
            format_args!("Clear FAIL state for node {peer}: {}", clear_fail_reason(*why)),
        ),
        Fact::StateOk => log.write(Warning, "Cluster state changed: ok"),
        Fact::StateFail { .. } => log.write(Warning, "Cluster state changed: fail"),
        Fact::EpochBumped { epoch } => {
            log.write(Warning, format_args!("New configEpoch set to {epoch}"))
        }
        Fact::EpochCollision { peer, epoch } => log.write(
            Verbose,
            format_args!(
                "WARNING: configEpoch collision with node {peer}. configEpoch set to \
                 {epoch}"
            ),
        ),
        Fact::StaleClaim { peer, owner } => log.write(
            Verbose,
            format_args!(
                "Node {peer} has old slots configuration, sending an UPDATE message \
                 about {owner}"
            ),
        ),
        Fact::SlotAdopted { slot } => log.write(
            Warning,
            format_args!("I have keys for unassigned slot {slot}. Taking responsibility for it."),
        ),
        Fact::SlotHeldForOther { slot, .. } => log.write(
            Warning,
            format_args!(
                "I have keys for slot {slot}, but the slot is assigned to another node. \
                 Setting it to importing state."
            ),
        ),
        Fact::BecameReplica { master, why } => match why {
            ReplicaWhy::LostItsSlots | ReplicaWhy::MasterLostItsSlots => log.write(
                Warning,
                format_args!(
                    "Configuration change detected. Reconfiguring myself as a replica of \
                     {master}"
                ),
            ),
            ReplicaWhy::MasterIsReplica => log.write(
                Warning,
                format_args!(
                    "I'm a sub-replica! Reconfiguring myself as a replica of grandmaster \
                     {master}"
                ),
            ),
            ReplicaWhy::Told | ReplicaWhy::Migrated => {}
        },
        Fact::Migrating { to } => {
            log.write(Warning, format_args!("Migrating to orphaned master {to}"))
        }
        Fact::SyncDelayed { .. } => log.write(Notice, "Delay next BGSAVE for diskless SYNC"),
        Fact::ReplicaLost { replica } => {
            log.write(Warning, format_args!("Connection with replica {replica} lost."))
        }
        Fact::ElectionScheduled { delay, rank, offset } => log.write(
            Warning,
            format_args!(
                "Start of election delayed for {delay} milliseconds (rank #{rank}, \
                 offset {offset})."
            ),
        ),
        Fact::RankUpdated { rank, added } => log.write(
            Warning,
            format_args!("Replica rank updated to #{rank}, added {added} milliseconds of delay."),
        ),
        Fact::ElectionStarted { epoch, .. } => {
            log.write(Warning, format_args!("Starting a failover election for epoch {epoch}."))
        }
        Fact::Voted { candidate, epoch } => log
            .write(Warning, format_args!("Failover auth granted to {candidate} for epoch {epoch}")),
        Fact::VoteDenied { candidate, why } => {
            if let Some(why) = denial_reason(*why) {
                log.write(Warning, format_args!("Failover auth denied to {candidate}: {why}"));
            }
        }
        Fact::ElectionWon { .. } => {
            log.write(Warning, "Failover election won: I'm the new master.")
        }
        Fact::CannotFailOver { why } => log.write(
            Warning,
            format_args!("Currently unable to failover: {}", cannot_failover_reason(*why)),
        ),
        Fact::ManualRequested { mode } => log.write(
            Warning,
            match mode {
                ManualMode::Default => "Manual failover user request accepted.",
                ManualMode::Force => "Forced failover user request accepted.",
                ManualMode::Takeover => "Taking over the master (user request).",
            },
        ),
        Fact::ManualPaused { replica } => {
            log.write(Warning, format_args!("Manual failover requested by replica {replica}."))
        }
        Fact::ManualOffset { offset } => log.write(
            Warning,
            format_args!("Received replication offset for paused master manual failover: {offset}"),
        ),
        Fact::ManualCaughtUp => log
            .write(Warning, "All master replication stream processed, manual failover can start."),
        Fact::ManualTimedOut => log.write(Warning, "Manual failover timed out."),
        Fact::Started { .. }
        | Fact::Refused { .. }
        | Fact::DataFileUnreadable { .. }
        | Fact::HandshakeStarted { .. }
        | Fact::NodeJoined { .. }
        | Fact::HandshakeExpired { .. }
        | Fact::AddressLost { .. }
        | Fact::Forgotten { .. }
        | Fact::PfailCleared { .. }
        | Fact::SlotsMoved { .. }
        | Fact::DirtyKeysDeleted { .. }
        | Fact::RoleSeen { .. }
        | Fact::VoteReceived { .. }
        | Fact::Promoted { .. }
        | Fact::SyncStarted { .. }
        | Fact::PartialResync { .. }
        | Fact::FullResync { .. }
        | Fact::SyncDone { .. }
        | Fact::ClientOverLimit { .. }
        | Fact::MasterLinkDown { .. }
        | Fact::WriteLost { .. }
        | Fact::Loaded { .. }
        | Fact::StartedEmpty => {}
    }
}

fn clear_fail_reason(why: ClearedWhy) -> &'static str {
    match why {
        ClearedWhy::ReplicaReachable => "replica is reachable again.",
        ClearedWhy::MasterWithoutSlots => "master without slots is reachable again.",
        ClearedWhy::NobodyServesItsSlots => {
            "is reachable again and nobody is serving its slots after some time."
        }
    }
}

/// The logged reason for denying a vote. A replica and a master without slots log none.
fn denial_reason(why: Denial) -> Option<String> {
    Some(match why {
        Denial::IAmReplica | Denial::NoSlots => return None,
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

fn cannot_failover_reason(why: CannotWhy) -> &'static str {
    match why {
        CannotWhy::DataTooOld => {
            "Disconnected from master for longer than allowed. Please check the 'cluster-replica-validity-factor' configuration option."
        }
        CannotWhy::WaitingDelay => "Waiting the delay before I can start a new failover.",
        CannotWhy::Expired => "Failover attempt expired.",
        CannotWhy::WaitingVotes => "Waiting for votes, but majority still not reached.",
    }
}
