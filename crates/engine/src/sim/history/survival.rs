//! The one place that decides whether a write is lost.
//!
//! Every dataset knows the writes that it includes, through replication, snapshots and restarts. A write is lost while
//! the running owner of its slot does not include it. There are two exceptions:
//!
//! - A migrated key takes its writes to the target.
//! - A new owner that has the same value as a dataset with the write has lost nothing. This covers keys that were deleted
//!   or have expired, which no migration moves.
//!
//! A slot is checked when its owner changes, and a write when another node than the owner may have executed it.

use super::key_index::{KeyIndex, KeyWrite};
use super::record::AttemptId;
use super::{ChangeKind, Loss, Operation, OperationId, Survival};
use crate::data::Keyspace;
use crate::node::Node;
use crate::node::commands::keys_of;
use crate::node::io::ConnId;
use crate::shapes::action::Place;
use crate::shapes::spec::ContainerIx;
use crate::sim::World;
use crate::sim::entry::Log;
use crate::sim::ids::Pid;
use crate::words::order::Arrange;
use crate::words::write_id::WriteId;
use crate::words::{Argv, Slot, SlotSet};
use bytes::Bytes;
use std::cell::LazyCell;
use std::mem::{replace, take};
use triomphe::Arc;

/// A range of slots, and the process that owns it if one runs.
type OwnedRange = (Slot, Slot, Option<Pid>);

#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct SurvivalTracker {
    /// The world's count of service changes at the last check. None if a check is due anyway.
    checked: Option<u64>,
    /// The same for `owners`.
    owners_checked: Option<u64>,
    has_writes: bool,
    index: KeyIndex,
    /// All slots in order.
    owners: Arc<Vec<OwnedRange>>,
    /// The masters that claim a slot which they do not own.
    stale_masters: Vec<ContainerIx>,
    /// The slots with writes that only the target of a migration has.
    migrating: SlotSet,
    /// The last dataset of each container's previous process.
    exited: Arc<Vec<(ContainerIx, Keyspace)>>,
    /// The writes to check at the end of this event.
    unchecked: Vec<AttemptId>,
    /// The writes that were lost in this event.
    unlogged: Vec<OperationId>,
}

impl SurvivalTracker {
    pub(super) fn add_unlogged(&mut self, write: OperationId) {
        self.unlogged.push(write);
        self.checked = None;
    }

    /// `CLUSTER SETSLOT` can end a migration without changing what clients get.
    #[inline]
    pub(super) fn note_request(&mut self, argv: &Argv) {
        if !self.migrating.is_empty()
            && argv.get(1).is_some_and(|word| word.eq_ignore_ascii_case(b"setslot"))
        {
            (self.checked, self.owners_checked) = (None, None);
        }
    }

    pub(in crate::sim) fn note_exit(&mut self, ix: ContainerIx, dataset: &Keyspace) {
        if dataset.writes().last().is_some() {
            let exited = Arc::make_mut(&mut self.exited);
            exited.retain(|(other, _)| *other != ix);
            exited.push((ix, dataset.clone()));
        }
    }

    fn owner(&self, slot: Slot) -> Option<ContainerIx> {
        let index = self.owners.partition_point(|(_, last, _)| *last < slot);
        self.owners.get(index)?.2.map(|pid| pid.ix)
    }
}

impl World {
    /// Whether the cluster still has a write of its history. None if the operation changed nothing.
    pub fn survival(&self, operation: &Operation) -> Option<Survival> {
        operation.applied().next()?;
        let is_known = || operation.slot().and_then(|slot| self.holders(slot)).is_some();
        Some(match operation.loss() {
            Some(loss) => Survival::Lost(loss),
            None if is_known() => Survival::Kept,
            None => Survival::Unknown,
        })
    }

    /// Whether a running node's dataset includes a write that its shard executed.
    pub fn node_has_write(&self, node: ContainerIx, operation: &Operation) -> bool {
        self.node(node).is_some_and(|node| {
            operation.applied().any(|applied| node.keyspace().writes().contains(applied.id))
        })
    }

    pub(super) fn track_write(&mut self, ix: ContainerIx, attempt: AttemptId) {
        let is_importing = |node: &Node| node.cluster().all_importing().next().is_some();
        let may_not_own = !replace(&mut self.tracker.has_writes, true)
            || self.tracker.stale_masters.contains(&ix)
            || self.node(ix).is_some_and(is_importing);
        self.tracker.index.add(&self.history, attempt);
        if may_not_own {
            self.tracker.unchecked.push(attempt);
            self.tracker.checked = None;
        }
    }

