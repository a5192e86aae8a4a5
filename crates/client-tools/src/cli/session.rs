//! A `redis-cli` session, which runs one command from its arguments or reads commands line by line.
//!
//! Between two I/O requests a session is plain data: its address, the tracked connection state and its phase. Each
//! phase runs on a copy of that state. The copy is kept once all requests of the phase have been answered.
//!
//! In Redis: `repl`, `noninteractive`, `issueCommandRepeat`, `cliConnect`. Not simulated: the `COMMAND DOCS` request at
//! startup, history and preferences.

use super::args::{EarlyExit, Options, ReplyFormat, atoi};
use super::bulk;
use super::connection::{CliConnection, OnFailure};
use super::io::{CliAnswer, CliEnv, CliStep, Request};
use super::state::{CliPhase, PendingCommand, SessionState, Setup};
use crate::cli::replay_log::{Flow, ReplayLog, Stop};
use crate::cli::send::{listen, send_command};
use slotlab_common::primitives::quote::split;
use slotlab_common::primitives::{Argv, Time};
use std::sync::Arc;

/// A running `redis-cli`. A clone continues independently.
#[derive(Clone, Debug)]
pub struct CliSession {
    state: Result<SessionState, EarlyExit>,
    replay_log: ReplayLog,
}

impl Setup {
    /// Whether replies are printed in raw format, as when standard output is a pipe.
    pub fn format_is_raw(&self) -> bool {
        self.format == ReplyFormat::Raw
    }
}

impl CliSession {
    /// A session that only prints the message in `early_exit` and exits, as for an invalid command line.
    pub fn refused(early_exit: EarlyExit) -> CliSession {
        CliSession { state: Err(early_exit), replay_log: ReplayLog::default() }
    }
    /// A session with options that are already parsed.
    pub fn with_options(options: Options, env: CliEnv) -> CliSession {
        let default_format = if env.stdout_tty { ReplyFormat::Standard } else { ReplyFormat::Raw };
        let setup = Setup {
            format: options.format.unwrap_or(default_format),
            interactive: options.command.is_empty() && !options.modes.is_bulk(),
            stdin_tty: env.stdin_tty,
            options,
        };
        let state = SessionState {
            connection: CliConnection::new(&setup.options),
            setup: Arc::new(setup),
            shutdown_sent: false,
            phase: CliPhase::Begin,
            bulk: None,
        };
        CliSession { state: Ok(state), replay_log: ReplayLog::default() }
    }
    /// The prompt, which shows the address of the connection.
    pub fn prompt(&self) -> String {
        self.state.as_ref().map_or(String::new(), |state| state.connection.prompt())
    }
    /// The host and port of the current, last or attempted connection.
    pub fn address(&self) -> Option<(&str, i32)> {
        let connection = &self.state.as_ref().ok()?.connection;
        Some((&connection.host, connection.port))
    }
    /// The user's command that it is carrying out, and whether it follows a redirection.
    pub fn command(&self) -> Option<(Argv, bool)> {
        let CliPhase::Send(pending) = &self.state.as_ref().ok()?.phase else { return None };
        Some((Argv::new(pending.words.iter().cloned()), pending.redirected.is_some()))
    }
    /// Runs until the first request.
    pub fn start(&mut self, now: Time) -> CliStep {
        self.replay_log = self.replay_log.restarted(now);
        match &self.state {
            Ok(_) => self.advance(),
            Err(early_exit) => {
                self.replay_log.message(early_exit.stream, &early_exit.text);
                self.replay_log.step(Stop::Exit(early_exit.code))
            }
        }
    }
    /// Takes the answer to the last request and runs until the next one.
    pub fn resume(&mut self, now: Time, answer: CliAnswer) -> CliStep {
        self.replay_log.record(now, answer);
        self.advance()
    }

    fn advance(&mut self) -> CliStep {
        let CliSession { state: Ok(state), replay_log } = self else {
            unreachable!("a refused command line asks nothing")
        };
        replay_log.rewind();
        let stop = loop {
            let mut next = state.clone();
            match next.run(replay_log) {
                Ok(phase) => {
                    *state = SessionState { phase, ..next };
                    replay_log.start_phase();
                }
                Err(stop) => break stop,
            }
        };
        replay_log.step(stop)
    }

    pub(crate) fn set_profile(&mut self, profile: slotlab_common::model::Profile) {
        self.replay_log.set_profile(profile);
    }
}

impl SessionState {
    fn run(&mut self, log: &mut ReplayLog) -> Flow<CliPhase> {
        match self.phase.clone() {
            CliPhase::Begin => self.begin(log),
            CliPhase::Prompt => self.read_line(log),
            CliPhase::Send(command) => send_command(self, log, command),
            CliPhase::Listen(command) => listen(self, log, command),
            CliPhase::Done { ok, typed_at } => self.finish_command(log, ok, typed_at),
        }
    }

