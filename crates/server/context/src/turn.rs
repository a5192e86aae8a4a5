//! What a room has at hand while it is its turn: all that it can touch beside itself.

use crate::io::Outbox;
use crate::shapes::Config;
use crate::words::{Rng, Time};

/// One room's turn in a round of the event loop.
pub struct Turn<'a, Beside = ()> {
    /// What the process's clock shows.
    pub now: Time,
    /// The configuration as it is now, with all that CONFIG SET has changed.
    pub config: &'a Config,
    /// The process's own luck. All rooms draw from it, so the order of their turns is part of the result.
    pub rng: &'a mut Rng,
    /// Where all goes that the room does to the world.
    pub out: &'a mut Outbox,
    /// What it is told of the other rooms. Each room says what that is.
    pub beside: Beside,
}

impl<Beside> Turn<'_, Beside> {
    /// The same moment, for another room.
    pub fn with<Other>(&mut self, beside: Other) -> Turn<'_, Other> {
        Turn { now: self.now, config: self.config, rng: self.rng, out: self.out, beside }
    }
}
