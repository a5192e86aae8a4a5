//! The interface from the cluster code to the rest of its server: queries about replication and keys, and the effects
//! of cluster decisions.
//!
//! As in Redis, an effect is applied immediately, in the middle of handling a packet or a tick. The `PONG` of a replica
//! that has won an election therefore carries its offset as a master. The code that applies an effect cannot access the
//! cluster, which is borrowed.

use bytes::Bytes;
use slotlab_common::primitives::{HostPort, NodeId, Slot, SlotSet, Time};
use slotlab_context::step::StepContext;

/// The context that a node passes to calls into `Cluster`.
pub type BusContext<'a> = StepContext<'a, &'a mut dyn DataSide>;

/// The rest of the server (replication, keys and clients), as the cluster code sees it.
pub trait DataSide {
    /// The offset that bus headers carry, in bytes.
    fn offset(&self) -> u64;
    /// The age of a replica's data in milliseconds, for the failover validity check.
    fn data_age_ms(&self, now: Time) -> u64;
    /// Whether replication has a master.
    fn is_replicating(&self) -> bool;
    /// Whether a slot has keys here.
    fn has_keys_in(&self, slot: Slot) -> bool;
    /// Forces a full resynchronization with the next master.
    fn require_full_sync(&mut self) {}
    /// Applies the effect of a cluster decision.
    fn draw(&mut self, consequence: ClusterEffect<'_>, cx: &mut StepContext<'_>);
}

/// An effect of a cluster decision or bus message on the rest of the server.
pub enum ClusterEffect<'a> {
    /// Start replicating `master`, whose address is `at`.
    Replicate {
        /// The ID of the node to replicate.
        master: NodeId,
        /// The host and port to connect to.
        at: HostPort,
    },
    /// Stop replicating and become a master.
    BecomeMaster,
    /// Delete all keys, without propagating that.
    Flush,
    /// Delete the keys of these slots, which another node now owns.
    DropKeys(&'a SlotSet),
    /// Unsubscribe clients from the shard channels of this slot.
    EndChannels(Slot),
    /// Deliver a message that was published on another node.
    Deliver {
        /// The name of the channel that it was published to.
        channel: &'a Bytes,
        /// The payload for the subscribers.
        message: &'a Bytes,
        /// Whether it came from `SPUBLISH` rather than `PUBLISH`.
        shard: bool,
    },
}

impl ClusterEffect<'_> {
    /// Applies the effect immediately, because the next packet that the cluster sends may depend on it.
    pub(super) fn apply(self, cx: &mut BusContext<'_>) {
        let StepContext { now, config, rng, out, others } = cx;
        others.draw(self, &mut StepContext { now: *now, config, rng, out, others: () });
    }
}
