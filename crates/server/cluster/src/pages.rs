//! Rows in pages that snapshots share.
//!
//! A view of a thousand nodes is cloned with every snapshot, and then changes in a few rows: who has
//! failed, who took over. So a page is copied when the first of its rows changes; a longer page would copy more
//! than is used, a shorter one would count more references at each snapshot.

use triomphe::Arc;

const PAGE: usize = 32;

/// A list that grows at its end. The last page is filled up with copies of its first row, which nobody reads.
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
