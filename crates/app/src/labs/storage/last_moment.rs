//! Remembers the cursor time that a window last showed, so that a reload opens at the same moment.
//!
//! Saving a whole run is slow, so it is done rarely while only the clock advances. This note is small enough to write
//! on every frame. It applies only to the same run with the same number of actions, and only moves the cursor forwards,
//! so the state at that time follows from the saved run alone.

use crate::labs::store::LabStore;
use crate::simulation::run::Run;
use serde::{Deserialize, Serialize};
use slotlab_common::primitives::from_json;
use slotlab_ui_protocol::effect::{BrowserState, Effect};
use slotlab_ui_protocol::messages::lab_store::RunRef;

const KEY: &str = "shown";

#[derive(Debug, Serialize, Deserialize)]
struct ShownMoment {
    #[serde(rename = "spot")]
    run_ref: RunRef,
    /// The number of user actions in the run.
    #[serde(rename = "acts")]
    action_count: usize,
    /// Virtual microseconds since its start.
    at: u64,
}

/// The effect that stores the run's cursor time.
pub(crate) fn save_effect(run: &Run, run_ref: RunRef) -> Effect {
    let at = run.world().now().micros_since(run.start());
    let moment = ShownMoment { run_ref, action_count: run.user_actions(), at };
    Effect::SetTabValue { key: KEY.into(), value: serde_json::to_string(&moment).ok() }
}

/// Makes the saved run open at the noted time, if there is a valid note for it.
pub(crate) fn restore(lab_store: &mut LabStore, browser: &BrowserState) {
    let Some(ShownMoment { run_ref, action_count, at }) =
        browser.session_storage.get(KEY).and_then(|it| from_json(it).ok())
    else {
        return;
    };
    let Some(lab) = lab_store.get_mut(run_ref.lab) else { return };
    let mut runs = lab.runs.iter_mut();
    let Some(run) = runs.find(|run| (run.number, run.action_count) == (run_ref.run, action_count))
    else {
        return;
    };
    if let Some(clock) = at.checked_sub(run.at).and_then(|it| run.clock_us.checked_add_unsigned(it))
    {
        (run.clock_us, run.at) = (clock, at);
    }
}
