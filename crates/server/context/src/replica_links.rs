//! The interface through which the client subsystem queries replication. A replica's connection is a client connection,
//! but replication holds its pending output.

use crate::io::ConnId;

/// The queries about replica connections that the client subsystem needs.
pub trait ReplicaLinks {
    /// Whether a connection is a replica's.
    fn has(&self, conn: ConnId) -> bool;
    /// The number of replication buffer blocks pending for a replica, and their size in bytes.
    fn unsent(&self, conn: ConnId) -> (u64, u64);
}
