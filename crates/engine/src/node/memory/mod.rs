//! `maxmemory`: an estimate of the memory in use, and eviction when it exceeds the limit.
//!
//! The estimate is a constant for the empty server, plus roughly the `MEMORY USAGE` of each key. Invariants: a server
//! with neither `maxmemory` nor a policy has no [`Memory`] and measures nothing; sampling uses its own RNG, so a limit
//! that is never reached does not change a run.
//!
//! In Redis: `performEvictions`, `getMaxmemoryState` (evict.c 7.0.15). Not simulated: client, replica and bus buffers;
//! fragmentation.

mod usage;

use crate::node::Node;
use crate::node::clients::Clients;
use crate::node::dataset::used_memory;
use crate::node::io::Outbox;
use crate::node::limits::MAX_EVICTION_SAMPLES;
use bytes::Bytes;
use slotlab_common::model::Config;
use slotlab_common::primitives::{Argv, Reply, Rng, Seed, Time};
use slotlab_keyspace::CommandResult;
use slotlab_keyspace::arguments::{int, is_keyword};
use slotlab_keyspace::db::ExpiredKeyPolicy;
use slotlab_keyspace::dump::estimate_memory;
use slotlab_keyspace::{CommandError, KeyPositions, Keyspace};
use std::sync::Arc;
use usage::{KeyUsage, Usage};

/// The error for a command that may need memory when none can be freed.
pub(in crate::node) const OOM: &str = "OOM command not allowed when used memory > 'maxmemory'.";

/// Approximate memory use of an empty server that has no cluster tables.
const EMPTY_STANDALONE_BYTES: u64 = 950_000;
/// Commands that look at a key without counting as a use of it.
const NO_TOUCH: [&str; 6] = ["exists", "type", "ttl", "pttl", "expiretime", "pexpiretime"];

const IDLE_TIME_NOT_TRACKED: &str = "ERR An LFU maxmemory policy is selected, idle time not tracked. \
    Please note that when switching between policies at runtime LRU and LFU data will take some time \
    to adjust.";

/// The state of a server that has a limit or a policy.
#[derive(Clone, Debug)]
pub(super) struct Memory {
    settings: Settings,
    /// Per-key sizes and access data. Snapshots of a world share it until one of them accesses a key.
    usage: Arc<Usage>,
    rng: Rng,
    /// The peak size of the dataset, in bytes.
    peak: u64,
    peak_at: Time,
    /// Whether the server was over its limit when the running command began.
    was_full: bool,
}

/// The memory-related configuration directives, parsed once.
#[derive(Clone, Copy, Debug)]
struct Settings {
    limit: u64,
    order: EvictionOrder,
    volatile_only: bool,
    samples: usize,
    log_factor: u64,
    decay_minutes: u64,
    ignored_by_replica: bool,
    lazy: bool,
}

/// The eviction policy's order of keys.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum EvictionOrder {
    NoEviction,
    Lru,
    Lfu,
    Ttl,
    Random,
}

impl Settings {
    /// None if there is neither a limit nor a policy.
    fn read(config: &Config) -> Option<Settings> {
        let text = |name| config.get(name).unwrap_or_default();
        let number = |name| text(name).parse::<u64>().unwrap_or(0);
        let (limit, policy) = (number("maxmemory"), text("maxmemory-policy"));
        let order = match policy.rsplit('-').next() {
            Some("lru") => EvictionOrder::Lru,
            Some("lfu") => EvictionOrder::Lfu,
            Some("ttl") => EvictionOrder::Ttl,
            Some("random") => EvictionOrder::Random,
            _ if limit == 0 => return None,
            _ => EvictionOrder::NoEviction,
        };
        Some(Settings {
            limit,
            order,
            volatile_only: policy.starts_with("volatile"),
            samples: number("maxmemory-samples").clamp(1, MAX_EVICTION_SAMPLES) as usize,
            log_factor: number("lfu-log-factor"),
            decay_minutes: number("lfu-decay-time"),
            ignored_by_replica: text("replica-ignore-maxmemory") == "yes",
            lazy: text("lazyfree-lazy-eviction") == "yes",
        })
    }
}

