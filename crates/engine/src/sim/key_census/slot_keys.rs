//! Decides whether each key of a slot is served, unavailable or lost, from the datasets that have copies of it.

use super::datasets::{Dataset, Routes, Storage};
use super::status::{KeyCounts, KeyDetails, KeyState, KeyStatus};
use crate::sim::World;
use bytes::Bytes;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Arrange;
use slotlab_keyspace::key_tracking::SlotSummary;
use slotlab_keyspace::{Keyspace, Value};

/// A dataset's role for a slot. Keys are looked up in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Role {
    /// Clients read from it.
    Serving,
    /// Clients would read from it, but get an error or no reply.
    Failing,
    OtherMemory,
    File,
}

/// A dataset that has keys of the slot.
struct SlotCopy<'a> {
    node: ContainerIx,
    role: Role,
    keys: &'a Keyspace,
    summary: SlotSummary,
}

impl SlotCopy<'_> {
    /// Whether a key in this copy certainly exists. Any other copy may have missed the key's deletion.
    fn is_authoritative(&self) -> bool {
        self.role <= Role::Failing
    }
}

/// The counts of one slot.
#[derive(Clone, Debug, Default)]
pub(super) struct SlotCensus {
    pub(super) counts: KeyCounts,
    pub(super) moved: u32,
    /// For each node, the number of keys that no other node has.
    pub(super) only_copies: Vec<(ContainerIx, u32)>,
    pub(super) validity: Validity,
}

impl SlotCensus {
    /// Counts keys that are in exactly these copies.
    fn add<'a>(
        &mut self,
        keys: u32,
        moved: u32,
        mut copies: impl Iterator<Item = &'a SlotCopy<'a>>,
    ) {
        let holder = copies.next();
        *self.counts.of_mut(state(holder)) += keys;
        let Some(holder) = holder else { return };
        self.moved += moved;
        if copies.all(|copy| copy.node == holder.node) {
            match self.only_copies.iter_mut().find(|(node, _)| *node == holder.node) {
                Some((_, count)) => *count += keys,
                None => self.only_copies.push((holder.node, keys)),
            }
        }
    }
}

/// The times, in Unix ms, between which no key expires.
#[derive(Clone, Copy, Debug)]
pub(super) struct Validity {
    first_ms: u64,
    last_ms: u64,
}

impl Default for Validity {
    fn default() -> Validity {
        Validity { first_ms: 0, last_ms: u64::MAX }
    }
}

impl Validity {
    pub(super) fn covers(self, (earliest_ms, latest_ms): (u64, u64)) -> bool {
        self.first_ms <= earliest_ms && latest_ms <= self.last_ms
    }

    pub(super) fn intersection(self, other: Validity) -> Validity {
        Validity {
            first_ms: self.first_ms.max(other.first_ms),
            last_ms: self.last_ms.min(other.last_ms),
        }
    }

    /// Whether a deadline has passed. Narrows the period to that in which the answer stays the same.
    fn has_passed(&mut self, now_ms: u64, deadline: Option<u64>) -> bool {
        let Some(at) = deadline else { return false };
        if at < now_ms {
            self.first_ms = self.first_ms.max(at + 1);
        } else {
            self.last_ms = self.last_ms.min(at);
        }
        at < now_ms
    }
}

/// The keys of one slot, wherever they are.
pub(super) struct SlotKeys<'a> {
    world: &'a World,
    slot: Slot,
    expected: SlotSummary,
    copies: Vec<SlotCopy<'a>>,
}

impl<'a> SlotKeys<'a> {
    pub(super) fn new(
        world: &'a World,
        routes: &Routes,
        datasets: &[&Dataset<'a>],
        slot: Slot,
    ) -> SlotKeys<'a> {
        let (owner, target) = (routes.owner(slot), routes.ask_target(slot));
        let accepts = |ix| {
            world.node(ix).is_some_and(|it| {
                !it.config().cluster_enabled || it.cluster().me().slots().contains(slot)
            })
        };
        let mut copies: Vec<SlotCopy<'a>> = Vec::new();
        for &&Dataset { node, storage, keys } in datasets {
            let summary = keys.slot_summaries().value(slot);
            if summary.keys == 0 {
                continue;
            }
            let role = match storage {
                Storage::Memory { is_readable, is_independent }
                    if [owner, target].contains(&Some(node)) || is_independent && accepts(node) =>
                {
                    if is_readable {
                        Role::Serving
                    } else {
                        Role::Failing
                    }
                }
                Storage::Memory { .. } => Role::OtherMemory,
                Storage::Aof | Storage::Rdb => Role::File,
            };
            let rank = |role, node| (role, Some(node) != owner);
            let index = copies.partition_point(|it| rank(it.role, it.node) <= rank(role, node));
            copies.insert(index, SlotCopy { node, role, keys, summary });
        }
        SlotKeys { world, slot, expected: world.expected_keys.summaries.value(slot), copies }
    }

