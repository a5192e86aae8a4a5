//! An application that keeps writing, as the one behind a real cluster does, and tells of every write.
//!
//! It pushes a number to one of its lists, rests, and goes on with the next list. It has a client library's
//! manners: it follows a few redirections, waits for an answer as long as its patience lasts, and then tells
//! its user that it did not work; it does not try the same write again. Each push is answered with the
//! list's length. Where that is not what the books say, or an answer was missed, it reads the end of the
//! list: so it notices an acknowledged write that is gone, and reads nothing as long as all is well.
//!
//! Invariant: every write has one entry of its own; only one that is lost later has a second. What it does
//! depends on its seed and on the answers it hears. Absent: reads, pipelines, more than one write at a time.

use super::guide::{Guide, Tried};
use super::ledger::{Findings, WriteLedger};
use crate::cli::io::{CliStep, Request, Then};
use crate::cli::tape::{Flow, Stop, Tape};
use crate::shapes::workload::Application;
use crate::words::{Argv, Millis, Reply, Rng, Slot, Time};
use bytes::Bytes;
use std::collections::BTreeMap;
use std::net::SocketAddrV4;

/// A write of an application, and what came of it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Write {
    /// Its number, from 1: the value that it pushed.
    pub nth: u32,
    /// The list.
    pub key: String,
    /// The list's slot.
    pub slot: Slot,
    /// When it was sent.
    pub sent_at: Time,
    /// What came of it.
    pub came: WriteOutcome,
}

/// What came of a write.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WriteOutcome {
    /// It was acknowledged by the first server that was asked.
    Fine,
    /// It was acknowledged, after so many answers MOVED and ASK.
    Redirected {
        /// MOVED.
        moved: u32,
        /// ASK.
        asked: u32,
    },
    /// A server said no, or nobody took the connection: the error, as `CLUSTERDOWN ...`.
    Refused(String),
    /// It was sent, and no answer came: nobody knows whether it was done.
    NoAnswer,
    /// It was acknowledged, and is not there any more. (Its first entry said that it was fine.)
    Lost,
}

/// An application ends by itself after so many writes: what is kept of them has to end somewhere. At its
/// usual pace these are three and a half hours.
const MOST_WRITES: u32 = 50_000;
/// So many values at the end of a list are remembered, and read when one may be missing.
const REMEMBERED: usize = 64;

/// A running application.
#[derive(Clone, Debug)]
pub struct RunningApplication {
    application: Application,
    /// Its lists have this in front, so that two applications never share one.
    prefix: String,
    nth: u32,
    /// Its lists' lengths, as the last answers said.
    lengths: BTreeMap<u32, i64>,
    /// When the values that are remembered were sent.
    sent: BTreeMap<u32, Time>,
    ledger: WriteLedger,
    guide: Guide,
    stage: Stage,
    tape: Tape,
    now: Time,
    /// What was told and not taken yet.
    told: Vec<Write>,
}

/// What it does next.
#[derive(Clone, Copy, Debug)]
enum Stage {
    Push,
    /// Reads the end of a list in which something may be missing.
    Read {
        key: u32,
    },
    Rest,
}

impl RunningApplication {
    /// One that begins at a server it was told of.
    pub fn new(application: &Application, number: u32, door: SocketAddrV4) -> RunningApplication {
        RunningApplication {
            application: application.clone(),
            prefix: format!("app{number}"),
            nth: 1,
            lengths: BTreeMap::new(),
            sent: BTreeMap::new(),
            ledger: WriteLedger::default(),
            guide: Guide::new(door),
            stage: Stage::Push,
            tape: Tape::default(),
            now: Time::default(),
            told: Vec::new(),
        }
    }
    /// How long it waits for a connection or an answer.
    pub fn patience(&self) -> Millis {
        self.application.patience
    }
    /// Runs until the first request.
    pub fn start(&mut self, now: Time) -> CliStep {
        self.now = now;
        self.tape = Tape::new(now);
        self.advance(now)
    }
    /// Takes the answer to the last request and runs until the next one.
    pub fn resume(&mut self, now: Time, answer: crate::cli::io::CliAnswer) -> CliStep {
        self.tape.record(now, answer);
        self.advance(now)
    }
    /// Takes what it has to tell.
    pub fn take_writes(&mut self) -> Vec<Write> {
        std::mem::take(&mut self.told)
    }

