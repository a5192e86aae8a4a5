//! A replica is a client whose output replication keeps: the one thing that two subsystems have in common.

use crate::io::ConnId;

/// All that the clients' subsystem may ask of replication.
#[doc(hidden)]
pub trait ReplicaLinks {
    /// Whether a connection is a replica's.
    fn has(&self, conn: ConnId) -> bool;
    /// How many blocks of the stream wait for it, and what they take, in bytes.
    fn unsent(&self, conn: ConnId) -> (u64, u64);
}
