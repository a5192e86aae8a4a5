//! Compares a client's cached slot map with the actual owners of the slots.

use slotlab_client_tools::client::CachedRange;
use slotlab_common::model::spec::ContainerIx;
use slotlab_common::primitives::Slot;
use slotlab_engine::sim::SlotAvailability;

/// Slots that have a single cached owner and a single actual owner.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ComparedRange<'a> {
    pub(crate) first: Slot,
    pub(crate) last: Slot,
    pub(crate) cached: Option<&'a CachedRange>,
    pub(crate) owner: Option<ContainerIx>,
}

impl ComparedRange<'_> {
    pub(crate) fn is_stale(&self) -> bool {
        self.cached.map(|it| it.node) != self.owner.map(Some)
    }
}

/// All slots, in ascending order.
pub(crate) fn compare<'a>(
    map: &'a [CachedRange],
    availability: &SlotAvailability,
) -> Vec<ComparedRange<'a>> {
    let (mut ranges, mut next) = (Vec::new(), Slot::new(0));
    while let Some(first) = next {
        let span = availability.of(first);
        let next_cached = map.get(map.partition_point(|it| it.last < first));
        let cached = next_cached.filter(|it| it.first <= first);
        let end = cached.map(|it| it.last).or_else(|| Slot::new(next_cached?.first.number() - 1));
        let last = end.map_or(span.last, |end| end.min(span.last));
        ranges.push(ComparedRange { first, last, cached, owner: span.owner });
        next = Slot::new(last.number() + 1);
    }
    ranges
}
