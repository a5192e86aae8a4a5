//! What is to be kept if the page is left now.
//!
//! A page that is closed cannot wait for an answer, and an engine that has panicked gives none: so the page is told
//! beforehand. Invariant: it never writes over anything newer, from this window or another.

use crate::effect::Effect;
use serde::{Deserialize, Serialize};

/// Wishes that wait for the end.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Farewell(pub Vec<Effect>);

/// What an answer says about leaving.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum Parting {
    /// A farewell in the place of the one before.
    Whole(Farewell),
    /// Only the clock has moved: one wish, in the place of that with its key.
    Postscript(Effect),
}

impl Farewell {
    /// Takes in what an answer says about leaving.
    pub fn follow(&mut self, news: Parting) {
        match news {
            Parting::Whole(farewell) => *self = farewell,
            Parting::Postscript(effect) => {
                self.0.retain(|old| old.key() != effect.key());
                self.0.push(effect);
            }
        }
    }
    /// Something newer was kept under this key.
    pub fn outdate(&mut self, key: &str) {
        self.0.retain(|effect| effect.key() != Some(key));
    }
    /// The effects, once.
    pub fn take(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.0)
    }
}
