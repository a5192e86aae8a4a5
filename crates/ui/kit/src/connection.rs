//! The page's connection to the engine. It tracks the unanswered requests and decides when an update may be shown.
//!
//! The engine answers asynchronously, while the user keeps typing. At most one frame request is in flight, an update
//! never puts older text into a field, and keys pressed after an action wait for its result (`www/ahead.js`).

use crate::browser;
use js_sys::Promise;
use slotlab_ui_protocol::messages::lessons::LessonsMessage;
use slotlab_ui_protocol::messages::{BrowserMessage, Message, Request};
use slotlab_ui_protocol::update::Update;
use slotlab_ui_protocol::{FrameCadence, Hello, WireFormat};
use std::collections::VecDeque;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use yew::Callback;

#[wasm_bindgen(raw_module = "../www/wire.js")]
extern "C" {
    fn connect(answered: &JsValue, frame: &JsValue);
    fn send(said: Vec<u8>);
    #[wasm_bindgen(js_name = askForFrame)]
    fn ask_for_frame(after_ms: u32, unseen_too: bool);
    fn awaits(anything: bool, act: bool, cancellable: bool);
}

#[wasm_bindgen(raw_module = "../www/host.js")]
extern "C" {
    /// A text resource that is loaded separately: a language by its tag, `ledger` or `rehearsal`. Empty until it has
    /// arrived.
    pub fn text(name: &str) -> String;
    fn load(name: &str) -> Promise;
    #[wasm_bindgen(js_name = loadSibling)]
    fn load_sibling(path: &str) -> Promise;
    #[wasm_bindgen(js_name = saveSibling)]
    fn save_sibling(path: &str) -> Promise;
    /// The address of a copy of `slotlab.html`, if that is what runs.
    #[wasm_bindgen(js_name = singleFileUrl)]
    pub fn single_file_url() -> Option<String>;
}

/// Downloads a text resource through `www/host.js`, unless it is loaded already. `None` if the user cancels.
pub async fn download_text(name: &str) -> Option<String> {
    JsFuture::from(load(name)).await.ok()?.as_string()
}

/// Fetches the text of a file beside `index.html`.
pub(crate) async fn download_sibling(path: &str) -> Option<String> {
    JsFuture::from(load_sibling(path)).await.ok()?.as_string()
}

/// Offers a file beside `index.html` as a download. Returns false if the site does not serve it.
pub async fn offer_sibling(path: &str) -> bool {
    JsFuture::from(save_sibling(path)).await.is_ok_and(|it| it.is_truthy())
}

/// The kind of a request that is waiting for its update.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum PendingRequest {
    /// A frame message.
    Frame,
    /// The initial `Hello`, or a call from the embedding page.
    Call,
    /// The lessons were downloaded.
    Lessons,
    /// A change to the text of a field.
    TextInput,
    /// Any other action in a field, which may change its text.
    FieldAction,
    /// Any other user action.
    UserAction,
}

/// The connection with the backend.
#[derive(Debug)]
pub struct Connection {
    sent: VecDeque<PendingRequest>,
    /// Updates that are held back because they are older than a field's text.
    held: Vec<Update>,
    cadence: FrameCadence,
    /// When the last frame was, in wall microseconds.
    last_frame_at: Option<u64>,
    /// Whether the page's size has been sent to the engine. Earlier views do not fit the page.
    is_measured: bool,
    /// How many of the learner's messages were answered.
    pub action_count: u64,
}

impl Connection {
    /// Connects to an engine that has just started, and sends it `hello`.
    pub fn open(
        hello: &Hello,
        on_update: Callback<Box<Update>>,
        frame: Callback<()>,
    ) -> Connection {
        let on_update = Closure::<dyn Fn(Vec<u8>)>::new(move |bytes: Vec<u8>| {
            on_update.emit(Box::new(Update::from_bytes(&bytes)))
        });
        let frame = Closure::<dyn Fn()>::new(move || frame.emit(()));
        connect(&on_update.into_js_value(), &frame.into_js_value());
        send(hello.to_bytes());
        let sent = [PendingRequest::Call].into();
        Connection {
            sent,
            held: Vec::new(),
            cadence: FrameCadence::Idle,
            last_frame_at: None,
            is_measured: false,
            action_count: 0,
        }
    }

    /// Sends a request to the engine.
    pub fn send(&mut self, request: &Request) {
        self.is_measured |=
            matches!(request, Request::Message(Message::Browser(BrowserMessage::Resized { .. })));
        self.sent.push_back(match request {
            Request::Message(Message::Frame { .. }) => PendingRequest::Frame,
            Request::Message(Message::Lessons(LessonsMessage::Fetched(..))) => {
                PendingRequest::Lessons
            }
            Request::ConnectArticle | Request::Article(_) | Request::ArticleWithZip(..) => {
                PendingRequest::Call
            }
            _ if browser::is_input() => PendingRequest::TextInput,
            _ if browser::is_typing() => PendingRequest::FieldAction,
            _ => PendingRequest::UserAction,
        });
        send(request.to_bytes());
        self.report_pending();
    }

    /// Sends the elapsed time, unless a request is unanswered. Each update schedules the next frame.
    pub fn frame(&mut self) {
        if !self.sent.is_empty() {
            return;
        }
        let now = browser::wall_clock_micros();
        let elapsed = self.last_frame_at.zip(now).map_or(0, |(last, now)| now.saturating_sub(last));
        self.last_frame_at = now;
        self.send(&Request::Message(Message::Frame { elapsed }));
    }

    /// Takes an update, and returns the updates that can be shown now, in order.
    pub fn receive(&mut self, update: Update) -> Vec<Update> {
        let cadence = update.cadence;
        self.action_count += u64::from(!matches!(
            self.sent.pop_front(),
            Some(PendingRequest::Frame | PendingRequest::Call)
        ));
        if self.cadence == FrameCadence::Idle && cadence != FrameCadence::Idle {
            // Time spent paused must not count as elapsed time of the run.
            self.last_frame_at = browser::wall_clock_micros();
        }
        self.cadence = cadence;
        match cadence {
            FrameCadence::Idle => ask_for_frame(90, false),
            FrameCadence::Throttled => ask_for_frame(58, false),
            FrameCadence::EveryFrame => ask_for_frame(0, false),
            FrameCadence::Immediate => ask_for_frame(1, true),
        }
        self.held.push(update);
        self.report_pending();
        let typed_since = self.waits_for(&[PendingRequest::TextInput, PendingRequest::FieldAction]);
        if typed_since { Vec::new() } else { std::mem::take(&mut self.held) }
    }

    /// Whether something that the user did has no answer yet.
    pub fn is_waiting(&self) -> bool {
        self.waits_for(&[
            PendingRequest::TextInput,
            PendingRequest::FieldAction,
            PendingRequest::UserAction,
            PendingRequest::Lessons,
        ])
    }

    fn waits_for(&self, kinds: &[PendingRequest]) -> bool {
        self.sent.iter().any(|sent| kinds.contains(sent))
    }

    fn report_pending(&self) {
        let awaits_action = self.waits_for(&[
            PendingRequest::FieldAction,
            PendingRequest::UserAction,
            PendingRequest::Lessons,
        ]);
        // Cancel drops the oldest request, and nobody would send these again.
        let cancellable = awaits_action
            && !matches!(self.sent.front(), Some(PendingRequest::Call | PendingRequest::Lessons));
        awaits(
            awaits_action || !self.is_measured || self.waits_for(&[PendingRequest::TextInput]),
            awaits_action,
            cancellable,
        );
    }
}
