//! Why a broadcast of the bus may come 40 ms late: Nagle's algorithm meets a delayed acknowledgement.
//!
//! A node leaves Nagle's algorithm on for the links it opens: while something it sent is not
//! acknowledged, its kernel keeps the next small packet. The other side's kernel acknowledges with the
//! next data it sends on that link, but to most messages there is no answer on it; then it waits 40 ms.
//! So the winner's PONG, right behind its request for votes, reaches the others 40 ms later, and a
//! manual failover takes 50 ms. Seen in recordings of the bus; pings, which are answered, never wait,
//! and what a process sends at the end of one round is one `write`: a request for votes that goes with a
//! ping is acknowledged by the answer to that, and the news right behind it do not wait.
//! Later versions write each message by itself, so in a manual failover the request for votes reaches the old master
//! 40 ms late, behind the answer to its ping.
//!
//! In Redis: `clusterAcceptHandler` sets TCP_NODELAY, `clusterLinkConnectHandler` (7.0.15) does not;
//! `clusterWriteHandler` writes all that `clusterSendMessage` gathered.
//! Absent: the quick acknowledgements of a young connection are a count of answers here.

use super::World;
use super::connection::{Connection, End, side};
use super::entry::Log;
use super::event_queue::Event;
use super::ids::{EntryId, PacketId};
use super::packet::Payload;
use super::timing::{ConnectionTiming, DELAYED_ACK};
use crate::node::io::{ConnId, Port};
use crate::words::Time;

/// The timer of a delayed acknowledgement is late by up to so much, in microseconds (bound, exclusive).
const TIMER_SLACK_US: u64 = 5000;
/// How many answers make a kernel expect that there will be one.
const ANSWERS_UNTIL_DELAY: u8 = 3;

impl World {
    /// Keeps a packet in the sender's kernel if Nagle's algorithm says so.
    pub(in crate::sim) fn corks(
        &mut self,
        to: ConnId,
        waiting: (PacketId, &Payload, Option<EntryId>),
    ) -> bool {
        let now = self.now;
        if !self.connections.get(to).is_some_and(|connection| connection.is_nagled(to)) {
            return false;
        }
        let lately = *self.network.recent.of(to, now);
        let Some(arrives_at) = lately.unanswered() else { return false };
        let ConnectionTiming { round, corked, .. } = lately;
        let is_same_write = || round == self.rounds && !self.writes_singly(to);
        if !corked && (arrives_at + DELAYED_ACK <= now || is_same_write()) {
            return false;
        }
        if self.connections.answers(to) < ANSWERS_UNTIL_DELAY
            || !matches!(waiting.1, Payload::Bus(_))
        {
            return false;
        }
        self.network.recent.of(to, now).corked = true;
        let (id, payload, because) = waiting;
        self.network.corked.entry(to).or_default().push_back((id, payload.clone(), because));
        if !corked {
            let slack = self.network.rng.below(TIMER_SLACK_US);
            let at = (arrives_at + DELAYED_ACK).plus_micros(slack).max(now);
            self.agenda.add(at, Event::Acknowledged { to });
        }
        true
    }

    /// Whether the opener of a connection writes each message by itself.
    fn writes_singly(&self, conn: ConnId) -> bool {
        let Some(End::Process(pid)) = self.connections.get(conn).map(|it| it.ends[0]) else {
            return false;
        };
        self.node(pid.ix).is_some_and(|node| node.config().profile().rules().writes_messages_singly)
    }

    /// Something came back to the opener of a bus connection: it acknowledges all that had arrived when it was sent.
    #[inline(never)]
    pub(in crate::sim) fn answered(&mut self, at: ConnId, sent_at: Time, log: &mut dyn Log) {
        if self.connections.answers(at) < ANSWERS_UNTIL_DELAY {
            self.connections.count_answer(at);
        }
        let mut uncorks = false;
        self.network.recent.change(at, self.now, |lately| {
            let is_acknowledged = lately.unanswered().is_some_and(|last| last <= sent_at);
            lately.is_unanswered &= !is_acknowledged;
            uncorks = is_acknowledged && lately.corked;
        });
        if uncorks {
            self.uncork(at.other(), log);
        }
    }

    /// What waits is sent, as one segment.
    pub(in crate::sim) fn uncork(&mut self, to: ConnId, log: &mut dyn Log) {
        let Some(waiting) = self.network.corked.remove(&to) else { return };
        let lately = self.network.recent.of(to, self.now);
        (lately.corked, lately.is_unanswered) = (false, false);
        for (id, payload, because) in waiting {
            self.route_packet(to, id, payload, because, log);
        }
    }
}

impl Connection {
    /// Whether packets to the end `to` are subject to it: those of the opener of a bus connection.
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
