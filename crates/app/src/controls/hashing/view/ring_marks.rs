//! Draws the marks on the ring for the hashed keys, and the histogram of the key list.

use super::Owners;
use crate::controls::hashing::Hashing;
use slotlab_common::i18n::Lang;
use slotlab_common::primitives::Slot;
use slotlab_ui_protocol::view::hashing::RingMarks;
use slotlab_ui_protocol::view::point::angle_of;
use slotlab_ui_protocol::view::stage::Stage;

/// The number of neighbouring slots that share one mark, which is about a pixel wide.
const SLOTS_PER_MARK: usize = 16;
/// The length of a mark with few keys, in pixels.
const MIN_MARK_LENGTH: f64 = 5.0;

pub(super) fn draw(
    lang: Lang,
    state: &Hashing,
    owners: &Owners,
    stage: &Stage,
    label: String,
) -> RingMarks {
    let ring = &stage.ring;
    let line = |slot: Slot, from: f64, to: f64| {
        let [from, to] =
            [from, to].map(|radius| ring.center.polar(angle_of(slot.number()), radius));
        let is_covered = stage.labels.iter().any(|label| label.area.is_crossed((from, to)));
        if is_covered { String::new() } else { format!("M{}L{}", from.svg(), to.svg()) }
    };

    let counts = state.list().per_slot.chunks(SLOTS_PER_MARK).map(|slots| slots.iter().sum());
    let counts: Vec<usize> = counts.collect();
    let max_count = counts.iter().copied().max().unwrap_or(0);
    // Without a hot slot all marks stay short.
    let scale = 0.3 * ring.radius / max_count.max(state.list().len() / 20).max(20) as f64;
    let outer = ring.radius - ring.master_radius - 4.0;
    let mut paths = vec![String::new(); owners.masters.len() + 1];
    for (slot, count) in Slot::all().step_by(SLOTS_PER_MARK).zip(counts).filter(|it| 0 < it.1) {
        let master = owners.find(slot).map_or(0, |(_, master)| master + 1);
        paths[master] += &line(slot, outer, outer - MIN_MARK_LENGTH - count as f64 * scale);
    }
    let ticks = paths.into_iter().enumerate().filter(|(_, path)| !path.is_empty());
    RingMarks {
        pointers: stage.keys.iter().map(|tick| tick.path.as_str()).collect(),
        center: ring.center,
        label,
        ticks: ticks.map(|(index, path)| (owners.tag(lang, index.checked_sub(1)), path)).collect(),
    }
}
