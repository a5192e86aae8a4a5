//! The state of one atomic slot migration on one of its nodes, and helpers that send its `CLUSTER SYNCSLOTS` messages.

use crate::node::io::{ConnId, Outbox};
use bytes::Bytes;
use slotlab_common::model::stream::{ClientData, ReplData};
use slotlab_common::primitives::{Argv, NodeId, Slot, SlotSet, Time};
use std::sync::Arc;

/// Maximum number of messages kept per job, since a job may retry for hours.
const MAX_MESSAGES: usize = 200;

macro_rules! states {
    ($($name:ident $word:literal)*) => {
        /// The state of a job. Redis and Valkey use different variants.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        #[non_exhaustive]
        pub enum JobState {
            $(#[doc = concat!("`", $word, "`")] $name,)*
        }

        impl JobState {
            /// The state's name as the server reports it.
            pub const fn word(self) -> &'static str {
                match self {
                    $(JobState::$name => $word,)*
                }
            }
        }
    };
}

states! {
    Connecting "connecting"
    Failed "failed"
    // Redis: states of the target, states of the source, and final states.
    AuthReply "auth-reply"
    HandshakeReply "handshake-reply"
    SyncslotsReply "syncslots-reply"
    InitRdbChannel "init-rdbchannel"
    AccumulateBuffer "accumulate-buffer"
    WaitStreamEof "wait-stream-eof"
    WaitRdbChannel "wait-rdbchannel"
    SendBulkAndStream "send-bulk-and-stream"
    SendStream "send-stream"
    StreamEof "stream-eof"
    Completed "completed"
    Canceled "canceled"
    // Valkey: states of the target, states of the source, and final states.
    WaitingForAck "waiting-for-ack"
    ReceivingSnapshot "receiving-snapshot"
    WaitingForPaused "waiting-for-paused"
    FailoverRequested "failover-requested"
    OccurringOnPrimary "occurring-on-primary"
    CleaningUp "cleaning-up"
    SendingEstablish "sending-establish-command"
    ReadingEstablish "reading-establish-response"
    WaitingToSnapshot "waiting-to-snapshot"
    Snapshotting "snapshotting"
    Replicating "replicating"
    FailoverPaused "failover-paused"
    FailoverGranted "failover-granted"
    Success "success"
    Cancelled "cancelled"
}

/// A protocol message that a node sent or received.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct JobMessage {
    /// When it was sent or received, by the node's clock.
    pub at: Time,
    /// Whether this node sent it.
    pub is_sent: bool,
    /// The message's name, such as `SNAPSHOT-EOF`.
    pub name: String,
    /// The other node.
    pub peer: NodeId,
}

/// An import or export of slots.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct MigrationJob {
    /// Its id or name, which both nodes use.
    pub id: NodeId,
    /// Whether the slots come to this node or its master.
    pub is_import: bool,
    /// The slots being migrated.
    pub slots: Arc<SlotSet>,
    /// The node that gives up the slots.
    pub source: NodeId,
    /// The node that receives the slots.
    pub target: NodeId,
    /// The job's current state.
    pub state: JobState,
    /// The message of the latest failure.
    pub error: String,
    /// When the job ended permanently. `None` while it is active or will be retried.
    pub ended: Option<Time>,
    /// When the source paused writes for this job. `None` if they are not paused.
    pub paused_since: Option<Time>,
    /// The protocol messages sent and received so far.
    pub messages: Vec<JobMessage>,
    /// The slot ranges as requested, such as `3300-3301 10-10`.
    pub(super) ranges: String,
    /// Whether this node is a replica that knows the job only from its master.
    pub(super) is_replicated: bool,
    pub(super) created: Time,
    pub(super) started: Time,
    pub(super) updated: Time,
    /// When the last message from the other node arrived.
    pub(super) last_received: Time,
    pub(super) retries: u32,
    pub(super) paused_ms: u64,
    pub(super) conn: Option<ConnId>,
    pub(super) rdb_conn: Option<ConnId>,
    /// The keys as RESTORE commands: on the source until they are sent, on the target until it owns the slots.
    pub(super) snapshot: Arc<Vec<Argv>>,
    /// The writes since the snapshot began: on the source until they are sent, on the target until it owns the slots.
    pub(super) stream: Vec<Argv>,
    /// When the source's child process finishes the snapshot.
    pub(super) snapshot_ends: Option<Time>,
    /// The process ID of the child that writes the snapshot.
    pub(super) child: u32,
    /// How many keys the slots had when they were last counted.
    pub(super) keys: usize,
}

