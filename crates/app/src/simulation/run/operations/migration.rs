//! Tracks a slot migration through its phases, and counts the slots and keys that it moves.

use super::Phase;
use super::sample::{Exit, Program, Sample, Transfer, moved_key_count};
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, SlotSet, Time};
use slotlab_engine::sim::{ContainerState, World};

/// Slots that are moved by separate commands belong to one migration unless this much time lies between them.
const COMMAND_GAP: Millis = Millis::from_s(1);
/// A program that moves nothing for this long in a healthy cluster is doing something else.
const TOOL_GAP: Millis = Millis::from_s(5);
/// How long the last command of a failed program may still take effect.
const IN_FLIGHT: Millis = Millis(50);

#[derive(Clone, Debug)]
pub(crate) struct Migration {
    /// The first master that gives slots.
    pub(crate) source: ContainerIx,
    pub(crate) is_atomic: bool,
    pub(crate) transfers: Vec<Transfer>,
    /// The keys in the moved slots at the end; None if a target was down.
    pub(crate) keys: Option<usize>,
    /// The keys that had been migrated with them at the end.
    pub(super) moved_keys: usize,
    /// How many slots each master has at the end.
    pub(crate) owners: Vec<(ContainerIx, usize)>,
    /// Its slots that are in the state MIGRATING or IMPORTING.
    pub(crate) open: SlotSet,
    /// The slots whose move has begun and not finished.
    unfinished: SlotSet,
    before: Sample,
    last_active: Time,
}

impl Migration {
    /// The migration that has begun between two samples, with its first target.
    pub(super) fn begin(
        world: &World,
        before: &Sample,
        sample: &Sample,
    ) -> Option<(ContainerIx, Migration)> {
        let jobs = world.nodes().flat_map(|(_, node)| node.slot_migrations());
        let atomic = jobs.filter(|job| !before.jobs.contains(&job.id)).find_map(|job| {
            world.container_of_any_id(job.source).zip(world.container_of_any_id(job.target))
        });
        let (source, target) = atomic
            .or_else(|| sample.transfers(before).first().map(|it| (it.from, it.to)))
            .or_else(|| endpoints(world, &newly_open(before, sample)))?;
        let migration = Migration {
            source,
            is_atomic: atomic.is_some(),
            transfers: Vec::new(),
            keys: None,
            moved_keys: 0,
            owners: Vec::new(),
            open: SlotSet::EMPTY,
            unfinished: SlotSet::EMPTY,
            before: before.clone(),
            last_active: world.now(),
        };
        Some((target, migration))
    }

    pub(super) fn rewind(&mut self, to: Time) {
        (self.unfinished, self.last_active) = (SlotSet::EMPTY, self.last_active.min(to));
    }

    /// The slots that have moved so far, for a `world` in which the migration is still under way.
    pub(crate) fn transfers_until(&self, world: &World) -> Vec<Transfer> {
        Sample::of(world, Some(&self.before)).transfers(&self.before)
    }

    /// The phase that follows `phase`, or `None` if it goes on. At the end, it also counts the slots and keys.
    #[inline(never)]
    pub(super) fn next(
        &mut self,
        phase: Phase,
        world: &World,
        sample: &Sample,
        program: &Program,
    ) -> Option<Phase> {
        let has_active_job = self.update(world, sample);
        if phase == Phase::SlotsOpen && !self.transfers.is_empty() {
            return Some(Phase::NewOwner);
        }
        let is_down = |ix| world.node(ix).is_none();
        let has_lost_node = is_down(self.source)
            || self.transfers.iter().any(|it| is_down(it.from) || is_down(it.to))
            || endpoints(world, &self.open).is_some_and(|(from, to)| is_down(from) || is_down(to));
        let is_quiet_for = |gap| self.last_active + gap <= world.now();
        let is_over = match program.exit {
            Some((at, exit)) => {
                !has_active_job && (exit == Exit::Success || at + IN_FLIGHT <= world.now())
            }
            None if program.exists() => is_quiet_for(TOOL_GAP) && is_healthy(world),
            None => has_lost_node && !self.unfinished.is_empty() || is_quiet_for(COMMAND_GAP),
        };
        if !is_over {
            return None;
        }
        self.transfers = self.transfers_until(world);
        self.keys = self.transfers.iter().map(|transfer| keys(world, transfer)).sum();
        self.moved_keys = moved_key_count(world, &self.transfers);
        self.owners = slots_per_owner(world);
        if !self.unfinished.is_empty() || self.transfers.is_empty() {
            return Some(Phase::MoveStopped);
        }
        Some(match program.exit.map(|(_, exit)| exit) {
            None if !program.exists() => Phase::Moved,
            Some(Exit::Success) => Phase::Moved,
            Some(Exit::Failure) => Phase::MoveStopped,
            Some(Exit::Unknown) | None => Phase::MoveUnconfirmed,
        })
    }

    /// Updates the open and moved slots from a sample. Returns whether an atomic migration is under way.
    fn update(&mut self, world: &World, sample: &Sample) -> bool {
        let transfers = sample.transfers(&self.before);
        self.open = newly_open(&self.before, sample);
        add(&mut self.unfinished, &self.open);
        let mut has_active_job = false;
        let jobs = world.nodes().flat_map(|(_, node)| node.slot_migrations());
        for job in jobs.filter(|job| !self.before.jobs.contains(&job.id)) {
            add(&mut self.unfinished, &job.slots);
            has_active_job |= job.is_active();
        }
        for transfer in &transfers {
            self.unfinished = self.unfinished.without(&transfer.slots);
        }
        let is_open = self.open.without(&self.unfinished) != self.open;
        if has_active_job || is_open || transfers != self.transfers {
            self.last_active = world.now();
        }
        self.transfers = transfers;
        has_active_job
    }
}

fn add(set: &mut SlotSet, more: &SlotSet) {
    more.ranges().into_iter().for_each(|(first, last)| set.insert_range(first, last));
}

fn newly_open(before: &Sample, sample: &Sample) -> SlotSet {
    let mut open = SlotSet::EMPTY;
    sample.nodes.iter().for_each(|node| add(&mut open, &node.open));
    before.nodes.iter().fold(open, |open, node| open.without(&node.open))
}

/// The source and the target of the first of these open slots.
fn endpoints(world: &World, open: &SlotSet) -> Option<(ContainerIx, ContainerIx)> {
    let slot = open.iter().next()?;
    world.nodes().filter(|(_, node)| !node.cluster().is_replica()).find_map(|(ix, node)| {
        let cluster = node.cluster();
        let container = |peer| world.container_of_any_id(cluster.peer(peer).id());
        let outgoing = cluster.migrating(slot).and_then(container).map(|to| (ix, to));
        outgoing.or_else(|| Some((container(cluster.importing(slot)?)?, ix)))
    })
}

/// Whether nothing could be blocking a program.
fn is_healthy(world: &World) -> bool {
    world.rules().next().is_none()
        && world.nodes().all(|(ix, _)| world.state(ix) == ContainerState::Running)
}

fn keys(world: &World, transfer: &Transfer) -> Option<usize> {
    let keyspace = world.node(transfer.to)?.keyspace();
    Some(transfer.slots.iter().map(|slot| keyspace.count_in_slot(slot)).sum())
}

fn slots_per_owner(world: &World) -> Vec<(ContainerIx, usize)> {
    let availability = world.availability();
    let spans = |ix| availability.spans.iter().filter(move |span| span.owner == Some(ix));
    let count = |ix| (ix, spans(ix).map(|span| span.count() as usize).sum());
    world.container_ixs().map(count).filter(|(_, count)| 0 < *count).collect()
}
