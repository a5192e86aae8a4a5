//! Describes what a blocking command waits for when it finds nothing. The server decides whether the client may block.
//!
//! In Redis: the arguments of `blockForKeys` (blocked.c).

use super::StreamId;
use bytes::Bytes;
use slotlab_common::primitives::{Argv, Time};

/// A request to block a client until one of some keys is ready.
#[derive(Clone, PartialEq, Debug)]
pub struct KeyWait {
    /// The operation to perform when a key is ready.
    pub operation: BlockedOperation,
    /// The keys to wait for; any one of them unblocks the client.
    pub keys: Vec<Bytes>,
    /// When the wait times out; `None` blocks forever.
    pub until: Option<Time>,
}

impl KeyWait {
    /// A wait that runs the command `argv` again when one of the keys is ready.
    pub(super) fn to_pop(argv: &Argv, keys: &[Bytes], until: Option<Time>) -> KeyWait {
        KeyWait { operation: BlockedOperation::Pop(argv.clone()), keys: keys.to_vec(), until }
    }
}

/// The operation that a blocked client performs once a key is ready.
#[derive(Clone, PartialEq, Debug)]
pub enum BlockedOperation {
    /// A blocking pop or move, such as `BLPOP`.
    Pop(Argv),
    /// XREAD and XREADGROUP.
    Read(StreamReader),
}

/// The state of a client blocked in `XREAD` or `XREADGROUP`.
#[derive(Clone, PartialEq, Debug)]
pub struct StreamReader {
    /// For each key, the ID after which entries are wanted. Unused for `XREADGROUP`.
    pub(super) after: Vec<StreamId>,
    /// The maximum number of entries to return.
    pub(super) count: usize,
    /// The group and consumer, for `XREADGROUP`.
    pub group: Option<GroupReader>,
}

/// The group and consumer on whose behalf `XREADGROUP` reads.
#[derive(Clone, PartialEq, Debug)]
pub struct GroupReader {
    pub(super) group: Bytes,
    pub(super) name: Bytes,
    /// `NOACK`: delivered entries do not become pending.
    pub(super) no_ack: bool,
}

impl BlockedOperation {
    /// Whether serving the client modifies the key, as a pop or `XREADGROUP` does.
    pub fn writes(&self) -> bool {
        match self {
            BlockedOperation::Pop(_) => true,
            BlockedOperation::Read(reader) => reader.group.is_some(),
        }
    }
}
