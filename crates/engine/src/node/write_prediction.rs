//! Predicts how a node would handle a plain write to a slot that it owns, without sending a request.
//!
//! The world uses this to report what clients would get. It changes nothing. It does not check slot ownership (see
//! `route`) or whether a request would reach the node (see `sim`).

use crate::node::Node;
use crate::node::clients::PauseKind;
use crate::node::commands::{LOADING, NO_REPLICAS_ERROR};
use crate::node::route::Route;
use slotlab_common::primitives::Time;

/// How a node would handle a write to one of its own slots. Returned by [`Node::write_handling`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum WriteHandling {
    /// The write is executed.
    #[default]
    Execute,
    /// The write waits, because of `CLIENT PAUSE`, a manual failover, a shutdown or the end of an
    /// atomic slot migration.
    Delay,
    /// The write is rejected with this error.
    Reject(&'static str),
}

impl WriteHandling {
    /// Whether this refusal applies only to writes, so that reads still succeed.
    pub(crate) fn allows_reads(self) -> bool {
        [Some(NO_REPLICAS_ERROR), Route::DownForWrites.static_text()]
            .map(|text| text.map(WriteHandling::Reject))
            .contains(&Some(self))
    }
}

impl Node {
    /// How the node would handle a write to one of its own slots at `now`.
    ///
    /// Checks the cluster state, `min-replicas-to-write`, loading and pauses, in that order. It
    /// does not check slot ownership, ACLs or `maxmemory`.
    ///
    /// In Redis: `processCommand`.
    pub fn write_handling(&self, now: Time) -> WriteHandling {
        let config = &self.config;
        if !self.cluster.state_ok() {
            let route =
                if config.allow_reads_when_down { Route::DownForWrites } else { Route::Down };
            return WriteHandling::Reject(route.static_text().unwrap_or_default());
        }
        let lacks_replicas = self.replication.good_replicas() < config.min_replicas_to_write;
        if lacks_replicas && 0 < config.min_replicas_max_lag {
            return WriteHandling::Reject(NO_REPLICAS_ERROR);
        }
        if self.is_loading(now) {
            return WriteHandling::Reject(LOADING);
        }
        if self.writes_are_paused(now) { WriteHandling::Delay } else { WriteHandling::Execute }
    }

    /// Whether the node would immediately execute a read of one of its own keys.
    pub(crate) fn serves_reads(&self, now: Time) -> bool {
        let is_down = self.config.cluster_enabled && !self.cluster.state_ok();
        (!is_down || self.config.allow_reads_when_down)
            && !self.is_loading(now)
            && self.clients.paused(now) != Some(PauseKind::Everything)
    }

    /// Whether commands that may write have to wait (CLIENT PAUSE, a shutdown, a manual failover, a slot handover).
    pub(in crate::node) fn writes_are_paused(&self, now: Time) -> bool {
        self.clients.paused(now).is_some()
            || self.cluster.writes_paused(now)
            || self.slot_migrations.pauses_writes
    }

    /// Whether the node is loading a dataset into memory, during which most commands get `LOADING`.
    pub(in crate::node) fn is_loading(&self, now: Time) -> bool {
        self.persistence.is_starting(now) || self.replication.is_loading()
    }
}
