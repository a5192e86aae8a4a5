//! Where keys are drawn inside the ring. Lengths are in pixels.
//!
//! The engine and the hashing program of the first screen both use it, so that no key moves when the engine takes over.

use super::data::KeyScale;
use crate::view::point::angle_of;
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Arrange;

/// With more keys than this, not counting those of crowded slots, the keys are drawn as bars.
pub const MAX_DOTS: u32 = 600;
/// Up to this many keys are drawn with their names.
const MAX_NAMED: u32 = 10;
/// With more ranges, columns are not split at their boundaries: they would be thinner than a line.
const MAX_RANGES: usize = 256;
/// The share of the radius that the longest column may take.
const DEPTH: f64 = 0.4;
/// The minimum distance between stacked dots. Below it, the keys are drawn as bars.
const MIN_PITCH: f64 = 2.0;
/// The minimum length of a bar's segment, so that one lost key among thousands is still visible.
pub const MIN_SEGMENT: f64 = 2.0;
const MIN_LARGE_RADIUS: f64 = 150.0;

/// The slots that hold so many of all `total` keys that they are drawn apart, in ascending order.
/// `count` gives the number of keys in an inclusive range of slots.
pub fn crowded_slots(total: u32, count: impl Fn(Slot, Slot) -> u32) -> Vec<Slot> {
    const MIN_KEYS: u32 = 20;
    const MIN_PERCENT: u32 = 5;
    // The engine's key census sums blocks of this many slots.
    const BLOCK: u16 = 64;
    let min_keys = MIN_KEYS.max((total * MIN_PERCENT).div_ceil(100));
    let blocks = (0..Slot::COUNT)
        .step_by(BLOCK.into())
        .filter_map(|it| Slot::new(it).zip(Slot::new(it + BLOCK - 1)));
    let crowded_blocks = blocks.filter(|(first, last)| min_keys <= count(*first, *last));
    let slots = crowded_blocks
        .flat_map(|(first, last)| first.number()..=last.number())
        .filter_map(Slot::new);
    slots.filter(|slot| min_keys <= count(*slot, *slot)).collect()
}

/// The angle of the column for an inclusive range of slots, in degrees.
pub fn column_angle(first: u16, last: u16) -> f64 {
    (angle_of(first) + angle_of(last + 1)) / 2.0
}

/// The size of the stacked dots.
#[derive(Clone, Copy, Debug)]
pub struct Stacks {
    /// How much detail is drawn at this size.
    pub scale: KeyScale,
    /// The radius of one dot, in pixels.
    pub radius: f64,
    /// The distance between two dots of a stack.
    pub pitch: f64,
}

/// The size of the bars.
#[derive(Clone, Copy, Debug)]
pub struct Bars {
    /// The number of keys in a bar that reaches `inner`.
    pub max_keys: u32,
    /// The radius of the scale's circle.
    pub inner: f64,
    /// The length that one key adds.
    pub per_key: f64,
}

impl Bars {
    /// The width of a bar that covers `slots` slots.
    pub fn width(&self, slots: u16) -> f64 {
        (angle_of(slots).to_radians() * self.inner * 0.75).max(1.0)
    }
}

/// The room for keys inside a ring.
#[derive(Clone, Copy, Debug)]
pub struct KeyArea {
    /// The radius at which every column begins.
    pub outer: f64,
    /// Whether the ring is small, so that its labels are shorter and use a smaller font.
    pub is_small: bool,
}

impl KeyArea {
    /// The key area inside a ring with this radius and band width.
    pub fn new(radius: f64, band: f64) -> KeyArea {
        KeyArea { outer: radius - band / 2.0 - 4.0, is_small: radius < MIN_LARGE_RADIUS }
    }

    /// The first slot of each column, and then the number of slots. `ranges` has the first slot and the length of each
    /// master's ranges. Stacks keep their angle when slots change owner. Bars divide each range evenly, because a narrow
    /// last column would look like a lack of keys.
    pub fn edges(&self, ranges: &[(u16, u32)], are_stacks: bool) -> Vec<u16> {
        let (columns, slot_count) = (if self.is_small { 60 } else { 96 }, u32::from(Slot::COUNT));
        let divide = |first: u16, len: u32| {
            let parts = ((len * columns + slot_count / 2) / slot_count).max(1);
            (0..parts).map(move |part| first + (part * len / parts) as u16)
        };
        let mut edges: Vec<u16> = if !(1..=MAX_RANGES).contains(&ranges.len()) {
            divide(0, slot_count).collect()
        } else if are_stacks {
            divide(0, slot_count).chain(ranges.iter().map(|range| range.0)).collect()
        } else {
            ranges.iter().flat_map(|&(first, len)| divide(first, len)).collect()
        };
        edges.push(Slot::COUNT);
        edges.arrange(Ord::cmp);
        edges.dedup();
        edges
    }

    /// The dot size for `total` keys, of which the fullest column has `fullest`. `None` if they need bars.
    pub fn stacks(&self, total: u32, fullest: u32) -> Option<Stacks> {
        let room = self.outer * DEPTH / f64::from(fullest);
        let (scale, pitch) = match total {
            0..=MAX_NAMED => (KeyScale::Named, 12.0),
            _ => (KeyScale::Stacks, (self.outer * 0.047).clamp(6.0, 12.0)),
        };
        let radius = (pitch * 0.36).min(room * 0.43);
        (total <= MAX_DOTS && MIN_PITCH <= room).then_some(Stacks {
            scale,
            radius,
            pitch: pitch.min(room),
        })
    }

    /// The bar scale when the fullest column has `fullest` keys. The scale ends at the next round number.
    pub fn bars(&self, fullest: u32) -> Bars {
        let unit = 10_u32.pow(fullest.ilog10());
        let max_keys =
            fullest.next_multiple_of(if fullest < 3 * unit { unit.div_ceil(2) } else { unit });
        let depth = self.outer * DEPTH * 0.85;
        Bars { max_keys, inner: self.outer - depth, per_key: depth / f64::from(max_keys) }
    }

    /// The starting depth, length and width of a crowded slot's bar, whatever its number of keys.
    /// It continues the column of its slot, whose tip is at the depth `below`.
    pub fn spike(&self, below: Option<f64>) -> (f64, f64, f64) {
        let start = below.map_or(0.0, |depth| depth + 6.0);
        let length = (self.outer * DEPTH * 1.25 - start).max(8.0);
        (start, length, if self.is_small { 5.0 } else { 8.0 })
    }
}
