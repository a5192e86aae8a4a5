//! The mutable state of a running script: its variables, files and streams.
//!
//! It is cloned at every checkpoint, so large parts are shared through `Arc`.

use super::observation::Position;
use super::syntax::ShellCommand;
use crate::cli::Note;
use slotlab_common::model::start::StartCommand;
use slotlab_common::primitives::order::Gather;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// A variable; an array has several values.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Variable {
    pub(super) values: Arc<Vec<String>>,
    /// Whether programs see it.
    pub(super) exported: bool,
}

/// The destination of an output stream.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) enum OutputTarget {
    /// The container's standard output, or its standard error.
    Inherited {
        is_stderr: bool,
    },
    /// A capture buffer for a pipe or substitution, by its index in [`ShellState::captures`].
    Captured(usize),
    /// A file, by its absolute path.
    File(String),
    /// `>(tee FILE)`: files by their absolute paths, and another target.
    Tee(Vec<String>, Box<OutputTarget>),
    Discard,
}

/// Options and traps, which a subshell cannot change for its parent.
#[derive(Clone, Debug, Default)]
pub(super) struct ShellOptions {
    /// `set -u`
    pub(super) nounset: bool,
    /// `set -a`
    pub(super) allexport: bool,
    /// Whether the script that started this shell tests its exit status.
    pub(super) is_caller_testing: bool,
    /// `set -E`
    pub(super) errtrace: bool,
    /// `shopt -s inherit_errexit`
    pub(super) inherit_errexit: bool,
    pub(super) exit_trap: Option<Arc<str>>,
    pub(super) error_trap: Option<Arc<str>>,
    /// What `$SECONDS` adds to the elapsed time.
    pub(super) seconds_offset: i64,
    /// The elapsed time at which `timeout` ends the command.
    pub(super) deadline_us: Option<u64>,
}

/// Files by absolute path.
pub(super) type ShellFiles = BTreeMap<String, Arc<str>>;

#[derive(Clone, Debug)]
pub(super) struct ShellState {
    pub(super) variables: Arc<BTreeMap<String, Variable>>,
    pub(super) functions: Arc<BTreeMap<String, Arc<ShellCommand>>>,
    /// The user that `gosu` or `su-exec` has switched to, unless that is root.
    pub(super) user: Option<Arc<str>>,
    /// `$0`, `$1`, ...
    pub(super) args: Arc<Vec<String>>,
    pub(super) files: Arc<ShellFiles>,
    pub(super) folders: Arc<BTreeSet<String>>,
    /// The working directory.
    pub(super) folder: String,
    pub(super) status: i32,
    pub(super) stdout: OutputTarget,
    pub(super) stderr: OutputTarget,
    /// What is left of the standard input.
    pub(super) input: Arc<str>,
    /// Whether the standard input is the terminal of an interactive shell.
    pub(super) reads_terminal: bool,
    /// The expanded words of a `for` loop, while they are saved in a checkpoint.
    pub(super) loop_values: Vec<Arc<[String]>>,
    /// The outer variables that `local` shadows in the active functions.
    pub(super) shadowed: Vec<(String, Option<Variable>)>,
    /// The index in `shadowed` at which the innermost function's entries begin; `None` outside of functions.
    pub(super) first_local: Option<usize>,
    /// `set -o pipefail`
    pub(super) pipefail: bool,
    /// Whether `echo` interprets backslashes although the shell is bash, as in macOS's `sh`.
    pub(super) xpg_echo: bool,
    /// The stack of buffers that capture output for pipes and substitutions.
    pub(super) captures: Vec<String>,
    /// The notes that were written to a pipe or a substitution, and are not shown yet.
    pub(super) captured_notes: Arc<Vec<Note>>,
    /// The number of pieces of output shown so far.
    pub(super) outputs_shown: usize,
    /// The number of lists and loops entered so far, which identifies their checkpoints.
    pub(super) blocks_entered: u64,
    /// The number of command parts entered so far, which identifies their checkpoints.
    pub(super) parts_entered: u64,
    /// How many system calls were answered.
    pub(super) answered_syscalls: u64,
    /// What `yes` printed last. As an input, this very allocation stands for an endless stream.
    pub(super) yes_output: Option<Arc<str>>,
    /// The number of steps used so far.
    pub(super) steps: u64,
    /// The call depth of functions and scripts.
    pub(super) call_depth: u32,
    /// Whether bash's extensions are enabled.
    pub(super) is_bash: bool,
    /// `set -e`
    pub(super) errexit: bool,
    /// Whether the current command is part of a condition, so that its failure does not end the script.
    pub(super) in_condition: bool,
    /// Whether the current command runs in the background.
    pub(super) background: bool,
    /// How many servers run in the background.
    pub(super) servers: u32,
    pub(super) options: ShellOptions,
    pub(super) position: Position,
    /// Where a file was last written or removed.
    pub(super) last_write: Position,
    /// The time since the script began, if its caller reports it.
    pub(super) elapsed_us: u64,
    /// `$PIPESTATUS`
    pub(super) pipe_status: Vec<i32>,
}

