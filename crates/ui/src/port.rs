//! The `MessageChannel` between the page and the script of an article that embeds it in an iframe.
//!
//! The page posts a ready message to its parent window, and the article's script replies with one end of a channel.
//! Replies from any other window are ignored.

use js_sys::{Object, Reflect};
use slotlab_ui_protocol::article::VERSION;
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, MessagePort, Window};

/// The property in which both sides send their protocol version.
const VERSION_KEY: &str = "slotlab";

/// The page's end of the channel.
#[derive(Debug)]
pub(crate) struct ArticlePort {
    port: MessagePort,
    _on_message: Closure<dyn FnMut(MessageEvent)>,
}

impl ArticlePort {
    /// Sends a message to the article. It is dropped if the article is gone.
    pub(crate) fn send(&self, text: &str) {
        let _ = self.port.post_message(&JsValue::from_str(text));
    }
}

/// A listener that waits for the embedding article to open a channel.
#[derive(Debug)]
pub(crate) struct ArticleListener {
    _on_message: Closure<dyn FnMut(MessageEvent)>,
}

impl ArticleListener {
    /// Starts listening and posts the ready message to the parent window. `on_open` receives the channel, and `on_text`
    /// each message that arrives on it.
    pub(crate) fn listen(
        on_open: impl Fn(ArticlePort) + 'static,
        on_text: impl Fn(String) + Clone + 'static,
    ) -> Option<ArticleListener> {
        let parent = parent_window()?;
        let on_message = {
            let parent = parent.clone();
            Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
                let is_from_parent = event
                    .source()
                    .is_some_and(|source| JsValue::from(source) == JsValue::from(parent.clone()));
                if let Some(port) = port_of(&event).filter(|_| is_from_parent) {
                    on_open(connect(port, on_text.clone()));
                }
            })
        };
        let listener = on_message.as_ref().unchecked_ref();
        web_sys::window()?.add_event_listener_with_callback("message", listener).ok()?;
        let ready_message = Object::new();
        Reflect::set(&ready_message, &VERSION_KEY.into(), &VERSION.into()).ok()?;
        // The message holds only the version, so any origin may receive it.
        parent.post_message(&ready_message, "*").ok()?;
        Some(ArticleListener { _on_message: on_message })
    }
}

/// The parent window, or `None` outside an iframe.
fn parent_window() -> Option<Window> {
    let window = web_sys::window()?;
    window.parent().ok()?.filter(|parent| *parent != window)
}

/// The port that came with the message, if the message has this page's protocol version.
fn port_of(event: &MessageEvent) -> Option<MessagePort> {
    let version = Reflect::get(&event.data(), &VERSION_KEY.into()).ok()?;
    (version.as_f64() == Some(f64::from(VERSION))).then(|| event.ports().get(0).dyn_into().ok())?
}

fn connect(port: MessagePort, on_text: impl Fn(String) + 'static) -> ArticlePort {
    let listener = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
        if let Some(text) = event.data().as_string() {
            on_text(text);
        }
    });
    // Setting `onmessage` also starts the port.
    port.set_onmessage(Some(listener.as_ref().unchecked_ref()));
    ArticlePort { port, _on_message: listener }
}
