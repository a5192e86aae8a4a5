//! The replication statistics in `INFO`: traffic, attempts to connect to the master, and time spent disconnected.

use super::Replication;
use slotlab_common::primitives::Time;

#[derive(Clone, Debug, Default)]
pub(super) struct Stats {
    pub(super) input_bytes: u64,
    pub(super) output_bytes: u64,
    /// Connections opened to the present master.
    total_attempts: u64,
    /// Connections opened since the link was last lost.
    current_attempts: u64,
    /// When the link was lost. As in Redis 8.8, a promotion does not stop this clock.
    down_since: Option<Time>,
    /// The length of the outages that have ended.
    down_s: u64,
}

impl Stats {
    pub(super) fn master_changed(&mut self) {
        (self.total_attempts, self.current_attempts) = (0, 0);
    }

    pub(super) fn count_attempt(&mut self) {
        self.total_attempts += 1;
        self.current_attempts += 1;
    }

    pub(super) fn link_down(&mut self, now: Time) {
        (self.down_since, self.current_attempts) = (Some(now), 0);
    }

    pub(super) fn link_up(&mut self, now: Time) {
        (self.down_s, self.down_since) = (self.down_s(now), None);
    }

    fn down_s(&self, now: Time) -> u64 {
        self.down_s + now.unix_s().saturating_sub(self.down_since.unwrap_or(now).unix_s())
    }
}

impl Replication {
    /// The bytes of replication data received and sent, including snapshots.
    pub fn traffic(&self) -> [u64; 2] {
        [self.stats.input_bytes, self.stats.output_bytes]
    }

    /// Connections opened to the present master: since the link was last lost, and in all.
    pub fn sync_attempts(&self) -> [u64; 2] {
        [self.stats.current_attempts, self.stats.total_attempts]
    }

    /// Seconds between losing a link and having one again, summed up.
    pub fn disconnected_s(&self, now: Time) -> u64 {
        self.stats.down_s(now)
    }

    /// The memory of the stream's blocks: the backlog's share, and what replicas hold beyond it.
    pub fn buffer_bytes(&self, backlog_size: u64) -> [u64; 2] {
        let total = self.backlog.as_ref().map_or(0, |backlog| backlog.held_from(0).1);
        let beyond = if self.replicas.is_empty() { 0 } else { total.saturating_sub(backlog_size) };
        [total - beyond, beyond]
    }

    /// Whether a child process is writing a dataset for replicas.
    pub fn has_fork(&self) -> bool {
        self.fork.is_some()
    }
}
