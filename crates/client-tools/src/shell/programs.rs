//! Dispatches a command to a shell function, a builtin, a simulated program or a script.

use super::parse;
use super::program_name::program;
use super::run::Shell;
use super::session::ProgramCall;
use super::state::{OutputTarget, ShellOptions};
use super::syntax::CommandList;
use crate::cli::Note;
use crate::shell::replay_log::{ShellFlow, ShellStop, Syscall, SyscallResult};
use slotlab_common::model::variables::Variables;
use std::sync::Arc;

/// Programs that only run the command after them, each with the number of its own arguments before that command.
const WRAPPERS: [(&str, usize); 17] = [
    ("command", 0),
    ("builtin", 0),
    ("nohup", 0),
    ("time", 0),
    ("sudo", 0),
    ("doas", 0),
    ("nice", 0),
    ("stdbuf", 0),
    ("tini", 0),
    ("dumb-init", 0),
    ("catatonit", 0),
    ("setsid", 0),
    ("numactl", 0),
    ("gosu", 1),
    ("su-exec", 1),
    ("chroot", 1),
    ("timeout", 1),
];

/// Installation and setup programs that are assumed to succeed without any effect.
const NO_OP_PROGRAMS: [&str; 40] = [
    "apt-get",
    "apt",
    "apk",
    "yum",
    "dnf",
    "microdnf",
    "tdnf",
    "pip",
    "pip3",
    "chmod",
    "chown",
    "chgrp",
    "sync",
    "sysctl",
    "ulimit",
    "umask",
    "trap",
    "kill",
    "pkill",
    "killall",
    "hash",
    "alias",
    "shopt",
    "stty",
    "update-ca-certificates",
    "ldconfig",
    "adduser",
    "addgroup",
    "useradd",
    "groupadd",
    "usermod",
    "setcap",
    "bg",
    "jobs",
    "disown",
    "clear",
    "renice",
    "logger",
    "ln",
    "locale-gen",
];

/// The programs in `NO_OP_PROGRAMS` that can be skipped without being noted as unsupported.
const HARMLESS: [&str; 8] = ["chmod", "chown", "chgrp", "sync", "umask", "hash", "stty", "logger"];

pub(super) const DEFAULT_PATH: &str =
    "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

/// How many parsed texts are cached.
const MAX_PARSED: usize = 8;

/// A simulated server listens within this time.
const DAEMON_START: slotlab_common::primitives::Millis = slotlab_common::primitives::Millis(50);

