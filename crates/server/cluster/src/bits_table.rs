//! The table of all peers' `PeerBits`, with the time origin that their compact pong times count from.
//!
//! The compact times span only about eight minutes, so the origin moves forward with the latest pong. The few pongs
//! from before the origin, mostly of nodes that are down, are stored in a separate map.
//!
//! Invariant: no pong is later than the compact range. If the clock is set back by minutes, all new pongs therefore go
//! into the map until it catches up. That is slower, but equally exact.

use super::bits::{PeerBits, ShortStamp};
use super::peer_ix::PeerIx;
use super::stamp::Stamp;
use slotlab_common::model::message::Flags;
use std::collections::BTreeMap;

/// The compact second that the latest pong gets when the origin is moved.
const REBASED_PONG_S: u32 = ShortStamp::LAST_SECOND / 4 * 3;

/// The packed state of all peers, indexed by `PeerIx`, including vacant indices.
#[derive(Clone, Debug, Default)]
pub(super) struct BitsTable {
    rows: Vec<PeerBits>,
    /// The Unix second that the compact times count from.
    origin_s: u64,
    /// The pong times of the peers whose compact time is `LONG_AGO`. Such a peer without an entry has never answered.
    /// Entries of other peers may be stale.
    long_ago: BTreeMap<PeerIx, Stamp>,
}

/// The range of Unix seconds that gossip can store directly, without the slow path.
#[derive(Clone, Copy)]
pub(super) struct CompactRange {
    first_s: u32,
    count: u32,
}

impl BitsTable {
    #[inline]
    pub(super) fn rows(&self) -> &[PeerBits] {
        &self.rows
    }
    #[inline]
    pub(super) fn rows_mut(&mut self) -> &mut [PeerBits] {
        &mut self.rows
    }
    /// Adds a peer that has never answered, at a vacant index or at the end.
    pub(super) fn add_peer(&mut self, ix: PeerIx, flags: Flags) {
        self.long_ago.remove(&ix);
        match self.rows.get_mut(ix.index()) {
            Some(row) => *row = PeerBits::new(flags),
            None => self.rows.push(PeerBits::new(flags)),
        }
    }
    /// Overwrites this table with a copy of `other`, reusing its allocation.
    pub(super) fn copy_from(&mut self, other: &BitsTable) {
        other.rows.clone_into(&mut self.rows);
        self.origin_s = other.origin_s;
        if !(self.long_ago.is_empty() && other.long_ago.is_empty()) {
            self.long_ago = other.long_ago.clone();
        }
    }

    /// When a peer last answered (or was last seen by others to answer).
    #[inline]
    pub(super) fn pong_received(&self, ix: PeerIx) -> Stamp {
        match self.rows[ix.index()].pong() {
            ShortStamp { second: 0, .. } => self.old_pong(ix),
            ShortStamp { second, millisecond } => {
                Stamp::new((self.origin_s + u64::from(second)) * 1000 + u64::from(millisecond))
            }
        }
    }
    #[cold]
    fn old_pong(&self, ix: PeerIx) -> Stamp {
        self.long_ago.get(&ix).copied().unwrap_or(Stamp::NEVER)
    }
    /// The Unix second to add to a compact second to get the value that gossip carries.
    #[inline]
    pub(super) fn origin_s(&self) -> u32 {
        self.origin_s as u32
    }
    #[inline]
    pub(super) fn set_pong_received(&mut self, ix: PeerIx, at: Stamp) {
        match self.to_compact(at) {
            Some(short) => self.rows[ix.index()].set_pong(short),
            None => self.set_out_of_range_pong(ix, at),
        }
    }
    #[cold]
    fn set_out_of_range_pong(&mut self, ix: PeerIx, at: Stamp) {
        if self.origin_s < at.ms() / 1000 {
            self.move_origin(at.ms() / 1000 - u64::from(REBASED_PONG_S));
        }
        self.put_pong(ix, at);
    }
    /// Stores a pong time, which must not be later than the compact range.
    fn put_pong(&mut self, ix: PeerIx, at: Stamp) {
        let short = self.to_compact(at);
        self.rows[ix.index()].set_pong(short.unwrap_or(ShortStamp::LONG_AGO));
        if short.is_none() && at.is_set() {
            self.long_ago.insert(ix, at);
        } else {
            self.long_ago.remove(&ix);
        }
    }
    fn move_origin(&mut self, origin_s: u64) {
        let before = self.clone();
        self.origin_s = origin_s;
        for ix in (0..self.rows.len()).map(PeerIx::from_index) {
            self.put_pong(ix, before.pong_received(ix));
        }
    }
    /// Takes a pong time in Unix seconds from gossip, if it is newer and no ping is pending.
    pub(super) fn merge_gossip_pong(&mut self, ix: PeerIx, seen_s: u32) {
        let seen = Stamp::new(u64::from(seen_s) * 1000);
        if !self.rows[ix.index()].is_ping_pending() && self.pong_received(ix) < seen {
            self.set_pong_received(ix, seen);
        }
    }

