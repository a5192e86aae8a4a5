//! The shell's interpreter: runs lists, conditions, loops, functions and pipelines.
//!
//! The commands of a pipeline and background jobs run one after another, each to its end. Only servers keep running
//! concurrently.

mod expand;
mod simple;
mod streams;

use super::arithmetic;
use super::budget::{MAX_NESTING, check};
use super::limit::Limit;
use super::pattern::Glob;
use super::state::ShellState;
use super::syntax::{AndOrList, CommandKind, CommandList, Connector, Pipeline, ShellCommand};
use crate::shell::replay_log::{ShellFlow, ShellReplayLog, ShellStop, Syscall, SyscallResult};
use slotlab_common::model::start::StartCommand;
use std::sync::Arc;

/// The maximum call depth of functions and scripts.
const MAX_CALL_DEPTH: u32 = 30;
/// In a dry run, a loop that waits for a guessed result ends after this many iterations.
const MAX_GUESSED_ITERATIONS: usize = 3;

/// A running script.
pub(super) struct Shell<'a> {
    pub(super) state: ShellState,
    pub(super) replay_log: &'a mut ShellReplayLog,
    pub(super) start: &'a StartCommand,
    /// Whether this is a dry run with guessed results, in which waiting loops are cut short.
    pub(super) is_dry_run: bool,
    /// The current nesting depth: see [`Shell::nested`].
    pub(super) depth: u32,
    /// Whether it runs a typed line.
    pub(super) interactive: bool,
    pub(super) max_steps: u64,
}

