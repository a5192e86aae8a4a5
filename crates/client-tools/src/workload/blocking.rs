//! Slotlab's own clients as programs that make one request at a time.
//!
//! Their policies never wait for two things at once. The driver of such a program applies its timeout.

use super::application::{ApplicationEffect, ApplicationProcess};
use super::compat::LossDetector;
use super::write::Write;
use crate::cli::io::{CliAnswer, CliStep, LinkId, Request, StepOutcome};
use crate::client::ApplicationSpec;
use crate::client::machine::{ClientEffect, ClientInput};
use crate::client::presets::built_in::WRITER_TIMEOUT;
use crate::model::workload::Application;
use crate::model::writer::Writer;
use crate::primitives::{Argv, Millis, Time};
use std::net::SocketAddrV4;

/// The connection or timer that the next answer belongs to.
#[derive(Clone, Copy, Debug)]
pub(super) enum Awaited {
    Link(LinkId),
    Timer(u32),
}

impl Awaited {
    /// The request for an effect. Only the first of a step counts: a later timer is its timeout.
    pub(super) fn request(effect: ClientEffect) -> Option<(Awaited, Request)> {
        Some(match effect {
            ClientEffect::Connect(link, to) => {
                let (host, port) = (to.host(), to.port().into());
                (Awaited::Link(link), Request::Connect { link, host, port })
            }
            ClientEffect::Send(link, argv, _) => {
                (Awaited::Link(link), Request::Call { link, argv })
            }
            ClientEffect::Timer(id, pause) => (Awaited::Timer(id), Request::Sleep(pause)),
            ClientEffect::Close(_) | ClientEffect::Routed(..) | ClientEffect::NotSent { .. } => {
                return None;
            }
        })
    }

    pub(super) fn input(self, answer: CliAnswer) -> ClientInput {
        match (self, answer) {
            (Awaited::Timer(id), _) => ClientInput::Timer(id),
            (Awaited::Link(link), CliAnswer::Connected) => ClientInput::Connected(link),
            (Awaited::Link(link), CliAnswer::NotConnected(error)) => {
                ClientInput::ConnectFailed(link, error)
            }
            (Awaited::Link(link), CliAnswer::Reply(reply)) => ClientInput::Reply(link, reply),
            (Awaited::Link(link), _) => ClientInput::Closed(link),
        }
    }
}

/// A running [`Application`].
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct RunningApplication {
    process: ApplicationProcess,
    timeout: Millis,
    awaited: Option<Awaited>,
    /// The command that the next reply answers.
    sent: Option<Argv>,
    losses: LossDetector,
    writes: Vec<Write>,
}

impl RunningApplication {
    /// `number` makes its keys unique, and `seed` is the address of the first node.
    pub fn new(application: &Application, number: u32, seed: SocketAddrV4) -> RunningApplication {
        let spec = ApplicationSpec::built_in(application, Vec::new());
        let process = ApplicationProcess::new(spec, number, &[seed], application.seed);
        let losses = LossDetector::ReadBack(Default::default());
        RunningApplication::of(process, application.patience, losses)
    }
    fn of(
        process: ApplicationProcess,
        timeout: Millis,
        losses: LossDetector,
    ) -> RunningApplication {
        RunningApplication {
            process,
            timeout,
            awaited: None,
            sent: None,
            losses,
            writes: Vec::new(),
        }
    }
    /// How long it waits for a connection or a reply.
    pub fn timeout(&self) -> Millis {
        self.timeout
    }
    #[doc(hidden)]
    pub fn patience(&self) -> Millis {
        self.timeout()
    }
    /// Runs until the first request.
    pub fn start(&mut self, now: Time) -> CliStep {
        self.resume(now, CliAnswer::Done)
    }
    /// Takes the answer to the last request and runs until the next one.
    pub fn resume(&mut self, now: Time, answer: CliAnswer) -> CliStep {
        if let (Some(command), CliAnswer::Reply(reply)) = (self.sent.take(), &answer) {
            self.writes.extend(self.losses.on_reply(&command, reply));
        }
        let input = self.awaited.map_or(ApplicationProcess::START, |it| it.input(answer));
        self.process.handle(now, input);
        let mut next = None;
        while let Some(effect) = self.process.next_effect() {
            match effect {
                ApplicationEffect::Client(effect) => next = next.or(Awaited::request(effect)),
                ApplicationEffect::Returned(write, _) => {
                    self.writes.extend(write.inspect(|write| self.losses.on_write(write)))
                }
                ApplicationEffect::Called(..) | ApplicationEffect::Exit => {}
            }
        }
        let (awaited, request) = next.unzip();
        self.awaited = awaited;
        if let Some(Request::Call { argv, .. }) = &request {
            self.sent = Some(argv.clone());
        }
        CliStep {
            printed: Vec::new(),
            then: request.map_or(StepOutcome::Exit(0), StepOutcome::Ask),
        }
    }
    /// Takes the writes that were not reported yet.
    pub fn take_writes(&mut self) -> Vec<Write> {
        std::mem::take(&mut self.writes)
    }
}

/// A running [`Writer`].
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct RunningWriter(RunningApplication);

impl RunningWriter {
    /// How long it waits for a connection or a reply.
    pub const TIMEOUT: Millis = WRITER_TIMEOUT;

    /// `number` makes its key unique, and `addresses` are those of the writer's nodes.
    pub fn new(writer: Writer, number: u32, addresses: Vec<SocketAddrV4>) -> RunningWriter {
        let process = ApplicationProcess::of_writer(writer, number, &addresses);
        let losses = LossDetector::Length(Vec::new());
        RunningWriter(RunningApplication::of(process, WRITER_TIMEOUT, losses))
    }
    /// Runs until the first request.
    pub fn start(&mut self, now: Time) -> CliStep {
        self.resume(now, CliAnswer::Done)
    }
    /// Takes the answer to the last request and runs until the next one.
    pub fn resume(&mut self, now: Time, answer: CliAnswer) -> CliStep {
        let mut step = self.0.resume(now, answer);
        // Using one number for all connections closes the previous one.
        if let StepOutcome::Ask(Request::Connect { link, .. } | Request::Call { link, .. }) =
            &mut step.then
        {
            *link = LinkId(0);
        }
        step
    }
    /// Takes the writes that were not reported yet.
    pub fn take_writes(&mut self) -> Vec<Write> {
        self.0.take_writes()
    }
}
