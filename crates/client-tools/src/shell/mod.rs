//! A simulated shell that runs a container's `command`, `entrypoint`, mounted scripts and Dockerfile steps.
//!
//! [`ScriptRun`] makes one system call at a time and is resumed with its result. The caller is either the simulation,
//! in virtual time, or the Compose reader, which only needs to know which servers a script starts. Everything else is
//! done internally, on in-memory files.
//!
//! Invariants: it is pure and deterministic, and its work is bounded for any script. An unknown program or construct is
//! passed to the caller ([`Syscall::Unknown`]), so that a guess is never taken for a fact.
//!
//! There is no concurrency: a background job runs to its end first, and servers are run by the caller.

mod arithmetic;
mod awk;
mod braces;
mod budget;
mod builtins;
pub mod data_files;
mod date;
mod interactive;
mod launchers;
mod limit;
mod listing;
mod make;
mod note_text;
mod observation;
mod options;
mod parse;
mod pattern;
mod ping;
mod print;
mod program_name;
mod programs;
pub mod prompt;
mod regex;
mod replay_log;
mod run;
mod sed;
mod session;
mod state;
mod syntax;
mod test;
mod text;
mod tools;
mod unsupported;
mod wrappers;

pub use parse::outline::outline;
pub use parse::pipelines::pipelines;
pub use program_name::program;
pub use replay_log::{Syscall, SyscallResult};
pub use session::{ProgramCall, ShellSession, TerminalLine, is_incomplete, literal_command};
pub use syntax::Outline;
pub use tools::is_program;
pub use {
    observation::{Observation, Position},
    replay_log::SideEffects,
};

use crate::cli::Output;
use replay_log::{ShellReplayLog, ShellStop};
use slotlab_common::model::start::StartCommand;
use state::ShellState;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The reason why a script stopped running.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Pause {
    /// It waits for the result of this system call.
    Syscall(Syscall),
    /// It has ended with this exit code.
    Ended(i32),
    /// It has exceeded a limit of the simulated shell.
    LimitExceeded,
}

/// A running script. A clone continues independently.
#[derive(Clone, Debug)]
pub struct ScriptRun {
    start: Arc<StartCommand>,
    initial_state: ShellState,
    replay_log: ShellReplayLog,
    /// Whether the results of its system calls are guesses, as in a dry run.
    is_dry_run: bool,
    /// Its state when it last stopped.
    last_state: ShellSession,
    /// Whether it is a line of a [`ShellSession`].
    interactive: bool,
    /// How many steps it may take.
    max_steps: u64,
    /// The number of steps that it has taken.
    steps: u64,
    /// The parsed script that it runs in place of `start.argv`.
    procedure: Option<syntax::CommandList>,
}

/// Checks a procedure's syntax, and returns whether it has a command. The error is the line that cannot be read.
pub fn check_syntax(text: &str) -> Result<bool, u32> {
    parse::parse_procedure(text).map(|list| !list.is_empty())
}

/// Whether the shell runs this command itself, instead of passing it to its caller.
pub fn is_built_in(name: &str) -> bool {
    let start = StartCommand { argv: vec![name.to_owned()], ..StartCommand::default() };
    let run =
        || ScriptRun::in_session(&ShellSession::new(&start), start.clone(), Some("")).resume();
    is_program(name) || run() != Pause::Syscall(Syscall::Unknown(name.to_owned()))
}

impl ScriptRun {
    /// Prepares to run a container's start command.
    pub fn new(start: StartCommand) -> ScriptRun {
        let initial_state = ShellState::new(&start);
        ScriptRun {
            start: Arc::new(start),
            last_state: ShellSession::of(&initial_state),
            initial_state,
            replay_log: ShellReplayLog::default(),
            is_dry_run: false,
            interactive: false,
            max_steps: budget::MAX_STEPS,
            steps: 0,
            procedure: None,
        }
    }

    /// Runs `start.argv` in a session; `["eval", line]` runs a typed line. Without `input` it reads the terminal.
    pub fn in_session(
        session: &ShellSession,
        start: StartCommand,
        input: Option<&str>,
    ) -> ScriptRun {
        let mut run =
            ScriptRun { interactive: true, last_state: session.clone(), ..ScriptRun::new(start) };
        session.restore(&mut run.initial_state);
        (run.initial_state.is_bash, run.initial_state.reads_terminal) = (true, input.is_none());
        run.initial_state.input = input.unwrap_or_default().into();
        run
    }

