//! A record-and-replay log that lets sequential procedures be suspended, cloned and resumed.
//!
//! A procedure is ordinary sequential code: connect, send, print, send again. When a request has no recorded answer
//! yet, the procedure returns [`Stop::Request`]. Once the answer is recorded, the procedure runs again from its start.
//! Earlier requests are then answered from the log, and earlier output is suppressed. Its whole state is
//! therefore the list of answers so far.
//!
//! Invariant: given the same answers, a procedure makes the same requests and prints the same output.
//!
//! To keep replays short, a finished part of a procedure can replace its answers with its result ([`ReplayLog::finish`]), or
//! a procedure is split into phases that each end with [`ReplayLog::start_phase`].

use crate::cli::io::{CliAnswer, CliStep, LinkId, Output, OutputStream, Request, StepOutcome};
use crate::cli::known_error::KnownError;
use crate::cli::pins::CreatePins;
use bytes::Bytes;
use slotlab_common::model::profile::{Profile, Section};
use slotlab_common::primitives::{Argv, Reply, Time};
use std::any::Any;
use std::sync::Arc;

/// The reason why a procedure returned early.
#[derive(Clone, PartialEq, Debug)]
pub enum Stop {
    /// It waits for the answer to this request.
    Request(Request),
    /// It has ended the program, with this exit code.
    Exit(i32),
}

/// The result of a procedure that may suspend or exit early.
pub type Flow<T> = Result<T, Stop>;

/// The replay log of a procedure: the answers received and the output printed since the last [`ReplayLog::start_phase`].
#[derive(Clone, Debug, Default)]
pub struct ReplayLog {
    entries: Vec<ReplayEntry>,
    cursor: usize,
    /// How many parts have begun and not finished.
    depth: usize,
    now: Time,
    started: Time,
    /// The number of print calls of this phase whose output has already been emitted.
    delivered_prints: usize,
    print_count: usize,
    /// Output that the driver has not collected yet.
    pending_output: Vec<Output>,
    /// The version of the program.
    profile: Profile,
    pub(crate) pins: CreatePins,
}

/// One entry of a replay log.
#[derive(Clone, Debug)]
enum ReplayEntry {
    /// The answer to a request, and the time at which it arrived.
    Answer(Time, CliAnswer),
    /// A finished part of the procedure: its nesting depth, end time, number of print calls and result.
    Part { depth: usize, at: Time, print_count: usize, result: Arc<dyn Any + Send + Sync> },
}

/// The position in the replay log at which a part of a procedure began.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ReplayMark {
    cursor: usize,
    print_count: usize,
}

impl ReplayLog {
    /// An empty log of a program that starts now.
    pub fn new(now: Time) -> ReplayLog {
        ReplayLog { now, started: now, ..ReplayLog::default() }
    }
    /// An empty log of the same program, which starts now.
    pub(crate) fn restarted(&self, now: Time) -> ReplayLog {
        ReplayLog { profile: self.profile, pins: self.pins.clone(), ..ReplayLog::new(now) }
    }

    pub(crate) fn profile(&self) -> Profile {
        self.profile
    }

    pub(crate) fn set_profile(&mut self, profile: Profile) {
        self.profile = profile;
    }

    /// Prints one of the program's own messages in the wording of its version. Data goes through [`ReplayLog::print`].
    pub(crate) fn message(&mut self, stream: OutputStream, text: &str) {
        self.print(stream, self.reword(text));
    }

    /// Translates a message to this version's wording. Only the first line is looked up, so that a line break inside a
    /// value cannot start another message.
    pub(crate) fn reword(&self, message: &str) -> String {
        let (text, end) = message.split_at(message.find('\n').unwrap_or(message.len()));
        let lines = self.profile.translate(Section::Cli, text);
        lines.map_or_else(|| message.to_owned(), |lines| lines.join("\n") + end)
    }