impl ShellState {
    /// The state before the first command.
    pub(super) fn new(start: &StartCommand) -> ShellState {
        let exported =
            |value: &String| Variable { values: vec![value.clone()].into(), exported: true };
        let mut variables: BTreeMap<String, Variable> =
            start.variables.iter().map(|(name, value)| (name.clone(), exported(value))).gather();
        variables.entry("HOSTNAME".into()).or_insert_with(|| exported(&start.hostname));
        let files = start.files.iter().map(|(path, text)| (path.clone(), Arc::from(text.as_str())));
        let folders =
            ["/data", "/tmp", "/etc", "/usr/local/bin", "/var/lib", "/root", "/opt", "/run"];
        let folders = folders.iter().map(|path| (*path).to_owned()).chain([start.folder.clone()]);
        ShellState {
            user: None,
            variables: Arc::new(variables),
            functions: Arc::default(),
            args: Arc::new(vec!["sh".into()]),
            files: Arc::new(files.gather()),
            folders: Arc::new(folders.gather()),
            folder: start.folder.clone(),
            status: 0,
            stdout: OutputTarget::Inherited { is_stderr: false },
            stderr: OutputTarget::Inherited { is_stderr: true },
            input: start.input.as_str().into(),
            reads_terminal: false,
            loop_values: Vec::new(),
            shadowed: Vec::new(),
            first_local: None,
            pipefail: false,
            xpg_echo: false,
            captures: Vec::new(),
            captured_notes: Arc::default(),
            outputs_shown: 0,
            blocks_entered: 0,
            parts_entered: 0,
            answered_syscalls: 0,
            yes_output: None,
            steps: 0,
            call_depth: 0,
            is_bash: false,
            errexit: false,
            in_condition: false,
            background: false,
            servers: 0,
            options: ShellOptions::default(),
            position: Position::default(),
            last_write: Position::default(),
            elapsed_us: 0,
            pipe_status: Vec::new(),
        }
    }

