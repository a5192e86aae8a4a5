//! Client-side caching: tracks the keys that clients may have cached, and sends them invalidation messages.
//!
//! A tracking client is recorded for each key that it reads, and notified once when that key changes. In broadcast mode
//! nothing is recorded, and it is notified of every key that matches its prefixes. An invalidation caused by the
//! client's own command follows that command's reply. In RESP3 a message is a push; in RESP2 it goes to another
//! connection that is subscribed to `__redis__:invalidate`.
//!
//! Invariants: a key is invalidated only once until it is read again; the IDs of closed clients stay in the table until
//! the key changes.
//!
//! In Redis: tracking.c, `call` (server.c); networking.c for `CLIENT TRACKING` and related commands. Simplification: if
//! a client and its redirect target use different protocols, a flush is reported in the target's.

use super::{ClientContext, Clients};
use bytes::Bytes;
use slotlab_common::primitives::order::Arrange;
use slotlab_common::primitives::resp::Protocol;
use slotlab_common::primitives::{Reply, Rng};
use slotlab_context::io::ConnId;
use std::collections::{BTreeMap, BTreeSet};

/// The channel on which RESP2 clients receive invalidation messages.
const CHANNEL: &str = "__redis__:invalidate";

/// The keys for which a tracking client gets invalidation messages.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TrackingMode {
    /// Every key that it reads.
    Plain,
    /// `OPTIN`: keys read right after `CLIENT CACHING YES`.
    OptIn,
    /// `OPTOUT`: every key that it reads, except right after `CLIENT CACHING NO`.
    OptOut,
    /// `BCAST`: every key that matches its prefixes, whether read or not.
    Broadcast,
}

/// A client's `CLIENT TRACKING` state, for client-side caching.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Tracking {
    /// Which keys are tracked.
    pub mode: TrackingMode,
    /// The ID of the client that gets the invalidation messages (`REDIRECT`), or 0 for this one.
    pub redirect: u64,
    /// `NOLOOP`: whether the client's own writes send it no invalidation.
    pub no_loop: bool,
    /// Whether the `REDIRECT` client was gone when a message was due.
    pub broken: bool,
    /// Whether `CLIENT CACHING` applies to the next command.
    pub caching: bool,
}

impl Tracking {
    /// The tracking flags of `CLIENT LIST`: `t`, and `R` and `B` where they apply.
    pub fn letters(&self) -> impl Iterator<Item = char> {
        let all = [(true, 't'), (self.broken, 'R'), (self.mode == TrackingMode::Broadcast, 'B')];
        all.into_iter().filter(|(is_set, _)| *is_set).map(|(_, letter)| letter)
    }
    /// `redir` of CLIENT LIST.
    pub fn redirect(&self) -> u64 {
        self.redirect
    }
    /// Whether keys that the client reads now are added to the tracking table.
    pub fn tracks_reads(&self) -> bool {
        match self.mode {
            TrackingMode::Plain => true,
            TrackingMode::OptIn => self.caching,
            TrackingMode::OptOut => !self.caching,
            TrackingMode::Broadcast => false,
        }
    }
}

/// A key that changed, or all of them.
#[derive(Clone, PartialEq, Eq, Debug)]
enum Invalidation {
    Key(Bytes),
    Everything,
}

/// The state of one broadcast prefix: the keys that changed in this event loop iteration, and the clients to notify.
#[derive(Clone, Debug, Default)]
struct Prefix {
    /// The changed keys, each with the client that last changed it.
    keys: BTreeMap<Bytes, Option<ConnId>>,
    clients: BTreeSet<ConnId>,
}

/// The tracking table: which clients may have cached which keys.
#[derive(Clone, Debug, Default)]
pub struct TrackedKeys {
    /// The IDs of the clients that have read each key, stored as little-endian bytes and ordered by those bytes.
    readers: BTreeMap<Bytes, BTreeSet<[u8; 8]>>,
    prefixes: BTreeMap<Bytes, Prefix>,
    /// The client whose command is running.
    pub current: Option<ConnId>,
    /// The declared keys of the running script.
    pub declared: Vec<Bytes>,
    /// Invalidations for other clients, sent before the command's reply.
    for_others: Vec<(ConnId, Invalidation)>,
    /// Invalidations for the command's own client, sent after its reply.
    pending: Vec<Invalidation>,
    /// The number of consecutive eviction attempts that left the table over its limit.
    over_limit_streak: u64,
}

