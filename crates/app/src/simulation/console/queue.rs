//! Queues console commands until the previous one has finished. They are not part of a run until they are typed into
//! it.

use super::pasted_lines::{self, Command, Recipient};
use super::shell::availability;
use super::shell::command::is_shell_command;
use super::shell::reply::ShellReply;
use super::terminal::Foreground;
use crate::simulation::run::Run;
use crate::simulation::run::log_index::until;
use slotlab_common::primitives::{Millis, Time};
use slotlab_engine::sim::AwaitedInput;
use slotlab_engine::sim::terminal::docker::lifecycle::{LifecycleStep, StepCompletion};
use slotlab_engine::sim::{Action, ContainerEvent, EntryKind};
use std::collections::VecDeque;

/// The maximum number of queued commands.
pub(crate) const MAX_COMMANDS: usize = 1000;
/// The longest pasted text, in bytes.
pub(crate) const MAX_BYTES: usize = 100_000;
/// How long to wait for a Docker command to take effect on its containers.
const DOCKER_TIMEOUT: Millis = Millis(30_000);

/// The commands that were typed or pasted and have not run yet.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct CommandQueue {
    commands: VecDeque<Command>,
    /// A command that needs more lines.
    pub(crate) unfinished: Option<Command>,
    /// The number of lines in the last text that were skipped as output.
    pub(crate) skipped: usize,
    /// Whether the last text was too long.
    pub(crate) is_refused: bool,
    /// Whether several commands were added at once. Each then waits for the previous reply, however long that takes.
    is_batch: bool,
    /// Whether the simulation has already been advanced to unblock the first command.
    pub(crate) has_fast_forwarded: bool,
    /// Whether the last text was pasted and ran at once. An Enter after it must not accept the suggestion.
    pub(crate) was_pasted: bool,
}

/// The reason why the next command cannot run yet.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Blocker {
    Docker,
    Program,
    /// The user's answer to a question.
    Question,
}

impl CommandQueue {
    pub(crate) fn len(&self) -> usize {
        self.commands.len()
    }

    /// Adds the commands of a text. A single line answers an open question first.
    pub(crate) fn add(&mut self, text: &str, for_shell: bool, awaits_answer: bool) {
        self.is_refused =
            MAX_BYTES < text.len() || MAX_COMMANDS < self.len() + text.lines().count();
        if self.is_refused {
            return;
        }
        let parsed = pasted_lines::split(text, self.unfinished.take(), for_shell && !awaits_answer);
        self.is_batch = 1 < parsed.complete.len() || self.is_batch && !self.commands.is_empty();
        (self.unfinished, self.skipped) = (parsed.unfinished, parsed.skipped);
        match &parsed.complete[..] {
            [answer] if awaits_answer && is_answer(answer) => {
                self.commands.push_front(answer.clone())
            }
            _ => self.commands.extend(parsed.complete),
        }
    }

    /// Makes a command the next one. It waits for the reply to the previous command.
    pub(crate) fn push_front(&mut self, command: Command) {
        self.is_batch = true;
        self.commands.push_front(command);
    }

    /// The reason why the first command cannot run yet, if any.
    pub(crate) fn blocker(&self, run: &Run) -> Option<Blocker> {
        let next = self.commands.front()?;
        let is_asked = || self.is_batch && is_question(run) && !is_answer(next);
        unfinished_work(run, self.is_batch).or_else(|| is_asked().then_some(Blocker::Question))
    }

    /// The first command, if it may run.
    pub(crate) fn pop(&mut self, run: &Run) -> Option<Command> {
        if self.blocker(run).is_some() {
            return None;
        }
        self.has_fast_forwarded = false;
        self.commands.pop_front()
    }
}

/// The previous command's unfinished work, if it will end by itself. Only a batch waits for a reply at redis-cli's
/// prompt.
pub(crate) fn unfinished_work(run: &Run, is_batch: bool) -> Option<Blocker> {
    if docker_is_busy(run) {
        return Some(Blocker::Docker);
    }
    let Some(Foreground::Cli(client)) = run.foreground() else { return None };
    let view = run.world().clients().find(|view| view.id == client)?;
    if view.prompt.is_some() {
        return None;
    }
    // Do not wait for a program that never ends by itself; treat it as running in another terminal.
    let repeats = last_line(run).is_some_and(|line| line.contains(" -r -1"));
    let reads_commands =
        run.branch_data().terminals.get(client).is_some_and(|terminal| terminal.is_interactive);
    let is_endless = view.is_listening
        || repeats
        || availability::awaited_server(run, client).is_some()
        || reads_commands && !is_batch;
    (!is_endless).then_some(Blocker::Program)
}

fn is_answer(command: &Command) -> bool {
    command.recipient == Recipient::Any && !is_shell_command(&command.text)
        || command.text.trim() == "yes"
}

/// Whether the foreground program is waiting for the answer to a question rather than for a command.
pub(crate) fn is_question(run: &Run) -> bool {
    let Some(Foreground::Cli(client)) = run.foreground() else { return false };
    let awaited = run.world().clients().find(|view| view.id == client).and_then(|view| view.awaits);
    matches!(awaited, Some(AwaitedInput::Confirmation | AwaitedInput::Answer))
}

/// The line that was typed last, if a shell got it.
pub(crate) fn last_line(run: &Run) -> Option<&str> {
    let log = run.log();
    match &log[*until(run.index().typed(), log.len()).last()?].kind {
        EntryKind::Action(Action::Shell { line, .. }) => Some(line),
        _ => None,
    }
}

/// Whether the last line was a Docker command that is not done yet.
fn docker_is_busy(run: &Run) -> bool {
    let log = run.log();
    let Some(&log_index) = until(run.index().typed(), log.len()).last() else { return false };
    let Some(ShellReply::Plan(plan)) = run.reply(&log[log_index]) else { return false };
    let is_pending = |step: &LifecycleStep| {
        done_at(run, log_index, step).is_none()
            || run.world().state(step.ix) == slotlab_engine::sim::ContainerState::Loading
    };
    run.world().now() < log[log_index].at + DOCKER_TIMEOUT && plan.steps.iter().any(is_pending)
}

/// The time at which a step of the Docker command at `log_index` completed, if it has.
pub(crate) fn done_at(run: &Run, log_index: usize, step: &LifecycleStep) -> Option<Time> {
    let log = run.log();
    if step.completion == StepCompletion::Now {
        return Some(log[log_index].at);
    }
    let indexes = run.index().of(step.ix);
    let after = &indexes[indexes.partition_point(|&at| at <= log_index)..];
    let mut after = after.iter().take_while(|&&at| at < log.len()).map(|&at| &log[at]);
    let completes_step = |kind: &EntryKind| {
        matches!(
            (step.completion, kind),
            (
                StepCompletion::Ended,
                EntryKind::Container(ContainerEvent::Exited(_) | ContainerEvent::PowerLost)
            ) | (StepCompletion::Started, EntryKind::Container(ContainerEvent::Started))
                | (StepCompletion::Removed, EntryKind::Container(ContainerEvent::Removed))
        )
    };
    after.find(|entry| completes_step(&entry.kind)).map(|entry| entry.at)
}
