//! Decides whether a write is lost. No other code makes this decision.
//!
//! Every dataset tracks the writes that it includes, through replication, snapshots and restarts. A write is lost while
//! the running owner of its slot does not include it. There are three exceptions:
//!
//! - A migrated key takes its writes to the target, even if the slot's migration is never completed.
//! - A new owner that has the same value as a dataset with the write has lost nothing. This covers deleted and expired
//!   keys, which no migration moves.
//! - When a slot moves, a key that its source had deleted is not lost.
//!
//! A slot is checked when its owner changes, and a write when a node other than the owner may have executed it.

use super::key_index::{KeyIndex, KeyWrite};
use super::record::AttemptId;
use super::{ChangeKind, Loss, Operation, OperationId, Survival};
use crate::node::Node;
use crate::node::commands::keys_of;
use crate::node::io::ConnId;
use crate::sim::World;
use crate::sim::entry::Log;
use crate::sim::ids::Pid;
use bytes::Bytes;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::write_id::WriteId;
use slotlab_common::primitives::{Argv, Slot, SlotSet};
use slotlab_keyspace::Keyspace;
use std::collections::BTreeMap;
use std::mem::{replace, take};
use triomphe::Arc;

/// A range of slots, and the process that owns it if one runs.
type OwnedRange = (Slot, Slot, Option<Pid>);

/// Which node has a write.
enum Location {
    At(ContainerIx),
    /// The node that had it is down.
    Unknown,
    Nowhere,
}

#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct SurvivalTracker {
    /// Whether anything has to be done at the end of this event.
    is_due: bool,
    /// Whether `owners` and `stale_masters` are up to date.
    knows_owners: bool,
    has_writes: bool,
    pub(super) index: KeyIndex,
    /// All slots in order.
    owners: Arc<Vec<OwnedRange>>,
    /// The masters that claim a slot which they do not own.
    pub(super) stale_masters: Vec<ContainerIx>,
    /// The slots with writes that only the target of a migration has.
    migrating: SlotSet,
    /// The slots in `migrating` whose target is down.
    undecided: SlotSet,
    /// The last dataset of each container's previous process.
    exited: Arc<Vec<(ContainerIx, Keyspace)>>,
    /// How many keys that process had. One that never had data leaves an earlier dataset in `exited`.
    pub(in crate::sim) keys_at_exit: Arc<BTreeMap<ContainerIx, u32>>,
    /// The writes to check at the end of this event.
    unchecked: Vec<AttemptId>,
    /// The writes that were lost in this event.
    unlogged: Vec<OperationId>,
}

impl SurvivalTracker {
    pub(super) fn add_unlogged(&mut self, write: OperationId) {
        self.unlogged.push(write);
        self.is_due = true;
    }

    /// Marks the slot owners as outdated, because a process started or exited or a slot claim may have changed.
    pub(in crate::sim) fn invalidate_owners(&mut self) {
        (self.is_due, self.knows_owners) = (self.has_writes, false);
    }

    pub(super) fn note_exit(&mut self, ix: ContainerIx, dataset: &Keyspace) {
        Arc::make_mut(&mut self.keys_at_exit).insert(ix, dataset.len() as u32);
        if dataset.writes().last().is_some() || !dataset.is_empty() {
            let exited = Arc::make_mut(&mut self.exited);
            exited.retain(|(other, _)| *other != ix);
            exited.push((ix, dataset.clone()));
        }
    }

    /// Keeps the slot owners up to date after every event from now on. Called once there is a key.
    pub(super) fn follow_owners(&mut self) {
        self.has_writes = true;
        self.is_due |= !self.knows_owners;
    }

    pub(super) fn owner(&self, slot: Slot) -> Option<ContainerIx> {
        let index = self.owners.partition_point(|(_, last, _)| *last < slot);
        self.owners.get(index)?.2.map(|pid| pid.ix)
    }
}

impl World {
    /// Whether the cluster still has a write from [`World::history`]. Returns `None` if the
    /// operation changed no data.
    pub fn survival(&self, operation: &Operation) -> Option<Survival> {
        operation.applied().next()?;
        let is_known =
            |slot| self.tracker.owner(slot).is_some() && !self.tracker.undecided.contains(slot);
        Some(match operation.loss() {
            Some(loss) => Survival::Lost(loss),
            None if operation.slot().is_some_and(is_known) => Survival::Kept,
            None => Survival::Unknown,
        })
    }

    /// Whether a running node's dataset includes a write that its shard executed.
    pub fn node_has_write(&self, node: ContainerIx, operation: &Operation) -> bool {
        self.node(node).is_some_and(|node| {
            operation.applied().any(|applied| node.keyspace().writes().contains(applied.id))
        })
    }

    /// A server's dataset or, if it is stopped, the last one that it had.
    pub(in crate::sim) fn last_dataset(&self, ix: ContainerIx) -> Option<&Keyspace> {
        let exited = || self.tracker.exited.iter().find(|it| it.0 == ix).map(|it| &it.1);
        self.node(ix).map(Node::keyspace).or_else(exited)
    }

