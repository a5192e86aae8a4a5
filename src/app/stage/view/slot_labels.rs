//! The keys and slots that a lesson names on a ring. Keys that share a slot share a label.

use super::geometry::Point;
use super::label_layout::{Label, LabelLayout, LabelLine, LabelWords, around};
use super::layout::Ring;
use super::node_angles::angle_of;
use crate::app::Session;
use crate::app::diagrams::part_picture::typed_keys;
use crate::app::diagrams::view::canvas::Frame;
use crate::app::requests::text::argument;
use crate::app::run::Run;
use crate::app::view::text_width::{Typeface, fit};
use crate::protocol::view::diagram::Table;
use crate::say::{Lang, text};
use crate::teach::part_view::{Detail, PartView};
use crate::words::Slot;

const MAX_SLOTS: usize = 8;
/// Further keys of a slot are counted.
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
    let typed = typed_keys(run, &session.class);
    let typed = session.lesson_input.key().into_iter().chain(typed.iter().map(|key| &key[..]));
    let declared = part.followed_key.iter().chain(&part.keys).map(String::as_bytes);
    let hidden =
        part.followed_key.as_deref().filter(|_| part.hides(Detail::Result)).map(str::as_bytes);
    let empty = |slot: &Slot| NamedSlot { slot: *slot, keys: Vec::new() };
    let mut named: Vec<NamedSlot> = part.highlighted_slots.iter().map(empty).collect();
    for key in declared.chain(typed).filter(|key| Some(*key) != hidden) {
        let (slot, key) = (Slot::of(key), argument(key));
        match named.iter().position(|it| it.slot == slot) {
            Some(index) if !named[index].keys.contains(&key) => named[index].keys.push(key),
            None if named.len() < MAX_SLOTS => named.push(NamedSlot { slot, keys: vec![key] }),
            _ => {}
        }
    }
    named
}

pub(crate) fn table(frame: Frame, named: &[NamedSlot]) -> Option<Table> {
    let rows = named.iter().map(|it| vec![it.slot.to_string(), it.keys.join(", ")]).collect();
    (!named.is_empty()).then(|| frame.table("table-keys", &["hash-step-slot", "table-keys"], rows))
}

impl NamedSlot {
    fn number(&self, lang: Lang) -> String {
        text(lang, "hash-slot-number", &[("slot", self.slot.index().into())])
    }

    pub(crate) fn first_key(&self) -> &str {
        self.keys.first().map_or("", String::as_str)
    }

    pub(crate) fn spoken(&self, lang: Lang) -> String {
        [&self.keys[..], &[self.number(lang)]].concat().join(", ")
    }

    /// Its keys above its number. A short label has one key.
    pub(crate) fn words(&self, lang: Lang, is_long: bool) -> LabelWords {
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
        LabelWords::new(lines)
    }

    /// Its label at the nearest free place, and the path of a line from there across the band.
    pub(crate) fn place(
        &self,
        lang: Lang,
        ring: &Ring,
        layout: &mut LabelLayout,
    ) -> (String, Option<Label>) {
        let half = ring.band / 2.0 + 3.0;
        let point =
            |offset: f64| ring.center.polar(angle_of(self.slot.number()), ring.radius + offset);
        let offsets = [12.0, 28.0, -12.0, -28.0, 52.0, -52.0];
        let spots =
            offsets.map(|it: f64| around(point(it + half.copysign(it)), 0.0, point(0.0))).concat();
        let label = [true, false]
            .into_iter()
            .find_map(|is_long| layout.place(&self.words(lang, is_long), &spots));
        let is_inside =
            label.as_ref().is_some_and(|it| it.area.middle().distance(ring.center) < ring.radius);
        let near = if is_inside { -half } else { half };
        let end: Point =
            label.as_ref().map_or(point(near), |it| it.area.grown(2.0).nearest(point(near)));
        layout.avoid(point(near), end);
        (format!("M{}L{}L{}", point(-near).svg(), point(near).svg(), end.svg()), label)
    }
}
