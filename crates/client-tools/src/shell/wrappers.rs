//! `env`, `gosu`, `xargs` and `timeout`: programs that run another one.
//!
//! Exit codes: 124 after a timeout, 137 if its signal is KILL, 127 for no such program, 123 if an `xargs` call fails.

use super::parse;
use super::run::Shell;
use super::tools::parse_seconds;
use crate::shell::replay_log::{ShellFlow, ShellStop};

impl Shell<'_> {
    /// `timeout [-s SIGNAL] [-k DURATION] DURATION program words`
    pub(super) fn timeout(&mut self, mut words: &[String]) -> ShellFlow<()> {
        let mut timeout_status = 124;
        loop {
            words = match words {
                [flag, rest @ ..]
                    if flag == "--foreground" || flag.starts_with("--kill-after=") =>
                {
                    rest
                }
                [flag, value, rest @ ..] if flag == "-k" || flag == "-s" => {
                    if flag == "-s" && ["9", "KILL", "SIGKILL"].contains(&value.as_str()) {
                        timeout_status = 137;
                    }
                    rest
                }
                _ => break,
            };
        }
        let limit = words.split_off_first().map_or("", String::as_str);
        let Some(seconds) = parse_seconds(limit) else {
            return self.not_simulated(&format!("timeout {limit}"));
        };
        if let Some(name) = words.first().filter(|name| self.state.functions.contains_key(*name)) {
            return self.fail(
                127,
                &format!("timeout: failed to run command '{name}': No such file or directory\n"),
            );
        }
        let before = self.state.clone();
        let outer_deadline = before.options.deadline_us;
        let own_deadline =
            (0.0 < seconds).then(|| before.elapsed_us.saturating_add((seconds * 1e6) as u64));
        let result = self.in_subshell(|shell| {
            shell.state.options.deadline_us = own_deadline.into_iter().chain(outer_deadline).min();
            shell.call(words)
        });
        let state = &mut self.state;
        if result != Err(ShellStop::TimedOut)
            || outer_deadline.is_some_and(|at| at <= state.elapsed_us)
        {
            return result;
        }
        state.captures.truncate(before.captures.len());
        (state.stdout, state.stderr, state.call_depth, state.status) =
            (before.stdout, before.stderr, before.call_depth, timeout_status);
        (state.input, state.reads_terminal) = (before.input, before.reads_terminal);
        Ok(())
    }

    /// `gosu user[:group] program words`
    pub(super) fn as_user(&mut self, user: &str, argv: &[String]) -> ShellFlow<()> {
        let Some((name, words)) = argv.split_first() else { return Ok(()) };
        let user = user.split(':').next().filter(|it| !["root", "0"].contains(it));
        let before = std::mem::replace(&mut self.state.user, user.map(Into::into));
        let result = self.nested(|shell| shell.call_program(name, words, argv));
        self.state.user = before;
        result
    }

    /// The name and the ID of the current user. A named user gets the ID of `redis` in the official images.
    pub(super) fn user(&self) -> (String, u32) {
        match self.state.user.as_deref() {
            Some(user) => (user.to_owned(), user.parse().unwrap_or(999)),
            None => ("root".to_owned(), 0),
        }
    }

    /// `env A=b program words`
    pub(super) fn with_environment(&mut self, words: &[String]) -> ShellFlow<()> {
        let before = self.state.variables.clone();
        let mut words = words;
        while let [first, rest @ ..] = words {
            match first.split_once('=') {
                Some((name, value)) if parse::is_name(name) => {
                    self.state.set(name, value.to_owned());
                    self.state.export(name);
                }
                _ if first.starts_with('-') => self.note_unsupported(&format!("env {first}")),
                _ => break,
            }
            words = rest;
        }
        if words.is_empty() {
            let all = self.state.environment().into_iter();
            let text: String = all.map(|(name, value)| format!("{name}={value}\n")).collect();
            self.print_stdout(&text)?;
            self.state.status = 0;
        } else {
            self.call(words)?;
        }
        self.state.variables = before;
        Ok(())
    }

    /// `xargs [-r] [-n 1] [-L 1] [-d ,] [-I{}] program words`
    pub(super) fn xargs(&mut self, words: &[String]) -> ShellFlow<()> {
        let (mut at, mut group_size, mut placeholder, mut delimiter) = (0, usize::MAX, None, None);
        let (mut by_line, mut runs_if_empty) = (false, self.interactive);
        while let Some(flag) = words.get(at).filter(|word| word.starts_with('-')) {
            at += 1;
            let attached = flag.get(2..).filter(|value| !value.is_empty());
            let mut value = || {
                at += usize::from(attached.is_none());
                attached.or(words.get(at - 1).map(String::as_str)).unwrap_or_default().to_owned()
            };
            match flag.get(..2).unwrap_or_default() {
                "-n" => group_size = value().parse().unwrap_or(1),
                "-L" => (group_size, by_line) = (value().parse().unwrap_or(1), true),
                "-I" => placeholder = Some(value()),
                "-i" => placeholder = Some("{}".to_owned()),
                "-d" => delimiter = value().replace("\\n", "\n").chars().next(),
                "-0" => delimiter = Some('\0'),
                "-P" if value() == "1" => {}
                "-P" => self.note_unsupported("xargs -P"),
                "-r" => runs_if_empty = false,
                _ if flag == "--no-run-if-empty" => runs_if_empty = false,
                _ => return self.unknown(&format!("xargs {flag}")),
            }
        }
        let input = self.take_input();
        let operands = words.get(at..).unwrap_or_default();
        let command = if operands.is_empty() { vec!["echo".to_owned()] } else { operands.to_vec() };
        let items: Vec<&str> = match delimiter {
            Some(delimiter) => input.split_terminator(delimiter).collect(),
            None if by_line || placeholder.is_some() => {
                input.lines().filter(|line| !line.is_empty()).collect()
            }
            None => input.split_whitespace().collect(),
        };
        let group_size =
            if placeholder.is_some() { 1 } else { group_size.clamp(1, items.len().max(1)) };
        let mut groups: Vec<&[&str]> = items.chunks(group_size).collect();
        if items.is_empty() && runs_if_empty && placeholder.is_none() {
            groups.push(&[]);
        }
        self.state.status = 0;
        let (mut block, resume_at) = self.replay_log.enter_part(&mut self.state);
        for (round, group) in groups.into_iter().enumerate().skip(resume_at) {
            let has_failed = self.state.status != 0;
            let argv = match &placeholder {
                Some(placeholder) => {
                    let uses = command.iter().flat_map(|word| word.matches(placeholder)).count();
                    self.charge_steps(1 + uses.saturating_mul(group[0].len()) / 64)?;
                    command.iter().map(|word| word.replace(placeholder, group[0])).collect()
                }
                None => {
                    self.charge_steps(command.len())?;
                    let split = |item: &&str| words_of(item, by_line);
                    command.iter().cloned().chain(group.iter().flat_map(split)).collect::<Vec<_>>()
                }
            };
            self.call(&argv)?;
            self.state.status = if has_failed || self.state.status != 0 { 123 } else { 0 };
            self.replay_log.save_checkpoint(&mut block, round + 1, &self.state);
        }
        Ok(())
    }
}

/// The arguments that an item of `xargs` stands for.
fn words_of(item: &str, is_line: bool) -> Vec<String> {
    if is_line {
        item.split_whitespace().map(str::to_owned).collect()
    } else {
        vec![item.to_owned()]
    }
}
