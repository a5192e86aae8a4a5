//! Simulated clients that write to the cluster, and their reports.
//!
//! Both kinds push numbers to lists, one write at a time, and follow `MOVED` and `ASK`. What they
//! do depends only on their seed and the replies that they get. Both use the state machine that
//! also simulates [client libraries](crate::client).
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
mod awaited;
pub mod keys;
mod ledger;
mod write;

pub use crate::client::machine::RetryStats;
pub use application::{ApplicationEffect, ApplicationProcess};
pub use ledger::{Findings, Loss};
pub use slotlab_common::model::workload::{Application, Load};
pub use write::{Write, WriteOutcome};

use crate::cli::io::{CliAnswer, CliStep, Request, StepOutcome};
use crate::client::machine::{CallResult, ClusterClient};
use crate::client::presets::built_in;
use awaited::Awaited;
use bytes::Bytes;
use ledger::WriteLedger;
use slotlab_common::primitives::{Argv, Reply, Rng, Slot, Time};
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
        unacknowledged: u32,
        /// The number of writes that were rejected, or abandoned after repeated retries.
        refused: u32,
        /// The redirections, retries and connection failures during the writes.
        retry_stats: RetryStats,
    },
    /// The lists were read back and compared with what was written.
    Checked(Findings),
}

/// A running `Load`. A clone continues independently.
#[derive(Clone, Debug)]
pub struct Workload {
    load: Load,
    rng: Rng,
    /// The prefix of its list names, so that two workloads never share a list.
    prefix: String,
    pushed: u32,
    refused: u32,
    ledger: WriteLedger,
    client: ClusterClient,
    stage: Stage,
    /// The connection or timer that the client waits for during a call.
    awaited: Option<Awaited>,
    /// Reports that have not been taken yet.
    reports: Vec<Report>,
}

/// The current activity of a workload.
#[derive(Clone, Debug)]
enum Stage {
    /// Pushes this value to this list.
    Push { key: u32, value: u32, command: Argv },
    /// Sleeps between two writes.
    Sleep,
    /// Waits for the word `check`.
    Wait,
    /// Reads back the list with the index `list_index` among those that it wrote to.
    Read { list_index: usize, tries: u32, findings: Findings },
}

impl Workload {
    /// Creates a workload whose seed node is at `entry_node`. `number` makes its list names unique.
    pub fn new(load: &Load, number: u32, entry_node: SocketAddrV4) -> Workload {
        let rng = Rng::new(load.seed, WORKLOAD_STREAM);
        Workload {
            load: load.clone(),
            rng: rng.clone(),
            prefix: format!("load{number}"),
            pushed: 0,
            refused: 0,
            ledger: WriteLedger::default(),
            client: ClusterClient::new(&built_in::LOAD, vec![entry_node.into()], &[], rng),
            stage: Stage::Sleep,
            awaited: None,
            reports: Vec::new(),
        }
    }
    /// Runs until the first request.
    pub fn start(&mut self, now: Time) -> CliStep {
        self.resume(now, CliAnswer::Done)
    }
    /// Takes the answer to the last request and runs until the next one.
    pub fn resume(&mut self, now: Time, answer: CliAnswer) -> CliStep {
        match (self.awaited.take(), &self.stage, answer) {
            (Some(awaited), _, answer) => self.client.handle(now, awaited.input(answer)),
            (None, Stage::Sleep, _) => self.stage = self.next_push(now),
            (None, _, CliAnswer::Line(Some(line))) if &line[..] == CHECK => {
                self.stage = self.read(now, 0, 1, Findings::default());
            }
            (None, _, CliAnswer::Line(Some(_))) => {}
            (None, ..) => return CliStep { output: Vec::new(), outcome: StepOutcome::Exit(0) },
        }
        while let Some(result) = self.client.result.take() {
            self.stage = self.on_result(now, result);
        }
        let (awaited, request) = self.client.effects.drain(..).find_map(Awaited::request).unzip();
        self.awaited = awaited;
        let request = request.unwrap_or_else(|| match self.stage {
            Stage::Sleep => Request::Sleep(self.load.interval),
            _ => Request::ReadLine { prompt: PROMPT.into() },
        });
        CliStep { output: Vec::new(), outcome: StepOutcome::Request(request) }
    }
    /// The write that it is carrying out.
    pub fn command(&self) -> Option<&Argv> {
        if let Stage::Push { command, .. } = &self.stage { Some(command) } else { None }
    }
    /// Takes the pending reports.
    pub fn take_reports(&mut self) -> Vec<Report> {
        std::mem::take(&mut self.reports)
    }

    fn next_push(&mut self, now: Time) -> Stage {
        if self.pushed == self.load.writes {
            return Stage::Wait;
        }
        let key = self.rng.below(u64::from(self.load.keys)) as u32;
        let name = self.name(key);
        let command = push(&name, key, self.pushed);
        self.client.call(now, command.clone(), Slot::of(name.as_bytes()), 0);
        Stage::Push { key, value: self.pushed, command }
    }

    fn on_result(&mut self, now: Time, result: CallResult) -> Stage {
        match std::mem::replace(&mut self.stage, Stage::Wait) {
            Stage::Push { key, value, .. } => self.on_pushed(key, value, &result),
            Stage::Read { list_index: list_ix, tries, mut findings } => {
                match (result, self.ledger.list(list_ix)) {
                    (CallResult::Unknown(_), _) if tries < READ_ATTEMPTS => {
                        return self.read(now, list_ix, tries + 1, findings);
                    }
                    (CallResult::Ok { reply: Reply::Array(values), .. }, Some((key, written))) => {
                        findings.compare(&self.name(key), written, &values);
                    }
                    _ => findings.unreadable += 1,
                }
                self.read(now, list_ix + 1, 1, findings)
            }
            stage @ (Stage::Sleep | Stage::Wait) => stage,
        }
    }

    fn on_pushed(&mut self, key: u32, value: u32, result: &CallResult) -> Stage {
        match result {
            CallResult::Ok { .. } => self.ledger.record(key, value, true),
            CallResult::Rejected(_) => self.refused += 1,
            CallResult::Unknown(_) => self.ledger.record(key, value, false),
        }
        self.pushed += 1;
        if self.pushed == self.load.writes {
            let (acknowledged, unacknowledged) = self.ledger.counts();
            let (refused, retry_stats) = (self.refused, self.client.retry_stats);
            self.reports.push(Report::Written {
                acknowledged,
                unacknowledged,
                refused,
                retry_stats,
            });
        }
        Stage::Sleep
    }

    fn read(&mut self, now: Time, list_index: usize, tries: u32, findings: Findings) -> Stage {
        let Some((key, _)) = self.ledger.list(list_index) else {
            self.reports.push(Report::Checked(findings));
            return Stage::Wait;
        };
        let name = self.name(key);
        let command = Argv::from(format!("LRANGE {name} 0 -1").as_str());
        self.client.call(now, command, Slot::of(name.as_bytes()), 0);
        Stage::Read { list_index, tries, findings }
    }

    fn name(&self, key: u32) -> String {
        format!("{}:{key}", self.prefix)
    }
}

/// The RNG stream that a workload uses with its own seed.
const WORKLOAD_STREAM: u64 = 5;

/// The prompt of a [`Load`] that has finished writing and is waiting for the line `check`.
pub const PROMPT: &str = "load> ";

/// The maximum number of attempts to read a list when the connection closes.
const READ_ATTEMPTS: u32 = 5;

/// The input line that makes it read all lists back.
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
