//! A history as a [`Recording`].

use crate::recording::Recording;
use crate::sim::Action;
use crate::timeline::Timeline;
use crate::words::Time;

impl Timeline {
    /// This moment, to be told to others.
    pub fn recording(&self) -> Recording {
        self.build_recording(self.actions_played(), self.now())
    }
    /// The cursor's branch up to its horizon.
    pub fn whole_recording(&self) -> Recording {
        self.build_recording(self.actions(), self.horizon())
    }
    fn build_recording(&self, actions: &[(Time, Action)], at: Time) -> Recording {
        let since = |at: Time| at.micros_since(self.origin());
        Recording {
            actions: actions.iter().map(|(at, action)| (since(*at), action.clone())).collect(),
            at: since(at),
            // Servers that were added since are among the actions.
            ..Recording::new(self.state().origin().world.spec().clone(), self.world().seed())
        }
    }
}
