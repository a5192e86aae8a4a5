//! The lines that tell of a fact. Some facts have none: what a vote adds up to, who joined.
//!
//! In Redis: the calls of `serverLog` in cluster.c and replication.c (7.0.15).

use super::Level::{self, Debug, Notice, Verbose, Warning};
use super::ServerLog;
use crate::shapes::Fact;
use crate::shapes::fact::{CannotWhy, ClearedWhy, Denial, ManualMode, ReplicaWhy};

impl ServerLog {
    /// Writes what Redis writes of a fact.
    pub(in crate::node) fn tell(&mut self, fact: &Fact) {
        if let Some((level, text)) = line(fact) {
            self.write(level, text);
        }
    }
}

/// Its line and how much that matters. No arm is for all others: a new fact has to say whether Redis logs it.
#[expect(clippy::too_many_lines, reason = "a table, one row a fact")]
fn line(fact: &Fact) -> Option<(Level, String)> {
    Some(match fact {
        Fact::OwnAddress { ip } => (Warning, format!("IP address for this node updated to {ip}")),
        Fact::AddressChanged { peer, ip, port } => {
            (Warning, format!("Address updated for node {peer}, now {ip}:{port}"))
        }
        Fact::LinkOverLimit { peer, outbound, bytes } => {
            let way = if *outbound { "to" } else { "from" };
            (
                Warning,
                format!(
                    "Freeing cluster link({way} node {peer}, used memory: {bytes}) due to exceeding send buffer memory limit."
                ),
            )
        }
        Fact::Pfail { peer } => (Debug, format!("*** NODE {peer} possibly failing")),
        Fact::FailureReported { peer, by } => {
            (Verbose, format!("Node {by} reported node {peer} as not reachable."))
        }
        Fact::Fail { peer, .. } => {
            (Notice, format!("Marking node {peer} as failing (quorum reached)."))
        }
        Fact::FailHeard { peer, from } => {
            (Notice, format!("FAIL message received from {from} about {peer}"))
        }
        Fact::FailCleared { peer, why } => {
            (Notice, format!("Clear FAIL state for node {peer}: {}", of_clearing(*why)))
        }
        Fact::StateOk => (Warning, "Cluster state changed: ok".into()),
        Fact::StateFail { .. } => (Warning, "Cluster state changed: fail".into()),
        Fact::EpochBumped { epoch } => (Warning, format!("New configEpoch set to {epoch}")),
        Fact::EpochCollision { peer, epoch } => (
            Verbose,
            format!("WARNING: configEpoch collision with node {peer}. configEpoch set to {epoch}"),
        ),
        Fact::StaleClaim { peer, owner } => (
            Verbose,
            format!(
                "Node {peer} has old slots configuration, sending an UPDATE message about {owner}"
            ),
        ),
        Fact::SlotAdopted { slot } => (
            Warning,
            format!("I have keys for unassigned slot {slot}. Taking responsibility for it."),
        ),
        Fact::SlotHeldForOther { slot, .. } => (
            Warning,
            format!(
                "I have keys for slot {slot}, but the slot is assigned to another node. Setting it to importing state."
            ),
        ),
        Fact::BecameReplica { master, why } => (
            Warning,
            match why {
                ReplicaWhy::LostItsSlots | ReplicaWhy::MasterLostItsSlots => format!(
                    "Configuration change detected. Reconfiguring myself as a replica of {master}"
                ),
                ReplicaWhy::MasterIsReplica => format!(
                    "I'm a sub-replica! Reconfiguring myself as a replica of grandmaster {master}"
                ),
                ReplicaWhy::Told | ReplicaWhy::Migrated => return None,
            },
        ),
        Fact::Migrating { to } => (Warning, format!("Migrating to orphaned master {to}")),
        Fact::SyncDelayed { .. } => (Notice, "Delay next BGSAVE for diskless SYNC".into()),
        Fact::ReplicaLost { replica } => {
            (Warning, format!("Connection with replica {replica} lost."))
        }
        Fact::ElectionScheduled { delay, rank, offset } => (
            Warning,
            format!(
                "Start of election delayed for {delay} milliseconds (rank #{rank}, offset {offset})."
            ),
        ),
        Fact::RankUpdated { rank, added } => (
            Warning,
            format!("Replica rank updated to #{rank}, added {added} milliseconds of delay."),
        ),
        Fact::ElectionStarted { epoch, .. } => {
            (Warning, format!("Starting a failover election for epoch {epoch}."))
        }
        Fact::Voted { candidate, epoch } => {
            (Warning, format!("Failover auth granted to {candidate} for epoch {epoch}"))
        }
        Fact::VoteDenied { candidate, why } => {
            (Warning, format!("Failover auth denied to {candidate}: {}", of_denial(*why)?))
        }
        Fact::ElectionWon { .. } => (Warning, "Failover election won: I'm the new master.".into()),
        Fact::CannotFailOver { why } => {
            (Warning, format!("Currently unable to failover: {}", of_obstacle(*why)))
        }
        Fact::ManualRequested { mode } => (
            Warning,
            match mode {
                ManualMode::Default => "Manual failover user request accepted.".into(),
                ManualMode::Force => "Forced failover user request accepted.".into(),
                ManualMode::Takeover => "Taking over the master (user request).".into(),
            },
        ),
        Fact::ManualPaused { replica } => {
            (Warning, format!("Manual failover requested by replica {replica}."))
        }
        Fact::ManualOffset { offset } => (
            Warning,
            format!("Received replication offset for paused master manual failover: {offset}"),
        ),
        Fact::ManualCaughtUp => {
            (Warning, "All master replication stream processed, manual failover can start.".into())
        }
        Fact::ManualTimedOut => (Warning, "Manual failover timed out.".into()),
        Fact::Started { .. }
        | Fact::Refused { .. }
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
        | Fact::StartedEmpty => return None,
    })
}

fn of_clearing(why: ClearedWhy) -> &'static str {
    match why {
        ClearedWhy::ReplicaReachable => "replica is reachable again.",
        ClearedWhy::MasterWithoutSlots => "master without slots is reachable again.",
        ClearedWhy::NobodyServesItsSlots => {
            "is reachable again and nobody is serving its slots after some time."
        }
    }
}

/// Two refusals are silent.
fn of_denial(why: Denial) -> Option<String> {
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

fn of_obstacle(why: CannotWhy) -> &'static str {
    match why {
        CannotWhy::DataTooOld => {
            "Disconnected from master for longer than allowed. Please check the 'cluster-replica-validity-factor' configuration option."
        }
        CannotWhy::WaitingDelay => "Waiting the delay before I can start a new failover.",
        CannotWhy::Expired => "Failover attempt expired.",
        CannotWhy::WaitingVotes => "Waiting for votes, but majority still not reached.",
    }
}
