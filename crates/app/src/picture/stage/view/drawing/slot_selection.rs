//! Draws the slots that the user has picked up from the ring: their outline, the drag text, and the card that asks for
//! the target master.

use crate::controls::slot_selection::{DEFAULT_SELECTION_SIZE, SlotSelection};
use crate::controls::view::node_menu;
use crate::picture::stage::view::geometry;
use crate::picture::stage::view::scene::Scene;
use slotlab_common::i18n::{Arg, text, word};
use slotlab_common::model::spec::ContainerIx;
use slotlab_ui_protocol::messages::slot_selection::SlotsMessage;
use slotlab_ui_protocol::messages::{Message, OperationMessage};
use slotlab_ui_protocol::view::point::{Point, angle_of};
use slotlab_ui_protocol::view::slot_selection::{MoveCard, SlotSelectionView};

/// The height of a card with some masters, in pixels; with many it scrolls.
const HEIGHT: f64 = 300.0;

pub(super) fn draw(scene: &Scene<'_>) -> Option<SlotSelectionView> {
    let selection = scene.slot_selection?;
    let ring = &scene.layout.ring;
    let (first, last) = selection.slots;
    let (from, to) = (angle_of(first), angle_of(last + 1));
    // One slot is thinner than a line.
    let middle = (from + to) / 2.0;
    let min_half_angle = (6.0 / ring.radius).to_degrees();
    let (from, to) = (from.min(middle - min_half_angle), to.max(middle + min_half_angle));
    let half = ring.band_width / 2.0 + 4.0;
    let at = ring.center.polar(middle, ring.radius);
    Some(SlotSelectionView {
        path: geometry::band(ring.center, ring.radius, half, (from, to)),
        drag_label: description(scene, selection),
        card: (!selection.is_dragging).then(|| card(scene, selection, at)),
    })
}

/// The title of the selection: a range such as `Slots 2400–2899`, or the key's name.
fn title(scene: &Scene<'_>, selection: &SlotSelection) -> String {
    let (first, last) = selection.slots;
    let args = [
        ("first", Arg::from(u64::from(first))),
        ("last", u64::from(last).into()),
        ("count", u64::from(last - first + 1).into()),
    ];
    selection.key.clone().unwrap_or_else(|| text(scene.lang, "hand-slots", &args))
}

fn name(scene: &Scene<'_>, ix: ContainerIx) -> String {
    scene.members.get(ix).map(|member| member.name.clone()).unwrap_or_default()
}

fn description(scene: &Scene<'_>, selection: &SlotSelection) -> String {
    let what = title(scene, selection);
    match selection.drop_target {
        Some(to) => format!("{what} → {}", name(scene, to)),
        None if selection.targets.is_empty() => refusal_reason(scene, selection),
        None => text(scene.lang, "hand-drop", &[("what", what.into())]),
    }
}

fn refusal_reason(scene: &Scene<'_>, selection: &SlotSelection) -> String {
    match selection.owner {
        Some(_) => word(scene.lang, "hand-no-taker"),
        None => word(scene.lang, "hand-no-owner"),
    }
}

fn card(scene: &Scene<'_>, selection: &SlotSelection, at: Point) -> MoveCard {
    let lang = scene.lang;
    let (first, last) = selection.slots;
    let owner = selection.owner.map(|ix| name(scene, ix)).unwrap_or_default();
    let args = [
        ("owner", Arg::from(owner)),
        ("slot", u64::from(first).into()),
        ("first", u64::from(selection.owner_range.0).into()),
        ("last", u64::from(selection.owner_range.1).into()),
    ];
    let subtitle_id = if selection.key.is_some() { "hand-key-of" } else { "hand-part-of" };
    let is_whole_range = selection.slots == selection.owner_range;
    let range_choice = |selects_whole: bool, count: u16| {
        let label = text(lang, "hand-count", &[("count", u64::from(count).into())]);
        (
            label,
            selects_whole == is_whole_range,
            Message::Slots(SlotsMessage::SelectWholeRange(selects_whole)),
        )
    };
    let range_size = selection.owner_range.1 - selection.owner_range.0 + 1;
    MoveCard {
        title: title(scene, selection),
        key: selection.key.clone(),
        subtitle: if selection.owner.is_some() {
            text(lang, subtitle_id, &args)
        } else {
            String::new()
        },
        description: if selection.targets.is_empty() {
            refusal_reason(scene, selection)
        } else {
            word(lang, "hand-says")
        },
        targets: selection
            .targets
            .iter()
            .map(|&to| {
                (
                    name(scene, to),
                    Message::Operation(OperationMessage::MoveSlots { first, last, to }),
                )
            })
            .collect(),
        range_choices: if selection.is_partial() && !selection.targets.is_empty() {
            vec![range_choice(false, DEFAULT_SELECTION_SIZE), range_choice(true, range_size)]
        } else {
            Vec::new()
        },
        at: node_menu::position_beside(scene.size, at, scene.layout.ring.band_width, HEIGHT),
    }
}
