//! Keyboard sliders for the boundaries between masters' slot ranges. Arrow keys select slots as a drag does, and Enter
//! moves them.

use slotlab_common::primitives::Slot;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::non_empty::non_empty;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::slot_selection::SlotsMessage;
use slotlab_ui_protocol::view::data::{Boundary, DataView};
use slotlab_ui_protocol::view::nodes_panel::NodesMessage;
use slotlab_ui_protocol::view::slot_selection::SlotHandle;
use yew::prelude::*;

/// The index of the focused boundary, and the number of slots by which the keys have moved it.
pub(crate) type FocusedBoundary = Option<(usize, i16)>;

#[derive(Properties, PartialEq)]
pub(crate) struct BoundariesProps {
    pub(crate) data: Shared<DataView>,
    pub(crate) focused: UseStateHandle<FocusedBoundary>,
    pub(crate) on_slot_press: Callback<(Option<MouseEvent>, SlotHandle)>,
}

/// The boundaries that can be moved now.
#[hook]
pub(crate) fn use_boundaries(data: &DataView) -> Vec<Boundary> {
    let controls = crate::controls::use_ring_controls();
    data.ring.iter().filter(|_| controls.has_slots).flat_map(|it| it.boundaries.clone()).collect()
}

#[component]
pub(crate) fn Boundaries(
    BoundariesProps { data, focused, on_slot_press: on_grip }: &BoundariesProps,
) -> Html {
    let dispatch = use_dispatch();
    let boundaries = use_boundaries(data);
    // An element that is removed gets no blur event.
    let setter = focused.setter();
    use_effect_with(focused.is_some_and(|it| boundaries.len() <= it.0), move |is_gone| {
        if *is_gone {
            setter.set(None);
        }
    });
    let slider = |(index, boundary): (usize, Boundary)| {
        let Boundary { slot, limits, path, label } = boundary;
        let offset = focused.filter(|it| it.0 == index).map_or(0, |it| it.1);
        let update = {
            let (focused, dispatch) = (focused.setter(), dispatch.clone());
            move |next: Option<i16>, end: SlotsMessage| {
                focused.set(next.map(|next| (index, next)));
                match next.unwrap_or(0) {
                    0 if offset == 0 => {}
                    0 => dispatch.emit(Message::Slots(end)),
                    next => {
                        if offset == 0 {
                            dispatch.emit(SlotHandle { slot, key: None }.select_message(true));
                        }
                        dispatch.emit(Message::Nodes(NodesMessage::ShiftBoundary(next)));
                    }
                }
            }
        };
        let (focus, blur) = (update.clone(), update.clone());
        let onkeydown = move |event: KeyboardEvent| {
            match (event.key().as_str(), step(&event)) {
                (_, Some(step)) => {
                    update(Some((offset + step).clamp(limits.0, limits.1)), SlotsMessage::Cancel)
                }
                ("Enter" | " ", _) => update(Some(0), SlotsMessage::Drop),
                ("Escape", _) if offset != 0 => update(Some(0), SlotsMessage::Cancel),
                _ => return,
            }
            event.prevent_default();
            event.stop_propagation();
        };
        let value = slot.wrapping_add_signed(offset) % Slot::COUNT;
        html! {
            <g class="boundary grip" role="slider" tabindex="0" aria-label={label} aria-valuenow={value.to_string()}
                aria-valuemin="0" aria-valuemax="16383" {onkeydown}
                onfocus={move |_| focus(Some(0), SlotsMessage::Cancel)} onblur={move |_| blur(None, SlotsMessage::Cancel)}
                onmousedown={|event: MouseEvent| event.prevent_default()}
                onclick={on_grip.reform(move |event| (Some(event), SlotHandle { slot, key: None }))}>
                <path class="reach" d={path.clone()} />
                <path class="handle" d={path} />
            </g>
        }
    };
    non_empty(boundaries.into_iter().enumerate().map(slider).collect())
}

/// The number of slots by which a key moves a boundary.
fn step(event: &KeyboardEvent) -> Option<i16> {
    let size = if event.shift_key() { 1 } else { 100 };
    match event.key().as_str() {
        "ArrowRight" | "ArrowUp" => Some(size),
        "ArrowLeft" | "ArrowDown" => Some(-size),
        "PageUp" => Some(1000),
        "PageDown" => Some(-1000),
        _ => None,
    }
}
