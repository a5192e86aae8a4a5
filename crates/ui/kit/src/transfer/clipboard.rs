//! Copying to the clipboard and pasting from it.

use super::download::save;
use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{DataTransfer, Event, HtmlInputElement};
use yew::Callback;

/// Copies a text, or downloads it if the browser refuses.
pub fn copy_text(text: &str) {
    copy_or_download("slotlab.txt".into(), text.to_owned());
}

/// Copies a text; where that is not possible, the learner gets it as a file.
pub fn copy_or_download(name: String, text: String) {
    let content = text.clone();
    let save_instead = move |is_copied: bool| {
        if !is_copied {
            save(&name, &content);
        }
        crate::copy_status::report(&content, is_copied);
    };
    write(text, Callback::from(save_instead));
}

/// Selects and copies the text of a field. `on_done` is called with whether copying succeeded.
pub fn copy(field: &HtmlInputElement, on_done: Callback<bool>) {
    field.select();
    write(field.value(), on_done);
}

/// Tries the Clipboard API, then the older command, and reports whether either worked.
fn write(text: String, on_done: Callback<bool>) {
    let Some(writing) = write_to_clipboard(&text) else {
        return on_done.emit(copy_by_command(text));
    };
    spawn_local(async move {
        on_done.emit(JsFuture::from(writing).await.is_ok() || copy_by_command(text));
    });
}

/// Uses `execCommand`, which needs no TLS. The text goes through the event, so the focus and the selection stay.
fn copy_by_command(text: String) -> bool {
    // Without a selection, Safari copies only if `beforecopy` is cancelled.
    const EVENTS: [&str; 2] = ["beforecopy", "copy"];
    let Some(document) = web_sys::window().and_then(|it| it.document()) else { return false };
    let listener = Closure::<dyn FnMut(Event)>::new(move |event: Event| {
        event.prevent_default();
        if let Some(data) = clipboard_data(&event) {
            _ = data.set_data("text/plain", &text);
        }
    });
    for name in EVENTS {
        _ = document.add_event_listener_with_callback(name, listener.as_ref().unchecked_ref());
    }
    let copied = Reflect::get(&document, &"execCommand".into())
        .and_then(|command| command.dyn_into::<Function>())
        .and_then(|command| command.call1(&document, &"copy".into()));
    for name in EVENTS {
        _ = document.remove_event_listener_with_callback(name, listener.as_ref().unchecked_ref());
    }
    copied.is_ok_and(|it| it.is_truthy())
}

/// None where there is no clipboard, as on a page without TLS.
fn write_to_clipboard(text: &str) -> Option<Promise> {
    let navigator = web_sys::window()?.navigator();
    let clipboard = Reflect::get(&navigator, &"clipboard".into()).ok()?;
    (!clipboard.is_undefined()).then(|| navigator.clipboard().write_text(text))
}

/// The text that is pasted.
pub fn pasted_text(event: &Event) -> Option<String> {
    clipboard_data(event)?.get_data("text").ok()
}

fn clipboard_data(event: &Event) -> Option<DataTransfer> {
    Reflect::get(event, &"clipboardData".into()).ok()?.dyn_into().ok()
}
