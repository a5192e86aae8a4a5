//! The slots that hold so many keys that they are drawn apart.

use crate::internal::key_census::KeyCensus;
use crate::words::Slot;

const MIN_KEYS: u32 = 20;
/// Of all keys.
const MIN_PERCENT: u32 = 5;
/// The census sums so many slots at once.
const BLOCK: u16 = 64;

/// In ascending order.
pub(crate) fn of(census: &KeyCensus) -> Vec<Slot> {
    by_count(census.total().total(), |first, last| census.range(first, last).total())
}

/// The same for any keys. `count` gives their number in an inclusive range of slots.
pub(crate) fn by_count(total: u32, count: impl Fn(Slot, Slot) -> u32) -> Vec<Slot> {
    let least = MIN_KEYS.max((total * MIN_PERCENT).div_ceil(100));
    let blocks = (0..Slot::COUNT)
        .step_by(BLOCK.into())
        .filter_map(|it| Slot::new(it).zip(Slot::new(it + BLOCK - 1)));
    let full = blocks.filter(|(first, last)| least <= count(*first, *last));
    let slots = full.flat_map(|(first, last)| first.number()..=last.number()).filter_map(Slot::new);
    slots.filter(|slot| least <= count(*slot, *slot)).collect()
}
