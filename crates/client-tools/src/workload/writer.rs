//! A client that pushes numbers to one list, and reports every write.
//!
//! Unlike the application it never waits for another shard, and can authenticate and confirm its writes with `WAIT`.

use super::application::{Write, WriteOutcome};
use crate::cli::io::{CliAnswer, CliStep, LinkId, Request, Then};
use crate::shapes::ContainerIx;
use crate::shapes::writer::Writer;
use crate::words::{Argv, Millis, Reply, Slot, Time};
use bytes::Bytes;
use std::net::SocketAddrV4;

const LINK: LinkId = LinkId(0);
/// The timeout of `WAIT`, in milliseconds; shorter than [`RunningWriter::TIMEOUT`].
const WAIT_TIMEOUT: &str = "500";
/// The least pause after a write that failed.
const BACKOFF: Millis = Millis(250);
const MAX_REDIRECTIONS: u32 = 3;
/// It ends after this many writes, which bounds its memory.
const MAX_WRITES: u32 = 1_000_000;

/// What it waits for.
#[derive(Clone, Copy, Debug)]
enum State {
    Connect,
    Auth,
    Push,
    Wait,
    Sleep,
}

/// A running [`Writer`].
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct RunningWriter {
    writer: Writer,
    key: String,
    addresses: Vec<SocketAddrV4>,
    /// The index of the address that was tried last.
    current: usize,
    is_connected: bool,
    state: State,
    nth: u32,
    sent_at: Time,
    redirections: u32,
    /// The current or last write.
    command: Argv,
    reports: Vec<Write>,
}

impl RunningWriter {
    /// How long it waits for a connection or a reply.
    pub const TIMEOUT: Millis = Millis(1000);

    /// `number` makes its key unique, and `addresses` are those of the writer's nodes.
    pub fn new(writer: Writer, number: u32, addresses: Vec<SocketAddrV4>) -> RunningWriter {
        RunningWriter {
            key: format!("app{number}:{{{}}}", writer.tag),
            writer,
            addresses,
            current: 0,
            is_connected: false,
            state: State::Sleep,
            nth: 0,
            sent_at: Time::default(),
            redirections: 0,
            command: Argv::from("RPUSH"),
            reports: Vec::new(),
        }
    }

    /// Runs until the first request.
    pub fn start(&mut self, now: Time) -> CliStep {
        self.resume(now, CliAnswer::Done)
    }

    /// Takes the answer to the last request and runs until the next one.
    pub fn resume(&mut self, now: Time, answer: CliAnswer) -> CliStep {
        if self.nth == MAX_WRITES {
            return CliStep { printed: Vec::new(), then: Then::Exit(0) };
        }
        let (state, request) = match (self.state, answer) {
            (State::Sleep, _) => self.begin_write(now),
            (State::Connect, CliAnswer::Connected) => self.authenticate(),
            (State::Auth, CliAnswer::Reply(_)) => self.push(),
            (State::Push, CliAnswer::Reply(reply)) => self.on_pushed(now, &reply),
            (State::Wait, CliAnswer::Reply(Reply::Int(count)))
                if i64::from(self.writer.wait) <= count =>
            {
                self.acknowledge(now)
            }
            (State::Wait, CliAnswer::Reply(_)) => self.fail(WriteOutcome::NoAnswer),
            (_, CliAnswer::NotConnected(why)) => self.disconnect(WriteOutcome::Refused(why)),
            _ => self.disconnect(WriteOutcome::NoAnswer),
        };
        self.state = state;
        CliStep { printed: Vec::new(), then: Then::Ask(request) }
    }

    /// Changes where it looks for a server, if that is one of its nodes.
    pub fn set_address(&mut self, node: ContainerIx, address: SocketAddrV4) {
        if let Some(index) = self.writer.nodes.iter().position(|own| *own == node) {
            self.addresses[index] = address;
        }
    }

    /// The write that it is carrying out.
    pub fn command(&self) -> Option<&Argv> {
        (!matches!(self.state, State::Sleep)).then_some(&self.command)
    }

    /// Takes the writes that were not reported yet.
    pub fn take_writes(&mut self) -> Vec<Write> {
        std::mem::take(&mut self.reports)
    }

    fn begin_write(&mut self, now: Time) -> (State, Request) {
        (self.nth, self.sent_at, self.redirections) = (self.nth + 1, now, 0);
        self.command = Argv::new([
            Bytes::from_static(b"RPUSH"),
            self.key.clone().into(),
            self.nth.to_string().into(),
        ]);
        if self.is_connected {
            return self.push();
        }
        let address = self.addresses[self.current];
        connect(address.ip().to_string(), address.port().into())
    }

    fn authenticate(&mut self) -> (State, Request) {
        self.is_connected = true;
        if self.writer.credentials.is_empty() {
            return self.push();
        }
        let credentials = self.writer.credentials.iter().map(String::as_str);
        (State::Auth, call(["AUTH"].into_iter().chain(credentials)))
    }

    fn push(&self) -> (State, Request) {
        (State::Push, Request::Call { link: LINK, argv: self.command.clone() })
    }

    fn on_pushed(&mut self, now: Time, reply: &Reply) -> (State, Request) {
        if let Reply::Int(_) = reply {
            return match self.writer.wait {
                0 => self.acknowledge(now),
                wait => (State::Wait, call(["WAIT", &wait.to_string(), WAIT_TIMEOUT])),
            };
        }
        let error = reply.as_error().unwrap_or("?");
        match moved_to(error).filter(|_| self.redirections < MAX_REDIRECTIONS) {
            Some((host, port)) => {
                (self.redirections, self.is_connected) = (self.redirections + 1, false);
                connect(host.to_owned(), port)
            }
            None => self.fail(WriteOutcome::Refused(error.to_owned())),
        }
    }

    fn acknowledge(&mut self, now: Time) -> (State, Request) {
        let outcome = match self.redirections {
            0 => WriteOutcome::Fine,
            moved => WriteOutcome::Redirected { moved, asked: 0 },
        };
        self.report(outcome);
        // The round trip is part of the interval, so that latency does not lower the rate.
        let rest = self.writer.interval.0.saturating_sub(now.since(self.sent_at).0);
        (State::Sleep, Request::Sleep(Millis(rest.max(1))))
    }

    /// The next write goes to the next server.
    fn disconnect(&mut self, outcome: WriteOutcome) -> (State, Request) {
        (self.is_connected, self.current) = (false, (self.current + 1) % self.addresses.len());
        self.fail(outcome)
    }

    fn fail(&mut self, outcome: WriteOutcome) -> (State, Request) {
        self.report(outcome);
        (State::Sleep, Request::Sleep(self.writer.interval.max(BACKOFF)))
    }

    fn report(&mut self, came: WriteOutcome) {
        let (nth, sent_at, slot) = (self.nth, self.sent_at, Slot::of(self.key.as_bytes()));
        self.reports.push(Write { nth, key: self.key.clone(), slot, sent_at, came });
    }
}

fn connect(host: String, port: i32) -> (State, Request) {
    (State::Connect, Request::Connect { link: LINK, host, port })
}

fn call<'a>(words: impl IntoIterator<Item = &'a str>) -> Request {
    let argv = Argv::new(words.into_iter().map(|word| Bytes::copy_from_slice(word.as_bytes())));
    Request::Call { link: LINK, argv }
}

/// The host and port of a MOVED error.
fn moved_to(error: &str) -> Option<(&str, i32)> {
    let (_, address) = error.strip_prefix("MOVED ")?.split_once(' ')?;
    let (host, port) = address.rsplit_once(':')?;
    Some((host, port.parse().ok()?))
}
