//! The keys and slots that a lesson or "Hash a key" names on a ring. Keys that share a slot share a label.

use super::label_layout::{LabelLayout, LabelPosition, LabelText, around, square};
use super::ring::{outside_slot, radial_line};
use super::scene::Scene;
use crate::Session;
use crate::formats::part_view::{Detail, PartView};
use crate::picture::diagrams::part_picture::typed_keys;
use crate::picture::diagrams::view::canvas::Frame;
use crate::simulation::requests::text::argument;
use crate::simulation::run::Run;
use crate::text_width::fit;
use slotlab_common::i18n::{Lang, text};
use slotlab_common::primitives::Slot;
use slotlab_common::primitives::order::Arrange;
use slotlab_ui_protocol::view::diagram::Table;
use slotlab_ui_protocol::view::labels::{Anchor, Area, Label, LabelLine};
use slotlab_ui_protocol::view::point::{Point, angle_of};
use slotlab_ui_protocol::view::ring::KeyTick;
use slotlab_ui_protocol::view::stage::{Ring, Stage};
use slotlab_ui_protocol::view::width::Typeface;

const MAX_SLOTS: usize = 8;
/// The maximum number of keys named in one slot's label. The rest are only counted.
const MAX_KEYS: usize = 3;
const MAX_KEY_WIDTH: f64 = 124.0;

#[derive(Debug)]
pub(crate) struct NamedSlot {
    pub(crate) slot: Slot,
    keys: Vec<String>,
}

/// The highlighted slots, and those of the part's keys and of the keys that were typed in it.
pub(crate) fn of_part(session: &Session, run: &Run, part: &PartView) -> Vec<NamedSlot> {
    if part.hides(Detail::Slots) {
        return Vec::new();
    }
    let typed = typed_keys(run, &session.lessons);
    let typed = session.learning.input.key().into_iter().chain(typed.iter().map(|key| &key[..]));
    let declared = part.followed_key.iter().chain(&part.keys).map(String::as_bytes);
    let hidden_key =
        part.followed_key.as_deref().filter(|_| part.hides(Detail::Result)).map(str::as_bytes);
    let without_keys = |slot: &Slot| NamedSlot { slot: *slot, keys: Vec::new() };
    let keys = declared.chain(typed).filter(|key| Some(*key) != hidden_key);
    add(
        part.highlighted_slots.iter().map(without_keys).collect(),
        &mut keys.map(|key| (key, Slot::of(key))),
    )
}

pub(crate) fn of_keys(keys: &[(String, u16)]) -> Vec<NamedSlot> {
    add(
        Vec::new(),
        &mut keys.iter().filter_map(|(key, slot)| Some((key.as_bytes(), Slot::new(*slot)?))),
    )
}

/// The path of a mark across the band. Where a node stands on the slot, it points at that from inside.
pub(crate) fn tick(stage: &Stage, slot: Slot) -> String {
    let (ring, angle) = (&stage.ring, angle_of(slot.number()));
    let (half, at) =
        (ring.band_width / 2.0, ring.center.polar(angle, ring.radius + ring.band_width / 2.0));
    let is_covered = stage.discs.iter().any(|disc| disc.at.distance(at) < disc.radius + 2.0);
    radial_line(ring, angle, -half - 5.0, if is_covered { -half - 2.0 } else { half })
}

/// Adds each key to the entry of its slot. A new slot gets an entry only up to `MAX_SLOTS`.
fn add(mut slots: Vec<NamedSlot>, keys: &mut dyn Iterator<Item = (&[u8], Slot)>) -> Vec<NamedSlot> {
    for (key, slot) in keys {
        let key = argument(key);
        match slots.iter().position(|it| it.slot == slot) {
            Some(index) if !slots[index].keys.contains(&key) => slots[index].keys.push(key),
            None if slots.len() < MAX_SLOTS => slots.push(NamedSlot { slot, keys: vec![key] }),
            _ => {}
        }
    }
    slots
}

pub(crate) fn table(frame: Frame, slots: &[NamedSlot]) -> Option<Table> {
    let rows = slots.iter().map(|it| vec![it.slot.to_string(), it.keys.join(", ")]).collect();
    (!slots.is_empty()).then(|| frame.table("table-keys", &["hash-step-slot", "table-keys"], rows))
}

impl NamedSlot {
    fn number(&self, lang: Lang) -> String {
        text(lang, "hash-slot-number", &[("slot", self.slot.index().into())])
    }

    pub(super) fn has_key(&self, key: &[u8]) -> bool {
        self.keys.contains(&argument(key))
    }

    pub(super) fn has_only(&self, key: &[u8]) -> bool {
        self.keys.len() == 1 && self.has_key(key)
    }

