//! Measures which slots are served during a run, and for how long they were not.

use super::node_state::NodeState;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::{Millis, Slot, Time};
pub(super) use slotlab_engine::diagnosis::{broken_migrations, is_served};
use slotlab_engine::sim::World;
use slotlab_engine::sim::availability::{SlotAvailability, SlotSpan};

/// Writes that a master delays for longer count as downtime, since clients time out.
const MAX_DELAY: Millis = Millis(1000);

/// How many slots refuse writes or do not answer.
pub(super) fn unserved(world: &World, availability: &SlotAvailability) -> u32 {
    availability.spans.iter().filter(|span| !is_served(world, span)).map(SlotSpan::count).sum()
}

/// Whether `WAIT` for this many replicas times out on a master.
pub(super) fn lacks_replicas(
    world: &World,
    master: ContainerIx,
    required_replicas: u32,
    unavailable: &[ContainerIx],
) -> bool {
    let states = world
        .container_ixs()
        .filter(|ix| !unavailable.contains(ix))
        .filter_map(|ix| NodeState::of(world, ix));
    0 < required_replicas
        && states.filter(|it| it.is_synced && it.master == Some(master)).count()
            < required_replicas as usize
}

/// Measures downtime. It must be updated after every event and every tick.
#[derive(Clone, Debug, Default)]
pub(super) struct DowntimeMeter {
    version: u64,
    since: Time,
    /// How many replicas must confirm a write.
    pub(super) wait_replicas: u32,
    pub(super) unserved_slots: u32,
    /// The number of slots whose writes are delayed.
    pub(super) delayed_slots: u32,
    /// The most slots that were down at once.
    pub(super) peak: u32,
    /// The length of the current delay, and the part of it that is not counted yet.
    delay_us: (u64, u64),
    any_down_us: u64,
    all_down_us: u64,
    has_open_slots: bool,
}

impl DowntimeMeter {
    pub(super) fn new(world: &World, wait_replicas: u32) -> DowntimeMeter {
        let mut meter =
            DowntimeMeter { since: world.now(), wait_replicas, ..DowntimeMeter::default() };
        meter.measure(world, &[]);
        meter
    }

    pub(super) fn is_serving(&self) -> bool {
        self.unserved_slots + self.delayed_slots == 0
    }

    #[inline]
    pub(super) fn after_event(&mut self, world: &World, unavailable: &[ContainerIx]) {
        if self.version != world.availability_revision() {
            self.measure(world, unavailable);
        }
    }

    /// Measures again if replication links or open slots matter, since the world's change counter does not track them.
    pub(super) fn after_tick(&mut self, world: &World, unavailable: &[ContainerIx]) {
        if 0 < self.wait_replicas || self.has_open_slots {
            self.measure(world, unavailable);
        }
    }

    pub(super) fn measure(&mut self, world: &World, unavailable: &[ContainerIx]) {
        self.count_until(world.now());
        let (availability, required_replicas) = (world.availability(), self.wait_replicas);
        let is_down = |span: &SlotSpan| {
            !is_served(world, span)
                || span
                    .owner
                    .is_some_and(|ix| lacks_replicas(world, ix, required_replicas, unavailable))
        };
        let broken = broken_migrations(world, &availability, unavailable);
        self.unserved_slots =
            availability.spans.iter().filter(|it| is_down(it)).map(SlotSpan::count).sum::<u32>()
                + broken.iter().filter(|slot| !is_down(availability.of(*slot))).count() as u32;
        self.delayed_slots =
            if self.unserved_slots == 0 { availability.up() - availability.served() } else { 0 };
        if self.delayed_slots == 0 {
            self.delay_us = (0, 0);
        }
        (self.version, self.has_open_slots) = (world.availability_revision(), !broken.is_empty());
    }

    /// The time for which at least one slot was not served, and the time for which no slot was served.
    pub(super) fn read(&mut self, now: Time) -> (Millis, Millis) {
        self.count_until(now);
        (Millis(self.any_down_us.div_ceil(1000)), Millis(self.all_down_us.div_ceil(1000)))
    }

    fn count_until(&mut self, now: Time) {
        let span = now.micros_since(std::mem::replace(&mut self.since, now));
        if 0 < self.unserved_slots && 0 < span {
            self.any_down_us += span;
            self.all_down_us +=
                if self.unserved_slots == u32::from(Slot::COUNT) { span } else { 0 };
            self.peak = self.peak.max(self.unserved_slots);
        } else if 0 < self.delayed_slots {
            let (length, uncounted) = &mut self.delay_us;
            (*length, *uncounted) = (*length + span, *uncounted + span);
            if MAX_DELAY.micros() < *length {
                self.any_down_us += std::mem::take(uncounted);
                self.peak = self.peak.max(self.delayed_slots);
            }
        }
    }
}
