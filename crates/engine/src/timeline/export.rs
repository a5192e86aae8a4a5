//! Exports a timeline as a [`Recording`], from which it can be replayed.

use crate::sim::Action;
use crate::timeline::Timeline;
use slotlab_client_tools::recording::Recording;
use slotlab_common::primitives::Time;

impl Timeline {
    /// A recording of the current branch up to the cursor, for sharing.
    pub fn recording(&self) -> Recording {
        self.build_recording(self.applied_actions(), self.now())
    }
    /// A recording of the current branch up to its horizon.
    pub fn whole_recording(&self) -> Recording {
        self.build_recording(self.actions(), self.horizon())
    }
    fn build_recording(&self, actions: &[(Time, Action)], at: Time) -> Recording {
        let since = |at: Time| at.micros_since(self.origin());
        Recording {
            actions: actions.iter().map(|(at, action)| (since(*at), action.clone())).collect(),
            at: since(at),
            // Use the initial spec: servers added later are recreated by their actions.
            ..Recording::new(self.branch_state().origin().world.spec().clone(), self.world().seed())
        }
    }
}
