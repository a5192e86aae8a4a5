//! What reaches the page from the browser: keys, sizes, steps of its history, other windows.

use crate::port::ArticlePort;
use crate::{browser, carry};
use slotlab_protocol::internal::{Message, Navigation, Update};
use slotlab_protocol::msg::Msg;
use slotlab_protocol::msg::lab_store::LabId;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{DragEvent, Event, KeyboardEvent};
use yew::Callback;

/// What reaches the page.
#[derive(Debug)]
pub(super) enum PageEvent {
    /// From a component, or from the browser.
    Message(Message),
    /// From the engine.
    Answer(Box<Update>),
    /// It is time for a frame.
    Frame,
    /// A key, wherever the focus is.
    Key(KeyboardEvent),
    /// The window has another size.
    Resized,
    /// The article around the page wants to talk.
    Door(ArticlePort),
    /// It said something.
    Asked(String),
    /// It is time for one more piece of the first view.
    Piece,
    /// The engine had stopped, and another one waits.
    NewEngine,
}

impl From<Msg> for PageEvent {
    fn from(msg: Msg) -> PageEvent {
        PageEvent::Message(msg.into())
    }
}

/// What an event of the window means.
type Meaning = fn(Event) -> Option<PageEvent>;

const EVENTS: [(&str, Meaning); 9] = [
    ("keydown", |event| event.dyn_into().ok().map(PageEvent::Key)),
    ("paste", |event| {
        let text = carry::pasted(&event).filter(|_| !browser::is_typing())?;
        Some(PageEvent::from(Msg::Paste(text)))
    }),
    ("pagehide", |_| Some(PageEvent::from(Msg::Leave))),
    ("visibilitychange", |_| browser::is_hidden().then_some(PageEvent::from(Msg::Leave))),
    ("popstate", |_| {
        let entry = Navigation::Return(LabId(carry::lab()?), carry::asked());
        Some(PageEvent::Message(Message::Navigate(entry)))
    }),
    ("hashchange", |_| {
        check_link_kind();
        // A step of the browser's history that was made here knows its lab.
        let link = carry::link().filter(|_| carry::lab().is_none())?;
        Some(PageEvent::from(Msg::Open(link)))
    }),
    ("storage", |event| browser::elsewhere(event.unchecked_ref()).map(PageEvent::from)),
    // These two are of `www/wire.js`.
    ("slotlab:engine-stopped", |_| Some(PageEvent::from(Msg::Leave))),
    ("slotlab:new-engine", |_| Some(PageEvent::NewEngine)),
];

/// Asks `www/update.js` to look for a newer release.
pub(super) fn request_update() {
    if let (Some(window), Ok(event)) = (web_sys::window(), Event::new("slotlab:needs-update")) {
        _ = window.dispatch_event(&event);
    }
}

/// An unknown `#name=` may be a kind of link that a newer release has added.
pub(super) fn check_link_kind() {
    let fragment = web_sys::window().and_then(|window| window.location().hash().ok());
    if fragment.is_some_and(|it| it.contains('=')) && carry::link().is_none() {
        request_update();
    }
}

/// Connects the page with the browser, for as long as it lives.
pub(super) fn listen(hear: &Callback<PageEvent>) {
    for (name, meaning) in EVENTS {
        let hear = hear.filter_reform(meaning);
        on(name, move |event| _ = hear.emit(event));
    }
    for name in ["dragover", "drop"] {
        let on_msg = hear.reform(PageEvent::from);
        on(name, move |event| dragged(event.unchecked_ref(), &on_msg));
    }
}

fn on(name: &str, hear: impl Fn(Event) + 'static) {
    let hear = Closure::<dyn Fn(Event)>::new(hear).into_js_value();
    if let Some(window) = web_sys::window() {
        // A window takes any listener.
        let _ = window.add_event_listener_with_callback(name, hear.unchecked_ref());
    }
}

/// A file over the page, or dropped on it. Whatever else is dragged is no business of ours.
fn dragged(event: &DragEvent, on_msg: &Callback<Msg>) {
    let Some(held) = event.data_transfer() else { return };
    if !held.types().includes(&"Files".into(), 0) {
        return;
    }
    event.prevent_default();
    if event.type_() == "drop" {
        carry::take_dropped(&held, on_msg.clone());
    }
}
