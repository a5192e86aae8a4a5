//! A copy-on-write list, split into pages that snapshots share.
//!
//! Every snapshot clones a node's view of up to a thousand peers, after which only a few rows change. A page is copied
//! when one of its rows first changes. Larger pages would copy more unchanged rows, and smaller ones would update more
//! reference counts per snapshot.

use triomphe::Arc;

const PAGE: usize = 32;

/// A growable copy-on-write list. The last page is padded with copies of its first row, which are never read.
#[derive(Clone, Debug)]
pub(super) struct Pages<T> {
    pages: Vec<Arc<[T; PAGE]>>,
    len: usize,
}

impl<T: Clone> Pages<T> {
    pub(super) fn new() -> Pages<T> {
        Pages { pages: Vec::new(), len: 0 }
    }
    #[inline]
    pub(super) fn get(&self, index: usize) -> &T {
        debug_assert!(index < self.len);
        &self.pages[index / PAGE][index % PAGE]
    }
    #[inline]
    pub(super) fn get_mut(&mut self, index: usize) -> &mut T {
        debug_assert!(index < self.len);
        &mut Arc::make_mut(&mut self.pages[index / PAGE])[index % PAGE]
    }
    pub(super) fn push(&mut self, row: T) {
        self.len += 1;
        if self.pages.len() * PAGE < self.len {
            self.pages.push(Arc::new(std::array::from_fn(|_| row.clone())));
        } else {
            *self.get_mut(self.len - 1) = row;
        }
    }
}
