//! Text for keys on the ring: the pinned, hot and typed keys, the names of a few keys, spikes and the scale of bars.

use super::columns::Columns;
use super::source::{Source, slot};
use super::wording::text_with_count;
use crate::controls::pins::view::RingLabel;
use crate::numbers::with_separators;
use crate::picture::diagrams::view::canvas::{at, label, line, pill};
use crate::picture::stage::view::label_layout::{LabelLayout, LabelPosition, LabelText, square};
use crate::picture::stage::view::layout::is_narrow;
use crate::picture::stage::view::ring::{outside_slot, radial_line};
use crate::simulation::requests::text::argument;
use crate::text_width::fit;
use slotlab_common::i18n::{text, word};
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::slot::hash_tag;
use slotlab_ui_protocol::view::data::{Column, DataRing, KeyMark, KeyScale, PinButton};
use slotlab_ui_protocol::view::labels::{Anchor, Area, Label, LabelLine};
use slotlab_ui_protocol::view::point::{Point, angle_of};
use slotlab_ui_protocol::view::ring::KeyTick;
use slotlab_ui_protocol::view::width::{Typeface, width};

const BADGE_HEIGHT: f64 = 24.0;
/// The radius of the circle around a selected key.
const SELECTION: f64 = 7.0;
/// The widths at which a key's name is cut off, in pixels: at most, and on a small ring.
const MAX_NAME_WIDTH: f64 = 150.0;
const SHORT_NAME_WIDTH: f64 = 96.0;

/// Writes the number of keys at the end of each spike, or farther along it where two would overlap.
pub(super) fn number_spikes(columns: &Columns, ring: &mut DataRing, layout: &mut LabelLayout) {
    for (bin, spike) in columns.spikes.iter().zip(ring.columns.iter().filter(|it| it.is_spike)) {
        let number = match (spike.keys.total() as usize, bin.count(KeyMark::Preview) as usize) {
            (0, typed) => format!("+{}", with_separators(typed)),
            (keys, _) => with_separators(keys),
        };
        let (width, height) =
            ((width(&number, Typeface::SmallBold) + 8.0).max(BADGE_HEIGHT), BADGE_HEIGHT);
        let areas = [0.0, -28.0, -56.0, 28.0].map(|shift| {
            let center = spike.tip.step_to(ring.center, shift);
            Area { x: center.x - width / 2.0, y: center.y - height / 2.0, width, height }
        });
        let Some(area) = areas.into_iter().find(|area| layout.is_free(area)) else { continue };
        layout.reserve(area);
        let (center, state) = (area.middle(), if spike.keys.served == 0 { "" } else { "served" });
        ring.foreground.extend([
            pill(&format!("spike-badge {state} {}", spike.hue), center, width, height),
            label(&format!("spike-count {state} b mid"), at(center.x, center.y + 4.5), number),
        ]);
    }
}

/// The selected key's exact slot on the band, from where it can be dragged to another master.
pub(super) fn selected_tick(source: &Source<'_>) -> Option<KeyTick> {
    let pinned = source.pins.iter().find(|it| it.is_selected).map(|it| &it.key[..]);
    let key = source.run.find_key(source.selected.or(pinned)?)?.status;
    let (name, slot, ring) =
        (str::from_utf8(&key.name).ok()?, key.slot.number(), source.scene.layout.ring);
    let (angle, half) = (angle_of(slot), ring.band_width / 2.0);
    let args = [("key", argument(&key.name).into()), ("slot", u64::from(slot).into())];
    Some(KeyTick {
        name: name.into(),
        slot,
        path: radial_line(&ring, angle, 2.0 - half, half),
        tooltip: text(source.lang, "key-says", &args),
        tip_at: source.scene.tooltip_at(ring.center.polar(angle, ring.radius), half),
    })
}

/// The spike with the most keys.
pub(super) fn fullest_spike(ring: &DataRing) -> Option<&Column> {
    ring.columns
        .iter()
        .filter(|it| it.is_spike && 1 < it.keys.served)
        .max_by_key(|it| it.keys.served)
}

