//! What is to be kept if the page is left now.
//!
//! A page that is closed cannot wait for an answer, and an engine that has panicked gives none: so the page is told
//! beforehand. Invariant: it never writes over anything newer, from this window or another.

use crate::wish::Wish;
use serde::{Deserialize, Serialize};

/// Wishes that wait for the end.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Farewell(pub Vec<Wish>);

/// What an answer says about leaving.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Parting {
    /// A farewell in the place of the one before.
    Whole(Farewell),
    /// Only the clock has moved: one wish, in the place of that with its key.
    Postscript(Wish),
}

impl Farewell {
    /// Takes in what an answer says about leaving.
    pub fn follow(&mut self, news: Parting) {
        match news {
            Parting::Whole(farewell) => *self = farewell,
            Parting::Postscript(wish) => {
                self.0.retain(|old| old.key() != wish.key());
                self.0.push(wish);
            }
        }
    }
    /// Something newer was kept under this key.
    pub fn outdate(&mut self, key: &str) {
        self.0.retain(|wish| wish.key() != Some(key));
    }
    /// The wishes, once.
    pub fn take(&mut self) -> Vec<Wish> {
        std::mem::take(&mut self.0)
    }
}
