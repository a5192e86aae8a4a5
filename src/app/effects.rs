//! How the session leaves a [`Wish`] for the browser, and how it is taken.

pub use slotlab_seam::wish::{Kept, Visit, Wish};

use crate::app::Session;

impl Session {
    /// Asks for records as [`Wish::Store`], which the driver applies with `StorageWrite::apply` and confirms with
    /// `StorageMsg::Saved`. Without this they come as [`Wish::Keep`] and [`Wish::Forget`], and take up to twice
    /// the space. Call it before taking the first wishes.
    pub fn enable_atomic_writes(&mut self) {
        self.storage.has_atomic_writes = true;
    }
    /// What [`Msg::Leave`](crate::seam::msg::Msg::Leave) would wish now.
    pub fn last_wishes(&mut self) -> Vec<Wish> {
        let before = self.wishes.len();
        self.storage.is_preview = true;
        if self.article.is_none() {
            self.keep_open();
        }
        let wishes = self.storage.for_driver(self.wishes.split_off(before));
        self.storage.is_preview = false;
        wishes
    }
    /// What the browser has to do now, in this order. Whoever takes it does it.
    pub fn take_wishes(&mut self) -> Vec<Wish> {
        self.storage.for_driver(std::mem::take(&mut self.wishes))
    }
    pub(crate) fn wish(&mut self, wish: Wish) {
        if !self.leaves_alone(&wish) {
            self.wishes.push(wish);
        }
    }
    /// Keeps a choice of the learner's.
    pub(crate) fn keep(&mut self, key: &str, value: impl Into<String>) {
        self.wish(Wish::Keep { key: key.into(), value: value.into() });
    }
}