    /// Adds the answer to the last request.
    pub fn record(&mut self, now: Time, answer: CliAnswer) {
        self.entries.push(ReplayEntry::Answer(now, answer));
    }
    /// Goes back to the start, to run the procedure again.
    pub fn rewind(&mut self) {
        self.cursor = 0;
        self.depth = 0;
        self.print_count = 0;
        self.now = self.started;
    }
    /// Starts a new phase, discarding the answers that have been replayed.
    pub fn start_phase(&mut self) {
        self.entries.drain(..self.cursor);
        self.cursor = 0;
        self.started = self.now;
        self.delivered_prints = 0;
        self.print_count = 0;
    }
    /// Builds the step for the driver after the procedure has stopped: the new output, and the request or exit code.
    pub fn step(&mut self, stop: Stop) -> CliStep {
        let outcome = match stop {
            Stop::Request(request) => StepOutcome::Request(request),
            Stop::Exit(code) => StepOutcome::Exit(code),
        };
        CliStep { output: std::mem::take(&mut self.pending_output), outcome }
    }
    /// The moment of the last answer.
    pub fn now(&self) -> Time {
        self.now
    }

    /// Returns the recorded answer to this request, or suspends the procedure if there is none yet.
    pub fn request(&mut self, request: Request) -> Flow<CliAnswer> {
        match self.entries.get(self.cursor) {
            None => Err(Stop::Request(request)),
            Some(ReplayEntry::Answer(at, answer)) => {
                self.cursor += 1;
                self.now = *at;
                Ok(answer.clone())
            }
            Some(ReplayEntry::Part { .. }) => panic!("a procedure asks what it did not ask before"),
        }
    }
    /// Returns the stored result of the part that begins here, if it has finished, so that it need not run again.
    pub fn skip<T: Clone + 'static>(&mut self) -> Option<T> {
        let Some(ReplayEntry::Part { depth, at, print_count, result }) =
            self.entries.get(self.cursor)
        else {
            return None;
        };
        // A deeper entry is a finished sub-part. The part that begins here is still running.
        if *depth != self.depth {
            return None;
        }
        self.cursor += 1;
        self.print_count += print_count;
        self.now = *at;
        Some(result.downcast_ref::<T>().expect("a part has one type of result").clone())
    }
    /// Begins a part.
    pub fn begin(&mut self) -> ReplayMark {
        self.depth += 1;
        ReplayMark { cursor: self.cursor, print_count: self.print_count }
    }
    /// Ends a part, replacing its recorded answers with its result.
    pub fn finish<T: Clone + Send + Sync + 'static>(&mut self, mark: ReplayMark, result: T) {
        self.depth -= 1;
        let print_count = self.print_count - mark.print_count;
        let result = Arc::new(result);
        let part = ReplayEntry::Part { depth: self.depth, at: self.now, print_count, result };
        self.entries.splice(mark.cursor..self.cursor, [part]);
        self.cursor = mark.cursor + 1;
    }
    /// Sends a command; `None` if the connection closed instead of a reply.
    pub fn call(&mut self, link: LinkId, argv: impl Into<Argv>) -> Flow<Option<Reply>> {
        match self.request(Request::Call { link, argv: argv.into() })? {
            CliAnswer::Reply(reply) => Ok(Some(reply)),
            _ => Ok(None),
        }
    }
    /// Prints, unless an earlier run of this phase did.
    pub fn print(&mut self, stream: OutputStream, text: impl Into<Bytes>) {
        self.print_count += 1;
        if self.print_count > self.delivered_prints {
            self.delivered_prints = self.print_count;
            self.pending_output.push(Output::new(stream, text.into()));
        }
    }
    /// Marks what was just printed as the report of `error`. While prints are replayed, no output is pending.
    pub(crate) fn mark_last(&mut self, error: Option<KnownError>) {
        if let Some(last) = self.pending_output.last_mut() {
            last.error = error;
        }
    }
    /// Prints to standard output.
    pub fn print_stdout(&mut self, text: impl Into<Bytes>) {
        self.print(OutputStream::Stdout, text);
    }
    /// Prints to standard error.
    pub fn print_stderr(&mut self, text: impl Into<Bytes>) {
        self.print(OutputStream::Stderr, text);
    }
}
