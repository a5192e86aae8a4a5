//! Selecting one of the 128 × 128 slots with a pointer or with keys.

use slotlab_common::i18n::{Lang, word};
use slotlab_common::primitives::Slot;
use slotlab_ui_kit::browser::point_on;
use slotlab_ui_protocol::messages::{Message, Navigation};
use slotlab_ui_protocol::view::diagram::{SLOTS_PER_ROW, SlotGrid};
use yew::prelude::*;

const LAST: u16 = Slot::COUNT - 1;

/// A transparent square over the slots, inside `svg`, which is `width` pixels wide.
pub(super) fn view(
    grid: SlotGrid,
    svg: &NodeRef,
    width: f64,
    lang: Lang,
    dispatch: &Callback<Message>,
) -> Html {
    let select = dispatch.reform(|slot: u16| Message::Navigate(Navigation::Slot(slot)));
    let svg = svg.clone();
    let onclick = select.reform(move |event: MouseEvent| {
        grid.slot_at(point_on(&svg, width.round(), event.client_x(), event.client_y()))
    });
    let onkeydown = move |event: KeyboardEvent| {
        if let Some(slot) = after_key(grid.selected, &event.key()) {
            event.prevent_default();
            select.emit(slot);
        }
    };
    let side = (grid.cell * f64::from(SLOTS_PER_ROW)).to_string();
    html! {
        <rect class="slot-grid" x={grid.origin.x.to_string()} y={grid.origin.y.to_string()} width={side.clone()} height={side}
            tabindex="0" role="slider" aria-label={word(lang, "slots-grid")} aria-valuemin="0" aria-valuemax={LAST.to_string()}
            aria-valuenow={grid.selected.to_string()} {onclick} {onkeydown} />
    }
}

/// The slot that `key` moves the selection to, or `None` if it is not a navigation key.
fn after_key(slot: u16, key: &str) -> Option<u16> {
    let row = SLOTS_PER_ROW as i16;
    let step = match key {
        "ArrowLeft" => -1,
        "ArrowRight" => 1,
        "ArrowUp" => -row,
        "ArrowDown" => row,
        "PageUp" => -8 * row,
        "PageDown" => 8 * row,
        "Home" => i16::MIN,
        "End" => i16::MAX,
        _ => return None,
    };
    Some(slot.saturating_add_signed(step).min(LAST))
}
