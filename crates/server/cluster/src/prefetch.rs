//! Prefetches per-peer tables into the CPU cache by reading them. This affects only speed.
//!
//! The tables of a thousand nodes do not fit in any cache, and a packet reads a hundred random rows of each. That
//! touches more than half of their cache lines, one miss at a time. Reading all lines in order is faster: with it, a
//! packet in a cluster of a thousand nodes takes two thirds of the time.

use super::Cluster;
use super::activity::PeerActivity;
use super::peer_ix::PeerIx;
use super::relations::PeerRelations;
use slotlab_common::model::Message;
use std::hint::black_box;

/// The size of a cache line, in bytes.
const CACHE_LINE_BYTES: usize = 64;
/// Tables with fewer rows than this are not prefetched.
const MIN_PREFETCH_ROWS: usize = 200;

/// The rows that processing a packet will read, for prefetching.
#[derive(Clone, Copy)]
pub struct SenderRows<'a> {
    relations: [&'a PeerRelations; 2],
    activity: &'a PeerActivity,
}

impl Cluster {
    /// Prefetches the rows needed to ping a peer.
    #[inline]
    pub(super) fn prefetch_rows_of(&self, ix: PeerIx) {
        black_box(self.roster.relations(ix).master);
        black_box(self.roster.activity(ix).offset);
    }
    /// The rows to prefetch for a packet. `None` if its sender or the sender's master cannot be found by card number.
    #[inline]
    pub fn rows_for(&self, Message { cards, .. }: &Message) -> Option<SenderRows<'_>> {
        let roster = &self.roster;
        let directory = roster.directory();
        let (sender, owner) =
            (directory.peer_by_card(cards.sender?)?, directory.peer_by_card(cards.owner?)?);
        let relations = [roster.relations(sender), roster.relations(owner)];
        Some(SenderRows { relations, activity: roster.activity(sender) })
    }
}

impl SenderRows<'_> {
    #[inline]
    pub fn prefetch(&self) {
        black_box(self.relations[0].master);
        black_box(self.relations[1].master);
        black_box(self.activity.offset);
    }
}

/// Whether a table is too long to be expected in the cache.
#[inline]
pub(super) fn needs_prefetch<T>(table: &[T]) -> bool {
    MIN_PREFETCH_ROWS <= table.len()
}

#[inline]
pub(super) fn prefetch<T: Copy + Into<u32>>(table: &[T]) {
    if needs_prefetch(table) {
        read_through(table);
    }
}

/// Reads one row in each cache line of `table`, four lines per iteration.
#[inline(never)]
fn read_through<T: Copy + Into<u32>>(table: &[T]) {
    let per_line = CACHE_LINE_BYTES / size_of::<T>();
    let line_groups = table.chunks_exact(4 * per_line);
    let rest =
        line_groups.remainder().iter().step_by(per_line).fold(0, |any, &row| any | row.into());
    let read_group = |group: &[T]| (0..4).fold(0, |any, line| any | group[line * per_line].into());
    black_box(line_groups.fold(rest, |any, group| any | read_group(group)));
}
