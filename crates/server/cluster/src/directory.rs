//! The lookup tables that gossip needs, packed into one allocation: from a `CardNo` (the number of an interned node ID
//! and address) to a peer index and back, and the hash order for drawing random peers.
//!
//! Consecutive packets are handled by different simulated nodes, so a node's tables are rarely in the CPU cache, and
//! every indirection is another cache miss. This therefore duplicates the data in `order` and `numbering`. Nodes that
//! loaded the same `nodes.conf`, as those of large clusters do, need no copy of `numbering`: their peer indices and
//! card numbers both follow the order of the file.
//!
//! Invariant: every entry is correct, but card numbers recorded since the last cron tick may be missing.

use super::numbering::{Numbering, ShortCardNo};
use super::order::HashOrder;
use super::peer_ix::PeerIx;
use super::prefetch::prefetch;
use slotlab_common::model::CardNo;
use slotlab_common::primitives::Rng;
use std::hint::select_unpredictable;
use std::num::NonZeroU32;
use std::sync::Arc;

/// Four tables stored back to back in `words`: peer index by card number, card number by peer index (both empty if
/// `file_order_index` is set), the start of each hash chain, and the peers in hash order.
#[derive(Clone, Debug, Default)]
pub(super) struct Directory {
    words: Arc<[u16]>,
    file_order_index: Option<FileOrderIndex>,
    numbers_at: usize,
    chains_at: usize,
    hash_order_at: usize,
}

/// Maps card numbers to peer indices and back.
pub(super) trait CardIndex: Copy {
    /// The zero-based index of the peer with this card number. If there is none, the result is out of bounds for every
    /// peer table.
    fn index(self, number: CardNo) -> usize;
    /// The card number of a peer. Must not be called for the node itself.
    fn number(self, peer: RawPeerIx) -> Option<CardNo>;
}

/// The mapping when peer indices follow the card numbers without gaps, except that the node itself is moved to index 0.
/// It is computed and needs no table.
#[derive(Clone, Copy, Debug)]
pub(super) struct FileOrderIndex {
    /// The zero-based index of this node's own card number.
    own: u32,
}

/// The mapping for any other order, as two lookup tables.
#[derive(Clone, Copy)]
pub(super) struct TableIndex<'a> {
    indices: &'a [u16],
    numbers: &'a [u16],
}

/// A `PeerIx` as a raw `u16`, which is how the hash-order table stores it.
#[derive(Clone, Copy)]
pub(super) struct RawPeerIx(pub(super) u16);

/// The tables needed to draw a random peer.
#[derive(Clone, Copy)]
pub(super) struct PeerSampler<'a> {
    peers: &'a [u16],
    /// Where each chain begins, and where the last one ends.
    bounds: &'a [u16],
}

impl Directory {
    pub(super) fn of(order: &HashOrder, numbering: &Numbering) -> Directory {
        let file_order_index = FileOrderIndex::of(numbering);
        let (mut words, mut numbers_at) = (Vec::new(), 0);
        if file_order_index.is_none() {
            words.extend(numbering.indices().iter().map(|peer_ix| peer_ix.map_or(0, PeerIx::raw)));
            numbers_at = words.len();
            words.extend(
                numbering.numbers().iter().map(|number| number.map_or(0, ShortCardNo::raw)),
            );
        }
        let chains_at = words.len();
        words.extend(order.chains());
        let hash_order_at = words.len();
        words.extend(order.indices().iter().map(|ix| ix.raw()));
        Directory { words: words.into(), file_order_index, numbers_at, chains_at, hash_order_at }
    }
    /// The number of known nodes.
    #[inline]
    pub(super) fn len(&self) -> usize {
        self.words.len() - self.hash_order_at
    }
    /// The raw indices of all known nodes, in hash order.
    #[inline]
    pub(super) fn hash_order(&self) -> &[u16] {
        &self.words[self.hash_order_at..]
    }
    #[inline]
    pub(super) fn file_order_index(&self) -> Option<FileOrderIndex> {
        self.file_order_index
    }
    /// The table-based mapping. Its tables are empty if `file_order_index` is set.
    #[inline]
    pub(super) fn table_index(&self) -> TableIndex<'_> {
        let (indices, numbers) = self.words[..self.chains_at].split_at(self.numbers_at);
        TableIndex { indices, numbers }
    }
    /// The peer that has this card number.
    #[inline]
    pub(super) fn peer_by_card(&self, number: CardNo) -> Option<PeerIx> {
        if let Some(&word) = self.words[..self.numbers_at].get(number.index()) {
            return PeerIx::from_raw(word);
        }
        let file_order = self.file_order_index.filter(|_| number.index() < self.len())?;
        Some(PeerIx::from_index(file_order.index(number)))
    }
    /// The card number of a peer; `None` for the node itself.
    pub(super) fn number(&self, ix: PeerIx) -> Option<CardNo> {
        let peer = (ix != PeerIx::MYSELF).then(|| RawPeerIx(ix.raw()))?;
        self.file_order_index
            .map_or_else(|| self.table_index().number(peer), |file_order| file_order.number(peer))
    }
    #[inline]
    pub(super) fn sampler(&self) -> PeerSampler<'_> {
        let (before, peers) = self.words.split_at(self.hash_order_at);
        PeerSampler { peers, bounds: &before[self.chains_at..] }
    }
    /// Loads the tables that building a gossip section reads into the CPU cache.
    #[inline]
    pub(super) fn prefetch_for_sending(&self) {
        prefetch(&self.words[self.numbers_at..]);
    }
}

