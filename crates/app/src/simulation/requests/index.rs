//! Indexes the client operations of a run, and chooses the request that the page follows by default.
//!
//! Each operation is read once, so the cost of a frame does not depend on how many there are.

use crate::simulation::run::Run;
use bytes::Bytes;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::history::{ClientKind, History, Operation, Outcome};
use slotlab_engine::timeline::BranchId;
use std::collections::BTreeMap;

/// How many of the latest calls are searched for a waiting or failed one.
const RECENT: usize = 256;
/// While time runs, a call counts as waiting only after this long.
const MIN_NOTICEABLE_WAIT: Millis = Millis(50);

/// The numbers of operations up to the playhead, in ascending order.
#[derive(Debug, Default)]
pub(crate) struct RequestIndex {
    /// If set, only requests that use this key are followed.
    pub(crate) key: Option<Bytes>,
    /// Commands that were typed before this time, as the setup of a lesson, are not followed unless a failure lost them.
    pub(crate) since: Option<Time>,
    /// The run and the branch that were read.
    source: Option<(u64, BranchId)>,
    /// The number of the first operation that has not been indexed yet.
    end: u64,
    typed: Vec<u64>,
    /// The calls of applications.
    calls: Vec<u64>,
    /// The writes that each node executed, up to `writes_end`.
    writes: BTreeMap<ContainerIx, Vec<u64>>,
    writes_end: u64,
    /// The typed command that was dismissed, so that the application's calls are followed instead.
    dismissed: Option<u64>,
}

/// Whether the operation comes from a person, a script or a real client, not from a simulated application.
pub(crate) fn is_typed(operation: &Operation) -> bool {
    !matches!(operation.kind, ClientKind::Application | ClientKind::Load)
}

/// The operations among `numbers` that `history` still holds, newest first. Looks at no more than `RECENT`.
fn newest<'a>(numbers: &[u64], history: &'a History) -> impl Iterator<Item = &'a Operation> {
    let end = numbers.partition_point(|number| *number < history.end());
    numbers[..end].iter().rev().take(RECENT).filter_map(|number| history.numbered(*number))
}

impl RequestIndex {
    pub(super) fn new(key: Option<Bytes>) -> RequestIndex {
        RequestIndex { key, ..RequestIndex::default() }
    }

    /// Drops the operations after the playhead. If the run or branch has changed, clears the index and returns true.
    pub(super) fn rewind(&mut self, run: &Run) -> bool {
        let (source, end) = (
            Some((run.instance_id(), run.timeline().current_branch())),
            run.world().history().end(),
        );
        let is_other = self.source != source;
        if is_other {
            *self =
                RequestIndex { source, since: self.since, ..RequestIndex::new(self.key.take()) };
        } else if end < self.end {
            for list in
                [&mut self.typed, &mut self.calls].into_iter().chain(self.writes.values_mut())
            {
                list.truncate(list.partition_point(|number| *number < end));
            }
            (self.end, self.writes_end) = (end, self.writes_end.min(end));
        }
        is_other
    }

    /// Reads the new operations, and returns how many of them were typed.
    pub(super) fn read(&mut self, run: &Run) -> usize {
        let (history, before) = (run.world().history(), self.typed.len());
        let new =
            (self.end.max(history.dropped())..history.end()).filter_map(|it| history.numbered(it));
        for operation in new.filter(|it| !it.is_auxiliary) {
            if self.key.as_ref().is_some_and(|key| !operation.keys().contains(key)) {
                continue;
            }
            // Buttons and a lab's setup send commands too, such as `CLUSTER SETSLOT`.
            let is_at_prompt =
                operation.kind == ClientKind::RedisCli && run.zero() <= operation.started_at;
            if !is_typed(operation) {
                self.calls.push(operation.id.number());
            } else if is_at_prompt || operation.slot().is_some() {
                self.typed.push(operation.id.number());
            }
        }
        self.end = history.end();
        self.read_writes(history, run.world().now());
        self.typed.len() - before
    }

    /// Indexes writes by the node that executed them. That node is known only after all redirections, so a write is
    /// indexed once it has ended or has waited for `MIN_NOTICEABLE_WAIT`.
    fn read_writes(&mut self, history: &History, now: Time) {
        let is_settled =
            |it: &&Operation| it.ended_at.is_some() || it.started_at + MIN_NOTICEABLE_WAIT <= now;
        self.writes_end = self.writes_end.max(history.dropped());
        while let Some(operation) = history.numbered(self.writes_end).filter(is_settled) {
            if let Some(node) = operation.node().filter(|_| 0 < operation.times_applied()) {
                self.writes.entry(node).or_default().push(self.writes_end);
            }
            self.writes_end += 1;
        }
    }

    /// The latest writes that a node executed, the newest first.
    pub(crate) fn writes_of<'a>(
        &self,
        node: ContainerIx,
        history: &'a History,
    ) -> impl Iterator<Item = &'a Operation> {
        newest(self.writes.get(&node).map_or(&[], Vec::as_slice), history)
    }

    /// The latest calls of applications, the newest first.
    pub(crate) fn calls<'a>(&self, history: &'a History) -> impl Iterator<Item = &'a Operation> {
        newest(&self.calls, history)
    }

    pub(super) fn dismiss_typed(&mut self) {
        self.dismissed = self.typed.last().copied();
    }

    /// Chooses the request to follow: the latest typed command, otherwise the oldest waiting call, otherwise the latest
    /// call. After the next action, an active application takes over from the typed command.
    ///
    /// While all calls succeed, those in the slot of `steady` are preferred: following an application that rotates its
    /// keys would rearrange the picture many times a second.
    pub(super) fn choose<'a>(
        &self,
        run: &'a Run,
        steady: Option<&Operation>,
    ) -> Option<&'a Operation> {
        let (history, now) = (run.world().history(), run.world().now());
        let typed =
            newest(&self.typed, history).next().filter(|it| self.since <= Some(it.started_at));
        let Some(latest) = self.calls(history).next() else {
            let last_write = || newest(&self.typed, history).find(|it| 0 < it.times_applied());
            // A master that only gave the slot away drops the key, however it was written.
            let is_replaced = |node| !run.world().availability().owners().contains(&node);
            let is_lost = |write: &&Operation| {
                write.loss().is_some_and(|it| it.node == it.owner || is_replaced(it.node))
            };
            return typed.or_else(|| last_write().filter(is_lost));
        };
        let is_current = |typed: &&Operation| {
            let last_action_at = run.timeline().applied_actions().last().map(|(at, _)| *at);
            let is_active = typed.id < latest.id || latest.outcome == Outcome::Waiting;
            // A lesson with an application is about its slot map, not about the tool that moves its key.
            let is_migration = self.since.is_some()
                && typed.command.first().is_some_and(|it| it.eq_ignore_ascii_case(b"migrate"));
            self.dismissed != Some(typed.id.number())
                && !is_migration
                && !(is_active && Some(typed.started_at) < last_action_at)
        };
        let is_visible = |it: &&Operation| {
            steady.is_none() || it.ended_at.is_some() || it.started_at + MIN_NOTICEABLE_WAIT <= now
        };
        let calls = || self.calls(history).filter(is_visible);
        let steady_call = || {
            let slot = steady.filter(|it| it.client == latest.client)?.slot();
            calls().find(|it| it.outcome != Outcome::Acknowledged || it.slot() == slot)
        };
        typed
            .filter(is_current)
            .or_else(|| calls().filter(|it| it.outcome == Outcome::Waiting).last())
            .or_else(steady_call)
            .or(Some(latest))
    }
}
