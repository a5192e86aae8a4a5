//! A script that can be stopped, cloned and resumed anywhere.
//!
//! As in [`crate::cli::tape`]: a script runs from its start until it asks something that has no answer yet,
//! and runs again when it has one. So that this stays short, a list or a loop leaves a point behind after each
//! of its commands: the whole state, from which the next run goes on. Hence what is kept is one point for each
//! level, however long a script runs.
//!
//! Invariant: a script asks and prints the same things when it hears the same answers.

use super::limit::Limit;
use super::observation::Observation;
use super::session::ProgramCall;
use super::state::ShellState;
use super::syntax::CommandList;
use crate::words::{Millis, Time};
use std::sync::Arc;

/// Work of more steps is saved in a checkpoint. Repeating `seq 16384` for each round of a loop would take quadratic time.
const MAX_REPEATED_STEPS: u64 = 100;

/// What a script cannot do by itself.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Syscall {
    /// Run `redis-cli` to its end.
    Cli {
        /// Its words, without its name.
        argv: Vec<String>,
        /// What it can read.
        input: String,
        /// REDISCLI_AUTH.
        password: Option<String>,
        /// Whether its output is shown as it comes, and its errors: else they are in the answer.
        shown: [bool; 2],
    },
    /// Run a server; in the background the script goes on.
    Serve {
        /// `redis-server`, or `redis-sentinel`, and its words.
        argv: Vec<String>,
        /// The folder in which it starts.
        folder: String,
        /// Whether the script goes on.
        background: bool,
    },
    /// Wait so long.
    Sleep(Millis),
    /// The address behind a name.
    Resolve(String),
    /// What the clock says.
    Now,
    /// Whether the machine with this address answers at all.
    Reach(String),
    /// Whether somebody listens at a port.
    Knock {
        /// An address or a name.
        host: String,
        /// A port.
        port: u16,
    },
    /// A program that is not known: what it would do is not known either.
    Unknown(String),
    /// Nothing more happens here.
    Forever,
}

/// The answer to a [`Syscall`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SyscallResult {
    /// A program ended.
    Ended {
        /// Its exit code.
        code: i32,
        /// What it printed, unless that was shown.
        out: String,
        /// Its errors, unless they were shown.
        err: String,
    },
    /// The addresses, separated by spaces, if there are any.
    Found(Option<String>),
    /// The clock says this.
    At(Time),
    /// It is so, or done.
    Done(bool),
}

impl SyscallResult {
    /// The result of a program that succeeded with this output.
    pub fn success(out: &str) -> SyscallResult {
        SyscallResult::Ended { code: 0, out: out.into(), err: String::new() }
    }
    #[doc(hidden)]
    pub fn says(out: &str) -> SyscallResult {
        Self::success(out)
    }
}

/// Why a script does not go on with its next command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum ShellStop {
    Ask(Syscall),
    Exit(i32),
    Return(i32),
    Break(u32),
    Continue(u32),
    Exceeded(Limit),
    /// The limit of `timeout` has passed.
    TimedOut,
}

pub(super) type ShellFlow<T> = Result<T, ShellStop>;

/// What changed while a script waited for an answer.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct SideEffects {
    /// The time since the script began.
    pub elapsed_us: u64,
    /// Files that other programs wrote, by absolute path.
    pub files: Vec<(String, Arc<str>)>,
    /// Whether the program read all of the script's input.
    pub consumed_input: bool,
}

#[derive(Clone, Debug)]
enum TapeEntry {
    Answer(SyscallResult, SideEffects),
    /// A checkpoint: the list or loop numbered `of` had reached the item `at` with this state.
    Checkpoint {
        of: u64,
        at: usize,
        state: Box<ShellState>,
    },
}

/// What was heard, and what was shown.
#[derive(Clone, Debug, Default)]
pub(super) struct ShellTape {
    entries: Vec<TapeEntry>,
    played: usize,
    delivered: usize,
    /// Output that has not been taken yet. Each piece has a flag that is true for standard error.
    pub(super) pending_output: Vec<(bool, String)>,
    /// The last program that was passed to the caller.
    pub(super) call: ProgramCall,
    /// The paths of the scripts with CRLF line ends that were run.
    pub(super) crlf_scripts: Vec<String>,
    /// Whether supervisord has started a server with `autorestart`.
    pub(super) has_supervisor: bool,
    pub(super) observation: Observation,
    /// What comes with the next answer.
    pub(super) effects: SideEffects,
    /// The texts that were parsed last. Every resumption passes through them again.
    pub(super) parsed: Vec<(Arc<str>, CommandList)>,
}

