//! Sorting, and gathering into sorted tables, with code that is made once.
//!
//! The standard library's is made anew for every type and every comparison, some 8 KB each time: that was a twelfth of
//! the page. What is sorted here is short and sorted seldom.

use std::cmp::Ordering;
use std::collections::{BTreeMap, BTreeSet};

/// Sorting a slice by places.
pub trait Arrange<T> {
    /// Sorts by `compare`; equals stay in their order.
    fn arrange(&mut self, compare: impl FnMut(&T, &T) -> Ordering);
    /// Sorts by what `key` says of each; equals stay in their order.
    fn arrange_by<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        self.arrange(|a, b| key(a).cmp(&key(b)));
    }
}

impl<T> Arrange<T> for [T] {
    fn arrange(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        let mut places = places(self.len(), &mut |a, b| compare(&self[a], &self[b]));
        for at in 0..places.len() {
            while places[at] != at {
                let to = places[at];
                self.swap(at, to);
                places.swap(at, to);
            }
        }
    }
}

/// Where each of `count` things belongs.
fn places(count: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).collect();
    order.sort_by(|&a, &b| compare(a, b));
    let mut places = vec![0; count];
    for (place, from) in order.into_iter().enumerate() {
        places[from] = place;
    }
    places
}

/// A sorted table, which `collect` would sort first.
pub trait Sorted<I>: Default + Extend<I> {}
impl<K: Ord, V> Sorted<(K, V)> for BTreeMap<K, V> {}
impl<K: Ord> Sorted<K> for BTreeSet<K> {}

/// `collect` for sorted tables.
pub trait Gather: Iterator + Sized {
    /// Puts everything into a table, one by one; of equal keys the last one stays.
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
        let mut rng = crate::words::Rng::new(crate::words::Seed(7), 1);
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
