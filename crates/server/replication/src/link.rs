//! Where a replica stands with its master.
//!
//! In Redis: `repl_state` and the fields around it (server.h). Spec: replication 4.

use crate::context::dataset::Saved;
use crate::context::io::ConnId;
use crate::words::{HostPort, ReplId, Time};

/// Whose replica a node is, and how far that has come.
#[derive(Clone, Debug)]
pub(super) struct Upstream {
    pub(super) master: HostPort,
    pub(super) link: MasterLink,
    /// Whether the own history can be resumed at a master. In Redis: a cached (or current) master.
    pub(super) resumable: bool,
    /// When the link was lost; none if there was none since the start or the last promotion.
    pub(super) down_since: Option<Time>,
}

/// The connection to the master. In Redis: `repl_state`.
#[derive(Clone, Debug)]
pub(super) enum MasterLink {
    /// None; the next second's cron opens one.
    Waiting,
    /// Being opened.
    Connecting { conn: ConnId, since: Time },
    /// Question and answer.
    Handshake { conn: ConnId, asked: HandshakeStep, heard: Time },
    /// A dataset is awaited or on its way.
    Transfer { conn: ConnId, heard: Time, transfer: Transfer },
    /// The stream is followed.
    Connected { conn: ConnId, heard: Time },
}

/// Why a connection to the master is opened.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ConnectReason {
    /// A first attempt, or a retry by the cron.
    First,
    /// The stream broke off.
    Again,
    /// A dataset did not arrive.
    AfterFailure,
}

/// The question of the handshake that is not answered yet.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum HandshakeStep {
    Ping,
    Auth,
    ListeningPort,
    IpAddress,
    Capabilities,
    Psync,
}

/// Where a transfer stands.
#[derive(Clone, Debug)]
pub(super) enum Transfer {
    /// The master will send its dataset, as it was at `offset` of the history `id`.
    /// `cached`: whether it could have resumed what it followed so far.
    Announced { id: ReplId, offset: u64, cached: bool },
    /// It comes in, until then.
    Receiving { id: ReplId, offset: u64, file: Saved, until: Time },
    /// All is there and is read into memory, until then.
    Loading { id: ReplId, offset: u64, file: Saved, until: Time },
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
            MasterLink::Handshake { heard, .. }
            | MasterLink::Transfer { heard, .. }
            | MasterLink::Connected { heard, .. } => Some(heard),
        }
    }
}
