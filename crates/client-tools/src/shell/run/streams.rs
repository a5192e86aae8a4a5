//! Standard input, output and error: writing to them, capturing them and redirecting them.
//!
//! A note follows standard error. A file gets its plain line. A pipe or `$(...)` gets an empty line, and the note joins
//! the next output that the shell shows. It never makes a piece of output that a line of text in its place would not
//! make, because each piece is a log entry and saved undo steps hold entry numbers.

use super::Shell;
use crate::cli::{Note, Output, OutputPart, OutputStream};
use crate::shell::budget::{COPIED_BYTES_PER_STEP, check_bytes};
use crate::shell::replay_log::{ShellFlow, ShellStop};
use crate::shell::state::OutputTarget;
use crate::shell::syntax::{CommandKind, CommandList, Redirect, RedirectKind, Word, WordPart};
use std::sync::Arc;

/// The most notes that wait for the next output, so that a loop cannot pile them up.
const MAX_CAPTURED_NOTES: usize = 100;

/// The words and redirections of a list that is one simple command.
fn only_command(list: &CommandList) -> Option<(&[Word], &[Redirect])> {
    let [item] = &**list else { return None };
    let ([command], []) = (&item.first.commands[..], &item.rest[..]) else { return None };
    let CommandKind::Simple { words, .. } = &command.kind else { return None };
    Some((words, &command.redirects))
}

