//! The entry point of the simulated `redis-cli`, which runs either a session or a `--cluster` command.

use crate::cli::args::parse_with_modes;
use crate::cli::io::{CliAnswer, CliEnv, CliStep};
use crate::cli::pins::CreatePins;
use crate::cli::session::CliSession;
use crate::manager;
use crate::manager::ManagerProcess;
use crate::model::Profile;
use crate::primitives::Time;

/// A `redis-cli` process. A clone continues independently.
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
    /// The command-line tool of a version, `valkey-cli` included.
    pub fn of_version(profile: Profile, argv: &[String], env: CliEnv) -> Process {
        let is_atomic =
            |word: &String| word == super::atomic::OPTION && profile.rules().cli_atomic_migration;
        let others: Vec<String> = argv.iter().filter(|word| !is_atomic(word)).cloned().collect();
        let mut process = Process::new(&others, env);
        match &mut process {
            Process::Session(session) => session.set_profile(profile),
            Process::Manager(run) => {
                run.tape.set_profile(profile);
                run.tape.migrates_atomically = others.len() != argv.len();
            }
        }
        process
    }

    /// Sets the pins that make `--cluster create` reproducible. `pins` is called only for `--cluster` commands.
    #[doc(hidden)]
    #[must_use]
    pub fn with_pins(mut self, pins: impl FnOnce() -> CreatePins) -> Process {
        if let Process::Manager(run) = &mut self {
            run.tape.pins = pins();
        }
        self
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
