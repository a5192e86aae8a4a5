//! What a subsystem has at hand while it is its turn: all that it can touch beside itself.

use crate::io::Outbox;
use crate::shapes::Config;
use crate::words::{Rng, Time};

/// One subsystem's turn in a round of the event loop.
pub struct StepContext<'a, Beside = ()> {
    /// What the process's clock shows.
    pub now: Time,
    /// The configuration as it is now, with all that CONFIG SET has changed.
    pub config: &'a Config,
    /// The process's own randomness. All subsystems draw from it, so the order of their turns is part of the result.
    pub rng: &'a mut Rng,
    /// Where all goes that the subsystem does to the world.
    pub out: &'a mut Outbox,
    /// What it is told of the other subsystems. Each subsystem says what that is.
    pub beside: Beside,
}

impl<Beside> StepContext<'_, Beside> {
    /// The same moment, for another subsystem.
    pub fn with<Other>(&mut self, beside: Other) -> StepContext<'_, Other> {
        StepContext { now: self.now, config: self.config, rng: self.rng, out: self.out, beside }
    }
}

#[doc(hidden)]
pub use self::StepContext as Turn;
