//! How the session leaves a [`Wish`] for the browser, and how it is taken.

pub use slotlab_seam::wish::{Kept, Visit, Wish};

use crate::session::Session;

impl Session {
    /// What [`Msg::Leave`](crate::session::Msg::Leave) would wish now.
    pub fn last_wishes(&mut self) -> Vec<Wish> {
        let before = self.wishes.len();
        if self.article.is_none() {
            self.storage.is_preview = true;
            self.keep_open();
            self.storage.is_preview = false;
        }
        self.wishes.split_off(before)
    }
    /// What the browser has to do now, in this order. Whoever takes it does it.
    pub fn take_wishes(&mut self) -> Vec<Wish> {
        std::mem::take(&mut self.wishes)
    }
    pub(super) fn wish(&mut self, wish: Wish) {
        if !self.leaves_alone(&wish) {
            self.wishes.push(wish);
        }
    }
    /// Keeps a choice of the learner's.
    pub(super) fn keep(&mut self, key: &str, value: impl Into<String>) {
        self.wish(Wish::Keep { key: key.into(), value: value.into() });
    }
}