impl Shell<'_> {
    /// Runs `run` and returns its captured standard output.
    pub(in crate::shell) fn capture_output(
        &mut self,
        run: impl FnOnce(&mut Self) -> ShellFlow<()>,
    ) -> ShellFlow<String> {
        let target = OutputTarget::Captured(self.state.captures.len());
        let before = std::mem::replace(&mut self.state.stdout, target);
        self.state.captures.push(String::new());
        run(self)?;
        self.state.stdout = before;
        Ok(self.state.captures.pop().unwrap_or_default())
    }

    /// The output of `$(...)` or `<(...)`.
    pub(super) fn substitute(&mut self, list: &CommandList) -> ShellFlow<String> {
        let position = self.state.position;
        let run = |shell: &mut Self| {
            shell.state.errexit &= !shell.state.is_bash || shell.state.options.inherit_errexit;
            match only_command(list) {
                Some(([], from @ [Redirect { kind: RedirectKind::Input(_), .. }])) => {
                    shell.redirected(from, |shell| shell.call(&["cat".to_owned()]))
                }
                _ => shell.list(list),
            }
        };
        self.capture_output(|shell| shell.in_subshell(run))
            .inspect(|_| self.state.position = position)
    }

    /// The target that `>(tee FILE...)` stands for; `None` for any other word.
    fn tee_target(&mut self, word: &Word) -> ShellFlow<Option<OutputTarget>> {
        let [WordPart::InputFile(list)] = &word.0[..] else { return Ok(None) };
        let Some(([name, words @ ..], redirects)) = only_command(list) else { return Ok(None) };
        if name.literal() != Some("tee") {
            return Ok(None);
        }
        let words = self.words(words)?;
        let (options, paths) = crate::shell::tools::split(&words, "");
        let appends = options.iter().any(|it| matches!(it, ('a', _) | ('-', "append")));
        let mut paths: Vec<String> =
            paths.iter().map(|path| self.state.absolute_path(path)).collect();
        paths.iter().for_each(|path| self.state.write(path, "", appends));
        let mut next = OutputTarget::Discard;
        self.redirected(redirects, |shell| {
            next = shell.state.stdout.clone();
            Ok(())
        })?;
        if let OutputTarget::Tee(more, last) = next {
            paths.extend(more);
            next = *last;
        }
        self.charge_steps(paths.len())?;
        Ok(Some(OutputTarget::Tee(paths, Box::new(next))))
    }

    /// Prints to standard output.
    pub(in crate::shell) fn print_stdout(&mut self, text: &str) -> ShellFlow<()> {
        let target = self.state.stdout.clone();
        self.write(&target, text, None)
    }
    /// Prints an error of the shell or of one of its own programs.
    pub(in crate::shell) fn print_error(&mut self, text: &str) -> ShellFlow<()> {
        self.report_error(OutputPart::Text(text.to_owned()))
    }
    /// Shows a note as an error of the shell, and sets the exit status.
    pub(in crate::shell) fn fail_with_note(&mut self, status: i32, note: Note) -> ShellFlow<()> {
        self.report_error(OutputPart::Note(note))?;
        self.state.status = status;
        Ok(())
    }
    fn report_error(&mut self, error: OutputPart) -> ShellFlow<()> {
        if !self.state.is_tested() && !self.replay_log.is_replaying() {
            self.replay_log.observation.errors.push((self.state.position.line, error.clone()));
        }
        self.write_stderr_parts(&[error])
    }
    /// Shows a note on standard error.
    pub(in crate::shell) fn write_note(&mut self, note: Note) -> ShellFlow<()> {
        self.write_stderr_parts(&[OutputPart::Note(note)])
    }
    /// Prints texts and notes to standard error, as one piece.
    pub(in crate::shell) fn write_stderr_parts(&mut self, parts: &[OutputPart]) -> ShellFlow<()> {
        let target = self.state.stderr.clone();
        let text: String = parts.iter().map(OutputPart::plain_text).collect();
        self.write(&target, &text, self.interactive.then_some(parts))
    }
    /// Prints to standard error.
    pub(in crate::shell) fn write_stderr(&mut self, text: &str) -> ShellFlow<()> {
        let target = self.state.stderr.clone();
        self.write(&target, text, None)
    }
    /// Writes `text`. `parts` is the same output with its notes, if a terminal can show them.
    fn write(
        &mut self,
        target: &OutputTarget,
        text: &str,
        parts: Option<&[OutputPart]>,
    ) -> ShellFlow<()> {
        if text.is_empty() {
            return Ok(());
        }
        check_bytes(text.len())?;
        self.charge_steps(text.len() / 64)?;
        match target {
            OutputTarget::Discard => {}
            OutputTarget::Tee(paths, next) => {
                for path in paths {
                    self.write(&OutputTarget::File(path.clone()), text, None)?;
                }
                self.write(next, text, parts)?;
            }
            OutputTarget::Inherited { is_stderr } => self.show(*is_stderr, text, parts),
            OutputTarget::Captured(capture_ix) => {
                let without_notes = parts.map(|parts| self.capture_notes(parts));
                let text = without_notes.as_deref().unwrap_or(text);
                if let Some(buffer) = self.state.captures.get_mut(*capture_ix) {
                    check_bytes(buffer.len() + text.len())?;
                    buffer.push_str(text);
                }
            }
            OutputTarget::File(path) => {
                // Appending copies the existing contents, so count them as work.
                let existing_bytes = self.state.files.get(path).map_or(0, |text| text.len());
                check_bytes(existing_bytes + text.len())?;
                self.charge_steps(existing_bytes / COPIED_BYTES_PER_STEP)?;
                self.state.write(path, text, true);
            }
        }
        Ok(())
    }

    /// Shows one piece of output, after the notes that have waited for it.
    fn show(&mut self, is_error: bool, text: &str, parts: Option<&[OutputPart]>) {
        let waiting = std::mem::take(&mut self.state.captured_notes);
        let mut all: Vec<_> = waiting.iter().cloned().map(OutputPart::Note).collect();
        if let Some(parts) = parts {
            all.extend_from_slice(parts);
        } else {
            // The notes take the place of their empty lines.
            let empty_lines = text.bytes().take(all.len()).take_while(|it| *it == b'\n').count();
            all.push(OutputPart::Text(text[empty_lines..].to_owned()));
        }
        let stream = if is_error { OutputStream::Stderr } else { OutputStream::Stdout };
        self.state.outputs_shown += 1;
        self.replay_log.show(self.state.outputs_shown, Output::from_parts(stream, &all));
    }

    /// Keeps the notes for the terminal, and returns the text with an empty line for each.
    fn capture_notes(&mut self, parts: &[OutputPart]) -> String {
        let mut text = String::new();
        for part in parts {
            match part {
                OutputPart::Text(more) => text += more,
                OutputPart::Note(note) => {
                    text.push('\n');
                    if self.state.captured_notes.len() < MAX_CAPTURED_NOTES {
                        Arc::make_mut(&mut self.state.captured_notes).push(note.clone());
                    }
                }
            }
        }
        text
    }

    /// Runs `run` with these redirections, and restores the streams afterwards.
    pub(super) fn redirected(
        &mut self,
        redirects: &[Redirect],
        run: impl FnOnce(&mut Self) -> ShellFlow<()>,
    ) -> ShellFlow<()> {
        if redirects.is_empty() {
            return run(self);
        }
        let before =
            (self.state.stdout.clone(), self.state.stderr.clone(), self.state.input.clone());
        let reads_terminal = self.state.reads_terminal;
        let result = match self.redirect(redirects)? {
            true => run(self),
            false if self.state.errexit && !self.state.in_condition => Err(ShellStop::Exit(1)),
            false => Ok(()),
        };
        (self.state.stdout, self.state.stderr) = (before.0, before.1);
        if redirects
            .iter()
            .any(|it| matches!(it.kind, RedirectKind::HereDocument(_) | RedirectKind::Input(_)))
        {
            self.state.input = before.2;
        }
        self.state.reads_terminal = reads_terminal;
        result
    }

    /// Applies redirections to the shell's streams. Returns false if a file cannot be opened.
    pub(super) fn redirect(&mut self, redirects: &[Redirect]) -> ShellFlow<bool> {
        for Redirect { stream, kind } in redirects {
            if 2 < *stream {
                self.note_unsupported(&format!("/dev/fd/{stream}"));
            }
            self.state.reads_terminal &=
                !matches!(kind, RedirectKind::HereDocument(_) | RedirectKind::Input(_));
            match kind {
                RedirectKind::HereDocument(word) => {
                    self.state.input = self.expand_to_string(word)?.into()
                }
                RedirectKind::Input(word) => {
                    let path = self.expand_to_string(word)?;
                    let Some(text) = self.state.read(&path) else {
                        self.check_path("<", &path);
                        self.print_error(&format!("sh: {path}: No such file or directory\n"))?;
                        self.state.status = 1;
                        return Ok(false);
                    };
                    self.state.input = text;
                }
                RedirectKind::Duplicate(word) => {
                    let duplicate = match self.expand_to_string(word)?.as_str() {
                        "1" => self.state.stdout.clone(),
                        "2" => self.state.stderr.clone(),
                        "-" => OutputTarget::Discard,
                        other => {
                            self.note_unsupported(&format!("/dev/fd/{other}"));
                            OutputTarget::Discard
                        }
                    };
                    *self.stream(*stream) = duplicate;
                }
                RedirectKind::Output { word, append, both_streams } => {
                    let Some(target) = self.open_target(word, *append)? else {
                        self.state.status = 1;
                        return Ok(false);
                    };
                    *self.stream(*stream) = target.clone();
                    if *both_streams {
                        self.state.stderr = target;
                    }
                }
            }
        }
        Ok(true)
    }

    /// Opens what follows `>`; `None` if that fails.
    fn open_target(&mut self, word: &Word, append: bool) -> ShellFlow<Option<OutputTarget>> {
        if let Some(target) = self.tee_target(word)? {
            return Ok(Some(target));
        }
        let path = self.expand_to_string(word)?;
        if ["/dev/tcp/", "/proc/sys", "/sys/"].iter().any(|it| path.starts_with(it)) {
            self.note_unsupported(&format!("> {path}"));
        }
        if let Some((host, port)) = path.strip_prefix("/dev/tcp/").and_then(|at| at.split_once('/'))
        {
            // Bash's way to test whether a port is open. Nothing is sent.
            return Ok(self
                .is_open(host, port.parse().unwrap_or(0))?
                .then(|| self.state.stdout.clone()));
        }
        Ok(Some(match path.as_str() {
            "/dev/null" => OutputTarget::Discard,
            "/dev/stdout" | "/proc/1/fd/1" | "/dev/tty" => {
                OutputTarget::Inherited { is_stderr: false }
            }
            "/dev/stderr" | "/proc/1/fd/2" => OutputTarget::Inherited { is_stderr: true },
            _ => {
                self.state.write(&path, "", append);
                OutputTarget::File(self.state.absolute_path(&path))
            }
        }))
    }

    fn stream(&mut self, number: u8) -> &mut OutputTarget {
        if number == 2 { &mut self.state.stderr } else { &mut self.state.stdout }
    }
}
