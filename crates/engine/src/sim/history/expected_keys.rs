//! Tracks the keys that should exist: those that were created and not deleted since. Such a key is lost if no node has
//! a copy.
//!
//! A node reports only its own changes. Replication, loading a file, migrating keys and dropping those of a lost slot
//! neither create nor delete a key. Unlike the history of operations, this data is never truncated.

use crate::node::Node;
use crate::sim::World;
use bytes::Bytes;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Slot, SlotSet, Time};
use slotlab_keyspace::Keyspace;
use slotlab_keyspace::key_tracking::{KeyChange, SlotSummary};
use slotlab_keyspace::slot_table::SlotTable;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::mem::take;
use triomphe::Arc;

#[derive(Clone, Copy, Debug)]
pub(in crate::sim) struct ExpectedKey {
    pub(in crate::sim) expires: Option<u64>,
    /// The node that stored it last.
    node: ContainerIx,
    /// The number of the last [`SlotMove`] that it was part of, or 0.
    move_number: u32,
}

/// The latest migration of a slot's keys, finished or not.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SlotMove {
    /// The source.
    pub from: ContainerIx,
    /// The target.
    pub to: ContainerIx,
    /// When a key last moved.
    pub at: Time,
    /// How many keys have moved, without those that no longer exist.
    pub keys: u32,
    /// Counts the slot's migrations from 1.
    number: u32,
}

impl SlotMove {
    pub(in crate::sim) fn includes(&self, key: &ExpectedKey) -> bool {
        self.number == key.move_number
    }
}

#[derive(Clone, Debug, Default)]
pub(in crate::sim) struct ExpectedKeys {
    keys: SlotTable<Option<Arc<BTreeMap<Bytes, ExpectedKey>>>>,
    pub(in crate::sim) summaries: SlotTable<SlotSummary>,
    pub(in crate::sim) moves: SlotTable<Option<SlotMove>>,
}

impl ExpectedKeys {
    pub(in crate::sim) fn get(&self, slot: Slot, key: &[u8]) -> Option<&ExpectedKey> {
        self.keys.get(slot)?.as_ref()?.get(key)
    }

    /// The keys of a slot, by name.
    pub(in crate::sim) fn in_slot(
        &self,
        slot: Slot,
    ) -> impl Iterator<Item = (&Bytes, &ExpectedKey)> {
        self.keys.get(slot).into_iter().flatten().flat_map(|keys| keys.iter())
    }

    fn store(&mut self, slot: Slot, key: Bytes, expires: Option<u64>, node: ContainerIx) {
        let summary = self.summaries.get_mut(slot);
        summary.add(&key, expires);
        match Arc::make_mut(self.keys.get_mut(slot).get_or_insert_default()).entry(key) {
            Entry::Vacant(entry) => _ = entry.insert(ExpectedKey { expires, node, move_number: 0 }),
            Entry::Occupied(mut entry) => {
                summary.remove(entry.key(), entry.get().expires);
                *entry.get_mut() = ExpectedKey { expires, node, ..*entry.get() };
            }
        }
    }

    fn remove(&mut self, slot: Slot, key: &[u8]) {
        let Some(&removed) = self.get(slot, key) else { return };
        let Some(keys) = self.keys.get_mut(slot).as_mut() else { return };
        Arc::make_mut(keys).remove(key);
        self.summaries.get_mut(slot).remove(key, removed.expires);
        if self.moves.value(slot).is_some_and(|it| it.includes(&removed))
            && let Some(latest) = self.moves.get_mut(slot)
        {
            latest.keys -= 1;
        }
    }

    /// Records that a key has migrated from `from` to the node that stored it last.
    pub(super) fn mark_moved(&mut self, at: Time, key: &[u8], from: ContainerIx) {
        let slot = Slot::of(key);
        let Some(key) =
            self.keys.get_mut(slot).as_mut().and_then(|it| Arc::make_mut(it).get_mut(key))
        else {
            return;
        };
        let latest = self.moves.get_mut(slot);
        let number = latest.map_or(1, |it| it.number + 1);
        latest.take_if(|it| it.to != key.node);
        let latest = latest.get_or_insert(SlotMove { from, to: key.node, at, keys: 0, number });
        latest.keys += u32::from(!latest.includes(key));
        (latest.at, key.move_number) = (at, latest.number);
    }

    /// Adds the keys that a node serves in a slot to the expected ones. It may have keys whose deletion never reached
    /// it.
    fn include(&mut self, node: ContainerIx, dataset: &Keyspace, slot: Slot) {
        if dataset.slot_summaries().value(slot) == self.summaries.value(slot) {
            return;
        }
        for key in dataset.slot_keys(slot) {
            let expires = dataset.get(key).and_then(|entry| entry.expires);
            if self.get(slot, key).is_none_or(|known| known.expires != expires) {
                self.store(slot, key.clone(), expires, node);
            }
        }
    }
}

