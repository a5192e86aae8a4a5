//! Runs one command of an article's code block to its end, for the page and for `slotlab test`.
//!
//! The command advances the simulated clock itself, in fixed steps, so neither the playback speed nor the frame rate
//! affects its output. It runs once, after the wait that the article states, or else the pause that its output needs.

mod activity;
pub(super) mod delay;
pub(super) mod execution;
mod expected_log;
mod join;
mod pause;

use crate::Session;
use crate::article::Command;
use crate::article::compare::{Comparison, is_inspection, is_v1_heading};
use crate::article::wait::{Timing, sleep_us, without_comment};
use crate::session::block_command::NOT_CONNECTED;
use crate::session::block_command::{is_redis, skip_narration};
use crate::simulation::console::shell::command::is_shell_command;
use crate::simulation::run::Run;
use execution::{Execution, wait_until};
use pause::{Pause, PauseSearch};
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::Time;

/// The number of simulation events after which control returns to the page for a frame.
const EVENTS_PER_POLL: u64 = 300_000;

/// The cases in which a command is refused before it is typed: its prompt stands for a stopped or an unknown node. A
/// prompt that names a stopped node gets redis-cli's connection error in any case.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Refusals {
    pub(super) stopped_node: bool,
    pub(super) unknown_node: bool,
}

/// A command of an article, or of a `run` request.
#[derive(Clone, Debug, Deserialize)]
pub(super) struct BlockCommand {
    text: String,
    /// The target that its prompt names: `shell`, a node's `host:port` or port, or nothing.
    target: String,
    /// The article's output, which includes what was typed in answer to questions.
    output: Vec<String>,
    /// Whether it may be delayed until it would print the article's output.
    #[serde(skip)]
    may_pause: bool,
    /// Whether its questions must be answered automatically, because the next command is not an answer.
    #[serde(skip)]
    needs_answers: bool,
    #[serde(skip)]
    is_excerpt: bool,
    #[serde(skip)]
    timing: Timing,
    #[serde(skip)]
    refusals: Refusals,
    #[serde(skip)]
    is_other_host: bool,
    #[serde(skip)]
    skip_reason: Option<&'static str>,
    #[serde(skip)]
    is_v1_table: bool,
    #[serde(skip)]
    ignores_redirects: bool,
    /// Whether its prompt is `not connected>`.
    #[serde(skip)]
    is_unconnected: bool,
}

/// The result of a command.
#[derive(Debug, Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct BlockReply {
    id: u64,
    /// The output lines.
    pub lines: Vec<String>,
    /// Whether the command is still running.
    #[serde(rename = "open")]
    pub is_running: bool,
    /// Whether it has had an error, or is not simulated.
    pub failed: bool,
    /// Whether its prompt names an unknown node, so that it ran on another one.
    pub unknown_node: bool,
    /// The pause before it, in simulated milliseconds.
    #[serde(skip)]
    pub waited_ms: u64,
    /// Whether it needed a pause that the article does not state.
    #[serde(skip)]
    pub lacks_wait: bool,
    /// Whether a node has begun to join while it ran.
    #[serde(skip)]
    pub(super) has_join: bool,
    /// Whether it was still working when its time limit expired.
    #[serde(skip)]
    pub timed_out: bool,
    /// Whether it should have ended and has not, while the article does not show that.
    #[serde(skip)]
    pub hangs: bool,
    /// Whether a log line that the article shows below it never appeared.
    #[serde(skip)]
    lacks_log: bool,
    /// The differences between this output and the article's.
    #[serde(skip)]
    pub comparison: Comparison,
    /// The lines that are a question with its answer.
    #[serde(skip)]
    pub answered: Vec<String>,
    /// Whether a question got a `yes` that the article does not show.
    #[serde(skip)]
    pub assumed_yes: bool,
    /// A question that the article neither answers nor ends with.
    #[serde(skip)]
    pub unanswered: Option<String>,
}

/// A command that has started.
#[derive(Debug)]
pub(super) struct RunningCommand {
    command: BlockCommand,
    started: Time,
    was_playing: bool,
    pause: Pause,
    phase: Phase,
}

#[derive(Debug)]
enum Phase {
    Searching(Box<PauseSearch>),
    Waiting,
    Executing(Box<Execution>),
}

