//! The shell's behaviour in an interactive terminal: no program is assumed to succeed, and input comes from the user.

use super::TerminalLine;
use super::run::Shell;
use super::session::is_incomplete;
use crate::cli::Note;
use crate::shell::replay_log::ShellFlow;

/// The prompt for the next line of an incomplete command, which bash calls `PS2`.
const CONTINUATION_PROMPT: &str = "> ";

/// Programs that the caller runs in a terminal. In a container's script, the shell handles them itself.
const CALLER_PROGRAMS: [&str; 22] = [
    "redis-cli",
    "redis-server",
    "redis-sentinel",
    "kill",
    "pkill",
    "killall",
    "ps",
    "pidof",
    "ln",
    "alias",
    "sysctl",
    "ulimit",
    "jobs",
    "bg",
    "disown",
    "clear",
    "apt-get",
    "apt",
    "apk",
    "yum",
    "dnf",
    "pip",
];

impl Shell<'_> {
    /// Runs a program that needs other handling in a terminal; false if it needs none.
    pub(super) fn run_interactive(&mut self, name: &str, argv: &[String]) -> ShellFlow<bool> {
        match name {
            _ if CALLER_PROGRAMS.contains(&name) => self.external(name, argv)?,
            "make" => self.make(&argv[1..])?,
            "timeout" => self.timeout(&argv[1..])?,
            "time" => {
                let began = self.now()?;
                self.call(&argv[1..])?;
                let ms = self.now()?.micros_since(began) / 1000;
                self.write_stderr(&format!(
                    "\nreal\t{}m{}.{:03}s\n",
                    ms / 60_000,
                    ms / 1000 % 60,
                    ms % 1000
                ))?;
            }
            "tail" if argv.iter().any(|word| word == "-f" || word == "-F") => {
                self.not_simulated("tail -f")?
            }
            _ if (argv[0].starts_with(['.', '~']) || argv[0].ends_with(".sh"))
                && argv[0].contains('/')
                && !self.is_known(name)
                && !super::program_name::is_replaced(name) =>
            {
                self.note_unsupported(&argv[0]);
                self.fail(127, &format!("bash: {}: No such file or directory\n", argv[0]))?;
                if name == "create-cluster" {
                    self.write_note(Note::new("shell-note-create-cluster", &[]))?;
                }
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    pub(super) fn not_simulated(&mut self, what: &str) -> ShellFlow<()> {
        self.note_unsupported(what);
        self.fail_with_note(127, Note::not_simulated(what))
    }

    /// A line from the terminal, with its newline. The caller gets it as the program `read PROMPT`.
    fn typed_line(&mut self, prompt: &str) -> ShellFlow<String> {
        self.capture_output(|shell| shell.external("read", &["read".to_owned(), prompt.to_owned()]))
    }

    /// `read [-p PROMPT] NAME...` from the terminal.
    pub(super) fn read_terminal(&mut self, words: &[String]) -> ShellFlow<i32> {
        let prompt = words.windows(2).find(|two| two[0].starts_with('-') && two[0].ends_with('p'));
        self.state.input = self.typed_line(prompt.map_or("", |two| &two[1]))?.into();
        self.read_line(words)
    }

    /// A shell without a script: it runs what is typed until `exit`.
    pub(super) fn read_eval_loop(&mut self) -> ShellFlow<()> {
        self.in_subshell(|shell| {
            shell.repeat(|shell, _| {
                let prompt = format!("root@{}:{}# ", shell.start.hostname, shell.state.folder);
                let mut text = shell
                    .typed_line(&prompt)
                    .inspect_err(|_| shell.replay_log.call.reads = TerminalLine::Command)?;
                while is_incomplete(text.strip_suffix('\n').unwrap_or(&text)) {
                    shell.charge_steps(1 + text.len() / 256)?;
                    text += &shell.typed_line(CONTINUATION_PROMPT).inspect_err(|_| {
                        shell.replay_log.call.reads = TerminalLine::Continuation
                    })?;
                }
                shell.eval(&text).map(|()| !text.is_empty())
            })
        })
    }
}