    pub(super) fn track_write(&mut self, ix: ContainerIx, attempt: AttemptId) {
        let is_importing = |node: &Node| node.cluster().all_importing().next().is_some();
        self.tracker.has_writes = true;
        let may_not_own = !self.tracker.knows_owners
            || self.tracker.stale_masters.contains(&ix)
            || self.node(ix).is_some_and(is_importing);
        self.tracker.index.add(&self.history, attempt);
        if may_not_own {
            self.tracker.unchecked.push(attempt);
            self.tracker.is_due = true;
        }
    }

    /// Records that the target of `MIGRATE` has stored keys that arrived on `conn`.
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

    /// Records that the source of `MIGRATE` has deleted these keys.
    pub(super) fn track_migration(&mut self, keys: &[Bytes]) {
        let mut index = self.take_index();
        for key in keys {
            index.writes_mut(key).into_iter().flatten().for_each(KeyWrite::complete_migration);
            self.check_key(&mut index, key, None);
        }
        self.tracker.index = index;
    }

    /// Records that the target of an atomic migration has stored the keys of these slots.
    pub(super) fn track_import(&mut self, slots: &SlotSet, id: WriteId) {
        let mut index = self.take_index();
        for range in slots.ranges() {
            for key in index.keys_in(range) {
                let surviving =
                    index.writes_mut(&key).into_iter().flatten().filter(|it| !it.is_lost);
                surviving.for_each(|write| write.copy = Some(id));
            }
        }
        self.tracker.index = index;
    }

    /// Records that a node deleted the keys of slots that it lost. Their writes stay lost if the slots return to it.
    pub(in crate::sim) fn track_dropped_keys(&mut self, ix: ContainerIx) {
        let mut index = self.take_index();
        if let Some(dataset) = self.node(ix).map(Node::keyspace) {
            index.retain(&mut |key, write| {
                !(write.is_lost && write.is_in(dataset) && dataset.get(key).is_none())
            });
        }
        self.tracker.index = index;
    }

    /// Checks for lost and recovered writes if anything relevant changed. Runs after every event and action.
    #[inline(always)]
    pub(in crate::sim) fn check_survival(&mut self, log: &mut dyn Log) {
        if self.tracker.is_due {
            self.check_changes(log);
        }
    }

    #[cold]
    fn check_changes(&mut self, log: &mut dyn Log) {
        let (slots, writes) = (self.update_owners(), take(&mut self.tracker.unchecked));
        self.track_new_owners(&slots);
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
        self.tracker.is_due = false;
    }

    fn take_index(&mut self) -> KeyIndex {
        self.tracker.index.update(&self.history);
        take(&mut self.tracker.index)
    }

    /// Finds the owners again if they may have changed, and returns the slots to check.
    fn update_owners(&mut self) -> Vec<(Slot, Slot)> {
        if replace(&mut self.tracker.knows_owners, true) {
            return Vec::new();
        }
        let running_pid = |ix: ContainerIx| self.node(ix).map(|_| self.pid(ix));
        let owners: Vec<OwnedRange> = self
            .slot_owners()
            .map(|(first, last, ix)| (first, last, ix.and_then(running_pid)))
            .collect();
        let is_stale = |(ix, node): &(ContainerIx, &Node)| {
            let ranges = node.cluster().me().slots().ranges();
            let mut claimed = ranges.into_iter().flat_map(|range| overlaps(&owners, range));
            claimed.any(|(.., owner)| owner != Some(self.pid(*ix)))
        };
        self.tracker.stale_masters = self.nodes().filter(is_stale).map(|(ix, _)| ix).collect();
        self.tracker.undecided = SlotSet::EMPTY;
        let mut changed = take(&mut self.tracker.migrating).ranges();
        for &(first, last, owner) in owners.iter().filter(|(.., owner)| owner.is_some()) {
            let old_owners = overlaps(&self.tracker.owners, (first, last));
            changed.extend(
                old_owners.filter(|it| it.2 != owner).map(|(first, last, _)| (first, last)),
            );
        }
        self.tracker.owners = Arc::new(owners);
        changed
    }

    /// Whether a master, running or not, still claims slots but owns none of them.
    fn is_replaced(&self, ix: ContainerIx) -> bool {
        let has_claim = match self.node(ix) {
            Some(_) => self.tracker.stale_masters.contains(&ix),
            None => self.stopped_claims.values().any(|(claimant, _)| *claimant == ix),
        };
        has_claim && self.slot_owners().all(|(.., owner)| owner != Some(ix))
    }

