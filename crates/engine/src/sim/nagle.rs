//! Simulates Nagle's algorithm and delayed ACKs, which together can delay a bus broadcast by 40 ms.
//!
//! A node leaves Nagle's algorithm on for the links that it opens, so its kernel holds back a small packet while
//! earlier data is unacknowledged. The peer's kernel sends the ACK with its next data on that link, but most messages
//! get no reply there, so the ACK is delayed by 40 ms. An election winner's `PONG`, sent right after its vote request,
//! therefore arrives 40 ms late, and a manual failover takes 50 ms. This was observed in recordings of the bus.
//!
//! Pings never wait, because they get replies. All output of one event loop iteration is a single `write`, so a vote
//! request sent together with a ping is acknowledged by the pong, and the next message is not delayed. Later versions
//! write each message separately, so in a manual failover the vote request reaches the old master 40 ms late, behind
//! the reply to its ping.
//!
//! In Redis: `clusterAcceptHandler` sets `TCP_NODELAY`, `clusterLinkConnectHandler` (7.0.15) does not;
//! `clusterWriteHandler` writes everything that `clusterSendMessage` has buffered.
//!
//! Simplification: the quick ACKs of a new connection are modelled by counting its replies.

use super::World;
use super::connection::{Connection, EndpointOwner, side};
use super::entry::Log;
use super::event_queue::Event;
use super::ids::{EntryId, PacketId};
use super::packet::Payload;
use super::timing::{ConnectionTiming, DELAYED_ACK};
use crate::node::io::{ConnId, Port};
use slotlab_common::primitives::Time;

/// Exclusive upper bound on how late the delayed ACK timer fires, in microseconds.
const TIMER_SLACK_US: u64 = 5000;
/// The number of replies after which a kernel expects further ones and starts delaying its ACKs.
const QUICK_ACK_PACKETS: u8 = 3;

impl World {
    /// Holds a packet in the sender's kernel if Nagle's algorithm applies. Returns whether it did.
    pub(in crate::sim) fn try_cork(
        &mut self,
        to: ConnId,
        packet: (PacketId, &Payload, Option<EntryId>),
    ) -> bool {
        let now = self.now;
        if !self.connections.get(to).is_some_and(|connection| connection.is_nagled(to)) {
            return false;
        }
        let timing = *self.network.timings.of(to, now);
        let Some(arrives_at) = timing.unanswered() else { return false };
        let ConnectionTiming { round, corked, .. } = timing;
        let is_same_write = || round == self.rounds && !self.writes_singly(to);
        if !corked && (arrives_at + DELAYED_ACK <= now || is_same_write()) {
            return false;
        }
        if self.connections.received_count(to) < QUICK_ACK_PACKETS
            || !matches!(packet.1, Payload::Bus(_))
        {
            return false;
        }
        self.network.timings.of(to, now).corked = true;
        let (id, payload, because) = packet;
        self.network.corked.entry(to).or_default().push_back((id, payload.clone(), because));
        if !corked {
            let slack = self.network.rng.below(TIMER_SLACK_US);
            let at = (arrives_at + DELAYED_ACK).plus_micros(slack).max(now);
            self.event_queue.add(at, Event::Acknowledged { to });
        }
        true
    }

    /// Whether the opener of a connection writes each message by itself.
    fn writes_singly(&self, conn: ConnId) -> bool {
        let Some(EndpointOwner::Process(pid)) = self.connections.get(conn).map(|it| it.ends[0])
        else {
            return false;
        };
        self.node(pid.ix).is_some_and(|node| node.config().profile().rules().writes_messages_singly)
    }

    /// Handles a packet arriving at the opener of a bus connection. It acknowledges all data that had reached the peer
    /// by `sent_at`.
    #[inline(never)]
    pub(in crate::sim) fn on_opener_received(
        &mut self,
        at: ConnId,
        sent_at: Time,
        log: &mut dyn Log,
    ) {
        if self.connections.received_count(at) < QUICK_ACK_PACKETS {
            self.connections.count_received(at);
        }
        let mut uncorks = false;
        self.network.timings.change(at, self.now, |timing| {
            let is_acknowledged = timing.unanswered().is_some_and(|last| last <= sent_at);
            timing.is_unanswered &= !is_acknowledged;
            uncorks = is_acknowledged && timing.corked;
        });
        if uncorks {
            self.uncork(at.other(), log);
        }
    }

    /// Sends the packets that Nagle's algorithm held back, as one segment.
    pub(in crate::sim) fn uncork(&mut self, to: ConnId, log: &mut dyn Log) {
        let Some(held_back) = self.network.corked.remove(&to) else { return };
        let timing = self.network.timings.of(to, self.now);
        (timing.corked, timing.is_unanswered) = (false, false);
        for (id, payload, because) in held_back {
            self.route_packet(to, id, payload, because, log);
        }
    }
}

impl Connection {
    /// Whether Nagle's algorithm applies to packets for the endpoint `to`. It does for those that the opener of a bus
    /// connection sends.
    #[inline]
    pub(in crate::sim) fn is_nagled(&self, to: ConnId) -> bool {
        self.port == Port::Bus && side(to) == 1
    }
}

impl ConnectionTiming {
    /// Whether the opener has held-back or unacknowledged data, which could delay its next packet.
    #[inline]
    pub(in crate::sim) fn may_cork(&self) -> bool {
        self.corked || self.is_unanswered
    }
}
