//! Counts how many keys are served, unavailable and lost, by slot and by node.
//!
//! A census compares the keys that should exist (`history::expected_keys`) with every node's memory and files. Its
//! result depends only on the given world. An update recounts only the slots whose inputs differ, so it also works
//! after a rewind.
//!
//! Data in flight does not count as a copy, and passwords and ACLs do not make a key unavailable.

mod datasets;
mod slot_keys;
pub mod status;

use super::World;
use super::history::expected_keys::SlotMove;
use crate::sim::availability::SlotAvailability;
use bytes::Bytes;
use datasets::{Dataset, Routes, Storage, datasets, node_keys};
use slot_keys::{SlotCensus, SlotKeys, Validity};
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::order::Gather;
use slotlab_common::primitives::{Slot, SlotSet};
use slotlab_keyspace::key_tracking::SlotSummary;
use slotlab_keyspace::slot_table::{PAGE_SLOTS, PAGES, SlotTable, page_slots};
use status::{KeyCounts, KeyDetails, KeyStatus, NodeKeys};
use std::collections::BTreeMap;
use std::mem::replace;
use std::sync::Arc;

/// A client that gets other answers than one on the host with a current slot map.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Viewpoint {
    /// Where it runs.
    pub place: Place,
    /// For each slot, the node at which its commands end up, and the slot's status on that node.
    pub service: SlotAvailability,
}

/// The counts of keys at one moment. The default has none.
#[derive(Clone, Debug, Default)]
pub struct KeyCensus {
    viewpoint: Option<Viewpoint>,
    inputs: Inputs,
    slots: SlotTable<SlotCensus>,
    /// The total counts of each page of `slots`, and the period for which they are valid.
    pages: Vec<(KeyCounts, Validity)>,
    total: KeyCounts,
    /// By container index.
    nodes: Vec<NodeKeys>,
    revision: u64,
}

/// Everything that the counts depend on, except for the time. It holds no keys or values.
#[derive(Clone, Debug, Default)]
struct Inputs {
    routes: Routes,
    expected: SlotTable<SlotSummary>,
    moves: SlotTable<Option<SlotMove>>,
    datasets: BTreeMap<(ContainerIx, Storage), SlotTable<SlotSummary>>,
    /// The slots of each master of a second cluster.
    independent_claims: Vec<Arc<SlotSet>>,
}

impl Inputs {
    fn of(world: &World, viewpoint: Option<&Viewpoint>, datasets: &[Dataset<'_>]) -> Inputs {
        let independent = datasets
            .iter()
            .filter(|it| matches!(it.storage, Storage::Memory { is_independent: true, .. }));
        let claim = |it: &Dataset<'_>| Some(world.node(it.node)?.cluster().me().slots().clone());
        Inputs {
            routes: Routes::of(world, viewpoint),
            expected: world.expected_keys.summaries.clone(),
            moves: world.expected_keys.moves.clone(),
            datasets: datasets
                .iter()
                .map(|it| ((it.node, it.storage), it.keys.slot_summaries().clone()))
                .gather(),
            independent_claims: independent.filter_map(claim).collect(),
        }
    }

    fn for_each_difference(&self, old: &Inputs, visit: &mut dyn FnMut(Slot)) {
        self.routes.for_each_difference(&old.routes, visit);
        self.expected.for_each_difference(&old.expected, visit);
        self.moves.for_each_difference(&old.moves, visit);
        let empty = SlotTable::default();
        for (id, summaries) in &self.datasets {
            summaries.for_each_difference(old.datasets.get(id).unwrap_or(&empty), visit);
        }
        for (_, summaries) in old.datasets.iter().filter(|(id, _)| !self.datasets.contains_key(id))
        {
            summaries.for_each_difference(&empty, visit);
        }
        if self.independent_claims != old.independent_claims {
            Slot::all().for_each(visit);
        }
    }
}

impl KeyCensus {
    /// Counts the keys of a world.
    pub fn of(world: &World) -> KeyCensus {
        let mut census = KeyCensus::default();
        census.update(world);
        census
    }

