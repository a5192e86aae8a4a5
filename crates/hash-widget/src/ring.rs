//! The functions that `www/first-keys.js` calls to draw the parsed keys on the ring, where the engine will draw them.

#![expect(unsafe_code, reason = "the script calls by name; no other symbol has one of these")]

use crate::key_set::SLOTS;
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::view::key_layout::{
    KeyArea, MAX_DOTS, MIN_SEGMENT, column_angle, crowded_slots,
};
use std::cell::RefCell;

/// A dot, or a bar that points to the centre. Lengths are in pixels.
#[derive(Clone, Copy)]
struct Mark {
    slot: u16,
    angle: f64,
    /// The distance of a dot's centre, or of a bar's outer end, from the centre of the ring.
    distance: f64,
    /// Zero for a dot.
    length: f64,
    width: f64,
}

/// An inclusive range of slots, and its keys.
#[derive(Clone, Copy)]
struct Column {
    first: u16,
    last: u16,
    keys: u32,
}

thread_local! {
    /// The first slot and the length of each master's ranges.
    static RANGES: RefCell<Vec<(u16, u32)>> = const { RefCell::new(Vec::new()) };
    static MARKS: RefCell<Vec<Mark>> = const { RefCell::new(Vec::new()) };
}

#[unsafe(no_mangle)]
extern "C" fn push_range(first: u16, last: u16) {
    RANGES.with_borrow_mut(|ranges| ranges.push((first, u32::from(last - first) + 1)));
}

/// Lays out the parsed keys on a ring with the ranges from `push_range`, clears those ranges, and returns the number of
/// marks.
#[unsafe(no_mangle)]
extern "C" fn lay_out_keys(radius: f64, band: f64) -> usize {
    let area = KeyArea::new(radius, band);
    MARKS.set(SLOTS.with_borrow(|slots| marks(slots, &RANGES.take(), area)));
    MARKS.with_borrow(Vec::len)
}

/// The number of keys in the slots `first..=last`.
fn count(slots: &[(Slot, u32)], first: u16, last: u16) -> u32 {
    let rest = &slots[slots.partition_point(|it| it.0.number() < first)..];
    rest.iter().take_while(|it| it.0.number() <= last).map(|it| it.1).sum()
}

fn marks(slots: &[(Slot, u32)], ranges: &[(u16, u32)], area: KeyArea) -> Vec<Mark> {
    let all_keys = count(slots, 0, Slot::COUNT - 1);
    let crowded =
        crowded_slots(all_keys, |first, last| count(slots, first.number(), last.number()));
    let others: Vec<_> = slots.iter().copied().filter(|it| !crowded.contains(&it.0)).collect();
    let total = count(&others, 0, Slot::COUNT - 1);
    let column = |edges: &[u16]| {
        let (first, last) = (edges[0], edges[1] - 1);
        Column { first, last, keys: count(&others, first, last) }
    };
    let edges = area.edges(ranges, total <= MAX_DOTS);
    let columns: Vec<_> = edges.windows(2).map(column).filter(|it| 0 < it.keys).collect();
    let max_keys = columns.iter().map(|it| it.keys).max().unwrap_or(1);
    let mark = |first: u16, last: u16, (depth, length, width): (f64, f64, f64)| Mark {
        slot: first.midpoint(last),
        angle: column_angle(first, last),
        distance: area.outer - depth,
        length,
        width,
    };
    let (stacks, bars) = (area.stacks(total, max_keys), area.bars(max_keys));
    let tip = |column: &Column| match stacks {
        Some(stacks) => stacks.pitch * (f64::from(column.keys) - 0.5),
        None => (bars.per_key * f64::from(column.keys)).max(MIN_SEGMENT),
    };
    let mut marks = Vec::new();
    for column @ &Column { first, last, keys } in &columns {
        if let Some(stacks) = stacks {
            let dot = |row: u32| (stacks.pitch * (f64::from(row) + 0.5), 0.0, 2.0 * stacks.radius);
            marks.extend((0..keys).map(|row| mark(first, last, dot(row))));
        } else {
            marks.push(mark(first, last, (0.0, tip(column), bars.width(last - first + 1))));
        }
    }
    for slot in crowded.iter().map(|it| it.number()) {
        let below = columns.iter().find(|it| (it.first..=it.last).contains(&slot));
        marks.push(mark(slot, slot, area.spike(below.map(tip))));
    }
    marks
}

fn mark(index: usize) -> Mark {
    MARKS.with_borrow(|marks| marks[index])
}

#[unsafe(no_mangle)]
extern "C" fn mark_slot(index: usize) -> u16 {
    mark(index).slot
}

#[unsafe(no_mangle)]
extern "C" fn mark_angle(index: usize) -> f64 {
    mark(index).angle
}

#[unsafe(no_mangle)]
extern "C" fn mark_distance(index: usize) -> f64 {
    mark(index).distance
}

#[unsafe(no_mangle)]
extern "C" fn mark_length(index: usize) -> f64 {
    mark(index).length
}

#[unsafe(no_mangle)]
extern "C" fn mark_width(index: usize) -> f64 {
    mark(index).width
}