    /// Resolves `path` against the working directory to a normalized absolute path.
    pub(super) fn absolute_path(&self, path: &str) -> String {
        let from = if path.starts_with('/') { "" } else { self.folder.as_str() };
        let mut parts: Vec<&str> = Vec::new();
        for part in from.split('/').chain(path.split('/')) {
            match part {
                "" | "." => {}
                ".." => _ = parts.pop(),
                name => parts.push(name),
            }
        }
        format!("/{}", parts.join("/"))
    }
    /// The text of a file.
    pub(super) fn read(&self, path: &str) -> Option<Arc<str>> {
        match path {
            "/dev/null" => Some("".into()),
            "/dev/stdin" => Some(self.input.clone()),
            _ => self.files.get(&self.absolute_path(path)).cloned(),
        }
    }
    pub(super) fn is_folder(&self, path: &str) -> bool {
        let path = self.absolute_path(path);
        let prefix = format!("{}/", path.trim_end_matches('/'));
        let is_inside =
            |other: Option<&String>| other.is_some_and(|other| other.starts_with(&prefix));
        path == "/"
            || self.folders.contains(&path)
            || is_inside(self.files.range(prefix.clone()..).next().map(|(path, _)| path))
            || is_inside(self.folders.range(prefix.clone()..).next())
    }
    pub(super) fn write(&mut self, path: &str, text: &str, append: bool) {
        let path = self.absolute_path(path);
        if path.starts_with("/dev/") || path.starts_with("/proc/") || path.starts_with("/sys/") {
            return;
        }
        let before = self.files.get(&path).filter(|_| append);
        let text = match before {
            Some(before) if text.is_empty() => before.clone(),
            Some(before) => format!("{before}{text}").into(),
            None => Arc::from(text),
        };
        Arc::make_mut(&mut self.files).insert(path, text);
        self.last_write = self.position;
    }
    pub(super) fn make_folder(&mut self, path: &str) {
        let path = self.absolute_path(path);
        Arc::make_mut(&mut self.folders).insert(path);
    }
    /// Removes a file, or a directory with its contents. Returns whether it existed.
    pub(super) fn remove(&mut self, path: &str) -> bool {
        let path = self.absolute_path(path);
        let prefix = format!("{path}/");
        let is_removed = |other: &String| *other == path || other.starts_with(&prefix);
        let existed = self.files.keys().any(is_removed) || self.folders.iter().any(is_removed);
        if existed {
            self.last_write = self.position;
            Arc::make_mut(&mut self.files).retain(|path, _| !is_removed(path));
            Arc::make_mut(&mut self.folders).retain(|path| !is_removed(path));
        }
        existed
    }

    /// Whether the running command is part of a condition, here or in a calling script.
    pub(super) fn is_tested(&self) -> bool {
        self.in_condition || self.options.is_caller_testing
    }
    /// `$SECONDS`
    pub(super) fn seconds(&self) -> i64 {
        self.options.seconds_offset.saturating_add((self.elapsed_us / 1_000_000) as i64)
    }
    pub(super) fn set_seconds(&mut self, seconds: i64) {
        self.options.seconds_offset = seconds.saturating_sub((self.elapsed_us / 1_000_000) as i64);
    }
    /// Whether the standard input is a pipe from `yes`.
    pub(super) fn has_endless_input(&self) -> bool {
        self.yes_output.as_ref().is_some_and(|it| Arc::ptr_eq(it, &self.input))
    }
    /// Gives variables the values that they had; `None` unsets one.
    pub(super) fn restore_variables(&mut self, saved: Vec<(String, Option<Variable>)>) {
        for (name, variable) in saved.into_iter().rev() {
            let variables = Arc::make_mut(&mut self.variables);
            match variable {
                Some(variable) => variables.insert(name, variable),
                None => variables.remove(&name),
            };
        }
    }

    /// The first value of a variable.
    pub(super) fn get(&self, name: &str) -> Option<&str> {
        self.variables.get(name)?.values.first().map(String::as_str)
    }
    pub(super) fn set(&mut self, name: &str, value: String) {
        let variable = Arc::make_mut(&mut self.variables).entry(name.to_owned()).or_default();
        let values = Arc::make_mut(&mut variable.values);
        match values.first_mut() {
            Some(first) => *first = value,
            None => values.push(value),
        }
    }
    pub(super) fn export(&mut self, name: &str) {
        Arc::make_mut(&mut self.variables).entry(name.to_owned()).or_default().exported = true;
    }
    /// The exported variables.
    pub(super) fn environment(&self) -> BTreeMap<String, String> {
        let exported = self.variables.iter().filter(|(_, variable)| variable.exported);
        let first = |variable: &Variable| variable.values.first().cloned();
        exported.filter_map(|(name, variable)| Some((name.clone(), first(variable)?))).gather()
    }
}
