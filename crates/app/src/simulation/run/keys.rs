//! Queries about the keys at the cursor: their counts and states, and which of them the latest migration has moved.

use super::Run;
use super::operations::Kind;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Slot, Time};
use slotlab_engine::sim::key_census::status::{KeyDetails, KeyStatus};
use slotlab_engine::sim::key_census::{KeyCensus, Viewpoint, find_key};
use slotlab_engine::timeline::BranchId;
use std::sync::{Arc, Mutex, PoisonError};

/// Identifies a state of the run: the branch, the time, and the numbers of events and actions so far.
pub(crate) type Position = (BranchId, Time, u64, usize);

/// The last key census for a client on the host, and the last one for another client. Both are updated incrementally.
#[derive(Debug, Default)]
pub(super) struct CensusCache([Mutex<CachedCensus>; 2]);

#[derive(Debug, Default)]
struct CachedCensus {
    key: Option<(Position, Option<Viewpoint>)>,
    census: Arc<KeyCensus>,
}

/// The existing keys that have changed shard in the latest migration or rebalance, finished or not.
#[derive(Clone, Debug, Default)]
pub(crate) struct MovedKeys {
    slots: Vec<MovedSlot>,
    is_active: bool,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct MovedSlot {
    pub(crate) slot: Slot,
    pub(crate) from: ContainerIx,
    pub(crate) to: ContainerIx,
    pub(crate) keys: u32,
    /// Whether the slot is still MIGRATING at its source.
    pub(crate) is_open: bool,
}

impl MovedKeys {
    pub(crate) fn total(&self) -> u32 {
        self.slots.iter().map(|it| it.keys).sum()
    }

    /// The number of moved keys in the slots `first..=last`.
    pub(crate) fn range(&self, first: Slot, last: Slot) -> u32 {
        let rest = &self.slots[self.slots.partition_point(|it| it.slot < first)..];
        rest.iter().take_while(|it| it.slot <= last).map(|it| it.keys).sum()
    }

    /// The slots with moved keys, ascending.
    pub(crate) fn slots(&self) -> &[MovedSlot] {
        &self.slots
    }

    pub(crate) fn contains(&self, key: &KeyStatus) -> bool {
        key.moved_at.is_some() && 0 < self.range(key.slot, key.slot)
    }

    /// Whether the migration is under way at the cursor.
    pub(crate) fn is_active(&self) -> bool {
        self.is_active
    }
}

impl Run {
    pub(crate) fn position(&self) -> Position {
        let (timeline, world) = (&self.timeline, self.world());
        let actions = timeline.applied_actions().len();
        (timeline.current_branch(), world.now(), world.events_handled(), actions)
    }

    /// The counts of keys. A caller that keeps them until the next frame makes that frame copy them.
    pub(crate) fn key_census(&self) -> Arc<KeyCensus> {
        self.key_census_from(None)
    }

    /// The counts of keys for a client that does not get what one on the host gets.
    pub(crate) fn key_census_from(&self, viewpoint: Option<&Viewpoint>) -> Arc<KeyCensus> {
        let cache = &self.census.0[usize::from(viewpoint.is_some())];
        let mut cache = cache.lock().unwrap_or_else(PoisonError::into_inner);
        let wanted = Some((self.position(), viewpoint.cloned()));
        if cache.key != wanted {
            cache.key = wanted;
            let census = Arc::make_mut(&mut cache.census);
            census.set_viewpoint(viewpoint.cloned());
            census.update(self.world());
        }
        cache.census.clone()
    }

    /// At most `limit` keys of the slots `first..=last`, by slot and name, the lost ones included.
    pub(crate) fn list_keys(&self, first: Slot, last: Slot, limit: usize) -> Vec<KeyStatus> {
        self.key_census().list(self.world(), first, last, limit)
    }

    /// None if the key neither exists nor is lost.
    pub(crate) fn find_key(&self, name: &[u8]) -> Option<KeyDetails> {
        find_key(self.world(), name)
    }

    pub(crate) fn moved_keys(&self) -> MovedKeys {
        let (world, now) = (self.world(), self.world().now());
        // The start of a migration is sampled late, so its keys are those that moved after the previous one's end.
        let (mut previous_end, mut end, mut is_active) = (None, None, false);
        for (_, operation) in self.operations().all() {
            if matches!(operation.kind, Kind::Migration(_)) && operation.started_at() <= now {
                (previous_end, end) = (end, operation.end().map(|(at, _)| at));
                is_active = end.is_none_or(|end| now < end);
            }
        }
        let census = self.key_census();
        let slots =
            census.moves().filter(|(_, it)| previous_end < Some(it.at)).map(|(slot, it)| {
                let is_open = world
                    .node(it.from)
                    .is_some_and(|node| node.cluster().migrating(slot).is_some());
                MovedSlot { slot, from: it.from, to: it.to, keys: it.keys, is_open }
            });
        MovedKeys { slots: slots.collect(), is_active }
    }
}
