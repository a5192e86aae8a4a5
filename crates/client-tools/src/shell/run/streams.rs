//! Standard input, output and error: writing to them, capturing them and redirecting them.

use super::Shell;
use crate::shell::state::Target;
use crate::shell::syntax::{Redirect, RedirectKind};
use crate::shell::tape::ShellFlow;

impl Shell<'_> {
    /// What something prints.
    pub(in crate::shell) fn catch(
        &mut self,
        run: impl FnOnce(&mut Self) -> ShellFlow<()>,
    ) -> ShellFlow<String> {
        let place = Target::Caught(self.state.caught.len());
        let before = std::mem::replace(&mut self.state.out, place);
        self.state.caught.push(String::new());
        run(self)?;
        self.state.out = before;
        Ok(self.state.caught.pop().unwrap_or_default())
    }

    /// Prints to standard output.
    pub(in crate::shell) fn out(&mut self, text: &str) -> ShellFlow<()> {
        let target = self.state.out.clone();
        self.write(&target, text)
    }
    /// Prints to standard error.
    pub(in crate::shell) fn err(&mut self, text: &str) -> ShellFlow<()> {
        let target = self.state.err.clone();
        self.write(&target, text)
    }
    fn write(&mut self, target: &Target, text: &str) -> ShellFlow<()> {
        if text.is_empty() {
            return Ok(());
        }
        self.spend(text.len() / 64)?;
        match target {
            Target::Nowhere => {}
            Target::Shown { error } => {
                self.state.shown += 1;
                self.tape.show(self.state.shown, *error, text.to_owned());
            }
            Target::Caught(place) => {
                if let Some(caught) = self.state.caught.get_mut(*place) {
                    caught.push_str(text);
                }
            }
            Target::File(path) => {
                // What is there is copied.
                let there = self.state.files.get(path).map_or(0, |text| text.len());
                self.spend(there / 256)?;
                self.state.write(path, text, true);
            }
        }
        Ok(())
    }

    /// Runs something with its streams redirected.
    pub(super) fn redirected(
        &mut self,
        redirects: &[Redirect],
        run: impl FnOnce(&mut Self) -> ShellFlow<()>,
    ) -> ShellFlow<()> {
        if redirects.is_empty() {
            return run(self);
        }
        let before = (self.state.out.clone(), self.state.err.clone(), self.state.input.clone());
        let reads_terminal = self.state.reads_terminal;
        let result = if self.redirect(redirects)? { run(self) } else { Ok(()) };
        (self.state.out, self.state.err, self.state.input) = before;
        self.state.reads_terminal = reads_terminal;
        result
    }

    /// Turns streams elsewhere; false if a file cannot be read.
    pub(super) fn redirect(&mut self, redirects: &[Redirect]) -> ShellFlow<bool> {
        for Redirect { stream, kind } in redirects {
            self.state.reads_terminal &=
                !matches!(kind, RedirectKind::Text(_) | RedirectKind::From(_));
            match kind {
                RedirectKind::Text(word) => self.state.input = self.one(word)?.into(),
                RedirectKind::From(word) => {
                    let path = self.one(word)?;
                    let Some(text) = self.state.read(&path) else {
                        self.err(&format!("sh: {path}: No such file or directory\n"))?;
                        self.state.status = 1;
                        return Ok(false);
                    };
                    self.state.input = text;
                }
                RedirectKind::Like(word) => {
                    let like = match self.one(word)?.as_str() {
                        "1" => self.state.out.clone(),
                        "2" => self.state.err.clone(),
                        _ => Target::Nowhere,
                    };
                    *self.stream(*stream) = like;
                }
                RedirectKind::To { word, append, both } => {
                    let path = self.one(word)?;
                    if let Some((host, port)) =
                        path.strip_prefix("/dev/tcp/").and_then(|at| at.split_once('/'))
                    {
                        // How bash looks whether somebody listens.
                        if !self.is_open(host, port.parse().unwrap_or(0))? {
                            self.state.status = 1;
                            return Ok(false);
                        }
                        continue;
                    }
                    let target = match path.as_str() {
                        "/dev/null" => Target::Nowhere,
                        "/dev/stdout" | "/proc/1/fd/1" | "/dev/tty" => {
                            Target::Shown { error: false }
                        }
                        "/dev/stderr" | "/proc/1/fd/2" => Target::Shown { error: true },
                        _ => {
                            self.state.write(&path, "", *append);
                            Target::File(self.state.whole(&path))
                        }
                    };
                    *self.stream(*stream) = target.clone();
                    if *both {
                        self.state.err = target;
                    }
                }
            }
        }
        Ok(true)
    }

    fn stream(&mut self, number: u8) -> &mut Target {
        if number == 2 { &mut self.state.err } else { &mut self.state.out }
    }
}
