//! Reproduces the order in which Redis iterates over the nodes that it knows.
//!
//! Redis keeps them in a hash table with a random key per process, and every iteration and random draw follows that
//! table. This table behaves the same way: the bucket count is a power of two and doubles when the table is full, and
//! new entries go to the head of their chain. The order is therefore arbitrary, but stable and determined by the seed.
//!
//! The table is stored flat: `order` lists the peer indices bucket by bucket, `starts` holds the start of each bucket,
//! and `tags` holds one byte of each node's hash. Iteration is an array scan, and a lookup is two short reads. Random
//! draws are in `directory`.
//!
//! Invariants: `order` holds every peer index in use exactly once, and `tags` is parallel to it.
//! In Redis: `server.cluster->nodes`, `dictAdd` (dict.c).
//! Not simulated: incremental rehashing. The table grows in one step.

use super::peer_ix::PeerIx;
use slotlab_common::primitives::NodeId;

/// A hash table from node ID to peer index. It does not store the IDs, so callers supply them.
#[derive(Clone, Debug)]
pub(super) struct HashOrder {
    key: u64,
    order: Vec<PeerIx>,
    tags: Vec<u8>,
    starts: Vec<u16>,
}

/// `DICT_HT_INITIAL_SIZE`.
const FIRST_BUCKETS: usize = 4;

impl HashOrder {
    pub(super) fn new(key: u64) -> HashOrder {
        let starts = vec![0; FIRST_BUCKETS + 1];
        HashOrder { key, order: Vec::new(), tags: Vec::new(), starts }
    }

    /// The peer indices in use, in hash order.
    #[inline]
    pub(super) fn indices(&self) -> &[PeerIx] {
        &self.order
    }
    /// Finds the node with this ID. `has` must return whether a candidate peer has that ID.
    #[inline]
    pub(super) fn find(&self, id: &NodeId, has: impl Fn(PeerIx) -> bool) -> Option<PeerIx> {
        let hash = self.hash(id);
        let (first, end) = self.bounds(self.bucket(hash));
        (first..end)
            .find(|&at| self.tags[at] == tag(hash) && has(self.order[at]))
            .map(|at| self.order[at])
    }
    /// The start of each non-empty bucket in `order`, followed by the end of the last one.
    pub(super) fn chains(&self) -> impl Iterator<Item = u16> {
        self.starts.chunk_by(u16::eq).map(|same| same[0])
    }

    /// Whether the table must grow before another insertion.
    pub(super) fn is_full(&self) -> bool {
        self.order.len() >= self.buckets()
    }
    /// Doubles the table: the buckets are moved in order, each chain from its head.
    pub(super) fn grow(&mut self, id: impl Fn(PeerIx) -> NodeId) {
        let all: Vec<_> = self.order.iter().map(|&ix| (ix, self.hash(&id(ix)))).collect();
        self.fill(self.buckets() * 2, &all);
    }
    /// Inserts many peers, with the same result as inserting them one by one and growing the table whenever it is full.
    pub(super) fn insert_all(&mut self, mut new: &[PeerIx], id: impl Fn(PeerIx) -> NodeId) {
        while !new.is_empty() {
            if self.is_full() {
                self.grow(&id);
            }
            let fitting;
            (fitting, new) = new.split_at(new.len().min(self.buckets() - self.order.len()));
            // Insertion prepends, so inserting the existing entries in reverse keeps each chain's order.
            let all = self.order.iter().rev().chain(fitting);
            let all: Vec<_> = all.map(|&ix| (ix, self.hash(&id(ix)))).collect();
            self.fill(self.buckets(), &all);
        }
    }
    /// Rebuilds the table with `buckets` buckets, as if the peers in `all` were inserted in order with the given
    /// hashes.
    fn fill(&mut self, buckets: usize, all: &[(PeerIx, u64)]) {
        self.starts = vec![0; buckets + 1];
        for &(_, hash) in all {
            let bucket = self.bucket(hash);
            self.starts[bucket] += 1;
        }
        let mut end = 0;
        for start in &mut self.starts {
            end += *start;
            *start = end;
        }
        // Each bucket is filled backwards, so its entry in `starts` moves from its end to its start.
        (self.order, self.tags) = (vec![PeerIx::MYSELF; all.len()], vec![0; all.len()]);
        for &(ix, hash) in all {
            let bucket = self.bucket(hash);
            self.starts[bucket] -= 1;
            let at = usize::from(self.starts[bucket]);
            (self.order[at], self.tags[at]) = (ix, tag(hash));
        }
    }
    /// Inserts a peer at the head of its chain.
    pub(super) fn insert(&mut self, ix: PeerIx, id: &NodeId) {
        let hash = self.hash(id);
        let bucket = self.bucket(hash);
        let (first, _) = self.bounds(bucket);
        self.order.insert(first, ix);
        self.tags.insert(first, tag(hash));
        self.starts[bucket + 1..].iter_mut().for_each(|start| *start += 1);
    }
    /// Removes a peer. `id` must be the ID that it was inserted with.
    pub(super) fn remove(&mut self, ix: PeerIx, id: &NodeId) {
        let bucket = self.bucket(self.hash(id));
        let (first, end) = self.bounds(bucket);
        let at = (first..end).find(|&at| self.order[at] == ix).expect("it is in its bucket");
        self.order.remove(at);
        self.tags.remove(at);
        self.starts[bucket + 1..].iter_mut().for_each(|start| *start -= 1);
    }

    pub(super) fn buckets(&self) -> usize {
        self.starts.len() - 1
    }
    #[inline]
    fn hash(&self, id: &NodeId) -> u64 {
        let half = |at: usize| {
            u64::from_le_bytes(id.0[at..at + 8].try_into().expect("an id has 20 bytes"))
        };
        (half(0) ^ half(12).rotate_left(32) ^ self.key).wrapping_mul(0x9E37_79B9_7F4A_7C15)
    }
    #[inline]
    fn bucket(&self, hash: u64) -> usize {
        (hash >> 40) as usize & (self.buckets() - 1)
    }
    /// Where a bucket's chain begins and ends in `order`.
    #[inline]
    fn bounds(&self, bucket: usize) -> (usize, usize) {
        (usize::from(self.starts[bucket]), usize::from(self.starts[bucket + 1]))
    }
}

/// The byte of a hash that is stored in `tags`.
#[inline]
fn tag(hash: u64) -> u8 {
    (hash >> 32) as u8
}

#[cfg(test)]
mod check {
    use super::*;
    use slotlab_common::primitives::{Rng, Seed};

    #[test]
    fn many_at_once_stand_as_one_after_the_other() {
        let mut rng = Rng::new(Seed(5), 0);
        let ids: Vec<NodeId> = (0..300).map(|_| NodeId::random(&mut rng)).collect();
        let peer_ixs: Vec<PeerIx> = (0..ids.len()).map(PeerIx::from_index).collect();
        let mut slow = HashOrder::new(7);
        for (count, &ix) in (1..).zip(&peer_ixs) {
            if slow.is_full() {
                let old = std::mem::replace(&mut slow, HashOrder::new(7));
                slow.starts = vec![0; old.buckets() * 2 + 1];
                old.order.iter().for_each(|&ix| slow.insert(ix, &ids[ix.index()]));
            }
            slow.insert(ix, &ids[ix.index()]);
            let mut fast = HashOrder::new(7);
            fast.insert_all(&peer_ixs[..count], |ix| ids[ix.index()]);
            assert_eq!(format!("{fast:?}"), format!("{slow:?}"));
        }
    }
}
