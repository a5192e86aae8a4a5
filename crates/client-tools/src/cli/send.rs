//! Runs one `redis-cli` command: sends it, follows `MOVED` and `ASK` redirections, and prints the reply.
//!
//! In Redis: `issueCommandRepeat`, `cliSendCommand`, `cliReadReply`.

use super::args::atoi;
use super::connection::{LINK, OnFailure};
use super::format::{as_received, delimited, format};
use super::help::local_help;
use super::io::{CliAnswer, Request};
use super::state::{CliPhase, PendingCommand, Redirected, SessionState};
use crate::cli::replay_log::{Flow, ReplayLog, Stop};
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Argv, Millis, Reply, Time};
use std::sync::Arc;

impl PendingCommand {
    /// A command typed at `typed_at`, to be sent `repeat` times.
    pub fn new(words: Vec<Vec<u8>>, repeat: i64, typed_at: Time) -> PendingCommand {
        PendingCommand { words, repeat, remaining: repeat, typed_at, redirected: None }
    }
    fn done(&self, ok: bool) -> Flow<CliPhase> {
        Ok(CliPhase::Done { ok, typed_at: self.typed_at })
    }
    /// The word at `at`, in lower case.
    fn word(&self, at: usize) -> Vec<u8> {
        self.words.get(at).map(|word| word.to_ascii_lowercase()).unwrap_or_default()
    }
    /// Whether its reply is a text made for reading, which is never quoted.
    fn has_unquoted_reply(&self) -> bool {
        let (name, sub) = (self.word(0), self.word(1));
        match (&name[..], &sub[..]) {
            (b"info" | b"lolwut", _) => true,
            (b"cluster", b"nodes" | b"info") => self.words.len() == 2,
            (b"client", b"list" | b"info") | (b"memory", b"malloc-stats" | b"doctor") => true,
            (b"debug", b"htstats" | b"htstats-key" | b"client-eviction") => true,
            (b"latency", b"graph") => self.words.len() == 3,
            (b"latency", b"doctor") => self.words.len() == 2,
            _ => false,
        }
    }
    fn subscribes(&self) -> bool {
        matches!(&self.word(0)[..], b"subscribe" | b"psubscribe" | b"ssubscribe")
    }
}

/// Sends the command once, then prints the reply or follows its redirection.
pub fn send_command(
    state: &mut SessionState,
    log: &mut ReplayLog,
    mut command: PendingCommand,
) -> Flow<CliPhase> {
    if let Some(text) = local_help(&command.words) {
        log.print_stdout(text);
        return command.done(true);
    }
    if command.remaining == 0 {
        return command.done(true);
    }
    if !prepare_connection(state, log, &command)? {
        return command.done(false);
    }
    if command.word(0) == b"shutdown" {
        state.shutdown_sent = true;
    }
    let argv = Argv::new(command.words.iter().cloned());
    let Some(reply) = log.call(LINK, argv)? else { return on_closed(state, log, &command) };
    let reply = receive(state, &command, reply);
    command.redirected =
        if state.setup.options.follows_redirects { redirection(&reply) } else { None };
    if let (Some(_), Reply::Error(text)) = (command.redirected, &reply) {
        follow(state, log, text);
        command.remaining = command.repeat;
        return Ok(CliPhase::Send(command));
    }
    if command.subscribes() && !state.setup.format_is_raw() {
        log.print_stdout("Reading messages... (press Ctrl-C to quit)\n");
    }
    print(state, log, &command, &reply)?;
    let listens = command.subscribes() || command.word(0) == b"monitor";
    if listens && reply.as_error().is_none() {
        return Ok(CliPhase::Listen(command));
    }
    track_connection_state(state, log, &command, &reply)?;
    command.remaining -= i64::from(command.remaining > 0);
    let pause = state.setup.options.interval;
    if pause != Millis(0) {
        log.request(Request::Sleep(pause))?;
    }
    Ok(CliPhase::Send(command))
}

/// Connects if necessary, and sends `ASKING` after an `ASK` redirection. Returns whether the command can be sent.
fn prepare_connection(
    state: &mut SessionState,
    log: &mut ReplayLog,
    command: &PendingCommand,
) -> Flow<bool> {
    let setup = Arc::clone(&state.setup);
    let connects = command.redirected.is_some() || !state.connection.is_open;
    if connects && !state.connection.open(log, &setup.options, OnFailure::Print)? {
        return Ok(false);
    }
    match command.redirected {
        Some(Redirected::Ask) => state.connection.send_asking(log),
        Some(Redirected::Moved) | None => Ok(true),
    }
}