/// The memory figures for `INFO`, in bytes.
pub(in crate::node) struct MemoryReport {
    pub empty: u64,
    pub dataset: u64,
    pub peak_dataset: u64,
}

impl Node {
    /// Applies the memory settings, at startup and after `CONFIG SET`.
    pub(in crate::node) fn configure_memory(&mut self, now: Time) {
        match (Settings::read(&self.config), &mut self.memory) {
            (Some(settings), Some(memory)) => memory.settings = settings,
            (Some(settings), None) => {
                let rng = Rng::new(Seed(self.rng.clone().next_u64()), 1);
                let usage = Arc::default();
                self.memory = Some(Box::new(Memory {
                    settings,
                    usage,
                    rng,
                    peak: 0,
                    peak_at: now,
                    was_full: false,
                }));
            }
            (None, _) => {
                self.memory = None;
                self.clients.stats.set_over_maxmemory(now, false);
                self.keyspace.stop_journal();
            }
        }
        self.measure_changes(now);
    }

    /// Replaces the dataset with one from a file or a master, and discards any change journal that came with it.
    pub(in crate::node) fn replace_keyspace(&mut self, now: Time, keyspace: Keyspace) {
        self.keyspace.replace_contents(keyspace);
        self.keyspace.stop_journal();
        self.measure_changes(now);
    }

    /// Measures the keys that changed since the last call.
    #[inline]
    pub(in crate::node) fn measure_changes(&mut self, now: Time) {
        let Some(memory) = &mut self.memory else { return };
        let changed = self.keyspace.take_journal().unwrap_or_else(|| {
            memory.usage = Arc::default();
            self.keyspace.by_age().into_iter().map(|(key, _)| key.clone()).collect()
        });
        for key in &changed {
            let in_cluster = self.config.cluster_enabled;
            Arc::make_mut(&mut memory.usage).update(now, key, &self.keyspace, in_cluster);
        }
        if memory.peak < memory.usage.bytes {
            (memory.peak, memory.peak_at) = (memory.usage.bytes, now);
        }
    }

    /// Called after a data command: marks its keys as used, and completes `OBJECT` and `RESTORE` from the usage data.
    #[inline]
    pub(in crate::node) fn track_command(
        &mut self,
        now: Time,
        (name, keys): (&str, KeyPositions),
        argv: &Argv,
        result: &mut CommandResult,
    ) {
        let Some(memory) = &mut self.memory else { return };
        if !NO_TOUCH.contains(&name) && !name.starts_with("object|") {
            let (settings, mut rng) = (memory.settings, memory.rng.clone());
            for key in keys.indices(argv).into_iter().filter_map(|at| argv.get(at)) {
                memory.with_key(key, |usage| usage.touch(now, &settings, &mut rng));
            }
            memory.rng = rng;
        }
        self.measure_changes(now);
        if let Some(memory) = &mut self.memory {
            memory.complete(now, name, argv, result);
        }
    }

    /// Evicts keys until the estimate is within the limit. Returns true if it is still over the limit.
    #[inline]
    pub(in crate::node) fn enforce_maxmemory(&mut self, now: Time, out: &mut Outbox) -> bool {
        let Some(settings) = self.memory.as_ref().map(|memory| memory.settings) else {
            return false;
        };
        let is_replica = self.replication.master().is_some();
        let is_exempt = settings.limit == 0
            || is_replica && settings.ignored_by_replica
            || !is_replica && self.expired_key_policy(now) == ExpiredKeyPolicy::Hide
            || self.is_loading(now);
        let is_full = !is_exempt && !self.evict_to_limit(now, &settings, out);
        if let Some(memory) = &mut self.memory {
            memory.was_full = is_full;
        }
        self.clients.stats.set_over_maxmemory(now, is_full);
        is_full
    }

    /// Whether the server was over its limit when the running command or transaction began.
    pub(in crate::node) fn was_out_of_memory(&self) -> bool {
        self.memory.as_ref().is_some_and(|memory| memory.was_full)
    }