impl Shell<'_> {
    pub(super) fn syscall(&mut self, call: Syscall) -> ShellFlow<SyscallResult> {
        self.check_background(&call);
        let answer = self.replay_log.request(call, &mut self.state)?;
        let is_past_deadline =
            self.state.options.deadline_us.is_some_and(|at| at <= self.state.elapsed_us);
        if is_past_deadline { Err(ShellStop::TimedOut) } else { Ok(answer) }
    }
    /// Counts steps, and ends the script if it exceeds its limit.
    pub(super) fn charge_steps(&mut self, steps: usize) -> ShellFlow<()> {
        self.state.steps += steps as u64;
        check(self.state.steps < self.max_steps, Limit::Steps(self.max_steps))
    }
    /// Ends the script if it may not call another function or script.
    pub(super) fn check_call_depth(&self) -> ShellFlow<()> {
        check(self.state.call_depth <= MAX_CALL_DEPTH, Limit::Levels(MAX_CALL_DEPTH))
    }
    /// Runs `work` with a glob pattern, and counts the cost of matching as steps.
    pub(super) fn with_glob<T>(
        &mut self,
        pattern: &str,
        work: impl FnOnce(&mut Self, &Glob) -> ShellFlow<T>,
    ) -> ShellFlow<T> {
        let glob = Glob::new(pattern);
        let result = work(self, &glob)?;
        self.charge_steps(glob.steps_used()?).map(|()| result)
    }
    /// Runs an operation that may recurse, enforcing the nesting limit.
    pub(super) fn nested<T>(
        &mut self,
        run: impl FnOnce(&mut Self) -> ShellFlow<T>,
    ) -> ShellFlow<T> {
        check(self.depth < MAX_NESTING, Limit::Levels(MAX_NESTING))?;
        self.depth += 1;
        let result = run(self);
        self.depth -= 1;
        result
    }

    pub(super) fn list(&mut self, list: &CommandList) -> ShellFlow<()> {
        let (mut block, from) = self.replay_log.enter(&mut self.state);
        for (at, item) in list.iter().enumerate().skip(from) {
            self.item(item)?;
            self.replay_log.checkpoint_if_costly(&mut block, at + 1, &self.state);
        }
        Ok(())
    }

    fn item(&mut self, item: &AndOrList) -> ShellFlow<()> {
        if !item.background {
            return self.chain(item);
        }
        self.in_subshell(|shell| {
            shell.state.background = true;
            shell.chain(item)
        })?;
        self.state.status = 0;
        Ok(())
    }

    fn chain(&mut self, item: &AndOrList) -> ShellFlow<()> {
        let pipelines = std::iter::once(&item.first).chain(item.rest.iter().map(|(_, next)| next));
        let connectors =
            std::iter::once(None).chain(item.rest.iter().map(|(connector, _)| Some(*connector)));
        let last = item.rest.len();
        for (at, (connector, pipeline)) in connectors.zip(pipelines).enumerate() {
            let should_run = match connector {
                None => true,
                Some(Connector::IfTrue) => self.state.status == 0,
                Some(Connector::IfFalse) => self.state.status != 0,
            };
            if !should_run {
                continue;
            }
            let was_in_condition = std::mem::replace(&mut self.state.in_condition, true);
            self.state.in_condition = was_in_condition || at != last || pipeline.negated;
            let result = self.pipeline(pipeline);
            let is_status_tested =
                std::mem::replace(&mut self.state.in_condition, was_in_condition);
            result?;
            if !is_status_tested && self.state.status != 0 && !is_compound(pipeline) {
                self.command_failed()?;
            }
        }
        Ok(())
    }

    fn pipeline(&mut self, pipeline: &Pipeline) -> ShellFlow<()> {
        let Some((last, upstream)) = pipeline.commands.split_last() else { return Ok(()) };
        let (input, reads_terminal) = (self.state.input.clone(), self.state.reads_terminal);
        let yes_output = self.state.yes_output.clone();
        let (mut failure, mut statuses) = (0, Vec::new());
        for command in upstream {
            self.fill_pipe(command)?;
            statuses.push(self.state.status);
            if self.state.pipefail && self.state.status != 0 {
                failure = self.state.status;
            }
        }
        match upstream {
            [] => self.command(last)?,
            _ => {
                self.in_subshell(|shell| shell.command(last))?;
                (self.state.input, self.state.reads_terminal) = (input, reads_terminal);
                self.state.yes_output = yes_output;
            }
        }
        statuses.push(self.state.status);
        self.state.pipe_status = statuses;
        if self.state.status == 0 {
            self.state.status = failure;
        }
        if pipeline.negated {
            self.state.status = i32::from(self.state.status == 0);
        }
        Ok(())
    }

    /// Makes a command's output the standard input.
    fn fill_pipe(&mut self, command: &ShellCommand) -> ShellFlow<()> {
        let (mut block, from) = self.replay_log.enter_part(&mut self.state);
        if from == 0 {
            let text =
                self.capture_output(|shell| shell.in_subshell(|shell| shell.command(command)))?;
            let endless = self.state.yes_output.clone().filter(|it| **it == text);
            self.state.input = endless.unwrap_or_else(|| text.into());
            self.state.reads_terminal = false;
            self.replay_log.checkpoint_if_costly(&mut block, 1, &self.state);
        }
        Ok(())
    }

    /// Runs `run` in a subshell. Variables, options and the directory are restored afterwards, but file changes remain.
    pub(super) fn in_subshell(
        &mut self,
        run: impl FnOnce(&mut Self) -> ShellFlow<()>,
    ) -> ShellFlow<()> {
        let before = self.state.clone();
        self.suspend_error_trap();
        let result = self.with_exit_trap(run);
        let state = &mut self.state;
        state.options = before.options;
        state.position.caller = before.position.caller;
        state.variables = before.variables;
        state.functions = before.functions;
        state.args = before.args;
        state.folder = before.folder;
        state.background = before.background;
        state.errexit = before.errexit;
        state.in_condition = before.in_condition;
        state.is_bash = before.is_bash;
        state.xpg_echo = before.xpg_echo;
        state.pipefail = before.pipefail;
        result
    }

    pub(super) fn command(&mut self, command: &ShellCommand) -> ShellFlow<()> {
        if command.line != 0 {
            self.state.position.line = command.line;
        }
        self.charge_steps(1)?;
        if let CommandKind::Simple { words, .. } = &command.kind
            && let [only] = words.as_slice()
            && only.literal() == Some("exec")
        {
            // `exec` without a command applies its redirections to the rest of the script.
            return self.redirect(&command.redirects).map(|_| ());
        }
        self.nested(|shell| {
            shell.redirected(&command.redirects, |shell| shell.run_kind(&command.kind))
        })
    }

    fn run_kind(&mut self, kind: &CommandKind) -> ShellFlow<()> {
        match kind {
            CommandKind::Simple { assigns, words } => return self.simple(assigns, words),
            CommandKind::Group(list) => return self.list(list),
            CommandKind::Subshell(list) => return self.in_subshell(|shell| shell.list(list)),
            CommandKind::If { branches, otherwise } => {
                for (test, body) in branches {
                    if self.run_condition(test)? {
                        return self.list(body);
                    }
                }
                self.state.status = 0;
                return otherwise.as_ref().map_or(Ok(()), |body| self.list(body));
            }
            CommandKind::Loop { until, test, body } => return self.while_loop(*until, test, body),
            CommandKind::For { name, words, body } => {
                self.for_each(name, words.as_deref(), body)?
            }
            CommandKind::ArithmeticFor { parts: [first, test, step], body } => {
                self.number(first)?;
                self.repeat(|shell, round| {
                    if round != 0 {
                        shell.number(step)?;
                    }
                    if shell.expand_to_string(test)?.trim().is_empty() || shell.number(test)? != 0 {
                        return shell.list(body).map(|()| true);
                    }
                    Ok(false)
                })?;
            }
            CommandKind::Case { word, arms } => {
                let text = self.expand_to_string(word)?;
                self.state.status = 0;
                for (patterns, body) in arms {
                    for wanted in patterns {
                        let wanted = self.pattern(wanted)?;
                        if self.with_glob(&wanted, |_, glob| Ok(glob.matches(&text)))? {
                            return self.list(body);
                        }
                    }
                }
            }
            CommandKind::Function { name, body } => {
                Arc::make_mut(&mut self.state.functions).insert(name.clone(), body.clone());
                self.state.status = 0;
            }
            CommandKind::Test(words) => self.state.status = i32::from(!self.test_words(words)?),
            CommandKind::Arithmetic(word) => self.state.status = i32::from(self.number(word)? == 0),
        }
        Ok(())
    }

    fn for_each(
        &mut self,
        name: &str,
        words: Option<&[super::syntax::Word]>,
        body: &CommandList,
    ) -> ShellFlow<()> {
        // Recorded runs depend on this count, through `$RANDOM`.
        self.state.blocks_entered += u64::from(self.interactive);
        let (mut block, from) = self.replay_log.enter_part(&mut self.state);
        if from == 0 {
            let values = match words {
                Some(words) => self.words(words)?.into(),
                None => self.state.args.get(1..).unwrap_or_default().into(),
            };
            self.state.loop_values.push(values);
            self.replay_log.checkpoint_if_costly(&mut block, 1, &self.state);
        }
        let values = self.state.loop_values.pop().unwrap_or_default();
        self.state.status = 0;
        self.repeat(|shell, round| {
            let Some(value) = values.get(round) else { return Ok(false) };
            shell.state.set(name, value.clone());
            shell.list(body).map(|()| true)
        })
    }

    pub(super) fn number(&mut self, word: &super::syntax::Word) -> ShellFlow<i64> {
        let text = self.expand_to_string(word)?;
        match arithmetic::value(&mut self.state, &text)? {
            Some(value) => Ok(value),
            None => {
                // These are valid in bash.
                if text.contains(['[', '#', '%', '='])
                    || ["**", "++", "--"].iter().any(|it| text.contains(it))
                {
                    self.note_unsupported(&format!("(({text}))"));
                }
                self.print_error(&format!("sh: {text}: arithmetic syntax error\n"))?;
                Err(ShellStop::Exit(2))
            }
        }
    }

    /// Runs a list as a condition, so that `set -e` does not apply, and returns whether it succeeded.
    fn run_condition(&mut self, list: &CommandList) -> ShellFlow<bool> {
        let before = std::mem::replace(&mut self.state.in_condition, true);
        let result = self.list(list);
        self.state.in_condition = before;
        result.map(|()| self.state.status == 0)
    }

    /// `while` and `until`.
    fn while_loop(&mut self, until: bool, test: &CommandList, body: &CommandList) -> ShellFlow<()> {
        let is_infinite = !until && is_true(test);
        let mut status = 0;
        self.repeat(|shell, round| {
            let syscalls_before = shell.state.answered_syscalls;
            let holds = shell.run_condition(test)? != until;
            let made_syscall = syscalls_before != shell.state.answered_syscalls;
            if shell.is_dry_run
                && MAX_GUESSED_ITERATIONS <= round
                && holds
                && (made_syscall || is_infinite)
            {
                // An infinite loop that has not hit a `break` runs for ever. Any other loop is assumed to get what it
                // waits for.
                return if is_infinite {
                    shell.syscall(Syscall::BlockForever).map(|_| false)
                } else {
                    Ok(false)
                };
            }
            if holds {
                shell.list(body)?;
                status = shell.state.status;
            }
            Ok(holds)
        })?;
        self.state.status = status;
        Ok(())
    }

    /// Runs the iterations of a loop until `round` returns false, handling `break`, `continue` and checkpoints.
    pub(super) fn repeat(
        &mut self,
        mut round: impl FnMut(&mut Self, usize) -> ShellFlow<bool>,
    ) -> ShellFlow<()> {
        let (mut block, from) = self.replay_log.enter(&mut self.state);
        for at in from.. {
            self.charge_steps(1)?;
            match round(self, at) {
                Ok(true) | Err(ShellStop::Continue(0 | 1)) => {}
                Ok(false) | Err(ShellStop::Break(0 | 1)) => break,
                Err(ShellStop::Continue(levels)) => return Err(ShellStop::Continue(levels - 1)),
                Err(ShellStop::Break(levels)) => return Err(ShellStop::Break(levels - 1)),
                Err(other) => return Err(other),
            }
            self.replay_log.save_checkpoint(&mut block, at + 1, &self.state);
        }
        Ok(())
    }
}

/// Whether its status is that of a command inside it, to which `set -e` was applied already.
fn is_compound(pipeline: &Pipeline) -> bool {
    use CommandKind::{ArithmeticFor, Case, For, Group, If, Loop};
    let [command] = &pipeline.commands[..] else { return false };
    matches!(
        command.kind,
        Group(_) | If { .. } | Loop { .. } | For { .. } | ArithmeticFor { .. } | Case { .. }
    )
}

/// Whether a test is `true`, `:` or `[ 1 ]`.
fn is_true(test: &CommandList) -> bool {
    let [AndOrList { first: Pipeline { negated: false, commands }, rest, .. }] = &**test else {
        return false;
    };
    let [ShellCommand { kind: CommandKind::Simple { words, .. }, .. }] = commands.as_slice() else {
        return false;
    };
    let words: Option<Vec<&str>> = words.iter().map(expand::literal_text).collect();
    rest.is_empty()
        && words.is_some_and(|words| matches!(words.as_slice(), ["true" | ":"] | ["[", _, "]"]))
}
