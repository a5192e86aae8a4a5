//! Events on a node: failure detection, elections, slot ownership, replication and persistence.
//!
//! Start with [`ServerEvent`]; the other types are its details. A fact holds only data. Its text is the
//! message named after its variant in `www/locales/*/facts.ftl`, with the fields as arguments.

use crate::model::Epoch;
use crate::model::config::ClientClass;
use crate::primitives::{Host, NodeId, ReplId, Slot};
use bytes::Bytes;
use serde::Serialize;

/// An event on one node, as recorded in the simulation's log.
///
/// "The node" is the one that reports the event. Other nodes may see the cluster differently.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum ServerEvent {
    // -- process
    /// The server started and read its files.
    Started { role: Role },
    /// The server failed to start, and printed `text`.
    Refused { text: String },
    /// The server cannot start on a data file of another version, and printed `text`.
    DataFileUnreadable { text: String },
    /// The node learned its own address.
    OwnAddress { ip: Host },

    // -- membership
    /// The node began a handshake with this address.
    HandshakeStarted { ip: Host, port: u16 },
    /// The node learned the ID of a new peer.
    NodeJoined { peer: NodeId },
    /// A handshake timed out.
    HandshakeExpired { ip: Host, port: u16 },
    /// A peer announced another address.
    AddressChanged { peer: NodeId, ip: Host, port: u16 },
    /// A different node replied at the peer's address, so the peer's address is now unknown.
    AddressLost { peer: NodeId },
    /// The node removed a peer because of `CLUSTER FORGET` or `CLUSTER RESET`.
    Forgotten { peer: NodeId },

    /// A bus link was closed because its send buffer exceeded `cluster-link-sendbuf-limit`.
    LinkOverLimit { peer: NodeId, outbound: bool, bytes: u64 },

    // -- failure detection
    /// The node flagged a peer PFAIL, because it did not reply within the node timeout.
    Pfail { peer: NodeId },
    /// The node cleared PFAIL, because the peer replied.
    PfailCleared { peer: NodeId },
    /// The master `by` reported the peer as unreachable.
    FailureReported { peer: NodeId, by: NodeId },
    /// The node flagged a peer FAIL, because a majority of masters reported it.
    Fail { peer: NodeId, reports: u32, needed: u32 },
    /// The node flagged a peer FAIL on receiving a FAIL message.
    FailReceived { peer: NodeId, from: NodeId },
    /// The node cleared a peer's FAIL flag.
    FailCleared { peer: NodeId, why: FailClearedReason },

    // -- cluster state
    /// The node's cluster state changed to `ok`.
    StateOk,
    /// The node's cluster state changed to `fail`.
    StateFail { why: DownReason },

    // -- epochs and ownership
    /// The node's own config epoch changed without an election.
    EpochBumped { epoch: Epoch },
    /// The node had the same config epoch as another master, and changed its own to `epoch`.
    EpochCollision { peer: NodeId, epoch: Epoch },
    /// The node assigned `count` slots to the master `to`. The lowest is `first`; they need not be
    /// consecutive.
    SlotsMoved { to: NodeId, first: Slot, count: u32, epoch: Epoch },
    /// A peer claimed slots that `owner` has with a newer config epoch, and was sent an UPDATE.
    StaleClaim { peer: NodeId, owner: NodeId },
    /// Keys of slots that went to another node were deleted.
    DirtyKeysDeleted { count: u32 },
    /// At startup, the node found keys in an unassigned slot and claimed it.
    SlotAdopted { slot: Slot },
    /// At startup, the node found keys in another node's slot and marked it as importing.
    SlotHeldForOther { slot: Slot, owner: NodeId },
    /// A peer changed its role in this node's view.
    RoleSeen { peer: NodeId, role: Role },
    /// The node became a replica of another.
    BecameReplica { master: NodeId, why: ReplicaReason },

    // -- election
    /// The replica will request votes in `delay` milliseconds.
    ElectionScheduled { delay: u64, rank: u32, offset: u64 },
    /// Another replica has more data, which delays this one's election by `added` milliseconds.
    RankUpdated { rank: u32, added: u64 },
    /// The replica requested votes.
    ElectionStarted { epoch: Epoch, needed: u32 },
    /// The node voted for a replica.
    Voted { candidate: NodeId, epoch: Epoch },
    /// The node refused to vote for a replica.
    VoteDenied { candidate: NodeId, why: Denial },
    /// The replica received a vote, and now has `votes`.
    VoteReceived { from: NodeId, votes: u32, needed: u32 },
    /// The replica received the votes of a majority of masters.
    ElectionWon { epoch: Epoch },
    /// The replica became a master and took over its former master's slots.
    Promoted { epoch: Epoch, slots: u32 },
    /// The replica cannot fail over at present.
    CannotFailOver { why: NoFailoverReason },

    // -- manual failover
    /// CLUSTER FAILOVER was accepted by this replica.
    ManualRequested { mode: ManualMode },
    /// The master paused its clients for a replica's manual failover.
    ManualPaused { replica: NodeId },
    /// The replica received the replication offset of its paused master.
    ManualOffset { offset: u64 },
    /// The replica caught up with its paused master, so the manual failover can start.
    ManualCaughtUp,
    /// The manual failover timed out, by default after five seconds.
    ManualTimedOut,

    // -- migration of replicas
    /// The replica is migrating to an orphaned master.
    Migrating { to: NodeId },

    // -- replication
    /// The replica began connecting to its master.
    SyncStarted { master: NodeId },
    /// The master accepted a partial resynchronization, with `bytes` of backlog to send.
    PartialResync { replica: String, bytes: u64 },
    /// The master found that a replica needs a full resynchronization.
    FullResync { replica: String, why: FullSyncReason },
    /// The master delayed a snapshot to wait for more replicas (`repl-diskless-sync-delay`).
    SyncDelayed { seconds: u64 },
    /// The replica completed a full or partial resynchronization.
    SyncDone { master: NodeId, replid: ReplId, offset: u64, full: bool },
    /// A client was disconnected for exceeding `client-output-buffer-limit`.
    ClientOverLimit { class: ClientClass, address: String, bytes: u64 },
    /// The connection to the master was lost.
    MasterLinkDown { offset: u64 },
    /// A replica's connection was lost.
    ReplicaLost { replica: String },
    /// The node acknowledged a write to `key` that the slot's owner does not have. The simulator
    /// detects this; Redis does not.
    WriteLost { key: Bytes },

    // -- persistence
    /// Data was read from disk.
    Loaded { keys: u32, from: DiskKind },
    /// The node started with a `nodes.conf` but no data file to load, so it has no keys.
    StartedEmpty,
}

