//! The `INFO` statistics about child processes and the last loaded dataset.

use super::Persistence;
use super::files::Child;
use slotlab_common::primitives::Time;

/// The persistence counters and timers that `INFO` shows.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct PersistenceStats {
    /// Child processes of any kind.
    pub forks: u64,
    /// Rewrites of the append-only file.
    pub aof_rewrites: u64,
    /// Keys in the last snapshot that was loaded, without the expired ones.
    pub keys_loaded: u64,
    /// Keys that were skipped in that load because they had expired.
    pub keys_expired: u64,
    /// The timer of background saves, including those for replicas.
    pub snapshot: ChildTimer,
    /// The timer of append-only file rewrites.
    pub rewrite: ChildTimer,
}

/// Times one kind of child process, from the fork until the cron notices its exit.
#[derive(Clone, Copy, Debug, Default)]
pub struct ChildTimer {
    since: Option<Time>,
    last_s: Option<u64>,
}

impl ChildTimer {
    /// How long the current child has been running, in seconds; `None` if there is none.
    pub fn current_s(self, now: Time) -> Option<u64> {
        self.since.map(|since| now.unix_s().saturating_sub(since.unix_s()))
    }

    /// How long the last child took, in seconds.
    pub fn last_s(self) -> Option<u64> {
        self.last_s
    }

    pub(super) fn set_running(&mut self, now: Time, is_running: bool) {
        if is_running {
            self.since.get_or_insert(now);
        } else if self.since.is_some() {
            *self = ChildTimer { since: None, last_s: self.current_s(now) };
        }
    }
}

impl Persistence {
    /// A copy of this server's current persistence statistics.
    pub fn stats(&self) -> PersistenceStats {
        self.stats
    }

    /// Resets the counters for `CONFIG RESETSTAT`.
    pub fn reset_stats(&mut self) {
        (self.stats.forks, self.stats.aof_rewrites) = (0, 0);
    }

    /// Records how many keys the last load kept, and how many had expired.
    pub fn count_loaded(&mut self, keys: u64, expired: u64) {
        (self.stats.keys_loaded, self.stats.keys_expired) = (keys, expired);
    }

    /// Starts or stops the timers. `feeds_replicas`: whether replication has a child of its own.
    pub fn time_children(&mut self, now: Time, feeds_replicas: bool) {
        let child = self.children.running;
        self.stats.snapshot.set_running(now, feeds_replicas || child == Some(Child::Save));
        self.stats.rewrite.set_running(now, matches!(child, Some(Child::Rewrite { .. })));
    }
}