/// Handles a connection that the node closed before replying.
fn on_closed(
    state: &mut SessionState,
    log: &mut ReplayLog,
    command: &PendingCommand,
) -> Flow<CliPhase> {
    state.connection.mark_closed();
    if state.shutdown_sent {
        return command.done(true);
    }
    log.print_stderr("Error: Server closed the connection\n");
    if state.setup.interactive { command.done(false) } else { Err(Stop::Exit(1)) }
}

/// Converts the reply to the connection's protocol. `HELLO` switches the protocol before its own reply.
fn receive(state: &mut SessionState, command: &PendingCommand, reply: Reply) -> Reply {
    if command.word(0) == b"hello" && reply.as_error().is_none() {
        match &command.word(1)[..] {
            b"3" => state.connection.protocol = Protocol::Resp3,
            b"2" => state.connection.protocol = Protocol::Resp2,
            _ => {}
        }
    }
    as_received(reply, state.connection.protocol)
}

fn redirection(reply: &Reply) -> Option<Redirected> {
    match reply {
        Reply::Error(text) if text.starts_with(b"MOVED ") => Some(Redirected::Moved),
        Reply::Error(text) if text.starts_with(b"ASK ") => Some(Redirected::Ask),
        _ => None,
    }
}

/// Points the connection at the node named in an error such as `MOVED 3999 127.0.0.1:6381`.
fn follow(state: &mut SessionState, log: &mut ReplayLog, error: &[u8]) {
    let text = String::from_utf8_lossy(error);
    let mut words = text.splitn(3, ' ').skip(1);
    let slot = atoi(words.next().unwrap_or(""));
    let address = words.next().unwrap_or("");
    let (host, port) = address.rsplit_once(':').unwrap_or((address, ""));
    let port = atoi(port);
    state.connection.move_to(host.to_owned(), port);
    if state.setup.interactive {
        log.print_stdout(format!("-> Redirected to slot [{slot}] located at {host}:{port}\n"));
    }
}

fn print(
    state: &SessionState,
    log: &mut ReplayLog,
    command: &PendingCommand,
    reply: &Reply,
) -> Flow<()> {
    let setup = &state.setup;
    if let (Reply::Error(text), true, false) =
        (reply, setup.options.exits_on_error, setup.interactive)
    {
        log.print_stderr([&text[..], b"\n"].concat());
        return Err(Stop::Exit(1));
    }
    let is_bare = command.has_unquoted_reply();
    log.print_stdout(if setup.format_is_raw() && !is_bare {
        let (between, end) =
            (&setup.options.modes.element_delimiter, &setup.options.modes.reply_delimiter);
        delimited(reply, between.as_deref().unwrap_or("\n"), end.as_deref().unwrap_or("\n"))
    } else {
        format(reply, setup.format, is_bare)
    });
    Ok(())
}

/// Tracks the connection state that a command changes: the database, the open transaction and the protocol.
fn track_connection_state(
    state: &mut SessionState,
    log: &mut ReplayLog,
    command: &PendingCommand,
    reply: &Reply,
) -> Flow<()> {
    let connection = &mut state.connection;
    let failed = reply.as_error().is_some();
    match (&command.word(0)[..], command.words.len()) {
        (b"select", 2) if !failed => {
            connection.db = i64::from(atoi(&String::from_utf8_lossy(&command.words[1])));
            connection.wanted_db = connection.db;
        }
        (b"auth", 2 | 3) => _ = connection.select(log)?,
        (b"multi", 1) if !failed => {
            connection.in_multi = true;
            connection.db_before_multi = connection.db;
        }
        (b"exec", 1) if connection.in_multi => {
            connection.in_multi = false;
            if failed || *reply == Reply::Nil {
                connection.db = connection.db_before_multi;
                connection.wanted_db = connection.db;
            }
        }
        (b"discard", 1) if !failed => {
            connection.in_multi = false;
            connection.db = connection.db_before_multi;
            connection.wanted_db = connection.db;
        }
        (b"reset", 1) if !failed => {
            connection.in_multi = false;
            connection.db = 0;
            connection.wanted_db = 0;
            connection.protocol = Protocol::Resp2;
        }
        _ => {}
    }
    Ok(())
}

/// Prints the next pushed message. On Ctrl-C, reconnects and returns to the prompt.
pub fn listen(
    state: &mut SessionState,
    log: &mut ReplayLog,
    command: PendingCommand,
) -> Flow<CliPhase> {
    match log.request(Request::Listen { link: LINK })? {
        CliAnswer::Reply(message) => {
            let message = as_received(message, state.connection.protocol);
            print(state, log, &command, &message)?;
            Ok(CliPhase::Listen(command))
        }
        CliAnswer::Interrupted => {
            let setup = Arc::clone(&state.setup);
            let ok = state.connection.open(log, &setup.options, OnFailure::Print)?;
            command.done(ok)
        }
        _ => {
            log.print_stderr("Error: Server closed the connection\n");
            Err(Stop::Exit(1))
        }
    }
}
