//! The shell: what `command`, `entrypoint`, a mounted script or a Dockerfile does beside Redis.
//!
//! [`ScriptRun`] asks for one thing at a time and is resumed with the answer: by the world in virtual time, or by
//! who reads a project and only wants to know which servers it starts. Everything else it does itself, on
//! files that exist only here.
//!
//! Invariants: pure and deterministic; what it may do is bounded, however the script goes on; a program or a
//! construct that is not known is asked about ([`Syscall::Unknown`]), so that nobody takes a guess for a fact.
//! Absent: two things at a time. What is put into the background runs to its end first; servers are others'.

mod awk;
mod braces;
mod budget;
mod date;
mod number;
mod own;
mod parse;
mod pattern;
mod ping;
mod print;
mod programs;
mod regex;
mod run;
mod sed;
mod state;
mod syntax;
mod tape;
mod test;
mod text;
mod tools;

pub use programs::program;
pub use tape::{Syscall, SyscallResult};
pub use tools::is_program;

use crate::shapes::start::Start;
use crate::words::order::Gather;
use state::{ShellState, Target, Variable};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use tape::{ShellStop, ShellTape};

/// Why a script does not go on by itself.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Pause {
    /// It needs this.
    Ask(Syscall),
    /// It has ended with this exit code.
    Ended(i32),
    /// It has done more than is allowed here.
    Spent,
}

/// A script that runs. A clone of it goes on separately.
#[derive(Clone, Debug)]
pub struct ScriptRun {
    start: Arc<Start>,
    first: ShellState,
    tape: ShellTape,
    /// Whether its answers are guesses.
    guesses: bool,
    /// The files when it last stopped.
    files: Arc<BTreeMap<String, Arc<str>>>,
}

impl ScriptRun {
    /// What a container starts with.
    pub fn new(start: Start) -> ScriptRun {
        let exported = |value: &String| Variable { values: vec![value.clone()], exported: true };
        let mut variables: BTreeMap<String, Variable> =
            start.variables.iter().map(|(name, value)| (name.clone(), exported(value))).gather();
        variables.entry("HOSTNAME".into()).or_insert_with(|| exported(&start.hostname));
        let files: BTreeMap<String, Arc<str>> = start
            .files
            .iter()
            .map(|(path, text)| (path.clone(), Arc::from(text.as_str())))
            .gather();
        let folders =
            ["/data", "/tmp", "/etc", "/usr/local/bin", "/var/lib", "/root", "/opt", "/run"];
        let folders: BTreeSet<String> =
            folders.iter().map(|path| (*path).to_owned()).chain([start.folder.clone()]).gather();
        let files = Arc::new(files);
        let first = ShellState {
            variables: Arc::new(variables),
            functions: Arc::default(),
            args: Arc::new(vec!["sh".into()]),
            files: files.clone(),
            folders: Arc::new(folders),
            folder: start.folder.clone(),
            status: 0,
            out: Target::Shown { error: false },
            err: Target::Shown { error: true },
            input: start.input.as_str().into(),
            caught: Vec::new(),
            shown: 0,
            entered: 0,
            steps: 0,
            calls: 0,
            bash: false,
            stops_at_errors: false,
            tested: false,
            background: false,
            servers: 0,
        };
        ScriptRun {
            start: Arc::new(start),
            first,
            tape: ShellTape::default(),
            guesses: false,
            files,
        }
    }
    /// The same, for somebody who answers with guesses: loops that wait end in time.
    #[must_use]
    pub fn guessing(mut self) -> ScriptRun {
        self.guesses = true;
        self
    }
    /// Takes the answer to what was asked last.
    pub fn hear(&mut self, answer: SyscallResult) {
        self.tape.record(answer);
    }
    /// Goes on as far as it can.
    pub fn go(&mut self) -> Pause {
        self.tape.rewind();
        let mut shell = run::Shell {
            state: self.first.clone(),
            tape: &mut self.tape,
            start: &self.start,
            guesses: self.guesses,
            open: 0,
        };
        let stop = shell.call(&self.start.argv);
        let status = shell.state.status;
        self.files = shell.state.files;
        match stop {
            Err(ShellStop::Ask(ask)) => Pause::Ask(ask),
            Err(ShellStop::Spent) => Pause::Spent,
            Err(ShellStop::Exit(code) | ShellStop::Return(code)) => Pause::Ended(code),
            Ok(()) | Err(ShellStop::Break(_) | ShellStop::Continue(_)) => Pause::Ended(status),
        }
    }
    /// What it printed since this was last asked, in order; whether it is an error.
    pub fn take_printed(&mut self) -> Vec<(bool, String)> {
        std::mem::take(&mut self.tape.fresh)
    }
    /// All files as it has left them so far, by path.
    pub fn files(&self) -> &BTreeMap<String, Arc<str>> {
        &self.files
    }
}
