//! Simulated clients that write to the cluster, and their reports.
//!
//! Both kinds push numbers to lists, one write at a time, and follow `MOVED` and `ASK`. What they
//! do depends only on their seed and the replies that they get.
//!
//! - An [`Application`] keeps writing and logs each result as a [`Write`]. It has a timeout and
//!   does not retry a failed write.
//! - A [`Load`] makes a fixed number of writes and then logs a [`Report`], like the load in Redis's
//!   tests of resharding and manual failover. It retries after temporary errors and has no reply
//!   timeout. Every third list is written through `EVAL`, so that the routing of scripts is
//!   exercised too. When it has finished, send it the line `check` to have it read the lists back
//!   and report its [`Findings`].
//!
//! Start them with `Action::StartApplication` and `Action::StartLoad`, and send a line with
//! `Action::Type`.

mod application;
mod guide;
mod ledger;
mod writer;

pub use crate::shapes::workload::{Application, Load};
pub use application::RunningApplication;
pub use application::{Write, WriteOutcome};
pub use guide::Detours;
pub use ledger::{Findings, Loss};
#[doc(hidden)]
pub use writer::RunningWriter;

use crate::cli::io::{CliAnswer, CliStep, Request, Then};
use crate::cli::tape::{Flow, Stop, Tape};
use crate::words::{Argv, Reply, Rng, Slot, Time};
use bytes::Bytes;
use guide::{Guide, RoutedOutcome};
use ledger::WriteLedger;
use std::net::SocketAddrV4;

/// A result that a [`Load`] writes to the event log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Report {
    /// Every write has been attempted.
    Written {
        /// The number of acknowledged writes.
        acknowledged: u32,
        /// The number of writes whose connection was lost before the reply. They may have been
        /// applied.
        unsure: u32,
        /// The number of writes that were rejected, or abandoned after repeated retries.
        refused: u32,
        /// The redirections, retries and connection failures during the writes.
        detours: Detours,
    },
    /// The lists were read back and compared with what was written.
    Checked(Findings),
}

/// A running workload. A clone of it goes on separately.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct Workload {
    load: Load,
    luck: Rng,
    /// Its lists have this in front, so that two workloads never share one.
    prefix: String,
    pushed: u32,
    refused: u32,
    ledger: WriteLedger,
    guide: Guide,
    stage: Stage,
    tape: Tape,
    /// What was reported and not taken yet.
    reports: Vec<Report>,
}

/// What it does next.
#[derive(Clone, Debug)]
enum Stage {
    /// Pushes this value to this list.
    Push { key: u32, value: u32, command: Argv },
    /// Rests, then goes on.
    Rest,
    /// Waits for the word `check`.
    Wait,
    /// Reads the list of this place among those it wrote to.
    Read { place: usize, findings: Findings },
}

impl Workload {
    /// One that begins at a server it was told of.
    pub fn new(load: &Load, number: u32, door: SocketAddrV4) -> Workload {
        let mut workload = Workload {
            load: load.clone(),
            luck: Rng::new(load.seed, LANE_WORKLOAD),
            prefix: format!("load{number}"),
            pushed: 0,
            refused: 0,
            ledger: WriteLedger::default(),
            guide: Guide::new(door),
            stage: Stage::Wait,
            tape: Tape::default(),
            reports: Vec::new(),
        };
        workload.stage = workload.next_push();
        workload
    }
    /// Runs until the first request.
    pub fn start(&mut self, now: Time) -> CliStep {
        self.tape = Tape::new(now);
        self.advance()
    }
    /// Takes the answer to the last request and runs until the next one.
    pub fn resume(&mut self, now: Time, answer: CliAnswer) -> CliStep {
        self.tape.record(now, answer);
        self.advance()
    }
    /// The write that it is carrying out.
    #[doc(hidden)]
    pub fn command(&self) -> Option<&Argv> {
        if let Stage::Push { command, .. } = &self.stage { Some(command) } else { None }
    }
    /// Takes what it has to report.
    pub fn take_reports(&mut self) -> Vec<Report> {
        std::mem::take(&mut self.reports)
    }

    fn advance(&mut self) -> CliStep {
        loop {
            self.tape.rewind();
            match self.step() {
                Ok(stage) => {
                    self.stage = stage;
                    self.tape.forget();
                }
                Err(Stop::Ask(request)) => {
                    return CliStep { printed: Vec::new(), then: Then::Ask(request) };
                }
                Err(Stop::Exit(code)) => {
                    return CliStep { printed: Vec::new(), then: Then::Exit(code) };
                }
            }
        }
    }

