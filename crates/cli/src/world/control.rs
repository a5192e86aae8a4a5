//! Connections to the control port, which takes `SLOTLAB` commands even while no server runs.

use super::{Reader, Simulation, SocketId, commands};
use slotlab_common::primitives::request::{HTTP_WORDS, Limits, RequestParser};
use slotlab_common::primitives::{Argv, Reply};
use slotlab_engine::sim::ClientId;

const MAX_REQUEST_BYTES: usize = 4 << 20;

/// The input of one connection.
#[derive(Debug, Default)]
pub(super) struct ControlReader {
    requests: RequestParser,
    /// The bytes received since the last complete request.
    pending_bytes: usize,
    /// Whether it has sent an HTTP request, after which its input is discarded.
    is_http: bool,
}

impl ControlReader {
    /// The requests that are complete now; None if the input is invalid or too long.
    fn read(&mut self, bytes: &[u8]) -> Option<Vec<Argv>> {
        self.requests.feed(bytes);
        self.pending_bytes += bytes.len();
        let limits = || Limits { max_bulk_len: MAX_REQUEST_BYTES as u64, ..Limits::default() };
        let mut complete = Vec::new();
        while !self.is_http
            && let Some(argv) = self.requests.next(limits()).ok()?
        {
            self.pending_bytes = 0;
            self.is_http = argv.first().is_some_and(|name| {
                HTTP_WORDS.iter().any(|word| name.eq_ignore_ascii_case(word.as_bytes()))
            });
            complete.push(argv);
        }
        (self.pending_bytes <= MAX_REQUEST_BYTES).then_some(complete)
    }
}

/// The client id under which a control connection gets its replies. These count down from `u32::MAX`, so they do not
/// collide with the world's ids, which count up from 0.
pub(super) fn client_id(socket: SocketId) -> ClientId {
    ClientId(u32::MAX - (socket.0 % (1 << 30)) as u32)
}

impl Simulation {
    pub(super) fn read_control(&mut self, socket: SocketId, bytes: &[u8]) {
        let Some(connection) = self.connections.get_mut(&socket) else { return };
        let (client, Reader::Control(reader)) = (connection.client, &mut connection.reader) else {
            return;
        };
        let requests = reader.read(bytes);
        if reader.is_http {
            self.collector.replies.remove(&client);
            return self.collector.disconnected.push((client, false));
        }
        let Some(requests) = requests else {
            self.collector.queue_reply(client, &commands::error("Protocol error"));
            return self.collector.disconnected.push((client, false));
        };
        for argv in requests {
            match argv.first().map(|name| name.to_ascii_lowercase()).as_deref() {
                None => {}
                Some(b"slotlab") => self.run_command(client, &argv),
                Some(b"ping") => self.collector.queue_reply(client, &commands::lines("PONG")),
                Some(b"auth") => self.collector.queue_reply(client, &Reply::OK),
                // Closing makes a cluster client that was given every address try the next one, as it would for a
                // stopped node.
                Some(b"cluster" | b"quit") => {
                    return self.collector.disconnected.push((client, false));
                }
                Some(_) => {
                    let error = "unknown command: the control port takes only SLOTLAB commands; try SLOTLAB HELP";
                    self.collector.queue_reply(client, &commands::error(error));
                }
            }
        }
    }
}
