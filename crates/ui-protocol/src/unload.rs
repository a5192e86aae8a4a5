//! The storage writes that the page must carry out if it is closed.
//!
//! A closing page cannot wait for the engine, and an engine that has panicked does not answer, so the engine sends
//! these writes in advance. They never overwrite newer data from this window or another.

use crate::effect::Effect;
use serde::{Deserialize, Serialize};

/// The effects to carry out when the page is closed.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct UnloadEffects(pub Vec<Effect>);

/// A change to the effects that are carried out when the page is closed.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub enum UnloadUpdate {
    /// Replaces all the effects.
    ReplaceAll(UnloadEffects),
    /// Replaces the one effect with the same key. Sent when only the clock has moved.
    ReplaceOne(Effect),
}

impl UnloadEffects {
    /// Applies a change from the engine.
    pub fn apply_update(&mut self, update: UnloadUpdate) {
        match update {
            UnloadUpdate::ReplaceAll(effects) => *self = effects,
            UnloadUpdate::ReplaceOne(effect) => {
                self.0.retain(|old| old.key() != effect.key());
                self.0.push(effect);
            }
        }
    }
    /// Drops the effects for this key, because a newer value was stored under it.
    pub fn remove_key(&mut self, key: &str) {
        self.0.retain(|effect| effect.key() != Some(key));
    }
    /// Takes the effects, leaving none.
    pub fn take(&mut self) -> Vec<Effect> {
        std::mem::take(&mut self.0)
    }
}
