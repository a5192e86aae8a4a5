//! What a command that found nothing would wait for. Whether its client may wait is the server's to say.
//!
//! In Redis: the arguments of `blockForKeys` (blocked.c).

use super::StreamId;
use crate::words::{Argv, Time};
use bytes::Bytes;

/// A wait for one of some keys.
#[derive(Clone, PartialEq, Debug)]
pub struct KeyWait {
    /// The operation to perform when a key is ready.
    pub wants: BlockedOperation,
    /// The keys to wait for; any one of them unblocks the client.
    pub keys: Vec<Bytes>,
    /// None is for ever.
    pub until: Option<Time>,
}

impl KeyWait {
    /// The wait of a command that is run again when one of the keys has something.
    pub(super) fn to_pop(argv: &Argv, keys: &[Bytes], until: Option<Time>) -> KeyWait {
        KeyWait { wants: BlockedOperation::Pop(argv.clone()), keys: keys.to_vec(), until }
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

#[doc(hidden)]
pub use self::BlockedOperation as Wants;

/// The state of a client blocked in `XREAD` or `XREADGROUP`.
#[derive(Clone, PartialEq, Debug)]
pub struct StreamReader {
    /// After which id, for each of its keys; of no account for a consumer.
    pub(super) after: Vec<StreamId>,
    /// How many entries at most.
    pub(super) count: usize,
    /// On whose behalf.
    pub by: Option<GroupReader>,
}

/// A consumer of a group.
#[derive(Clone, PartialEq, Debug)]
pub struct GroupReader {
    pub(super) group: Bytes,
    pub(super) name: Bytes,
    /// What it is given does not become pending.
    pub(super) no_ack: bool,
}

impl BlockedOperation {
    /// Whether serving the client modifies the key, as a pop or `XREADGROUP` does.
    pub fn writes(&self) -> bool {
        match self {
            BlockedOperation::Pop(_) => true,
            BlockedOperation::Read(reader) => reader.by.is_some(),
        }
    }
}
