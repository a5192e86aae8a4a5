//! A server's client connections and their state.
//!
//! Start with [`Clients`], returned by `Node::clients`. [`Clients::iter`] yields each [`Client`],
//! with its transaction, watched keys and blocking state. The server's replicas are clients too.
//!
//! In Redis: `client` (server.h), networking.c.

mod blocked;
mod client;
mod info_line;
mod output;
mod rates;
mod replies;
mod stats;
mod subscriptions;
mod tracking;
mod transaction;

pub use blocked::Blocked;
pub use client::Client;
pub use client::ClientDetails;
pub use client::Watched;
pub use info_line::{ClientLineContext, ClientType};
pub use replies::CloseMode;
pub use stats::CommandStatus;
pub use subscriptions::ChannelKind;
pub use tracking::{Tracking, TrackingMode};
pub use transaction::Queued;
pub use transaction::Transaction;

use bytes::Bytes;
use slotlab_common::model::stream::ClientData;
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Argv, Reply, Time};
use slotlab_context::io::ConnId;
use slotlab_context::replica_links::ReplicaLinks;
use slotlab_context::step::StepContext;
use slotlab_keyspace::db::{Effects, KeyEvent};
use stats::Stats;
use std::collections::{BTreeMap, VecDeque};
use std::net::SocketAddr;
use subscriptions::Subscriptions;
use tracking::TrackedKeys;
use transaction::Execution;

/// The context that a node passes to calls into `Clients`.
pub type ClientContext<'a> = StepContext<'a, &'a dyn ReplicaLinks>;

/// The client connections of a node and their state (MULTI, WATCH, ASKING, READONLY, blocked ...).
#[derive(Clone, Debug)]
pub struct Clients {
    by_conn: BTreeMap<ConnId, Client>,
    next_id: u64,
    /// The Pub/Sub subscriptions. `subscriptions.of(kind)` maps each name of a [`ChannelKind`] to
    /// its subscribers' connections.
    pub subscriptions: Subscriptions,
    /// The connections in `MONITOR` mode, in the order in which they entered it.
    pub monitors: Vec<ConnId>,
    pauses: Vec<ClientPause>,

    /// The writes of the running command, transaction or script, as they will be propagated.
    pub effects: Vec<Argv>,
    /// Keyspace notifications that have not been published yet.
    pub events: Vec<KeyEvent>,
    /// Pub/Sub messages for the client whose command is running, deferred until after its reply.
    own_messages: Vec<(ConnId, Reply)>,
    /// The transaction that `EXEC` is running. While `MIGRATE` suspends it, this holds its remaining commands.
    execution: Option<Execution>,
    /// Keys with blocked clients that have changed since those clients were last served.
    pub ready: Vec<Bytes>,
    /// How many clients have blocked on keys so far. It orders them, so that the first to block is served first.
    blocked_count: u64,
    /// False only if no client is blocked.
    may_be_blocked: bool,
    /// Whether the cron deletes expired keys (`DEBUG SET-ACTIVE-EXPIRE`).
    pub active_expire: bool,

    /// The tracking table for client-side caching: the keys that clients may have cached.
    pub tracked_keys: TrackedKeys,

    /// The counters of `INFO stats`, with `u64` fields such as `commands_processed`,
    /// `keyspace_hits`, `keyspace_misses`, `expired_keys` and `evicted_keys`.
    pub stats: Stats,

    /// The clients that were sent a reply in this event loop iteration.
    replied_this_round: Vec<ConnId>,
    /// The clients to close at the end of this iteration.
    pending_close: Vec<ConnId>,
    /// All clients in the order in which the cron visits them, from back to front.
    cron_order: VecDeque<ConnId>,
}

/// The reason for a client pause.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PausePurpose {
    /// CLIENT PAUSE.
    Command,
    /// SHUTDOWN waits for replicas.
    Shutdown,
}

/// What is paused.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum PauseKind {
    /// Commands that may write.
    Writes,
    /// Every command.
    Everything,
}

/// A pause of all clients.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ClientPause {
    purpose: PausePurpose,
    kind: PauseKind,
    until: Time,
}

impl Default for Clients {
    fn default() -> Clients {
        Clients {
            by_conn: BTreeMap::new(),
            next_id: 1,
            subscriptions: Subscriptions::default(),
            monitors: Vec::new(),
            pauses: Vec::new(),

            effects: Vec::new(),
            events: Vec::new(),
            own_messages: Vec::new(),
            execution: None,
            ready: Vec::new(),
            blocked_count: 0,
            may_be_blocked: false,
            active_expire: true,

            tracked_keys: TrackedKeys::default(),

            stats: Stats::default(),

            replied_this_round: Vec::new(),
            pending_close: Vec::new(),
            cron_order: VecDeque::new(),
        }
    }
}

