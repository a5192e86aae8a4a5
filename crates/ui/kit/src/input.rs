//! Helpers that turn browser events into messages.

use slotlab_ui_protocol::messages::Message;
use slotlab_ui_protocol::view::button::Button;
use wasm_bindgen::JsCast;
use web_sys::{Event, EventTarget, HtmlInputElement, HtmlSelectElement, HtmlTextAreaElement};
use yew::Callback;

/// The text of the field that an event comes from.
pub fn value(event: &Event) -> String {
    event.target().map(|target| target_value(&target)).unwrap_or_default()
}

fn target_value(target: &EventTarget) -> String {
    if let Some(field) = target.dyn_ref::<HtmlInputElement>() {
        return field.value();
    }
    if let Some(field) = target.dyn_ref::<HtmlTextAreaElement>() {
        return field.value();
    }
    target.dyn_ref::<HtmlSelectElement>().map(HtmlSelectElement::value).unwrap_or_default()
}

/// The click handler of a button. A disabled one sends nothing.
pub fn on_press(dispatch: &Callback<Message>, button: &Button) -> Callback<web_sys::MouseEvent> {
    let message = button.message.clone();
    filter_messages(dispatch, move |_| message.clone())
}

/// A callback that sends a message only for the events for which `message` returns one.
pub fn filter_messages<E: 'static>(
    dispatch: &Callback<Message>,
    message: impl Fn(E) -> Option<Message> + 'static,
) -> Callback<E> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: E| {
        if let Some(msg) = message(event) {
            dispatch.emit(msg);
        }
    })
}
