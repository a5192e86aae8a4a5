//! Counts the bus packets sent and received, by type, for `CLUSTER INFO`.

use super::Cluster;
use slotlab_common::model::Message;
use slotlab_common::model::message::MessageKind;

/// The numbers of bus packets sent and received, by type, as in `CLUSTER INFO`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Counters {
    sent: [u64; MessageKind::ALL.len()],
    received: [u64; MessageKind::ALL.len()],
    total_sent: u64,
    /// Bytes sent and received, for all packets and for Pub/Sub packets. Counted only in versions whose `CLUSTER INFO`
    /// shows them.
    bytes: [[u64; 2]; 2],
}

impl Counters {
    #[inline]
    pub(super) fn count_sent(&mut self, kind: MessageKind) {
        self.sent[kind as usize] += 1;
        self.total_sent += 1;
    }
    #[inline]
    pub(super) fn count_received(&mut self, kind: MessageKind) {
        self.received[kind as usize] += 1;
    }
    /// How many packets of a kind were sent.
    pub const fn sent(&self, kind: MessageKind) -> u64 {
        self.sent[kind as usize]
    }
    /// How many packets of a kind came in.
    pub const fn received(&self, kind: MessageKind) -> u64 {
        self.received[kind as usize]
    }
    /// How many packets were sent.
    pub const fn total_sent(&self) -> u64 {
        self.total_sent
    }
    /// How many packets came in.
    pub fn total_received(&self) -> u64 {
        self.received.iter().sum()
    }
}

impl Counters {
    /// `[sent, received]` bytes of all packets, and of those that publish.
    pub const fn bytes(&self) -> [[u64; 2]; 2] {
        self.bytes
    }

    /// Adds a packet's size. `direction` is 0 for sent and 1 for received.
    #[cold]
    fn count_bytes(&mut self, message: &Message, direction: usize) {
        let publishes = matches!(message.kind(), MessageKind::Publish | MessageKind::PublishShard);
        self.bytes[0][direction] += message.wire_len() as u64;
        self.bytes[1][direction] += if publishes { message.wire_len() as u64 } else { 0 };
    }
}

impl Cluster {
    #[inline]
    pub(super) fn count_bytes_sent(&mut self, message: &Message) {
        if self.rules.counts_bus_bytes {
            self.counters.count_bytes(message, 0);
        }
    }

    #[inline]
    pub(super) fn count_bytes_received(&mut self, message: &Message) {
        if self.rules.counts_bus_bytes {
            self.counters.count_bytes(message, 1);
        }
    }
}
