//! Decodes the requests that clients outside the simulation sent, and formats them as typed commands.

use slotlab_common::primitives::quote::quoted;
use slotlab_common::primitives::request::{Limits, RequestParser};
use slotlab_engine::sim::ClientId;
use std::collections::BTreeMap;

/// The request parser of each external client, which buffers an incomplete command.
#[derive(Default)]
pub(super) struct OutsideRequests(BTreeMap<ClientId, RequestParser>);

/// The length in bytes at which a command is truncated.
const MAX_COMMAND_BYTES: usize = 240;

impl OutsideRequests {
    /// Feeds bytes from a client to its parser, and returns the commands that they complete.
    pub(super) fn feed(&mut self, client: ClientId, bytes: &[u8]) -> Vec<String> {
        let requests = self.0.entry(client).or_default();
        requests.feed(bytes);
        let mut commands = Vec::new();
        loop {
            match requests.next(Limits::default()) {
                Ok(Some(argv)) => commands.push(typed(&argv)),
                Ok(None) => return commands,
                Err(_) => {
                    commands.push(typed(&[bytes.to_vec().into()]));
                    return commands;
                }
            }
        }
    }
}

/// A command as one would type it into redis-cli, quoted where needed and cut at `MAX_COMMAND_BYTES`.
fn typed(words: &[bytes::Bytes]) -> String {
    let mut line = Vec::new();
    for word in words {
        if !line.is_empty() {
            line.push(b' ');
        }
        let needs_no_quotes =
            |byte: &u8| byte.is_ascii_graphic() && !matches!(byte, b'"' | b'\'' | b'\\');
        if !word.is_empty() && word.iter().all(needs_no_quotes) {
            line.extend_from_slice(word)
        } else {
            quoted(word, &mut line)
        }
        if MAX_COMMAND_BYTES < line.len() {
            line.truncate(MAX_COMMAND_BYTES);
            line.extend("…".bytes());
            break;
        }
    }
    String::from_utf8_lossy(&line).into_owned()
}