    pub(super) fn count(&self) -> SlotCensus {
        let mut census = SlotCensus::default();
        if self.is_uniform() {
            let moved = self.world.expected_keys.moves.value(self.slot).map_or(0, |it| it.keys);
            census.add(self.expected.keys, moved, self.complete_copies());
            return census;
        }
        for name in self.expected_names().chain(self.unexpected_names()) {
            if let Some(status) = self.status(name, &mut census.validity) {
                census.add(1, status.moved_at.is_some().into(), self.copies_of(name));
            }
        }
        census
    }

    /// The first `limit` keys, ordered by name.
    pub(super) fn list(&self, limit: usize) -> Vec<KeyStatus> {
        let status = |name: &Bytes| self.status(name, &mut Validity::default());
        let mut keys: Vec<_> = self.expected_names().filter_map(status).take(limit).collect();
        let unexpected = self.unexpected_names();
        if !unexpected.is_empty() {
            keys.extend(unexpected.into_iter().filter_map(status));
            keys.arrange(|a, b| a.name.cmp(&b.name));
            keys.truncate(limit);
        }
        keys
    }

    pub(super) fn details(&self, name: &Bytes) -> Option<KeyDetails> {
        let status = self.status(name, &mut Validity::default())?;
        let entry = self.copies_of(name).find_map(|copy| copy.keys.get(name));
        let mut copies: Vec<_> = self.copies_of(name).map(|copy| copy.node).collect();
        copies.arrange(Ord::cmp);
        copies.dedup();
        let value = entry.and_then(|entry| match &entry.value {
            Value::Text(text) => Some(text.bytes.clone()),
            _ => None,
        });
        let type_name = entry.map(|entry| entry.value.type_name());
        Some(KeyDetails {
            status,
            copies,
            type_name,
            value,
            expires: entry.and_then(|it| it.expires),
        })
    }

    /// None if the key was never written, was deleted or has expired.
    fn status(&self, name: &Bytes, validity: &mut Validity) -> Option<KeyStatus> {
        let (world, slot) = (self.world, self.slot);
        let (expected, holder) = (world.expected_keys.get(slot, name), self.copies_of(name).next());
        let (now, deadline) = match holder.filter(|copy| copy.is_authoritative()) {
            Some(copy) => (world.clock(copy.node), copy.keys.get(name)?.expires),
            None => (world.now, expected?.expires),
        };
        if validity.has_passed(now.unix_ms(), deadline) {
            return None;
        }
        for entry in self.copies.iter().filter_map(|copy| copy.keys.get(name)) {
            validity.has_passed(world.now.unix_ms(), entry.expires);
        }
        let latest_move = holder.and(world.expected_keys.moves.value(slot));
        Some(KeyStatus {
            name: name.clone(),
            slot,
            state: state(holder),
            holder: holder.map(|copy| copy.node),
            moved_at: latest_move
                .filter(|it| expected.is_some_and(|key| it.includes(key)))
                .map(|it| it.at),
        })
    }

    /// Whether all keys have the same state and holders, so that the slot summaries suffice for counting. An incomplete
    /// copy, such as an old snapshot, is allowed if it affects neither.
    fn is_uniform(&self) -> bool {
        let holder = self.complete_copies().next().map(|copy| copy.node);
        let is_replicated = self.complete_copies().any(|copy| Some(copy.node) != holder);
        let is_irrelevant = |copy: &SlotCopy<'_>| {
            !copy.is_authoritative() && (is_replicated || Some(copy.node) == holder)
        };
        self.expected.expiring == 0
            && self.copies.iter().all(|copy| copy.summary == self.expected || is_irrelevant(copy))
    }

    fn complete_copies(&self) -> impl Iterator<Item = &SlotCopy<'_>> {
        self.copies.iter().filter(|copy| copy.summary == self.expected)
    }

    /// The copies that have a key. A stale copy expires at its own deadline, even if the key's has been extended since.
    fn copies_of<'b>(&'b self, name: &'b [u8]) -> impl Iterator<Item = &'b SlotCopy<'b>> {
        let now_ms = self.world.now.unix_ms();
        self.copies.iter().filter(move |copy| {
            copy.keys.get(name).is_some_and(|entry| {
                copy.is_authoritative() || entry.expires.is_none_or(|at| now_ms <= at)
            })
        })
    }

    fn expected_names(&self) -> impl Iterator<Item = &'a Bytes> {
        self.world.expected_keys.in_slot(self.slot).map(|(name, _)| name)
    }

    /// The keys that were deleted on one server, but that another still serves.
    fn unexpected_names(&self) -> Vec<&'a Bytes> {
        let differing =
            self.copies.iter().filter(|it| it.is_authoritative() && it.summary != self.expected);
        let mut names: Vec<_> = differing
            .flat_map(|copy| copy.keys.slot_keys(self.slot))
            .filter(|name| self.world.expected_keys.get(self.slot, name).is_none())
            .collect();
        names.arrange(Ord::cmp);
        names.dedup();
        names
    }
}

/// The state of a key that is first found in `holder`.
fn state(holder: Option<&SlotCopy<'_>>) -> KeyState {
    match holder.map(|copy| copy.role) {
        Some(Role::Serving) => KeyState::Served,
        Some(Role::Failing | Role::OtherMemory | Role::File) => KeyState::Unavailable,
        None => KeyState::Lost,
    }
}
