//! Divides the slots into stacks or bars, finds the crowded slots, and counts the keys of each.

use super::source::{Source, slot};
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::view::data::KeyMark;
use slotlab_ui_protocol::view::key_layout::{MAX_DOTS, column_angle, crowded_slots};

/// The keys of a range of slots.
#[derive(Clone, Copy, Debug)]
pub(super) struct Bin {
    pub(super) first: u16,
    pub(super) last: u16,
    /// In the order of `KeyMark::ALL`.
    counts: [u32; 5],
}

impl Bin {
    fn of(source: &Source<'_>, first: u16, last: u16) -> Bin {
        let (from, to) = (slot(first), slot(last));
        let keys = source.census.range(from, to);
        let moved = source.moved.range(from, to).min(keys.served);
        let typed = &source.preview[source.preview.partition_point(|it| it.0 < from)..];
        let typed = typed.iter().take_while(|it| it.0 <= to).map(|it| it.1).sum();
        Bin {
            first,
            last,
            counts: [keys.served - moved, moved, keys.unavailable, keys.lost, typed],
        }
    }

    pub(super) fn count(&self, mark: KeyMark) -> u32 {
        self.counts[mark as usize]
    }

    pub(super) fn total(&self) -> u32 {
        self.counts.iter().sum()
    }

    pub(super) fn contains(&self, slot: u16) -> bool {
        (self.first..=self.last).contains(&slot)
    }

    pub(super) fn angle(&self) -> f64 {
        column_angle(self.first, self.last)
    }

    fn without(mut self, spikes: &[Bin]) -> Bin {
        for spike in spikes.iter().filter(|it| (self.first..=self.last).contains(&it.first)) {
            for (count, taken) in self.counts.iter_mut().zip(spike.counts) {
                *count = count.saturating_sub(taken);
            }
        }
        self
    }
}

/// The key counts to plot: bins of slot ranges, and spikes for crowded slots. Both are sorted by slot and have no empty
/// entry.
pub(super) struct Columns {
    /// Without the keys of the spikes.
    pub(super) bins: Vec<Bin>,
    pub(super) spikes: Vec<Bin>,
}

impl Columns {
    pub(super) const EMPTY: Columns = Columns { bins: Vec::new(), spikes: Vec::new() };

    pub(super) fn of(source: &Source<'_>) -> Columns {
        let total = Bin::of(source, 0, Slot::COUNT - 1).total();
        if total == 0 {
            return Columns::EMPTY;
        }
        let spikes = crowded(source, total);
        let has_few_keys = total - spikes.iter().map(Bin::total).sum::<u32>() <= MAX_DOTS;
        let ranges: Vec<_> =
            source.slot_ranges.iter().map(|range| (range.first, range.len())).collect();
        let edges = source.area().edges(&ranges, has_few_keys);
        let bins = edges.windows(2).map(|it| Bin::of(source, it[0], it[1] - 1).without(&spikes));
        Columns { bins: bins.filter(|bin| 0 < bin.total()).collect(), spikes }
    }
}

fn crowded(source: &Source<'_>, total: u32) -> Vec<Bin> {
    let bin = |first: Slot, last: Slot| Bin::of(source, first.number(), last.number());
    let slots = crowded_slots(total, |first, last| bin(first, last).total());
    slots.into_iter().map(|slot| bin(slot, slot)).collect()
}
