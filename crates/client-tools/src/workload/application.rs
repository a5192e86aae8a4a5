//! An application that keeps writing, as the one behind a real cluster does, and tells of every write.
//!
//! It pushes a number to one of its lists, rests, and goes on with the next list. It has a client library's
//! manners: it follows a few redirections, waits for an answer as long as its patience lasts, and then tells
//! its user that it did not work; it does not try the same write again. Each push is answered with the
//! list's length. Where that is not the expected one, or an answer was missed, it reads the end of the list.
//! Stored runs depend on these reads, but whether a write is lost is decided by the world's history of operations.
//!
//! Invariant: every write has one entry of its own; only one that is lost later has a second. What it does
//! depends on its seed and on the answers it hears. Absent: reads, pipelines, more than one write at a time.

use super::guide::{Guide, Tried};
use crate::cli::io::{CliStep, Request, Then};
use crate::cli::tape::{Flow, Stop, Tape};
use crate::shapes::workload::Application;
use crate::words::{Argv, Millis, Reply, Rng, Slot, Time};
use bytes::Bytes;
use std::collections::BTreeMap;
use std::net::SocketAddrV4;

/// One write of an [`Application`] and its outcome.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Write {
    /// The write's sequence number, from 1, which is also the value pushed.
    pub nth: u32,
    /// The key of the list.
    pub key: String,
    /// The key's hash slot.
    pub slot: Slot,
    /// The time at which the application began the write.
    pub sent_at: Time,
    /// The outcome.
    pub came: WriteOutcome,
}

impl Write {
    /// The report for an application's `RPUSH` that was lost.
    #[doc(hidden)]
    pub fn lost(command: &Argv, sent_at: Time) -> Option<Write> {
        let [_, key, value] = &command[..] else { return None };
        let (slot, nth) = (Slot::of(key), str::from_utf8(value).ok()?.parse().ok()?);
        let key = String::from_utf8_lossy(key).into_owned();
        Some(Write { nth, key, slot, sent_at, came: WriteOutcome::Lost })
    }
}

/// The outcome of a [`Write`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WriteOutcome {
    /// The write was acknowledged without a redirection.
    Fine,
    /// The write was acknowledged after one or more redirections.
    Redirected {
        /// The number of `MOVED` replies.
        moved: u32,
        /// The number of `ASK` replies.
        asked: u32,
    },
    /// The write failed with this error reply or connection error, such as `CLUSTERDOWN ...`.
    Refused(String),
    /// No reply came, or `WAIT` did not confirm the write. It may have been applied.
    NoAnswer,
    /// The write was acknowledged and later lost. An earlier log entry reported its success.
    Lost,
}

/// An application ends by itself after so many writes: what is kept of them has to end somewhere. At its
/// usual pace these are three and a half hours.
const MOST_WRITES: u32 = 50_000;
/// So many values at the end of a list are read when one may be missing.
const READ_LEN: u32 = 64;

/// A running application.
#[doc(hidden)]
#[derive(Clone, Debug)]
pub struct RunningApplication {
    application: Application,
    /// Its lists have this in front, so that two applications never share one.
    prefix: String,
    nth: u32,
    lists: BTreeMap<u32, ListState>,
    guide: Guide,
    stage: Stage,
    tape: Tape,
    now: Time,
    /// What was told and not taken yet.
    told: Vec<Write>,
}

/// What the replies said of a list.
#[derive(Clone, Copy, Debug, Default)]
struct ListState {
    length: Option<i64>,
    /// For how many more pushes a read would reach a value that got no reply.
    uncertain_for: u32,
}

/// What it does next.
#[derive(Clone, Debug)]
enum Stage {
    NextWrite,
    Push {
        key: u32,
        command: Argv,
    },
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
            lists: BTreeMap::new(),
            guide: Guide::new(door),
            stage: Stage::NextWrite,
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
    /// The write that it is carrying out.
    #[doc(hidden)]
    pub fn command(&self) -> Option<&Argv> {
        if let Stage::Push { command, .. } = &self.stage { Some(command) } else { None }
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
        match self.stage.clone() {
            Stage::NextWrite if MOST_WRITES < self.nth => Err(Stop::Exit(0)),
            Stage::NextWrite => Ok(self.next_write()),
            Stage::Push { key, command } => self.push(key, &command),
            Stage::Read { key } => self.read(key),
            Stage::Rest => {
                self.tape.ask(Request::Sleep(self.application.every))?;
                Ok(Stage::NextWrite)
            }
        }
    }

    fn next_write(&self) -> Stage {
        let turn = u64::from(self.nth) + Rng::new(self.application.seed, 0).next_u64() % 1024;
        let key = (turn % u64::from(self.application.keys)) as u32;
        Stage::Push { key, command: words(["RPUSH", &self.name(key), &self.nth.to_string()]) }
    }

    fn push(&mut self, key: u32, command: &Argv) -> Flow<Stage> {
        let slot = Slot::of(&command[1]);
        let mut guide = self.guide.clone();
        let before = guide.detours;
        let tried = guide.attempt(&mut self.tape, slot, command)?;
        let detours = [guide.detours.moved - before.moved, guide.detours.asked - before.asked];
        self.guide = guide;
        let (came, next) = match tried {
            Tried::Answer(Reply::Int(length)) => (fine(detours), self.note_length(key, length)),
            Tried::Answer(reply) => {
                (WriteOutcome::Refused(reply.as_error().unwrap_or("?").into()), Stage::Rest)
            }
            Tried::Refused(why) => (WriteOutcome::Refused(why), Stage::Rest),
            Tried::NoAnswer => {
                self.lists.entry(key).or_default().uncertain_for = READ_LEN;
                (WriteOutcome::NoAnswer, Stage::Rest)
            }
        };
        self.told.push(Write { nth: self.nth, key: self.name(key), slot, sent_at: self.now, came });
        self.nth += 1;
        Ok(next)
    }

    /// The list is read unless it has the expected length and no recent push went unanswered.
    fn note_length(&mut self, key: u32, length: i64) -> Stage {
        let list = self.lists.entry(key).or_default();
        list.uncertain_for = list.uncertain_for.saturating_sub(1);
        let is_expected = list.length.replace(length).is_none_or(|before| before + 1 == length);
        if is_expected && list.uncertain_for == 0 { Stage::Rest } else { Stage::Read { key } }
    }

    fn read(&mut self, key: u32) -> Flow<Stage> {
        let name = self.name(key);
        let mut guide = self.guide.clone();
        let question = words(["LRANGE", &name, &format!("-{READ_LEN}"), "-1"]);
        let tried = guide.attempt(&mut self.tape, Slot::of(name.as_bytes()), &question)?;
        self.guide = guide;
        if let Tried::Answer(Reply::Array(_)) = tried {
            self.lists.entry(key).or_default().uncertain_for = 0;
        }
        Ok(Stage::Rest)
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
