//! Snapshots of a dataset, as saved to disk or sent to a replica.
//!
//! A [`Snapshot`] holds the keys and their replication position, a [`History`]. The data files of a
//! `Disk` are [`Saved`] snapshots: read one with [`Saved::snapshot`].

mod history;
mod log;
mod rdb;

pub use history::{Former, History};
#[doc(hidden)]
pub use log::tell_of_saving;
pub use log::{CACHED_MYSELF, tell_of_cow, tell_of_keys, tell_of_rdb};
pub use rdb::used_memory;

use crate::data::Keyspace;
use crate::shapes::stream::Dataset;
use crate::words::{Millis, Time};
use std::fmt;
use std::sync::Arc;

/// A dataset and the replication position at which it was taken (`repl-id` and `repl-offset` in an
/// RDB file).
///
/// Unlike an RDB file it also has the previous replication ID, only to identify lost writes.
#[derive(Clone, Debug)]
pub struct Snapshot {
    /// The keys.
    pub keyspace: Keyspace,
    /// The replication ID and offset.
    pub history: History,
    /// When the snapshot was taken.
    pub made: Time,
    /// Whether the master wrote it to disk before sending it (`repl-diskless-sync no`).
    pub from_file: bool,
}

impl Snapshot {
    /// Takes a snapshot of `keyspace`. The two share memory until one changes.
    pub fn new(now: Time, keyspace: &Keyspace, history: History) -> Snapshot {
        Snapshot { keyspace: keyspace.clone(), history, made: now, from_file: false }
    }
    /// Wraps the snapshot as the payload of a full resynchronization.
    pub fn into_dataset(self) -> Dataset {
        Dataset(Arc::new(self))
    }
    /// Unwraps the payload of a full resynchronization. `None` if it is not a snapshot.
    pub fn from_dataset(dataset: Dataset) -> Option<Arc<Snapshot>> {
        dataset.0.downcast().ok()
    }
}

/// A snapshot stored in a file. Equality compares identity, not contents.
#[derive(Clone)]
pub struct Saved(Arc<Snapshot>);

impl Saved {
    /// Stores `snapshot` in a new file, equal only to its own clones.
    pub fn new(snapshot: Snapshot) -> Saved {
        Saved(Arc::new(snapshot))
    }
    /// What the file holds.
    pub fn snapshot(&self) -> &Snapshot {
        &self.0
    }
}

impl PartialEq for Saved {
    fn eq(&self, other: &Saved) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }
}

impl fmt::Debug for Saved {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Saved({} keys)", self.0.keyspace.len())
    }
}

/// Bytes of a dataset that travel, or are loaded, in a millisecond.
const BYTES_PER_MS: u64 = 100_000;

/// The simulated time to transfer or to load a dataset, at 100 MB per second.
pub fn travel_time(keyspace: &Keyspace) -> Millis {
    Millis(keyspace.approximate_bytes() / BYTES_PER_MS)
}