/// A node's replication role.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
#[expect(missing_docs, reason = "the field's words")]
pub enum Role {
    Master,
    Replica,
}

/// Why a node cleared a peer's FAIL flag.
///
/// See `docs/protocol/failure.md`, section 3.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum FailClearedReason {
    /// The peer is a replica and is reachable again.
    ReplicaReachable,
    /// The peer is a master without slots and is reachable again.
    MasterWithoutSlots,
    /// The peer is reachable again and still owns slots after twice the node timeout.
    NobodyServesItsSlots,
}

/// Why a node's cluster state is `fail`.
///
/// See `docs/protocol/failure.md`, section 4.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
#[expect(missing_docs, reason = "the field's words")]
pub enum DownReason {
    /// Full coverage is required, and a slot has no owner.
    SlotUnassigned { slot: Slot },
    /// Full coverage is required, and a slot's owner is flagged FAIL.
    SlotOwnerFailed { slot: Slot, owner: NodeId },
    /// The node cannot reach a majority of the masters that own slots.
    Minority { reachable: u32, needed: u32 },
}

/// Why a node became a replica.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum ReplicaReason {
    /// It received `CLUSTER REPLICATE`.
    Command,
    /// Its shard lost its last slot: it was the master, or it received `CLUSTER SETSLOT`.
    LostItsSlots,
    /// Another node claimed its master's last slot.
    MasterLostItsSlots,
    /// Its master became a replica.
    MasterIsReplica,
    /// It migrated to an orphaned master.
    Migrated,
}

/// Why a node refused its vote, in the order of the checks.
///
/// See `docs/protocol/failover.md`, section 3.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
#[expect(missing_docs, reason = "fields are named for what they are")]
pub enum Denial {
    /// The voter is a replica.
    VoterIsReplica,
    /// The voter owns no slots.
    NoSlots,
    /// The request's epoch is older than the voter's current epoch.
    StaleEpoch { asked: Epoch, current: Epoch },
    /// The voter has already voted in this epoch.
    AlreadyVoted { epoch: Epoch },
    /// The voter sees the candidate as a master.
    CandidateIsMaster,
    /// The voter does not know the candidate's master.
    MasterUnknown,
    /// The candidate's master is not flagged FAIL, and the failover is not manual.
    MasterIsUp,
    /// The voter recently voted for a replica of the same master; `wait` milliseconds remain.
    VotedRecently { wait: u64 },
    /// The owner of a requested slot has a newer config epoch (`have`) than the request (`asked`).
    NewerClaim { slot: Slot, have: Epoch, asked: Epoch },
}

/// Why a replica cannot fail over.
///
/// See `docs/protocol/failover.md`, sections 1 and 10.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum NoFailoverReason {
    /// Its data is older than `cluster-replica-validity-factor` allows.
    DataTooOld,
    /// The election delay has not elapsed.
    WaitingDelay,
    /// The election timed out, and it is too early to retry.
    Expired,
    /// It does not have a majority of votes yet.
    WaitingVotes,
}

/// The option given to `CLUSTER FAILOVER`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum ManualMode {
    /// No option: pause the master's clients, catch up, then hold an election.
    Default,
    /// `FORCE`: hold an election without coordinating with the master.
    Force,
    /// `TAKEOVER`: become the master without an election.
    Takeover,
}

/// Why a full resynchronization was needed.
///
/// See `docs/protocol/replication.md`, section 4.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum FullSyncReason {
    /// The replica has no replication history to continue.
    FirstSync,
    /// The master does not know the replica's replication ID.
    OtherHistory,
    /// The replica's offset is ahead of the master's for that replication ID.
    OffsetAhead,
    /// The backlog does not contain the requested offset.
    NotInBacklog,
}

/// The kind of file that a server loaded its data from.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
pub enum DiskKind {
    /// The append-only file.
    Aof,
    /// An RDB snapshot.
    Rdb,
}
