//! Collects the inputs of a key census: every node's memory and files, and the node that a client would ask for each
//! slot.

use super::Viewpoint;
use super::status::NodeKeys;
use crate::node::Node;
use crate::node::dataset::SavedSnapshot;
use crate::sim::World;
use crate::sim::availability::SlotStatus;
use slotlab_common::model::action::Place;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_keyspace::Keyspace;
use slotlab_persistence::data_files::data_files;
use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Storage {
    Memory { is_readable: bool, is_independent: bool },
    Aof,
    Rdb,
}

/// The memory or a file of a node.
pub(super) struct Dataset<'a> {
    pub(super) node: ContainerIx,
    pub(super) storage: Storage,
    pub(super) keys: &'a Keyspace,
}

/// The datasets that have keys, by ascending node.
pub(super) fn datasets<'a>(world: &'a World, viewpoint: Option<&Viewpoint>) -> Vec<Dataset<'a>> {
    let mut all = Vec::new();
    for ix in world.container_ixs() {
        if let Some(node) = world.node(ix).filter(|node| !node.keyspace().is_empty()) {
            let is_independent = world.is_independent(ix);
            let is_readable = is_readable(world, viewpoint, ix, node);
            let storage = Storage::Memory { is_readable, is_independent };
            all.push(Dataset { node: ix, storage, keys: node.keyspace() });
        }
        for (file, storage) in files(world, ix).into_iter().zip([Storage::Aof, Storage::Rdb]) {
            let keys = file.map(|file| &file.snapshot().keyspace).filter(|keys| !keys.is_empty());
            all.extend(keys.map(|keys| Dataset { node: ix, storage, keys }));
        }
    }
    all
}

/// The append-only file and the snapshot.
fn files(world: &World, ix: ContainerIx) -> [Option<&SavedSnapshot>; 2] {
    if let Some(node) = world.node(ix) {
        return data_files(node.persistence(), node.config());
    }
    let disk = world.server(ix).and_then(|server| world.disks.get(&server.disk));
    disk.map_or([None; 2], |disk| [disk.aof.as_ref(), disk.rdb.as_ref()])
}

/// Whether it is a master that executes a read from the client.
fn is_readable(world: &World, viewpoint: Option<&Viewpoint>, ix: ContainerIx, node: &Node) -> bool {
    let is_reached = || {
        matches!(
            world.slot_status_from(viewpoint.map_or(Place::Host, |it| it.place), ix),
            SlotStatus::Served | SlotStatus::HELD | SlotStatus::Refused(_)
        )
    };
    !node.cluster().is_replica() && node.serves_reads(world.clock(ix)) && is_reached()
}

/// A node's counts, without `only_copy`.
pub(super) fn node_keys(world: &World, ix: ContainerIx) -> NodeKeys {
    if let Some(node) = world.node(ix) {
        return NodeKeys { dbsize: Some(node.keyspace().len() as u32), ..NodeKeys::default() };
    }
    let file = world.server(ix).and_then(|server| {
        let disk = world.disks.get(&server.disk)?;
        let config = disk.redis_conf.as_deref().unwrap_or(&server.config);
        if config.appendonly { disk.aof.as_ref() } else { disk.rdb.as_ref() }
    });
    NodeKeys {
        dbsize_at_exit: world.tracker.keys_at_exit.get(&ix).copied(),
        on_disk: file.map_or(0, |file| file.snapshot().keyspace.len() as u32),
        ..NodeKeys::default()
    }
}

/// The owners of the slots, and where they send a client with `ASK`.
#[derive(Clone, Debug, Default)]
pub(super) struct Routes {
    owners: Vec<(Slot, Slot, Option<ContainerIx>)>,
    /// The `ASK` target of each migrating slot, if its owner replies and the target accepts the client.
    ask_targets: BTreeMap<Slot, ContainerIx>,
}

impl Routes {
    pub(super) fn of(world: &World, viewpoint: Option<&Viewpoint>) -> Routes {
        let owners = match viewpoint {
            Some(it) => {
                it.service.spans.iter().map(|span| (span.first, span.last, span.owner)).collect()
            }
            None => world.slot_owners().collect(),
        };
        let mut routes = Routes { owners, ..Routes::default() };
        for (ix, node) in world.nodes() {
            for (slot, peer) in node.cluster().all_migrating() {
                let accepts = |target: &Node| {
                    let cluster = target.cluster();
                    cluster.importing(slot).is_some() || cluster.me().slots().contains(slot)
                };
                if routes.owner(slot) == Some(ix)
                    && let Some(target) = world.container_of_any_id(node.cluster().peer(peer).id())
                    && world.node(target).is_some_and(accepts)
                    && is_readable(world, viewpoint, ix, node)
                {
                    routes.ask_targets.insert(slot, target);
                }
            }
        }
        routes
    }

    pub(super) fn owner(&self, slot: Slot) -> Option<ContainerIx> {
        self.owners.get(self.owners.partition_point(|(_, last, _)| *last < slot))?.2
    }

    pub(super) fn ask_target(&self, slot: Slot) -> Option<ContainerIx> {
        self.ask_targets.get(&slot).copied()
    }

    /// Visits each slot that `other` routes differently.
    pub(super) fn for_each_difference(&self, other: &Routes, visit: &mut dyn FnMut(Slot)) {
        for &(first, last, owner) in &self.owners {
            let rest = other.owners[other.owners.partition_point(|it| it.1 < first)..].iter();
            for old in rest.take_while(|it| it.0 <= last).filter(|it| it.2 != owner) {
                let common = first.max(old.0).number()..=last.min(old.1).number();
                common.filter_map(Slot::new).for_each(&mut *visit);
            }
        }
        let open = self.ask_targets.keys().chain(other.ask_targets.keys()).copied();
        open.filter(|slot| self.ask_target(*slot) != other.ask_target(*slot)).for_each(visit);
    }
}
