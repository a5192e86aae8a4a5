//! Remembers the cursor time that a window last showed, so that a reload opens at the same moment.
//!
//! Saving a whole run is slow, so it is done rarely while only the clock advances. This note is small enough to write
//! on every frame. It applies only to the same run with the same number of actions, and only moves the cursor forwards,
//! so the state at that time follows from the saved run alone.

use crate::effects::{BrowserState, Effect};
use crate::labs::store::LabStore;
use crate::simulation::ids::RunRef;
use crate::simulation::run::Run;
use slotlab_common::primitives::from_json;
use serde::{Deserialize, Serialize};

const KEY: &str = "shown";

#[derive(Debug, Serialize, Deserialize)]
struct ShownMoment {
    spot: RunRef,
    /// The number of user actions in the run.
    acts: usize,
    /// Virtual microseconds since its start.
    at: u64,
}

/// The effect that stores the run's cursor time.
pub(crate) fn note(run: &Run, spot: RunRef) -> Effect {
    let at = run.world().now().micros_since(run.start());
    let shown = ShownMoment { spot, acts: run.user_actions(), at };
    Effect::Note { key: KEY.into(), value: serde_json::to_string(&shown).ok() }
}

/// Makes the saved run open at the noted time, if there is a valid note for it.
pub(crate) fn restore(lab_store: &mut LabStore, kept: &BrowserState) {
    let Some(ShownMoment { spot, acts, at }) =
        kept.noted.get(KEY).and_then(|it| from_json(it).ok())
    else {
        return;
    };
    let Some(lab) = lab_store.get_mut(spot.lab) else { return };
    let mut runs = lab.runs.iter_mut();
    let Some(run) = runs.find(|run| (run.nth, run.acts) == (spot.run, acts)) else { return };
    if let Some(clock) = at.checked_sub(run.at).and_then(|it| run.clock.checked_add_unsigned(it)) {
        (run.clock, run.at) = (clock, at);
    }
}
