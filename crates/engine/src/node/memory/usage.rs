//! Tracks the size and recent use of each key, and chooses keys to evict.
//!
//! As in Redis, the choice is approximate: a few keys are sampled, and the best candidates so far are
//! remembered. In Redis: `evictionPoolPopulate`, `LFULogIncr`, `LFUDecrAndReturn` (evict.c 7.0.15).

use super::{EvictionOrder, Settings};
use bytes::Bytes;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Rng, Time};
use slotlab_keyspace::Keyspace;
use slotlab_keyspace::dump::estimate_memory;
use std::collections::BTreeMap;

/// The LFU counter of a new key. It is above zero so that new keys are not evicted first.
const INITIAL_FREQUENCY: u8 = 5;
/// How many candidates are remembered from one eviction to the next.
const POOL_SIZE: usize = 16;
const MS_PER_MINUTE: u64 = 60_000;

/// Size and access data for all keys of a keyspace.
#[derive(Clone, Debug, Default)]
pub(super) struct Usage {
    by_key: BTreeMap<Bytes, KeyUsage>,
    /// Unordered lists to sample from: all keys, and the keys with an expiry time.
    lists: [Vec<Bytes>; 2],
    /// The sum of all sizes.
    pub(super) bytes: u64,
    pool: Vec<Bytes>,
}

/// Size and access data for one key.
#[derive(Clone, Copy, Debug)]
pub(super) struct KeyUsage {
    bytes: u64,
    /// Its index in each of [`Usage::lists`].
    indices: [Option<usize>; 2],
    /// When it was last used, in Unix ms.
    pub(super) used_at: u64,
    /// A logarithmic count of its uses, as of `used_at`.
    pub(super) counter: u8,
}

impl KeyUsage {
    /// The counter, less one for each `lfu-decay-time` that has passed.
    pub(super) fn frequency(&self, now: Time, settings: &Settings) -> u8 {
        let minutes = (now.unix_ms() / MS_PER_MINUTE).saturating_sub(self.used_at / MS_PER_MINUTE);
        let periods = minutes.checked_div(settings.decay_minutes).unwrap_or(0);
        u64::from(self.counter).saturating_sub(periods) as u8
    }

    /// Records an access. Under LFU, the higher the counter, the less likely it is to grow.
    pub(super) fn touch(&mut self, now: Time, settings: &Settings, rng: &mut Rng) {
        if settings.order == EvictionOrder::Lfu {
            let counter = self.frequency(now, settings);
            let odds =
                u64::from(counter.saturating_sub(INITIAL_FREQUENCY)) * settings.log_factor + 1;
            self.counter = counter.saturating_add(u8::from(rng.below(odds) == 0));
        }
        self.used_at = now.unix_ms();
    }
}

impl Usage {
    pub(super) fn get_mut(&mut self, key: &[u8]) -> Option<&mut KeyUsage> {
        self.by_key.get_mut(key)
    }

    /// Measures a key that was added, changed or removed.
    pub(super) fn update(&mut self, now: Time, key: &Bytes, keyspace: &Keyspace, in_cluster: bool) {
        let (used_at, counter) = (now.unix_ms(), INITIAL_FREQUENCY);
        let new = KeyUsage { bytes: 0, indices: [None; 2], used_at, counter };
        let mut usage = self.by_key.remove(key).unwrap_or(new);
        let entry = keyspace.get(key);
        self.bytes -= usage.bytes;
        usage.bytes = entry.map_or(0, |entry| estimate_memory(key, entry, in_cluster));
        self.bytes += usage.bytes;
        let in_list = [entry.is_some(), entry.is_some_and(|entry| entry.expires.is_some())];
        for (list_ix, list) in self.lists.iter_mut().enumerate() {
            match (usage.indices[list_ix], in_list[list_ix]) {
                (None, true) => {
                    usage.indices[list_ix] = Some(list.len());
                    list.push(key.clone());
                }
                (Some(index), false) => {
                    usage.indices[list_ix] = None;
                    list.swap_remove(index);
                    if let Some(moved) = list.get(index).and_then(|key| self.by_key.get_mut(key)) {
                        moved.indices[list_ix] = Some(index);
                    }
                }
                (None, false) | (Some(_), true) => {}
            }
        }
        if entry.is_some() {
            self.by_key.insert(key.clone(), usage);
        }
    }

    /// The key to evict next, if the policy has any.
    pub(super) fn choose(
        &mut self,
        now: Time,
        keyspace: &Keyspace,
        settings: &Settings,
        rng: &mut Rng,
    ) -> Option<Bytes> {
        let list_ix = usize::from(settings.volatile_only);
        let list = &self.lists[list_ix];
        if list.is_empty() {
            return None;
        }
        let mut sample = || &list[rng.below(list.len() as u64) as usize];
        match settings.order {
            EvictionOrder::NoEviction => return None,
            EvictionOrder::Random => return Some(sample().clone()),
            EvictionOrder::Ttl => return keyspace.first_deadline().map(|(_, key)| key.clone()),
            EvictionOrder::Lru | EvictionOrder::Lfu => {}
        }
        let by_key = &self.by_key;
        self.pool
            .retain(|key| by_key.get(key).is_some_and(|usage| usage.indices[list_ix].is_some()));
        // Redis samples neighbours in its hash table, so it sees every key of a small one.
        let samples_all = list.len() <= settings.samples;
        for key in list.iter().take(settings.samples) {
            let key = if samples_all { key } else { sample() };
            if !self.pool.contains(key) {
                self.pool.push(key.clone());
            }
        }
        self.pool.arrange_by(|key| {
            let usage = &by_key[key];
            let by_frequency = settings.order == EvictionOrder::Lfu;
            (by_frequency.then(|| usage.frequency(now, settings)), usage.used_at)
        });
        self.pool.truncate(POOL_SIZE);
        Some(self.pool.remove(0))
    }
}