    /// Does the stage to its end; its books change only then.
    fn step(&mut self) -> Flow<Stage> {
        match &self.stage {
            Stage::Push { key, value, command } => self.push(*key, *value, &command.clone()),
            Stage::Rest => {
                self.tape.ask(Request::Sleep(self.load.every))?;
                Ok(self.next_push())
            }
            Stage::Wait => self.listen(),
            Stage::Read { place, findings } => {
                let (place, findings) = (*place, findings.clone());
                self.read(place, findings)
            }
        }
    }

    fn next_push(&mut self) -> Stage {
        if self.pushed == self.load.writes {
            return Stage::Wait;
        }
        let key = self.luck.below(u64::from(self.load.keys)) as u32;
        Stage::Push { key, value: self.pushed, command: push(&self.name(key), key, self.pushed) }
    }

    fn push(&mut self, key: u32, value: u32, command: &Argv) -> Flow<Stage> {
        let name = self.name(key);
        let mut guide = self.guide.clone();
        let outcome = guide.ask(&mut self.tape, Slot::of(name.as_bytes()), command)?;
        self.guide = guide;
        match outcome {
            RoutedOutcome::Answer(Reply::Int(_)) => self.ledger.note(key, value, true),
            RoutedOutcome::Answer(_) | RoutedOutcome::GaveUp => self.refused += 1,
            RoutedOutcome::Unknown => self.ledger.note(key, value, false),
        }
        self.pushed += 1;
        if self.pushed == self.load.writes {
            let (acknowledged, unsure) = self.ledger.counts();
            let detours = self.guide.detours;
            let refused = self.refused;
            self.reports.push(Report::Written { acknowledged, unsure, refused, detours });
        }
        Ok(Stage::Rest)
    }

    fn listen(&mut self) -> Flow<Stage> {
        match self.tape.ask(Request::ReadLine { prompt: PROMPT.into() })? {
            CliAnswer::Line(Some(line)) if &line[..] == CHECK => {
                Ok(Stage::Read { place: 0, findings: Findings::default() })
            }
            CliAnswer::Line(Some(_)) => Ok(Stage::Wait),
            _ => Err(Stop::Exit(0)),
        }
    }

    fn read(&mut self, place: usize, mut findings: Findings) -> Flow<Stage> {
        let Some((key, written)) = self.ledger.list(place) else {
            self.reports.push(Report::Checked(findings));
            return Ok(Stage::Wait);
        };
        let name = self.name(key);
        let words = ["LRANGE", &name, "0", "-1"].map(|word| Bytes::from(word.to_owned()));
        let mut guide = self.guide.clone();
        let question = Argv::new(words);
        let mut outcome = RoutedOutcome::Unknown;
        for _ in 0..READ_ATTEMPTS {
            if outcome == RoutedOutcome::Unknown {
                outcome = guide.ask(&mut self.tape, Slot::of(name.as_bytes()), &question)?;
            }
        }
        match outcome {
            RoutedOutcome::Answer(Reply::Array(values)) => {
                findings.compare(&name, written, &values)
            }
            RoutedOutcome::Answer(_) | RoutedOutcome::GaveUp | RoutedOutcome::Unknown => {
                findings.unreadable += 1
            }
        }
        self.guide = guide;
        Ok(Stage::Read { place: place + 1, findings })
    }

    fn name(&self, key: u32) -> String {
        format!("{}:{key}", self.prefix)
    }
}

/// The lane of luck of workloads, in their own seeds.
const LANE_WORKLOAD: u64 = 5;

/// The prompt of a [`Load`] that has finished writing and is waiting for the line `check`.
pub const PROMPT: &str = "load> ";

/// A read whose connection was closed is asked again, as often as this.
const READ_ATTEMPTS: u32 = 5;

/// The word at which it reads all lists.
const CHECK: &[u8] = b"check";

const SCRIPT: &str = "return redis.call('rpush',KEYS[1],ARGV[1])";

fn push(name: &str, key: u32, value: u32) -> Argv {
    let value = value.to_string();
    let words = match key % 3 {
        0 => vec!["EVAL", SCRIPT, "1", name, &value],
        _ => vec!["RPUSH", name, &value],
    };
    Argv::new(words.into_iter().map(|word| Bytes::from(word.to_owned())))
}