pub(super) fn draw(
    source: &Source<'_>,
    is_figure: bool,
    ring: &mut DataRing,
    layout: &mut LabelLayout,
) -> Vec<Label> {
    if ring.scale == KeyScale::Named {
        // With this few dots, names may be placed between them.
        let geometry = source.scene.layout.ring;
        layout.avoid_ring(ring.center, ring.radii.1, geometry.radius + geometry.band_width / 2.0);
        ring.dots.iter().for_each(|dot| layout.reserve(square(dot.at, 5.0)));
    }
    let mut callouts = Callouts { source, is_figure, ring, layout, labels: Vec::new() };
    let mut marked = Vec::new();
    for key in source.pins.iter().map(|it| &it.key[..]).chain(source.hot_key).chain(source.selected)
    {
        if !marked.contains(&key) {
            callouts.marked_key(key);
            marked.push(key);
        }
    }
    match callouts.ring.scale {
        KeyScale::Named => {
            for dot in callouts
                .ring
                .dots
                .clone()
                .iter()
                .filter(|it| !marked.contains(&&it.key[..]) && !source.is_named(&it.key))
            {
                callouts.name_dot(&dot.key, dot.at);
            }
        }
        KeyScale::Stacks => {}
        KeyScale::Bars(max_keys) => {
            let scale = LabelLine::new(
                text_with_count(source.lang, "data-scale", max_keys),
                Typeface::Small,
                "sec",
            );
            let DataRing { center, radii: (inner, _), .. } = *callouts.ring;
            let has_room = callouts.layout.is_free(&square(center.polar(180.0, inner - 18.0), 8.0));
            callouts.place(
                center.polar(if has_room { 180.0 } else { 0.0 }, inner),
                0.0,
                vec![scale],
                true,
            );
        }
    }
    callouts.spike();
    callouts.labels
}

struct Callouts<'a> {
    source: &'a Source<'a>,
    is_figure: bool,
    ring: &'a mut DataRing,
    layout: &'a mut LabelLayout,
    labels: Vec<Label>,
}

