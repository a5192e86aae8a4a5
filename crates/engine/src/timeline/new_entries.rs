//! Collects a world's output for a timeline branch: log entries, and replies to external clients.

use crate::sim::{ClientId, Entry, EntryId, ExternalReply, Log};
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Reply, Time};

/// A recorded reply to an external client.
#[derive(Clone, PartialEq, Debug)]
pub struct RecordedReply {
    /// The reply's sequence number, from 1.
    pub seq: u64,
    /// When the reply arrived.
    pub at: Time,
    /// The last entry of the log before it.
    pub after: EntryId,
    /// The client that received it.
    pub to: ClientId,
    /// The reply.
    pub reply: Reply,
    /// The RESP version in which it was encoded.
    pub protocol: Protocol,
}

/// Collected entries and replies. They may include ones that the branch already has, since a replay produces them
/// again.
#[derive(Debug, Default)]
pub(super) struct NewEntries {
    pub(super) entries: Vec<Entry>,
    pub(super) external_replies: Vec<RecordedReply>,
}

impl Log for NewEntries {
    fn entry(&mut self, entry: Entry) {
        self.entries.push(entry);
    }
    fn answer(&mut self, answer: ExternalReply<'_>) {
        let ExternalReply { seq, at, after, to, reply, protocol } = answer;
        self.external_replies.push(RecordedReply {
            seq,
            at,
            after,
            to,
            reply: reply.clone(),
            protocol,
        });
    }
}