impl TrackedKeys {
    /// `tracking_total_keys`, `_items` and `_prefixes` of INFO.
    pub fn totals(&self) -> [usize; 3] {
        let items = self.readers.values().map(BTreeSet::len).sum();
        [self.readers.len(), items, self.prefixes.len()]
    }
    /// Records that the client with this ID has read `keys`.
    pub fn record_reads(&mut self, id: u64, keys: Vec<Bytes>) {
        for key in keys {
            self.readers.entry(key).or_default().insert(id.to_le_bytes());
        }
    }

    /// Subscribes a client to broadcast invalidations for keys that start with `prefix`.
    pub fn add_prefix(&mut self, conn: ConnId, prefix: Bytes) {
        self.prefixes.entry(prefix).or_default().clients.insert(conn);
    }

    /// The prefixes of a client, in order.
    pub fn prefixes_of(&self, conn: ConnId) -> Vec<Bytes> {
        let subscribed = self.prefixes.iter().filter(|(_, prefix)| prefix.clients.contains(&conn));
        subscribed.map(|(name, _)| name.clone()).collect()
    }

    /// Whether invalidation messages may be pending at the end of an event loop iteration.
    #[inline]
    pub fn may_have_invalidations(&self) -> bool {
        !self.for_others.is_empty() || !self.prefixes.is_empty()
    }

    fn is_idle(&self) -> bool {
        self.readers.is_empty() && self.prefixes.is_empty()
    }
}

impl Clients {
    /// The number of clients with `CLIENT TRACKING` on.
    pub fn tracking_count(&self) -> usize {
        self.by_conn.values().filter(|client| client.tracking.is_some()).count()
    }

    /// The connection of the client with this CLIENT ID.
    pub fn with_id(&self, id: u64) -> Option<ConnId> {
        self.by_conn.iter().find(|(_, client)| client.id == id).map(|(conn, _)| *conn)
    }

    /// Queues the invalidations for a changed key. `by` is the client that changed it, if any. In Redis:
    /// `trackingInvalidateKey`.
    pub fn invalidate(&mut self, key: &Bytes, by: Option<ConnId>) {
        if self.tracked_keys.is_idle() {
            return;
        }
        for (name, prefix) in &mut self.tracked_keys.prefixes {
            if key.starts_with(name) {
                prefix.keys.insert(key.clone(), by);
            }
        }
        self.invalidate_readers(key);
    }

    /// Removes a key from the table, and queues an invalidation for each client that had read it.
    fn invalidate_readers(&mut self, key: &Bytes) {
        let current = self.tracked_keys.current;
        for id in self.tracked_keys.readers.remove(key).unwrap_or_default() {
            let Some(conn) = self.with_id(u64::from_le_bytes(id)) else { continue };
            let tracking = self.by_conn.get(&conn).and_then(|client| client.tracking.as_ref());
            let Some(tracking) = tracking.filter(|it| it.mode != TrackingMode::Broadcast) else {
                continue;
            };
            let invalidation = Invalidation::Key(key.clone());
            match current == Some(conn) {
                true if tracking.no_loop => {}
                true => self.tracked_keys.pending.push(invalidation),
                false => self.tracked_keys.for_others.push((conn, invalidation)),
            }
        }
    }

    /// Queues an invalidation of all keys for every tracking client. In Redis: `trackingInvalidateKeysOnFlush`.
    pub fn invalidate_all(&mut self) {
        let tracking_clients = self.by_conn.iter().filter(|(_, client)| client.tracking.is_some());
        let mut all: Vec<(u64, ConnId)> =
            tracking_clients.map(|(conn, client)| (client.id, *conn)).collect();
        all.arrange(Ord::cmp);
        for (_, conn) in all {
            if self.tracked_keys.current == Some(conn) {
                self.tracked_keys.pending.push(Invalidation::Everything)
            } else {
                self.tracked_keys.for_others.push((conn, Invalidation::Everything))
            }
        }
        self.tracked_keys.readers.clear();
    }

    /// In Redis: `disableTracking`.
    pub fn stop_tracking(&mut self, conn: ConnId) {
        if let Some(client) = self.by_conn.get_mut(&conn) {
            client.tracking = None;
        }
        self.tracked_keys.prefixes.retain(|_, prefix| {
            prefix.clients.remove(&conn);
            !prefix.clients.is_empty()
        });
    }