impl MigrationJob {
    pub(super) fn new(
        now: Time,
        id: NodeId,
        is_import: bool,
        ranges: &[(Slot, Slot)],
        [source, target]: [NodeId; 2],
    ) -> MigrationJob {
        let words: Vec<String> =
            ranges.iter().map(|(first, last)| format!("{first}-{last}")).collect();
        MigrationJob {
            id,
            is_import,
            slots: Arc::new(SlotSet::of_ranges(ranges.to_vec())),
            source,
            target,
            state: JobState::Connecting,
            error: String::new(),
            ended: None,
            paused_since: None,
            messages: Vec::new(),
            ranges: words.join(" "),
            is_replicated: false,
            created: now,
            started: now,
            updated: now,
            last_received: now,
            retries: 0,
            paused_ms: 0,
            conn: None,
            rdb_conn: None,
            snapshot: Arc::default(),
            stream: Vec::new(),
            snapshot_ends: None,
            child: 0,
            keys: 0,
        }
    }

    /// Whether the job has not ended. In Redis a failed import stays active, because it is retried.
    pub fn is_active(&self) -> bool {
        self.ended.is_none()
    }

    /// Whether it has ended with the slots on the target.
    pub fn has_succeeded(&self) -> bool {
        matches!(self.state, JobState::Completed | JobState::Success)
    }

    /// The other node.
    pub(super) fn peer(&self) -> NodeId {
        if self.is_import { self.source } else { self.target }
    }

    pub(super) fn uses(&self, conn: ConnId) -> bool {
        [self.conn, self.rdb_conn].contains(&Some(conn))
    }

    /// The slots as words of a command: `3300 3301 10 10`.
    pub(super) fn bounds(&self) -> String {
        self.ranges.replace('-', " ")
    }

    /// Sends a message on the main connection.
    pub(super) fn send(&mut self, now: Time, message: &str, out: &mut Outbox) {
        self.send_on(self.conn, now, message, out);
    }

    pub(super) fn send_on(
        &mut self,
        conn: Option<ConnId>,
        now: Time,
        message: &str,
        out: &mut Outbox,
    ) {
        if let Some(conn) = conn {
            self.record_message(now, true, message.split(' ').next().unwrap_or_default());
            send_message(conn, message, out);
        }
    }

    pub(super) fn record_message(&mut self, at: Time, is_sent: bool, name: &str) {
        if self.messages.len() == MAX_MESSAGES {
            self.messages.remove(0);
        }
        self.messages.push(JobMessage { at, is_sent, name: name.to_owned(), peer: self.peer() });
    }

    /// Whether the source is forwarding writes to the migrating slots.
    pub(super) fn forwards_writes(&self) -> bool {
        use JobState::{Replicating, SendBulkAndStream, SendStream, Snapshotting};
        matches!(self.state, SendBulkAndStream | SendStream | Snapshotting | Replicating)
    }
}

/// Sends `CLUSTER SYNCSLOTS` and these words.
pub(super) fn send_message(conn: ConnId, message: &str, out: &mut Outbox) {
    send_commands(conn, vec![syncslots(message)], out);
}

pub(super) fn syncslots(message: &str) -> Argv {
    let words = ["CLUSTER", "SYNCSLOTS"].into_iter().chain(message.split(' '));
    Argv::new(words.map(|word| Bytes::from(word.to_owned())))
}

/// Sends commands as replication stream data, which ordinary clients cannot send. They take no space in the socket
/// buffer.
pub(super) fn send_commands(conn: ConnId, commands: Vec<Argv>, out: &mut Outbox) {
    out.send_client(conn, ClientData::Stream(ReplData::Commands { commands, bytes: 0 }));
}
