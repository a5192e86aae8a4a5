//! The history of client operations: commands, replies, and whether writes survived.
//!
//! Every count of acknowledged, rejected or lost writes comes from here. The history does not
//! affect the simulation, and no stored format contains it.
//!
//! ```
//! use slotlab_common::model::{Config, ContainerIx};
//! use slotlab_engine::sim::World;
//! use slotlab_engine::sim::history::{Outcome, Survival};
//! use slotlab_common::primitives::{Millis, Seed, Time};
//!
//! let config = Config { cluster_enabled: true, ..Config::default() };
//! let mut world = World::ready(Time::from_unix_s(1_700_000_000), 3, 3, &config, Seed(1));
//! world.run_until(world.now() + Millis::from_s(10), &mut ());
//! let client = world.open(ContainerIx(0));
//! world.call(client, "SET score 42");
//!
//! let write = world.history().writes().next_back().unwrap();
//! assert_eq!(write.outcome, Outcome::Acknowledged);
//! assert_eq!(world.survival(write), Some(Survival::Kept));
//! ```
//!
//! Not recorded: the commands with which `redis-cli --cluster` manages a cluster, an application's
//! handshakes and loads of the slot map, and the requests of an external client that
//! its node has not read yet.
//!
//! Each executed write has an id that travels with the replication stream and with datasets, so that a lost write can
//! be identified. No simulated program reads that id.

mod connections;
mod downtime;
pub(crate) mod expected_keys;
mod key_index;
mod lookup;
mod operation;
pub(in crate::sim) mod paged;
mod record;
mod survival;

pub(in crate::sim) use connections::ClientConnections;
pub use downtime::ApplicationOutage;
pub(in crate::sim) use operation::is_data_command;
pub use operation::{
    Applied, Attempt, ClientKind, Loss, Operation, OperationId, Outcome, Push, Response, Survival,
};
pub(in crate::sim) use record::AttemptId;
pub(in crate::sim) use survival::SurvivalTracker;

use super::World;
use super::ids::EntryId;
use paged::Paged;
use slotlab_common::primitives::Time;

/// The estimated size above which the oldest operations are dropped: about 100,000 small writes.
const DEFAULT_LIMIT_BYTES: usize = 64 << 20;
/// The lists of pushes, changes and key moves may each use the limit divided by this, on top of the limit.
const SMALL_LIST_DIVISOR: usize = 8;

/// The client operations so far, as returned by [`World::history`]. Clones share their memory.
#[derive(Clone, Debug)]
pub struct History {
    operations: Paged<Operation>,
    pushes: Paged<Push>,
    changes: Paged<Change>,
    /// When keys migrated to another node, and how many.
    key_moves: Paged<(Time, usize)>,
    limit_bytes: usize,
    /// Whether a key set was too large to be recorded.
    pub(in crate::sim) has_unrecorded_writes: bool,
}

/// A record that a write failed, was lost or was recovered.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Change {
    pub(crate) at: Time,
    /// The last log entry before it.
    pub(crate) after: EntryId,
    pub(crate) operation: OperationId,
    pub(crate) kind: ChangeKind,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ChangeKind {
    Rejected,
    Unanswered,
    Lost,
    /// A node that has the lost write became its owner.
    Recovered {
        lost_at: Time,
    },
}

impl Default for History {
    fn default() -> History {
        History {
            operations: Paged::default(),
            pushes: Paged::default(),
            changes: Paged::default(),
            key_moves: Paged::default(),
            limit_bytes: DEFAULT_LIMIT_BYTES,
            has_unrecorded_writes: false,
        }
    }
}

impl History {
    /// The operations, in the order in which they began.
    pub fn operations(&self) -> impl DoubleEndedIterator<Item = &Operation> + Clone {
        self.operations.iter()
    }
    /// The operations that are writes.
    pub fn writes(&self) -> impl DoubleEndedIterator<Item = &Operation> + Clone {
        self.operations().filter(|operation| operation.is_write())
    }
    /// The acknowledged writes that are lost now, in the order in which they were lost.
    pub fn lost_writes(&self) -> impl DoubleEndedIterator<Item = &Operation> + Clone {
        self.changes.iter().filter(|change| change.kind == ChangeKind::Lost).filter_map(|change| {
            self.get(change.operation).filter(|write| write.lost_at() == Some(change.at))
        })
    }
    /// The operation with this ID, unless it was [dropped](History::dropped).
    pub fn get(&self, id: OperationId) -> Option<&Operation> {
        self.operations.get(id.0)
    }
    /// The out-of-band messages that clients received, such as those of pub/sub.
    pub fn pushes(&self) -> impl DoubleEndedIterator<Item = &Push> {
        self.pushes.iter()
    }
    /// How many of the oldest operations were dropped to bound memory. Unless it is 0, counts are lower bounds.
    pub fn dropped(&self) -> u64 {
        self.operations.start()
    }

    /// Whether writes were dropped or not recorded.
    pub(crate) fn is_partial(&self) -> bool {
        0 < self.dropped() || self.has_unrecorded_writes
    }

    fn record_key_moves(&mut self, at: Time, keys: usize) {
        self.key_moves.push((at, keys), 0, self.limit_bytes / SMALL_LIST_DIVISOR);
    }

    /// How many keys migrated after `after`, up to `until`. `None` if the list does not reach back that far.
    pub(crate) fn key_moves(&self, after: Time, until: Time) -> Option<usize> {
        let is_complete = self.key_moves.start() == 0 || self.key_moves.iter().next()?.0 <= after;
        let moves = self.key_moves.iter().filter(|(at, _)| after < *at && *at <= until);
        is_complete.then(|| moves.map(|(_, keys)| keys).sum())
    }

    /// The first change at or after `index`, and the index to continue from.
    pub(crate) fn next_change(&self, index: u64) -> Option<(Change, u64)> {
        let index = index.max(self.changes.start());
        Some((*self.changes.get(index)?, index + 1))
    }
}

impl World {
    /// The history of client operations up to now.
    pub fn history(&self) -> &History {
        &self.history
    }
    /// Sets the estimated size in bytes above which the history drops its oldest operations. The default is 64 MiB.
    pub fn set_history_limit(&mut self, bytes: usize) {
        self.history.limit_bytes = bytes;
    }
    /// A copy of the world with the history of another time, for checks that look back. It must not be run.
    #[must_use]
    pub fn with_history(&self, history: &History) -> World {
        World { history: history.clone(), ..self.clone() }
    }
}
