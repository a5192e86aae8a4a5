//! What a room has at hand while it is its turn: all that it can touch beside itself.

use crate::node::io::Outbox;
use crate::shapes::Config;
use crate::words::{Rng, Time};

/// One room's turn in a round of the event loop.
pub(super) struct Turn<'a, Beside = ()> {
    pub now: Time,
    pub config: &'a Config,
    /// The process's own luck. All rooms draw from it, so the order of their turns is part of the result.
    pub rng: &'a mut Rng,
    pub out: &'a mut Outbox,
    /// What it is told of the other rooms. Each room declares that itself, in its own words.
    pub beside: Beside,
}

impl<Beside> Turn<'_, Beside> {
    /// The same moment, for another room.
    pub(super) fn with<Other>(&mut self, beside: Other) -> Turn<'_, Other> {
        Turn { now: self.now, config: self.config, rng: self.rng, out: self.out, beside }
    }
}
