//! Replays the open run with another client library, as a new branch that is simulated incrementally.

use super::change::Change;
use super::script::Script;
use crate::simulation::run::Run;
use crate::simulation::run::incident::Incident;
use slotlab_client_tools::client::ClientConfig;
use slotlab_common::primitives::Time;
use slotlab_engine::timeline::BranchId;

#[derive(Debug)]
pub(crate) struct ClientBranch {
    pub(crate) config: ClientConfig,
    pub(crate) script: Script,
    /// The branch to which undo returns.
    pub(crate) original: BranchId,
    /// Where the cursor was.
    cursor: Time,
}

impl ClientBranch {
    /// Moves the run to a new branch that ends before the application starts.
    pub(crate) fn begin(run: &mut Run, incident: Incident, config: ClientConfig) -> ClientBranch {
        let mut script = Script::new(run, incident, &Change::Client(config.clone()));
        let (original, cursor) = (run.timeline().current_branch(), run.world().now());
        script.drop_shared();
        run.rewind_to_mark(&run.mark_before(script.differs_from));
        run.refresh_derived_state();
        ClientBranch { config, script, original, cursor }
    }

    /// Simulates one piece; true once the cursor is back where it was.
    pub(crate) fn advance(&mut self, run: &mut Run) -> bool {
        self.script.play(run, self.script.end().unwrap_or(self.cursor).max(run.world().now()));
        let now = run.world().now();
        let is_done = run.is_full() || self.script.end().is_none() && self.cursor <= now;
        if is_done {
            self.script.abandon();
            run.seek(self.cursor.min(now));
        }
        is_done
    }
}
