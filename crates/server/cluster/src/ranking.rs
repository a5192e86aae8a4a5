//! Computes the ranks that order elections: among the replicas of one master and, in Valkey, among failed shards.
//!
//! In Redis: `clusterGetSlaveRank`. In Valkey: `clusterGetReplicaRank`, `clusterGetFailedPrimaryRank`.

use super::Cluster;
use super::peer_ix::PeerIx;
use slotlab_common::model::message::Flags;

impl Cluster {
    /// The number of this master's other replicas with a greater replication offset. In Valkey a smaller ID wins a tie.
    pub(super) fn rank(&self, offset: u64) -> u32 {
        let ahead = self.siblings().filter(|&ix| {
            let peer = self.peer(ix);
            let wins_tie = || self.rules.ranked_elections && peer.id() < self.myself();
            !peer.flags().has(Flags::NOFAILOVER)
                && (peer.offset() > offset || peer.offset() == offset && wins_tie())
        });
        ahead.count() as u32
    }

    /// The jitter that lets the pinned successor ask first, if the master has several replicas.
    pub(super) fn pinned_jitter(&self, unit: u64) -> Option<u64> {
        let masters = &self.pins.as_ref()?.masters;
        let failed = self.peer(self.me().master()?).id();
        let (earlier, later) =
            masters.split_at(masters.iter().position(|it| *it == failed).unwrap_or(0));
        let rivals: Vec<_> = self
            .siblings()
            .map(|ix| self.peer(ix))
            .filter(|it| !it.has_failed())
            .map(|it| it.id())
            .collect();
        let successor =
            later.iter().chain(earlier).find(|it| **it == self.myself() || rivals.contains(it))?;
        (!rivals.is_empty()).then(|| if *successor == self.myself() { 0 } else { unit - 1 })
    }

    fn siblings(&self) -> impl Iterator<Item = PeerIx> {
        let replicas =
            self.me().master().into_iter().flat_map(|master| self.peer(master).replicas());
        replicas.filter(|&ix| ix != PeerIx::MYSELF)
    }

    /// How many shards with a smaller id also wait for an election. They go first, so that votes are not split.
    pub(super) fn master_rank(&self) -> u32 {
        if !self.rules.ranked_elections {
            return 0;
        }
        let my_shard = self.shard(PeerIx::MYSELF);
        let waiting = self
            .peers()
            .filter(|(_, peer)| peer.has_failed() && peer.owns_slots() && peer.has_replicas());
        waiting.filter(|(ix, _)| self.shard(*ix) < my_shard).count() as u32
    }

    /// Whether this replica and its shard both have rank 0, and all sibling replicas have announced the master's
    /// failure, so that their offsets are final. Only with ranked elections.
    pub(super) fn is_best_ranked(&self, offset: u64) -> bool {
        let has_seen_failure = |ix| self.extensions.get(ix).is_some_and(|it| it.master_failed);
        self.rules.ranked_elections
            && offset != 0
            && self.rank(offset) == 0
            && self.master_rank() == 0
            && self.siblings().all(has_seen_failure)
    }
}
