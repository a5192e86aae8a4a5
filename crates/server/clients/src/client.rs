//! One connection of a client, and all that it has said about itself.
//!
//! In Redis: `client` (server.h).

use super::Tracking;
use super::blocked::Blocked;
use super::output::ClientOutput;
use super::transaction::{OwedArray, Transaction};
use crate::shapes::config::AclUser;
use crate::words::request::Requests;
use crate::words::resp::Protocol;
use crate::words::{Argv, Time};
use bytes::Bytes;
use std::collections::VecDeque;
use std::net::SocketAddr;

/// One connection.
#[derive(Clone, Debug)]
pub struct Client {
    /// Its number, as CLIENT ID says it.
    pub id: u64,
    /// Where it comes from.
    pub peer: SocketAddr,
    /// Which of our addresses it came to.
    pub local: SocketAddr,
    /// When it came.
    pub since: Time,
    /// When it last asked something or was told something.
    pub asked: Time,
    /// Whether it ever asked.
    pub has_asked: bool,
    /// CLIENT SETNAME.
    pub name: Bytes,
    /// HELLO.
    pub protocol: Protocol,
    /// Whether it logged in, or connected while the default user needed no password.
    pub authenticated: bool,
    /// Its ACL user.
    pub user: Bytes,
    /// Whether it is a program outside of the simulation, which sends bytes.
    pub is_external: bool,
    /// REPLCONF rdb-only: SYNC owes it a snapshot and no stream.
    pub rdb_only: bool,
    /// ASKING: for the next command.
    pub asking: bool,
    /// READONLY: until READWRITE.
    pub readonly: bool,
    /// CLIENT REPLY.
    pub silence: ReplyMode,
    /// MULTI.
    pub transaction: Option<Transaction>,
    /// How many commands EXEC runs at this moment.
    pub(super) executes: Option<usize>,
    /// An array whose last elements were not said yet: CLIENT REPLY kept some back.
    pub(super) owed: Option<OwedArray>,
    /// WATCH: until EXEC, DISCARD or UNWATCH.
    pub watched: Vec<Watched>,
    /// Whether one of those keys was touched: EXEC will run nothing.
    pub watch_broken: bool,
    /// QUIT, or CLIENT KILL of itself: it is not listened to any more.
    pub close_after_reply: bool,
    /// CLIENT TRACKING.
    pub tracking: Option<Tracking>,
    pub(super) output: ClientOutput,
    /// CLIENT NO-EVICT, which is only shown: clients are never evicted.
    pub never_evicted: bool,
    /// What it waits for, if it does.
    pub blocked: Option<Blocked>,
    /// Requests that wait behind the one that blocks.
    pub waiting: VecDeque<Argv>,
    /// What came as bytes and was not looked at yet.
    pub unread: Requests,
    /// The stream's offset after its last command: what WAIT waits for.
    pub wrote_to: u64,
    /// Its last command's name; NULL if there is no such command.
    pub last_command: &'static str,
    /// What only later versions keep.
    #[doc(hidden)]
    pub details: ClientDetails,
}

/// What versions after Redis 7.0 know of a client besides.
#[derive(Clone, Debug, Default)]
#[doc(hidden)]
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

/// CLIENT REPLY: what a client is not told. Published messages reach it all the same.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ReplyMode {
    /// Until ON.
    pub off: bool,
    /// For the command that runs.
    pub skip: bool,
    /// For the next one.
    pub skip_next: bool,
}

impl ReplyMode {
    fn holds(self) -> bool {
        self.off || self.skip
    }
    /// A command has ended.
    pub fn next(&mut self) {
        self.skip = std::mem::take(&mut self.skip_next);
    }
}

/// A key that a client watches.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Watched {
    /// Its name.
    pub key: Bytes,
    /// Whether it was there, but its deadline had passed: as if it were not there.
    pub had_expired: bool,
}

impl Client {
    pub(super) fn new(id: u64, peer: SocketAddr, local: SocketAddr, now: Time) -> Client {
        Client {
            id,
            peer,
            local,
            since: now,
            asked: now,
            has_asked: false,
            name: Bytes::new(),
            protocol: Protocol::Resp2,
            authenticated: false,
            user: Bytes::from(AclUser::DEFAULT),
            is_external: false,
            rdb_only: false,
            asking: false,
            readonly: false,
            silence: ReplyMode::default(),
            transaction: None,
            executes: None,
            owed: None,
            watched: Vec::new(),
            watch_broken: false,
            close_after_reply: false,
            tracking: None,
            output: ClientOutput::new(now),
            never_evicted: false,
            blocked: None,
            waiting: VecDeque::new(),
            unread: Requests::default(),
            wrote_to: 0,
            last_command: "NULL",
            details: ClientDetails::default(),
        }
    }
    /// CLIENT CACHING holds for the next command or transaction. In Redis: `resetClient`.
    pub fn next_may_not_cache(&mut self) {
        if self.transaction.is_none()
            && !self.last_command.starts_with("client")
            && let Some(tracking) = &mut self.tracking
        {
            tracking.caching = false;
        }
    }
    /// Whether answers are kept from it.
    pub fn is_told_nothing(&self) -> bool {
        self.silence.holds()
    }
    /// Whether CLIENT UNBLOCK may end its wait.
    pub fn may_be_unblocked(&self) -> bool {
        matches!(self.blocked, Some(Blocked::Keys { .. } | Blocked::Replicas { .. }))
    }
    /// Whether it is not listened to any more.
    pub fn is_closing(&self) -> bool {
        self.close_after_reply || self.output.doomed
    }
    /// Whether it can be closed: its last answer is written. One that is told nothing never gets there, and
    /// stays. In Redis: `writeToClient`.
    pub fn is_done(&self) -> bool {
        self.close_after_reply && !self.silence.holds() && !self.output.waits()
    }
    /// Whether it waits until a moment at most.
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
