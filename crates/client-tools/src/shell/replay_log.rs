//! The system calls of a script, and the replay log that lets it be suspended, cloned and resumed.
//!
//! As in [`crate::cli::replay_log`], a script runs from its start until it makes a system call without a recorded result, and
//! runs again once that result is recorded. To keep replays short, lists and loops save a checkpoint of the whole state
//! after their commands, from which the next run continues. The log therefore holds one checkpoint per nesting level,
//! however long the script runs.
//!
//! Invariant: given the same results, a script makes the same calls and prints the same output.

use super::limit::Limit;
use super::observation::Observation;
use super::session::ProgramCall;
use super::state::ShellState;
use super::syntax::CommandList;
use crate::cli::{Output, OutputPart};
use slotlab_common::primitives::{Millis, Time};
use std::sync::Arc;

/// Work of more steps is saved in a checkpoint. Repeating `seq 16384` for each round of a loop would take quadratic time.
const MAX_REPEATED_STEPS: u64 = 100;

/// An operation that a script needs its caller to perform.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Syscall {
    /// Run `redis-cli` to its end.
    Cli {
        /// Its arguments, without the program name.
        argv: Vec<String>,
        /// Its standard input.
        input: String,
        /// The value of `REDISCLI_AUTH`.
        password: Option<String>,
        /// For standard output and standard error, whether it is shown directly instead of returned in the result.
        to_terminal: [bool; 2],
    },
    /// Run a server.
    Serve {
        /// The program name, `redis-server` or `redis-sentinel`, and its arguments.
        argv: Vec<String>,
        /// The folder in which it starts.
        folder: String,
        /// Whether the script continues while the server runs.
        background: bool,
    },
    /// Sleep for this duration.
    Sleep(Millis),
    /// Resolve a hostname.
    Resolve(String),
    /// Read the clock.
    Now,
    /// Test whether the host with this address is reachable.
    Ping(String),
    /// Test whether a TCP port accepts connections.
    ProbePort {
        /// An address or a name.
        host: String,
        /// A port.
        port: u16,
    },
    /// Run a program that the shell does not implement.
    Unknown(String),
    /// Block for ever.
    BlockForever,
}

/// The result of a [`Syscall`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SyscallResult {
    /// A program ended.
    Ended {
        /// Its exit code.
        code: i32,
        /// What it printed, unless that was shown.
        stdout: String,
        /// Its errors and the simulator's notes, unless they were shown.
        stderr: Vec<OutputPart>,
    },
    /// The addresses, separated by spaces, if there are any.
    Resolved(Option<String>),
    /// The current time.
    Time(Time),
    /// The outcome of a test, or true for a completed operation.
    Done(bool),
}

impl SyscallResult {
    /// The result of a program that succeeded with this output.
    pub fn success(out: &str) -> SyscallResult {
        SyscallResult::Ended { code: 0, stdout: out.into(), stderr: Vec::new() }
    }
}

/// The reason why a script does not continue with its next command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum ShellStop {
    Syscall(Syscall),
    Exit(i32),
    Return(i32),
    Break(u32),
    Continue(u32),
    Exceeded(Limit),
    /// The limit of `timeout` has passed.
    TimedOut,
}

pub(super) type ShellFlow<T> = Result<T, ShellStop>;

/// The changes that happened while a script waited for a result.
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
enum ReplayEntry {
    Answer(SyscallResult, SideEffects),
    /// A checkpoint: the list or loop `block_id` had reached the item `item_index` with this state.
    Checkpoint {
        block_id: u64,
        item_index: usize,
        state: Box<ShellState>,
    },
}

/// The replay log of a script: system call results, checkpoints and output.
#[derive(Clone, Debug, Default)]
pub(super) struct ShellReplayLog {
    entries: Vec<ReplayEntry>,
    cursor: usize,
    delivered_outputs: usize,
    /// Output that has not been taken yet.
    pub(super) pending_output: Vec<Output>,
    /// The last program that was passed to the caller.
    pub(super) call: ProgramCall,
    /// The paths of the scripts with CRLF line ends that were run.
    pub(super) crlf_scripts: Vec<String>,
    /// Whether supervisord has started a server with `autorestart`.
    pub(super) has_supervisor: bool,
    pub(super) observation: Observation,
    /// The side effects to record with the next result.
    pub(super) effects: SideEffects,
    /// The texts that were parsed last. Every resumption passes through them again.
    pub(super) parsed: Vec<(Arc<str>, CommandList)>,
}

