//! Draws the hash slots as a square of 128 × 128 cells, or as a bar if the stage is very low.

use super::canvas::{Frame, MARGIN, NodeMark, at, label, pill, rect_path, rounded};
use crate::numbers::with_separators;
use crate::text_width::fit;
use slotlab_common::i18n::{text, word};
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::view::diagram::{Diagram, SLOTS_PER_ROW, Shape, SlotGrid};
use slotlab_ui_protocol::view::width::{Typeface, width};

const ROW: usize = SLOTS_PER_ROW as usize;
/// The classes of the shades for key counts, from few to many.
const SHADES: [&str; 3] = ["few", "some", "many"];
const LEGEND: f64 = 132.0;
/// A smaller map has no room for its owners' names, so the legend gives way.
const MIN_SIDE_BESIDE_LEGEND: f64 = 192.0;

/// Neighbouring slots with one owner.
#[derive(Clone, Debug)]
pub(crate) struct SlotRange {
    pub(crate) first: u16,
    pub(crate) last: u16,
    pub(crate) owner: Option<String>,
    pub(crate) hue: &'static str,
    pub(crate) is_served: bool,
}

impl SlotRange {
    fn slots(&self) -> std::ops::Range<usize> {
        usize::from(self.first)..usize::from(self.last) + 1
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct SlotMap {
    /// The ranges, which cover all slots in order.
    pub(crate) ranges: Vec<SlotRange>,
    /// The number of keys in each slot. Empty if there are no keys.
    pub(crate) counts: Vec<usize>,
    /// The slots that are migrating or importing, each with a description.
    pub(crate) open: Vec<(u16, String)>,
    pub(crate) selected: u16,
    pub(crate) has_no_cursor: bool,
}

impl SlotMap {
    pub(crate) fn draw(&self, frame: Frame) -> Diagram {
        let diagram = if frame.is_text { self.tables(frame) } else { self.picture(frame) };
        Diagram { title: word(frame.lang, "slots-title"), status: self.status(frame), ..diagram }
    }

    fn keys_in(&self, slots: std::ops::Range<usize>) -> usize {
        self.counts.get(slots).map_or(0, |counts| counts.iter().sum())
    }

    fn owner(frame: Frame, range: &SlotRange) -> String {
        match &range.owner {
            Some(name) if range.is_served => name.clone(),
            Some(name) => text(frame.lang, "slots-owner-down", &[("who", name.as_str().into())]),
            None => word(frame.lang, "hash-unassigned"),
        }
    }

    fn status(&self, frame: Frame) -> String {
        let slot = usize::from(self.selected);
        let range = self.ranges.iter().find(|range| range.slots().contains(&slot));
        let args = [
            ("slot", slot.into()),
            ("owner", range.map(|range| SlotMap::owner(frame, range)).unwrap_or_default().into()),
            ("keys", self.keys_in(slot..slot + 1).into()),
        ];
        let open = self.open.iter().find(|(slot, _)| *slot == self.selected);
        format!(
            "{} {}",
            text(frame.lang, "slots-selected", &args),
            open.map_or("", |(_, description)| description)
        )
    }

    pub(crate) fn tables(&self, frame: Frame) -> Diagram {
        let row = |range: &SlotRange| {
            let numbers = [range.slots().len(), self.keys_in(range.slots())].map(with_separators);
            [[format!("{}–{}", range.first, range.last), SlotMap::owner(frame, range)], numbers]
                .concat()
        };
        let columns = ["column-slots", "table-master", "table-slot-count", "table-keys"];
        let mut tables =
            vec![frame.table("table-ranges", &columns, self.ranges.iter().map(row).collect())];
        let open: Vec<_> = self
            .open
            .iter()
            .map(|(slot, description)| vec![slot.to_string(), description.clone()])
            .collect();
        if !open.is_empty() {
            tables.push(frame.table("slots-open", &["column-slots", "table-state"], open));
        }
        Diagram { tables, ..Diagram::default() }
    }

    fn picture(&self, frame: Frame) -> Diagram {
        let room = |legend: f64| (frame.width - legend - 2.0 * MARGIN).min(frame.height - 8.0);
        let has_legend =
            MIN_SIDE_BESIDE_LEGEND <= room(LEGEND) || room(0.0) < MIN_SIDE_BESIDE_LEGEND;
        let legend_width = if has_legend { LEGEND } else { 0.0 };
        let side = room(legend_width).max(128.0);
        // Rounding to half pixels keeps all cells the same size on a high-density screen.
        let cell = (side / ROW as f64 * 2.0).floor() / 2.0;
        let side = cell * ROW as f64;
        let left = ((frame.width - side - legend_width) / 2.0).max(MARGIN).floor();
        let grid = SlotGrid { origin: at(left, 4.0), cell, selected: self.selected };
        let max_count = self.counts.iter().copied().max().unwrap_or(0);
        let mut shapes = Vec::new();
        for range in &self.ranges {
            let area = area(&grid, range.slots());
            shapes.push(Shape::Path(format!("tint {}", range.hue), area.clone()));
            shapes.extend(self.shades(&grid, range, max_count));
            shapes.extend((!range.is_served).then(|| Shape::Path("hatched".into(), area)));
        }
        shapes.extend(self.ranges.iter().flat_map(|range| owner_label(frame, &grid, range)));
        let center = |slot: u16| {
            let (column, row) = (f64::from(slot % SLOTS_PER_ROW), f64::from(slot / SLOTS_PER_ROW));
            at(left + cell * (column + 0.5), grid.origin.y + cell * (row + 0.5))
        };
        let open = self.open.iter().map(|(slot, _)| center(*slot));
        let open: String =
            open.map(|center| rect_path(at(center.x - 4.0, center.y - 4.0), 8.0, 8.0)).collect();
        shapes.push(Shape::Path("open-slot".into(), open));
        if !self.has_no_cursor {
            shapes.push(pill("cursor", center(self.selected), cell + 10.0, cell + 10.0));
        }
        if has_legend {
            shapes.extend(legend(frame, left + side + MARGIN, max_count));
        }
        Diagram {
            size: (left + side + legend_width, side.max(132.0) + 8.0),
            shapes,
            slot_grid: Some(grid),
            ..Diagram::default()
        }
    }

    /// One path for each shade, with neighbouring cells joined.
    fn shades(&self, grid: &SlotGrid, range: &SlotRange, max_count: usize) -> Vec<Shape> {
        let mut paths = SHADES.map(|_| String::new());
        let mut first = range.slots().start;
        let counts = self.counts.get(range.slots()).unwrap_or_default();
        for same_shade in counts.chunk_by(|a, b| shade(*a, max_count) == shade(*b, max_count)) {
            if let Some(shade) = shade(same_shade[0], max_count) {
                paths[shade] += &area(grid, first..first + same_shade.len());
            }
            first += same_shade.len();
        }
        let used = SHADES.into_iter().zip(paths).filter(|(_, path)| !path.is_empty());
        used.map(|(shade, path)| Shape::Path(format!("solid {shade} {}", range.hue), path))
            .collect()
    }
}

/// The index in `SHADES` for a slot with `count` keys, or `None` if it is empty. The fullest slots are darkest.
fn shade(count: usize, max_count: usize) -> Option<usize> {
    (0 < count).then(|| (count * SHADES.len()).div_ceil(max_count) - 1)
}

/// The path that covers a slot range, made of up to three rectangles: the end of a row, whole rows, and the start of a
/// row.
fn area(grid: &SlotGrid, mut slots: std::ops::Range<usize>) -> String {
    let mut path = String::new();
    while !slots.is_empty() {
        let (column, row) = (slots.start % ROW, slots.start / ROW);
        let columns = slots.len().min(ROW - column);
        let rows = if columns == ROW { slots.len() / ROW } else { 1 };
        let [x, y, width, height] =
            [column, row, columns, rows].map(|cells| cells as f64 * grid.cell);
        path += &rect_path(at(grid.origin.x + x, grid.origin.y + y), width, height);
        slots.start += columns * rows;
    }
    path
}

/// Draws the owner's name on a range, if the range is tall enough.
fn owner_label(frame: Frame, grid: &SlotGrid, range: &SlotRange) -> Vec<Shape> {
    let height = range.slots().len() as f64 / ROW as f64 * grid.cell;
    if height < 22.0 {
        return Vec::new();
    }
    let room = grid.cell * ROW as f64 - 20.0;
    let long = format!("{} · {}–{}", SlotMap::owner(frame, range), range.first, range.last);
    let description = if width(&long, Typeface::SmallBold) < room * 0.7 {
        long
    } else {
        SlotMap::owner(frame, range)
    };
    let description = fit(&description, Typeface::SmallBold, room);
    let y = grid.origin.y + f64::from(range.first) / ROW as f64 * grid.cell + height / 2.0;
    let size = (width(&description, Typeface::SmallBold) + 10.0, 18.0);
    let class = if range.is_served { "b" } else { "b bad" };
    vec![
        rounded("card", at(grid.origin.x + 4.0, y - 9.0), size, 9.0),
        label(class, at(grid.origin.x + 10.0, y + 4.0), description),
    ]
}

fn legend(frame: Frame, x: f64, max_count: usize) -> Vec<Shape> {
    let keys = |shade: usize| {
        let (low, high) =
            (max_count * shade / SHADES.len() + 1, max_count * (shade + 1) / SHADES.len());
        let range = if low < high { format!("{low}–{high}") } else { low.to_string() };
        let description =
            text(frame.lang, "slots-keys", &[("range", range.into()), ("count", high.into())]);
        (low <= high).then(|| (format!("solid sh-none {}", SHADES[shade]), description))
    };
    let legend_entry = |class: &str, id: &str| (class.to_owned(), word(frame.lang, id));
    let mut entries = vec![legend_entry("tint sh-none", "slots-no-keys")];
    entries.extend((0..SHADES.len()).filter_map(keys));
    entries.extend([
        legend_entry("hatched", "slots-not-served"),
        legend_entry("open-slot", "slots-open"),
    ]);
    let entry = |(nth, (class, description)): (usize, (String, String))| {
        let y = 6.0 + 22.0 * nth as f64;
        [
            rounded(&class, at(x, y), (14.0, 14.0), 2.0),
            label("sec", at(x + 20.0, y + 11.0), description),
        ]
    };
    entries.into_iter().enumerate().flat_map(entry).collect()
}

/// The slots as one bar, with the nodes in a row below it.
pub(crate) fn bar(frame: Frame, ranges: &[SlotRange], nodes: &[NodeMark]) -> Diagram {
    const DISC: f64 = 36.0;
    let step = nodes.iter().map(|node| node.width(DISC) + 8.0).fold(0.0, f64::max);
    let length = (frame.width - MARGIN).max(step * nodes.len() as f64);
    let mut shapes = Vec::new();
    for range in ranges {
        let [x, width] = [range.slots().start, range.slots().len()]
            .map(|slots| slots as f64 / f64::from(Slot::COUNT) * length);
        let path = rect_path(at(MARGIN + x, 8.0), width, 14.0);
        let fill = if range.is_served { "solid" } else { "tint" };
        shapes.push(Shape::Path(format!("{fill} {}", range.hue), path.clone()));
        shapes.extend((!range.is_served).then(|| Shape::Path("hatched".into(), path)));
    }
    let target = |(nth, node): (usize, &NodeMark)| {
        node.target(at(MARGIN + length * (nth as f64 + 0.5) / nodes.len() as f64, 50.0), DISC)
    };
    Diagram {
        size: (length + MARGIN, 86.0),
        shapes,
        targets: nodes.iter().enumerate().map(target).collect(),
        ..Diagram::default()
    }
}