impl FileOrderIndex {
    fn of(numbering: &Numbering) -> Option<FileOrderIndex> {
        let (own, others) = numbering.numbers().split_first()?;
        let file_order = FileOrderIndex { own: u32::from(own.as_ref()?.raw() - 1) };
        let is_in_file_order = |(number, word): (&Option<ShortCardNo>, u16)| {
            number.is_some_and(|number| {
                Some(number.to_card_no()) == file_order.number(RawPeerIx(word))
            })
        };
        (file_order.own as usize <= others.len() && others.iter().zip(2..).all(is_in_file_order))
            .then_some(file_order)
    }
}

impl CardIndex for FileOrderIndex {
    #[inline(always)]
    fn index(self, number: CardNo) -> usize {
        let (line, own) = (number.index(), self.own as usize);
        select_unpredictable(line == own, 0, line + usize::from(line < own))
    }
    #[inline(always)]
    fn number(self, peer: RawPeerIx) -> Option<CardNo> {
        let word = u32::from(peer.0);
        NonZeroU32::new(word - u32::from(peer.index() as u32 <= self.own)).map(CardNo::from)
    }
}

impl TableIndex<'_> {
    /// Loads the table that processing received gossip reads into the CPU cache.
    #[inline]
    pub(super) fn prefetch_for_receiving(self) {
        prefetch(self.indices);
    }
}

impl CardIndex for TableIndex<'_> {
    #[inline(always)]
    fn index(self, number: CardNo) -> usize {
        RawPeerIx(self.indices.get(number.index()).copied().unwrap_or(0)).index()
    }
    #[inline(always)]
    fn number(self, peer: RawPeerIx) -> Option<CardNo> {
        ShortCardNo::from_raw(*self.numbers.get(peer.index())?).map(ShortCardNo::to_card_no)
    }
}

impl RawPeerIx {
    /// The zero-based peer index.
    #[inline]
    pub(super) fn index(self) -> usize {
        usize::from(self.0).wrapping_sub(1)
    }
    #[inline]
    pub(super) fn ix(self) -> PeerIx {
        PeerIx::from_raw(self.0).expect("the hash order has no empty entry")
    }
}

impl PeerSampler<'_> {
    /// Fills `drawn` with random peers. A separate loop keeps everything that the draws need in registers.
    #[inline]
    pub(super) fn draw_all(self, rng: &mut Rng, drawn: &mut [u16]) {
        let mut random = rng.clone();
        drawn.fill_with(|| self.draw(&mut random).0);
        *rng = random;
    }
    /// Draws a random node: first a non-empty bucket, then an entry of its chain. Nodes that share a bucket are
    /// therefore drawn less often, as in Redis (`dictGetRandomKey`).
    #[inline(always)]
    pub(super) fn draw(self, rng: &mut Rng) -> RawPeerIx {
        let random = rng.next_u64();
        let ends = &self.bounds[1..];
        let chain = scale(random as u32, ends.len());
        let (end, first) =
            (usize::from(ends[chain]), usize::from(self.bounds[..ends.len()][chain]));
        RawPeerIx(self.peers[first + scale((random >> 32) as u32, end - first)])
    }
}

/// A number below `bound` from 32 random bits.
#[inline]
fn scale(random: u32, bound: usize) -> usize {
    ((u64::from(random) * bound as u64) >> 32) as usize
}

#[cfg(test)]
mod check {
    use super::*;

    /// Builds a directory for nodes with these card numbers. The first is the node itself, and 0 means no number.
    fn directory(numbers: &[u16]) -> Directory {
        let (mut order, mut numbering) = (HashOrder::new(1), Numbering::default());
        let peer_ixs: Vec<PeerIx> = (0..numbers.len()).map(PeerIx::from_index).collect();
        order.insert_all(&peer_ixs, |ix| slotlab_common::primitives::NodeId([ix.raw() as u8; 20]));
        for (&ix, &number) in peer_ixs.iter().zip(numbers) {
            numbering.add_row();
            ShortCardNo::from_raw(number).into_iter().for_each(|short| numbering.insert(ix, short));
        }
        Directory::of(&order, &numbering)
    }

    #[test]
    fn cards_name_their_places_with_tables_and_without() {
        let file_order = [[1, 2, 3, 4], [3, 1, 2, 4], [4, 1, 2, 3]];
        let listed = [[5, 1, 2, 3], [0, 1, 2, 3], [1, 2, 0, 4], [1, 3, 2, 4], [2, 3, 4, 5]];
        for numbers in file_order.iter().chain(&listed) {
            let directory = directory(numbers);
            assert_eq!(
                directory.file_order_index().is_some(),
                file_order.contains(numbers),
                "{numbers:?}"
            );
            for word in 1..=6 {
                let number = ShortCardNo::from_raw(word).expect("it is not 0").to_card_no();
                let place = numbers.iter().position(|own| *own == word).map(PeerIx::from_index);
                assert_eq!(directory.peer_by_card(number), place, "{word} of {numbers:?}");
                if let Some(other) = place.filter(|ix| *ix != PeerIx::MYSELF) {
                    assert_eq!(directory.number(other), Some(number));
                }
            }
        }
    }
}
