//! The channel between an article's script and the page, as browsers have it.
//!
//! The page says into the window around it that it is there; whoever knows what to do with that answers with
//! one end of a channel. Only the window around the frame may.

use js_sys::{Object, Reflect};
use slotlab_protocol::article::VERSION;
use wasm_bindgen::prelude::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{MessageEvent, MessagePort, Window};

/// The key under which both sides say their version.
const NAME: &str = "slotlab";

/// The page's end of the channel.
#[derive(Debug)]
pub struct ArticlePort {
    port: MessagePort,
    _hear: Closure<dyn FnMut(MessageEvent)>,
}

impl ArticlePort {
    /// Says something to the article. One that is gone hears nothing.
    pub fn say(&self, text: &str) {
        let _ = self.port.post_message(&JsValue::from_str(text));
    }
}

/// Waits for an article that wants to talk.
#[derive(Debug)]
pub struct Bell {
    _rings: Closure<dyn FnMut(MessageEvent)>,
}

impl Bell {
    /// Tells the window around the frame that the page is there. `opened` gets the channel, `heard` what comes
    /// through it.
    pub fn hang(
        opened: impl Fn(ArticlePort) + 'static,
        heard: impl Fn(String) + Clone + 'static,
    ) -> Option<Bell> {
        let around = around()?;
        let rings = {
            let around = around.clone();
            Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
                let known = event
                    .source()
                    .is_some_and(|source| JsValue::from(source) == JsValue::from(around.clone()));
                if let Some(port) = port_of(&event).filter(|_| known) {
                    opened(connect(port, heard.clone()));
                }
            })
        };
        let listening = rings.as_ref().unchecked_ref();
        web_sys::window()?.add_event_listener_with_callback("message", listening).ok()?;
        let hello = Object::new();
        Reflect::set(&hello, &NAME.into(), &VERSION.into()).ok()?;
        // Nothing is said but that the page is there, so anybody may hear it.
        around.post_message(&hello, "*").ok()?;
        Some(Bell { _rings: rings })
    }
}

/// The window around this frame.
fn around() -> Option<Window> {
    let window = web_sys::window()?;
    window.parent().ok()?.filter(|parent| *parent != window)
}

fn port_of(event: &MessageEvent) -> Option<MessagePort> {
    let version = Reflect::get(&event.data(), &NAME.into()).ok()?;
    (version.as_f64() == Some(f64::from(VERSION))).then(|| event.ports().get(0).dyn_into().ok())?
}

fn connect(port: MessagePort, heard: impl Fn(String) + 'static) -> ArticlePort {
    let hear = Closure::<dyn FnMut(MessageEvent)>::new(move |event: MessageEvent| {
        if let Some(text) = event.data().as_string() {
            heard(text);
        }
    });
    // This also opens it.
    port.set_onmessage(Some(hear.as_ref().unchecked_ref()));
    ArticlePort { port, _hear: hear }
}
