//! Snapshots of a dataset, as saved to disk or sent to a replica.
//!
//! A [`Snapshot`] holds the keys and their replication position, a [`History`]. The data files of a
//! `Disk` are [`SavedSnapshot`] snapshots: read one with [`SavedSnapshot::snapshot`].

mod history;
mod log;
mod rdb;

pub use history::{History, PreviousId};
pub use log::{CACHED_MYSELF, log_fork_cow, log_keys_loaded};
pub use log::{log_keys_saved, log_rdb_header, log_rdb_refusal};
pub use rdb::used_memory;

use slotlab_common::model::Profile;
use slotlab_common::model::profile::RdbFormat;
use slotlab_common::model::stream::Dataset;
use slotlab_common::primitives::{Millis, Time};
use slotlab_keyspace::Keyspace;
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
    pub created_at: Time,
    /// Whether the master wrote it to disk before sending it (`repl-diskless-sync no`).
    pub from_file: bool,
}

impl Snapshot {
    /// Takes a snapshot of `keyspace`. The two share memory until one changes.
    pub fn new(now: Time, keyspace: &Keyspace, history: History) -> Snapshot {
        Snapshot { keyspace: keyspace.clone(), history, created_at: now, from_file: false }
    }
    /// Wraps the snapshot as the payload of a full resynchronization.
    pub fn into_dataset(self) -> Dataset {
        SavedSnapshot::new(self).into_dataset()
    }
    /// Unwraps the payload of a full resynchronization. `None` if it is not a snapshot.
    pub fn from_dataset(dataset: Dataset) -> Option<Arc<Snapshot>> {
        SavedSnapshot::from_dataset(dataset).map(|file| file.snapshot)
    }
}

/// A snapshot stored in a file. Equality compares identity, not contents.
#[derive(Clone)]
pub struct SavedSnapshot {
    snapshot: Arc<Snapshot>,
    format: RdbFormat,
}

impl SavedSnapshot {
    /// Stores `snapshot` in a new file of Redis 7.0, equal only to its own clones.
    pub fn new(snapshot: Snapshot) -> SavedSnapshot {
        SavedSnapshot { snapshot: Arc::new(snapshot), format: RdbFormat::of(Profile::default()) }
    }
    /// What the file holds.
    pub fn snapshot(&self) -> &Snapshot {
        &self.snapshot
    }
}

impl SavedSnapshot {
    /// The same contents with another header.
    #[must_use]
    pub fn with_format(self, format: RdbFormat) -> SavedSnapshot {
        SavedSnapshot { format, ..self }
    }
    /// The file's header.
    pub fn format(&self) -> RdbFormat {
        self.format
    }
    /// A shared handle to the file's snapshot.
    pub fn shared(&self) -> Arc<Snapshot> {
        self.snapshot.clone()
    }
    /// Wraps the file as the payload of a full resynchronization.
    pub fn into_dataset(self) -> Dataset {
        Dataset(Arc::new(self))
    }
    /// Unwraps the payload of a full resynchronization, which may also be a bare [`Snapshot`].
    pub fn from_dataset(dataset: Dataset) -> Option<SavedSnapshot> {
        let bare = || dataset.0.downcast_ref().cloned().map(SavedSnapshot::new);
        dataset.0.downcast_ref().cloned().or_else(bare)
    }
}

impl PartialEq for SavedSnapshot {
    fn eq(&self, other: &SavedSnapshot) -> bool {
        Arc::ptr_eq(&self.snapshot, &other.snapshot)
    }
}

impl fmt::Debug for SavedSnapshot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Saved({} keys)", self.snapshot.keyspace.len())
    }
}

/// The simulated speed of transferring or loading a dataset.
const BYTES_PER_MS: u64 = 100_000;

/// The simulated time to transfer or to load a dataset, at 100 MB per second.
pub fn transfer_time(keyspace: &Keyspace) -> Millis {
    Millis(keyspace.approximate_bytes() / BYTES_PER_MS)
}
