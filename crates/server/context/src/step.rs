//! `StepContext`, which gives a subsystem access to everything outside itself while it runs.

use crate::io::Outbox;
use slotlab_common::model::Config;
use slotlab_common::primitives::{Rng, Time};

/// The context for one subsystem's step in an event loop iteration.
pub struct StepContext<'a, Beside = ()> {
    /// The time on the process's clock.
    pub now: Time,
    /// The current configuration, including changes by `CONFIG SET`.
    pub config: &'a Config,
    /// The process's random number generator. All subsystems draw from it, so the order in which they run affects the
    /// result.
    pub rng: &'a mut Rng,
    /// Collects the subsystem's effects, facts and log lines.
    pub out: &'a mut Outbox,
    /// The subsystem's view of the other subsystems. Each subsystem defines its own type for this.
    pub others: Beside,
}

impl<Beside> StepContext<'_, Beside> {
    /// Reborrows the context for another subsystem, with a different `beside`.
    pub fn with<Other>(&mut self, others: Other) -> StepContext<'_, Other> {
        StepContext { now: self.now, config: self.config, rng: self.rng, out: self.out, others }
    }
}
