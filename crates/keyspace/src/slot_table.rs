//! A value for each slot, in copy-on-write pages. A clone is cheap, and so is finding where two clones differ.

use slotlab_common::primitives::Slot;
use std::sync::Arc;

/// The number of slots in a page.
pub const PAGE_SLOTS: usize = 64;
/// The number of pages.
pub const PAGES: usize = Slot::COUNT as usize / PAGE_SLOTS;

type Page<T> = Arc<[T; PAGE_SLOTS]>;

/// A sparse table by slot. A page is allocated when it is first written.
#[derive(Clone, Debug, Default)]
pub struct SlotTable<T> {
    pages: Option<Arc<[Option<Page<T>>; PAGES]>>,
}

/// The slots of a page, ascending.
pub fn page_slots(page: usize) -> impl Iterator<Item = Slot> {
    (page * PAGE_SLOTS..(page + 1) * PAGE_SLOTS).filter_map(|index| Slot::new(index as u16))
}

impl<T: Clone + Default> SlotTable<T> {
    /// None if the slot's page was never written.
    #[inline]
    pub fn get(&self, slot: Slot) -> Option<&T> {
        Some(&self.page(slot.index() / PAGE_SLOTS)?[slot.index() % PAGE_SLOTS])
    }
    /// Copies the slot's page first if a clone shares it.
    pub fn get_mut(&mut self, slot: Slot) -> &mut T {
        let pages = self.pages.get_or_insert_with(|| Arc::new([const { None }; PAGES]));
        let page = Arc::make_mut(pages)[slot.index() / PAGE_SLOTS]
            .get_or_insert_with(|| Arc::new(std::array::from_fn(|_| T::default())));
        &mut Arc::make_mut(page)[slot.index() % PAGE_SLOTS]
    }
    /// Whether a slot of this page was ever written.
    pub fn has_page(&self, page: usize) -> bool {
        self.page(page).is_some()
    }
    /// The values of all allocated pages, by ascending slot.
    pub fn iter(&self) -> impl Iterator<Item = (Slot, &T)> {
        let pages = (0..PAGES).filter_map(|page| Some((page, self.page(page)?)));
        pages.flat_map(|(page, values)| page_slots(page).zip(values.iter()))
    }

    #[inline]
    fn page(&self, page: usize) -> Option<&Page<T>> {
        self.pages.as_ref()?[page].as_ref()
    }
}

impl<T: Copy + Default + PartialEq> SlotTable<T> {
    /// The slot's value, or the default.
    #[inline]
    pub fn value(&self, slot: Slot) -> T {
        self.get(slot).copied().unwrap_or_default()
    }
    /// Visits each slot whose value differs in `other`. Shared pages are skipped.
    pub fn for_each_difference(&self, other: &SlotTable<T>, visit: &mut dyn FnMut(Slot)) {
        if self.pages.as_ref().map(Arc::as_ptr) == other.pages.as_ref().map(Arc::as_ptr) {
            return;
        }
        let is_shared =
            |page| self.page(page).map(Arc::as_ptr) == other.page(page).map(Arc::as_ptr);
        let slots = (0..PAGES).filter(|page| !is_shared(*page)).flat_map(page_slots);
        slots.filter(|slot| self.value(*slot) != other.value(*slot)).for_each(visit);
    }
}
