//! Draws the stored Redis keys on the ring.

mod client;
mod motion;

use crate::diagram::shape;
use motion::KeyMotion;
use slotlab_common::primitives::Slot;
use slotlab_ui_kit::browser::point_on;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::non_empty::non_empty;
use slotlab_ui_kit::shared::Shared;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::bar::BarMessage;
use slotlab_ui_protocol::view::data::{
    AddButton, DataRing, DataView, KeyPath, KeyTarget, PinButton,
};
use slotlab_ui_protocol::view::keys_panel::KeysMessage;
use slotlab_ui_protocol::view::point::Point;
use yew::prelude::*;

/// The minimum radial width of the area in which keys can be pressed, in pixels.
const MIN_TARGET: f64 = 44.0;

#[derive(Properties, PartialEq)]
pub(crate) struct KeyLayerProps {
    pub(crate) data: Shared<DataView>,
    /// Whether pressing the keys looks them up.
    pub(crate) can_find: bool,
    /// Whether a partition is being drawn over it.
    pub(crate) covered: bool,
}

/// The key layer below the nodes: one path for each colour and state, and one button for all keys.
#[component]
pub(crate) fn KeyLayer(KeyLayerProps { data, can_find, covered }: &KeyLayerProps) -> Html {
    let dispatch = use_dispatch();
    let send = dispatch.reform(Message::Keys);
    let Some(ring) = &data.ring else { return Html::from("") };
    let path = |it: &KeyPath| {
        html! {
            <path key={format!("{} {}", it.hue, it.mark.class())} class={classes!("key-mark", "key-dots", it.mark.class(), it.hue, (!ring.client.hops.is_empty()).then_some("dimmed"))}
                data-count={it.count.to_string()} d={it.path.clone()} />
        }
    };
    html! {
        <>
            <g class="labels" aria-hidden="true">
                <>{ for ring.background.iter().map(shape) }</>
                <>{ for ring.paths.iter().map(path) }</>
                <KeyMotion {data} />
                { client::streams(&ring.client) }
            </g>
            if !ring.client.aria_label.is_empty() {
                <path class="hit labels request" d={format!("M{}m-1-1h2v2h-2z", ring.center.svg())} role="img" aria-label={ring.client.aria_label.clone()} />
            }
            if 0 < data.totals.total() {
                if *can_find && !covered {
                    <KeyArea {data} send={&send} />
                } else {
                    <path class="hit labels" d={pressable_area(ring)} role="img" aria-label={ring.aria_label.clone()} />
                }
            }
            if let Some(button) = &ring.add_button {
                { add_button(button, &send) }
            }
            if let Some(button) = ring.pin_button.as_ref().filter(|_| !covered) {
                { pin_button(button, &dispatch) }
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct KeyLabelsProps {
    pub(crate) data: Shared<DataView>,
}

/// What lies above the nodes: timers, callouts, the legend and the hops of a request.
#[component]
pub(crate) fn KeyLabels(KeyLabelsProps { data }: &KeyLabelsProps) -> Html {
    let Some(ring) = &data.ring else { return Html::from("") };
    html! { <>{ non_empty(ring.foreground.iter().map(shape).collect()) }{ client::hops(&ring.client) }</> }
}

#[derive(Properties, PartialEq)]
struct KeyAreaProps {
    data: Shared<DataView>,
    send: Callback<KeysMessage>,
}

/// The button over all keys. A pointer selects one key or a sector; the keyboard or a screen reader lists all keys.
#[component]
fn KeyArea(KeyAreaProps { data, send }: &KeyAreaProps) -> Html {
    let (element, is_touch) = (use_node_ref(), use_mut_ref(|| false));
    let Some(ring) = &data.ring else { return Html::from("") };
    let all = || KeysMessage::Sector(0, Slot::COUNT - 1);
    let (center, outer) = (ring.center, ring.radii.1);
    let onclick = {
        let (data, element, is_touch, send) =
            (data.clone(), element.clone(), is_touch.clone(), send.clone());
        move |event: MouseEvent| {
            let within = point_on(&element, 2.0 * outer, event.client_x(), event.client_y());
            let at = Point { x: center.x - outer + within.x, y: center.y - outer + within.y };
            match data.ring.as_ref().and_then(|ring| ring.target(at, *is_touch.borrow())) {
                // A screen reader clicks without a position, or in the centre.
                _ if event.detail() == 0 || at.distance(center) < 2.0 => send.emit(all()),
                Some(KeyTarget::Key(key)) => send.emit(KeysMessage::Select(key.to_vec())),
                Some(KeyTarget::Sector(first, last)) => send.emit(KeysMessage::Sector(first, last)),
                None => {}
            }
        }
    };
    let onpointerdown =
        move |event: PointerEvent| _ = is_touch.replace(event.pointer_type() == "touch");
    html! {
        <path class="hit key-area" ref={element} d={pressable_area(ring)} role="button" tabindex="0" aria-label={ring.aria_label.clone()}
            {onclick} {onpointerdown} onkeydown={on_activate(send, all())} />
    }
}

fn pressable_area(DataRing { center, radii: (_, outer), columns, .. }: &DataRing) -> String {
    let inner =
        columns.iter().map(|it| it.tip.distance(*center) - 12.0).fold(outer - MIN_TARGET, f64::min);
    let circle = |r: f64| {
        let [top, bottom] = [0.0, 180.0].map(|angle| center.polar(angle, r).svg());
        format!("M{top}A1 1 0 0 1 {bottom}A1 1 0 0 1 {top}")
    };
    circle(*outer) + &circle(inner.max(1.0))
}

fn add_button(
    AddButton { label, pattern, area }: &AddButton,
    send: &Callback<KeysMessage>,
) -> Html {
    let message = KeysMessage::AddPattern(pattern.clone());
    let onkeydown = on_activate(send, message.clone());
    html! {
        <g class="add-keys" role="button" tabindex="0" transform={Point { x: area.x, y: area.y }.translate()}
            onclick={send.reform(move |_: MouseEvent| message.clone())} {onkeydown}>
            <rect width={area.width.to_string()} height={area.height.to_string()} rx="10" />
            <text class="t16 b mid" x={(area.width / 2.0).to_string()} y={(area.height / 2.0 + 5.5).to_string()}>{ label }</text>
        </g>
    }
}

fn pin_button(
    PinButton { label, area, is_open }: &PinButton,
    dispatch: &Callback<Message>,
) -> Html {
    let toggle = || Message::Bar(BarMessage::TogglePinRow);
    let rect = |class: &'static str, width: f64, height: f64| {
        let [x, y, width, height] =
            [-width / 2.0, -height / 2.0, width, height].map(|it| it.to_string());
        html! { <rect {class} {x} {y} {width} {height} rx="8" /> }
    };
    html! {
        <g class="to-pin-row" role="button" tabindex="0" aria-label={label.clone()} aria-expanded={is_open.to_string()} transform={area.middle().translate()}
            onclick={dispatch.reform(move |_: MouseEvent| toggle())} onkeydown={on_activate(dispatch, toggle())}>
            { rect("hit", area.width.max(MIN_TARGET), MIN_TARGET) }
            { rect("frame", area.width + 8.0, area.height + 4.0) }
            <g transform={Point { x: area.width / 2.0 + 8.0, y: 0.0 }.translate()}><circle r="8" /><path d={if *is_open { "M-3 1.5l3-3 3 3" } else { "M-3-1.5l3 3 3-3" }} /></g>
        </g>
    }
}

/// A key handler that sends `message` on Enter or Space.
fn on_activate<M: Clone + 'static>(send: &Callback<M>, message: M) -> Callback<KeyboardEvent> {
    let send = send.clone();
    Callback::from(move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            event.stop_propagation();
            send.emit(message.clone());
        }
    })
}
