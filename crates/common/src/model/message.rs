//! Cluster bus messages, node flags and epochs.
//!
//! Start with [`Message`]. Messages are not serialized, but [`Message::wire_len`] gives their size.
//!
//! In Redis: `clusterMsg` (cluster.h 7.0.15). See `docs/protocol/bus.md`, sections 3 and 7.

use crate::model::interned::CardNo;
use crate::primitives::{Host, NodeId, SlotSet};
use serde::{Deserialize, Serialize};
use std::fmt;
use std::sync::Arc;

/// A current epoch or config epoch: a value of the cluster's logical clock.
#[derive(
    Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default, Serialize, Deserialize,
)]
pub struct Epoch(pub u64);

impl Epoch {
    /// This epoch plus one.
    pub const fn next(self) -> Epoch {
        Epoch(self.0 + 1)
    }
}

impl fmt::Display for Epoch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A set of node flags, as in message headers, gossip and `CLUSTER NODES`.
///
/// See `docs/protocol/bus.md`, section 1.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Serialize, Deserialize)]
pub struct Flags(pub u16);

impl Flags {
    /// A master.
    pub const MASTER: Flags = Flags(1);
    /// A replica.
    pub const REPLICA: Flags = Flags(2);
    /// Possibly failing: unreachable from the observing node.
    pub const PFAIL: Flags = Flags(4);
    /// Failed, according to a majority of masters.
    pub const FAIL: Flags = Flags(8);
    /// The node itself.
    pub const MYSELF: Flags = Flags(16);
    /// In a handshake, so its real ID is not known yet.
    pub const HANDSHAKE: Flags = Flags(32);
    /// Address unknown.
    pub const NOADDR: Flags = Flags(64);
    /// Send MEET at the next connect.
    pub const MEET: Flags = Flags(128);
    /// A master that replicas may migrate to.
    pub const MIGRATE_TO: Flags = Flags(256);
    /// A replica that will not fail over by itself.
    pub const NOFAILOVER: Flags = Flags(512);

    /// The flags that `CLUSTER NODES` prints, with their names, in printed order.
    pub const WORDS: [(Flags, &str); 8] = [
        (Flags::MYSELF, "myself"),
        (Flags::MASTER, "master"),
        (Flags::REPLICA, "slave"),
        (Flags::PFAIL, "fail?"),
        (Flags::FAIL, "fail"),
        (Flags::HANDSHAKE, "handshake"),
        (Flags::NOADDR, "noaddr"),
        (Flags::NOFAILOVER, "nofailover"),
    ];

    /// Whether any of `other` is set.
    #[inline]
    pub const fn has(self, other: Flags) -> bool {
        self.0 & other.0 != 0
    }
    /// The union of both sets.
    #[must_use]
    pub const fn with(self, other: Flags) -> Flags {
        Flags(self.0 | other.0)
    }
    /// These flags except those in `other`.
    #[must_use]
    pub const fn without(self, other: Flags) -> Flags {
        Flags(self.0 & !other.0)
    }
    /// The intersection of both sets.
    #[must_use]
    pub const fn intersection(self, other: Flags) -> Flags {
        Flags(self.0 & other.0)
    }
    /// Sets all of `other`.
    pub const fn insert(&mut self, other: Flags) {
        self.0 |= other.0;
    }
    /// Clears all of `other`.
    pub const fn remove(&mut self, other: Flags) {
        self.0 &= !other.0;
    }
}

/// As in `CLUSTER NODES`: `myself,master`, or `noflags`.
impl fmt::Display for Flags {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let words: Vec<&str> =
            Flags::WORDS.iter().filter(|(b, _)| self.has(*b)).map(|w| w.1).collect();
        f.write_str(&if words.is_empty() { "noflags".into() } else { words.join(",") })
    }
}

impl fmt::Debug for Flags {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

/// The header of a bus message, which describes the sender.
#[derive(Clone, PartialEq, Debug)]
pub struct Header {
    /// The sender's node ID.
    pub sender: NodeId,
    /// Its current epoch.
    pub current_epoch: Epoch,
    /// The config epoch of its slots (of its master's, if a replica).
    pub config_epoch: Epoch,
    /// Its replication offset in bytes.
    pub offset: u64,
    /// The slots that it owns, or that its master owns if it is a replica.
    pub slots: Arc<SlotSet>,
    /// Its master, if it is a replica that knows one.
    pub master: Option<NodeId>,
    /// `cluster-announce-ip`; otherwise the receiver uses the connection's address.
    pub announced_ip: Option<Host>,
    /// Announced client port.
    pub port: u16,
    /// Announced bus port.
    pub bus_port: u16,
    /// Its own flags.
    pub flags: Flags,
    /// Whether its cluster state is ok.
    pub state_ok: bool,
    /// PAUSED: a master in a manual failover (mflags0 bit 0).
    pub paused: bool,
    /// FORCEACK: vote although the master is up (mflags0 bit 1).
    pub force_ack: bool,
    /// `cluster-announce-hostname`. After Redis 7.0 the other ping extensions follow it, each after a comma.
    pub hostname: Option<Arc<str>>,
}

/// A gossip entry: the sender's view of another node.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Gossip {
    /// The node's ID and address, as a number in [`Cards`](crate::model::Cards).
    pub card: CardNo,
    /// When the pending ping was sent, in Unix seconds; 0 if there is none.
    pub ping_sent_s: u32,
    /// When the last pong was received, in Unix seconds.
    pub pong_received_s: u32,
    /// Its flags, as the sender sees them.
    pub flags: Flags,
}