    /// Makes the next updates count what this client can read.
    pub fn set_viewpoint(&mut self, viewpoint: Option<Viewpoint>) {
        self.viewpoint = viewpoint;
    }

    /// Updates the census to match `world`, which need not follow from the previous one. Returns how many slots it
    /// recounted.
    pub fn update(&mut self, world: &World) -> usize {
        let viewpoint = self.viewpoint.as_ref();
        let datasets = datasets(world, viewpoint);
        let old = replace(&mut self.inputs, Inputs::of(world, viewpoint, &datasets));
        // One bit for each slot.
        let mut dirty = [0_u64; PAGES];
        let bit = |slot: Slot| 1_u64 << (slot.index() % PAGE_SLOTS);
        let mut mark = |slot: Slot| dirty[slot.index() / PAGE_SLOTS] |= bit(slot);
        self.inputs.for_each_difference(&old, &mut mark);
        self.slots_with_expiry(world).for_each(mark);
        self.pages.resize(PAGES, Default::default());
        let have_nodes_changed = self.update_nodes(world);
        let mut counted = 0;
        for (page, bits) in dirty.into_iter().enumerate().filter(|(_, bits)| *bits != 0) {
            let datasets = with_page(&datasets, page);
            if datasets.is_empty()
                && !self.inputs.expected.has_page(page)
                && !self.slots.has_page(page)
            {
                continue;
            }
            for slot in page_slots(page).filter(|slot| bits & bit(*slot) != 0) {
                self.set_slot(
                    slot,
                    SlotKeys::new(world, &self.inputs.routes, &datasets, slot).count(),
                );
                counted += 1;
            }
            let add = |(counts, validity): (KeyCounts, Validity), it: &SlotCensus| {
                (counts + it.counts, validity.intersection(it.validity))
            };
            self.pages[page] =
                page_slots(page).filter_map(|it| self.slots.get(it)).fold(Default::default(), add);
        }
        self.total = self.pages.iter().map(|(counts, _)| *counts).sum();
        self.revision += u64::from(have_nodes_changed || 0 < counted);
        counted
    }

    /// All keys. A name counts once, however many nodes have it.
    pub fn total(&self) -> KeyCounts {
        self.total
    }
    /// The keys of one slot.
    pub fn slot(&self, slot: Slot) -> KeyCounts {
        self.slots.get(slot).map(|it| it.counts).unwrap_or_default()
    }
    /// The keys of the slots `first..=last`.
    pub fn range(&self, first: Slot, last: Slot) -> KeyCounts {
        let in_page = |page: usize| {
            if first.index() <= page * PAGE_SLOTS && (page + 1) * PAGE_SLOTS <= last.index() + 1 {
                return self.pages[page].0;
            }
            page_slots(page).filter(|it| (first..=last).contains(it)).map(|it| self.slot(it)).sum()
        };
        self.used_pages(first, last).map(in_page).sum()
    }
    /// The slots that have keys, ascending.
    pub fn slots(&self) -> impl Iterator<Item = (Slot, KeyCounts)> {
        self.slots.iter().map(|(slot, it)| (slot, it.counts)).filter(|(_, it)| 0 < it.total())
    }
    /// The keys of one node.
    pub fn node(&self, ix: ContainerIx) -> NodeKeys {
        self.nodes.get(usize::from(ix.0)).copied().unwrap_or_default()
    }
    /// The latest migration of each slot that still has a key from it, ascending.
    pub fn moves(&self) -> impl Iterator<Item = (Slot, SlotMove)> {
        self.inputs.moves.iter().filter_map(|(slot, latest)| {
            let (mut latest, keys) = ((*latest)?, self.slots.get(slot)?.moved);
            latest.keys = keys;
            (0 < keys).then_some((slot, latest))
        })
    }
    /// Increases with each update that may have changed a count, or a key's name, state or holder.
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// At most `limit` keys of the slots `first..=last`, by slot and name. `world` is that of the last update.
    pub fn list(&self, world: &World, first: Slot, last: Slot, limit: usize) -> Vec<KeyStatus> {
        let (datasets, mut keys) = (datasets(world, self.viewpoint.as_ref()), Vec::new());
        for page in self.used_pages(first, last) {
            let datasets = with_page(&datasets, page);
            for slot in page_slots(page)
                .filter(|it| (first..=last).contains(it) && 0 < self.slot(*it).total())
            {
                if keys.len() == limit {
                    return keys;
                }
                keys.extend(
                    SlotKeys::new(world, &self.inputs.routes, &datasets, slot)
                        .list(limit - keys.len()),
                );
            }
        }
        keys
    }

