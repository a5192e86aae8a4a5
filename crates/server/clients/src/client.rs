//! The state of one client connection: its identity, options, transaction and buffers.
//!
//! In Redis: `client` (server.h).

use super::Tracking;
use super::blocked::Blocked;
use super::output::ClientOutput;
use super::transaction::{IncompleteArray, Transaction};
use bytes::Bytes;
use slotlab_common::model::config::AclUser;
use slotlab_common::primitives::request::RequestParser;
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Argv, Time};
use std::collections::VecDeque;
use std::net::SocketAddr;

/// The state of one client connection.
#[derive(Clone, Debug)]
pub struct Client {
    /// The ID returned by `CLIENT ID`.
    pub id: u64,
    /// The client's address (`addr` in `CLIENT LIST`).
    pub peer: SocketAddr,
    /// The server's address on this connection (`laddr`).
    pub local: SocketAddr,
    /// When the client connected.
    pub since: Time,
    /// The time of the last request or reply, from which `idle` is counted.
    pub last_interaction: Time,
    /// Whether the client has sent anything yet.
    pub has_sent_request: bool,
    /// The name set by `CLIENT SETNAME`, or empty.
    pub name: Bytes,
    /// The RESP version, selected with `HELLO`.
    pub protocol: Protocol,
    /// Whether it logged in, or connected while the default user needed no password.
    pub authenticated: bool,
    /// Its ACL user.
    pub user: Bytes,
    /// Whether it is a program outside of the simulation, which sends bytes.
    pub is_external: bool,
    /// Whether it sent `REPLCONF rdb-only`, to get a snapshot without the replication stream.
    pub rdb_only: bool,
    /// Whether `ASKING` applies to the next command.
    pub asking: bool,
    /// Whether `READONLY` is in effect.
    pub readonly: bool,
    /// The `CLIENT REPLY` mode. See [`Client::suppresses_replies`].
    pub reply_mode: ReplyMode,
    /// The transaction opened by `MULTI`, if any.
    pub transaction: Option<Transaction>,
    /// The number of commands in the transaction, while `EXEC` is running it.
    pub(super) executing_count: Option<usize>,
    /// An `EXEC` reply that still lacks elements, because `CLIENT REPLY` suppressed some. Later replies fill it.
    pub(super) incomplete_array: Option<IncompleteArray>,
    /// The keys under `WATCH`.
    pub watched: Vec<Watched>,
    /// Whether a watched key was modified, so that `EXEC` will run nothing.
    pub watch_broken: bool,
    /// Whether the connection closes after the pending reply, as after `QUIT`.
    pub close_after_reply: bool,
    /// The `CLIENT TRACKING` options, if tracking is on.
    pub tracking: Option<Tracking>,
    pub(super) output: ClientOutput,
    /// The `CLIENT NO-EVICT` flag. It has no effect, because client eviction is not simulated.
    pub never_evicted: bool,
    /// What the client waits for, if it is blocked.
    pub blocked: Option<Blocked>,
    /// Requests that wait behind the one that blocks.
    pub queued_requests: VecDeque<Argv>,
    /// The query buffer: bytes received but not yet processed.
    pub query_buffer: RequestParser,
    /// The replication offset that `WAIT` would wait for.
    pub write_offset: u64,
    /// The name of the last command, or `"NULL"` if there was none or it was unknown.
    pub last_command: &'static str,
    /// State that only versions after Redis 7.0 have.
    pub details: ClientDetails,
}

/// The additional client state of versions after Redis 7.0.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct ClientDetails {
    /// CLIENT SETINFO LIB-NAME.
    pub library: Bytes,
    /// CLIENT SETINFO LIB-VER.
    pub library_version: Bytes,
    /// CLIENT NO-TOUCH.
    pub no_touch: bool,
    /// CLIENT CAPA redirect.
    pub redirects: bool,
    /// Bytes of its requests.
    pub bytes_in: u64,
    /// Bytes of the replies to them.
    pub bytes_out: u64,
    /// How many requests it has made.
    pub requests: u64,
}

/// The `CLIENT REPLY` state, which suppresses replies. Pub/Sub messages are still delivered.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ReplyMode {
    /// Suppresses all replies until `CLIENT REPLY ON`.
    pub off: bool,
    /// Suppresses the reply to the running command.
    pub skip: bool,
    /// Suppresses the reply to the next command.
    pub skip_next: bool,
}

impl ReplyMode {
    fn suppresses_reply(self) -> bool {
        self.off || self.skip
    }
    /// Advances the skip flags after a command has finished.
    pub fn next(&mut self) {
        self.skip = std::mem::take(&mut self.skip_next);
    }
}

/// A key that a client watches.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Watched {
    /// The key.
    pub key: Bytes,
    /// Whether the key had already expired at `WATCH`, so that deleting it is not a modification.
    pub had_expired: bool,
}

impl Client {
    pub(super) fn new(id: u64, peer: SocketAddr, local: SocketAddr, now: Time) -> Client {
        Client {
            id,
            peer,
            local,
            since: now,
            last_interaction: now,
            has_sent_request: false,
            name: Bytes::new(),
            protocol: Protocol::Resp2,
            authenticated: false,
            user: Bytes::from(AclUser::DEFAULT),
            is_external: false,
            rdb_only: false,
            asking: false,
            readonly: false,
            reply_mode: ReplyMode::default(),
            transaction: None,
            executing_count: None,
            incomplete_array: None,
            watched: Vec::new(),
            watch_broken: false,
            close_after_reply: false,
            tracking: None,
            output: ClientOutput::new(now),
            never_evicted: false,
            blocked: None,
            queued_requests: VecDeque::new(),
            query_buffer: RequestParser::default(),
            write_offset: 0,
            last_command: "NULL",
            details: ClientDetails::default(),
        }
    }
    /// Clears the `CLIENT CACHING` flag, which applies only to the next command or transaction. In Redis:
    /// `resetClient`.
    pub fn reset_caching_flag(&mut self) {
        if self.transaction.is_none()
            && !self.last_command.starts_with("client")
            && let Some(tracking) = &mut self.tracking
        {
            tracking.caching = false;
        }
    }
    /// Whether `CLIENT REPLY OFF` or `SKIP` currently suppresses replies.
    pub fn suppresses_replies(&self) -> bool {
        self.reply_mode.suppresses_reply()
    }
    /// Whether CLIENT UNBLOCK may end its wait.
    pub fn may_be_unblocked(&self) -> bool {
        matches!(self.blocked, Some(Blocked::Keys { .. } | Blocked::Replicas { .. }))
    }
    /// Whether the connection is marked for closing, so that further requests are ignored.
    pub fn is_closing(&self) -> bool {
        self.close_after_reply || self.output.close_asap
    }
    /// Whether the final reply is written and the connection can be closed. Never true while
    /// replies are suppressed. In Redis: `writeToClient`.
    pub fn is_done(&self) -> bool {
        self.close_after_reply && !self.reply_mode.suppresses_reply() && !self.output.has_unsent()
    }
    /// Whether the client is blocked with a timeout.
    pub fn has_deadline(&self) -> bool {
        match &self.blocked {
            Some(Blocked::Keys { until, .. } | Blocked::Replicas { until, .. }) => until.is_some(),
            Some(Blocked::Paused { .. } | Blocked::Migration) | None => false,
        }
    }
    /// Ends a transaction and forgets the watches. In Redis: `discardTransaction`.
    pub fn discard(&mut self) {
        self.transaction = None;
        self.watched.clear();
        self.watch_broken = false;
    }
}