impl Callouts<'_> {
    fn name(&self, key: &[u8], tone: &'static str) -> LabelLine {
        let max_width = if self.source.is_small() { SHORT_NAME_WIDTH } else { MAX_NAME_WIDTH };
        self.name_within(key, tone, max_width)
    }

    fn name_within(&self, key: &[u8], tone: &'static str, max_width: f64) -> LabelLine {
        let face = if self.source.is_small() { Typeface::MonoSmall } else { Typeface::MonoBold };
        LabelLine::new(fit(&argument(key), face, max_width), face, tone)
    }

    /// Names a key's dot, in full if there is room. No arrow crosses the name: it goes outside the ring instead, or is
    /// left out.
    fn name_dot(&mut self, key: &[u8], dot: Point) {
        let [long, short] = [self.name_within(key, "", MAX_NAME_WIDTH), self.name(key, "")]
            .map(|it| LabelText::new(vec![it]).off_arrows());
        let inside = self.positions_near(dot);
        let has_hops = !self.ring.client.hops.is_empty();
        let outside = if has_hops { self.positions_outside(dot, 0.0) } else { Vec::new() };
        let attempts = [
            (long.clone().without_overlap(), &inside),
            (long.without_overlap(), &outside),
            (short.off_ring(), &inside),
            (short.off_ring(), &outside),
            (short, &inside),
        ];
        if let Some(placed) = attempts.iter().find_map(|(text, at)| self.layout.place(text, at)) {
            self.add(dot, 6.0, placed);
        }
    }

    /// A lost value gets a line of its own. On a narrow stage, so does the node that alone has a pin's value.
    fn value_lines(&self, pin: &RingLabel) -> Vec<String> {
        if let Some(lost) = &pin.lost_value {
            let lost = text(self.source.lang, "pin-lost-value", &[("value", lost.as_str().into())]);
            return pin.value.iter().cloned().chain([lost]).collect();
        }
        let (Some(value), Some(node)) = (&pin.value, &pin.only_on) else {
            return Vec::from_iter(pin.value.clone());
        };
        let args = [("value", value.as_str().into()), ("who", node.as_str().into())];
        if is_narrow(self.source.scene.size) {
            vec![value.clone(), text(self.source.lang, "pin-only-on.place", &args)]
        } else {
            vec![text(self.source.lang, "pin-only-on", &args)]
        }
    }

    fn marked_key(&mut self, key: &[u8]) {
        let pin = self.source.pins.iter().find(|it| it.key == key);
        let exists = self.source.run.find_key(key).is_some();
        if !exists && pin.is_none() {
            return;
        }
        let (slot_number, tone) = (Slot::of(key).number(), pin.map_or("", |it| it.tone.class()));
        let dot = self.ring.dots.iter().find(|dot| dot.key == key).map(|dot| dot.at);
        let column = self
            .ring
            .columns
            .iter()
            .rfind(|it| exists && (it.first..=it.last).contains(&slot_number));
        let at_slot = self.ring.center.polar(angle_of(slot_number), self.ring.radii.1);
        let target = dot.or(column.map(|it| it.tip)).unwrap_or(at_slot);
        let is_spike = column.is_some_and(|it| it.is_spike);
        if !is_spike {
            self.layout.reserve(square(target, SELECTION));
            let size = 2.0 * SELECTION;
            self.ring.foreground.push(pill(&format!("key-selection {tone}"), target, size, size));
        }
        // If there is only one key, it gets all requests and is not labelled as hot.
        let is_hot = self.source.hot_key == Some(key) && 1 < self.source.census.total().existing();
        let id = if is_hot { "data-hot-key" } else { "hash-slot-number" };
        // A small ring has little room for three values, but a figure has no other place for them.
        let is_only_place = pin.is_some() && self.is_figure;
        let has_only_name = self.source.is_small() && 1 < self.source.pins.len() && !is_only_place;
        let (details, detail_tone) = match pin {
            Some(_) if has_only_name => (Vec::new(), tone),
            Some(pin) if !is_hot => (self.value_lines(pin), tone),
            _ => (
                vec![text(self.source.lang, id, &[("slot", u64::from(slot_number).into())])],
                "sec",
            ),
        };
        let mut lines = vec![self.name(key, tone)];
        lines
            .extend(details.into_iter().map(|it| LabelLine::new(it, Typeface::Small, detail_tone)));
        let label_index = self.labels.len();
        let gap = if is_spike { BADGE_HEIGHT / 2.0 } else { SELECTION };
        let is_button = pin.is_some_and(|it| it.opens_row.is_some());
        // Hops may fill the inside, and a pin's value matters more than a short line to it.
        let is_crowded = pin.is_some() && 1 < lines.len() && !self.ring.client.hops.is_empty();
        let turns: &[f64] = if is_crowded { &[0.0, 36.0, -36.0] } else { &[0.0] };
        let is_placed =
            turns.iter().any(|it| self.place_outside((target, *it), gap, &lines, is_button))
                || is_only_place && self.place_whole(target, gap, &lines);
        if !is_placed {
            self.place(target, gap, lines, true);
        }
        if let Some(is_open) = pin.and_then(|it| it.opens_row) {
            let area = self.labels.get(label_index).map_or(square(target, SELECTION), |it| it.area);
            let label = text(self.source.lang, "pin-open-row", &[("key", argument(key).into())]);
            self.ring.pin_button = Some(PinButton { label, area, is_open });
        }
    }

    fn spike(&mut self) {
        let Some(Column { first, tip, .. }) = fullest_spike(self.ring).cloned() else { return };
        let (lang, sample) =
            (self.source.lang, self.source.run.list_keys(slot(first), slot(first), 20));
        let tagged = sample.iter().rfind(|key| hash_tag(&key.name).len() < key.name.len());
        let tag = tagged.map(|key| self.name(&[b"{", hash_tag(&key.name), b"}"].concat(), ""));
        let lines = tag.into_iter().chain([
            LabelLine::new(
                text(lang, "data-spike", &[("slot", u64::from(first).into())]),
                Typeface::Small,
                "",
            ),
            LabelLine::new(word(lang, "data-spike.note"), Typeface::Small, "sec"),
        ]);
        self.place(tip, BADGE_HEIGHT / 2.0 + 1.0, lines.collect(), false);
    }

    /// A grid around the free point that is nearest to `target`, sorted by distance.
    fn positions_near(&self, target: Point) -> Vec<LabelPosition> {
        let center = self.ring.center;
        let edge = center.step_to(target, (self.ring.radii.0 - 8.0).min(center.distance(target)));
        let mut steps: Vec<(i32, i32)> =
            (-9..=9).flat_map(|x| (-9..=9).map(move |y| (x, y))).collect();
        steps.arrange_by(|(x, y)| x * x + y * y);
        let points = steps
            .into_iter()
            .map(|(x, y)| at(edge.x + 12.0 * f64::from(x), edge.y + 7.0 * f64::from(y)));
        let inside = points.filter(|it| it.distance(center) < self.ring.radii.1);
        inside.map(|at| LabelPosition { at, anchor: Anchor::Middle, anchor_y: 0.5 }).collect()
    }

    /// Positions outside the ring, about `turn` degrees from `target`.
    fn positions_outside(&self, target: Point, turn: f64) -> Vec<LabelPosition> {
        let ring = self.source.scene.layout.ring;
        let angle = (target.x - ring.center.x).atan2(ring.center.y - target.y).to_degrees();
        outside_slot(&ring, angle + turn)
    }

    /// Places text outside the ring, about `turn` degrees from `target`. A button needs room for its arrow.
    fn place_outside(
        &mut self,
        (target, turn): (Point, f64),
        gap: f64,
        lines: &[LabelLine],
        is_button: bool,
    ) -> bool {
        let candidates = self.positions_outside(target, turn);
        let with_arrow =
            |area: &Area| Area { width: area.width + if is_button { 16.0 } else { 0.0 }, ..*area };
        let layout_before = self.layout.clone();
        let fits = |area: &Area| layout_before.is_free(&with_arrow(area));
        let label_text = LabelText::new(lines.to_vec()).off_ring();
        let Some(placed) = self.layout.place_where(&label_text, &candidates, &fits) else {
            return false;
        };
        self.layout.reserve(with_arrow(&placed.area));
        self.add(target, gap, placed);
        true
    }

    /// Places all lines anywhere inside the ring, as near to `target` as possible. They may cover keys.
    fn place_whole(&mut self, target: Point, gap: f64, lines: &[LabelLine]) -> bool {
        let (center, radius) = (self.ring.center, self.ring.radii.1);
        let sides = [0.0, 90.0, 180.0, 270.0].map(|it| center.polar(it, radius / 2.0));
        let mut candidates: Vec<_> =
            sides.into_iter().flat_map(|it| self.positions_near(it)).collect();
        candidates.arrange_by(|it| it.at.distance(target) as u32);
        let label_text = LabelText::new(lines.to_vec());
        let Some(placed) = self
            .layout
            .place(&label_text.off_ring(), &candidates)
            .or_else(|| self.layout.place(&label_text, &candidates))
        else {
            return false;
        };
        self.add(target, gap, placed);
        true
    }

    /// Adds a label with a line that ends `gap` before `target`.
    fn add(&mut self, target: Point, gap: f64, label: Label) {
        let end = label.area.expanded(1.0).nearest(target);
        if gap + 3.0 < end.distance(target) {
            let class = format!("key-callout {}", label.lines[0].tone);
            self.ring.foreground.push(line(&class, target.step_to(end, gap), end));
            self.layout.avoid(target, end);
        }
        self.labels.push(label);
    }

    /// Places text near `target`, with a line that ends `gap` before it. Required text may cover keys.
    /// Other text keeps two lines, because a tag alone would read as the name of a key.
    fn place(&mut self, target: Point, gap: f64, lines: Vec<LabelLine>, is_required: bool) {
        let candidates = self.positions_near(target);
        let variants = std::iter::successors(Some(LabelText::new(lines)), LabelText::shorter);
        let variants: Vec<_> = variants.filter(|it| is_required || 1 < it.lines().len()).collect();
        let covering = variants.last().filter(|_| is_required).cloned();
        let mut attempts = variants.iter().map(LabelText::off_ring).chain(covering);
        if let Some(placed) =
            attempts.find_map(|label_text| self.layout.place(&label_text, &candidates))
        {
            self.add(target, gap, placed);
        }
    }
}
