//! The client of a `Cluster`: sends commands and follows redirections.

use super::cluster::Cluster;
use super::error::{Error, ErrorKind};
use slotlab_client_tools::cli::format::as_received;
use slotlab_common::model::action::{ClientId, Place};
use slotlab_common::model::spec::Port;
use slotlab_common::primitives::{Argv, Millis, Reply, quote};
use slotlab_engine::sim::DialState;
use std::time::Duration;

const REPLY_TIMEOUT_S: u64 = 60;
/// Nodes that disagree can redirect to each other in a circle.
const MAX_REDIRECTIONS: usize = 16;
/// Commands with a stream of replies, which would be mistaken for the replies of later commands.
const STREAMING: [&str; 9] = [
    "monitor",
    "psubscribe",
    "psync",
    "punsubscribe",
    "ssubscribe",
    "subscribe",
    "sunsubscribe",
    "sync",
    "unsubscribe",
];

impl Cluster {
    /// Sends a command, follows `MOVED` and `ASK`, and advances the time until the reply arrives.
    ///
    /// The line is quoted as in redis-cli: `SET greeting "hello\x20world"`. Like `redis-cli -c`, the
    /// client stays with the node that it was last sent to, so `WAIT` applies to the preceding
    /// write, and a transaction must begin on the node of its keys. If that node has failed, the
    /// client uses the first one that has not. It never retries a command.
    ///
    /// # Errors
    /// - [`ErrorKind::Server`] for an error reply, or a 17th redirection.
    /// - [`ErrorKind::Connection`] if the command is for a killed node.
    /// - [`ErrorKind::Timeout`] after 60 simulated seconds, as with a paused or isolated node.
    /// - [`ErrorKind::InvalidInput`] for a malformed line, or a command with a stream of replies,
    ///   such as `SUBSCRIBE`.
    pub fn command(&mut self, line: &str) -> Result<Reply, Error> {
        let argv = parse(line)?;
        let mut candidates = [self.current].into_iter().chain(self.nodes());
        let reachable =
            candidates.find(|&node| self.container(node).is_ok_and(|ix| self.is_reachable(ix)));
        self.current = reachable.unwrap_or(self.current);
        let mut reply = self.call_current(argv.clone())?;
        for _ in 0..MAX_REDIRECTIONS {
            let Some(Redirection { node, is_ask }) = Redirection::of(&reply) else { break };
            self.current = node;
            if is_ask {
                into_result(self.call_current("ASKING".into())?)?;
            }
            reply = self.call_current(argv.clone())?;
        }
        into_result(reply)
    }

    /// Sends a command to one node, from that node's side of any partition.
    ///
    /// # Errors
    /// As [`command`](Cluster::command), except that a redirection is an error too.
    pub fn command_at(&mut self, node: u16, line: &str) -> Result<Reply, Error> {
        into_result(self.call(node, parse(line)?)?)
    }

    /// Sends a command to the current node, and times out if a partition blocks it. The world's direct connections
    /// would bypass partitions.
    fn call_current(&mut self, argv: Argv) -> Result<Reply, Error> {
        let node = self.current;
        let target = Place::Container(self.container(node)?);
        if self.world.rules().any(|rule| rule.matches(Place::Host, target, Port::Client)) {
            self.run_for(Duration::from_secs(REPLY_TIMEOUT_S));
            return Err(self.time_out(node));
        }
        self.call(node, argv)
    }

    fn call(&mut self, node: u16, argv: Argv) -> Result<Reply, Error> {
        let connection = self.connect(node)?;
        self.world.send(connection, argv);
        let deadline = self.world.now() + Millis::from_s(REPLY_TIMEOUT_S);
        loop {
            while let Some((reply, protocol)) = self.world.receive_reply(connection) {
                // An invalidation message of `CLIENT TRACKING` is not the reply.
                if !matches!(reply, Reply::Push(_)) {
                    return Ok(as_received(reply, protocol));
                }
            }
            if self.world.dial_state(connection) == DialState::Closed {
                return Err(Error::new(
                    ErrorKind::Connection,
                    format!("{node} refused or closed the connection"),
                ));
            }
            if !self.world.step_event(deadline, &mut self.log) {
                self.world.run_until(deadline, &mut self.log);
                return Err(self.time_out(node));
            }
        }
    }

    fn connect(&mut self, node: u16) -> Result<ClientId, Error> {
        let ix = self.container(node)?;
        if self
            .connections
            .get(&node)
            .is_some_and(|&it| self.world.dial_state(it) == DialState::Closed)
        {
            self.disconnect(node);
        }
        Ok(*self.connections.entry(node).or_insert_with(|| self.world.open(ix)))
    }

    fn disconnect(&mut self, node: u16) {
        if let Some(connection) = self.connections.remove(&node) {
            self.world.close_direct(connection);
        }
    }

    /// Closes the connection, so that a late reply is not taken for that of the next command.
    fn time_out(&mut self, node: u16) -> Error {
        self.disconnect(node);
        Error::new(
            ErrorKind::Timeout,
            format!("{node} did not reply within {REPLY_TIMEOUT_S}s of simulated time"),
        )
    }
}

/// A reply such as `MOVED 3999 127.0.0.1:7002`.
struct Redirection {
    node: u16,
    is_ask: bool,
}

impl Redirection {
    fn of(reply: &Reply) -> Option<Redirection> {
        let (code, target) = reply.as_error()?.split_once(' ')?;
        let node = target.rsplit_once(':')?.1.parse().ok()?;
        matches!(code, "MOVED" | "ASK").then_some(Redirection { node, is_ask: code == "ASK" })
    }
}

fn parse(line: &str) -> Result<Argv, Error> {
    let invalid = |why| Err(Error::invalid(format!("cannot send {line:?}: {why}")));
    if line.contains('\0') {
        return invalid("write a NUL byte as \\x00, in double quotes");
    }
    let Some(words) = quote::split(line.as_bytes()) else { return invalid("unbalanced quotes") };
    let Some(name) = words.first() else { return invalid("the command is empty") };
    if STREAMING.iter().any(|it| it.as_bytes().eq_ignore_ascii_case(name)) {
        return invalid("it has a stream of replies; use `World::send` after `into_world`");
    }
    Ok(Argv::new(words))
}

fn into_result(reply: Reply) -> Result<Reply, Error> {
    match reply {
        Reply::Error(text) => Err(Error::new(ErrorKind::Server, String::from_utf8_lossy(&text))),
        reply => Ok(reply),
    }
}
