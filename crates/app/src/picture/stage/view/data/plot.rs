//! Draws the columns inside the ring: stacks of dots, bars with a scale, and spikes. Lengths are in pixels.

use super::columns::{Bin, Columns};
use super::marks;
use super::source::{Source, slot};
use crate::picture::stage::view::geometry::{self};
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Arrange;
use slotlab_engine::sim::key_census::status::{KeyState, KeyStatus};
use slotlab_ui_protocol::view::data::{
    Column, DataRing, Dot, KeyMark, KeyPath, KeyScale, KeyTotals,
};
use slotlab_ui_protocol::view::diagram::Shape;
use slotlab_ui_protocol::view::key_layout::{Bars, MIN_SEGMENT, Stacks};
use slotlab_ui_protocol::view::point::Point;

struct Plot<'a> {
    source: &'a Source<'a>,
    ring: DataRing,
}

pub(super) fn draw(source: &Source<'_>, columns: &Columns) -> DataRing {
    let (center, area) = (source.scene.layout.ring.center, source.area());
    let ring = DataRing { center, radii: (area.outer, area.outer), ..DataRing::default() };
    let mut plot = Plot { source, ring };
    let max_count = columns.bins.iter().map(Bin::total).max().unwrap_or(1);
    let total = columns.bins.iter().map(Bin::total).sum();
    match area.stacks(total, max_count) {
        Some(stacks) => plot.stacks(columns, total, stacks),
        None => plot.bars(columns, area.bars(max_count)),
    }
    columns.spikes.iter().for_each(|spike| plot.spike(spike));
    // An element that changes its place in the document would fade in again.
    plot.ring.paths.arrange_by(|it| (it.hue, it.mark as u8));
    plot.ring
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
            Some(existing) => {
                existing.count += u64::from(count);
                existing.path += &path;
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

    fn stacks(&mut self, columns: &Columns, total: u32, Stacks { scale, radius, pitch }: Stacks) {
        self.ring.scale = scale;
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
            self.source.census.list(
                self.source.run.world(),
                slot(start),
                slot(end - 1),
                limit as usize,
            )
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

    fn bars(&mut self, columns: &Columns, bars: Bars) {
        let Bars { max_keys, inner, per_key } = bars;
        (self.ring.scale, self.ring.radii.0) = (KeyScale::Bars(max_keys), inner);
        let circle = geometry::arc(self.ring.center, inner, 0.0, 360.0);
        self.ring.background.push(Shape::Path("key-scale".into(), circle));
        for bin in &columns.bins {
            let end = self.segments(bin, 0.0, per_key, bars.width(bin.last - bin.first + 1));
            self.add_column(bin, end, false);
        }
    }

    fn spike(&mut self, bin: &Bin) {
        let DataRing { columns, center, radii, .. } = &self.ring;
        let below = columns.iter().find(|it| (it.first..=it.last).contains(&bin.first));
        let (start, length, width) =
            self.source.area().spike(below.map(|it| radii.1 - it.tip.distance(*center)));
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