impl BlockCommand {
    pub(super) fn of(command: &Command, refusals: Refusals) -> BlockCommand {
        let Command { text, target, .. } = command;
        let is_v1_table =
            text.contains("docker-compose ") && command.output.iter().any(|it| is_v1_heading(it));
        let is_shell = target.is_empty() && is_inspection(text);
        BlockCommand {
            // Compose 1 also lists stopped containers.
            text: if is_v1_table { text.replacen(" ps", " ps -a", 1) } else { text.clone() },
            target: if is_shell { "shell".to_owned() } else { target.clone() },
            is_v1_table,
            ignores_redirects: command.ignores_redirects,
            is_unconnected: command.prompt.trim() == NOT_CONNECTED,
            skip_reason: command.skip_reason,
            timing: command.timing,
            refusals,
            is_other_host: command.is_other_host,
            output: command.output.clone(),
            may_pause: command.skip_reason.is_none(),
            needs_answers: !command.is_answered_next,
            is_excerpt: command.is_excerpt,
        }
    }

    fn has_stated_time(&self) -> bool {
        matches!(self.timing, Timing::Stated(_))
    }

    /// Starts the command. The error says why it cannot run.
    #[inline(never)]
    pub(super) fn start(self, session: &mut Session) -> Result<RunningCommand, String> {
        let run = session.run.as_ref().ok_or("nothing runs")?;
        let started = run.world().now();
        let phase =
            if self.may_pause && sleep_us(&self.text).is_none() && !is_fault(run, &self.text) {
                Phase::Searching(Box::new(PauseSearch::new(&self, session, started)))
            } else {
                Phase::Executing(Box::new(Execution::start(&self, session)?))
            };
        let was_playing = session.playback.playing;
        session.playback.pause();
        Ok(RunningCommand { command: self, started, was_playing, pause: Pause::default(), phase })
    }
}

impl RunningCommand {
    /// Does a bounded amount of work, and returns the reply to request `id` once the command has ended.
    #[inline(never)]
    pub(super) fn poll(&mut self, id: u64, session: &mut Session) -> Option<BlockReply> {
        let mut budget = EVENTS_PER_POLL;
        let reply = loop {
            match &mut self.phase {
                Phase::Searching(search) => {
                    self.pause = search.poll(&self.command, &mut budget)?;
                    search.leave_copies(session);
                    self.phase = Phase::Waiting;
                }
                Phase::Waiting => {
                    if !wait_until(
                        session,
                        self.started..self.started + self.pause.length,
                        &mut budget,
                    ) {
                        return None;
                    }
                    if 0 < self.pause.length.0 {
                        skip_narration(session);
                    }
                    match Execution::start(&self.command, session) {
                        Ok(execution) => self.phase = Phase::Executing(Box::new(execution)),
                        Err(error) => {
                            break BlockReply {
                                lines: vec![error],
                                failed: true,
                                ..BlockReply::default()
                            };
                        }
                    }
                    // The session's first command starts playback; remember that, and pause again.
                    self.was_playing |= session.playback.playing;
                    session.playback.pause();
                }
                Phase::Executing(execution) => {
                    break execution.poll(session, &self.pause.untruncated, &mut budget)?;
                }
            }
        };
        session.playback.play_if(self.was_playing);
        let waited_ms = self.pause.length.0;
        let lacks_wait = 0 < waited_ms && !self.command.has_stated_time();
        Some(BlockReply { id, waited_ms, lacks_wait, ..reply })
    }
}

/// Whether `text` is a fault directive. `kill` is a shell command instead if it has a signal, an expansion or a number
/// that names no node.
fn is_fault(run: &Run, text: &str) -> bool {
    let name = text.split_whitespace().next().unwrap_or_default();
    if name == "kill" {
        let first = text.split_whitespace().nth(1).unwrap_or_default();
        let is_process =
            first.starts_with(['-', '$', '`', '"', '%']) || first.parse::<u32>().is_ok();
        return !is_process || run.directive(without_comment(text)).is_ok();
    }
    let is_directive =
        slotlab_engine::script::DIRECTIVES.iter().any(|it| it.name == name && it.is_live());
    is_directive && name != "help" && !is_redis(name) && !is_shell_command(text)
}
