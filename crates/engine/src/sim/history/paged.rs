//! A list of bounded size that snapshots share page by page. An item keeps its index when older ones are dropped.

use std::collections::VecDeque;
use triomphe::Arc;

const PAGE_LEN: usize = 64;

#[derive(Clone, Debug)]
struct Page<T> {
    items: Vec<T>,
    bytes: usize,
}

#[derive(Clone, Debug)]
pub(in crate::sim) struct Paged<T> {
    pages: Arc<VecDeque<Arc<Page<T>>>>,
    start: u64,
    end: u64,
    bytes: usize,
}

impl<T> Default for Paged<T> {
    fn default() -> Paged<T> {
        Paged { pages: Arc::default(), start: 0, end: 0, bytes: 0 }
    }
}

impl<T: Clone> Paged<T> {
    /// The index of the oldest item that is kept.
    pub(in crate::sim) fn start(&self) -> u64 {
        self.start
    }
    /// The index of the next item.
    pub(in crate::sim) fn end(&self) -> u64 {
        self.end
    }
    pub(in crate::sim) fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + Clone {
        self.pages.iter().flat_map(|page| &page.items)
    }
    pub(in crate::sim) fn get(&self, index: u64) -> Option<&T> {
        let offset = index.checked_sub(self.start)? as usize;
        self.pages.get(offset / PAGE_LEN)?.items.get(offset % PAGE_LEN)
    }
    /// Returns an item mutably, and adds `more_bytes` to the list's size estimate for the caller's change.
    pub(in crate::sim) fn get_mut(&mut self, index: u64, more_bytes: usize) -> Option<&mut T> {
        let offset = index.checked_sub(self.start)? as usize;
        let page = Arc::make_mut(Arc::make_mut(&mut self.pages).get_mut(offset / PAGE_LEN)?);
        page.bytes += more_bytes;
        self.bytes += more_bytes;
        page.items.get_mut(offset % PAGE_LEN)
    }

    /// Adds an item that owns `heap_bytes`, and drops the oldest pages while the list is larger than `limit`.
    pub(in crate::sim) fn push(&mut self, item: T, heap_bytes: usize, limit: usize) {
        let pages = Arc::make_mut(&mut self.pages);
        if self.end.is_multiple_of(PAGE_LEN as u64) {
            pages.push_back(Arc::new(Page { items: Vec::with_capacity(PAGE_LEN), bytes: 0 }));
        }
        let last = Arc::make_mut(pages.back_mut().expect("the last page is never dropped"));
        let bytes = size_of::<T>() + heap_bytes;
        last.items.push(item);
        last.bytes += bytes;
        (self.end, self.bytes) = (self.end + 1, self.bytes + bytes);
        while limit < self.bytes && 1 < pages.len() {
            self.bytes -= pages.pop_front().map_or(0, |page| page.bytes);
            self.start += PAGE_LEN as u64;
        }
    }
}
