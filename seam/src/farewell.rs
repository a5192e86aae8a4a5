//! What is to be kept if the page is left now.
//!
//! A page that is closed cannot wait for an answer, and an engine that has panicked gives none: so the page is told
//! beforehand. Invariant: it never writes over anything newer, from this window or another.

use crate::wish::Wish;
use serde::{Deserialize, Serialize};

/// Wishes that wait for the end.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Farewell(pub Vec<Wish>);

impl Farewell {
    /// Something newer was kept under this key.
    pub fn outdate(&mut self, key: &str) {
        self.0.retain(|wish| wish.key() != Some(key));
    }
    /// The wishes, once.
    pub fn take(&mut self) -> Vec<Wish> {
        std::mem::take(&mut self.0)
    }
}