impl Shell<'_> {
    /// Runs the command in `argv`.
    pub(super) fn call(&mut self, argv: &[String]) -> ShellFlow<()> {
        self.nested(|shell| shell.dispatch(argv))
    }

    fn dispatch(&mut self, argv: &[String]) -> ShellFlow<()> {
        let Some((name, words)) = argv.split_first() else { return Ok(()) };
        if let Some(body) = self.state.functions.get(name).cloned() {
            return self.function(&body, argv);
        }
        self.call_program(name, words, argv)
    }

    /// Calls `name`, the first word of `argv`, even if a function has that name.
    pub(super) fn call_program(
        &mut self,
        name: &str,
        words: &[String],
        argv: &[String],
    ) -> ShellFlow<()> {
        if let Some(status) = self.builtin(name, words)? {
            self.state.status = status;
            return Ok(());
        }
        if let Some(path) =
            self.find(name).filter(|_| !super::program_name::is_replaced(program(name)))
        {
            return self.script(&path, words);
        }
        let name = program(name);
        if self.interactive && self.run_interactive(name, argv)? {
            return Ok(());
        }
        if self.launch(name, words)? {
            return Ok(());
        }
        if let Some((_, operand_count)) = WRAPPERS.iter().find(|(wrapper, _)| *wrapper == name) {
            let start = words.iter().take_while(|word| word.starts_with('-')).count();
            let inner = words.get(start + operand_count..).unwrap_or_default();
            if name == "time" {
                return self.call(inner);
            }
            if let ("gosu" | "su-exec", Some(user)) = (name, words.get(start)) {
                return self.as_user(user, inner);
            }
            let Some((name, words)) = inner.split_first() else { return Ok(()) };
            return self.nested(|shell| shell.call_program(name, words, inner));
        }
        let status = match name {
            "redis-cli" => return self.redis_cli(words),
            "redis-server" | "redis-sentinel" => return self.serve(name, words),
            "sh" | "bash" | "ash" | "dash" | "zsh" => return self.shell(name, words),
            "docker-entrypoint.sh" => return self.call(&official_entrypoint(words)),
            "env" => return self.with_environment(words),
            "xargs" => return self.xargs(words),
            "busybox" | "" => return self.call(words),
            _ if NO_OP_PROGRAMS.contains(&name) => {
                if !HARMLESS.contains(&name) {
                    self.note_unsupported(name);
                }
                if words.iter().any(|word| word.starts_with("iputils")) {
                    self.state.write(super::ping::IPUTILS, "", false);
                }
                0
            }
            _ => match self.tool(name, words)? {
                Some(status) => status,
                None => return self.external(name, argv),
            },
        };
        self.state.status = status;
        Ok(())
    }

    /// Passes an unknown program to the caller, without arguments.
    pub(super) fn unknown(&mut self, name: &str) -> ShellFlow<()> {
        self.external(name, &[name.to_owned()])
    }

    /// Passes a program to the caller to run. A container's script assumes that it succeeded.
    pub(super) fn external(&mut self, name: &str, argv: &[String]) -> ShellFlow<()> {
        if name.contains('\r') {
            return self.fail(127, &format!("sh: {name}: not found\n"));
        }
        let is_shown = |target: &OutputTarget| matches!(target, OutputTarget::Inherited { .. });
        let answer = self.syscall(Syscall::Unknown(name.to_owned())).inspect_err(|_| {
            self.replay_log.call = ProgramCall {
                argv: argv.to_vec(),
                input: (!self.state.reads_terminal).then(|| self.state.input.to_string()),
                to_terminal: [is_shown(&self.state.stdout), is_shown(&self.state.stderr)],
                variables: self.state.environment(),
                background: self.state.background,
                folder: self.state.folder.clone(),
                reads: Default::default(),
            };
        })?;
        self.state.status = 0;
        if let SyscallResult::Ended { code, stdout, stderr } = answer {
            self.print_stdout(&stdout)?;
            self.write_stderr_parts(&stderr)?;
            self.state.status = code;
        }
        Ok(())
    }

    /// Prints an error and sets the exit status.
    pub(super) fn fail(&mut self, status: i32, message: &str) -> ShellFlow<()> {
        self.print_error(message)?;
        self.state.status = status;
        Ok(())
    }

    /// A script's text as the parser gets it.
    pub(super) fn script_text(&mut self, path: &str, text: &str) -> String {
        if !text.contains("\r\n") || !Variables::read(&self.start.variables).keeps_cr {
            return text.replace("\r\n", "\n");
        }
        let path = self.state.absolute_path(path);
        if !self.replay_log.crlf_scripts.contains(&path) {
            self.replay_log.crlf_scripts.push(path);
        }
        text.to_owned()
    }

    /// Handles a script that is invalid or uses unsupported syntax.
    fn unreadable(&mut self, name: &str, text: &str) -> ShellFlow<()> {
        parse::check_depth(text).map_err(ShellStop::Exceeded)?;
        let place = parse::parse_procedure(text)
            .err()
            .map_or_else(|| name.to_owned(), |line| format!("{name}:{line}"));
        self.note_unsupported(&place);
        if text.contains('\r') {
            return self.fail(2, &format!("{name}: Syntax error: word unexpected\n"));
        }
        if self.interactive {
            return self.fail_with_note(2, Note::new("shell-note-syntax", &[]));
        }
        self.unknown(&place)
    }

    fn parse_cached(&mut self, text: &str) -> Option<CommandList> {
        let parsed = &mut self.replay_log.parsed;
        let entry = match parsed.iter().position(|(other, _)| **other == *text) {
            Some(at) => parsed.remove(at),
            None => (text.into(), parse::parse(text).ok()?),
        };
        parsed.insert(0, entry);
        parsed.truncate(MAX_PARSED);
        Some(parsed[0].1.clone())
    }

    /// Finds the absolute path of a script, searching `PATH` if the name has no slash.
    fn find(&self, name: &str) -> Option<String> {
        let state = &self.state;
        if name.contains('/') {
            return Some(state.absolute_path(name)).filter(|path| state.files.contains_key(path));
        }
        let folders = state.get("PATH").unwrap_or(DEFAULT_PATH);
        let paths = folders.split(':').map(|folder| format!("{folder}/{name}"));
        paths.into_iter().find(|path| state.files.contains_key(path))
    }

    /// Whether a program, script or function with this name exists.
    pub(super) fn is_known(&self, name: &str) -> bool {
        let is_tool = super::tools::NAMES.contains(&name) || NO_OP_PROGRAMS.contains(&name);
        let is_other = ["redis-cli", "redis-server", "sh", "bash", "env", "xargs"]
            .contains(&program(name))
            || self.interactive && ["docker", "docker-compose", "timeout"].contains(&name);
        is_tool || is_other || self.find(name).is_some() || self.state.functions.contains_key(name)
    }

    /// Runs a script as a program of its own.
    fn script(&mut self, path: &str, words: &[String]) -> ShellFlow<()> {
        let text = self.state.read(path).unwrap_or_default();
        let text = self.script_text(path, &text);
        let first = text.split('\n').next().unwrap_or_default();
        if first.starts_with("#!") && first.ends_with('\r') {
            return self.fail(1, &format!("exec {path}: no such file or directory\n"));
        }
        let interpreter = first.strip_prefix("#!").map(str::trim).unwrap_or("/bin/sh");
        let name = interpreter
            .split_whitespace()
            .map(program)
            .rfind(|word| *word != "env" && !word.starts_with('-'));
        // A script without `#!` is run by the shell that calls it.
        let inherits = self.interactive && !first.starts_with("#!");
        let name = if inherits { "bash" } else { name.unwrap_or("sh") }.to_owned();
        if !["sh", "bash", "ash", "dash", "zsh"].contains(&name.as_str()) {
            return self.unknown(path);
        }
        let args = std::iter::once(path.to_owned()).chain(words.iter().cloned()).collect();
        self.run_text(&text, &name, args, first.contains(" -e"))
    }

    /// `sh -c "..." name words`, `sh file words`, `sh < file`
    fn shell(&mut self, name: &str, words: &[String]) -> ShellFlow<()> {
        let (mut has_command, mut exits_on_error, mut at) = (false, false, 0);
        while let Some(flags) = words.get(at).and_then(|word| word.strip_prefix(['-', '+'])) {
            at += 1;
            if flags == "-" {
                break;
            }
            if !flags.starts_with('-') {
                has_command |= flags.contains('c');
                exits_on_error |= flags.contains('e');
                if flags.contains(['u', 'o', 'O', 'n']) {
                    self.note_unsupported(&format!("{name} -{flags}"));
                }
                at += usize::from(flags.ends_with('o') || flags.ends_with('O'));
            }
        }
        let rest = words.get(at..).unwrap_or_default();
        let Some((first, more)) = rest.split_first() else {
            if self.state.reads_terminal {
                return self.read_eval_loop();
            }
            if self.state.input.is_empty() && Variables::read(&self.start.variables).is_stdin_open {
                return self.syscall(Syscall::BlockForever).map(drop);
            }
            let text = self.take_input();
            return self.run_text(&text, name, vec![name.into()], exits_on_error);
        };
        if has_command {
            let args = if more.is_empty() { vec![name.to_owned()] } else { more.to_vec() };
            return self.run_text(first, name, args, exits_on_error);
        }
        let Some(text) = self.state.read(first) else {
            self.note_unsupported(&format!("{name} {first}"));
            self.print_error(&format!("{name}: {first}: No such file or directory\n"))?;
            self.state.status = 127;
            return Ok(());
        };
        let text = self.script_text(first, &text);
        self.run_text(&text, name, rest.to_vec(), exits_on_error)
    }

    /// Runs a script in a child shell.
    pub(super) fn run_text(
        &mut self,
        text: &str,
        shell: &str,
        args: Vec<String>,
        exits_on_error: bool,
    ) -> ShellFlow<()> {
        self.charge_steps(1 + text.len() / 256)?;
        self.check_call_depth()?;
        let Some(list) = self.parse_cached(text) else {
            return self.unreadable(args.first().map_or(shell, String::as_str), text);
        };
        self.state.call_depth += 1;
        let is_caller_testing = self.state.is_tested();
        self.in_subshell(|inner| {
            inner.state.args = Arc::new(args);
            // Blog posts are also written on machines whose `sh` is bash.
            inner.state.is_bash = shell == "bash"
                || shell == "zsh"
                || inner.interactive && inner.start.hostname == "localhost";
            inner.state.xpg_echo = shell == "sh";
            if inner.state.user.is_some() {
                let id = inner.user().1.to_string();
                ["UID", "EUID"].into_iter().for_each(|name| inner.state.set(name, id.clone()));
            }
            inner.state.errexit = exits_on_error;
            inner.state.in_condition = false;
            if inner.interactive {
                let state = &mut inner.state;
                state.options = ShellOptions {
                    deadline_us: state.options.deadline_us,
                    is_caller_testing,
                    ..ShellOptions::default()
                };
                state.pipefail = false;
                state.set_seconds(0);
                Arc::make_mut(&mut state.variables)
                    .retain(|name, it| it.exported || name == "PATH");
                state.set("BASH_SOURCE", state.args.first().cloned().unwrap_or_default());
            }
            inner.list(&list)
        })?;
        self.state.call_depth -= 1;
        Ok(())
    }

    /// Runs a text in this shell: `eval`, `source`.
    pub(super) fn eval(&mut self, text: &str) -> ShellFlow<()> {
        self.charge_steps(1 + text.len() / 256)?;
        self.check_call_depth()?;
        let Some(list) = self.parse_cached(text) else { return self.unreadable("eval", text) };
        self.state.call_depth += 1;
        let result = self.list(&list);
        self.state.call_depth -= 1;
        result
    }

    fn redis_cli(&mut self, words: &[String]) -> ShellFlow<()> {
        let is_shown = |target: &OutputTarget| matches!(target, OutputTarget::Inherited { .. });
        let to_terminal = [is_shown(&self.state.stdout), is_shown(&self.state.stderr)];
        let password = self.state.environment().remove("REDISCLI_AUTH");
        // `yes yes | redis-cli --cluster ...` only answers questions.
        let is_cut_short =
            self.state.has_endless_input() && words.iter().all(|it| it != "--cluster");
        let input =
            if is_cut_short { self.take_input() } else { self.state.input.clone() }.to_string();
        let request = Syscall::Cli { argv: words.to_vec(), input, password, to_terminal };
        if let SyscallResult::Ended { code, stdout, stderr } = self.syscall(request)? {
            self.print_stdout(&stdout)?;
            self.write_stderr_parts(&stderr)?;
            self.state.status = code;
        }
        Ok(())
    }

    fn serve(&mut self, name: &str, words: &[String]) -> ShellFlow<()> {
        let mut argv = vec![name.to_owned()];
        argv.extend(words.iter().cloned());
        if let Some(dash) = argv.get_mut(1).filter(|word| *word == "-") {
            // Treat a configuration from standard input as a file.
            *dash = "/tmp/.input.conf".into();
            let text = self.state.input.clone();
            self.state.write("/tmp/.input.conf", &text, false);
        }
        let file = argv.get(1).and_then(|path| self.state.read(path)).unwrap_or_default();
        let enables_daemon = |line: &str| {
            let words: Vec<&str> = line.split_whitespace().collect();
            words == ["daemonize", "yes"]
        };
        let has_daemon_flag = argv.windows(2).any(|two| two[0] == "--daemonize" && two[1] == "yes");
        let background =
            self.state.background || has_daemon_flag || file.lines().any(enables_daemon);
        let folder = self.state.folder.clone();
        let answer = self.syscall(Syscall::Serve { argv, folder, background })?;
        // A real daemonized server listens before the next program connects. One started with `&` does not.
        if background
            && !self.state.background
            && Variables::read(&self.start.variables).awaits_daemon
        {
            self.syscall(Syscall::Sleep(DAEMON_START))?;
        }
        self.state.servers += 1;
        self.state.status = if let SyscallResult::Ended { code, .. } = answer { code } else { 0 };
        Ok(())
    }
}

/// The command that the official image's entrypoint runs for these arguments.
fn official_entrypoint(words: &[String]) -> Vec<String> {
    match words.first() {
        Some(first) if first.starts_with('-') || first.ends_with(".conf") => {
            [&["redis-server".to_owned()], words].concat()
        }
        Some(_) => words.to_vec(),
        None => vec!["redis-server".into()],
    }
}
