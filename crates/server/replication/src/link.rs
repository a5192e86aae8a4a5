//! The states of a replica's link to its master, from connecting through the handshake and snapshot transfer to
//! streaming.
//!
//! In Redis: `repl_state` and the fields around it (server.h). Spec: replication 4.

use slotlab_common::primitives::{HostPort, ReplId, Time};
use slotlab_context::dataset::SavedSnapshot;
use slotlab_context::io::ConnId;

/// A replica's master and the state of its link to it.
#[derive(Clone, Debug)]
pub(super) struct Upstream {
    pub(super) master: HostPort,
    pub(super) link: MasterLink,
    /// Whether this node can attempt a partial resynchronization. In Redis: a cached (or current) master.
    pub(super) resumable: bool,
    /// When the link was lost; none if there was none since the start or the last promotion.
    pub(super) down_since: Option<Time>,
}

/// The connection to the master. In Redis: `repl_state`.
#[derive(Clone, Debug)]
pub(super) enum MasterLink {
    /// There is no connection; the next cron run opens one.
    Waiting,
    /// The connection is being established.
    Connecting { conn: ConnId, since: Time },
    /// The handshake is waiting for the reply to `asked`.
    Handshake { conn: ConnId, step: HandshakeStep, last_received: Time },
    /// A full resynchronization is in progress.
    Transfer { conn: ConnId, last_received: Time, transfer: Transfer },
    /// The link is up, and the replica applies the command stream.
    Connected { conn: ConnId, last_received: Time },
}

/// Why a connection to the master is opened.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ConnectReason {
    /// A first attempt, or a retry by the cron.
    First,
    /// An established link was lost.
    Reconnect,
    /// A full resynchronization failed.
    AfterFailure,
}

/// The handshake command whose reply is outstanding.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum HandshakeStep {
    Ping,
    Auth,
    ListeningPort,
    IpAddress,
    Capabilities,
    Psync,
}

/// The progress of a full resynchronization.
#[derive(Clone, Debug)]
pub(super) enum Transfer {
    /// The master replied `+FULLRESYNC` with this replication ID and offset. `cached` is whether the replica had a
    /// cached master before that.
    Announced { id: ReplId, offset: u64, cached: bool },
    /// The snapshot is being transferred, which ends at `until`.
    Receiving { id: ReplId, offset: u64, file: SavedSnapshot, until: Time },
    /// The snapshot is being loaded into memory, which ends at `until`.
    Loading { id: ReplId, offset: u64, file: SavedSnapshot, until: Time },
}

impl MasterLink {
    pub(super) fn conn(&self) -> Option<ConnId> {
        match *self {
            MasterLink::Waiting => None,
            MasterLink::Connecting { conn, .. }
            | MasterLink::Handshake { conn, .. }
            | MasterLink::Transfer { conn, .. }
            | MasterLink::Connected { conn, .. } => Some(conn),
        }
    }
    /// The time of the last activity on the link.
    pub(super) fn last_activity(&self) -> Option<Time> {
        match *self {
            MasterLink::Waiting => None,
            MasterLink::Connecting { since, .. } => Some(since),
            MasterLink::Handshake { last_received, .. }
            | MasterLink::Transfer { last_received, .. }
            | MasterLink::Connected { last_received, .. } => Some(last_received),
        }
    }
}