/// The checkpoint bookkeeping of a running list or loop.
pub(super) struct RunningBlock {
    block_id: u64,
    log_start: usize,
    /// The position in the log just after the last checkpoint.
    checkpoint_end: usize,
    /// The steps taken up to the last checkpoint.
    steps: u64,
}

impl ShellReplayLog {
    pub(super) fn record(&mut self, answer: SyscallResult) {
        self.entries.push(ReplayEntry::Answer(answer, std::mem::take(&mut self.effects)));
    }
    /// Whether the script repeats what an earlier run did.
    pub(super) fn is_replaying(&self) -> bool {
        self.cursor < self.entries.len()
    }
    pub(super) fn rewind(&mut self) {
        self.cursor = 0;
        self.observation.errors.clear();
    }
    /// Returns the recorded result of this call, or suspends the script if there is none yet.
    pub(super) fn request(
        &mut self,
        syscall: Syscall,
        state: &mut ShellState,
    ) -> ShellFlow<SyscallResult> {
        match self.entries.get(self.cursor) {
            Some(ReplayEntry::Answer(answer, effects)) => {
                state.elapsed_us = effects.elapsed_us;
                effects.files.iter().for_each(|(path, text)| state.write(path, text, false));
                if effects.consumed_input {
                    state.input = "".into();
                }
                state.answered_syscalls += 1;
                self.cursor += 1;
                Ok(answer.clone())
            }
            Some(ReplayEntry::Checkpoint { .. }) => {
                Err(ShellStop::Exceeded(Limit::Steps(state.steps)))
            }
            None => {
                self.observation.position = state.position;
                self.observation.is_tested = state.is_tested();
                self.observation.deadline_us = state.options.deadline_us;
                Err(ShellStop::Syscall(syscall))
            }
        }
    }
    /// Enters a list or loop, restoring its checkpoint if there is one. Also returns the index at which to continue.
    pub(super) fn enter(&mut self, state: &mut ShellState) -> (RunningBlock, usize) {
        state.blocks_entered += 1;
        self.resume(state.blocks_entered, state)
    }
    /// Like `enter`, for a part of a command. Parts are numbered separately: `blocks_entered` also seeds `$RANDOM`.
    pub(super) fn enter_part(&mut self, state: &mut ShellState) -> (RunningBlock, usize) {
        state.parts_entered += 1;
        self.resume(u64::MAX - state.parts_entered, state)
    }
    fn resume(&mut self, block_id: u64, state: &mut ShellState) -> (RunningBlock, usize) {
        let log_start = self.cursor;
        let mut resume_at = 0;
        if let Some(ReplayEntry::Checkpoint { block_id: other, item_index, state: saved_state }) =
            self.entries.get(log_start)
            && *other == block_id
        {
            resume_at = *item_index;
            *state = (**saved_state).clone();
            self.cursor += 1;
        }
        (
            RunningBlock { block_id, log_start, checkpoint_end: self.cursor, steps: state.steps },
            resume_at,
        )
    }
    /// Replaces the results since the last checkpoint with a new checkpoint, if there were any.
    pub(super) fn save_checkpoint(
        &mut self,
        block: &mut RunningBlock,
        at: usize,
        state: &ShellState,
    ) {
        if self.cursor != block.checkpoint_end {
            self.checkpoint(block, at, state);
        }
    }

    /// Like `save_checkpoint`, but also saves a checkpoint after many steps without any system call.
    pub(super) fn checkpoint_if_costly(
        &mut self,
        block: &mut RunningBlock,
        at: usize,
        state: &ShellState,
    ) {
        if self.cursor != block.checkpoint_end || block.steps + MAX_REPEATED_STEPS < state.steps {
            self.checkpoint(block, at, state);
        }
    }

    fn checkpoint(&mut self, block: &mut RunningBlock, item_index: usize, state: &ShellState) {
        let entry = ReplayEntry::Checkpoint {
            block_id: block.block_id,
            item_index,
            state: Box::new(state.clone()),
        };
        self.entries.splice(block.log_start..self.cursor, [entry]);
        self.cursor = block.log_start + 1;
        (block.checkpoint_end, block.steps) = (self.cursor, state.steps);
    }
    /// Shows a piece of output, unless an earlier run did.
    pub(super) fn show(&mut self, nth: usize, output: Output) {
        if self.delivered_outputs < nth {
            self.delivered_outputs = nth;
            self.pending_output.push(output);
        }
    }
}
