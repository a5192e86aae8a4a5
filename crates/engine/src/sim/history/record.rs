//! Records the start, attempts and end of operations in the history, and logs lost writes.

use super::operation::Access;
use super::{
    Applied, Attempt, Change, ChangeKind, ClientKind, Operation, OperationId, Outcome, Push,
    Response, SMALL_LIST_DIVISOR,
};
use crate::node::journal::TransactionState;
use crate::sim::World;
use crate::sim::entry::{EntryKind, EntrySource, Log, Trace};
use crate::sim::ids::{ClientId, EntryId};
use crate::sim::workload::{Write, WriteOutcome};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::write_id::WriteId;
use slotlab_common::primitives::{Argv, Reply, Slot, Time};
use std::collections::BTreeSet;

const MAX_REPLY_BYTES: usize = 16 << 10;
/// The estimated memory overhead of one command argument, in bytes.
const WORD_BYTES: usize = 80;
/// The elements of an array take about this many times the memory of their encoding.
const ARRAY_FACTOR: usize = 6;

/// Identifies an attempt by its operation and its index in that operation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::sim) struct AttemptId {
    pub(in crate::sim) operation: OperationId,
    pub(super) index: usize,
}

impl Response {
    pub(in crate::sim) fn of(reply: &Reply) -> Response {
        if encoded_len(reply) <= MAX_REPLY_BYTES || matches!(reply, Reply::Error(_)) {
            Response::Reply(reply.clone())
        } else {
            Response::LargeReply
        }
    }

    fn heap_bytes(&self) -> usize {
        match self {
            Response::Reply(Reply::Bulk(text) | Reply::Verbatim(text) | Reply::Error(text)) => {
                text.len()
            }
            Response::Reply(reply) => ARRAY_FACTOR * encoded_len(reply),
            Response::ConnectionFailed(text) => text.len(),
            Response::LargeReply | Response::NoReply => 0,
        }
    }
}

/// The size of a reply; 0 for those that take no memory of their own.
fn encoded_len(reply: &Reply) -> usize {
    match reply {
        Reply::Int(_) | Reply::Nil => 0,
        _ => reply.encoded_len(Protocol::Resp3) as usize,
    }
}

fn heap_bytes(argv: &Argv) -> usize {
    argv.iter().map(|word| WORD_BYTES + word.len()).sum()
}

impl World {
    /// Begins an operation; None if such a command is not recorded.
    pub(in crate::sim) fn begin_operation(
        &mut self,
        (client, kind): (ClientId, ClientKind),
        command: Argv,
        is_auxiliary: bool,
    ) -> Option<OperationId> {
        let access = match kind {
            _ if command.is_empty() => return None,
            ClientKind::Application | ClientKind::Load if !is_auxiliary => Access::Write,
            _ => Access::of(&command),
        };
        let (id, bytes) = (OperationId(self.history.operations.end()), heap_bytes(&command));
        let operation = Operation {
            id,
            client,
            kind,
            command,
            is_auxiliary,
            started_at: self.now,
            after: EntryId(self.entry_count),
            ended_at: None,
            attempts: Vec::with_capacity(1),
            outcome: Outcome::Waiting,
            access,
            seq: None,
            mapped_node: None,
            caller_error: None,
        };
        self.history.operations.push(operation, bytes, self.history.limit_bytes);
        Some(id)
    }

    /// Begins an application's call: its nth write, or else an auxiliary read.
    pub(in crate::sim) fn begin_call(
        &mut self,
        client: ClientId,
        command: Argv,
        nth: Option<u32>,
    ) -> Option<OperationId> {
        let id = self.begin_operation((client, ClientKind::Application), command, nth.is_none())?;
        self.history.operations.get_mut(id.0, 0)?.seq = nth;
        Some(id)
    }

    pub(in crate::sim) fn record_mapped_node(
        &mut self,
        id: OperationId,
        node: Option<ContainerIx>,
    ) {
        if let Some(operation) = self.history.operations.get_mut(id.0, 0) {
            operation.mapped_node = node;
        }
    }

    pub(in crate::sim) fn end_call(
        &mut self,
        id: OperationId,
        outcome: Option<Outcome>,
        error: Option<String>,
    ) {
        if let Some(error) = error
            && let Some(operation) = self.history.operations.get_mut(id.0, error.len())
        {
            operation.caller_error = Some(error.into());
        }
        self.end_operation(id, outcome);
    }

    /// Ends the operation of a client that was stopped.
    pub(in crate::sim) fn end_interrupted(&mut self, id: OperationId) {
        let is_rejected = |attempt: &Attempt| {
            attempt.error_code().is_some()
                || matches!(attempt.response, Some((_, Response::ConnectionFailed(_))))
        };
        let Some(operation) = self.history.get(id) else { return };
        let is_unsent = operation.attempts.iter().all(is_rejected);
        self.end_operation(id, Some(if is_unsent { Outcome::Cancelled } else { Outcome::Unknown }));
    }

