//! `redis-cli --cluster`, as readable procedures, one file for each command.
//!
//! [`start`] creates a [`ManagerProcess`]. The simulation carries out its I/O requests ([`crate::cli::Request`]) one at
//! a time until it exits. Given the node IDs and the current second, its output is a pure function of the answers.
//!
//! In Redis: `clusterManagerMode` and everything named `clusterManager*` in redis-cli.c.

pub mod add_node;
pub mod affinity;
pub mod allocate;
pub mod apply;
pub mod assign;
mod atomic;
pub mod attempt;
pub mod backup;
pub mod balance;
pub mod call;
pub mod check;
pub mod cluster;
pub mod commands;
pub mod create;
pub mod del_node;
pub mod draft;
pub mod findings;
pub mod fix_coverage;
pub mod fix_open;
pub mod glibc_rand;
pub mod import;
pub mod info;
pub mod join;
pub mod load;
pub mod migrate;
pub mod move_slot;
pub mod node;
pub mod owners;
pub mod plan;
pub mod print;
mod process;
pub mod prompt;
pub mod rebalance;
pub mod reshard;
pub mod reshard_plan;
pub mod set_timeout;
pub mod shell;
pub mod siphash_dict;

pub use process::Process;

use crate::cli::args::{EarlyExit, Options, parse};
use crate::cli::io::{CliAnswer, CliEnv, CliStep};
use crate::cli::replay_log::{ReplayLog, Stop};
use shell::{Job, ManagerIo};
use slotlab_common::primitives::Time;
use std::sync::Arc;

/// A running `redis-cli --cluster` command. A clone continues independently.
#[derive(Clone, Debug)]
pub struct ManagerProcess {
    job: Result<Job, EarlyExit>,
    replay_log: ReplayLog,
}

/// A run of `redis-cli` with these arguments (without the program's name).
pub fn start(argv: &[String], env: CliEnv) -> ManagerProcess {
    let job = parse(argv).map(|options| job(options, env));
    ManagerProcess { job, replay_log: ReplayLog::default() }
}

/// Creates a run from options that are already parsed.
pub fn with_options(options: Options, env: CliEnv) -> ManagerProcess {
    ManagerProcess { job: Ok(job(options, env)), replay_log: ReplayLog::default() }
}

fn job(options: Options, env: CliEnv) -> Job {
    let skips_prompts = options.cluster_options.yes || env.yes_env;
    Job { options: Arc::new(options), colour: env.term_xterm, skips_prompts }
}

impl ManagerProcess {
    /// Runs until the first request.
    pub fn start(&mut self, now: Time) -> CliStep {
        self.replay_log = self.replay_log.restarted(now);
        self.advance()
    }
    /// Takes the answer to the last request and runs until the next one.
    pub fn resume(&mut self, now: Time, answer: CliAnswer) -> CliStep {
        self.replay_log.record(now, answer);
        self.advance()
    }

    /// The command that `--cluster call` sends to each node.
    pub fn call_command(&self) -> Option<&[String]> {
        let command = self.job.as_ref().ok()?.options.cluster.as_ref()?;
        command.args.get(1..).filter(|_| command.name == "call")
    }

    /// Runs the whole command again from its start. The log supplies the replies that have arrived so far, and the run
    /// stops at the first request that has none. The command can therefore be written as sequential code.
    fn advance(&mut self) -> CliStep {
        let ManagerProcess { job, replay_log } = self;
        replay_log.rewind();
        let ended = match job {
            Ok(job) => commands::run(&mut ManagerIo { job, replay_log }),
            Err(ended) => {
                replay_log.message(ended.stream, &ended.text);
                Ok(ended.code)
            }
        };
        replay_log.step(ended.map_or_else(|stop| stop, Stop::Exit))
    }
}
