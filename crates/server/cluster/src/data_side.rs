//! The cluster's one window to the rest of its process: four questions, and what follows from its decisions.
//!
//! A consequence is drawn at once, in the middle of a packet or a tick, as Redis does: the PONG of a replica that
//! has won carries the offset that it has as a master. Whoever draws it cannot reach the cluster, which is borrowed.

use crate::context::step::StepContext;
use crate::words::{HostPort, NodeId, Slot, SlotSet, Time};
use bytes::Bytes;

/// The cluster's turn.
#[doc(hidden)]
pub type BusContext<'a> = StepContext<'a, &'a mut dyn DataSide>;

/// All of a process that is not its cluster, as the cluster sees it.
#[doc(hidden)]
pub trait DataSide {
    /// The offset that bus headers carry, in bytes.
    fn offset(&self) -> u64;
    /// How old a replica's data are.
    fn data_age_ms(&self, now: Time) -> u64;
    /// Whether replication has a master.
    fn is_replicating(&self) -> bool;
    /// Whether a slot has keys here.
    fn has_keys_in(&self, slot: Slot) -> bool;
    /// The next master gets no request for a partial resynchronization.
    #[doc(hidden)]
    fn require_full_sync(&mut self) {}
    /// Does what follows.
    fn draw(&mut self, consequence: Consequence<'_>, cx: &mut StepContext<'_>);
}

/// What follows for the others from what the cluster has decided or heard.
#[doc(hidden)]
pub enum Consequence<'a> {
    /// This node is the replica of a master, which is there.
    Follow { master: NodeId, at: HostPort },
    /// This node is a master.
    Lead,
    /// All keys go, here and nowhere else.
    Flush,
    /// These slots went to another node, and their keys are no longer this one's business.
    DropKeys(&'a SlotSet),
    /// Who listens to the shard channels of a slot hears nothing more here.
    EndChannels(Slot),
    /// Somebody published on another node.
    Deliver { channel: &'a Bytes, message: &'a Bytes, shard: bool },
}

impl Consequence<'_> {
    /// Applies the effect immediately, because the next packet that the cluster sends may depend on it.
    pub(super) fn apply(self, cx: &mut BusContext<'_>) {
        let StepContext { now, config, rng, out, beside } = cx;
        beside.draw(self, &mut StepContext { now: *now, config, rng, out, beside: () });
    }
}