    fn begin(&mut self, log: &mut ReplayLog) -> Flow<CliPhase> {
        let setup = Arc::clone(&self.setup);
        if setup.options.auth.is_some() && setup.options.warns_about_auth && self.bulk.is_none() {
            log.print_stderr(crate::cli::args::PASSWORD_WARNING);
        }
        if setup.options.modes.is_bulk() {
            return bulk::advance(self, log);
        }
        let on_failure = if setup.interactive { OnFailure::Print } else { OnFailure::Quiet };
        self.connection.open(log, &setup.options, on_failure)?;
        if setup.interactive {
            return Ok(CliPhase::Prompt);
        }
        let words = setup.options.command.iter().map(|word| self.argument(word));
        let Some(mut words) = words.collect::<Option<Vec<_>>>() else {
            log.print_stdout("Invalid quoted string\n");
            return Err(Stop::Exit(1));
        };
        if setup.options.modes.stdin_last {
            words.push(bulk::read_stdin(log)?);
        } else if let Some(tag) = &setup.options.modes.stdin_tag {
            let Some(word) = words.iter_mut().find(|word| *word == tag.as_bytes()) else {
                log.print_stderr("Using -X option but stdin tag not match.\n");
                return Err(Stop::Exit(1));
            };
            *word = bulk::read_stdin(log)?;
        }
        Ok(CliPhase::Send(PendingCommand::new(words, setup.options.repeat, log.now())))
    }

    /// Converts a command-line argument to bytes. With `--quoted-input`, a quoted argument is unquoted.
    fn argument(&self, word: &str) -> Option<Vec<u8>> {
        let quoted = self.setup.options.quoted_input && word.starts_with(['"', '\'']);
        if !quoted {
            return Some(word.as_bytes().to_vec());
        }
        let mut words = split(word.as_bytes())?;
        (words.len() == 1).then(|| words.swap_remove(0))
    }

    fn read_line(&mut self, log: &mut ReplayLog) -> Flow<CliPhase> {
        let prompt = if self.setup.stdin_tty { self.connection.prompt() } else { String::new() };
        let CliAnswer::Line(Some(line)) = log.request(Request::ReadLine { prompt })? else {
            return Err(Stop::Exit(0));
        };
        match split(&line) {
            None => {
                log.print_stdout("Invalid argument(s)\n");
                Ok(CliPhase::Prompt)
            }
            Some(words) if words.is_empty() => Ok(CliPhase::Prompt),
            Some(words) => self.run_line(log, words),
        }
    }

    /// Runs one input line, which is either a built-in of `redis-cli` or a command for the node.
    fn run_line(&mut self, log: &mut ReplayLog, mut words: Vec<Vec<u8>>) -> Flow<CliPhase> {
        let repeat = match repeat_prefix(&words) {
            Repeat::None => 1,
            Repeat::Times(times) => times,
            Repeat::Invalid => {
                log.print_stdout("Invalid redis-cli repeat command option value.\n");
                return Ok(CliPhase::Prompt);
            }
        };
        let name = words[0].to_ascii_lowercase();
        match (&name[..], words.len()) {
            (b"quit" | b"exit", _) => return Err(Stop::Exit(0)),
            (b"restart", _) => log.print_stdout("Use 'restart' only in Lua debugging mode.\n"),
            (b"clear", 1) => log.print_stdout("\x1b[H\x1b[2J"),
            (b"connect", 3) => {
                let text = |word: &[u8]| String::from_utf8_lossy(word).into_owned();
                self.connection.move_to(text(&words[1]), atoi(&text(&words[2])));
                let setup = Arc::clone(&self.setup);
                self.connection.open(log, &setup.options, OnFailure::Print)?;
            }
            ([b':', ..], _) => check_preference(log, &words),
            _ => {
                if !matches!(repeat_prefix(&words), Repeat::None) {
                    words.remove(0);
                }
                return Ok(CliPhase::Send(PendingCommand::new(words, repeat, log.now())));
            }
        }
        Ok(CliPhase::Prompt)
    }

    fn finish_command(&mut self, log: &mut ReplayLog, ok: bool, since: Time) -> Flow<CliPhase> {
        if !self.setup.interactive {
            return Err(Stop::Exit(i32::from(!ok)));
        }
        let elapsed_ms = log.now().since(since).0;
        if elapsed_ms >= SLOW_MS && self.setup.format == ReplyFormat::Standard {
            log.print_stdout(format!("({:.2}s)\n", elapsed_ms as f64 / 1000.0));
        }
        Ok(CliPhase::Prompt)
    }
}

/// The elapsed time is printed after a command that took at least this long.
const SLOW_MS: u64 = 500;

enum Repeat {
    None,
    Times(i64),
    Invalid,
}

/// Parses a leading repeat count, such as the `5` in `5 PING`.
fn repeat_prefix(words: &[Vec<u8>]) -> Repeat {
    let first = std::str::from_utf8(&words[0]).unwrap_or("x").trim_start();
    let digits = first.strip_prefix(['-', '+']).unwrap_or(first);
    if words.len() < 2 || digits.is_empty() || !digits.bytes().all(|b| b.is_ascii_digit()) {
        return Repeat::None;
    }
    match first.parse::<i64>() {
        Ok(times) if times > 0 => Repeat::Times(times),
        _ => Repeat::Invalid,
    }
}

/// Validates a preference command such as `:set hints`. The preference itself has no effect here.
fn check_preference(log: &mut ReplayLog, words: &[Vec<u8>]) {
    let text = |word: &[u8]| String::from_utf8_lossy(word).into_owned();
    let is_set = words[0].eq_ignore_ascii_case(b":set") && words.len() >= 2;
    match words.get(1).filter(|_| is_set).map(|word| word.to_ascii_lowercase()) {
        None => {
            log.print_stdout(format!("unknown redis-cli internal command '{}'\n", text(&words[0])));
        }
        Some(name) if name == b"hints" || name == b"nohints" => {}
        Some(_) => {
            log.print_stdout(format!("unknown redis-cli preference '{}'\n", text(&words[1])))
        }
    }
}
