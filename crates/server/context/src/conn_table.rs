//! A compact hash table keyed by connection ID.
//!
//! Each of up to a thousand nodes has such a table, which is rarely in the CPU cache. It is therefore one array of
//! small entries with linear probing, so that a lookup usually costs one cache miss. It grows by a quarter when it is
//! three quarters full.
//!
//! Invariant: no slot is vacant between a key's home slot and the slot that holds it.
//! The iteration order has no meaning.

use crate::io::ConnId;

/// A hash table with linear probing.
#[derive(Clone, Debug, Default)]
pub struct ConnTable<T> {
    slots: Vec<(ConnId, T)>,
    len: usize,
}

/// Marks a vacant slot. No connection has this ID.
const VACANT: ConnId = ConnId(u32::MAX);
const MIN_CAPACITY: usize = 8;

impl<T: Copy + Default> ConnTable<T> {
    /// Creates a table with this many slots, for callers that want a lower load factor.
    pub fn with_capacity(capacity: usize) -> ConnTable<T> {
        ConnTable { slots: vec![(VACANT, T::default()); capacity], len: 0 }
    }
    /// The value stored for a connection.
    #[inline]
    pub fn get(&self, conn: ConnId) -> Option<T> {
        self.find_slot(conn).ok().map(|at| self.slots[at].1)
    }
    /// The number of entries.
    pub fn len(&self) -> usize {
        self.len
    }
    /// Whether the table has no entries.
    pub fn is_empty(&self) -> bool {
        self.len == 0
    }
    /// All entries, in an arbitrary but deterministic order.
    pub fn iter(&self) -> impl Iterator<Item = (ConnId, T)> {
        self.slots.iter().copied().filter(|(conn, _)| *conn != VACANT)
    }
    /// Mutable access to the value stored for a connection.
    pub fn get_mut(&mut self, conn: ConnId) -> Option<&mut T> {
        self.find_slot(conn).ok().map(|at| &mut self.slots[at].1)
    }
    /// Mutable access to a connection's value, inserting the default if there is none.
    #[inline(always)]
    pub fn entry(&mut self, conn: ConnId) -> &mut T {
        if (self.len + 1) * 4 > self.slots.len() * 3 {
            self.grow();
        }
        let at = self.find_slot(conn).unwrap_or_else(|vacant| {
            self.len += 1;
            self.slots[vacant] = (conn, T::default());
            vacant
        });
        &mut self.slots[at].1
    }
    /// Stores a value for a connection, replacing any previous one.
    #[inline(never)]
    pub fn insert(&mut self, conn: ConnId, value: T) {
        *self.entry(conn) = value;
    }
    /// Calls `change` on a connection's value, if there is one, and removes the entry if it returns false.
    #[inline(always)]
    pub fn update_or_remove(&mut self, conn: ConnId, change: impl FnOnce(&mut T) -> bool) {
        if let Ok(at) = self.find_slot(conn)
            && !change(&mut self.slots[at].1)
        {
            self.len -= 1;
            self.close_gap(at);
        }
    }
    /// Removes a connection's entry.
    #[inline(never)]
    pub fn remove(&mut self, conn: ConnId) {
        self.update_or_remove(conn, |_| false);
    }

    /// `Ok` with the slot that holds `conn`, or `Err` with the vacant slot where it would go.
    #[inline]
    fn find_slot(&self, conn: ConnId) -> Result<usize, usize> {
        if self.slots.is_empty() {
            return Err(0);
        }
        let mut at = self.home_slot(conn);
        loop {
            match self.slots[at].0 {
                VACANT => return Err(at),
                found if found == conn => return Ok(at),
                _ => at = self.next(at),
            }
        }
    }
    /// The slot at which probing starts. One multiplication spreads the dense IDs, and another scales them to the table
    /// size.
    #[inline]
    fn home_slot(&self, conn: ConnId) -> usize {
        let hash = conn.0.wrapping_mul(0x9E37_79B9);
        ((u64::from(hash) * self.slots.len() as u64) >> 32) as usize
    }
    #[inline]
    fn next(&self, at: usize) -> usize {
        if at + 1 == self.slots.len() { 0 } else { at + 1 }
    }
    /// Closes the gap left by a removal, shifting back later entries that probed past it.
    #[inline]
    fn close_gap(&mut self, mut gap: usize) {
        let capacity = self.slots.len();
        let mut at = self.next(gap);
        while self.slots[at].0 != VACANT {
            let distance_from =
                |from: usize| if from <= at { at - from } else { at + capacity - from };
            if distance_from(gap) <= distance_from(self.home_slot(self.slots[at].0)) {
                self.slots[gap] = self.slots[at];
                gap = at;
            }
            at = self.next(at);
        }
        self.slots[gap].0 = VACANT;
    }
    #[cold]
    fn grow(&mut self) {
        let size = (self.slots.len() * 5 / 4).max(MIN_CAPACITY);
        let old = std::mem::replace(&mut self.slots, vec![(VACANT, T::default()); size]);
        for (conn, value) in old.into_iter().filter(|(conn, _)| *conn != VACANT) {
            let at = self.find_slot(conn).expect_err("each number is there once");
            self.slots[at] = (conn, value);
        }
    }
}

#[cfg(test)]
mod check {
    use super::*;
    use slotlab_common::primitives::{Rng, Seed};
    use std::collections::BTreeMap;

    #[test]
    fn a_table_of_connections_holds_what_a_map_holds() {
        let mut rng = Rng::new(Seed(9), 0);
        let (mut table, mut map) = (ConnTable::default(), BTreeMap::new());
        for step in 0..20_000_u32 {
            let conn = ConnId(rng.below(700) as u32);
            match rng.below(5) {
                0 | 1 => {
                    table.remove(conn);
                    map.remove(&conn);
                }
                _ => {
                    table.insert(conn, step);
                    map.insert(conn, step);
                }
            }
            let other = ConnId(rng.below(700) as u32);
            assert_eq!(table.get(other), map.get(&other).copied());
        }
        assert_eq!(table.len, map.len());
        assert!(map.iter().all(|(&conn, &step)| table.get(conn) == Some(step)));
    }
}
