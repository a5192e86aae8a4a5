//! Sorting and collecting into `BTreeMap` and `BTreeSet` with less generated code, to keep the wasm download small.
//!
//! The standard library's sort is instantiated for every type and comparison, at some 8 KB each, which would be a
//! twelfth of the page's size. These versions suit short slices that are seldom sorted.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

/// Stable sorts that share one compiled copy of the sorting algorithm, by sorting indices.
pub trait Arrange<T> {
    /// Sorts by `compare`, like `sort_by`. Equal items keep their order.
    fn arrange(&mut self, compare: impl FnMut(&T, &T) -> Ordering);
    /// Sorts by `key`, like `sort_by_key`. Equal items keep their order.
    fn arrange_by<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.arrange(|a, b| key(a).cmp(&key(b)));
    }
}

impl<T> Arrange<T> for [T] {
    fn arrange(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let mut positions = sorted_positions(self.len(), &mut |a, b| compare(&self[a], &self[b]));
        for at in 0..positions.len() {
            while positions[at] != at {
                let to = positions[at];
                self.swap(at, to);
                positions.swap(at, to);
            }
        }
    }
}

/// The sorted position of each of `count` items, which `compare` compares by index.
fn sorted_positions(count: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).collect();
    order.sort_by(|&a, &b| compare(a, b));
    let mut positions = vec![0; count];
    for (position, from) in order.into_iter().enumerate() {
        positions[from] = position;
    }
    positions
}

/// A `BTreeMap` or `BTreeSet`, for which `collect` would instantiate a sort.
pub trait Sorted<I>: Default + Extend<I> {}
impl<K: Ord, V> Sorted<(K, V)> for BTreeMap<K, V> {}
impl<K: Ord> Sorted<K> for BTreeSet<K> {}

/// A replacement for `collect` into a `BTreeMap` or `BTreeSet` that instantiates no sort.
pub trait Gather: Iterator + Sized {
    /// Inserts the items one by one. For equal keys, the last value is kept.
    fn gather<C: Sorted<Self::Item>>(self) -> C {
        let mut all = C::default();
        all.extend(self);
        all
    }
}
impl<I: Iterator> Gather for I {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_sorts_as_the_standard_library_does() {
        let mut rng = crate::primitives::Rng::new(crate::primitives::Seed(7), 1);
        for count in 0..60 {
            let all: Vec<(u64, usize)> = (0..count).map(|nth| (rng.below(9), nth)).collect();
            let (mut ours, mut theirs) = (all.clone(), all);
            ours.arrange_by(|(key, _)| *key);
            theirs.sort_by_key(|(key, _)| *key);
            assert_eq!(ours, theirs, "equals stay in their order");
            ours.arrange(|a, b| b.cmp(a));
            theirs.sort_by(|a, b| b.cmp(a));
            assert_eq!(ours, theirs);
        }
    }

    #[test]
    fn of_equal_keys_the_last_one_stays() {
        let pairs = [(2, 'a'), (1, 'b'), (2, 'c')];
        let ours: BTreeMap<i32, char> = pairs.into_iter().gather();
        assert_eq!(ours, pairs.into_iter().collect());
    }
}
