//! The entry point of the simulated `redis-cli`, which runs either a session or a `--cluster` command.

use crate::cli::args::parse;
use crate::cli::io::{CliAnswer, CliEnv, CliStep};
use crate::cli::pins::CreatePins;
use crate::cli::session::CliSession;
use crate::manager;
use crate::manager::ManagerProcess;
use slotlab_common::model::Profile;
use slotlab_common::primitives::Time;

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
        Process::of_version(Profile::default(), argv, env)
    }
    /// The command-line tool of a version, `valkey-cli` included.
    pub fn of_version(profile: Profile, argv: &[String], env: CliEnv) -> Process {
        let is_atomic =
            |word: &String| word == super::atomic::OPTION && profile.rules().cli_atomic_migration;
        let other_args: Vec<String> =
            argv.iter().filter(|word| !is_atomic(word)).cloned().collect();
        let mut process = match parse(&other_args) {
            Ok(mut options) if options.cluster.is_some() => {
                options.cluster_options.use_atomic_slot_migration = other_args.len() != argv.len();
                Process::Manager(manager::with_options(options, env))
            }
            Ok(options) => Process::Session(CliSession::with_options(options, env)),
            Err(early_exit) => Process::Session(CliSession::refused(early_exit)),
        };
        match &mut process {
            Process::Session(session) => session.set_profile(profile),
            Process::Manager(run) => run.replay_log.set_profile(profile),
        }
        process
    }

    /// Sets the pins that make `--cluster create` reproducible. `pins` is called only for `--cluster` commands.
    #[must_use]
    pub fn with_pins(mut self, pins: impl FnOnce() -> CreatePins) -> Process {
        if let Process::Manager(run) = &mut self {
            run.replay_log.pins = pins();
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