/// The type and payload of a bus message.
#[derive(Clone, PartialEq, Debug)]
pub enum Body {
    /// PING: a heartbeat that requests a PONG.
    Ping(Vec<Gossip>),
    /// PONG: the reply to PING or MEET, also sent to announce a configuration change.
    Pong(Vec<Gossip>),
    /// MEET: a PING that makes the receiver add the sender to its cluster.
    Meet(Vec<Gossip>),
    /// FAIL: a majority of masters agree that this node has failed.
    Fail(NodeId),
    /// `FAILOVER_AUTH_REQUEST`: a replica requests a vote.
    AuthRequest,
    /// `FAILOVER_AUTH_ACK`: a master grants its vote.
    AuthAck,
    /// UPDATE: corrects the receiver's stale slot configuration.
    Update {
        /// The master.
        node: NodeId,
        /// The master's config epoch.
        config_epoch: Epoch,
        /// The slots it owns.
        slots: Arc<SlotSet>,
    },
    /// MFSTART: a replica asks its master to pause clients for a manual failover.
    MfStart,
    /// A message for the subscribers of a channel.
    Publish {
        /// The channel.
        channel: bytes::Bytes,
        /// The message.
        message: bytes::Bytes,
        /// PUBLISHSHARD rather than PUBLISH.
        shard: bool,
    },
}

/// The interned numbers of the nodes in a [`Header`]. They only speed up the receiver's lookups.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct HeaderCards {
    /// The sender, with any address that the header announces; `None` if not interned.
    pub sender: Option<CardNo>,
    /// The owner of the header's slots: the sender or its master; `None` if not interned.
    pub owner: Option<CardNo>,
}

/// A cluster bus message.
#[derive(Clone, PartialEq)]
pub struct Message {
    /// The sender's state, shared between its messages until that state changes.
    pub header: Arc<Header>,
    /// The type and payload.
    pub body: Body,
    /// Optional lookup hints for the receiver. Not part of the protocol.
    pub cards: HeaderCards,
}

/// Shows only the header and the body.
impl fmt::Debug for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Message").field("header", &self.header).field("body", &self.body).finish()
    }
}

/// The type of a bus message, in the order of the counters in `CLUSTER INFO`. See [`Body`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
#[expect(missing_docs, reason = "the variants are the words of the protocol")]
pub enum MessageKind {
    Ping,
    Pong,
    Meet,
    Fail,
    Publish,
    AuthRequest,
    AuthAck,
    Update,
    MfStart,
    PublishShard,
}

impl MessageKind {
    /// Every type, with its name in `CLUSTER INFO`.
    pub const ALL: [(MessageKind, &str); 10] = [
        (MessageKind::Ping, "ping"),
        (MessageKind::Pong, "pong"),
        (MessageKind::Meet, "meet"),
        (MessageKind::Fail, "fail"),
        (MessageKind::Publish, "publish"),
        (MessageKind::AuthRequest, "auth-req"),
        (MessageKind::AuthAck, "auth-ack"),
        (MessageKind::Update, "update"),
        (MessageKind::MfStart, "mfstart"),
        (MessageKind::PublishShard, "publishshard"),
    ];
    /// The type's number in the protocol (`CLUSTERMSG_TYPE_*`). Number 9 is for modules.
    pub const fn number(self) -> i64 {
        match self {
            MessageKind::PublishShard => 10,
            kind => kind as i64,
        }
    }
}

impl Message {
    /// The message type.
    #[inline]
    pub fn kind(&self) -> MessageKind {
        match &self.body {
            Body::Ping(_) => MessageKind::Ping,
            Body::Pong(_) => MessageKind::Pong,
            Body::Meet(_) => MessageKind::Meet,
            Body::Fail(_) => MessageKind::Fail,
            Body::AuthRequest => MessageKind::AuthRequest,
            Body::AuthAck => MessageKind::AuthAck,
            Body::Update { .. } => MessageKind::Update,
            Body::MfStart => MessageKind::MfStart,
            Body::Publish { shard: false, .. } => MessageKind::Publish,
            Body::Publish { shard: true, .. } => MessageKind::PublishShard,
        }
    }
    /// The gossip entries of a PING, PONG or MEET; empty for other types.
    #[inline]
    pub fn gossip(&self) -> &[Gossip] {
        match &self.body {
            Body::Ping(gossip) | Body::Pong(gossip) | Body::Meet(gossip) => gossip,
            _ => &[],
        }
    }
    /// The failed node of a FAIL, or the slot owner of an UPDATE; `None` for other types.
    pub fn subject(&self) -> Option<NodeId> {
        match &self.body {
            Body::Fail(node) | Body::Update { node, .. } => Some(*node),
            _ => None,
        }
    }
    /// The size on the wire, in bytes.
    #[inline]
    pub fn wire_len(&self) -> usize {
        const HEADER: usize = 2256;
        HEADER
            + match &self.body {
                Body::Ping(gossip) | Body::Pong(gossip) | Body::Meet(gossip) => {
                    104 * gossip.len()
                        + self.header.hostname.as_ref().map_or(0, |name| ext_len(name))
                }
                Body::Fail(_) => 40,
                Body::Update { .. } => 2096,
                Body::AuthRequest | Body::AuthAck | Body::MfStart => 0,
                Body::Publish { channel, message, .. } => 8 + channel.len() + message.len(),
            }
    }
}

/// A hostname extension: 8 bytes of header, then the name and a NUL padded to 8.
fn ext_len(hostname: &str) -> usize {
    8 + (hostname.len() + 1).next_multiple_of(8)
}
