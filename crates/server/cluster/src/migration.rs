//! Replica migration: a master's spare replica moves to an orphaned master, which has slots but no working replica.
//!
//! In Redis: `clusterHandleSlaveMigration` and the statistics in `clusterCron`. Spec: failover 7,
//! bus 5.

use super::peer_ix::PeerIx;
use super::roster::Peer;
use super::stamp::Stamp;
use super::{BusContext, Cluster};
use slotlab_common::model::ServerEvent;
use slotlab_common::model::message::Flags;
use slotlab_common::model::server_event::ReplicaReason;

/// How long a master must be without replicas (`CLUSTER_SLAVE_MIGRATION_DELAY`), in ms.
const MIGRATION_DELAY: u64 = 5000;

/// The replica counts that decide whether a replica migrates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ReplicaCounts {
    /// The number of orphaned masters.
    orphaned: u32,
    /// The most working replicas that any master has.
    max_replicas: u32,
    /// The number of working replicas of this node's master.
    own_master_replicas: u32,
}

impl Cluster {
    /// Counts a node's replicas that are not flagged `FAIL`. Those flagged `PFAIL` are included.
    fn working_replicas(&self, master: Peer<'_>) -> u32 {
        master.replicas().filter(|&ix| !self.peer(ix).has_failed()).count() as u32
    }

    pub(super) fn count_orphans(&self) -> ReplicaCounts {
        let mut counts = ReplicaCounts { orphaned: 0, max_replicas: 0, own_master_replicas: 0 };
        for (ix, peer) in self.peers() {
            let is_skipped =
                peer.flags().has(Flags::MYSELF.with(Flags::NOADDR).with(Flags::HANDSHAKE));
            if is_skipped || !peer.is_master() || peer.has_failed() {
                continue;
            }
            let working = self.working_replicas(peer);
            let is_orphan =
                working == 0 && peer.owns_slots() && peer.flags().has(Flags::MIGRATE_TO);
            counts.orphaned += u32::from(is_orphan);
            counts.max_replicas = counts.max_replicas.max(working);
            if self.me().master() == Some(ix) {
                counts.own_master_replicas = working;
            }
        }
        counts
    }

    /// Returns the orphaned master to migrate to, and the replica that should move: the one with the smallest ID among
    /// the masters with `max_replicas` working replicas. Also records since when each master is orphaned.
    fn find_target(&mut self, now: Stamp, max_replicas: u32) -> (Option<PeerIx>, PeerIx) {
        let (mut target, mut candidate) = (None, PeerIx::MYSELF);
        for (ix, _) in self.peers_in_hash_order() {
            let working = self.working_replicas(self.peer(ix));
            let peer = self.peer(ix);
            let is_live_master = peer.is_master() && !peer.has_failed();
            let is_orphan = is_live_master && peer.flags().has(Flags::MIGRATE_TO) && working == 0;
            if is_orphan && target.is_none() && peer.owns_slots() {
                target = Some(ix);
            }
            if working == max_replicas {
                for replica in peer.replicas() {
                    if self.peer(replica).id() < self.peer(candidate).id() {
                        candidate = replica;
                    }
                }
            }
            if is_orphan {
                self.orphaned.entry(ix).or_insert(now);
            } else {
                self.orphaned.remove(&ix);
            }
        }
        (target, candidate)
    }

    /// Migrates this replica to an orphaned master if its own master has the most replicas and can spare one. Runs at
    /// every tick.
    pub(super) fn migration_step(&mut self, counts: ReplicaCounts, cx: &mut BusContext<'_>) {
        let has_most_replicas =
            counts.max_replicas >= 2 && counts.own_master_replicas == counts.max_replicas;
        if counts.orphaned == 0 || !has_most_replicas || !cx.config.allow_replica_migration {
            return;
        }
        if !self.state.ok || !self.master_has_spare_replica(cx) {
            return;
        }
        let now = Stamp::from(cx.now);
        let (target, candidate) = self.find_target(now, counts.max_replicas);
        let Some(target) = target.filter(|_| candidate == PeerIx::MYSELF) else { return };
        let since = self.orphaned.get(&target).copied().unwrap_or(now);
        let orphaned_for = now.since(since);
        if orphaned_for > MIGRATION_DELAY {
            let event = ServerEvent::Migrating { to: self.peer(target).id() };
            self.note_with_text(event, cx.out, |it| {
                format!("Migrating to orphaned primary {}", it.label_in_shard(target))
            });
            self.become_replica_of(target, ReplicaReason::Migrated, cx);
        }
    }

    fn master_has_spare_replica(&self, cx: &BusContext<'_>) -> bool {
        let Some(master) = self.me().master() else { return false };
        let failing = Flags::PFAIL.with(Flags::FAIL);
        let replicas = self.peer(master).replicas();
        let healthy_count = replicas.filter(|&ix| !self.peer(ix).flags().has(failing)).count();
        healthy_count as u32 > cx.config.migration_barrier
    }
}
