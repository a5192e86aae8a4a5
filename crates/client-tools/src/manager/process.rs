//! The whole of `redis-cli`, whichever way it was called.

use crate::cli::args::parse_with_modes;
use crate::cli::io::{CliAnswer, CliEnv, CliStep};
use crate::cli::session::CliSession;
use crate::manager;
use crate::manager::ManagerProcess;
use crate::words::Time;

/// A `redis-cli` process. A clone of it goes on separately.
#[derive(Clone, Debug)]
pub enum Process {
    /// It talks to one node at a time.
    Session(CliSession),
    /// It runs a `--cluster` command.
    Manager(ManagerProcess),
}

impl Process {
    /// `redis-cli` with these arguments (without the program's name).
    pub fn new(argv: &[String], env: CliEnv) -> Process {
        match parse_with_modes(argv) {
            Ok((options, _)) if options.cluster.is_some() => {
                Process::Manager(manager::with_options(options, env))
            }
            Ok((options, modes)) => Process::Session(CliSession::with_modes(options, modes, env)),
            Err(ended) => Process::Session(CliSession::refused(ended)),
        }
    }
    /// The node that it talks to, if it talks to one.
    pub fn address(&self) -> Option<(&str, i32)> {
        match self {
            Process::Session(session) => session.address(),
            Process::Manager(_) => None,
        }
    }
    /// Runs until the first request.
    pub fn start(&mut self, now: Time) -> CliStep {
        match self {
            Process::Session(session) => session.start(now),
            Process::Manager(run) => run.start(now),
        }
    }
    /// Takes the answer to the last request and runs until the next one.
    pub fn resume(&mut self, now: Time, answer: CliAnswer) -> CliStep {
        match self {
            Process::Session(session) => session.resume(now, answer),
            Process::Manager(run) => run.resume(now, answer),
        }
    }
}
