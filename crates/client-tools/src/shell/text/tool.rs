//! The context of one call of a text utility such as `grep`: its input, its output and its remaining work budget.

use crate::shell::budget::check_bytes;
use crate::shell::regex::charge;
use crate::shell::replay_log::ShellStop;
use crate::shell::state::ShellState;
use std::sync::Arc;

/// The work of keeping or copying a byte: 64 bytes cost a step, as everywhere in the shell.
pub(in crate::shell) const WORK_PER_BYTE: usize = 8;

/// Why a program ends early.
#[derive(Debug)]
pub(in crate::shell) enum ToolError {
    NotSimulated,
    /// It has printed the real program's error.
    Fatal,
    Stop(ShellStop),
}

impl From<ShellStop> for ToolError {
    fn from(stop: ShellStop) -> ToolError {
        ToolError::Stop(stop)
    }
}

pub(in crate::shell) type ToolResult<T = ()> = Result<T, ToolError>;

/// Unwraps the value, or fails the call as not simulated.
pub(in crate::shell) fn supported<T>(value: Option<T>) -> ToolResult<T> {
    value.ok_or(ToolError::NotSimulated)
}

/// Fails the call as not simulated unless the condition holds.
pub(in crate::shell) fn require(holds: bool) -> ToolResult {
    supported(holds.then_some(()))
}

/// The lines of a text. Unlike `str::lines`, they keep their carriage returns.
pub(in crate::shell) fn lines(text: &str) -> std::str::SplitTerminator<'_, char> {
    text.split_terminator('\n')
}

pub(in crate::shell) struct Tool<'a> {
    pub(in crate::shell) state: &'a mut ShellState,
    pub(in crate::shell) name: &'a str,
    /// The output in order, and whether each piece is an error. It is shown when the call has ended.
    pub(super) printed: Vec<(bool, String)>,
    printed_bytes: usize,
    pub(in crate::shell) status: i32,
    /// The remaining budget.
    pub(in crate::shell) work_left: usize,
    /// Whether the program blocks for ever after its output, as `tail -f` does.
    pub(super) never_ends: bool,
}

impl<'a> Tool<'a> {
    pub(super) fn new(state: &'a mut ShellState, name: &'a str, work_left: usize) -> Tool<'a> {
        let printed = Vec::new();
        Tool { state, name, printed, printed_bytes: 0, status: 0, work_left, never_ends: false }
    }

    pub(in crate::shell) fn charge(&mut self, cost: usize) -> ToolResult {
        Ok(charge(&mut self.work_left, cost)?)
    }

    pub(in crate::shell) fn print_to(&mut self, is_error: bool, text: &str) -> ToolResult {
        self.printed_bytes += text.len();
        check_bytes(self.printed_bytes)?;
        match self.printed.last_mut() {
            Some((stream, last)) if *stream == is_error => last.push_str(text),
            _ => self.printed.push((is_error, text.to_owned())),
        }
        Ok(())
    }

    pub(in crate::shell) fn print(&mut self, text: &str) -> ToolResult {
        self.print_to(false, text)
    }

    pub(in crate::shell) fn print_line(&mut self, line: &str) -> ToolResult {
        self.print(line)?;
        self.print("\n")
    }

    /// The shell's streams hold text, so a result that splits a character is not simulated.
    pub(super) fn print_bytes(&mut self, bytes: &[u8]) -> ToolResult {
        self.print(supported(str::from_utf8(bytes).ok())?)
    }

    /// Prints an error message and ends the program.
    pub(in crate::shell) fn fail(&mut self, status: i32, message: &str) -> ToolError {
        self.status = status;
        let printed = self.print_to(true, &format!("{}: {message}\n", self.name));
        printed.err().unwrap_or(ToolError::Fatal)
    }

    /// The text of a file, if it exists; `-` is the standard input.
    pub(in crate::shell) fn open(&mut self, path: &str) -> ToolResult<Option<Arc<str>>> {
        if path == "-" || path == "/dev/stdin" {
            self.charge(self.state.input.len())?;
            return Ok(Some(std::mem::replace(&mut self.state.input, "".into())));
        }
        let Some(text) = self.state.read(path) else {
            // A real system has files there that are missing here.
            let is_system = ["/dev/", "/proc/", "/sys/"].iter().any(|it| path.starts_with(it));
            return require(!is_system && !self.state.is_folder(path)).map(|()| None);
        };
        self.charge(text.len() * WORK_PER_BYTE)?;
        Ok(Some(text))
    }

    /// As [`Tool::open`], and a missing file is reported in the program's own words.
    pub(in crate::shell) fn read(&mut self, path: &str) -> ToolResult<Option<Arc<str>>> {
        let text = self.open(path)?;
        if text.is_none() {
            let (status, before, after) = match self.name {
                "head" | "tail" => (1, "cannot open '", "' for reading"),
                "tac" => (1, "failed to open '", "' for reading"),
                "rev" => (1, "cannot open ", ""),
                "sort" => (2, "cannot read: ", ""),
                "sed" => (2, "can't read ", ""),
                "grep" => (2, "", ""),
                _ => (1, "", ""),
            };
            self.fail(status, &format!("{before}{path}{after}: No such file or directory"));
        }
        Ok(text)
    }

    /// The lines of all these files, each with a newline.
    pub(super) fn read_all(&mut self, paths: &[&str]) -> ToolResult<String> {
        let mut all = String::new();
        for path in paths {
            all += &self.read(path)?.unwrap_or_default();
            if !all.is_empty() && !all.ends_with('\n') {
                all.push('\n');
            }
        }
        Ok(all)
    }

    pub(in crate::shell) fn write(&mut self, path: &str, text: &str, append: bool) -> ToolResult {
        match path {
            "/dev/null" => Ok(()),
            "/dev/stdout" | "/dev/stderr" => self.print_to(path == "/dev/stderr", text),
            _ => {
                require(!path.starts_with("/dev/") && !self.state.is_folder(path))?;
                let copied = self.state.read(path).filter(|_| append).map_or(0, |old| old.len());
                self.charge(text.len() * WORK_PER_BYTE + copied)?;
                self.state.write(path, text, append);
                Ok(())
            }
        }
    }
}