    /// Adds its tick to the stage's ring, and its label at the nearest free place: outside if the inside is the
    /// client's, or else inside.
    #[inline(never)]
    pub(crate) fn draw(&self, scene: &Scene<'_>, stage: &mut Stage, layout: &mut LabelLayout) {
        let (ring, slot) = (stage.ring, self.slot.number());
        let inner_radius = ring.radius - ring.band_width / 2.0;
        let target = ring.center.polar(angle_of(slot), inner_radius - 5.0);
        let point = |step: i32| {
            let [x, y] = [step % 17, step / 17].map(|it| f64::from(it - 8) * inner_radius / 10.0);
            let at = Point { x: ring.center.x + x, y: ring.center.y + y };
            (x.hypot(y) < inner_radius - 20.0).then(|| (at.distance(target) as u32, at))
        };
        let mut grid: Vec<_> = (0..17 * 17).filter_map(point).collect();
        grid.arrange_by(|it| it.0);
        let positions: Vec<_> = grid
            .iter()
            .map(|&(_, at)| LabelPosition { at, anchor: Anchor::Middle, anchor_y: 0.5 })
            .collect();
        let [long, short] = [true, false].map(|is_long| self.label_text(scene.lang, is_long));
        let shortest = short.shorter().unwrap_or(short.clone());
        let fits = |area: &Area| area.max_distance(ring.center) < inner_radius - 8.0;
        let variants = [long.off_ring(), short.off_ring(), shortest];
        let edge = ring.center.polar(angle_of(slot), ring.radius + ring.band_width / 2.0);
        let outside_label = (!scene.client.name.is_empty()).then(|| {
            let is_clear = |area: &Area| {
                let line = (edge, area.nearest(edge));
                stage.discs.iter().all(|it| !square(it.at, it.radius).is_crossed(line))
            };
            let positions = outside_slot(&ring, angle_of(slot));
            variants.iter().find_map(|it| layout.place_where(&it.off_ring(), &positions, &is_clear))
        });
        let place_inside = |layout: &mut LabelLayout| {
            variants.iter().find_map(|it| layout.place_where(it, &positions, &fits))
        };
        let placed = outside_label
            .flatten()
            .map(|it| (it, edge))
            .or_else(|| Some((place_inside(layout)?, target)));
        if let Some((label, target)) = placed {
            let end = label.area.nearest(target);
            layout.avoid(target, end);
            stage.labels.push(Label { leader_line: Some((end, target)), ..label });
        }
        let (name, tooltip) =
            (self.keys.first().cloned().unwrap_or_default(), self.aria_label(scene.lang));
        let (path, tip_at) = (tick(stage, self.slot), scene.tooltip_at(target, 16.0));
        stage.keys.push(KeyTick { name, slot, path, tooltip, tip_at });
    }

    pub(crate) fn aria_label(&self, lang: Lang) -> String {
        [&self.keys[..], &[self.number(lang)]].concat().join(", ")
    }

    /// Its keys above its number. A short label has one key.
    pub(crate) fn label_text(&self, lang: Lang, is_long: bool) -> LabelText {
        let face = Typeface::MonoSmall;
        let shown = self.keys.iter().take(if is_long { MAX_KEYS } else { 1 });
        let mut lines: Vec<_> =
            shown.map(|key| LabelLine::new(fit(key, face, MAX_KEY_WIDTH), face, "")).collect();
        lines.push(match self.keys.len() - lines.len() {
            _ if lines.is_empty() => LabelLine::new(self.number(lang), Typeface::Bold, ""),
            0 => LabelLine::new(self.number(lang), Typeface::Small, "sec"),
            more => {
                LabelLine::new(format!("+{more}, {}", self.number(lang)), Typeface::Small, "sec")
            }
        });
        LabelText::new(lines)
    }

    /// Its label at the nearest free place, and the path of a line from there across the band.
    pub(crate) fn place(
        &self,
        lang: Lang,
        ring: &Ring,
        layout: &mut LabelLayout,
    ) -> (String, Option<Label>) {
        let half = ring.band_width / 2.0 + 3.0;
        let point =
            |offset: f64| ring.center.polar(angle_of(self.slot.number()), ring.radius + offset);
        let offsets = [12.0, 28.0, -12.0, -28.0, 52.0, -52.0];
        let positions =
            offsets.map(|it: f64| around(point(it + half.copysign(it)), 0.0, point(0.0))).concat();
        let label = [true, false]
            .into_iter()
            .find_map(|is_long| layout.place(&self.label_text(lang, is_long), &positions));
        let is_inside =
            label.as_ref().is_some_and(|it| it.area.middle().distance(ring.center) < ring.radius);
        let band_edge = if is_inside { -half } else { half };
        let end: Point = label
            .as_ref()
            .map_or(point(band_edge), |it| it.area.expanded(2.0).nearest(point(band_edge)));
        layout.avoid(point(band_edge), end);
        (format!("M{}L{}L{}", point(-band_edge).svg(), point(band_edge).svg(), end.svg()), label)
    }
}
