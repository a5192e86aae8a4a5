//! Draws the columns inside the ring: stacks of dots, bars with a scale, and spikes. Lengths are in pixels.

use super::columns::{Bin, Columns};
use super::marks;
use super::source::{Source, slot};
use crate::app::stage::view::geometry::{self, Point};
use crate::app::stage::view::node_angles::angle_of;
use crate::internal::key_census::{KeyState, KeyStatus};
use crate::protocol::internal::data::{
    Column, DataRing, Dot, KeyMark, KeyPath, KeyScale, KeyTotals,
};
use crate::protocol::view::diagram::Shape;
use crate::words::Slot;
use crate::words::order::Arrange;

const MAX_NAMED: u32 = 10;
/// The share of the radius that the longest column may take.
const DEPTH: f64 = 0.4;
/// Dots that would be closer become bars.
const MIN_PITCH: f64 = 2.0;
/// One lost key among thousands must still be seen.
const MIN_SEGMENT: f64 = 2.0;

struct Plot<'a> {
    source: &'a Source<'a>,
    ring: DataRing,
    /// The length of the longest possible column.
    depth: f64,
}

pub(super) fn draw(source: &Source<'_>, columns: &Columns) -> DataRing {
    let geometry = source.scene.layout.ring;
    let outer = geometry.radius - geometry.band / 2.0 - 4.0;
    let ring = DataRing { center: geometry.center, radii: (outer, outer), ..DataRing::default() };
    let mut plot = Plot { source, ring, depth: outer * DEPTH };
    let most = columns.bins.iter().map(Bin::total).max().unwrap_or(1);
    let room = plot.depth / f64::from(most);
    if columns.has_few_keys && MIN_PITCH <= room {
        plot.stacks(columns, room);
    } else {
        plot.bars(columns, round_up(most));
    }
    columns.spikes.iter().for_each(|spike| plot.spike(spike));
    // An element that changes its place in the document would fade in again.
    plot.ring.paths.arrange_by(|it| (it.hue, it.mark as u8));
    plot.ring
}

/// The next round number, for a scale.
fn round_up(count: u32) -> u32 {
    let unit = 10_u32.pow(count.ilog10());
    count.next_multiple_of(if count < 3 * unit { unit.div_ceil(2) } else { unit })
}

