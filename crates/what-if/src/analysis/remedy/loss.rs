//! Determines which keys a remedy loses, beyond those that were already lost.
//!
//! A key also counts as lost if its slot is served without it: the copy on a replaced master is deleted when that returns.

use super::Source;
use crate::analysis::data::{has_key, keys_in};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::model::variables::listed::{ListedLink, ListedServer};
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::{Slot, SlotSet};
use slotlab_engine::diagnosis::{is_served, replicas_of};
use slotlab_engine::sim::access::insert_probe;
use slotlab_engine::sim::availability::SlotSpan;
use slotlab_engine::sim::key_census::KeyCensus;
use slotlab_engine::sim::key_census::status::KeyCounts;
use slotlab_engine::sim::{SlotAvailability, World};

/// How a shard's keys were lost.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum LossCause {
    /// Its master started without data, and its replicas copied that.
    EmptyCopied,
    Empty,
    OldFile,
    PromotedReplica,
    Other,
}

/// The data before any remedy.
#[derive(Clone, Debug)]
pub(super) struct Baseline {
    /// The world that each run starts from.
    pub(super) world: World,
    pub(super) service: SlotAvailability,
    census: KeyCensus,
    /// For a listing: one probe key for each shard, which represents the shard's data.
    probes: Option<Vec<String>>,
}

/// The data at the end of a run.
#[derive(Clone, Debug, Default)]
pub(super) struct Loss {
    /// The number of newly lost keys. `None` for a listing.
    pub(super) count: Option<u32>,
    pub(super) shards: Vec<(ContainerIx, LossCause)>,
    pub(super) keys: Vec<(Slot, KeyCounts)>,
}

impl Baseline {
    pub(super) fn new(mut world: World, source: Source) -> Baseline {
        let (service, census) = (world.availability(), KeyCensus::of(&world));
        let probes = (source == Source::Listing).then(|| insert_probes(&mut world, &service));
        Baseline { world, service, census, probes }
    }

    pub(super) fn loss(
        &self,
        world: &World,
        service: &SlotAvailability,
        is_restored: bool,
    ) -> Loss {
        let (mut loss, mut slots) = (Loss::default(), Vec::new());
        if let Some(probes) = &self.probes {
            let exists = |world: &World, key| world.nodes().any(|(ix, _)| has_key(world, ix, key));
            for key in probes {
                let slot = Slot::of(key.as_bytes());
                let is_lost = match service.of(slot).owner {
                    Some(ix) if is_served(world, service.of(slot)) => !has_key(world, ix, key),
                    _ => exists(&self.world, key) && !exists(world, key),
                };
                slots.extend(is_lost.then_some(slot));
            }
        } else {
            loss.keys = self.key_states(world, service, is_restored);
            let count = loss.count.insert(0);
            for (slot, counts) in &loss.keys {
                let lost = counts.lost.saturating_sub(self.census.slot(*slot).lost);
                *count += lost;
                slots.extend((0 < lost).then_some(*slot));
            }
        }
        for slot in slots {
            if let Some(old_owner) = self.service.of(slot).owner
                && loss.shards.iter().all(|(ix, _)| *ix != old_owner)
            {
                loss.shards.push((old_owner, self.cause(old_owner, service.of(slot).owner)));
            }
        }
        loss.shards.arrange_by(|(ix, _)| *ix);
        loss
    }

    pub(super) fn is_listing(&self) -> bool {
        self.probes.is_some()
    }

    /// Whether a stopped master would start with fewer keys than it had.
    pub(super) fn has_unsaved_keys(&self, master: ContainerIx) -> bool {
        let keys = self.census.node(master);
        self.is_listing() || Some(keys.on_disk) < keys.dbsize_at_exit
    }

    /// The key counts of each slot. An unavailable key in a served slot counts as lost, except in an open slot during
    /// an outage, where it may only be waiting for the other end of the migration.
    fn key_states(
        &self,
        world: &World,
        service: &SlotAvailability,
        is_restored: bool,
    ) -> Vec<(Slot, KeyCounts)> {
        let mut census = self.census.clone();
        census.update(world);
        let open = open_slots(world);
        let state = |(slot, mut counts): (Slot, KeyCounts)| {
            let span = service.of(slot);
            if 0 < counts.unavailable
                && is_served(world, span)
                && (!open.contains(slot) || is_restored && span.status.is_up())
                && let Some(owner) = span.owner.and_then(|ix| world.node(ix))
            {
                // Without a published port, the census calls the owner's keys unavailable too.
                let on_owner =
                    if span.status.is_up() { 0 } else { owner.keyspace().count_in_slot(slot) };
                let on_owner = counts.unavailable.min(on_owner as u32);
                counts.lost += counts.unavailable - on_owner;
                (counts.served, counts.unavailable) = (counts.served + on_owner, 0);
            }
            (slot, counts)
        };
        census.slots().map(state).collect()
    }

    fn cause(&self, old: ContainerIx, new: Option<ContainerIx>) -> LossCause {
        let replicas = replicas_of(&self.world, old);
        match new {
            Some(new) if replicas.contains(&new) => LossCause::PromotedReplica,
            _ if new != Some(old) || self.world.node(old).is_some() => LossCause::Other,
            _ if 0 < self.census.node(old).on_disk => LossCause::OldFile,
            _ if replicas.is_empty() => LossCause::Empty,
            _ => LossCause::EmptyCopied,
        }
    }
}

/// Gives each master a key, and each of its replicas too, unless the listing shows it to be empty or behind.
fn insert_probes(world: &mut World, availability: &SlotAvailability) -> Vec<String> {
    let open = open_slots(world);
    let stable_slot = |span: &SlotSpan| {
        let mut slots = (span.first.number()..=span.last.number()).filter_map(Slot::new);
        slots.find(|slot| !open.contains(*slot))
    };
    let of_master =
        |ix| availability.spans.iter().filter(|span| span.owner == Some(ix)).find_map(stable_slot);
    let keys = keys_in(availability.owners().into_iter().filter_map(of_master).collect());
    for key in &keys {
        let Some(master) = availability.of(Slot::of(key.as_bytes())).owner else { continue };
        for ix in replicas_of(world, master).into_iter().chain([master]) {
            let listed = world.spec().container(ix).map(ListedServer::of).unwrap_or_default();
            let may_be_empty = listed.link == Some(ListedLink::NeverUp) && !listed.has_data;
            // A replica that has already synced in the copy would never be sent the key, so it gets one too.
            let is_synced = world.node(ix).is_some_and(|it| it.replication().link_is_up());
            // The master's append-only file has the writes that the replica has missed, also while that was stopped.
            let may_be_behind = listed.is_behind || listed.link == Some(ListedLink::NeverUp);
            let is_outdated =
                may_be_behind && world.server(master).is_some_and(|it| it.config.appendonly);
            if ix == master || is_synced || !(may_be_empty || is_outdated) {
                insert_probe(world, ix, key);
            }
        }
    }
    keys
}

fn open_slots(world: &World) -> SlotSet {
    let views = world.nodes().map(|(_, node)| node.cluster()).filter(|it| !it.is_replica());
    views.flat_map(|it| it.all_migrating().chain(it.all_importing())).map(|it| it.0).collect()
}
