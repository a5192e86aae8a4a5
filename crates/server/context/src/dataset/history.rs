//! A node's position in a replication stream, and how it changes on promotion.
//!
//! A history is a replication ID and a byte offset. A promoted replica starts a new ID, but keeps the previous one with
//! the offset at which the two diverge. Replicas that did not get past that offset can resynchronize partially.
//!
//! Invariant: `offset` never goes back within one history.
//! In Redis: `replid`, `replid2`, `second_replid_offset`, `master_repl_offset`. Spec: replication 1, 6.

use slotlab_common::model::server_event::FullSyncReason;
use slotlab_common::primitives::{ReplId, Rng};

/// A position in a replication stream: the replication ID, the offset and the previous ID.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct History {
    /// The replication ID (`master_replid`).
    pub id: ReplId,
    /// The replication offset in bytes (`master_repl_offset`).
    pub offset: u64,
    /// The previous ID, kept for partial resynchronization after a failover or restart.
    pub previous: Option<PreviousId>,
}

/// A previous replication ID and the offset up to which it is valid.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PreviousId {
    /// The previous replication ID (`master_replid2`).
    pub id: ReplId,
    /// The first offset that the old and new streams do not share (`second_repl_offset`).
    pub until: u64,
}

impl History {
    /// Creates a history with a random ID at offset 0.
    pub fn begin(rng: &mut Rng) -> History {
        History { id: ReplId::random(rng), offset: 0, previous: None }
    }

    /// Switches to a new random ID on promotion, keeping the current one as the previous ID. In Redis:
    /// `shiftReplicationId`.
    pub fn shift(&mut self, rng: &mut Rng) {
        self.previous = Some(PreviousId { id: self.id, until: self.offset + 1 });
        self.id = ReplId::random(rng);
    }

    /// Switches to a new random ID and clears the previous one, so that no replica can resynchronize partially. In
    /// Redis: `changeReplicationId`, `clearReplicationId2`.
    pub fn renew(&mut self, rng: &mut Rng) {
        self.id = ReplId::random(rng);
        self.previous = None;
    }

    /// Adopts the master's new ID, keeping the current one as the previous ID.
    pub fn rename(&mut self, id: ReplId) {
        if id != self.id {
            self.previous = Some(PreviousId { id: self.id, until: self.offset + 1 });
            self.id = id;
        }
    }

    /// Checks that `PSYNC <id> <wanted>` refers to this history, or returns why a full
    /// resynchronization is needed. It does not check that the backlog holds the offset.
    pub fn includes(&self, id: ReplId, wanted: u64) -> Result<(), FullSyncReason> {
        if id == self.id {
            return Ok(());
        }
        match self.previous {
            Some(former) if id == former.id && wanted <= former.until => Ok(()),
            Some(former) if id == former.id => Err(FullSyncReason::OffsetAhead),
            Some(_) | None => Err(FullSyncReason::OtherHistory),
        }
    }
}
