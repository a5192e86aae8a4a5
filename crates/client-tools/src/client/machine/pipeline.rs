//! Pipelined calls, of which many can be open at once, and reads from replicas.

use super::io::{CallId, SendPurpose};
use super::{ClusterClient, Stage, Waiter};
use crate::cli::io::LinkId;
use crate::client::address::NodeAddress;
use crate::client::failure::Failure;
use slotlab_common::primitives::{Argv, Reply, Slot, Time};

/// The end of a pipelined call: the node that served it and its reply, or why it failed.
pub type CallEnd = Result<(NodeAddress, Reply), FailureCause>;

/// Why a request failed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum FailureCause {
    /// `CLUSTERDOWN`.
    ClusterDown,
    /// The node could not be reached, so the command was not sent.
    NoConnection,
    /// The command was sent and may have been applied.
    NoReply,
    /// `OOM`.
    OutOfMemory,
    /// `NOREPLICAS`.
    NoReplicas,
    /// The login, an ACL rule or protected mode.
    Auth,
    /// `READONLY`.
    ReadOnly,
    /// `LOADING` or `MASTERDOWN`.
    Loading,
    /// The redirections did not end.
    Redirects,
    /// Slotlab's limit on keys generated in bulk was reached. The command was not sent.
    Limit,
    /// Another error reply.
    Other,
}

/// How a call is routed and reported.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum CallMode {
    Blocking,
    Pipelined,
    /// Pipelined, and sent to the nodes of its shard in turn.
    ReplicaRead,
}

impl FailureCause {
    pub(super) fn of(failure: &Failure, stage: &Stage) -> FailureCause {
        let error = match (failure, stage) {
            (Failure::Reply(error), _) => error,
            (_, Stage::Sent) => return Self::NoReply,
            _ => return Self::NoConnection,
        };
        match error.split(' ').next().unwrap_or_default() {
            "CLUSTERDOWN" => Self::ClusterDown,
            "OOM" => Self::OutOfMemory,
            "NOREPLICAS" => Self::NoReplicas,
            "NOAUTH" | "WRONGPASS" | "NOPERM" | "DENIED" => Self::Auth,
            "READONLY" => Self::ReadOnly,
            "LOADING" | "MASTERDOWN" => Self::Loading,
            "MOVED" | "ASK" | "TRYAGAIN" => Self::Redirects,
            _ => Self::Other,
        }
    }
}

impl ClusterClient {
    /// Begins a call on the key in `command[1]`. Its end appears in `ended_calls`.
    pub(crate) fn pipeline(&mut self, now: Time, command: Argv, may_use_replica: bool) -> CallId {
        let mode = if may_use_replica { CallMode::ReplicaRead } else { CallMode::Pipelined };
        let slot = Slot::of(&command[1]);
        self.begin_call(now, command, slot, 0, mode)
    }

    pub(crate) fn open_calls(&self) -> usize {
        self.calls.len()
    }

    /// The node of this master's shard that gets the next read.
    pub(super) fn next_reader(&mut self, master: NodeAddress) -> NodeAddress {
        let Some(replicas) = self.map.replicas.get(&master) else { return master };
        let turn = self.read_cursors.entry(master.clone()).or_default();
        *turn = (*turn + 1) % (replicas.len() + 1);
        replicas.get(*turn).cloned().unwrap_or(master)
    }

    /// Sends `READONLY` once on each connection to a cluster node.
    pub(super) fn allow_replica_reads(&mut self, id: LinkId) {
        let link = self.links.get_mut(&id).filter(|_| self.policy.has_slot_map());
        if link.is_some_and(|link| !std::mem::replace(&mut link.is_readonly, true)) {
            self.send(id, "READONLY".into(), SendPurpose::Internal, Waiter::Discard);
        }
    }
}
