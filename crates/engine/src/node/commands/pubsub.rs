//! Publish and subscribe: channels, patterns, and the channels of a shard.
//!
//! A message reaches this node's subscribers at once and those of other nodes over the bus; the
//! answer counts the former only. In Redis: pubsub.c. Spec: redirections 7.

use super::table::node;
use super::{Call, Command, Outcome};
use crate::node::Node;
use crate::node::clients::ChannelKind;
use bytes::Bytes;
use slotlab_common::primitives::Reply;
use slotlab_common::primitives::glob::matches;
use slotlab_keyspace::row::{CommandFlags, group, help, key, keys_from};
use slotlab_keyspace::{CommandError, KeyPositions};

const SUBSCRIBING: CommandFlags = CommandFlags::PUBSUB
    .or(CommandFlags::NOSCRIPT)
    .or(CommandFlags::LOADING)
    .or(CommandFlags::STALE)
    .or(CommandFlags::WHILE_SUBSCRIBED);
const PUBLISHING: CommandFlags =
    CommandFlags::PUBSUB.or(CommandFlags::LOADING).or(CommandFlags::STALE).or(CommandFlags::FAST);
const INTROSPECTION: CommandFlags =
    CommandFlags::PUBSUB.or(CommandFlags::LOADING).or(CommandFlags::STALE);

pub(super) const COMMANDS: &[Command] = &[
    node("subscribe", -2, SUBSCRIBING, KeyPositions::None, |node, call| {
        subscribe(node, call, ChannelKind::Channel)
    }),
    node("psubscribe", -2, SUBSCRIBING, KeyPositions::None, |node, call| {
        subscribe(node, call, ChannelKind::Pattern)
    }),
    node(
        "ssubscribe",
        -2,
        SUBSCRIBING.or(CommandFlags::SHARD_CHANNELS),
        keys_from(1),
        |node, call| subscribe(node, call, ChannelKind::Shard),
    ),
    node("unsubscribe", -1, SUBSCRIBING, KeyPositions::None, |node, call| {
        unsubscribe(node, call, ChannelKind::Channel)
    }),
    node("punsubscribe", -1, SUBSCRIBING, KeyPositions::None, |node, call| {
        unsubscribe(node, call, ChannelKind::Pattern)
    }),
    node(
        "sunsubscribe",
        -1,
        SUBSCRIBING.or(CommandFlags::SHARD_CHANNELS),
        keys_from(1),
        |node, call| unsubscribe(node, call, ChannelKind::Shard),
    ),
    node(
        "publish",
        3,
        PUBLISHING.or(CommandFlags::MAY_REPLICATE),
        KeyPositions::None,
        |node, call| publish(node, call, ChannelKind::Channel),
    ),
    node(
        "spublish",
        3,
        PUBLISHING.or(CommandFlags::MAY_REPLICATE).or(CommandFlags::SHARD_CHANNELS),
        key(1),
        |node, call| publish(node, call, ChannelKind::Shard),
    ),
    group(
        "pubsub",
        -2,
        &[
            node("pubsub|channels", -2, INTROSPECTION, KeyPositions::None, |node, call| {
                list(node, call, ChannelKind::Channel)
            }),
            node("pubsub|shardchannels", -2, INTROSPECTION, KeyPositions::None, |node, call| {
                list(node, call, ChannelKind::Shard)
            }),
            node("pubsub|numsub", -2, INTROSPECTION, KeyPositions::None, |node, call| {
                count(node, call, ChannelKind::Channel)
            }),
            node("pubsub|shardnumsub", -2, INTROSPECTION, KeyPositions::None, |node, call| {
                count(node, call, ChannelKind::Shard)
            }),
            help("pubsub|help"),
            node("pubsub|numpat", 2, INTROSPECTION, KeyPositions::None, |node, _| {
                let patterns = node.clients.subscriptions.of(ChannelKind::Pattern).len();
                Reply::Int(patterns as i64).into()
            }),
        ],
    ),
];

fn subscribe(node: &mut Node, call: &mut Call<'_>, kind: ChannelKind) -> Outcome {
    if !call.may_block && kind == ChannelKind::Shard {
        return CommandError::text("ERR SSUBSCRIBE isn't allowed for a DENY BLOCKING client")
            .into();
    }
    node.in_clients(call.now, call.out, |clients, cx| {
        clients.subscribe(call.conn, kind, &call.argv[1..], cx)
    });
    Outcome::Silent
}

fn unsubscribe(node: &mut Node, call: &mut Call<'_>, kind: ChannelKind) -> Outcome {
    node.in_clients(call.now, call.out, |clients, cx| {
        clients.unsubscribe(call.conn, kind, &call.argv[1..], cx)
    });
    Outcome::Silent
}

fn publish(node: &mut Node, call: &mut Call<'_>, kind: ChannelKind) -> Outcome {
    let (channel, message) = (call.argv[1].clone(), call.argv[2].clone());
    let is_shard = kind == ChannelKind::Shard;
    let receivers = node.in_clients(call.now, call.out, |clients, cx| {
        clients.deliver_published(&channel, &message, is_shard, cx)
    });
    if node.config.cluster_enabled {
        node.in_cluster(call.now, call.out, |cluster, cx| {
            cluster.publish(channel, message, is_shard, cx)
        });
    } else {
        node.clients.effects.push(call.argv.clone());
    }
    Reply::Int(receivers as i64).into()
}

fn list(node: &mut Node, call: &mut Call<'_>, kind: ChannelKind) -> Outcome {
    let pattern = call.argv.get(2);
    let wanted = |name: &&Bytes| pattern.is_none_or(|pattern| matches(pattern, name));
    let names = node.clients.subscriptions.of(kind).keys().filter(wanted);
    Reply::Array(names.cloned().map(Reply::Bulk).collect()).into()
}

fn count(node: &mut Node, call: &mut Call<'_>, kind: ChannelKind) -> Outcome {
    let listeners = node.clients.subscriptions.of(kind);
    let row = |name: &Bytes| {
        let count = listeners.get(name).map_or(0, Vec::len);
        [Reply::Bulk(name.clone()), Reply::Int(count as i64)]
    };
    Reply::Array(call.argv[2..].iter().flat_map(row).collect()).into()
}
