//! Browser handling for presentation mode: maps a remote control's keys to slide changes, and fits the text to the
//! screen.

use slotlab_ui_kit::browser;
use slotlab_ui_kit::dispatch::use_dispatch;
use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::messages::lesson_screen::LessonScreenMessage;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// The smallest text size, in percent of normal. Text that still does not fit scrolls.
const MIN_TEXT_PERCENT: u32 = 60;

/// Listens in the capture phase, before a focused control can take the key.
#[component]
pub(super) fn Remote() -> Html {
    let dispatch = use_dispatch();
    use_effect_with(dispatch, |dispatch| {
        const EVENTS: [&str; 2] = ["keydown", "resize"];
        let dispatch = dispatch.clone();
        let listener = Closure::<dyn Fn(Event)>::new(move |event: Event| match event.dyn_ref() {
            Some(key) => on_key(key, &dispatch),
            None => fit_text(),
        });
        for name in EVENTS {
            _ = web_sys::window().map(|it| {
                it.add_event_listener_with_callback_and_bool(
                    name,
                    listener.as_ref().unchecked_ref(),
                    true,
                )
            });
        }
        move || {
            for name in EVENTS {
                _ = web_sys::window().map(|it| {
                    it.remove_event_listener_with_callback_and_bool(
                        name,
                        listener.as_ref().unchecked_ref(),
                        true,
                    )
                });
            }
        }
    });
    Html::from("")
}

fn on_key(event: &KeyboardEvent, dispatch: &Callback<Message>) {
    let message = match event.key().as_str() {
        "PageDown" | "ArrowRight" | "ArrowDown" => LessonScreenMessage::PresentNext,
        "PageUp" | "ArrowLeft" | "ArrowUp" => LessonScreenMessage::PresentBack,
        _ => return,
    };
    // With Shift, the arrows still move among nodes and options.
    let is_modified = event.shift_key() || event.ctrl_key() || event.alt_key() || event.meta_key();
    let is_for_control = event.key().starts_with("Arrow")
        && (browser::focus_matches("textarea, .menu *") || moves_caret(event) == Some(true));
    if is_modified || is_for_control || event.is_composing() || find("[aria-modal=true]").is_some()
    {
        return;
    }
    event.prevent_default();
    event.stop_propagation();
    if !event.repeat() {
        if browser::is_typing() {
            browser::focus("lesson-main");
        }
        dispatch.emit(Message::LessonScreen(message));
    }
}

/// Whether the arrow key would move the caret in its field. `None` if there is no caret, as in a number field.
fn moves_caret(event: &KeyboardEvent) -> Option<bool> {
    let field = event.target_dyn_into::<HtmlInputElement>()?;
    let caret = field.selection_start().ok()?? as usize;
    Some(match event.key().as_str() {
        "ArrowLeft" => 0 < caret,
        key => key == "ArrowRight" && caret < field.value().encode_utf16().count(),
    })
}

fn find(selector: &str) -> Option<Element> {
    web_sys::window()?.document()?.query_selector(selector).ok()?
}

/// Chooses the largest size at which the text needs no scrolling.
pub(super) fn fit_text() {
    let Some(text) = find(".on-wall :is(.lesson-text, .slide-text)")
        .and_then(|it| it.dyn_into::<HtmlElement>().ok())
    else {
        return;
    };
    for percent in (MIN_TEXT_PERCENT..=100).rev().step_by(5) {
        _ = text.style().set_property("--fit", &percent.to_string());
        if text.scroll_height() <= text.client_height() {
            break;
        }
    }
}