impl World {
    pub(super) fn track_key_change(&mut self, ix: ContainerIx, change: KeyChange) {
        match change {
            KeyChange::Stored { slot, key, expires } => {
                self.expected_keys.store(slot, key, expires, ix)
            }
            KeyChange::Deleted { slot, key } => {
                // A replaced master deletes only its own copy.
                let owner = self.tracker.owner(slot).filter(|owner| *owner != ix);
                if owner.and_then(|owner| self.node(owner)?.keyspace().get(&key)).is_none() {
                    self.expected_keys.remove(slot, &key);
                }
            }
            KeyChange::Flushed => self.track_flush(ix),
        }
    }

    /// Handles a flush, which also deletes the expected keys that the node should have had.
    #[cold]
    fn track_flush(&mut self, ix: ContainerIx) {
        let Some(node) = self.node(ix) else { return };
        let is_flushed = |slot, key: &ExpectedKey| {
            if node.config().cluster_enabled {
                self.tracker.owner(slot) == Some(ix) && node.cluster().migrating(slot).is_none()
            } else {
                key.node == ix
            }
        };
        let others: Vec<_> =
            self.nodes().filter(|(other, _)| *other != ix && self.is_independent(*other)).collect();
        let mut flushed = Vec::new();
        for (slot, _) in self.expected_keys.summaries.iter() {
            for (name, _) in
                self.expected_keys.in_slot(slot).filter(|(_, key)| is_flushed(slot, key))
            {
                let is_elsewhere = others.iter().any(|(_, it)| it.keyspace().get(name).is_some());
                flushed.extend((!is_elsewhere).then(|| (slot, name.clone())));
            }
        }
        flushed.iter().for_each(|(slot, name)| self.expected_keys.remove(*slot, name));
    }

    /// Records that the target of an atomic migration has stored the keys of these slots.
    pub(super) fn track_imported_keys(&mut self, ix: ContainerIx, slots: &SlotSet) {
        let Some(dataset) = self.node(ix).map(Node::keyspace).cloned() else { return };
        let count = slots.iter().map(|slot| dataset.count_in_slot(slot)).sum();
        self.history.record_key_moves(self.now, count);
        for slot in slots.iter() {
            for key in dataset.slot_keys(slot) {
                let writer = self.expected_keys.get(slot, key).map(|known| known.node);
                let from = self.tracker.owner(slot).or(writer).unwrap_or(ix);
                self.expected_keys.store(
                    slot,
                    key.clone(),
                    dataset.get(key).and_then(|it| it.expires),
                    ix,
                );
                self.expected_keys.mark_moved(self.now, key, from);
            }
        }
    }

    /// Adds the keys of each range's owner to the expected ones, after the owner has changed or restarted.
    pub(super) fn track_new_owners(&mut self, ranges: &[(Slot, Slot)]) {
        if ranges.is_empty() {
            return;
        }
        let mut expected = take(&mut self.expected_keys);
        for slot in ranges
            .iter()
            .flat_map(|(first, last)| first.number()..=last.number())
            .filter_map(Slot::new)
        {
            if let Some((ix, node)) =
                self.tracker.owner(slot).and_then(|ix| Some((ix, self.node(ix)?)))
            {
                expected.include(ix, node.keyspace(), slot);
            }
        }
        self.expected_keys = expected;
    }

    /// Records the dataset of a server whose process has exited.
    pub(in crate::sim) fn track_exit(&mut self, ix: ContainerIx, node: &Node) {
        self.tracker.note_exit(ix, node.keyspace());
        if is_standalone_master(node) && !node.keyspace().is_empty() {
            Slot::all().for_each(|slot| self.expected_keys.include(ix, node.keyspace(), slot));
        }
    }

    /// Whether a server serves its keys regardless of slot ownership: it is a master without cluster mode, or a master
    /// of a second cluster.
    pub(in crate::sim) fn is_independent(&self, ix: ContainerIx) -> bool {
        let Some(node) = self.node(ix) else { return false };
        let knows =
            |node: &Node, ix| self.node_id(ix).is_some_and(|id| node.cluster().find(&id).is_some());
        let is_foreign =
            |owner| !knows(node, owner) && self.node(owner).is_none_or(|it| !knows(it, ix));
        let has_foreign_owner = || {
            let claimed = node.cluster().me().slots().ranges();
            self.slot_owners().any(|(first, last, owner)| {
                claimed.iter().any(|range| range.0 <= last && first <= range.1)
                    && owner.is_some_and(|owner| owner != ix && is_foreign(owner))
            })
        };
        is_standalone_master(node)
            || self.tracker.stale_masters.contains(&ix) && has_foreign_owner()
    }
}

fn is_standalone_master(node: &Node) -> bool {
    !node.config().cluster_enabled && node.replication().master().is_none()
}
