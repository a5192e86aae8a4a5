//! The I/O helpers of every `redis-cli --cluster` procedure: connecting, sending commands and printing.
//!
//! A procedure is replayed from its start after every answer ([`crate::cli::replay_log`]), so long-running parts go into
//! [`ManagerIo::run_cached`] or [`ManagerIo::for_each_cached`], which cache their results.
//!
//! In Redis: `clusterManagerNodeConnect`, `clusterManagerCheckRedisReply`, `clusterManagerLog`.

use crate::cli::KnownError;
use crate::cli::args::Options;
use crate::cli::io::{CliAnswer, Request};
use crate::cli::replay_log::{Flow, ReplayLog, Stop};
use crate::manager::node::ManagedNode;
use crate::manager::print::{PrintLevel, log};
use slotlab_common::primitives::{Argv, Reply};
use std::sync::Arc;

/// The fixed settings of a `--cluster` run.
#[derive(Clone, PartialEq, Debug)]
pub struct Job {
    /// The command line.
    pub options: Arc<Options>,
    /// Whether lines are coloured.
    pub colour: bool,
    /// Whether confirmation prompts are skipped.
    pub skips_prompts: bool,
}

impl Job {
    /// Whether the subcommand is `fix`.
    pub fn is_fix(&self) -> bool {
        self.options.cluster.as_ref().is_some_and(|command| command.name == "fix")
    }
}

/// The context of a `--cluster` procedure: its settings and its replay log.
#[derive(Debug)]
pub struct ManagerIo<'a> {
    /// The settings of the run.
    pub job: &'a Job,
    /// The log of the answers and output so far.
    pub replay_log: &'a mut ReplayLog,
}

/// The number of items whose results are cached as one entry of the replay log.
const BATCH: usize = 64;

/// The failure of a command: the node's error, or `None` if the connection broke.
pub type Failure = Option<String>;

impl ManagerIo<'_> {
    /// Prints a progress line, such as those that begin with `>>>`.
    pub fn info(&mut self, text: impl AsRef<str>) {
        log(self.replay_log, self.job.colour, PrintLevel::Info, text);
    }
    /// Prints a warning.
    pub fn warn(&mut self, text: impl AsRef<str>) {
        log(self.replay_log, self.job.colour, PrintLevel::Warn, text);
    }
    /// Prints an error.
    pub fn error(&mut self, text: impl AsRef<str>) {
        log(self.replay_log, self.job.colour, PrintLevel::Error, text);
    }
    /// Prints a success message.
    pub fn ok(&mut self, text: impl AsRef<str>) {
        log(self.replay_log, self.job.colour, PrintLevel::Success, text);
    }
    /// Prints an uncoloured message in the wording of this version.
    pub(crate) fn message(&mut self, text: impl AsRef<str>) {
        self.plain(self.replay_log.reword(text.as_ref()));
    }
    /// Prints text that is neither coloured nor reworded.
    pub fn plain(&mut self, text: impl Into<String>) {
        self.replay_log.print_stdout(text.into());
    }
    /// Prints the entries of all nodes, without indentation.
    pub fn show_nodes(&mut self, nodes: &[ManagedNode]) {
        for node in nodes {
            self.plain(format!("{}\n", node.describe(0)));
        }
    }
    /// Prints a node's error reply, in two lines.
    pub fn node_error(&mut self, node: &ManagedNode, error: &str) {
        self.error(format!("Node {} replied with error:\n{error}\n", node.address()));
    }
    /// Runs a part of a procedure and caches its result, so that replays skip it.
    pub fn run_cached<T: Clone + Send + Sync + 'static>(
        &mut self,
        part: impl FnOnce(&mut ManagerIo) -> Flow<T>,
    ) -> Flow<T> {
        if let Some(result) = self.replay_log.skip() {
            return Ok(result);
        }
        let mark = self.replay_log.begin();
        let result = part(self)?;
        self.replay_log.finish(mark, result.clone());
        Ok(result)
    }
    /// Runs `act` on each item in order, cached as by `run_cached`. Stops at the first `None` and returns the results so
    /// far.
    pub fn for_each_cached<T, R: Clone + Send + Sync + 'static>(
        &mut self,
        items: &[T],
        mut act: impl FnMut(&mut ManagerIo, &T) -> Flow<Option<R>>,
    ) -> Flow<Vec<R>> {
        let mut results = Vec::new();
        for batch in items.chunks(BATCH) {
            let done: Arc<[R]> = self.run_cached(|io| {
                let results = batch.iter().map(|item| io.run_cached(|io| act(io, item)));
                results.map_while(Result::transpose).collect()
            })?;
            results.extend(done.iter().cloned());
            if done.len() < batch.len() {
                break;
            }
        }
        Ok(results)
    }

    /// Ends the program.
    pub fn exit<T>(&self, code: i32) -> Flow<T> {
        Err(Stop::Exit(code))
    }

    /// Opens the connection to `node` and logs in if a password was given; whether that worked.
    pub fn connect(&mut self, node: &ManagedNode) -> Flow<bool> {
        let request =
            Request::Connect { link: node.link, host: node.host.to_string(), port: node.port };
        if let CliAnswer::NotConnected(why) = self.replay_log.request(request)? {
            self.replay_log.print_stderr(
                self.replay_log
                    .reword(&format!("Could not connect to Redis at {}: {why}\n", node.address())),
            );
            self.replay_log.mark_last(KnownError::of_connection(node.port, &why));
            return Ok(false);
        }
        let options = Arc::clone(&self.job.options);
        let Some(password) = &options.auth else { return Ok(true) };
        let words = ["AUTH"].into_iter().chain(options.user.as_deref()).chain([password.as_str()]);
        let login = Argv::new(words.map(|word| word.as_bytes().to_vec()));
        match self.call(node, login)? {
            Ok(_) => Ok(true),
            Err(failure) => {
                self.report(node, failure);
                Ok(false)
            }
        }
    }
    /// Prints the node's error, if there is one to print.
    pub fn report(&mut self, node: &ManagedNode, failure: Failure) {
        if let Some(error) = failure {
            self.node_error(node, &error);
        }
    }
    /// Sends a command. An error reply or a closed connection gives `Err`.
    pub fn call(
        &mut self,
        node: &ManagedNode,
        argv: impl Into<Argv>,
    ) -> Flow<Result<Reply, Failure>> {
        Ok(match self.replay_log.call(node.link, argv)? {
            None => Err(None),
            Some(Reply::Error(text)) => Err(Some(String::from_utf8_lossy(&text).into_owned())),
            Some(reply) => Ok(reply),
        })
    }
    /// Sends a command whose successful reply is a string.
    pub fn call_for_text(
        &mut self,
        node: &ManagedNode,
        argv: impl Into<Argv>,
    ) -> Flow<Result<String, Failure>> {
        Ok(self.call(node, argv)?.map(|reply| match reply {
            Reply::Simple(text) | Reply::Bulk(text) | Reply::Verbatim(text) => {
                String::from_utf8_lossy(&text).into_owned()
            }
            _ => String::new(),
        }))
    }
}

/// The number after `field:` in a reply of INFO or CLUSTER INFO.
pub fn info_number(info: &str, field: &str) -> Option<i64> {
    let line = info.lines().find_map(|line| line.strip_prefix(field)?.strip_prefix(':'))?;
    line.trim_end().parse().ok()
}