impl Clients {
    /// Whether `conn` is a client's (replicas included).
    pub fn has(&self, conn: ConnId) -> bool {
        self.by_conn.contains_key(&conn)
    }
    /// The client on this connection.
    pub fn get(&self, conn: ConnId) -> Option<&Client> {
        self.by_conn.get(&conn)
    }
    /// The client on this connection, mutably.
    pub fn get_mut(&mut self, conn: ConnId) -> Option<&mut Client> {
        self.by_conn.get_mut(&conn)
    }
    /// The address at the other end of a client's connection.
    pub fn peer(&self, conn: ConnId) -> Option<SocketAddr> {
        self.get(conn).map(|client| client.peer)
    }
    /// Whether a client is subscribed to any channel, pattern or shard channel.
    pub fn is_subscriber(&self, conn: ConnId) -> bool {
        self.subscriptions.count(conn) != 0
    }
    /// All clients, ordered by connection ID.
    pub fn iter(&self) -> impl Iterator<Item = (ConnId, &Client)> {
        self.by_conn.iter().map(|(&conn, client)| (conn, client))
    }
    /// Signals that `key` changed: fails `WATCH`, invalidates client-side caches, and wakes clients blocked on it.
    pub fn touch(&mut self, key: &Bytes) {
        self.touch_watchers(key);
        self.invalidate(key, self.tracked_keys.current);
        self.signal(key);
    }
    /// Fails the `WATCH` of every client that watches `key`.
    pub fn touch_watchers(&mut self, key: &Bytes) {
        for client in self.by_conn.values_mut() {
            client.watch_broken |= client.watched.iter().any(|watched| watched.key == *key);
        }
    }
    /// Signals that `key` expired: invalidates caches, and fails the `WATCH` of clients that watched it before it
    /// expired.
    pub fn key_expired(&mut self, key: &Bytes) {
        for client in self.by_conn.values_mut() {
            for watched in client.watched.iter_mut().filter(|watched| watched.key == *key) {
                client.watch_broken |= !std::mem::take(&mut watched.had_expired);
            }
        }
        // No client changed it.
        self.invalidate(key, None);
    }
    /// Marks `key` as ready if a client is blocked on it. In Redis: `signalKeyAsReady`.
    pub fn signal(&mut self, key: &Bytes) {
        let waits_for_key =
            |client: &Client| client.blocked.as_ref().is_some_and(|b| b.is_for(key));
        if !self.ready.contains(key) && self.by_conn.values().any(waits_for_key) {
            self.ready.push(key.clone());
        }
    }
    /// Signals that all keys changed: fails every `WATCH`, and invalidates all client-side caches.
    pub fn touch_all(&mut self) {
        for client in self.by_conn.values_mut() {
            client.watch_broken |= !client.watched.is_empty();
        }
        self.invalidate_all();
    }
    /// Pauses clients until `until`. A longer pause for the same purpose keeps its end time. In Redis: `pauseActions`.
    pub fn pause(&mut self, purpose: PausePurpose, kind: PauseKind, until: Time) {
        match self.pauses.iter_mut().find(|pause| pause.purpose == purpose) {
            Some(pause) => {
                pause.kind = kind;
                pause.until = pause.until.max(until);
            }
            None => self.pauses.push(ClientPause { purpose, kind, until }),
        }
    }
    /// Ends a pause.
    pub fn unpause(&mut self, purpose: PausePurpose) {
        self.pauses.retain(|pause| pause.purpose != purpose);
    }
    /// The kind and end time of the pause for `purpose`, if one is in effect at `now`.
    pub fn pause_for(&self, now: Time, purpose: PausePurpose) -> Option<(PauseKind, Time)> {
        let pause = self.pauses.iter().find(|it| it.purpose == purpose && now < it.until)?;
        Some((pause.kind, pause.until))
    }
    /// The strictest pause in effect at `now` for any [`PausePurpose`]. The pauses of a manual
    /// failover and of an atomic slot migration are not included.
    pub fn paused(&self, now: Time) -> Option<PauseKind> {
        self.pauses.iter().filter(|pause| now < pause.until).map(|pause| pause.kind).max()
    }

    /// Registers a new connection, or rejects it at `maxclients`. `others` is the number of other connections that
    /// count against that limit.
    pub fn accepted(
        &mut self,
        conn: ConnId,
        [peer, local]: [SocketAddr; 2],
        others: usize,
        cx: &mut ClientContext<'_>,
    ) {
        if cx.config.max_clients as usize <= self.by_conn.len() + others {
            return self.reject(conn, cx);
        }
        self.stats.connections_received += 1;
        let id = self.next_id;
        self.next_id += 1;
        self.by_conn.insert(conn, Client::new(id, peer, local, cx.now));
        self.cron_order.push_back(conn);
    }

    /// In Redis: `acceptCommonHandler`.
    fn reject(&mut self, conn: ConnId, cx: &mut ClientContext<'_>) {
        self.stats.connections_rejected += 1;
        let text = if cx.config.cluster_enabled {
            "ERR max number of clients + cluster connections reached"
        } else {
            "ERR max number of clients reached"
        };
        let (reply, protocol) = (Reply::error(text), Protocol::Resp2);
        cx.out.send_client(conn, ClientData::Reply { reply, protocol });
        cx.out.close(conn);
    }

    /// Removes a closed connection and all state of its client.
    pub fn closed(&mut self, conn: ConnId) {
        self.subscriptions.remove_all(conn);
        self.monitors.retain(|other| *other != conn);
        self.stop_tracking(conn);
        self.by_conn.remove(&conn);
        self.cron_order.retain(|other| *other != conn);
    }

    /// Buffers a command's writes for propagation, and updates watches, tracking and blocked clients. `by` is the
    /// client that made the changes.
    pub fn note_effects(&mut self, effects: Effects, by: Option<ConnId>) {
        self.effects.extend(effects.commands);
        self.events.extend(effects.events);

        self.stats.count_lookups(effects.lookups);
        effects.expired_keys.iter().for_each(|key| self.key_expired(key));
        for key in &effects.touched {
            self.touch_watchers(key);
            if !effects.flushed {
                self.invalidate(key, by);
            }
        }
        if effects.flushed {
            self.invalidate_all();
        }
        effects.ready.iter().for_each(|key| self.signal(key));
    }
}