impl Plot<'_> {
    fn point(&self, bin: &Bin, depth: f64) -> Point {
        self.ring.center.polar(bin.angle(), self.ring.radii.1 - depth)
    }

    fn hue(&self, bin: &Bin) -> &'static str {
        self.source.hue(self.source.owner(bin.first.midpoint(bin.last)))
    }

    fn add_path(&mut self, hue: &'static str, mark: KeyMark, count: u32, path: String) {
        match self.ring.paths.iter_mut().find(|it| (it.mark, it.hue) == (mark, hue)) {
            Some(known) => {
                known.count += u64::from(count);
                known.path += &path;
            }
            None => self.ring.paths.push(KeyPath { hue, mark, count: count.into(), path }),
        }
    }

    fn add_column(&mut self, bin: &Bin, depth: f64, is_spike: bool) {
        let [stayed, moved, unavailable, lost, _] = KeyMark::ALL.map(|it| u64::from(bin.count(it)));
        self.ring.columns.push(Column {
            first: bin.first,
            last: bin.last,
            keys: KeyTotals { served: stayed + moved, unavailable, lost },
            moved,
            is_spike,
            hue: self.hue(bin),
            tip: self.point(bin, depth),
        });
    }

    fn stacks(&mut self, columns: &Columns, room: f64) {
        let total: u32 = columns.bins.iter().map(Bin::total).sum();
        let (scale, pitch) = match total {
            0..=MAX_NAMED => (KeyScale::Named, 12.0),
            _ => (KeyScale::Stacks, (self.ring.radii.1 * 0.047).clamp(6.0, 12.0)),
        };
        self.ring.scale = scale;
        let (radius, pitch) = ((pitch * 0.36).min(room * 0.43), pitch.min(room));
        let outlines = KeyMark::ALL.map(|mark| marks::outline(mark, radius));
        let mut keys = self.keys_between(&columns.spikes, total).into_iter().peekable();
        for bin in &columns.bins {
            let mut stack: Vec<_> =
                std::iter::from_fn(|| keys.next_if(|key| bin.contains(key.slot.number())))
                    .collect();
            // The hot key is the innermost, so that its callout crosses no other.
            stack.arrange_by(|key| self.source.hot_key == Some(&key.name[..]));
            let mut stack = stack.into_iter();
            for row in 0..bin.total() {
                let at = self.point(bin, pitch * (f64::from(row) + 0.5));
                let key = stack.next();
                let (mark, hue) =
                    key.as_ref().map_or((KeyMark::Preview, self.hue(bin)), |key| self.style(key));
                self.add_path(hue, mark, 1, format!("M{}{}", at.svg(), outlines[mark as usize]));
                self.ring.dots.extend(key.map(|key| Dot {
                    key: key.name.to_vec(),
                    state: mark,
                    at,
                }));
            }
            let depth = pitch * f64::from(bin.total());
            self.ring.radii.0 = self.ring.radii.0.min(self.ring.radii.1 - depth);
            self.add_column(bin, depth - pitch / 2.0, false);
        }
    }

    fn keys_between(&self, spikes: &[Bin], limit: u32) -> Vec<KeyStatus> {
        let starts = [0].into_iter().chain(spikes.iter().map(|it| it.first + 1));
        let ends = spikes.iter().map(|it| it.first).chain([Slot::COUNT]);
        let list = |(start, end): (u16, u16)| {
            self.source.run.list_keys(slot(start), slot(end - 1), limit as usize)
        };
        starts.zip(ends).filter(|(start, end)| start < end && 0 < limit).flat_map(list).collect()
    }

    /// During a migration, a served key has the colour of the node that holds it.
    fn style(&self, key: &KeyStatus) -> (KeyMark, &'static str) {
        let source = self.source;
        let (mark, holder) = match key.state {
            KeyState::Served if source.moved.contains(key) => (KeyMark::Moved, key.holder),
            KeyState::Served => (KeyMark::Served, key.holder),
            KeyState::Unavailable => (KeyMark::Unavailable, None),
            KeyState::Lost => (KeyMark::Lost, None),
        };
        let node = holder.and_then(|ix| source.index(ix)).or(source.owner(key.slot.number()));
        (mark, source.hue(node))
    }

    fn bars(&mut self, columns: &Columns, full: u32) {
        let depth = self.depth * 0.85;
        let inner = self.ring.radii.1 - depth;
        (self.ring.scale, self.ring.radii.0) = (KeyScale::Bars(full), inner);
        let circle = geometry::arc(self.ring.center, inner, 0.0, 360.0);
        self.ring.background.push(Shape::Path("key-scale".into(), circle));
        for bin in &columns.bins {
            let width = (angle_of(bin.last - bin.first + 1).to_radians() * inner * 0.75).max(1.0);
            let end = self.segments(bin, 0.0, depth / f64::from(full), width);
            self.add_column(bin, end, false);
        }
    }

    /// It continues the column of its slot, and has the same length for any number of keys.
    fn spike(&mut self, bin: &Bin) {
        let DataRing { columns, center, radii, .. } = &self.ring;
        let below = columns.iter().find(|it| (it.first..=it.last).contains(&bin.first));
        let start = below.map_or(0.0, |it| radii.1 - it.tip.distance(*center) + 6.0);
        let length = (self.depth * 1.25 - start).max(8.0);
        let width = if self.source.is_small() { 5.0 } else { 8.0 };
        let end = self.segments(bin, start, length / f64::from(bin.total()), width);
        self.add_column(bin, end, true);
    }

    /// Draws a bar with a segment for each state, and returns the depth at which it ends.
    fn segments(&mut self, bin: &Bin, mut depth: f64, per_key: f64, width: f64) -> f64 {
        for mark in KeyMark::ALL.into_iter().filter(|mark| 0 < bin.count(*mark)) {
            let from = self.point(bin, depth);
            depth += (per_key * f64::from(bin.count(mark))).max(MIN_SEGMENT);
            let path = marks::bar(mark, from, self.point(bin, depth), width);
            let hue = self.migration_hue(bin).filter(|_| mark == KeyMark::Moved);
            self.add_path(hue.unwrap_or(self.hue(bin)), mark, bin.count(mark), path);
        }
        depth
    }

    /// The colour of the node to which the bin's keys have moved. It may not own their slot yet.
    fn migration_hue(&self, bin: &Bin) -> Option<&'static str> {
        let slots = self.source.moved.slots();
        let moved = slots.get(slots.partition_point(|it| it.slot.number() < bin.first))?;
        moved.is_open.then(|| self.source.hue(self.source.index(moved.to)))
    }
}
