//! The state that an interactive shell keeps between lines, and the program calls that it passes to its caller.
//!
//! In a session nothing is assumed to succeed. Every program that the shell does not have, `redis-cli` and `docker`
//! among them, stops it with [`Syscall::Unknown`](super::Syscall::Unknown) and a [`ProgramCall`].

use super::parse;
use super::state::{ShellFiles, ShellState, Variable};
use super::syntax::{CommandKind, ShellCommand, WordPart};
use slotlab_common::model::start::StartCommand;
use slotlab_common::primitives::order::Gather;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Variables, functions, files and working directory of a shell between two lines.
#[derive(Clone, Debug)]
pub struct ShellSession {
    variables: Arc<BTreeMap<String, Variable>>,
    functions: Arc<BTreeMap<String, Arc<ShellCommand>>>,
    files: Arc<ShellFiles>,
    folders: Arc<BTreeSet<String>>,
    folder: String,
    status: i32,
    /// Seeds `$RANDOM` and `mktemp`, so that two lines get different values.
    random_counter: u64,
}

/// A program that the caller of an interactive shell has to run.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct ProgramCall {
    /// Its name and arguments.
    pub argv: Vec<String>,
    /// What is piped into it; None if it reads the terminal.
    pub input: Option<String>,
    /// Whether its output and its errors go to the terminal; otherwise they belong in the answer.
    pub to_terminal: [bool; 2],
    /// Its environment.
    pub variables: BTreeMap<String, String>,
    /// Its working directory.
    pub folder: String,
    /// Whether it was started with `&`.
    pub background: bool,
    /// What it reads, if it reads a line from the terminal.
    pub reads: TerminalLine,
}

/// What a shell reads from the terminal.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum TerminalLine {
    /// The input of `read`.
    #[default]
    Answer,
    /// A command, in a shell without a script.
    Command,
    /// The next line of an incomplete command.
    Continuation,
}

impl ShellSession {
    /// A new shell with the variables, files and directory of `start`.
    pub fn new(start: &StartCommand) -> ShellSession {
        ShellSession::of(&ShellState::new(start))
    }

    pub(super) fn of(state: &ShellState) -> ShellSession {
        ShellSession {
            variables: state.variables.clone(),
            functions: state.functions.clone(),
            files: state.files.clone(),
            folders: state.folders.clone(),
            folder: state.folder.clone(),
            status: state.status,
            random_counter: state.blocks_entered,
        }
    }

    pub(super) fn restore(&self, state: &mut ShellState) {
        let session = self.clone();
        (state.variables, state.functions) = (session.variables, session.functions);
        (state.files, state.folders) = (session.files, session.folders);
        (state.folder, state.status, state.blocks_entered) =
            (session.folder, session.status, session.random_counter);
    }

    /// The working directory.
    pub fn folder(&self) -> &str {
        &self.folder
    }

    /// The folders that were made, by absolute path.
    pub(crate) fn folders(&self) -> &BTreeSet<String> {
        &self.folders
    }

    /// All files, by absolute path.
    pub fn files(&self) -> &BTreeMap<String, Arc<str>> {
        &self.files
    }

    /// The exported variables.
    pub fn environment(&self) -> BTreeMap<String, String> {
        let exported = self.variables.iter().filter(|(_, variable)| variable.exported);
        exported
            .filter_map(|(name, entry)| Some((name.clone(), entry.values.first()?.clone())))
            .gather()
    }

    /// Writes a file, or removes it. The path is absolute.
    pub fn set_file(&mut self, path: &str, text: Option<Arc<str>>) {
        if self.files.get(path) == text.as_ref() {
            return;
        }
        let files = Arc::make_mut(&mut self.files);
        match text {
            Some(text) => files.insert(path.to_owned(), text),
            None => files.remove(path),
        };
    }

    /// Exports a variable.
    pub fn export(&mut self, name: &str, value: &str) {
        let variable = Variable { values: vec![value.to_owned()].into(), exported: true };
        Arc::make_mut(&mut self.variables).insert(name.to_owned(), variable);
    }

    /// Sets `$?`.
    pub fn set_status(&mut self, status: i32) {
        self.status = status;
    }

    /// Changes the working directory. The path is absolute.
    pub fn set_folder(&mut self, path: &str) {
        Arc::make_mut(&mut self.folders).insert(path.to_owned());
        path.clone_into(&mut self.folder);
    }

    /// Takes the files that a line changed between `before` and `after`. Other lines may have run meanwhile.
    pub fn merge_files(&mut self, before: &ShellSession, after: &ShellSession) {
        if !Arc::ptr_eq(&before.folders, &after.folders) {
            self.folders = after.folders.clone();
        }
        if Arc::ptr_eq(&before.files, &after.files) {
            return;
        }
        for path in before.files.keys().chain(after.files.keys()) {
            if before.files.get(path) != after.files.get(path) {
                self.set_file(path, after.files.get(path).cloned());
            }
        }
    }

    /// Takes the variables, functions, directory and exit status that a line left.
    pub fn merge_state(&mut self, before: &ShellSession, after: &ShellSession) {
        if !Arc::ptr_eq(&before.variables, &after.variables) {
            self.variables = after.variables.clone();
        }
        if !Arc::ptr_eq(&before.functions, &after.functions) {
            self.functions = after.functions.clone();
        }
        if before.folder != after.folder {
            self.folder.clone_from(&after.folder);
        }
        (self.status, self.random_counter) = (after.status, after.random_counter);
    }
}

/// The arguments of a line that is one command of literal words: nothing to expand, pipe or redirect.
pub fn literal_command(line: &str) -> Option<Vec<String>> {
    let list = parse::parse(line).ok()?;
    let [item] = &*list else { return None };
    let [ShellCommand { kind: CommandKind::Simple { assigns, words }, redirects, .. }] =
        &item.first.commands[..]
    else {
        return None;
    };
    let is_alone = item.rest.is_empty() && !item.background && !item.first.negated;
    if !is_alone || !assigns.is_empty() || !redirects.is_empty() {
        return None;
    }
    let literal = |part: &WordPart| match part {
        WordPart::Text { text, quoted } => {
            let has_choice = text.contains('{') && (text.contains(',') || text.contains(".."));
            (*quoted || !has_choice && !text.starts_with('~')).then(|| text.clone())
        }
        WordPart::Variable { .. }
        | WordPart::CommandSubstitution { .. }
        | WordPart::Arithmetic { .. }
        | WordPart::OutputFile(_)
        | WordPart::InputFile(_) => None,
    };
    words.iter().map(|word| word.0.iter().map(literal).collect()).collect()
}

/// Whether a shell would wait for another line: a quote, loop, pipe or here-document is still open.
pub fn is_incomplete(text: &str) -> bool {
    let continues = text.bytes().rev().take_while(|byte| *byte == b'\\').count() % 2 == 1;
    continues || parse::needs_more_lines(text)
}