    /// The target of `MIGRATE` has stored keys that came on `conn`.
    pub(super) fn track_restore(&mut self, conn: ConnId, id: WriteId, commands: &[Argv]) {
        let mut index = self.take_index();
        let source = match self.connections.get(conn).map(|it| it.places[0]) {
            Some(Place::Container(ix)) => self.node(ix).map(Node::keyspace),
            Some(Place::Host) | None => None,
        };
        for key in commands.iter().flat_map(keys_of) {
            for write in index.writes_mut(&key).into_iter().flatten() {
                if source.map_or(!write.is_lost, |source| write.is_in(source)) {
                    write.copy = Some(id);
                }
            }
        }
        self.tracker.index = index;
    }

    /// The source of `MIGRATE` has deleted these keys.
    pub(super) fn track_migration(&mut self, keys: &[Bytes]) {
        let mut index = self.take_index();
        for key in keys {
            index.writes_mut(key).into_iter().flatten().for_each(KeyWrite::complete_migration);
            self.check_key(&mut index, key, None);
        }
        self.tracker.index = index;
    }

    /// The target of an atomic migration has stored the keys of these slots.
    pub(super) fn track_import(&mut self, slots: &SlotSet, id: WriteId) {
        let mut index = self.take_index();
        for range in slots.ranges() {
            for key in index.keys_in(range) {
                let kept = index.writes_mut(&key).into_iter().flatten().filter(|it| !it.is_lost);
                kept.for_each(|write| write.copy = Some(id));
            }
        }
        self.tracker.index = index;
    }

    /// A node has deleted the keys of slots that it lost. Their writes stay lost if the slots return to it.
    pub(in crate::sim) fn track_dropped_keys(&mut self, ix: ContainerIx) {
        let mut index = self.take_index();
        if let Some(dataset) = self.node(ix).map(Node::keyspace) {
            index.retain(&mut |key, write| {
                !(write.is_lost && write.is_in(dataset) && dataset.get(key).is_none())
            });
        }
        self.tracker.index = index;
    }

    /// Runs after every event and action.
    #[inline(always)]
    pub(in crate::sim) fn check_survival(&mut self, log: &mut dyn Log) {
        if self.tracker.checked != Some(self.stirs) {
            self.check_changes(log);
        }
    }

    #[cold]
    fn check_changes(&mut self, log: &mut dyn Log) {
        let (slots, writes) = (self.update_owners(), take(&mut self.tracker.unchecked));
        if !(slots.is_empty() && writes.is_empty()) {
            let mut index = self.take_index();
            for attempt in writes {
                let write = self.history.get(attempt.operation);
                let keys = write.into_iter().flat_map(Operation::applied).flat_map(|it| it.keys());
                for key in keys.collect::<Vec<_>>() {
                    self.check_key(&mut index, &key, Some(attempt));
                }
            }
            for range in slots {
                for key in index.keys_in(range) {
                    self.check_key(&mut index, &key, None);
                }
            }
            self.tracker.index = index;
        }
        let mut lost = take(&mut self.tracker.unlogged);
        lost.arrange(Ord::cmp);
        self.log_losses(&lost, log);
        self.tracker.checked = Some(self.stirs);
    }

    fn take_index(&mut self) -> KeyIndex {
        self.tracker.index.update(&self.history);
        take(&mut self.tracker.index)
    }

    /// Finds the owners again if they may have changed, and returns the slots to check.
    fn update_owners(&mut self) -> Vec<(Slot, Slot)> {
        if !self.tracker.has_writes
            || self.tracker.owners_checked.replace(self.stirs) == Some(self.stirs)
        {
            return Vec::new();
        }
        let running = |ix: ContainerIx| self.node(ix).map(|_| self.pid(ix));
        let owners: Vec<OwnedRange> = self
            .slot_owners()
            .map(|(first, last, ix)| (first, last, ix.and_then(running)))
            .collect();
        let is_stale = |(ix, node): &(ContainerIx, &Node)| {
            let ranges = node.cluster().me().slots().ranges();
            let mut claimed = ranges.into_iter().flat_map(|range| overlaps(&owners, range));
            claimed.any(|(.., owner)| owner != Some(self.pid(*ix)))
        };
        self.tracker.stale_masters = self.nodes().filter(is_stale).map(|(ix, _)| ix).collect();
        let mut changed = take(&mut self.tracker.migrating).ranges();
        for &(first, last, owner) in owners.iter().filter(|(.., owner)| owner.is_some()) {
            let before = overlaps(&self.tracker.owners, (first, last));
            changed.extend(before.filter(|it| it.2 != owner).map(|(first, last, _)| (first, last)));
        }
        self.tracker.owners = Arc::new(owners);
        changed
    }