    fn used_pages(&self, first: Slot, last: Slot) -> impl Iterator<Item = usize> {
        let pages = first.index() / PAGE_SLOTS..=last.index() / PAGE_SLOTS;
        pages.filter(|page| self.pages.get(*page).is_some_and(|(counts, _)| 0 < counts.total()))
    }

    /// The slots whose counts may be outdated because a clock has crossed an expiry time, in either direction.
    fn slots_with_expiry(&self, world: &World) -> impl Iterator<Item = Slot> {
        let now_ms = world.now.unix_ms();
        let clocks = world.nodes().map(|(ix, _)| world.clock(ix).unix_ms());
        let clocks = clocks.fold((now_ms, now_ms), |(min, max), it| (min.min(it), max.max(it)));
        let pages = self.pages.iter().enumerate().filter(move |(_, it)| !it.1.covers(clocks));
        pages
            .flat_map(|(page, _)| page_slots(page))
            .filter(move |slot| self.slots.get(*slot).is_some_and(|it| !it.validity.covers(clocks)))
    }

    /// Returns whether a node's counts have changed. The list never shrinks, because old slots may still name a node.
    fn update_nodes(&mut self, world: &World) -> bool {
        self.nodes.resize(self.nodes.len().max(world.containers.len()), NodeKeys::default());
        let mut has_changed = false;
        for (index, node) in self.nodes.iter_mut().enumerate() {
            let new = NodeKeys {
                only_copy: node.only_copy,
                ..node_keys(world, ContainerIx(index as u16))
            };
            has_changed |= replace(node, new) != new;
        }
        has_changed
    }

    fn set_slot(&mut self, slot: Slot, new: SlotCensus) {
        for (node, keys) in &new.only_copies {
            self.nodes[usize::from(node.0)].only_copy += keys;
        }
        for (node, keys) in replace(self.slots.get_mut(slot), new).only_copies {
            self.nodes[usize::from(node.0)].only_copy -= keys;
        }
    }
}

/// Looks for a key on all nodes. None if it was never written, was deleted or evicted, or has expired.
pub fn find_key(world: &World, name: &[u8]) -> Option<KeyDetails> {
    let (slot, datasets) = (Slot::of(name), datasets(world, None));
    let datasets = with_page(&datasets, slot.index() / PAGE_SLOTS);
    SlotKeys::new(world, &Routes::of(world, None), &datasets, slot)
        .details(&Bytes::copy_from_slice(name))
}

/// How many keys the latest migrations of these slots took to `target`, without those deleted since.
pub fn migrated_keys(world: &World, slots: &SlotSet, target: ContainerIx) -> usize {
    let moves = slots.iter().filter_map(|slot| world.expected_keys.moves.value(slot));
    moves.filter(|it| it.to == target).map(|it| it.keys as usize).sum()
}

/// The datasets that may have keys in a page of slots.
fn with_page<'a, 'b>(datasets: &'b [Dataset<'a>], page: usize) -> Vec<&'b Dataset<'a>> {
    datasets.iter().filter(|it| it.keys.slot_summaries().has_page(page)).collect()
}