/// A list or a loop that runs.
pub(super) struct RunningBlock {
    of: u64,
    began: usize,
    /// How much was heard at the last point.
    left: usize,
    /// The steps taken up to the last point.
    steps: u64,
}

impl ShellTape {
    pub(super) fn record(&mut self, answer: SyscallResult) {
        self.entries.push(TapeEntry::Answer(answer, std::mem::take(&mut self.effects)));
    }
    /// Whether the script repeats what an earlier run did.
    pub(super) fn is_replaying(&self) -> bool {
        self.played < self.entries.len()
    }
    pub(super) fn rewind(&mut self) {
        self.played = 0;
        self.observation.errors.clear();
    }
    /// What was answered to this before; without that the run ends here.
    pub(super) fn ask(&mut self, ask: Syscall, state: &mut ShellState) -> ShellFlow<SyscallResult> {
        match self.entries.get(self.played) {
            Some(TapeEntry::Answer(answer, effects)) => {
                state.elapsed_us = effects.elapsed_us;
                effects.files.iter().for_each(|(path, text)| state.write(path, text, false));
                if effects.consumed_input {
                    state.input = "".into();
                }
                state.answers += 1;
                self.played += 1;
                Ok(answer.clone())
            }
            Some(TapeEntry::Checkpoint { .. }) => {
                Err(ShellStop::Exceeded(Limit::Steps(state.steps)))
            }
            None => {
                self.observation.position = state.position;
                self.observation.is_tested = state.is_tested();
                self.observation.deadline_us = state.options.deadline_us;
                Err(ShellStop::Ask(ask))
            }
        }
    }
    /// A list or a loop begins: perhaps where an earlier run has left it.
    pub(super) fn enter(&mut self, state: &mut ShellState) -> (RunningBlock, usize) {
        state.entered += 1;
        self.resume(state.entered, state)
    }
    /// The same for a part of a command. Parts are numbered apart, because `entered` also seeds `$RANDOM`.
    pub(super) fn enter_part(&mut self, state: &mut ShellState) -> (RunningBlock, usize) {
        state.parts += 1;
        self.resume(u64::MAX - state.parts, state)
    }
    fn resume(&mut self, of: u64, state: &mut ShellState) -> (RunningBlock, usize) {
        let began = self.played;
        let mut from = 0;
        if let Some(TapeEntry::Checkpoint { of: other, at, state: then }) = self.entries.get(began)
            && *other == of
        {
            from = *at;
            *state = (**then).clone();
            self.played += 1;
        }
        (RunningBlock { of, began, left: self.played, steps: state.steps }, from)
    }
    /// So far it has come: what was heard on the way is not needed any more.
    pub(super) fn mark(&mut self, place: &mut RunningBlock, at: usize, state: &ShellState) {
        if self.played != place.left {
            self.checkpoint(place, at, state);
        }
    }

    /// The same, also if nothing was heard but much was computed.
    pub(super) fn save_work(&mut self, place: &mut RunningBlock, at: usize, state: &ShellState) {
        if self.played != place.left || place.steps + MAX_REPEATED_STEPS < state.steps {
            self.checkpoint(place, at, state);
        }
    }

    fn checkpoint(&mut self, place: &mut RunningBlock, at: usize, state: &ShellState) {
        let point = TapeEntry::Checkpoint { of: place.of, at, state: Box::new(state.clone()) };
        self.entries.splice(place.began..self.played, [point]);
        self.played = place.began + 1;
        (place.left, place.steps) = (self.played, state.steps);
    }
    /// Shows a text, unless an earlier run did.
    pub(super) fn show(&mut self, nth: usize, error: bool, text: String) {
        if self.delivered < nth {
            self.delivered = nth;
            self.pending_output.push((error, text));
        }
    }
}