    /// The datasets in which clients can find a slot's keys, the owner's first. None if one of them does not run.
    fn holders(&self, slot: Slot) -> Option<Vec<&Keyspace>> {
        let owner = self.node(self.tracker.owner(slot)?)?;
        let mut holders = vec![owner.keyspace()];
        if let Some(target) = owner.cluster().migrating(slot) {
            holders.push(self.node(self.had_id(owner.cluster().peer(target).id())?)?.keyspace());
        }
        for (_, node) in self.nodes() {
            let cluster = node.cluster();
            let is_separate = !node.config().cluster_enabled
                || cluster.me().slots().contains(slot)
                    && cluster.find(&owner.cluster().myself()).is_none();
            if is_separate || !cluster.is_replica() && cluster.importing(slot).is_some() {
                holders.push(node.keyspace());
            }
        }
        Some(holders)
    }

    /// Checks all writes of a key, or those from a `new` one on. An equal value does not excuse a new write: the owner
    /// has never seen it.
    fn check_key(&mut self, index: &mut KeyIndex, key: &Bytes, new: Option<AttemptId>) {
        let slot = Slot::of(key);
        let (Some(writes), Some(owner)) = (index.writes_mut(key), self.tracker.owner(slot)) else {
            return;
        };
        let Some(holders) = self.holders(slot) else {
            self.tracker.migrating.insert(slot);
            return;
        };
        let first = new.and_then(|new| writes.iter().rposition(|write| write.attempt == new));
        let equal = LazyCell::new(|| self.datasets_with_value(holders[0], key));
        let (mut changed, mut is_migrating) = (Vec::new(), false);
        for mut write in writes.split_off(first.unwrap_or(0)) {
            if write.has_copy_in(holders[0]) {
                write.complete_migration();
            }
            let holder = holders.iter().position(|dataset| write.is_in(dataset));
            is_migrating |= Some(0) < holder;
            let is_newly_missing = holder.is_none() && !write.is_lost;
            if is_newly_missing && new.is_none() && equal.iter().any(|it| write.is_in(it)) {
                // From now on it shares the fate of the owner's value, if there is one.
                let id = holders[0].get(key).and(holders[0].writes().last());
                writes.extend(id.map(|id| KeyWrite { id, ..write }));
                continue;
            }
            if replace(&mut write.is_lost, holder.is_none()) != holder.is_none() {
                changed.push(write);
            }
            writes.push(write);
        }
        drop(equal);
        if is_migrating {
            self.tracker.migrating.insert(slot);
        }
        for write in changed {
            self.record_survival(&write, owner);
        }
    }

    /// The datasets, also those of exited processes, in which a client would find the same under `key` as in `owner`.
    fn datasets_with_value(&self, owner: &Keyspace, key: &Bytes) -> Vec<&Keyspace> {
        let now = self.now.unix_ms();
        let deadline = |dataset: &Keyspace| {
            dataset.get(key).map(|entry| entry.expires).filter(|at| at.is_none_or(|at| now <= at))
        };
        let expected = deadline(owner);
        let running = self.nodes().map(|(_, node)| node.keyspace());
        running
            .chain(self.tracker.exited.iter().map(|(_, dataset)| dataset))
            .filter(|it| {
                deadline(it) == expected && (expected.is_none() || it.same_value(owner, key))
            })
            .collect()
    }

    /// One key of a write was lost, or found again.
    fn record_survival(&mut self, write: &KeyWrite, owner: ContainerIx) -> Option<()> {
        let operation = self.history.operations.get_mut(write.attempt.operation.0, 0)?;
        let lost_before = operation.lost_at();
        let attempt = &mut operation.attempts[write.attempt.index];
        let (node, applied) = (attempt.node?, attempt.applied.as_mut()?);
        applied.lost_keys =
            if write.is_lost { applied.lost_keys + 1 } else { applied.lost_keys - 1 };
        let loss = applied.loss.unwrap_or(Loss { at: self.now, node, owner });
        applied.loss = (0 < applied.lost_keys).then_some(loss);
        if lost_before.is_some() != operation.lost_at().is_some() {
            let kind =
                lost_before.map_or(ChangeKind::Lost, |lost_at| ChangeKind::Recovered { lost_at });
            self.record_change(write.attempt.operation, kind);
        }
        Some(())
    }
}

/// The parts of `owners` that lie in a range.
fn overlaps(
    owners: &[OwnedRange],
    (first, last): (Slot, Slot),
) -> impl Iterator<Item = OwnedRange> {
    let rest = owners[owners.partition_point(|range| range.1 < first)..].iter();
    rest.take_while(move |range| range.0 <= last)
        .map(move |&(from, to, owner)| (from.max(first), to.min(last), owner))
}