    /// Makes it run `text` as `bash script.sh` does, and track its lines.
    #[inline(never)]
    pub fn set_procedure(&mut self, text: &str) {
        const NAME: &str = "script.sh";
        self.procedure = parse::parse_procedure(text).ok();
        self.initial_state.args = Arc::new(vec![NAME.into()]);
        self.initial_state.status = 0;
        for (name, value) in [
            ("BASH_SOURCE", NAME),
            ("EUID", "0"),
            ("UID", "0"),
            ("IFS", " \t\n"),
            ("PATH", programs::DEFAULT_PATH),
        ] {
            self.initial_state.set(name, value.into());
        }
        self.extend_budget();
    }

    /// The position at which it last stopped, and its errors and unsupported features so far.
    pub fn observation(&self) -> &Observation {
        &self.replay_log.observation
    }

    /// The side effects to deliver to the script with the next result.
    pub fn side_effects(&mut self) -> &mut SideEffects {
        &mut self.replay_log.effects
    }

    /// The program that [`Syscall::Unknown`] asks for.
    pub fn call(&self) -> &ProgramCall {
        &self.replay_log.call
    }

    /// Its state when it last stopped.
    pub fn session(&self) -> &ShellSession {
        &self.last_state
    }

    /// Allows more steps. Call it when time has passed, so that a loop which waits can run for ever.
    pub fn extend_budget(&mut self) {
        self.max_steps = match self.procedure {
            Some(_) => (self.steps + budget::MAX_STEPS).min(budget::MAX_PROCEDURE_STEPS),
            None => self.max_steps + budget::STEPS_PER_WAIT,
        };
    }

    /// Whether supervisord would restart a server that it has started.
    pub(crate) fn has_supervisor(&self) -> bool {
        self.replay_log.has_supervisor
    }

    /// The scripts with CRLF line ends that it has run.
    pub(crate) fn crlf_scripts(&self) -> &[String] {
        &self.replay_log.crlf_scripts
    }
    /// Marks it as a dry run whose results are guesses, so that waiting loops are cut short.
    #[must_use]
    pub fn into_dry_run(mut self) -> ScriptRun {
        self.is_dry_run = true;
        self
    }
    /// Supplies the result of the last system call.
    pub fn answer(&mut self, answer: SyscallResult) {
        self.replay_log.record(answer);
    }
    /// Runs until the next system call, the end, or a limit.
    pub fn resume(&mut self) -> Pause {
        self.replay_log.rewind();
        let mut shell = run::Shell {
            state: self.initial_state.clone(),
            replay_log: &mut self.replay_log,
            start: &self.start,
            is_dry_run: self.is_dry_run,
            depth: 0,
            interactive: self.interactive,
            max_steps: self.max_steps,
        };
        let stop = match &self.procedure {
            Some(list) => shell.with_exit_trap(|shell| shell.list(list)),
            None => shell.call(&self.start.argv),
        };
        if let Err(ShellStop::Exceeded(limit)) = stop {
            shell.report_limit(limit);
        }
        if !matches!(stop, Err(ShellStop::Syscall(_))) {
            shell.replay_log.observation.position = shell.state.position;
        }
        self.steps = shell.state.steps;
        shell.replay_log.observation.last_write = shell.state.last_write;
        let status = shell.state.status;
        self.last_state = ShellSession::of(&shell.state);
        match stop {
            Err(ShellStop::Syscall(syscall)) => Pause::Syscall(syscall),
            Err(ShellStop::Exceeded(_) | ShellStop::TimedOut) => Pause::LimitExceeded,
            Err(ShellStop::Exit(code) | ShellStop::Return(code)) => Pause::Ended(code),
            Ok(()) | Err(ShellStop::Break(_) | ShellStop::Continue(_)) => Pause::Ended(status),
        }
    }
    /// Takes the output since the last call, in order.
    pub fn take_printed(&mut self) -> Vec<Output> {
        std::mem::take(&mut self.replay_log.pending_output)
    }
    /// The current files, by path.
    pub fn files(&self) -> &BTreeMap<String, Arc<str>> {
        self.last_state.files()
    }
}
