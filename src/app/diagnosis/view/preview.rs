//! The small ring "On the copy": the slots and keys after a remedy. Lengths are in units of its view box.

use crate::app::diagnosis::trials::source;
use crate::app::numbers::grouped;
use crate::app::run::Run;
use crate::app::run::view::server_state::Members;
use crate::app::run::view::slot_owners;
use crate::app::stage::view::data::marks;
use crate::app::stage::view::geometry::{Point, band};
use crate::app::stage::view::node_angles::angle_of;
use crate::protocol::internal::data::KeyMark;
use crate::protocol::internal::diagnosis::Preview;
use crate::say::{Lang, word};
use crate::what_if::remedy::{Outcome, Remedy, Source};
use crate::words::Slot;

const STACKS: u16 = 64;
const SLOTS_PER_STACK: u16 = Slot::COUNT / STACKS;
/// With more keys in the fullest stack, a dot stands for several.
const MAX_DOTS: u32 = 10;
const MARKS: [KeyMark; 3] = [KeyMark::Served, KeyMark::Unavailable, KeyMark::Lost];

pub(super) fn draw(lang: Lang, run: &Run, remedy: &Remedy, is_outdated: bool) -> Preview {
    let outcome = remedy.outcome.as_ref().filter(|_| !is_outdated);
    let has_keys = matches!(source(run), Source::Simulation);
    let total = outcome.filter(|_| has_keys).map(|it| it.total).unwrap_or_default();
    let counts = [
        (total.lost, "down-lost"),
        (total.unavailable, "down-unavailable"),
        (total.served, "down-served"),
    ];
    let worst = counts.into_iter().find(|(count, _)| 0 < *count);
    Preview {
        title: remedy.title(lang, &|ix| run.name_of(ix)),
        paths: outcome.map(|it| paths(run, it, has_keys)).unwrap_or_default(),
        center: worst
            .map(|(count, id)| (grouped(count as usize), word(lang, id)))
            .unwrap_or_default(),
        has_loss: 0 < total.lost,
        summary: outcome.map_or_else(|| word(lang, "remedy-label"), |_| remedy.summary(lang)),
    }
}

fn paths(run: &Run, outcome: &Outcome, has_keys: bool) -> Vec<(String, String)> {
    let members = Members::of(run);
    let shards = slot_owners::of_shards(run, &members, &outcome.slots);
    let ranges = slot_owners::runs(&members, &outcome.slots);
    let mut paths: Vec<(String, String)> = Vec::new();
    let mut add = |slot: u16, mark: KeyMark, path: String| {
        let range = ranges.get(ranges.partition_point(|it| it.last < slot));
        let hue = slot_owners::hue(range.and_then(|it| shards[it.owner?]));
        let class = format!("key-mark {} {hue}", mark.class());
        match paths.iter_mut().find(|it| it.0 == class) {
            Some(known) => known.1 += &path,
            None => paths.push((class, path)),
        }
    };
    for range in &ranges {
        let mark = if range.answer.is_up() { KeyMark::Served } else { KeyMark::Unavailable };
        let angles = (angle_of(range.first), angle_of(range.last + 1));
        add(range.first, mark, band(Point::default(), 95.0, 3.5, angles));
    }
    let mut stacks = [[0; 3]; STACKS as usize];
    for (slot, keys) in outcome.keys.iter().filter(|_| has_keys) {
        let stack = &mut stacks[usize::from(slot.number() / SLOTS_PER_STACK)];
        *stack = [stack[0] + keys.served, stack[1] + keys.unavailable, stack[2] + keys.lost];
    }
    let per_dot = stacks.iter().map(|it| it.iter().sum()).fold(1, u32::max).div_ceil(MAX_DOTS);
    for (index, stack) in (0..).zip(stacks) {
        let slot = index * SLOTS_PER_STACK + SLOTS_PER_STACK / 2;
        let dots = MARKS
            .into_iter()
            .zip(stack)
            .flat_map(|(mark, count)| std::iter::repeat_n(mark, count.div_ceil(per_dot) as usize));
        for (row, mark) in (0_u8..).zip(dots) {
            let at = Point::default().polar(angle_of(slot), 86.0 - 5.0 * f64::from(row));
            add(slot, mark, marks::dot(mark, at, 1.7));
        }
    }
    paths
}
