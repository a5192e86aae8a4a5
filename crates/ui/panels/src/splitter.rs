//! The handle that resizes the console panel from its upper edge, by dragging or with keys.

use slotlab_common::i18n::{Lang, word};
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_protocol::messages::{ConsoleMessage, Message};
use web_sys::{Element, PointerEvent};
use yew::prelude::*;

/// Properties of [`Splitter`].
#[derive(Properties, PartialEq)]
pub(crate) struct SplitterProps {
    /// The panel's height in pixels.
    pub(crate) height: f64,
    /// The panel's maximum height in pixels.
    pub(crate) max_height: f64,
    /// The language.
    pub(crate) lang: Lang,
}

/// The height change per arrow key press, in pixels: a little more than one line.
const STEP: f64 = 24.0;

/// The splitter. It captures the pointer during a drag, so that no text is selected.
#[component]
pub(crate) fn Splitter(SplitterProps { height, max_height: most, lang }: &SplitterProps) -> Html {
    let dispatch = use_dispatch();
    let (height, most) = (*height, *most);
    let held = use_mut_ref(|| None::<(f64, f64)>);
    let down = {
        let held = held.clone();
        Callback::from(move |event: PointerEvent| {
            event.prevent_default();
            if let Some(edge) = event.target_dyn_into::<Element>() {
                // The capture fails only if the pointer is already gone, and then there is no drag.
                let _ = edge.set_pointer_capture(event.pointer_id());
            }
            *held.borrow_mut() = Some((f64::from(event.client_y()), height));
        })
    };
    let moved = {
        let (held, dispatch) = (held.clone(), dispatch.clone());
        Callback::from(move |event: PointerEvent| {
            if let Some((from, height)) = *held.borrow() {
                dispatch.emit(Message::Console(ConsoleMessage::ConsoleHeight(
                    height + from - f64::from(event.client_y()),
                )));
            }
        })
    };
    let up = Callback::from(move |_: PointerEvent| *held.borrow_mut() = None);
    let key = {
        let dispatch = dispatch.clone();
        Callback::from(move |event: KeyboardEvent| {
            let height = match event.key().as_str() {
                "ArrowUp" => height + STEP,
                "ArrowDown" => height - STEP,
                "PageUp" => height + 10.0 * STEP,
                "PageDown" => height - 10.0 * STEP,
                "Home" => 0.0,
                "End" => most,
                _ => return,
            };
            event.prevent_default();
            dispatch.emit(Message::Console(ConsoleMessage::ConsoleHeight(height)));
        })
    };
    let most_or_least = {
        let height = if height < most { most } else { 0.0 };
        dispatch
            .reform(move |_: MouseEvent| Message::Console(ConsoleMessage::ConsoleHeight(height)))
    };
    html! {
        <div class="splitter" role="separator" tabindex="0" aria-orientation="horizontal" aria-label={word(*lang, "shell-height")}
            title={word(*lang, "shell-height")} aria-valuenow={format!("{height:.0}")} aria-valuemin="0"
            aria-valuemax={format!("{most:.0}")} onpointerdown={down} onpointermove={moved} onpointerup={up.clone()}
            onpointercancel={up} onkeydown={key} ondblclick={most_or_least} />
    }
}