    fn advance(&mut self, now: Time) -> CliStep {
        let then = loop {
            self.tape.rewind();
            match self.step() {
                Ok(stage) => {
                    self.stage = stage;
                    self.now = now;
                    self.tape.forget();
                }
                Err(Stop::Ask(request)) => break Then::Ask(request),
                Err(Stop::Exit(code)) => break Then::Exit(code),
            }
        };
        CliStep { printed: Vec::new(), then }
    }

    /// Does the stage to its end; its books change only then.
    fn step(&mut self) -> Flow<Stage> {
        match self.stage {
            Stage::Push if MOST_WRITES < self.nth => Err(Stop::Exit(0)),
            Stage::Push => self.push(),
            Stage::Read { key } => self.read(key),
            Stage::Rest => {
                self.tape.ask(Request::Sleep(self.application.every))?;
                Ok(Stage::Push)
            }
        }
    }

    fn push(&mut self) -> Flow<Stage> {
        let turn = u64::from(self.nth) + Rng::new(self.application.seed, 0).next_u64() % 1024;
        let key = (turn % u64::from(self.application.keys)) as u32;
        let (name, value) = (self.name(key), self.nth.to_string());
        let mut guide = self.guide.clone();
        let before = guide.detours;
        let tried = guide.attempt(
            &mut self.tape,
            Slot::of(name.as_bytes()),
            &words(["RPUSH", &name, &value]),
        )?;
        let detours = [guide.detours.moved - before.moved, guide.detours.asked - before.asked];
        self.guide = guide;
        let (came, next) = match tried {
            Tried::Answer(Reply::Int(length)) => (fine(detours), self.note_length(key, length)),
            Tried::Answer(reply) => {
                (WriteOutcome::Refused(reply.as_error().unwrap_or("?").into()), Stage::Rest)
            }
            Tried::Refused(why) => (WriteOutcome::Refused(why), Stage::Rest),
            Tried::NoAnswer => {
                self.note(key, false);
                (WriteOutcome::NoAnswer, Stage::Rest)
            }
        };
        self.tell(key, self.nth, self.now, came);
        self.nth += 1;
        Ok(next)
    }

    /// Whether a push's answer is what the books say; if not, the list is read.
    fn note_length(&mut self, key: u32, length: i64) -> Stage {
        self.note(key, true);
        let before = self.lengths.insert(key, length);
        let sure = before.is_none_or(|before| before + 1 == length) && !self.ledger.doubts(key);
        if sure { Stage::Rest } else { Stage::Read { key } }
    }

    fn note(&mut self, key: u32, acknowledged: bool) {
        self.ledger.note(key, self.nth, acknowledged);
        self.sent.insert(self.nth, self.now);
        for forgotten in self.ledger.keep_last(key, REMEMBERED) {
            self.sent.remove(&forgotten);
        }
    }

    fn read(&mut self, key: u32) -> Flow<Stage> {
        let name = self.name(key);
        let mut guide = self.guide.clone();
        let question = words(["LRANGE", &name, &format!("-{REMEMBERED}"), "-1"]);
        let tried = guide.attempt(&mut self.tape, Slot::of(name.as_bytes()), &question)?;
        self.guide = guide;
        // Who cannot read now will after the next write to this list, whose length is in doubt still.
        let Tried::Answer(Reply::Array(values)) = tried else { return Ok(Stage::Rest) };
        let mut findings = Findings::default();
        findings.compare(&name, self.ledger.written(key), &values);
        for loss in &findings.lost {
            let sent_at = self.sent.get(&loss.value).copied().unwrap_or(self.now);
            self.tell(key, loss.value, sent_at, WriteOutcome::Lost);
        }
        for gone in self.ledger.settle(key, &values) {
            self.sent.remove(&gone);
        }
        Ok(Stage::Rest)
    }

    fn tell(&mut self, key: u32, nth: u32, sent_at: Time, came: WriteOutcome) {
        let key = self.name(key);
        let slot = Slot::of(key.as_bytes());
        self.told.push(Write { nth, key, slot, sent_at, came });
    }

    fn name(&self, key: u32) -> String {
        format!("{}:{key}", self.prefix)
    }
}

fn fine([moved, asked]: [u32; 2]) -> WriteOutcome {
    if moved + asked == 0 { WriteOutcome::Fine } else { WriteOutcome::Redirected { moved, asked } }
}

fn words<const N: usize>(words: [&str; N]) -> Argv {
    Argv::new(words.map(|word| Bytes::from(word.to_owned())))
}