    pub(in crate::sim) fn begin_attempt(
        &mut self,
        operation: OperationId,
        node: Option<ContainerIx>,
        started_at: Time,
    ) -> Option<AttemptId> {
        let attempts =
            &mut self.history.operations.get_mut(operation.0, size_of::<Attempt>())?.attempts;
        attempts.push(Attempt { node, started_at, response: None, applied: None });
        Some(AttemptId { operation, index: attempts.len() - 1 })
    }

    pub(in crate::sim) fn end_attempt(&mut self, id: AttemptId, response: Response) {
        if let Some(operation) =
            self.history.operations.get_mut(id.operation.0, response.heap_bytes())
        {
            operation.attempts[id.index].response = Some((self.now, response));
        }
    }

    /// Ends an operation with `outcome`, or else with that of its last attempt.
    pub(in crate::sim) fn end_operation(&mut self, id: OperationId, outcome: Option<Outcome>) {
        let Some(operation) = self.history.operations.get_mut(id.0, 0) else { return };
        operation.outcome = outcome.unwrap_or_else(|| operation.last_outcome());
        operation.ended_at = Some(self.now);
        let change = match operation.outcome {
            Outcome::Acknowledged if operation.loss().is_some() => ChangeKind::Lost,
            Outcome::Rejected if operation.is_write() => ChangeKind::Rejected,
            Outcome::Unknown if operation.is_write() => ChangeKind::Unanswered,
            _ => return,
        };
        self.record_change(id, change);
    }

    /// Reclassifies an operation so that a transaction counts as one write: its `EXEC`, or the command whose rejection
    /// broke it.
    pub(super) fn record_in_transaction(&mut self, id: OperationId, state: TransactionState) {
        let Some(operation) = self.history.operations.get_mut(id.0, 0) else { return };
        match state {
            TransactionState::Broken => operation.access = Access::Other,
            TransactionState::Committing => operation.access = Access::Write,
            TransactionState::Open => {}
        }
    }

    /// Records that a node executed an attempt. False for a read, which has only deleted expired keys.
    pub(super) fn record_applied(
        &mut self,
        attempt: AttemptId,
        id: WriteId,
        commands: Vec<Argv>,
    ) -> bool {
        // Most commands are propagated as they came, and share their memory with the request.
        let rewritten_bytes =
            if commands.len() == 1 { 0 } else { commands.iter().map(heap_bytes).sum() };
        let bytes = commands.capacity() * size_of::<Argv>() + rewritten_bytes;
        let operation = self.history.operations.get_mut(attempt.operation.0, bytes);
        let Some(operation) = operation.filter(|it| it.access != Access::Read) else {
            return false;
        };
        operation.attempts[attempt.index].applied =
            Some(Applied { at: self.now, commands, loss: None, id, lost_keys: 0 });
        true
    }

    pub(super) fn record_push(
        &mut self,
        client: ClientId,
        node: Option<ContainerIx>,
        items: &[Reply],
    ) {
        let bytes = items.iter().map(|item| WORD_BYTES + encoded_len(item)).sum();
        let push = Push { at: self.now, client, node, items: items.to_vec() };
        self.history.pushes.push(push, bytes, self.history.limit_bytes / SMALL_LIST_DIVISOR);
    }

    pub(super) fn record_change(&mut self, operation: OperationId, kind: ChangeKind) {
        let change = Change { at: self.now, after: EntryId(self.entry_count), operation, kind };
        self.history.changes.push(change, 0, self.history.limit_bytes / SMALL_LIST_DIVISOR);
        if kind == ChangeKind::Lost {
            self.tracker.add_unlogged(operation);
        }
    }

    /// Logs each lost write of an application, and each key that lost a write.
    pub(super) fn log_losses(&mut self, lost: &[OperationId], log: &mut dyn Log) {
        let (mut entries, mut keys) = (Vec::new(), BTreeSet::new());
        for write in lost.iter().filter_map(|id| self.history.get(*id)) {
            let Some(loss) = write.loss() else { continue };
            if let Some((sequence, key)) = write.seq.zip(write.command.get(1)) {
                let (slot, key) = (Slot::of(key), String::from_utf8_lossy(key).into_owned());
                let report = Write {
                    sequence,
                    key,
                    slot,
                    sent_at: write.started_at,
                    outcome: WriteOutcome::Lost,
                };
                entries.push((EntrySource::Client(write.client), EntryKind::Write(report)));
            }
            let changed_keys = write.applied().flat_map(Applied::keys);
            for key in changed_keys
                .filter(|key| keys.insert(key.clone()) && self.tracker.index.has_lost_write(key))
            {
                entries.push((
                    EntrySource::Container(loss.node),
                    EntryKind::Server(ServerEvent::WriteLost { key }),
                ));
            }
        }
        for (source, kind) in entries {
            self.log_entry(source, kind, &mut Trace::of(None, log));
        }
    }
}
