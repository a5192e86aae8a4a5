//! `set`, `shopt` and `trap`. A script gets no signals, so only the traps `EXIT` and `ERR` run.

use super::run::Shell;
use crate::shell::replay_log::{ShellFlow, ShellStop};
use std::sync::Arc;

impl Shell<'_> {
    /// `set -e`, `set -- a b`
    pub(super) fn set_options(&mut self, mut words: &[String]) {
        while let [first, rest @ ..] = words
            && let Some(flags) = first.strip_prefix(['-', '+'])
        {
            words = rest;
            if flags == "-" {
                break;
            }
            for flag in flags.chars() {
                let name = if flag == 'o' { words.split_off_first().cloned() } else { None };
                self.set_option(&name.unwrap_or_else(|| flag.into()), first.starts_with('-'));
            }
            if words.is_empty() {
                return;
            }
        }
        let script_name = self.state.args.first().cloned().unwrap_or_default();
        self.state.args =
            Arc::new(std::iter::once(script_name).chain(words.iter().cloned()).collect());
    }

    fn set_option(&mut self, name: &str, on: bool) {
        match name {
            "e" | "errexit" => self.state.errexit = on,
            "pipefail" => self.state.pipefail = on,
            // A container's own script may use variables of its image that are not known here.
            "u" | "nounset" => self.state.options.nounset = on && self.interactive,
            "E" | "errtrace" => self.state.options.errtrace = on,
            "a" | "allexport" => self.state.options.allexport = on,
            "x" | "xtrace" | "v" | "verbose" => {}
            _ if name.len() == 1 => self.note_unsupported(&format!("set -{name}")),
            _ => self.note_unsupported(&format!("set -o {name}")),
        }
    }

    pub(super) fn shopt(&mut self, words: &[String]) -> i32 {
        if words == ["-s", "inherit_errexit"] {
            self.state.options.inherit_errexit = true;
        } else {
            self.note_unsupported(&format!("shopt {}", words.join(" ")));
        }
        0
    }

    pub(super) fn trap(&mut self, words: &[String]) -> i32 {
        let (command, conditions) = match words.strip_prefix(&["--".to_owned()]).unwrap_or(words) {
            [command, rest @ ..] if !rest.is_empty() => {
                ((command != "-").then(|| Arc::from(command.as_str())), rest)
            }
            conditions => (None, conditions),
        };
        for condition in conditions {
            match condition.to_ascii_uppercase().as_str() {
                "EXIT" | "0" => self.state.options.exit_trap.clone_from(&command),
                "ERR" => self.state.options.error_trap.clone_from(&command),
                "DEBUG" | "RETURN" | "CHLD" | "SIGCHLD" => {
                    self.note_unsupported(&format!("trap {condition}"))
                }
                _ => {}
            }
        }
        0
    }

    /// Runs the commands of a shell, and then the `EXIT` trap that they set.
    pub(super) fn with_exit_trap(
        &mut self,
        run: impl FnOnce(&mut Self) -> ShellFlow<()>,
    ) -> ShellFlow<()> {
        self.state.options.exit_trap = None;
        match run(self) {
            Err(ShellStop::Exit(code) | ShellStop::Return(code)) => self.state.status = code,
            Ok(()) | Err(ShellStop::Break(_) | ShellStop::Continue(_)) => {}
            other => return other,
        }
        let trap = self.state.options.exit_trap.take();
        match self.run_trap(trap.as_deref()) {
            Err(ShellStop::Exit(code)) => self.state.status = code,
            other => return other,
        }
        Ok(())
    }

    /// Handles a failed command whose status is not tested: runs the `ERR` trap, and exits under `set -e`.
    pub(super) fn command_failed(&mut self) -> ShellFlow<()> {
        let trap = self.state.options.error_trap.take();
        self.run_trap(trap.as_deref())?;
        self.state.options.error_trap = trap;
        if self.state.errexit { Err(ShellStop::Exit(self.state.status)) } else { Ok(()) }
    }

    /// Removes the `ERR` trap for a function or subshell, unless that inherits it.
    pub(super) fn suspend_error_trap(&mut self) -> Option<Arc<str>> {
        let options = &mut self.state.options;
        options.error_trap.take_if(|_| !options.errtrace)
    }

    fn run_trap(&mut self, command: Option<&str>) -> ShellFlow<()> {
        let Some(command) = command else { return Ok(()) };
        let (status, position) = (self.state.status, self.state.position);
        let result = self.eval(command);
        (self.state.status, self.state.position) = (status, position);
        result
    }
}
