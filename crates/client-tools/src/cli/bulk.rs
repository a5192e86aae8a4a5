//! The bulk modes of `redis-cli`: `--scan` lists keys, and `--pipe` sends the commands in standard input.
//! `--bigkeys` and `--hotkeys` start here and continue in [`key_stats`].
//!
//! In Redis: `scanMode`, `pipeMode`.
//! Pipelining is not simulated: `--pipe` waits for each reply before it sends the next command.

use super::connection::{LINK, OnFailure};
use super::format::format;
use super::io::{CliAnswer, Request};
use super::key_stats;
use super::requests::{fail, scan_page};
use super::state::{BulkProgress, CliPhase, SessionState};
use crate::cli::args::ReplyFormat;
use crate::cli::replay_log::{Flow, ReplayLog, Stop};
use bytes::Bytes;
use slotlab_common::primitives::quote::split;
use slotlab_common::primitives::{Argv, Millis, Reply};

const READ_SIZE: usize = 1 << 20;
const DEFAULT_PIPE_TIMEOUT: Millis = Millis(30_000);
/// The text that `--pipe` sends with `ECHO` to recognise the last reply. The real `redis-cli` uses a random one.
const END_MARKER: &str = "slotlab-end-of-input";

/// All of standard input.
pub(super) fn read_stdin(log: &mut ReplayLog) -> Flow<Vec<u8>> {
    let mut input = Vec::new();
    while let CliAnswer::Line(Some(bytes)) =
        log.request(Request::ReadBytes { max_bytes: READ_SIZE, is_confirmation: false })?
    {
        input.extend_from_slice(&bytes);
    }
    Ok(input)
}

/// Connects, or sends the next command. The session stays in its first phase until it exits.
pub(super) fn advance(state: &mut SessionState, log: &mut ReplayLog) -> Flow<CliPhase> {
    let setup = state.setup.clone();
    state.bulk = Some(match state.bulk.take() {
        None if !state.connection.open(log, &setup.options, OnFailure::Print)? => {
            return Err(Stop::Exit(1));
        }
        None if setup.options.modes.pipe => {
            BulkProgress::Pipe { input: read_stdin(log)?.into(), replies: 0, errors: 0 }
        }
        None => match setup.options.modes.key_metric {
            Some(metric) => BulkProgress::KeyStats(key_stats::begin(log, metric)?),
            None => BulkProgress::Scan { cursor: "0".into() },
        },
        Some(BulkProgress::KeyStats(stats)) => BulkProgress::KeyStats(key_stats::advance(
            &setup.options,
            state.connection.protocol,
            log,
            &stats,
        )?),
        Some(BulkProgress::Scan { cursor }) => scan(state, log, cursor)?,
        Some(BulkProgress::Pipe { mut input, replies, errors }) => {
            let Some(words) = next_command(&mut input) else {
                return fail(log, "redis-cli: --pipe with malformed input is not simulated\n");
            };
            if words.is_empty() {
                return finish_pipe(state, log, replies, errors);
            }
            let failed = pipe(log, Argv::new(words))?.as_error().is_some();
            BulkProgress::Pipe { input, replies: replies + 1, errors: errors + u64::from(failed) }
        }
    });
    Ok(CliPhase::Begin)
}

fn scan(state: &SessionState, log: &mut ReplayLog, cursor: Bytes) -> Flow<BulkProgress> {
    let setup = &state.setup;
    let (cursor, keys) = scan_page(&setup.options, state.connection.protocol, log, &cursor)?;
    let style = if setup.format == ReplyFormat::Standard { setup.format } else { ReplyFormat::Raw };
    if !keys.is_empty() {
        log.print_stdout(
            keys.iter().flat_map(|key| format(key, style, false)).collect::<Vec<u8>>(),
        );
    }
    if setup.options.interval != Millis(0) {
        log.request(Request::Sleep(setup.options.interval))?;
    }
    if cursor == "0" { Err(Stop::Exit(0)) } else { Ok(BulkProgress::Scan { cursor }) }
}

/// Sends a command. Of the replies only errors are shown.
fn pipe(log: &mut ReplayLog, argv: Argv) -> Flow<Reply> {
    let Some(reply) = log.call(LINK, argv)? else {
        return fail(log, "Error reading replies from server\n");
    };
    if let Reply::Error(text) = &reply {
        log.print_stderr([&text[..], b"\n"].concat());
    }
    Ok(reply)
}

fn finish_pipe<T>(
    state: &SessionState,
    log: &mut ReplayLog,
    mut replies: u64,
    mut errors: u64,
) -> Flow<T> {
    log.print_stdout("All data transferred. Waiting for the last reply...\n");
    let reply = pipe(log, Argv::new(["ECHO", END_MARKER]))?;
    if reply == Reply::bulk(END_MARKER) {
        log.print_stdout("Last reply received from server.\n");
    } else {
        // Without a password, for example, the marker never comes back.
        let timeout = state.setup.options.modes.pipe_timeout.unwrap_or(DEFAULT_PIPE_TIMEOUT);
        log.request(if timeout.0 == 0 {
            Request::Listen { link: LINK }
        } else {
            Request::Sleep(timeout)
        })?;
        log.print_stderr(format!("No replies for {} seconds: exiting.\n", timeout.0 / 1000));
        replies += 1;
        errors += 1 + u64::from(reply.as_error().is_some());
    }
    log.print_stdout(format!("errors: {errors}, replies: {replies}\n"));
    Err(Stop::Exit(i32::from(0 < errors)))
}

/// Takes an inline or a RESP command; no words at the end of the input, `None` if it is malformed.
fn next_command(input: &mut Bytes) -> Option<Vec<Vec<u8>>> {
    let mut words = Vec::new();
    while words.is_empty() && !input.is_empty() {
        if input[0] != b'*' {
            let end = input.iter().position(|byte| *byte == b'\n').map_or(input.len(), |at| at + 1);
            words = split(&input.split_to(end))?;
            continue;
        }
        for _ in 0..length(input, b'*')? {
            let len = length(input, b'$')?;
            words.push(input.get(..len)?.to_vec());
            *input = input.slice_ref(input[len..].strip_prefix(b"\r\n")?);
        }
    }
    Some(words)
}

/// Takes a line such as `*3` or `$5`.
fn length(input: &mut Bytes, kind: u8) -> Option<usize> {
    let line = input.split_to(input.iter().position(|byte| *byte == b'\n')? + 1);
    str::from_utf8(line.strip_prefix(&[kind])?.strip_suffix(b"\r\n")?).ok()?.parse().ok()
}
