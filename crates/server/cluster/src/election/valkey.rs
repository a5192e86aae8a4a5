//! What Valkey adds to an election. With Redis's rules none of it has an effect.
//!
//! The delay shrinks with the node timeout, shards that failed together take turns, the best replica does not
//! wait, and an election that can no longer be won starts again at once.
//!
//! In Valkey: `clusterHandleReplicaFailover`.

use super::{DELAY_UNIT_MS, Election, election_delay_ms};
use crate::peer_ix::PeerIx;
use crate::stamp::Stamp;
use crate::{BusContext, Cluster};
use slotlab_context::io::Outbox;
use slotlab_context::log::Level;

/// The delay's unit is at most this fraction of the node timeout.
const UNITS_PER_TIMEOUT: u64 = 30;
/// A replica that has none of the replication stream lets the others go first.
const EMPTY_REPLICA_DELAY_MS: u64 = 500;

/// Redis's delay, plus one unit for each failed shard that goes first.
fn ranked_delay_ms(unit: u64, jitter: u64, rank: u32, master_rank: u32, offset: u64) -> u64 {
    let empty_delay = if offset == 0 { EMPTY_REPLICA_DELAY_MS } else { 0 };
    election_delay_ms(unit, jitter, rank) + unit * u64::from(master_rank) + empty_delay
}

impl Cluster {
    pub(super) fn delay_unit(&self, cx: &BusContext<'_>) -> u64 {
        if self.rules.ranked_elections {
            (cx.config.cluster_node_timeout.0 / UNITS_PER_TIMEOUT).clamp(1, DELAY_UNIT_MS)
        } else {
            DELAY_UNIT_MS
        }
    }

    /// Valkey's version of `schedule_election`.
    pub(super) fn schedule_ranked_election(&mut self, cx: &mut BusContext<'_>) {
        let (offset, unit) = (cx.others.offset(), self.delay_unit(cx));
        let jitter = cx.rng.below(unit);
        let (delay, rank, master_rank) = if self.manual.is_pending() {
            (0, 0, 0)
        } else if self.is_best_ranked(offset) {
            cx.out.log.write(
                Level::Notice,
                "This is the best ranked replica and can initiate the election immediately.",
            );
            (0, 0, 0)
        } else {
            let (rank, master_rank) = (self.rank(offset), self.master_rank());
            (ranked_delay_ms(unit, jitter, rank, master_rank, offset), rank, master_rank)
        };
        self.election.master_rank = master_rank;
        self.start_waiting(delay, rank, cx);
        if delay == 0 {
            self.ask_for_votes(cx);
        }
    }

    /// Waits longer if more shards turn out to have failed, and no longer if this replica turns out to be the best.
    pub(super) fn update_ranked_delay(&mut self, cx: &mut BusContext<'_>) {
        let master_rank = self.master_rank();
        if self.election.master_rank < master_rank {
            let added = u64::from(master_rank - self.election.master_rank) * self.delay_unit(cx);
            self.election.start = Stamp::new(self.election.start.ms() + added);
            self.election.master_rank = master_rank;
            cx.out.log.write(Level::Notice, format_args!(
                "Failed primary rank updated to #{master_rank}, added {added} milliseconds of delay."
            ));
        }
        let now = Stamp::from(cx.now);
        if self.is_best_ranked(cx.others.offset()) && now < self.election.start {
            self.election.start = now;
            cx.out.log.write(
                Level::Notice,
                "Myself become the best ranked replica, initiate the election immediately.",
            );
        }
    }

    /// Discards the state of the last election, in versions that do so.
    pub(crate) fn reset_election(&mut self) {
        if self.rules.elections_reset {
            self.election = Election::default();
        }
    }

    /// Another node has claimed the epoch of the running election, or a later one: this node starts again at once.
    pub(crate) fn reset_outdated_election(&mut self, other: PeerIx, out: &mut Outbox) {
        let (epoch, claimed) = (self.election.epoch, self.peer(other).config_epoch());
        if !(self.rules.elections_reset
            && self.election.has_requested_votes
            && epoch <= claimed
            && self.peer(other).master() != self.me().master())
        {
            return;
        }
        self.log_topology(out, |it| format!("Failover election in progress for epoch {epoch}, but received a claim from node {} with an equal or higher epoch {claimed}. Resetting the election since we cannot win an election in the past.", it.label(other)));
        self.reset_election();
        self.todo.failover = true;
    }
}
