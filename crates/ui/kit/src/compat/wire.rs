//! The connection with the backend, with the released protocol types.

pub use crate::connection::text;

use crate::connection::Connection;
use slotlab_protocol::internal::Update;
use slotlab_protocol::{Down, Hello, Response, Up};
use yew::Callback;

/// The connection with the backend.
#[derive(Debug)]
pub struct EngineLink {
    connection: Connection<Response>,
    /// How many of the learner's messages were answered.
    pub acts: u64,
}

impl EngineLink {
    /// Connects to a backend that has just started.
    pub fn open(hello: &Hello, answered: Callback<Box<Up>>, frame: Callback<()>) -> EngineLink {
        EngineLink::connect(hello, answered.reform(|it: Box<Response>| Box::new(it.up)), frame)
    }
    /// Like [`EngineLink::open`], with the extra parts of each answer.
    pub fn connect(
        hello: &Hello,
        answered: Callback<Box<Response>>,
        frame: Callback<()>,
    ) -> EngineLink {
        let answered = answered.reform(|it: Box<Update>| Box::new((*it).into()));
        EngineLink { connection: Connection::open(hello, answered, frame), acts: 0 }
    }
    /// Sends a request.
    pub fn say(&mut self, down: &Down) {
        self.connection.send(&down.clone().into());
    }
    /// Sends the elapsed time, unless the backend is busy.
    pub fn frame(&mut self) {
        self.connection.frame();
    }
    /// Takes a response, and returns the responses that can be shown now.
    pub fn hear(&mut self, up: Up) -> Vec<Up> {
        self.receive(up.into()).into_iter().map(|response| response.up).collect()
    }
    /// Like [`EngineLink::hear`], with the extra parts of each answer.
    pub fn receive(&mut self, response: Response) -> Vec<Response> {
        let ready = self.connection.receive(response.up.cadence, response);
        self.acts += std::mem::take(&mut self.connection.acts);
        ready
    }
    /// Whether something that the user did has no answer yet.
    pub fn is_waiting(&self) -> bool {
        self.connection.is_waiting()
    }
}