    /// Computes the memory estimate. Without a limit or a policy it is not tracked, so the peak equals the current
    /// value.
    pub(in crate::node) fn memory_report(&self) -> MemoryReport {
        let in_cluster = self.config.cluster_enabled;
        let sizes = self.keyspace.entries().map(|(key, it)| estimate_memory(key, it, in_cluster));
        let dataset = sizes.sum();
        let peak = self.memory.as_ref().map_or(0, |memory| memory.peak);
        MemoryReport { empty: self.empty_bytes(), dataset, peak_dataset: peak.max(dataset) }
    }

    /// When the estimate reached its peak; None if no peak is tracked.
    pub(in crate::node) fn memory_peak_time(&self) -> Option<Time> {
        self.memory.as_ref().map(|memory| memory.peak_at)
    }

    fn empty_bytes(&self) -> u64 {
        if self.config.cluster_enabled { used_memory(0) } else { EMPTY_STANDALONE_BYTES }
    }

    /// Evicts keys until the estimate is within the limit. Returns false if no key is left to evict before that.
    fn evict_to_limit(&mut self, now: Time, settings: &Settings, out: &mut Outbox) -> bool {
        let empty = self.empty_bytes();
        loop {
            self.measure_changes(now);
            let Some(memory) = &mut self.memory else { return true };
            if empty + memory.usage.bytes <= settings.limit {
                return true;
            }
            let usage = Arc::make_mut(&mut memory.usage);
            let Some(key) = usage.choose(now, &self.keyspace, settings, &mut memory.rng) else {
                return false;
            };
            self.evict(now, key, settings.lazy, out);
        }
    }

    /// Evicts one key. Each deletion is propagated on its own, never in a `MULTI`.
    fn evict(&mut self, now: Time, key: Bytes, lazy: bool, out: &mut Outbox) {
        self.keyspace.remove(&key);
        self.clients.stats.evicted_keys += 1;
        self.clients.key_expired(&key);
        self.clients.signal(&key);
        if self.config.notify_keyspace_events.is_enabled_for("evicted") {
            self.clients.events.push(("evicted", key.clone()));
            self.in_clients(now, out, Clients::publish_events);
        }
        let command = Bytes::from(if lazy { "UNLINK" } else { "DEL" });
        self.propagate(now, &Argv::new([command, key]), out);
    }
}

impl Memory {
    fn with_key<T>(&mut self, key: &[u8], act: impl FnOnce(&mut KeyUsage) -> T) -> Option<T> {
        Arc::make_mut(&mut self.usage).get_mut(key).map(act)
    }

    /// Handles the parts of `OBJECT` and `RESTORE` that need access times and frequencies, which the keyspace does not
    /// store.
    fn complete(&mut self, now: Time, name: &str, argv: &Argv, result: &mut CommandResult) {
        let settings = self.settings;
        let is_lfu = settings.order == EvictionOrder::Lfu;
        let number = match name {
            "object|freq" | "object|idletime" if *result == Ok(Reply::Nil) => None,
            "object|freq" if is_lfu => {
                self.with_key(&argv[2], |usage| usage.frequency(now, &settings).into())
            }
            "object|idletime" if is_lfu => {
                return *result = Err(CommandError::text(IDLE_TIME_NOT_TRACKED));
            }
            "object|idletime" => {
                self.with_key(&argv[2], |usage| now.unix_s().saturating_sub(usage.used_at / 1000))
            }
            "restore" | "restore-asking" if result.is_ok() => return self.restore(now, argv),
            _ => None,
        };
        if let Some(number) = number {
            *result = Ok(Reply::Int(number as i64));
        }
    }

    /// Applies the already validated `FREQ` or `IDLETIME` option of `RESTORE`: `FREQ` under an LFU policy, otherwise
    /// `IDLETIME`.
    fn restore(&mut self, now: Time, argv: &Argv) {
        let is_lfu = self.settings.order == EvictionOrder::Lfu;
        let option = if is_lfu { "freq" } else { "idletime" };
        let given = argv[4..].windows(2).rfind(|pair| is_keyword(&pair[0], option));
        let Some(Ok(value)) = given.map(|pair| int(&pair[1])) else { return };
        self.with_key(&argv[1], |usage| {
            if is_lfu {
                usage.counter = value as u8;
            } else {
                usage.used_at = now.unix_ms().saturating_sub((value as u64).saturating_mul(1000));
            }
        });
    }
}
