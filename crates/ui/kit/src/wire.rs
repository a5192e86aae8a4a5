//! The page's side of the seam: what was sent and is not answered yet, and when an answer may be shown.
//!
//! The engine answers later, and whoever types does not wait. Invariants: one frame at most is on its way; an
//! answer never puts an older text into a field; keys that follow an act wait for what it brings (`www/ahead.js`).

use crate::browser;
use slotlab_seam::msg::Msg;
use slotlab_seam::{Cadence, Crossing, Down, Hello, Response, Up};
use std::collections::VecDeque;
use wasm_bindgen::prelude::*;
use yew::Callback;

#[wasm_bindgen(raw_module = "../www/wire.js")]
extern "C" {
    fn connect(answered: &JsValue, frame: &JsValue);
    fn send(said: Vec<u8>);
    #[wasm_bindgen(js_name = askForFrame)]
    fn ask_for_frame(after_ms: u32, unseen_too: bool);
    fn awaits(anything: bool, act: bool);
}

#[wasm_bindgen(raw_module = "../www/host.js")]
extern "C" {
    /// A text that is no part of the program: a language by its tag, `ledger` or `rehearsal`.
    pub fn text(name: &str) -> String;
}

/// What waits for its answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Sent {
    /// Time passed, or the article spoke.
    Routine,
    /// A field has another text.
    Letter,
    /// Anything else that was done in a field: it may change the text.
    Entry,
    /// Anything else.
    Act,
}

/// The connection with the engine.
#[derive(Debug)]
pub struct EngineLink {
    sent: VecDeque<Sent>,
    /// Answers that are older than what a field has.
    held: Vec<Response>,
    cadence: Cadence,
    /// When the last frame was, in wall microseconds.
    framed: Option<u64>,
    /// Whether the engine was told how large the page is: no view before that fits.
    is_measured: bool,
    /// How many of the learner's messages were answered.
    pub acts: u64,
}

impl EngineLink {
    /// Greets an engine that has just started.
    pub fn open(hello: &Hello, answered: Callback<Box<Up>>, frame: Callback<()>) -> EngineLink {
        let answered = Callback::from(move |it: Box<Response>| answered.emit(Box::new(it.up)));
        EngineLink::connect(hello, answered, frame)
    }

    /// Like [`EngineLink::open`], with the extra parts of each answer.
    pub fn connect(
        hello: &Hello,
        answered: Callback<Box<Response>>,
        frame: Callback<()>,
    ) -> EngineLink {
        let answered = Closure::<dyn Fn(Vec<u8>)>::new(move |up: Vec<u8>| {
            answered.emit(Box::new(Response::from_bytes(&up)))
        });
        let frame = Closure::<dyn Fn()>::new(move || frame.emit(()));
        connect(&answered.into_js_value(), &frame.into_js_value());
        send(hello.to_bytes());
        let sent = [Sent::Routine].into();
        EngineLink {
            sent,
            held: Vec::new(),
            cadence: Cadence::Rests,
            framed: None,
            is_measured: false,
            acts: 0,
        }
    }

    /// Tells the engine.
    pub fn say(&mut self, down: &Down) {
        self.is_measured |= matches!(down, Down::Msg(Msg::Resized { .. }));
        self.sent.push_back(match down {
            Down::Msg(Msg::Frame { .. }) | Down::Door | Down::Asked(_) => Sent::Routine,
            _ if browser::is_input() => Sent::Letter,
            _ if browser::is_typing() => Sent::Entry,
            _ => Sent::Act,
        });
        send(down.to_bytes());
        self.report();
    }

    /// Tells it how much time has passed, unless it is still busy: it is asked again when it has answered.
    pub fn frame(&mut self) {
        if !self.sent.is_empty() {
            return;
        }
        let now = browser::wall();
        let elapsed = self.framed.zip(now).map_or(0, |(last, now)| now.saturating_sub(last));
        self.framed = now;
        self.say(&Down::Msg(Msg::Frame { elapsed }));
    }

    /// Takes an answer; those that are to be shown now, in their order.
    pub fn hear(&mut self, up: Up) -> Vec<Up> {
        self.receive(up.into()).into_iter().map(|response| response.up).collect()
    }

    /// Like [`EngineLink::hear`], with the extra parts of each answer.
    pub fn receive(&mut self, response: Response) -> Vec<Response> {
        let up = &response.up;
        self.acts += u64::from(self.sent.pop_front() != Some(Sent::Routine));
        if self.cadence == Cadence::Rests && up.cadence != Cadence::Rests {
            // The rest before it is no time of the run's.
            self.framed = browser::wall();
        }
        self.cadence = up.cadence;
        match up.cadence {
            Cadence::Rests => ask_for_frame(90, false),
            Cadence::Drifts => ask_for_frame(58, false),
            Cadence::Plays => ask_for_frame(0, false),
            Cadence::Works => ask_for_frame(1, true),
        }
        self.held.push(response);
        self.report();
        let typed_since = self.waits_for(&[Sent::Letter, Sent::Entry]);
        if typed_since { Vec::new() } else { std::mem::take(&mut self.held) }
    }

    /// Whether something that the user did has no answer yet.
    pub fn is_waiting(&self) -> bool {
        self.waits_for(&[Sent::Letter, Sent::Entry, Sent::Act])
    }

    fn waits_for(&self, kinds: &[Sent]) -> bool {
        self.sent.iter().any(|sent| kinds.contains(sent))
    }

    fn report(&self) {
        let act = self.waits_for(&[Sent::Entry, Sent::Act]);
        awaits(act || !self.is_measured || self.waits_for(&[Sent::Letter]), act);
    }
}
