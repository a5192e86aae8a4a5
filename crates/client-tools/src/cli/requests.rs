//! The requests that the bulk modes of `redis-cli` share. One that fails ends the program.

use super::args::Options;
use super::connection::LINK;
use super::format::as_received;
use super::replay_log::{Flow, ReplayLog, Stop};
use bytes::Bytes;
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Argv, Reply};

/// Prints an error and exits.
pub(super) fn fail<T>(log: &mut ReplayLog, message: impl Into<Bytes>) -> Flow<T> {
    log.print_stderr(message);
    Err(Stop::Exit(1))
}

/// Sends a command, and exits if the connection closes.
pub(super) fn call(log: &mut ReplayLog, argv: Argv) -> Flow<Reply> {
    log.call(LINK, argv)?.map_or_else(|| fail(log, "\nI/O error\n"), Ok)
}

/// Sends one `SCAN`, and returns the next cursor and the keys.
pub(super) fn scan_page(
    options: &Options,
    protocol: Protocol,
    log: &mut ReplayLog,
    cursor: &[u8],
) -> Flow<(Bytes, Vec<Reply>)> {
    let pattern = &options.modes.pattern;
    let mut words = vec![b"SCAN".to_vec(), cursor.to_vec()];
    words.extend(pattern.iter().flat_map(|it| [b"MATCH".to_vec(), it.clone()]));
    let parts = match as_received(call(log, Argv::new(words))?, protocol) {
        Reply::Error(text) => return fail(log, [b"SCAN error: ", &text[..], b"\n"].concat()),
        Reply::Array(parts) => parts,
        _ => Vec::new(),
    };
    let Ok([Reply::Bulk(cursor), Reply::Array(keys)]) = <[Reply; 2]>::try_from(parts) else {
        return fail(log, "Non ARRAY response from SCAN!\n");
    };
    Ok((cursor, keys))
}
