//! The root component's events, and the window listeners that produce them: keys, paste, history, storage and dropped
//! files.

use crate::port::ArticlePort;
use slotlab_common::model::files::Upload;
use slotlab_ui_kit::{browser, transfer};
use slotlab_ui_protocol::links::{has_link, split_fragment, with_plain_separators};
use slotlab_ui_protocol::messages::lab_store::LabId;
use slotlab_ui_protocol::messages::{
    BrowserMessage, Message, Navigation, ProjectMessage, ShareMessage,
};
use slotlab_ui_protocol::update::Update;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{DragEvent, Event, KeyboardEvent};
use yew::Callback;

/// An event that the root component handles.
#[derive(Debug)]
pub(super) enum PageEvent {
    /// A message from a component or a window listener.
    Message(Message),
    /// An update from the engine.
    EngineUpdate(Box<Update>),
    /// The next animation frame is due.
    Frame,
    /// A key press anywhere in the window.
    Key(KeyboardEvent),
    /// The page is about to be left, which the browser asks about if the event is cancelled.
    BeforeUnload(Event),
    /// A watched element changed its size.
    Resized,
    /// The article that embeds the page opened a channel.
    ArticleConnected(ArticlePort),
    /// The article sent a message.
    ArticleMessage(String),
    /// The zip in this message of the article has been unpacked.
    ArticleZipRead(String, Vec<Upload>),
    /// The next component of the first view is due to be rendered.
    RenderNextComponent,
    /// The engine had stopped, and a new one is ready to connect.
    NewEngine,
}

impl From<Message> for PageEvent {
    fn from(msg: Message) -> PageEvent {
        PageEvent::Message(msg)
    }
}

/// Converts a window event into a `PageEvent`, or ignores it.
type EventMapper = fn(Event) -> Option<PageEvent>;

const EVENTS: [(&str, EventMapper); 10] = [
    ("keydown", |event| event.dyn_into().ok().map(PageEvent::Key)),
    ("paste", |event| {
        let text = transfer::pasted_text(&event)?;
        let text = Some(with_plain_separators(&text))
            .filter(|it| has_link(it) && !has_link(&text))
            .unwrap_or(text);
        // On a phone, the field for keys is the only place in view that takes a pasted link.
        if browser::focus_matches("#add-keys") && has_link(&text) {
            event.prevent_default();
        } else if browser::is_typing() {
            return None;
        }
        Some(PageEvent::from(Message::Project(ProjectMessage::Paste(text))))
    }),
    ("beforeunload", |event| Some(PageEvent::BeforeUnload(event))),
    ("pagehide", |_| Some(PageEvent::from(Message::Browser(BrowserMessage::Leave)))),
    ("visibilitychange", |_| {
        browser::is_hidden().then_some(PageEvent::from(Message::Browser(BrowserMessage::Leave)))
    }),
    ("popstate", |_| {
        let entry = Navigation::Return(LabId(transfer::lab()?), transfer::query_parameters());
        Some(PageEvent::Message(Message::Navigate(entry)))
    }),
    ("hashchange", |_| {
        check_link_kind();
        // Ignore history entries that this page made: they already have a lab.
        let location = web_sys::window().filter(|_| transfer::lab().is_none())?.location();
        if !split_fragment(&location.hash().ok()?).0.is_empty() {
            // Options are read when the page loads, as they would be in the query.
            return location.reload().ok().and(None);
        }
        Some(PageEvent::from(Message::Share(ShareMessage::Open(transfer::link()?))))
    }),
    ("storage", |event| browser::storage_event_message(event.unchecked_ref()).map(PageEvent::from)),
    // `www/wire.js` dispatches these two events.
    ("slotlab:engine-stopped", |_| Some(PageEvent::from(Message::Browser(BrowserMessage::Leave)))),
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
    let is_known = transfer::link().is_some_and(|it| has_link(&it));
    if fragment.is_some_and(|it| split_fragment(&it).1.contains('=')) && !is_known {
        request_update();
    }
}

/// Installs the window listeners for the page's lifetime.
pub(super) fn listen(on_event: &Callback<PageEvent>) {
    for (name, to_event) in EVENTS {
        let on_event = on_event.filter_reform(to_event);
        on(name, move |event| _ = on_event.emit(event));
    }
    for name in ["dragover", "drop"] {
        let dispatch = on_event.reform(PageEvent::from);
        on(name, move |event| on_file_drag(event.unchecked_ref(), &dispatch));
    }
}

fn on(name: &str, on_event: impl Fn(Event) + 'static) {
    let on_event = Closure::<dyn Fn(Event)>::new(on_event).into_js_value();
    if let Some(window) = web_sys::window() {
        // Adding a listener to the window does not fail.
        let _ = window.add_event_listener_with_callback(name, on_event.unchecked_ref());
    }
}

/// Handles files that are dragged over the page or dropped on it. Other drags are ignored.
fn on_file_drag(event: &DragEvent, dispatch: &Callback<Message>) {
    let Some(dragged) = event.data_transfer() else { return };
    if !dragged.types().includes(&"Files".into(), 0) {
        return;
    }
    event.prevent_default();
    if event.type_() == "drop" {
        transfer::upload_dropped(&dragged, dispatch.clone());
    }
}
