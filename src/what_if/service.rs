//! Which slots are served, and for how long they were not.

use crate::sim::World;
use crate::sim::service::{Service, Silence, SlotAnswer, SlotSpan};
use crate::words::{Millis, Slot, Time};

/// A port that is not published is no outage: such a cluster has its clients in its own network.
pub(super) fn is_served(world: &World, span: &SlotSpan) -> bool {
    let serves_inside = |ix| !world.has_lost_network(ix) && world.answer_beside(ix).is_up();
    span.answer.is_up()
        || span.answer == SlotAnswer::Silent(Silence::NoPort)
            && span.owner.is_some_and(serves_inside)
}

/// How many slots refuse writes or do not answer.
pub(super) fn unserved(world: &World, service: &Service) -> u32 {
    service.spans.iter().filter(|span| !is_served(world, span)).map(SlotSpan::count).sum()
}

/// Measures downtime, if it is updated after every event.
#[derive(Debug)]
pub(super) struct DowntimeMeter {
    version: u64,
    since: Time,
    pub(super) unserved: u32,
    any_down_us: u64,
    all_down_us: u64,
}

impl DowntimeMeter {
    pub(super) fn new(world: &World) -> DowntimeMeter {
        let unserved = unserved(world, &world.service());
        DowntimeMeter {
            version: world.stirs(),
            since: world.now(),
            unserved,
            any_down_us: 0,
            all_down_us: 0,
        }
    }

    #[inline]
    pub(super) fn update(&mut self, world: &World) {
        if self.version != world.stirs() {
            self.count_until(world.now());
            (self.version, self.unserved) = (world.stirs(), unserved(world, &world.service()));
        }
    }

    /// For how long any slot was not served, and for how long none was.
    pub(super) fn read(&mut self, now: Time) -> (Millis, Millis) {
        self.count_until(now);
        (Millis(self.any_down_us.div_ceil(1000)), Millis(self.all_down_us.div_ceil(1000)))
    }

    fn count_until(&mut self, now: Time) {
        let span = now.micros_since(std::mem::replace(&mut self.since, now));
        self.any_down_us += if self.unserved == 0 { 0 } else { span };
        self.all_down_us += if self.unserved == u32::from(Slot::COUNT) { span } else { 0 };
    }
}
