//! Copying to the clipboard and pasting from it.

use super::download::save;
use js_sys::{Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DataTransfer, Event, HtmlInputElement};
use yew::Callback;

/// Copies a text. A browser that refuses leaves the clipboard as it is.
pub fn copy_text(text: &str) {
    if let Some(writing) = write_to_clipboard(text) {
        after(writing, |_| ());
    }
}

/// Copies a text; where that is not possible, the learner gets it as a file.
pub fn hand_over(name: String, text: String) {
    match write_to_clipboard(&text) {
        Some(writing) => after(writing, move |written| {
            if written.is_err() {
                save(&name, &text);
            }
        }),
        None => save(&name, &text),
    }
}

/// Copies the text of a field; `told` hears whether that was possible. The field is selected in any case.
pub fn copy(field: &HtmlInputElement, told: Callback<bool>) {
    field.select();
    let Some(writing) = write_to_clipboard(&field.value()) else { return told.emit(false) };
    after(writing, move |written| told.emit(written.is_ok()));
}

/// None where there is no clipboard, as on a page without TLS.
fn write_to_clipboard(text: &str) -> Option<Promise> {
    let navigator = web_sys::window()?.navigator();
    let clipboard = Reflect::get(&navigator, &"clipboard".into()).ok()?;
    (!clipboard.is_undefined()).then(|| navigator.clipboard().write_text(text))
}

/// The text that is pasted.
pub fn pasted(event: &Event) -> Option<String> {
    let held =
        Reflect::get(event, &"clipboardData".into()).ok()?.dyn_into::<DataTransfer>().ok()?;
    held.get_data("text").ok()
}

/// Calls `then` with what comes of a promise.
fn after(promise: Promise, then: impl FnOnce(Result<JsValue, JsValue>) + 'static) {
    spawn_local(async move { then(JsFuture::from(promise).await) });
}
