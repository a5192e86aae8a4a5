//! A client's transaction: the commands queued by `MULTI`, and the replies collected while `EXEC` runs them.
//!
//! In Redis: `multiState` (server.h), multi.c.

use super::{ClientContext, Clients};
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Argv, Reply};
use slotlab_context::io::ConnId;
use slotlab_keyspace::KeyPositions;
use slotlab_keyspace::row::CommandFlags;
use std::collections::VecDeque;

/// Commands between MULTI and EXEC.
#[derive(Clone, Debug, Default)]
pub struct Transaction {
    /// The queued commands, in order.
    pub commands: Vec<Queued>,
    /// Whether a command was rejected while queuing, so that `EXEC` fails with `EXECABORT`.
    pub broken: bool,
}

/// A command queued in a transaction.
#[derive(Clone, Debug)]
pub struct Queued {
    /// The command's flags.
    pub flags: CommandFlags,
    /// The positions of its key arguments.
    pub keys: KeyPositions,
    /// The command name and its arguments.
    pub argv: Argv,
}

/// The state of a running `EXEC`.
#[derive(Clone, Debug, Default)]
pub(super) struct Execution {
    /// The commands that have not run yet.
    commands: VecDeque<Queued>,
    /// The announced length of the reply array. `None` if the client's replies are suppressed.
    length: Option<usize>,
    /// The replies so far, each with the protocol that the client used at the time.
    replies: Vec<(Protocol, Reply)>,
    is_over: bool,
    /// Whether one of the commands closed the connection, so that further replies are dropped.
    ended: bool,
}

impl Execution {
    /// Collects a reply for the `EXEC` array.
    pub(super) fn push_reply(&mut self, protocol: Protocol, reply: Reply) {
        if !self.ended {
            self.replies.push((protocol, reply));
        }
    }
}

/// An `EXEC` reply array that has fewer elements than its announced length.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct IncompleteArray {
    length: usize,
    parts: Vec<Reply>,
}

impl IncompleteArray {
    /// Appends an element. Returns the array if that completes it, otherwise `self` as the error.
    pub(super) fn with(mut self, reply: Reply) -> Result<Reply, IncompleteArray> {
        self.parts.push(reply);
        if self.parts.len() < self.length { Err(self) } else { Ok(Reply::Array(self.parts)) }
    }
}

impl Clients {
    /// Starts executing a transaction for `EXEC`.
    pub fn begin_execution(&mut self, conn: ConnId, transaction: Transaction) {
        let Some(client) = self.get_mut(conn) else { return };
        client.executing_count = Some(transaction.commands.len());
        let length = (!client.suppresses_replies()).then_some(transaction.commands.len());
        let commands = transaction.commands.into();
        self.execution = Some(Execution { commands, length, ..Execution::default() });
    }

    /// Takes the next command of the running transaction. `None` ends the transaction.
    pub fn next_queued(&mut self, conn: ConnId) -> Option<Argv> {
        let next = self.execution.as_mut().and_then(|execution| {
            let next = execution.commands.pop_front();
            execution.is_over = next.is_none();
            next
        });
        if next.is_none()
            && let Some(client) = self.get_mut(conn)
        {
            client.executing_count = None;
        }
        next.map(|queued| queued.argv)
    }

    /// Notes, after a queued command has run, whether it closed the connection.
    pub fn finish_queued_command(&mut self, conn: ConnId) {
        let closes = self.get(conn).is_some_and(|client| client.close_after_reply);
        if let Some(execution) = &mut self.execution {
            execution.ended |= closes;
        }
    }

    /// Whether an `EXEC` is in progress, which outside of its own call means that `MIGRATE` has suspended it.
    pub fn is_in_transaction(&self) -> bool {
        self.execution.as_ref().is_some_and(|execution| !execution.is_over)
    }

    /// Sends the collected replies of a finished transaction as its `EXEC` reply.
    pub fn send_exec_reply(&mut self, conn: ConnId, cx: &mut ClientContext<'_>) {
        let Some(execution) = self.execution.take() else { return };
        let Execution { length, replies, .. } = execution;
        let current_protocol = self.get(conn).map(|client| client.protocol);
        let convert = |(reply_protocol, reply)| match current_protocol {
            Some(current_protocol) if current_protocol != reply_protocol => {
                Reply::WithProtocol(reply_protocol, Box::new(reply))
            }
            _ => reply,
        };
        let mut replies: Vec<Reply> = replies.into_iter().map(convert).collect();
        let extra_replies = match length {
            None => replies,
            Some(length) if replies.len() < length => {
                return self.store_incomplete_array(conn, length, replies);
            }
            Some(length) => {
                let extra_replies = replies.split_off(length);
                self.send_reply(conn, Reply::Array(replies), cx);
                extra_replies
            }
        };
        extra_replies.into_iter().for_each(|reply| self.send_reply(conn, reply, cx));
    }

    /// Stores an incomplete `EXEC` array for later replies to fill, and counts its bytes so far.
    fn store_incomplete_array(&mut self, conn: ConnId, length: usize, parts: Vec<Reply>) {
        let Some(client) = self.get_mut(conn) else { return };
        // An array header is as long as an integer reply with the same value.
        let header = Reply::Int(length as i64);
        let pieces = [&header].into_iter().chain(&parts);
        let bytes = pieces.map(|reply| reply.encoded_len(client.protocol)).sum();
        client.incomplete_array = Some(IncompleteArray { length, parts });
        self.stats.count_reply_bytes(bytes);
    }
}