    /// Converts a time to its compact form, if it is in range.
    #[inline]
    fn to_compact(&self, at: Stamp) -> Option<ShortStamp> {
        let (second, millisecond) = ((at.ms() / 1000).wrapping_sub(self.origin_s), at.ms() % 1000);
        let fits = (1..=u64::from(ShortStamp::LAST_SECOND)).contains(&second);
        fits.then_some(ShortStamp { second: second as u32, millisecond: millisecond as u32 })
    }
    /// A compact threshold such that any peer with this or a later compact time has certainly answered since `at`.
    pub(super) fn compact_threshold(&self, at: Stamp) -> ShortStamp {
        self.to_compact(at).unwrap_or(if self.origin_s < at.ms() / 1000 {
            ShortStamp { second: ShortStamp::LAST_SECOND, millisecond: 1000 }
        } else {
            ShortStamp { second: 1, millisecond: 0 }
        })
    }
    /// The range of Unix seconds that have a compact form, up to `latest_s`.
    #[inline]
    pub(super) fn compact_range(&self, latest_s: u32) -> CompactRange {
        let count = u64::from(latest_s).saturating_sub(self.origin_s) as u32;
        let first_s = self.origin_s().wrapping_add(1);
        CompactRange { first_s, count: count.min(ShortStamp::LAST_SECOND) }
    }
}

impl CompactRange {
    /// Converts a Unix second to a compact second, if it is in this range.
    #[inline]
    pub(super) fn to_compact(self, unix_s: u32) -> Option<u32> {
        let nth = unix_s.wrapping_sub(self.first_s);
        (nth < self.count).then(|| nth + 1)
    }
}

#[cfg(test)]
mod check {
    use super::*;
    use slotlab_common::primitives::{Rng, Seed};

    #[test]
    fn it_keeps_what_a_plain_list_keeps_while_the_clock_runs_and_jumps() {
        let mut rng = Rng::new(Seed(4), 0);
        for start_s in [0, 1_726_896_968, u64::from(u32::MAX) - 3000] {
            let (mut table, mut plain) = (BitsTable::default(), [Stamp::NEVER; 9]);
            (0..plain.len()).for_each(|at| table.add_peer(PeerIx::from_index(at), Flags::MASTER));
            let mut now_ms = start_s * 1000;
            for _ in 0..20_000 {
                now_ms = match rng.below(400) {
                    0 => now_ms.saturating_sub(rng.below(900_000)),
                    1 => now_ms + rng.below(900_000),
                    _ => now_ms + rng.below(3000),
                };
                let ix = PeerIx::from_index(rng.below(9).pow(2) as usize % plain.len());
                let earlier = Stamp::new(now_ms.saturating_sub(rng.below(800).pow(2)));
                let (pong, seen_s) = (&mut plain[ix.index()], (earlier.ms() / 1000) as u32);
                let latest_s = u32::try_from(now_ms / 1000).unwrap_or(u32::MAX);
                match rng.below(50) {
                    0 => {
                        table.add_peer(ix, Flags::MASTER);
                        *pong = Stamp::NEVER;
                    }
                    1..20 => {
                        *pong = Stamp::new(now_ms);
                        table.set_pong_received(ix, *pong);
                    }
                    _ => {
                        match table.compact_range(latest_s).to_compact(seen_s) {
                            Some(second) => table.rows[ix.index()].merge_gossip_pong(second),
                            None => table.merge_gossip_pong(ix, seen_s),
                        }
                        *pong = Stamp::new(u64::from(seen_s) * 1000).max(*pong);
                    }
                }
                for (at, &pong) in plain.iter().enumerate() {
                    assert_eq!(table.pong_received(PeerIx::from_index(at)), pong);
                    let is_skipped =
                        table.rows[at].has_answered_since(table.compact_threshold(earlier));
                    assert!(
                        !is_skipped || earlier <= pong,
                        "a tick passes over nobody who is silent"
                    );
                }
            }
        }
    }
}