    /// Invalidates random keys while the table has over `max_keys`, with bounded effort per call. In Redis:
    /// `trackingLimitUsedSlots`.
    #[inline]
    pub fn limit_tracked_keys(&mut self, max_keys: u64, rng: &mut Rng) {
        const EFFORT: u64 = 100;
        if max_keys == 0 || self.tracked_keys.readers.len() as u64 <= max_keys {
            self.tracked_keys.over_limit_streak = 0;
            return;
        }
        for _ in 0..EFFORT * (self.tracked_keys.over_limit_streak + 1) {
            let at = rng.below(self.tracked_keys.readers.len() as u64) as usize;
            let Some(key) = self.tracked_keys.readers.keys().nth(at).cloned() else { return };
            self.invalidate_readers(&key);
            if self.tracked_keys.readers.len() as u64 <= max_keys {
                self.tracked_keys.over_limit_streak = 0;
                return;
            }
        }
        self.tracked_keys.over_limit_streak += 1;
    }

    /// Sends the queued invalidations to clients other than the one whose command is running.
    pub fn send_invalidations(&mut self, cx: &mut ClientContext<'_>) {
        for (conn, changed) in std::mem::take(&mut self.tracked_keys.for_others) {
            self.send_invalidation(conn, &changed, cx);
        }
    }

    /// Sends the Pub/Sub messages and invalidations that were deferred until after the command's own reply.
    pub fn send_deferred_messages(&mut self, conn: ConnId, cx: &mut ClientContext<'_>) {
        for (publisher, message) in std::mem::take(&mut self.own_messages) {
            self.reply(publisher, message, cx);
        }
        for changed in std::mem::take(&mut self.tracked_keys.pending) {
            self.send_invalidation(conn, &changed, cx);
        }
    }

    fn send_invalidation(
        &mut self,
        conn: ConnId,
        changed: &Invalidation,
        cx: &mut ClientContext<'_>,
    ) {
        let keys_reply = match changed {
            Invalidation::Key(key) => Reply::Array(vec![Reply::Bulk(key.clone())]),
            Invalidation::Everything => Reply::Nil,
        };
        self.send_change(conn, keys_reply, cx);
    }

    /// In Redis: `sendTrackingMessage`.
    fn send_change(&mut self, conn: ConnId, keys_reply: Reply, cx: &mut ClientContext<'_>) {
        let Some(client) = self.get_mut(conn) else { return };
        let redirect = client.tracking.as_ref().map_or(0, |tracking| tracking.redirect);
        if redirect == 0 {
            if client.protocol == Protocol::Resp3 {
                self.reply(conn, Reply::Push(vec![Reply::bulk("invalidate"), keys_reply]), cx);
            }
            return;
        }
        let Some(target) = self.with_id(redirect) else {
            return self.redirect_is_broken(conn, redirect, cx);
        };
        let subscribed = self.is_subscriber(target);
        match self.get(target).map(|client| client.protocol) {
            Some(Protocol::Resp3) => {
                self.reply(target, Reply::Push(vec![Reply::bulk("invalidate"), keys_reply]), cx);
            }
            Some(Protocol::Resp2) if subscribed => {
                let parts = vec![Reply::bulk("message"), Reply::bulk(CHANNEL), keys_reply];
                self.reply(target, Reply::Push(parts), cx);
            }
            Some(Protocol::Resp2) | None => {}
        }
    }

    fn redirect_is_broken(&mut self, conn: ConnId, redirect: u64, cx: &mut ClientContext<'_>) {
        let Some(client) = self.get_mut(conn) else { return };
        if let Some(tracking) = &mut client.tracking {
            tracking.broken = true;
        }
        if client.protocol == Protocol::Resp3 {
            let parts = vec![Reply::bulk("tracking-redir-broken"), Reply::Int(redirect as i64)];
            self.reply(conn, Reply::Push(parts), cx);
        }
    }

    /// In Redis: `trackingBroadcastInvalidationMessages`.
    pub fn broadcast_changes(&mut self, cx: &mut ClientContext<'_>) {
        let mut sends = Vec::new();
        for prefix in self.tracked_keys.prefixes.values_mut() {
            let keys = std::mem::take(&mut prefix.keys);
            if keys.is_empty() {
                continue;
            }
            for &conn in &prefix.clients {
                let tracking = self.by_conn.get(&conn).and_then(|c| c.tracking.as_ref());
                let no_loop = tracking.is_some_and(|tracking| tracking.no_loop);
                let changed_keys = keys.iter().filter(|(_, by)| !(no_loop && **by == Some(conn)));
                let changed_keys: Vec<Reply> =
                    changed_keys.map(|(key, _)| Reply::Bulk(key.clone())).collect();
                if !changed_keys.is_empty() {
                    sends.push((conn, Reply::Array(changed_keys)));
                }
            }
        }
        for (conn, keys_reply) in sends {
            self.send_change(conn, keys_reply, cx);
        }
    }
}
