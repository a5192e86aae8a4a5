//! An index of the history's executed writes by slot and key, used to find lost writes.
//!
//! It is brought up to date only when survival has to be checked, so a healthy cluster does not pay for it.

use super::record::AttemptId;
use super::{Attempt, History, OperationId};
use bytes::Bytes;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::write_id::WriteId;
use slotlab_keyspace::Keyspace;
use std::collections::BTreeMap;
use triomphe::Arc;

/// Snapshots share the keys of this many slots until one of them changes.
const SLOTS_PER_BUCKET: usize = 64;
/// The index is pruned once the history has dropped this many more operations.
const PRUNE_INTERVAL: u64 = 8192;

/// The effect of one write on one key.
#[derive(Clone, Copy, Debug)]
pub(super) struct KeyWrite {
    pub(super) attempt: AttemptId,
    /// The ID of the write itself, or of the write that migrated its key to another shard.
    pub(super) id: WriteId,
    /// The write that stored the key on the target of a migration which is not complete.
    pub(super) copy: Option<WriteId>,
    /// The master that had it at the last check.
    pub(super) holder: ContainerIx,
    /// Whether its key has left the owner of its slot.
    pub(super) is_migrating: bool,
    pub(super) is_lost: bool,
}

impl KeyWrite {
    pub(super) fn is_in(&self, dataset: &Keyspace) -> bool {
        dataset.writes().contains(self.id) || self.has_copy_in(dataset)
    }
    pub(super) fn has_copy_in(&self, dataset: &Keyspace) -> bool {
        self.copy.is_some_and(|copy| dataset.writes().contains(copy))
    }
    /// Marks the migration as complete: from now on only the target's copy counts.
    pub(super) fn complete_migration(&mut self) {
        if let Some(copy) = self.copy.take() {
            (self.id, self.is_migrating) = (copy, true);
        }
    }
}

type Bucket = BTreeMap<(Slot, Bytes), Vec<KeyWrite>>;

#[derive(Clone, Debug, Default)]
pub(super) struct KeyIndex {
    buckets: Arc<Vec<Arc<Bucket>>>,
    /// The first operation that was not indexed.
    end: u64,
    /// How many operations had been dropped at the last pruning.
    pruned: u64,
}

impl KeyIndex {
    /// Adds the operations that began since the last call.
    pub(super) fn update(&mut self, history: &History) {
        if self.pruned + PRUNE_INTERVAL < history.dropped() {
            self.pruned = history.dropped();
            self.retain(&mut |_, write| history.dropped() <= write.attempt.operation.0);
        }
        let new_ids = self.end.max(history.dropped())..history.operations.end();
        self.end = new_ids.end;
        for operation in new_ids.filter_map(|id| history.get(OperationId(id))) {
            for index in 0..operation.attempts.len() {
                self.add(history, AttemptId { operation: operation.id, index });
            }
        }
    }

    /// Indexes an executed attempt, unless the next `update` will cover it.
    #[inline]
    pub(super) fn add(&mut self, history: &History, attempt: AttemptId) {
        if attempt.operation.0 < self.end
            && let Some(operation) = history.get(attempt.operation)
            && let Attempt { applied: Some(applied), node: Some(node), .. } =
                &operation.attempts[attempt.index]
        {
            for key in applied.keys() {
                let slot = Slot::of(&key);
                let writes = self.bucket_mut(slot).entry((slot, key)).or_default();
                if writes.last().is_none_or(|last| last.attempt != attempt) {
                    writes.push(KeyWrite {
                        attempt,
                        id: applied.id,
                        copy: None,
                        holder: *node,
                        is_migrating: false,
                        is_lost: false,
                    });
                }
            }
        }
    }

    pub(super) fn keys_in(&self, (first, last): (Slot, Slot)) -> Vec<Bytes> {
        let buckets = first.index() / SLOTS_PER_BUCKET..=last.index() / SLOTS_PER_BUCKET;
        let all = self.buckets.get(buckets).unwrap_or_default().iter();
        all.flat_map(|bucket| bucket.range((first, Bytes::new())..))
            .take_while(|((slot, _), _)| *slot <= last)
            .map(|((_, key), _)| key.clone())
            .collect()
    }

    pub(super) fn has_lost_write(&self, key: &Bytes) -> bool {
        let slot = Slot::of(key);
        let writes = self
            .buckets
            .get(slot.index() / SLOTS_PER_BUCKET)
            .and_then(|it| it.get(&(slot, key.clone())));
        writes.is_some_and(|writes| writes.iter().rev().any(|write| write.is_lost))
    }

    pub(super) fn writes_mut(&mut self, key: &Bytes) -> Option<&mut Vec<KeyWrite>> {
        let slot = Slot::of(key);
        self.bucket_mut(slot).get_mut(&(slot, key.clone()))
    }

    pub(super) fn retain(&mut self, keep: &mut dyn FnMut(&Bytes, &KeyWrite) -> bool) {
        for bucket in Arc::make_mut(&mut self.buckets).iter_mut().filter(|it| !it.is_empty()) {
            Arc::make_mut(bucket).retain(|(_, key), writes| {
                writes.retain(|write| keep(key, write));
                !writes.is_empty()
            });
        }
    }

    fn bucket_mut(&mut self, slot: Slot) -> &mut Bucket {
        let buckets = Arc::make_mut(&mut self.buckets);
        if buckets.is_empty() {
            buckets.resize(usize::from(Slot::COUNT) / SLOTS_PER_BUCKET, Arc::default());
        }
        Arc::make_mut(&mut buckets[slot.index() / SLOTS_PER_BUCKET])
    }
}
