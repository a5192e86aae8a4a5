//! The menu of one packet while the simulation is paused: drop it, delay it or deliver it sooner. It has the focus
//! while it is open; Escape or a press elsewhere closes it.

use crate::place::use_place;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_kit::focus::{on_focus_leave, use_temporary_focus};
use slotlab_ui_protocol::view::packets::Flight;
use web_sys::KeyboardEvent;
use yew::prelude::*;

/// Properties of [`PacketMenu`].
#[derive(Properties, PartialEq)]
pub(crate) struct PacketMenuProps {
    /// The packet.
    pub(crate) flight: Flight,
    /// Called when the menu should close.
    pub(crate) on_close: Callback<()>,
}

/// The menu beside a packet.
#[component]
pub(crate) fn PacketMenu(PacketMenuProps { flight, on_close }: &PacketMenuProps) -> Html {
    let dispatch = use_dispatch();
    let frame = use_node_ref();
    use_place(&frame, flight.menu_at);
    use_temporary_focus(&frame);
    let press = on_close.reform(|_: KeyboardEvent| ());
    let press = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Escape" {
            event.stop_propagation();
            press.emit(event);
        }
    });
    let items = flight.actions.iter().map(|act| {
        let (dispatch, on_close, msg) = (dispatch.clone(), on_close.clone(), act.message.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            on_close.emit(());
            msg.iter().for_each(|msg| dispatch.emit(msg.clone()));
        });
        html! { <button {onclick}>{ &act.label }</button> }
    });
    html! {
        <div class="menu packet" role="group" tabindex="-1" aria-label={flight.title.clone()} ref={frame.clone()}
            onkeydown={press} onfocusout={on_focus_leave(&frame, on_close.clone())}>
            <p><b>{ &flight.title }</b>{ &flight.explanation }</p>
            { for items }
        </div>
    }
}
