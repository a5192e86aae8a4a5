//! Pub/Sub on one node: tracks subscriptions, and delivers published messages and keyspace notifications.
//!
//! In Redis: pubsub.c, notify.c. Spec: redirections 7. The cluster bus carries messages to other nodes.

use super::{ClientContext, Clients};
use bytes::Bytes;
use slotlab_common::primitives::glob::matches;
use slotlab_common::primitives::{Reply, Slot};
use slotlab_context::io::ConnId;
use std::collections::BTreeMap;

/// The kind of a Pub/Sub subscription.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ChannelKind {
    /// SUBSCRIBE: a channel by its name.
    Channel,
    /// PSUBSCRIBE: all channels that match.
    Pattern,
    /// SSUBSCRIBE: a shard channel, which hashes to a slot as a key does.
    Shard,
}

impl ChannelKind {
    const fn as_str(self, subscribe: bool) -> &'static str {
        match (self, subscribe) {
            (ChannelKind::Channel, true) => "subscribe",
            (ChannelKind::Channel, false) => "unsubscribe",
            (ChannelKind::Pattern, true) => "psubscribe",
            (ChannelKind::Pattern, false) => "punsubscribe",
            (ChannelKind::Shard, true) => "ssubscribe",
            (ChannelKind::Shard, false) => "sunsubscribe",
        }
    }
}

type Listeners = BTreeMap<Bytes, Vec<ConnId>>;

/// All subscriptions of a node: each channel or pattern with its subscribers, in order of subscription.
#[derive(Clone, Debug, Default)]
pub struct Subscriptions {
    channels: Listeners,
    patterns: Listeners,
    shard_channels: Listeners,
}

impl Subscriptions {
    pub fn of(&self, kind: ChannelKind) -> &Listeners {
        match kind {
            ChannelKind::Channel => &self.channels,
            ChannelKind::Pattern => &self.patterns,
            ChannelKind::Shard => &self.shard_channels,
        }
    }
    fn of_mut(&mut self, kind: ChannelKind) -> &mut Listeners {
        match kind {
            ChannelKind::Channel => &mut self.channels,
            ChannelKind::Pattern => &mut self.patterns,
            ChannelKind::Shard => &mut self.shard_channels,
        }
    }
    fn names_of(&self, kind: ChannelKind, conn: ConnId) -> Vec<Bytes> {
        let subscribed = self.of(kind).iter().filter(|(_, listeners)| listeners.contains(&conn));
        subscribed.map(|(name, _)| name.clone()).collect()
    }
    /// The number of channels, patterns and shard channels that a client is subscribed to.
    pub fn counts(&self, conn: ConnId) -> [usize; 3] {
        [ChannelKind::Channel, ChannelKind::Pattern, ChannelKind::Shard]
            .map(|kind| self.names_of(kind, conn).len())
    }
    /// The total number of a client's subscriptions.
    pub fn count(&self, conn: ConnId) -> usize {
        if self.channels.is_empty() && self.patterns.is_empty() && self.shard_channels.is_empty() {
            return 0;
        }
        self.counts(conn).iter().sum()
    }
    /// The number of channels, patterns and shard channels that have subscribers.
    pub fn names(&self) -> [usize; 3] {
        [ChannelKind::Channel, ChannelKind::Pattern, ChannelKind::Shard]
            .map(|kind| self.of(kind).len())
    }
    /// The subscription count in a subscribe or unsubscribe reply. Shard channels are counted separately.
    fn shown_count(&self, kind: ChannelKind, conn: ConnId) -> i64 {
        let of = |kind| self.names_of(kind, conn).len() as i64;
        match kind {
            ChannelKind::Shard => of(ChannelKind::Shard),
            ChannelKind::Channel | ChannelKind::Pattern => {
                of(ChannelKind::Channel) + of(ChannelKind::Pattern)
            }
        }
    }
    fn add(&mut self, kind: ChannelKind, name: &Bytes, conn: ConnId) {
        let listeners = self.of_mut(kind).entry(name.clone()).or_default();
        if !listeners.contains(&conn) {
            listeners.push(conn);
        }
    }
    fn remove(&mut self, kind: ChannelKind, name: &Bytes, conn: ConnId) {
        let by_name = self.of_mut(kind);
        if let Some(listeners) = by_name.get_mut(name) {
            listeners.retain(|&other| other != conn);
            if listeners.is_empty() {
                by_name.remove(name);
            }
        }
    }
    /// Removes all subscriptions of a client.
    pub fn remove_all(&mut self, conn: ConnId) {
        for kind in [ChannelKind::Channel, ChannelKind::Pattern, ChannelKind::Shard] {
            for name in self.names_of(kind, conn) {
                self.remove(kind, &name, conn);
            }
        }
    }
}

