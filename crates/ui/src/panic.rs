//! The panic hook: passes the panic message to `www/broken.js`, which shows it with a way to recover.
//!
//! No Rust code may run after a panic, because the state may be half changed. The hook therefore only reports the
//! message, and the panel that shows it is plain HTML.

use wasm_bindgen::JsValue;
use web_sys::{CustomEvent, CustomEventInit, console};

const EVENT: &str = "slotlab:panic";

/// Installs a panic hook that dispatches [`EVENT`] on the window, with the message as its detail.
pub(super) fn report_to_the_page() {
    yew::set_custom_panic_hook(Box::new(|panic| report(&panic.to_string())));
}

fn report(message: &str) {
    let message = JsValue::from_str(message);
    console::error_1(&message);
    let options = CustomEventInit::new();
    options.set_detail(&message);
    if let Ok(event) = CustomEvent::new_with_event_init_dict(EVENT, &options)
        && let Some(window) = web_sys::window()
    {
        // A failure is ignored: the message is already in the console.
        let _ = window.dispatch_event(&event);
    }
}
