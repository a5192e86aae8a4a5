//! The upper edge of the console's panel: it is dragged with a pointer or a finger, or moved with keys.

use slotlab_protocol::msg::Msg;
use slotlab_protocol::say::{Lang, word};
use web_sys::{Element, PointerEvent};
use yew::prelude::*;

/// Properties of [`Splitter`].
#[derive(Properties, PartialEq)]
pub struct SplitterProps {
    /// The panel's height in pixels,
    pub height: f64,
    /// and how high it can be.
    pub most: f64,
    /// The language.
    pub lang: Lang,
    /// Where it sends what the learner did.
    pub on_msg: Callback<Msg>,
}

/// What an arrow key moves, in pixels: a line and a bit.
const STEP: f64 = 24.0;

/// The splitter. While it is dragged it has the pointer for itself, so that no text is selected.
#[component]
pub fn Splitter(SplitterProps { height, most, lang, on_msg }: &SplitterProps) -> Html {
    let (height, most) = (*height, *most);
    let held = use_mut_ref(|| None::<(f64, f64)>);
    let down = {
        let held = held.clone();
        Callback::from(move |event: PointerEvent| {
            event.prevent_default();
            if let Some(edge) = event.target_dyn_into::<Element>() {
                // A pointer that is gone again drags nothing.
                let _ = edge.set_pointer_capture(event.pointer_id());
            }
            *held.borrow_mut() = Some((f64::from(event.client_y()), height));
        })
    };
    let moved = {
        let (held, on_msg) = (held.clone(), on_msg.clone());
        Callback::from(move |event: PointerEvent| {
            if let Some((from, height)) = *held.borrow() {
                on_msg.emit(Msg::ConsoleHeight(height + from - f64::from(event.client_y())));
            }
        })
    };
    let up = Callback::from(move |_: PointerEvent| *held.borrow_mut() = None);
    let key = {
        let on_msg = on_msg.clone();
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
            on_msg.emit(Msg::ConsoleHeight(height));
        })
    };
    let most_or_least = {
        let height = if height < most { most } else { 0.0 };
        on_msg.reform(move |_: MouseEvent| Msg::ConsoleHeight(height))
    };
    html! {
        <div class="splitter" role="separator" tabindex="0" aria-orientation="horizontal" aria-label={word(*lang, "shell-height")}
            title={word(*lang, "shell-height")} aria-valuenow={format!("{height:.0}")} aria-valuemin="0"
            aria-valuemax={format!("{most:.0}")} onpointerdown={down} onpointermove={moved} onpointerup={up.clone()}
            onpointercancel={up} onkeydown={key} ondblclick={most_or_least} />
    }
}
