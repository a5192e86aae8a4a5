//! Implements `BuildTarget` for `Run`, so that a cluster design can be built by actions in a run.

use super::Run;
use slotlab_client_tools::key_set::KeySet;
use slotlab_common::primitives::Millis;
use slotlab_engine::sim::{Action, World};
use slotlab_what_if::design::{BuildTarget, Design, DesignError};

impl Run {
    /// Builds the design starting at the cursor, and leaves the cursor where the cluster has settled.
    pub(crate) fn build_design(
        &mut self,
        design: &Design,
        keys: Option<&KeySet>,
    ) -> Result<(), DesignError> {
        design.build(self, keys)
    }
}

impl BuildTarget for Run {
    fn state(&self) -> &World {
        self.world()
    }
    fn perform(&mut self, action: Action) -> bool {
        self.act(action).is_ok()
    }
    fn wait(&mut self, span: Millis) {
        self.seek(self.world().now() + span);
    }
}