impl Clients {
    /// Subscribes a client to `names`, with one confirmation for each.
    pub fn subscribe(
        &mut self,
        conn: ConnId,
        kind: ChannelKind,
        names: &[Bytes],
        cx: &mut ClientContext<'_>,
    ) {
        for name in names {
            self.subscriptions.add(kind, name, conn);
            self.confirm_subscription(conn, kind, true, Reply::Bulk(name.clone()), cx);
        }
    }

    /// Unsubscribes a client from `names`, or from all of this kind if `names` is empty.
    pub fn unsubscribe(
        &mut self,
        conn: ConnId,
        kind: ChannelKind,
        names: &[Bytes],
        cx: &mut ClientContext<'_>,
    ) {
        let names =
            if names.is_empty() { self.subscriptions.names_of(kind, conn) } else { names.to_vec() };
        if names.is_empty() {
            self.confirm_subscription(conn, kind, false, Reply::Nil, cx);
        }
        for name in names {
            self.subscriptions.remove(kind, &name, conn);
            self.confirm_subscription(conn, kind, false, Reply::Bulk(name), cx);
        }
    }

    /// Sends a subscribe or unsubscribe confirmation with the client's new subscription count.
    fn confirm_subscription(
        &mut self,
        conn: ConnId,
        kind: ChannelKind,
        subscribed: bool,
        name: Reply,
        cx: &mut ClientContext<'_>,
    ) {
        let count = self.subscriptions.shown_count(kind, conn);
        let word = Reply::bulk(kind.as_str(subscribed));
        self.reply(conn, Reply::Push(vec![word, name, Reply::Int(count)]), cx);
    }

    /// Delivers a message to this node's subscribers, and returns how many received it.
    pub fn deliver_published(
        &mut self,
        channel: &Bytes,
        message: &Bytes,
        shard: bool,
        cx: &mut ClientContext<'_>,
    ) -> usize {
        let subscriptions = &self.subscriptions;
        let (kind, word) = if shard {
            (ChannelKind::Shard, "smessage")
        } else {
            (ChannelKind::Channel, "message")
        };
        let bulk = |bytes: &Bytes| Reply::Bulk(bytes.clone());
        let mut sends: Vec<(ConnId, Reply)> = Vec::new();
        for &conn in subscriptions.of(kind).get(channel).into_iter().flatten() {
            let parts = vec![Reply::bulk(word), bulk(channel), bulk(message)];
            sends.push((conn, Reply::Push(parts)));
        }
        let patterns = subscriptions.patterns.iter().filter(|_| !shard);
        for (pattern, listeners) in patterns.filter(|(pattern, _)| matches(pattern, channel)) {
            let parts = vec![Reply::bulk("pmessage"), bulk(pattern), bulk(channel), bulk(message)];
            sends.extend(listeners.iter().map(|&conn| (conn, Reply::Push(parts.clone()))));
        }
        let receiver_count = sends.len();
        for (conn, push) in sends {
            if self.tracked_keys.current == Some(conn)
                && cx.config.profile().rules().defers_own_messages
            {
                self.own_messages.push((conn, push));
            } else {
                self.reply(conn, push, cx);
            }
        }
        receiver_count
    }

    /// Publishes the pending keyspace notifications to this node's subscribers. They are not sent over the bus. In
    /// Redis: `notifyKeyspaceEvent`.
    pub fn publish_events(&mut self, cx: &mut ClientContext<'_>) {
        let letters = cx.config.notify_keyspace_events;
        for (event, key) in std::mem::take(&mut self.events) {
            let event = Bytes::from_static(event.as_bytes());
            if letters.has('K') {
                let channel = [b"__keyspace@0__:", &key[..]].concat().into();
                self.deliver_published(&channel, &event, false, cx);
            }
            if letters.has('E') {
                let channel = [b"__keyevent@0__:", &event[..]].concat().into();
                self.deliver_published(&channel, &key, false, cx);
            }
        }
    }

    /// Unsubscribes all clients from the shard channels of a slot that has moved to another node. In Redis:
    /// `removeChannelsInSlot`.
    pub fn end_shard_channels(&mut self, slot: Slot, cx: &mut ClientContext<'_>) {
        if self.subscriptions.shard_channels.is_empty() {
            return;
        }
        let names: Vec<Bytes> = self.subscriptions.shard_channels.keys().cloned().collect();
        for name in names.into_iter().filter(|name| Slot::of(name) == slot) {
            let listeners = self.subscriptions.shard_channels.remove(&name);
            for conn in listeners.unwrap_or_default() {
                self.confirm_subscription(
                    conn,
                    ChannelKind::Shard,
                    false,
                    Reply::Bulk(name.clone()),
                    cx,
                );
            }
        }
    }
}
