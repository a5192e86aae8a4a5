//! Traffic on a server's client port: requests, replies and the replication stream.
//!
//! Start with [`ClientData`].

use crate::primitives::resp::Protocol;
use crate::primitives::{Argv, ReplId, Reply};
use bytes::Bytes;
use std::any::Any;
use std::fmt;
use std::sync::Arc;

/// Data from one end of a client-port connection to the other.
#[derive(Clone, PartialEq, Debug)]
pub enum ClientData {
    /// A command from a client (or a replica in its handshake) to a server.
    Request(Argv),
    /// Raw bytes from a client outside the simulation.
    Bytes(Bytes),
    /// A server's reply.
    Reply {
        /// The reply.
        reply: Reply,
        /// The protocol version that it is encoded in.
        protocol: Protocol,
    },
    /// Replication data from a master to its replica.
    Stream(ReplData),
}

impl ClientData {
    /// The size on the wire in bytes. Of replication data, only commands count; a child process
    /// sends the snapshot.
    pub fn wire_len(&self) -> u64 {
        match self {
            ClientData::Request(argv) => argv.encoded_len(),
            ClientData::Bytes(bytes) => bytes.len() as u64,
            ClientData::Reply { reply, protocol } => reply.encoded_len(*protocol),
            ClientData::Stream(ReplData::Commands { bytes, .. }) => *bytes,
            ClientData::Stream(
                ReplData::FullResync { .. }
                | ReplData::Continue { .. }
                | ReplData::Dataset(_)
                | ReplData::Newline,
            ) => 0,
        }
    }
}

/// What a master sends to its replica after `PSYNC`.
#[derive(Clone, PartialEq, Debug)]
pub enum ReplData {
    /// `+FULLRESYNC <replid> <offset>`.
    FullResync {
        /// The master's replication ID.
        replid: ReplId,
        /// The replication offset of the snapshot.
        offset: u64,
    },
    /// `+CONTINUE <replid>`.
    Continue {
        /// The master's replication ID.
        replid: ReplId,
    },
    /// The snapshot for a full resynchronization.
    Dataset(Dataset),
    /// Replicated commands.
    Commands {
        /// The commands, in execution order.
        commands: Vec<Argv>,
        /// The number of bytes by which they advance the replication offset.
        bytes: u64,
    },
    /// A newline that keeps the connection alive while the replica waits for the snapshot.
    Newline,
}

/// An opaque snapshot of a master's keys, sent in place of an RDB file. Compared by identity.
#[derive(Clone)]
pub struct Dataset(pub Arc<dyn Any + Send + Sync>);

impl PartialEq for Dataset {
    fn eq(&self, other: &Dataset) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl fmt::Debug for Dataset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Dataset")
    }
}