    /// Looks for a write that the `owner` of its slot does not have.
    fn find_elsewhere(&self, write: &KeyWrite, slot: Slot, owner: &Node) -> Location {
        let may_hold = |node: &Node| {
            let cluster = node.cluster();
            let is_other_cluster = || {
                cluster.me().slots().contains(slot)
                    && cluster.find(&owner.cluster().myself()).is_none()
            };
            cluster.importing(slot).is_some()
                || !node.config().cluster_enabled
                || is_other_cluster()
        };
        let holder = self.node(write.holder);
        if !write.is_migrating && !holder.is_some_and(may_hold) {
            return Location::Nowhere;
        }
        let is_target = |(ix, node): &(ContainerIx, &Node)| {
            let is_member = node.cluster().find(&owner.cluster().myself()).is_some();
            write.is_in(node.keyspace())
                && !node.cluster().is_replica()
                && !(is_member && self.is_replaced(*ix))
        };
        match self.nodes().find(is_target) {
            Some((ix, _)) => Location::At(ix),
            None if holder.is_none() && !self.is_replaced(write.holder) => Location::Unknown,
            None => Location::Nowhere,
        }
    }

    /// Updates the survival of all writes to a key, or only of those from `new_write` on. A new write counts as lost even if
    /// the owner has an equal value, since the owner has never seen it.
    fn check_key(&mut self, index: &mut KeyIndex, key: &Bytes, new_write: Option<AttemptId>) {
        let slot = Slot::of(key);
        let (Some(writes), Some(owner)) = (index.writes_mut(key), self.tracker.owner(slot)) else {
            return;
        };
        let Some(owner_node) = self.node(owner) else { return };
        let dataset = owner_node.keyspace();
        let first_ix = new_write
            .and_then(|new_write| writes.iter().rposition(|write| write.attempt == new_write));
        let (mut equal_datasets, mut changed) = (None, Vec::new());
        let (mut is_migrating, mut is_undecided) = (false, false);
        for mut write in writes.split_off(first_ix.unwrap_or(0)) {
            if write.has_copy_in(dataset) {
                write.complete_migration();
            }
            let (was_lost, is_at_owner) = (write.is_lost, write.is_in(dataset));
            let location = if is_at_owner {
                Location::At(owner)
            } else {
                self.find_elsewhere(&write, slot, owner_node)
            };
            let mut has_equal_value = || {
                let equal_datasets =
                    equal_datasets.get_or_insert_with(|| self.datasets_with_value(dataset, key));
                equal_datasets.iter().any(|other| write.is_in(other))
            };
            match location {
                Location::At(ix) => {
                    (write.holder, write.is_lost, write.is_migrating) = (ix, false, ix != owner)
                }
                Location::Unknown => is_undecided = true,
                Location::Nowhere
                    if !was_lost
                        && new_write.is_none()
                        && (has_equal_value() || self.was_deleted_before_move(&write, key)) =>
                {
                    // From now on the write survives exactly as long as the owner's value, if there is one.
                    let Some(id) = dataset.get(key).and(dataset.writes().last()) else { continue };
                    (write.id, write.holder, write.is_migrating) = (id, owner, false);
                }
                Location::Nowhere => write.is_lost = true,
            }
            is_migrating |= write.is_migrating;
            changed.extend((was_lost != write.is_lost).then_some(write));
            writes.push(write);
        }
        if is_migrating {
            self.tracker.migrating.insert(slot);
        }
        if is_undecided {
            self.tracker.undecided.insert(slot);
        }
        changed.iter().for_each(|write| self.record_survival(write, owner));
    }

    /// Whether a master that only gave up the slot had deleted the key by then, as after `MIGRATE ... COPY`.
    fn was_deleted_before_move(&self, write: &KeyWrite, key: &Bytes) -> bool {
        let source = self.node(write.holder).filter(|node| !node.cluster().is_replica());
        source.is_some_and(|it| write.is_in(it.keyspace()) && it.keyspace().get(key).is_none())
            && !self.is_replaced(write.holder)
    }

    /// The datasets, including those of exited processes, that have the same value and expiry for `key` as `owner`.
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

    /// Records that a write was lost or recovered for one of its keys.
    fn record_survival(&mut self, write: &KeyWrite, owner: ContainerIx) {
        let Some(operation) = self.history.operations.get_mut(write.attempt.operation.0, 0) else {
            return;
        };
        let lost_before = operation.lost_at();
        let attempt = &mut operation.attempts[write.attempt.index];
        let node = write.holder;
        let Some(applied) = &mut attempt.applied else { return };
        applied.lost_keys =
            if write.is_lost { applied.lost_keys + 1 } else { applied.lost_keys - 1 };
        let loss = applied.loss.unwrap_or(Loss { at: self.now, node, owner });
        applied.loss = (0 < applied.lost_keys).then_some(loss);
        if lost_before.is_some() != operation.lost_at().is_some() {
            let kind =
                lost_before.map_or(ChangeKind::Lost, |lost_at| ChangeKind::Recovered { lost_at });
            self.record_change(write.attempt.operation, kind);
        }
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
